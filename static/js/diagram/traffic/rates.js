/** The measured rates that the picture of traffic draws. */
import { isFlow } from "../../core/state.js";
import { KINDS } from "../../core/traffic.js";

/** @import { Look } from "../look.js" */

/** @param {number[]} rates */
const total = (rates) => rates.reduce((sum, rate) => sum + rate, 0);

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

/** @param {ClusterState} state @param {"write" | "read"} kind */
const offeredOf = ({ clients }, kind) =>
  total(Object.values(clients).map(({ load }) => 1e6 / (load[kind] ?? Infinity)));

/** Return the writes and reads that a node serves each second. @param {ClusterState} state @param {string} node */
export const servedBy = ({ nodes, traffic }, node) =>
  (nodes[node].state === "up" && traffic?.work?.[node]) || { write: 0, read: 0 };

/** Return the rate that fills a column: the largest capacity or, for a node without one, a little above all that's sent. @param {ClusterState} state */
export function fullRateOf(state) {
  const offered = offeredOf(state, "write") + offeredOf(state, "read");
  return Math.max(1, ...Object.keys(state.nodes).map((node) => capacityOf(state, node) || 1.2 * offered));
}
