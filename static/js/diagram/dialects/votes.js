/** Nodes elect their leader, and a majority commits an entry. */
import { neutral } from "./neutral.js";

/** @type {Dialect} */
export const votes = {
  ...neutral,
  needsMajority: true,
  showsCommits: true,
  lacks: ["polled-confirmations"],
};
