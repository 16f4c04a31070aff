/** The measured rates that the picture of traffic draws. */
import { isFlow } from "../../core/state.js";
import { KINDS, samplesOf } from "../../core/traffic.js";

/** @import { Look } from "../look.js" */

/** A count over a few seconds strays from its rate by chance: up to this many times the rate's square root. */
const STRAY = 0.7;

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

/** Return how many requests or entries of a kind are sent to a node each second. @param {ClusterState} state @param {string} node @param {string} kind */
export const sentTo = ({ traffic, links }, node, kind) =>
  (traffic?.flows ?? [])
    .filter((flow) => flow.target === node && flow.kind === kind && !links[`${flow.source}>${node}`]?.cut)
    .reduce((sum, { rate }) => sum + rate, 0);

/** @param {ClusterState} state @param {"write" | "read"} kind */
const offeredOf = ({ clients }, kind) =>
  total(Object.values(clients).map(({ load }) => 1e6 / (load[kind] ?? Infinity)));

/**
 * Return the writes and reads that a node serves each second. While everything gets through, the chance in the
 * arrivals is taken out, so that the columns agree with the dials.
 * @param {ClusterState} state
 * @param {string} node
 */
export function servedBy(state, node) {
  const measured = measuredAt(state, node);
  const demand = state.traffic?.demand;
  if (!demand || demand.served !== demand.offered || state.leaders.length > 1) return measured;
  const reads = total(Object.keys(state.nodes).map((each) => measuredAt(state, each).read));
  const steadied = (/** @type {"write" | "read"} */ kind, /** @type {number} */ all) => {
    const offered = offeredOf(state, kind);
    const isChance = all > 0 && Math.abs(all - offered) <= STRAY * Math.sqrt(offered);
    return isChance ? (measured[kind] * offered) / all : measured[kind];
  };
  return { write: steadied("write", measured.write), read: steadied("read", reads) };
}

/** Return how many requests are sent and answered each second, or null before the first sample. @param {ClusterState} state */
export function throughputOf(state) {
  const [demand, sample] = [state.traffic?.demand, samplesOf(state).at(-1)];
  if (!demand || !sample) return null;
  const served = demand.served ?? Math.min(demand.offered, sample.write.answered + sample.read.answered);
  return { offered: demand.offered, served, sample, isSettled: demand.served !== null };
}

/**
 * Return what a node refuses. Full queues share out the requests that don't get through, so the figures add up.
 * @param {ClusterState} state
 * @param {string} node
 */
export function refusalOf(state, node) {
  const { refusals = {}, demand } = state.traffic ?? {};
  const refusal = /** @type {RefusalState | undefined} */ (refusals[node]);
  const through = refusal?.reason === "queue full" && demand ? throughputOf(state) : null;
  if (!refusal || !through) return refusal;
  const refused = total(
    Object.values(refusals).map(({ reason, rate }) => (reason === refusal.reason ? rate : 0)),
  );
  const missing = through.offered - Math.round(through.served);
  // Other requests may be waiting, or lost.
  if (missing - refused > STRAY * Math.sqrt(through.offered)) return refusal;
  return missing > 0 ? { ...refusal, rate: (missing * refusal.rate) / refused } : undefined;
}

/** @param {ClusterState} state @param {string} node */
function measuredAt(state, node) {
  const { state: condition, write_percent: writes, busy_percent: busy } = state.nodes[node];
  const capacity = capacityOf(state, node);
  if (condition !== "up") return { write: 0, read: 0 };
  if (capacity > 0) return { write: (capacity * writes) / 100, read: (capacity * (busy - writes)) / 100 };
  return { write: sentTo(state, node, "write"), read: sentTo(state, node, "read") };
}

/** Return the rate that fills a column: the largest capacity or, for a node without one, well above all that's sent. @param {ClusterState} state */
export function fullRateOf(state) {
  const offered = offeredOf(state, "write") + offeredOf(state, "read");
  return Math.max(1, ...Object.keys(state.nodes).map((node) => capacityOf(state, node) || 1.5 * offered));
}
