/** Says when a mark decides something, which is when its tip is worth reading. */
import { needsOf } from "./needs.js";

/** @param {ClusterState} state */
const runningReplicas = ({ nodes }) =>
  Object.values(nodes).flatMap((node) => (node.state === "up" && node.replicas[0]) || []);

/** @param {ClusterState} state */
const lacksLeader = ({ nodes, leaders }) => nodes[leaders[0] ?? ""]?.state !== "up";

/** Return the operations that a person has asked for. @param {ClusterState} state */
const asked = ({ operations }) => Object.values(operations).filter(({ background }) => !background);

/** Return whether a write waits for confirmations of copies that have left its leader. @param {ClusterState} state */
const countsCopies = (state) =>
  asked(state).some(({ outcome, waits_for }) => outcome === "pending" && waits_for) &&
  !runningReplicas(state).some(({ unsent }) => unsent);

/** Return whether a write waits while it's only in some node's memory, for no other reason. @param {ClusterState} state */
function waitsForDisk(state) {
  const replicas = runningReplicas(state);
  const isHeldUp = replicas.length < Object.keys(state.nodes).length || replicas.some(({ unsent }) => unsent);
  if (isHeldUp || Object.keys(state.links).length > 0) return false;
  const unsaved = replicas.flatMap(({ log, flushed_index }) =>
    log.filter(({ index }) => index > flushed_index),
  );
  return asked(state).some(
    ({ id, outcome }) => outcome === "pending" && unsaved.some(({ operation }) => operation === id),
  );
}

/** Return whether the last read missed an entry that its node has, but doesn't show yet. @param {ClusterState} state */
function hidesFromRead(state) {
  const read = asked(state).at(-1);
  const replica = read?.kind === "read" ? state.nodes[read.node ?? ""]?.replicas[read.shard] : null;
  return Boolean(replica?.log.some(({ index, key }) => key === read?.key && index > replica.applied_index));
}

/** Return whether a running follower lacks a write that has its OK, although the copies have left. @param {ClusterState} state */
function isLeftBehind(state) {
  const replicas = runningReplicas(state);
  if (lacksLeader(state) || replicas.some(({ unsent }) => unsent)) return false;
  const write = asked(state).findLast(({ kind, outcome }) => kind !== "read" && outcome === "ok");
  return replicas.some(({ log }) => (log.at(-1)?.index ?? 0) < (write?.index ?? 0));
}

const never = () => false;

/**
 * The marks that are drawn long before they matter, by their selectors in `marks.js`. Any other mark is only drawn
 * when it does.
 * @type {Record<string, (state: ClusterState) => boolean>}
 */
export const DECIDING = {
  ".node.loose": isLeftBehind,
  ".cell.lost": never, // The narrator has just said it.
  ".node .term.usual": (state) => new Set(runningReplicas(state).map(({ term }) => term)).size > 1,
  ".cell.noop": never,
  ".cell.received": waitsForDisk,
  ".cell.flushed:not(.recycled)": never,
  ".cell .tick": (state) => needsOf(state).commit && asked(state).some(({ waits_for }) => waits_for),
  ".cell.unreadable": hidesFromRead,
  ".watermark": hidesFromRead,
  ".link.given.copies .box": countsCopies,
  ".link.counted.copies .box": countsCopies,
  ".link.counted.votes .box": (state) => runningReplicas(state).some(({ role }) => role === "candidate"),
  ".ring": lacksLeader,
  ".bar-meter.lease": lacksLeader,
  ".helper.agent": lacksLeader,
  ".bar-meter.watchdog": ({ nodes }) => Object.values(nodes).some(({ state }) => state === "paused"),
  ".message.more": never, // A tip can't follow a message.
};

/** Return whether a mark that's drawn decides something now. @param {string} selector @param {ClusterState} state */
export const isDeciding = (selector, state) => DECIDING[selector]?.(state) ?? true;
