/** Followers copy the leader that a person has pointed them at. */
import { replicaOf } from "../../core/state.js";
import { neutral } from "./neutral.js";

/** @type {Dialect} */
export const primary = {
  ...neutral,
  isRepairedByHand: true,
  isAwaited: (state, node) => state.settings.replication !== "async" && replicaOf(state, node).voter,
  isConnected: (state, leader, node) => replicaOf(state, node).leader === leader,
};
