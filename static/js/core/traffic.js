/** The server's measurements of heavy traffic, in the words that the diagram, the charts and the tables share. */
import { capital, duration, number } from "./phrases.js";

export const KINDS = /** @type {const} */ (["write", "read"]);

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

/** Return the bins of a whole run, the merged ones first. @param {CostsState} costs */
export const allBins = ({ merged, bins }) => [...Object.values(merged?.bins ?? {}), ...Object.values(bins)];

/** Return a measured rate. Its decimals are noise, unless it's very low. @param {number} rate */
export const roundedRate = (rate) => (rate < 1 ? Math.round(10 * rate) / 10 : Math.round(rate));

/** @param {number} rate */
export const perSecond = (rate) => `${number(roundedRate(rate))}/s`;

/** Return a measured time to two digits. @param {number | null} us */
export const roughly = (us) => (us === null ? "–" : duration(Number(us.toPrecision(2))));

/** Describe how many reads were stale, and by how much. @param {TrafficSample} sample */
export function stalenessWords({ stale_percent, staleness_us }) {
  if (stale_percent === 0) return "none";
  return `${stale_percent}%, by up to ${roughly(staleness_us)}`;
}

/** Return a `load` command with another rate. @param {string} line @param {(rate: number) => number} change */
export const withRate = (line, change) =>
  line.replace(/[\d.]+(?=\/s)/, (rate) => String(change(Number(rate))));
