/** The server's measurements of heavy traffic, in the words that the diagram, the charts and the tables share. */
import { capital, duration, number } from "./phrases.js";

export const KINDS = /** @type {const} */ (["write", "read"]);

/** The usual times are slow enough to watch one message. They hold heavy traffic back before any capacity does. */
export const FAST = [
  "set latency 1ms",
  "set client-latency 1ms",
  "set flush 0ms",
  "set apply 0ms",
  "set outstanding none",
];
/** Keys for traffic that should spread evenly over the shards. */
export const MANY_KEYS = 300;

/** Return whether the traffic's next step leads the page. @param {ClusterState | null} state */
export const isGuided = (state) => Boolean(state?.traffic?.restore.length);

/** Return the lines that stop all traffic, end its recipe, and restore the settings from before it. @param {ClusterState | null} state */
export const stopCommands = (state) => [...(state?.traffic?.restore ?? []), "load stop"];

/** Why a node refuses requests, in full and for a narrow place. @type {Record<string, string[]>} */
const REASONS = {
  "too few in sync": ["Too few in sync", "Too few"],
  "queue full": ["Queue is full", "Full"],
  "not leader": ["Not the leader", "Follower"],
  "no leader": ["No leader now", "No leader"],
  "handing over": ["Handing over"],
  "log full": ["Log is full"],
};

/** Return a refusal's reason, longest version first. @param {RefusalState} refusal */
export const reasonWords = ({ reason }) => REASONS[reason] ?? [capital(reason)];

/** Return the samples, oldest first. @param {ClusterState} state */
export const samplesOf = ({ traffic }) =>
  Object.values(traffic?.samples ?? {}).sort((a, b) => a.at_us - b.at_us);

/** Return a measured rate. Its decimals are noise, unless it's very low. @param {number} rate */
export const roundedRate = (rate) => number(rate < 3 ? Math.round(10 * rate) / 10 : Math.round(rate));

/** @param {number} rate */
export const perSecond = (rate) => `${roundedRate(rate)}/s`;

/** Return a measured time to two digits. @param {number | null} us */
export const roughly = (us) => (us === null ? "–" : duration(Number(us.toPrecision(2))));

/** Describe how many reads were stale, and by how much. @param {TrafficSample} sample */
export function stalenessWords({ read, stale, staleness_us }) {
  if (stale === 0) return "none";
  return `${Math.ceil((100 * stale) / read.answered)}%, by up to ${roughly(staleness_us)}`;
}

/** Return a `load` command with another rate. @param {string} line @param {(rate: number) => number} change */
export const withRate = (line, change) =>
  line.replace(/[\d.]+(?=\/s)/, (rate) => String(change(Number(rate))));
