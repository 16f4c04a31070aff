/** The actors that hold data, by address. Their words and actions compare that data with the leader's. */
import { indexActions, indexRepairs, indexWords } from "./search-index.js";

/**
 * @typedef {object} ActorCard
 * @property {(state: ClusterState) => string} words what it holds, and its status
 * @property {(state: ClusterState) => Action[]} actions for its menu
 * @property {(state: ClusterState) => Action[]} repairs those that it needs now
 */

/** @type {Record<string, ActorCard | undefined>} */
export const CARDS = { index: { words: indexWords, actions: indexActions, repairs: indexRepairs } };

/** @param {ClusterState} state */
export const actorRepairs = (state) => state.others.flatMap((actor) => CARDS[actor]?.repairs(state) ?? []);
