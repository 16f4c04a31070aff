/** The shards in words, for the overview, its table and screen readers. */
import { counted, isolated, number, plural, spelled, withArticle } from "../../core/phrases.js";
import { perSecond } from "../../core/traffic.js";
import { wordsOf } from "../../core/vocabulary.js";

const listed = new Intl.ListFormat("en-GB");

/** Return the nodes that have a replica of a shard. @param {ClusterState} state @param {number} shard */
export const holdersOf = (state, shard) =>
  Object.keys(state.nodes).filter((node) => state.nodes[node].replicas[shard]);

/** Return the keys that a shard has, or "" without ranges. @param {ClusterState} state @param {number} shard */
export function rangeOf({ shards, settings }, shard) {
  const [first, next] = [shards[shard].first_key, shards[shard + 1]?.first_key];
  if (first === null) return "";
  // Chosen splits needn't be letters, and a range of times doesn't begin at "a".
  const isOpen = shard === 0 && next && settings.splits !== "even";
  return isOpen ? `before “${isolated(next)}”` : `from “${isolated(first)}”`;
}

/** Return how many shards a node leads. @param {ClusterState} state @param {string} node */
export const leadCount = (state, node) =>
  state.leaders.slice(0, state.shards.length).filter((leader) => leader === node).length;

/** Return whether a shard has no leader that's up. @param {ClusterState} state @param {number} shard */
export const isStopped = ({ leaders, nodes }, shard) => nodes[leaders[shard] ?? ""]?.state !== "up";

/** Return a node's condition, such as `dead` or `rebuilding`, or "" if it's healthy. @param {ClusterState["nodes"][string]} node */
export function conditionOf({ state, condition, replicas }) {
  if (state === "paused") return state;
  return (
    condition ?? (state === "dead" ? state : replicas.some((each) => each?.rebuilding) ? "rebuilding" : "")
  );
}

/** Sum up the shards that have no row; nothing if all have one. @param {ClusterState} state @param {number[]} shown */
export function restWords(state, shown) {
  const rest = [...state.shards.keys()].filter((shard) => !shown.includes(shard));
  const stopped = rest.filter((shard) => isStopped(state, shard)).length;
  if (rest.length === 0) return "";
  return `and ${rest.length} more, ${stopped > 0 ? `${stopped} without` : "each with"} a leader`;
}

/** Describe a shard's nodes: `leader C, followers D and E (dead)`. @param {ClusterState} state @param {number} shard */
export function rolesOf(state, shard) {
  const leader = state.leaders[shard];
  const named = (/** @type {string} */ node) =>
    conditionOf(state.nodes[node]) === "" ? node : `${node} (${conditionOf(state.nodes[node])})`;
  const others = holdersOf(state, shard)
    .filter((node) => node !== leader)
    .map(named);
  if (leader === null) return `no leader among ${listed.format(others)}`;
  if (others.length === 0) return `leader ${named(leader)}, no followers`;
  return `leader ${named(leader)}, ${plural(others.length, "follower")} ${listed.format(others)}`;
}

/** Return a sentence for each overloaded node that refuses requests. @param {ClusterState} state */
export const refusalWords = ({ nodes, traffic }) =>
  Object.entries(traffic?.refusals ?? {})
    .filter(([node]) => nodes[node]?.state === "up" && nodes[node].strained)
    .map(([node, { rate }]) => `${node} refuses ${perSecond(rate)}.`);

/** Say what matters most about all shards: keys that move, a hot key, or else how to go on. @param {ClusterState} state @param {boolean} isLargePrint */
export function headline(state, isLargePrint) {
  const { shards, resharding } = state;
  const sum = (/** @type {"keys" | "rate"} */ field) => shards.reduce((all, each) => all + each[field], 0);
  const percent = (/** @type {number} */ share) => `${Math.round(100 * share)}%`;
  if (resharding?.is_done === false) return `Moving keys: ${number(resharding.moved)} so far.`;
  const hottest = shards.reduce((one, other) => (other.top_rate > one.top_rate ? other : one));
  if (hottest.hot_key !== undefined && hottest.top_rate > hottest.rate / 4)
    return `The key ${spelled(hottest.hot_key)} alone gets ${percent(hottest.top_rate / sum("rate"))} of all requests.`;
  if (resharding !== null && resharding.keys > 0)
    return `Finished: ${number(resharding.moved)} of ${counted(resharding.keys, "key")} had to move (${percent(resharding.moved / resharding.keys)}).`;
  if (isLargePrint) return ""; // Nobody in a hall can select one.
  return `Select ${withArticle(wordsOf(state).shard)} to look inside.`;
}
