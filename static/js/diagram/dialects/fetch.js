/** Followers fetch from their leader, and a controller elects one of those that are in sync. */
import { capital } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { termWords, wordsOf } from "../../core/vocabulary.js";
import { label, leads, neutral } from "./neutral.js";

/** @type {Dialect["isAwaited"]} */
const isInSync = (state, node) => state.assignments[0]?.in_sync.includes(node);

/** @type {Dialect} */
export const fetch = {
  ...neutral,
  fetches: true,
  flushed: "in the log file", // Flushing is left to the operating system.
  lacks: ["cas", "polled-confirmations"],
  actions: (state) => ({
    promote: "an unclean election, if it isn’t in sync",
    switchover: `makes it ${wordsOf(state).leader} at once, which can lose a write that only the old one has`,
  }),
  status(state, node) {
    if (leads(state, node)) return termWords(state, replicaOf(state, node).term);
    return isInSync(state, node) ? "in sync" : "out of sync";
  },
  isAwaited: isInSync,
  isConnected: (state, leader, node) =>
    state.nodes[node].state !== "dead" && replicaOf(state, node).leader === leader,
  positions: (state, node) => [
    { name: "log end offset", short: "end", index: lastIndex(replicaOf(state, node)) },
    {
      name: "high watermark",
      short: "watermark",
      index: replicaOf(state, node).commit_index,
      isReadable: true,
    },
  ],
  view: (state) => ({
    title: label(state, "status", "Assignment"),
    heads: [
      capital(wordsOf(state).leader),
      "Replicas",
      label(state, "in_sync", "In sync"),
      label(state, "eligible", "Eligible"),
    ],
    rows: state.assignments.map(({ leader, replicas, in_sync, eligible }) => [
      leader ?? "none",
      ...[replicas, in_sync, eligible].map((nodes) => nodes.join(",") || "–"),
    ]),
    note: label(state, "status_note", "Eligible: out of sync, but still safe to elect."),
  }),
};
