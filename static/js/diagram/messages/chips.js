/**
 * The ways of a write, its confirmations and its OK in a picture with stacks. A write travels as a chip, which looks
 * like the entry that it becomes, and its way ends in that entry's cell at the moment when it arrives.
 */
import { lastIndex, replicaOf } from "../../core/state.js";
import { sharedCutX } from "../cluster/lanes.js";
import { lengthOf } from "../layout/paths.js";
import { answerPath, isClient, landingY, laneY, portOf } from "../layout/wires.js";
import { answerPlace, boxIn, confirmationPlace, isForLog, WRITES } from "../logs/stack-rows.js";
import { readAnsweredBy } from "../reads/reading.js";
import { EMPTY_ENTRY } from "../wording.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Route } from "./messages.js" */
/** @import { Shown } from "../logs/stack-rows.js" */

/** The part of its time that a message spends on the wires. It drops into a log, or leaves one, in the rest. */
const ON_WIRE_PART = 0.75;
/** A slow copy may yet be lost, so it stays on the wire until the last moment: this part of its time, at least. */
const DROP_PART_MIN = 0.02;
/** An OK is quick to pass the earlier ones, which it would seem to belong to. */
const PAST_ANSWERS_PART = 0.12;
/** From a node's drop to the chip that waits beside it, so that the marks of a cut stay in view. */
const PAST_DROP = 14;
/** From a lane to a lost copy above it. */
const OFF_LANE = 5;

/** Return whether a speaker's lane goes on past a node. @param {Layout} layout @param {string} speaker @param {string} node */
const isPassed = ({ nodes }, speaker, node) =>
  Object.values(nodes).some(({ x }) => (x - nodes[node].x) * (nodes[node].x - nodes[speaker].x) > 0);

/** Return the centre of the copies that wait at a node: on its lane, on the side of the row that has room, but never past a cut. @param {ClusterState} state @param {Layout} layout @param {string} node @param {number} lane @param {number} width of their chip */
export function waitingPlace(state, layout, node, lane, width) {
  const { x } = layout.nodes[node];
  const way = Object.values(layout.nodes).some((other) => other.x > x) || x < layout.width / 2 ? 1 : -1;
  const aside = way < 0 ? Math.round(layout.radius * 0.7) + 6 : PAST_DROP; // Past a client's link.
  const row = Object.keys(layout.nodes);
  const neighbour = row[row.indexOf(node) + way];
  const cutX = neighbour ? sharedCutX(state, layout, node, neighbour) : null;
  const furthest = cutX === null ? Infinity : Math.abs(cutX - x) - PAST_DROP - width / 2;
  const away = Math.min(way * portOf(layout, lane) + aside + width / 2, furthest);
  return { x: x + way * away, y: laneY(layout, lane), way };
}

/** Return the centre of an entry's cell. If that isn't shown, it's the nearest end of the stack. @param {Shown} shown @param {string} node @param {number} index @returns {Point} */
function cellAt({ layout: { nodes, logY, chip }, rows }, node, index) {
  const place = rows.findLastIndex((row) => row.index <= index);
  return { x: nodes[node].x, y: logY + Math.max(0, place) * chip.pitch + chip.height / 2 };
}

/** Return whether a message carries the subject. @param {Shown} shown @param {MessageState} message */
function hasSubject({ state, subject }, { operation, source, last_index: last, more = 0 }) {
  if (last === undefined || !state.nodes[source]) return operation === subject?.id;
  const entry = replicaOf(state, source).log.findLast((each) => each.operation === subject?.id);
  return entry !== undefined && entry.index <= last && entry.index >= last - more;
}

/**
 * Return a way of two legs, and how far a message has come after a part of its time. The second leg speeds up, so
 * that a chip doesn't seem to rest on the entries that it passes.
 * @param {Point[]} first @param {Point[]} second @param {number} firstPart of the time
 * @param {number} [stop] the distance at which it stays, if it won't arrive
 */
function inTwoLegs(first, second, firstPart, stop = Infinity) {
  const path = [...first, ...second];
  const [turn, length] = [lengthOf(first), lengthOf(path)];
  const distanceAt = (/** @type {number} */ part) =>
    part < firstPart
      ? (turn * part) / firstPart
      : turn + (length - turn) * ((part - firstPart) / (1 - firstPart)) ** 2;
  return {
    path,
    isWhole: true,
    partAt: (/** @type {number} */ part) => Math.min(distanceAt(part), stop) / length,
  };
}

/**
 * Lead a message's way into the stacks, or out of them.
 * @param {Shown} shown @param {MessageState} message @param {Route} route from circle to circle
 * @param {number} lane @returns {Route}
 */
