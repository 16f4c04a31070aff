/** Says how far a node's log is from its leader's. */
import { apart, lastIndex, replicaOf, writesAmong } from "../../core/state.js";
import { SLOW_APPLY_US } from "../legend/needs.js";

/** Return how many received writes a node still has to apply, if applying is slow. @param {ClusterState} state @param {string} node */
function unapplied(state, node) {
  const { settings, state: condition } = state.nodes[node];
  if (condition === "dead" || Number(settings.apply ?? state.settings.apply) < SLOW_APPLY_US) return 0;
  const replica = replicaOf(state, node);
  return writesAmong(replica.log, lastIndex(replica) - replica.applied_index);
}

/**
 * Describe both kinds of lag in writes: `3 behind, 2 extra`, or `1 not received, 38 not applied`. Empty if there is
 * none.
 * @param {ClusterState} state @param {string} node
 */
export const apartWords = (state, node, isPlain = false) => lagWords(lagsOf(state, node, isPlain));

/** @typedef {{ count: number, what: string }} Lag */

/** @param {Lag[]} lags */
export const lagWords = (lags) => lags.map(({ count, what }) => `${count} ${what}`).join(", ");

/** @param {ClusterState} state @param {string} node @param {boolean} isPlain @returns {Lag[]} */
export function lagsOf(state, node, isPlain) {
  const entries = apart(state, node);
  const missing = writesAmong(replicaOf(state, state.leaders[0] ?? node).log, entries.missing);
  const extra = writesAmong(replicaOf(state, node).log, entries.extra);
  const waiting = unapplied(state, node);
  const isOnItsWay = isPlain && waiting > 0 && missing <= 2; // They're only just being sent.
  return [
    { count: isOnItsWay ? 0 : missing, what: waiting > 0 ? "not received" : "behind" },
    { count: waiting, what: "not applied" },
    { count: extra, what: "extra" },
  ].filter(({ count }) => count > 0);
}
