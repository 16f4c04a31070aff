/** The server's measurements of heavy traffic, in the words that the diagram, the charts and the tables share. */
import { capital, duration, number } from "./phrases.js";
import { skinOf } from "./vocabulary.js";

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
/**
 * Return the settings for heavy traffic. The capacity comes first, because stopping restores what came before it.
 * @param {number} capacity
 * @param {number} queue
 */
const limitedTo = (capacity, queue) => [
  `set capacity ${capacity}/s`,
  `set queue ${queue}`,
  ...FAST,
  "set send-delay 0ms",
  `set keys ${MANY_KEYS}`,
  "set fair-queue on",
  "set backup-lag 40",
];
/** Writes a second that are too many for one leader and for two, but not for three. */
export const OVERLOAD = { rate: 120, settings: limitedTo(50, 20) };
/** Starts traffic that's twice too much for the leader, but fits on three nodes. */
export const SHARE_THE_READS = [
  ...limitedTo(20, 8),
  "set healthy-reads on",
  "set reads leader",
  "set arrivals regular",
  "load writes 4/s by 2",
  "load reads 36/s by 2",
];

/** Return whether a cluster can take that traffic as it is: three healthy nodes, with room for a fourth. @param {ClusterState} state */
export function canShareReads(state) {
  const { nodes, clients, links, leaders, settings, next_node, regions } = state;
  return (
    Object.values(nodes).filter(({ state }) => state === "up").length === 3 &&
    next_node === "D" &&
    leaders.length === 1 &&
    leaders[0] !== null &&
    "2" in clients &&
    Object.values(clients).every(({ load }) => !load.write && !load.read) &&
    Object.values(links).every(({ cut, loss_percent }) => !cut && !loss_percent) &&
    !skinOf(state)?.fetches &&
    (settings.program ?? "none") === "none" &&
    !regions
  );
}

/** Return the commands that stop all traffic, and restore the settings from before it. @param {ClusterState | null} state */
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
