/** The dialect that fits any family. The others start from it, and a family without one uses it as it is. */
import { capital } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { termWords, wordsOf } from "../../core/vocabulary.js";

/** @param {ClusterState} state @param {string} node */
export const leads = (state, node) => replicaOf(state, node).role === "leader";

/** @param {ClusterState} state */
export const running = (state) =>
  Object.keys(state.nodes).filter((node) => state.nodes[node].state !== "dead");

/** Return the node that a follower copies, if it's running and still leads. @param {ClusterState} state @param {string} node */
export function upstreamOf(state, node) {
  const { leader } = replicaOf(state, node);
  return leader !== null && running(state).includes(leader) && leads(state, leader) ? leader : null;
}

/**
 * Return what a run's preset calls something, or else its neutral name.
 * @param {ClusterState} state @param {string} key @param {string} neutral
 */
export const label = (state, key, neutral) => state.run.labels?.[key] ?? neutral;

/** @type {Dialect} */
export const neutral = {
  positionCount: 2,
  actions: () => ({}),
  logName: (state) => label(state, "log", wordsOf(state).log),
  status: (state, node) => termWords(state, replicaOf(state, node).term),
  isAwaited: (state, node) => replicaOf(state, node).voter,
  isConnected: () => true,
  positions: (state, node) => [
    { name: "commit index", short: "commit", index: replicaOf(state, node).commit_index },
    {
      name: "applied index",
      short: "applied",
      index: replicaOf(state, node).applied_index,
      isReadable: true,
    },
  ],
  view: (state) => ({
    title: label(state, "status", "Cluster status"),
    heads: [
      label(state, "node", capital(wordsOf(state).node)),
      label(state, "leads", "Leads"),
      label(state, "term", capital(wordsOf(state).term)),
      label(state, "committed", "Committed"),
    ],
    rows: running(state).map((node) => {
      const { term, commit_index } = replicaOf(state, node);
      return [node, String(leads(state, node)), state.run.has_terms ? term : "–", commit_index];
    }),
  }),
};
