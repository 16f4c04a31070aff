// @ts-check
/** The actions that a real system has, under its own names. */
import { apart, operationWords, replicaOf, worded } from "../../core/store.js";
import { dialectOf } from "./dialects.js";

/** @param {ClusterState} state @param {string} node @param {Action[]} usual @returns {Action[]} */
export function nodeActions(state, node, usual) {
  const { actions, isAwaited, fetches } = dialectOf(state);
  const [leader] = state.leaders;
  const isPossible = (/** @type {Action} */ { label }) => {
    if (label === "Remove") return !fetches && (node !== leader || state.settings.failover !== "manual");
    if (label === "Rejoin") return false; // See `repairs`.
    if (label === "Promote" && state.leader_key?.holder) return false;
    if (label === "Promote") return fetches ? leader === null : replicaOf(state, node).role !== "leader";
    if (label !== "Switch over") return true;
    return fetches ? isAwaited(state, node) : replicaOf(state, node).leader === leader;
  };
  return [...repairs(state, node), ...usual.filter(isPossible)]
    .filter(({ label }) => !state.run.impossible?.includes(label.toLowerCase()))
    .map((action) => ({ ...action, about: actions[action.label] ?? worded(action.about ?? "", state) }));
}

/** Return what a person must do before a node can follow the new leader. @param {ClusterState} state @param {string} node @returns {Action[]} */
function repairs(state, node) {
  const [leader] = state.leaders;
  const isManual = state.settings.protocol === "primary" && state.others.length === 0;
  if (!isManual || leader === null || leader === node) return [];
  const condition = state.nodes[node].state;
  if (condition === "dead" && state.settings.streaming && replicaOf(state, node).role === "leader")
    return [{ label: "Rewind and restart", commands: [`rewind ${node}`, `restart ${node}`] }];
  if (condition !== "up") return [];
  return [
    apart(state, node).extra > 0 ? { label: "Rewind", commands: [`rewind ${node}`] } : [],
    replicaOf(state, node).leader === leader && !replicaOf(state, node).stopped
      ? []
      : { label: "Rejoin", commands: [`rejoin ${node}`] },
  ].flat();
}

/** Return the actions for a controller, a store, or the person who promotes. @param {ClusterState} state @param {string} actor @returns {Action[]} */
export function actorActions(state, actor) {
  return Object.keys(state.nodes).flatMap((node) => {
    if (!state.others.includes(actor)) {
      const isReady = state.nodes[node].state === "up" && replicaOf(state, node).role !== "leader";
      return isReady ? { label: `Promote ${node}`, commands: [`promote ${node}`] } : [];
    }
    return state.links[`${node}>${actor}`]?.cut || state.links[`${actor}>${node}`]?.cut
      ? { label: `Reconnect ${node}`, commands: [`heal ${node} ${actor}`] }
      : { label: `Cut the link to ${node}`, commands: [`cut ${node} ${actor}`] };
  });
}

/** Return the action that cancels the oldest waiting write, of one client or of any. @param {ClusterState} state @param {string} [only] @returns {Action[]} */
export function cancelActions(state, only) {
  const about = dialectOf(state).actions.Cancel;
  const waiting = Object.values(state.operations).find(
    ({ outcome, background, waits_for, client }) =>
      outcome === "pending" && !background && waits_for !== null && client === (only ?? client),
  );
  if (!about || !waiting) return [];
  return [
    { label: `Cancel ${operationWords(waiting)}`, commands: [`cancel operation ${waiting.id}`], about },
  ];
}