export function throughStacks(shown, message, route, lane) {
  const { source, target, kind, last_index: last, more = 0 } = message;
  const { path } = route;
  if (path === null) return route;
  const { nodes } = shown.layout;
  const isRequest = isClient(source) && target in nodes && WRITES.includes(kind);
  const isCopy = last !== undefined && message.label !== EMPTY_ENTRY && source in nodes && target in nodes;
  const isCut = Boolean(shown.state.links[`${source}>${target}`]?.cut);
  // A write that won't arrive stops above the circle.
  const isStopped = message.dropped_us !== null || (shown.state.nodes[target]?.state ?? "up") !== "up";
  if (isRequest || isCopy) {
    const way = isCopy
      ? copyWay(shown, message, route, lane, last - more, isStopped)
      : isForLog(shown.state, message) && requestWay(shown, target, path, isStopped || isCut);
    return { ...route, ...way, isChip: true, isSubject: hasSubject(shown, message) };
  }
  if (readAnsweredBy(shown.state, message) && source in nodes)
    return {
      ...route,
      path: answerPath(
        shown.layout,
        target,
        source,
        boxIn(shown, { node: source, index: message.version ?? 0 }),
      ),
    };
  if (isCut || isStopped || !(source in nodes)) return route;
  return {
    ...route,
    ...(kind === "ok" ? okWay(shown, message, path) : confirmationWay(shown, message, path)),
  };
}

/** Return a write's way from its client into a leader's log. @param {Shown} shown @param {string} leader @param {Point[]} link @param {boolean} isStopped */
function requestWay(shown, leader, link, isStopped) {
  const { nodes, chip } = shown.layout;
  const [start, ...rest] = link;
  const below = [{ x: start.x, y: Math.min(start.y + chip.height / 2, rest[0].y) }, ...rest]; // Clear of the client's box.
  const cell = cellAt(shown, leader, lastIndex(replicaOf(shown.state, leader)) + 1);
  const stop = isStopped ? Math.max(0, lengthOf(below) - chip.height / 2) : Infinity;
  return inTwoLegs(below, [nodes[leader], cell], ON_WIRE_PART, stop);
}

/**
 * Return a copy's way into a follower's log. All copies of a write have the same speed on the lane, so they travel as
 * one chip, and each leaves the others at its node's drop.
 * @param {Shown} shown @param {MessageState} message @param {Route} route @param {number} lane
 * @param {number} index its first entry's @param {boolean} isStopped @returns {Partial<Route>}
 */
function copyWay(shown, { source, target, sent_us, arrives_us }, { path, isCut }, lane, index, isStopped) {
  const { state, layout } = shown;
  const { chip } = layout;
  const [junction, corner] = /** @type {Point[]} */ (path);
  const hasWaited = Number(state.settings["send-delay"]) > 0 && replicaOf(state, source).role === "leader";
  const start = hasWaited
    ? [waitingPlace(state, layout, source, lane, chip.width)]
    : [{ x: junction.x, y: landingY(layout, lane) }, junction];
  if (isCut) {
    // It ends where it touches the mark of the cut.
    const x = corner.x - Math.sign(corner.x - junction.x) * (chip.width / 2 + PAST_DROP);
    // If only the drop is cut, it then leaves the lane, which would seem broken for the nodes further on too.
    const isOffLane =
      isStopped && sharedCutX(state, layout, source, target) === null && isPassed(layout, source, target);
    const y = corner.y - (isOffLane ? chip.height / 2 + OFF_LANE : 0);
    return { path: [...(isOffLane ? [{ x: junction.x, y }] : start), { x, y }] };
  }
  const lengthTo = (/** @type {Point} */ { x }) => lengthOf([...start, { x, y: corner.y }]);
  const furthest = Math.max(1, ...Object.values(layout.nodes).map(lengthTo));
  const landing = { x: corner.x, y: Math.max(corner.y, layout.tops.circles - chip.height / 2 - 1) };
  const wire = [...start, corner, landing];
  const drop = [{ x: corner.x, y: layout.y }, cellAt(shown, target, index)];
  const usualPart = Math.min(1, Number(state.settings.latency) / Math.max(1, arrives_us - sent_us));
  const wirePart = 1 - Math.max(DROP_PART_MIN, (1 - ON_WIRE_PART) * usualPart ** 3);
  const { partAt, ...way } = inTwoLegs(wire, drop, wirePart, isStopped ? lengthOf(wire) : Infinity);
  // A nearer node's copy is first to reach its drop, and takes the rest of the time to come down it.
  const [cornerPart, share] = [
    (0.9 * wirePart * lengthTo(corner)) / furthest,
    (wirePart * lengthTo(corner)) / lengthOf(wire),
  ];
  const paced = (/** @type {number} */ part) => {
    if (part < cornerPart) return (share * part) / cornerPart;
    return part < wirePart
      ? share + ((wirePart - share) * (part - cornerPart)) / (wirePart - cornerPart)
      : part;
  };
  return { ...way, partAt: (part) => partAt(paced(part)) };
}

/** Return the way of a write's OK, which starts beside its entry. @param {Shown} shown @param {MessageState} message @param {Point[]} link */
function okWay(shown, { source, operation }, link) {
  const write = shown.state.operations[operation ?? -1];
  if (!write?.index || write.kind === "read") return null;
  const start = { x: answerPlace(shown.layout, source).x, y: cellAt(shown, source, write.index).y };
  return inTwoLegs([start, link[0]], link.slice(1), PAST_ANSWERS_PART);
}

/** Return the way of the subject's confirmation, from a follower's entry to its place beside the leader's. @param {Shown} shown @param {MessageState} message @param {Point[]} lane */
function confirmationWay(shown, { source, target, confirms_index: last = 0 }, lane) {
  const { confirmations, index = Infinity } = shown;
  const end = confirmations?.leader === target && last >= index && confirmationPlace(shown, source);
  if (!end) return null;
  return inTwoLegs([cellAt(shown, source, index), ...lane], [end], ON_WIRE_PART);
}
