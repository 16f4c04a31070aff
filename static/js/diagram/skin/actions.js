/** The actions that a real system has, under its own names. */
import { apart, groupOf, isManaged, replicaOf } from "../../core/state.js";
import { operationWords, skinOf } from "../../core/vocabulary.js";
import { endsOf } from "./actors.js";
import { CARDS } from "./cards.js";
import { isCut } from "./groups.js";

/**
 * Return what an action does, in the preset's words or else in its dialect's.
 * @param {ClusterState} state @param {string} kind
 */
const aboutOf = (state, kind) => state.run.labels?.[kind] ?? skinOf(state)?.actions(state)[kind];

/** @param {ClusterState} state @param {string} node @param {Action[]} usual @returns {Action[]} */
export function nodeActions(state, node, usual) {
  const { isAwaited, fetches } = /** @type {Skin} */ (skinOf(state));
  const [leader] = state.leaders;
  const isPossible = (/** @type {Action} */ { kind = "" }) => {
    if (state.run.impossible?.includes(kind)) return false;
    if (kind === "remove") return !fetches && (node !== leader || state.settings.failover !== "manual");
    if (kind === "switchover" && state.settings["agent-sync"]) return node === state.leader_key?.sync_standby;
    if (kind === "promote") return fetches ? leader === null : replicaOf(state, node).role !== "leader";
    if (kind !== "switchover") return true;
    return fetches ? isAwaited(state, node) : replicaOf(state, node).leader === leader;
  };
  return [
    ...repairs(state, node),
    ...slotActions(state, node),
    ...usual.filter(({ kind }) => kind !== "rejoin"),
  ]
    .filter(isPossible)
    .map((action) => described(state, action));
}

/**
 * Return an action, and those in its menu, with the system's words for them.
 * @param {ClusterState} state @param {Action} action @returns {Action}
 */
const described = (state, action) => ({
  ...action,
  about: aboutOf(state, action.kind ?? "") ?? action.about,
  ...(action.more && { more: action.more.map((each) => described(state, each)) }),
});

/**
 * Return the action that drops a node's slot, wherever that is.
 * @param {ClusterState} state @param {string} node @returns {Action[]}
 */
function slotActions(state, node) {
  const hasSlot = Object.keys(state.nodes).some(
    (each) => node in (replicaOf(state, each).retention?.slots ?? {}),
  );
  return hasSlot ? [{ kind: "drop-slot", label: "Drop its slot", commands: [`drop slot ${node}`] }] : [];
}

/**
 * Return what a person must do before a node can follow the new leader.
 * @param {ClusterState} state @param {string} node @returns {Action[]}
 */
function repairs(state, node) {
  const [leader] = state.leaders;
  const skin = skinOf(state);
  const isManual = skin?.isRepairedByHand && !isManaged(state);
  if (!isManual || leader === null || leader === node) return [];
  if (state.nodes[node].condition === "wiped") return [];
  const condition = state.nodes[node].state;
  const canRewind = skin.rewindsOffline && !state.run.impossible?.includes("rewind");
  if (condition === "dead" && canRewind && replicaOf(state, node).role === "leader")
    return [
      {
        kind: "rewind-and-restart",
        label: "Rewind and restart",
        commands: [`rewind ${node}`, `restart ${node}`, `rejoin ${node}`],
      },
    ];
  if (condition !== "up") return [];
  const { stopped, leader: source } = replicaOf(state, node);
  if ((skin.rewindsOffline && stopped) || (stopped === "purged" && source === leader))
    return [{ kind: "rebuild", label: "Rebuild", commands: [`rebuild ${node}`] }];
  return [
    apart(state, node).extra > 0 && !state.run.impossible?.includes("rewind")
      ? { kind: "rewind", label: "Rewind", commands: [`rewind ${node}`] }
      : [],
    source === leader && !stopped ? [] : { kind: "rejoin", label: "Rejoin", commands: [`rejoin ${node}`] },
  ].flat();
}

/**
 * Return the actions for an actor, or for the person who promotes.
 * @param {ClusterState} state @param {string} actor @returns {Action[]}
 */
export function actorActions(state, actor) {
  const own = state.actors[actor];
  if (own === undefined) {
    return Object.keys(state.nodes)
      .filter((node) => state.nodes[node].state === "up" && replicaOf(state, node).role !== "leader")
      .map((node) => ({ label: `Promote ${node}`, commands: [`promote ${node}`] }));
  }
  if (own.state === "dead") return [{ label: "Restart", commands: [`restart ${actor}`] }];
  const ends = [...endsOf(state, actor), ...groupOf(state, actor)].filter((end) => end !== actor);
  return [
    ...(own.is_mortal ? [{ label: "Kill", commands: [`kill ${actor}`], about: own.kill_about }] : []),
    ...own.menu,
    ...(CARDS[actor]?.actions(state) ?? []),
    ...ends.map((address) => {
      const end = address in state.clients ? `client ${address}` : address;
      return isCut(state, actor, address)
        ? { label: `Reconnect ${end}`, commands: [`heal ${end} ${actor}`] }
        : { label: `Cut the link to ${end}`, commands: [`cut ${end} ${actor}`] };
    }),
  ];
}

/**
 * Return the action that cancels the oldest waiting write, of one client or of any.
 * @param {ClusterState} state @param {string} [only] @returns {Action[]}
 */
export function cancelActions(state, only) {
  const about = aboutOf(state, "cancel");
  const waiting = Object.values(state.operations).find(
    ({ outcome, background, waits_for, client }) =>
      outcome === "pending" && !background && waits_for !== null && client === (only ?? client),
  );
  if (!about || !waiting) return [];
  return [
    { label: `Cancel ${operationWords(waiting)}`, commands: [`cancel operation ${waiting.id}`], about },
  ];
}
