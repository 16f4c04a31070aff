/** The measured rates that the picture of traffic draws. */
import { isFlow } from "../../core/state.js";
import { KINDS } from "../../core/traffic.js";

/** @import { Look } from "../look.js" */

/** Return the requests that a node can serve each second; 0 if there's no limit. @param {ClusterState} state @param {string} node */
export const capacityOf = (state, node) =>
  Number(state.nodes[node].settings.capacity ?? state.settings.capacity);

/** Return whether some client's traffic is too fast to follow. @param {ClusterState} state @param {readonly ("write" | "read")[]} kinds */
export const hasFlow = (state, kinds = KINDS) =>
  Object.keys(state.clients).some((client) => kinds.some((kind) => isFlow(state, client, kind)));

/** Return whether the columns show work instead of logs. @param {ClusterState} state @param {Look["logs"]} logs */
export const showsWork = (state, logs) =>
  logs === "work" ||
  (!state.given &&
    (Object.keys(state.nodes).some((node) => capacityOf(state, node) > 0) ||
      (logs === "auto" && hasFlow(state))));

/** Return how many requests or entries of a kind are sent to a node each second. @param {ClusterState} state @param {string} node @param {string} kind */
export const sentTo = ({ traffic, links }, node, kind) =>
  (traffic?.flows ?? [])
    .filter((flow) => flow.target === node && flow.kind === kind && !links[`${flow.source}>${node}`]?.cut)
    .reduce((sum, { rate }) => sum + rate, 0);

/** Return the writes and reads that a node serves each second. @param {ClusterState} state @param {string} node */
export function servedBy(state, node) {
  const { state: condition, write_percent: writes, busy_percent: busy } = state.nodes[node];
  const capacity = capacityOf(state, node);
  if (condition !== "up") return { write: 0, read: 0 };
  if (capacity > 0) return { write: (capacity * writes) / 100, read: (capacity * (busy - writes)) / 100 };
  return { write: sentTo(state, node, "write"), read: sentTo(state, node, "read") };
}

/** Return the rate that fills a column: the largest capacity or, for a node without one, well above all that's sent. @param {ClusterState} state */
export function fullRateOf(state) {
  const intervalsUs = Object.values(state.clients).flatMap(({ load }) =>
    KINDS.flatMap((kind) => load[kind] ?? []),
  );
  const offered = intervalsUs.reduce((sum, each) => sum + 1e6 / each, 0);
  return Math.max(1, ...Object.keys(state.nodes).map((node) => capacityOf(state, node) || 1.5 * offered));
}
