/** Takes out of a state what a look doesn't show, so that no figure has to know why. */
import { replicaOf, withoutLosses } from "../core/state.js";
import { dialectOf } from "../core/vocabulary.js";
import { hasWriters } from "./cluster/nodes.js";
import { subjectOf } from "./logs/stack-rows.js";
import { isSpare } from "./look.js";

/** @import { Look } from "./look.js" */

/** @template T @param {Record<string, T>} all @param {(each: T, id: string) => boolean} isKept */
const only = (all, isKept) =>
  Object.fromEntries(Object.entries(all).filter(([id, each]) => isKept(each, id)));

/** Return the state that a look draws. @param {ClusterState} given @param {Look} look */
export function shownOf(given, look) {
  let state = isSpare(given, look) ? withoutPast(withoutAgents(given, look), look) : given;
  // A loss stays until its own client moves on. Another client's write doesn't end it.
  const isPast = (/** @type {Operation} */ { id, client, background }) =>
    background || given.clients[client].last !== id;
  if (look.shows.includes("writes") && !look.shows.includes("losses") && !subjectOf(state)?.lost)
    state = forgetting(state, (each) => each.lost && isPast(each));
  const isPremature = look.isAsking || look.isAsked || look.shows.includes("leaders");
  const usual = look.losses === "shown" && isPremature ? "delayed" : look.losses;
  const losses = look.shows.includes("losses") ? "shown" : usual; // An earlier step has shown them.
  if (hasWriters(state, look)) return asEquals(state);
  if (look.isCompact) return withoutActors(state, state.others);
  if (losses === "shown" || (losses === "delayed" && dialectOf(state).hasEquals)) return state;
  const leaders = Object.values(state.nodes).filter(
    ({ state, replicas }) => state === "up" && replicas[0]?.role === "leader",
  );
  return losses === "hidden" || leaders.length > 1 ? withoutLosses(state) : state;
}

/** Leave out whatever chooses a real system's leader, unless it's the subject. @param {ClusterState} state @param {Look} look @returns {ClusterState} */
function withoutAgents(state, { topics, gauge }) {
  if (topics.includes("agents") || gauge === "lease") return state;
  const agents = state.others.filter((actor) => state.actors[actor].chooses_leaders);
  return { ...withoutActors(state, agents), leader_key: undefined };
}

/** Leave out the reads and losses of earlier sentences, unless this one is about them. @param {ClusterState} state @param {Look} look @returns {ClusterState} */
function withoutPast(state, { shows }) {
  const { past, traffic } = state;
  if (!past) return state;
  const hasLosses = shows.includes("losses");
  // The last reads of traffic that has been stopped may end after their sentence.
  const stopped = Object.values(state.operations).filter(
    ({ kind, background, client }) => kind === "read" && background && !state.clients[client].load.read,
  );
  const reads = shows.includes("reads") ? [] : [...past.reads, ...stopped.map(({ id }) => id)];
  const ids = [...reads, ...(hasLosses ? [] : past.losses)];
  const shown = forgetting(state, ({ id }) => ids.includes(id));
  // Another client leaves with its last request. The first one is always drawn.
  const clients = Object.entries(state.clients).map(([id, client]) => [
    id,
    id !== "1" && ids.includes(client.last ?? -1) ? { ...client, last: null } : client,
  ]);
  const lost = only(traffic?.lost ?? {}, (count, node) => hasLosses || count !== past.lost_by_node[node]);
  return { ...shown, clients: Object.fromEntries(clients), traffic: traffic && { ...traffic, lost } };
}

/** Return a state without some operations. With the last lost write go the entries that the logs have dropped. @param {ClusterState} state @param {(operation: Operation) => boolean} isGone @returns {ClusterState} */
function forgetting(state, isGone) {
  const operations = only(state.operations, (each) => !isGone(each));
  const hasLoss = (/** @type {typeof operations} */ all) => Object.values(all).some(({ lost }) => lost);
  if (hasLoss(operations) || !hasLoss(state.operations)) return { ...state, operations };
  const nodes = Object.entries(state.nodes).map(([id, node]) => [
    id,
    { ...node, replicas: node.replicas.map((each) => each && { ...each, discarded: [] }) },
  ]);
  return { ...state, nodes: Object.fromEntries(nodes), operations };
}

/** @param {ClusterState} state @param {string[]} actors @returns {ClusterState} */
const withoutActors = (state, actors) => ({
  ...state,
  others: state.others.filter((actor) => !actors.includes(actor)),
  messages: only(
    state.messages,
    ({ source, target }) => !actors.includes(source) && !actors.includes(target),
  ),
});

/** Return a state in which each node has only its own writes: no lanes, empty entries or outcomes. @param {ClusterState} state @returns {ClusterState} */
function asEquals(state) {
  const nodes = Object.entries(state.nodes).map(([id, node]) => {
    const replica = replicaOf(state, id);
    const log = replica.log.filter(({ key }) => key).map((entry, place) => ({ ...entry, index: place + 1 }));
    return [id, { ...node, replicas: [{ ...replica, log, lane: null }] }];
  });
  return { ...state, nodes: Object.fromEntries(nodes), operations: {}, messages: {} };
}
