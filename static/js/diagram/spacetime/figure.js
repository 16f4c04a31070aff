/** Turns a story into the parts of a figure. They have times and lanes, but no places yet. */
import { duration } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { awaitedWords, wordsOf } from "../../core/vocabulary.js";
import { clientLabel } from "../wording.js";
import { splitBrainsOf } from "./leadership.js";
import { operationAt } from "./model.js";
import { placeOf, writeBefore } from "./story.js";
import {
  aftermathOf,
  briefly,
  detailWords,
  FATES,
  flightWords,
  headlineOf,
  leadersWords,
  networkWords,
  omissionWords,
  signWords,
} from "./words.js";

/** @import { Course, SpaceTime } from "./model.js" */
/** @import { Story } from "./story.js" */
/**
 * @typedef {object} Item
 * @property {"arrow" | "dropped" | "unsent" | "wait" | "crash" | "mark" | "network" | "failover" | "rivals"} shape
 * @property {string} text
 * @property {string} tone
 * @property {number} fromUs
 * @property {number} toUs
 * @property {string} lane empty for the network and for a band
 * @property {string[]} [lanes] those that a band covers
 * @property {boolean} [isSign] a node's signs of one instant share an item
 * @property {import("./model.js").Handle} [handle] the ring that lies on it, if a visitor can drag it
 * @property {string[]} [places] the names by which a callout can point at it
 * @property {number} [number] of the callout whose words it has
 * @property {string} [target] where an arrow is going
 * @property {import("./model.js").Flight} [flight]
 */
/** @typedef {ReturnType<typeof figureOf>} Figure */

/** Return whether an item is an event that a handle can stand for. @param {Item} item @param {import("./model.js").Handle} handle */
export const isOfHandle = ({ shape, flight }, handle) =>
  handle === "read" ? flight?.kind === "read" : shape === (handle === "split" ? "network" : "crash");

/** Return whether a figure with callouts does without an item, unless one is on it. @param {Item} item */
const isDetail = ({ shape, flight }) =>
  shape === "failover" || shape === "wait" || (shape === "dropped" && flight?.operation === null);

/** Return whether a follower is synchronous, if the settings name those that every write waits for. @param {ClusterState} state @param {string} node */
function waitedFor({ settings }, node) {
  const named = String(settings["semi-sync-nodes"]).split(",");
  const isFixed = named[0] !== "all" && named.length === settings["semi-sync-followers"];
  if (settings.replication !== "semi-sync" || !isFixed) return "";
  return named.includes(node) ? "synchronous" : "asynchronous";
}

/** Return whether a node had a write at a moment. @param {SpaceTime} model @param {string} node @param {Course} write @param {number} us */
function hasWrite({ signs }, node, { copies, operation }, us) {
  const copy = copies.findLast((each) => each.node === node && each.at_us <= us);
  const removes = (/** @type {SpaceTime["signs"][0]} */ { kind, operations }) =>
    kind === "wipe" || (kind === "truncate" && operations.includes(operation.id));
  return (
    copy !== undefined &&
    !signs.some((each) => each.lane === node && each.at_us > copy.at_us && each.at_us <= us && removes(each))
  );
}

/**
 * Return whether the lanes start with the set-up write: it isn't drawn, but the card or the summary may name it.
 * @param {SpaceTime} model @param {Story} story @param {Course} setUp
 */
function isFirstState(model, { courses, fromUs, untilUs }, setUp) {
  const { id, key, value } = setUp.operation;
  const later = model.courses.filter(
    ({ from_us, operation }) => operation.kind !== "read" && from_us > 0 && from_us <= untilUs,
  );
  const isReplaced = later.some(({ from_us, operation }) => operation.key === key && from_us < fromUs);
  if (courses.includes(setUp) || isReplaced) return false;
  const isRead = courses.some(
    (each) => each.operation.key === key && operationAt(each, untilUs).result === value,
  );
  const isNamed = Object.values(model.mentions).some((mentions) =>
    mentions.findLast(({ at_us }) => at_us <= untilUs)?.operations.includes(id),
  );
  return isRead || isNamed || later.every(({ operation }) => operation.background);
}

/** Return whether the newest leader took over with a write, and still has it. @param {SpaceTime} model @param {Course} write @param {number} untilUs */
function hasSurvived(model, write, untilUs) {
  const start = model.signs.findLast(({ kind, at_us }) => kind === "leader" && at_us <= untilUs);
  return start !== undefined && [start.at_us, untilUs].every((us) => hasWrite(model, start.lane, write, us));
}

/**
 * @param {SpaceTime} model @param {Story} story @param {ClusterState} state for its words @param {import("../look.js").Look} look
 * @param {string[]} keptLanes those to draw even if nothing happens on them
 */
export function figureOf(model, story, state, look, keptLanes = []) {
  const { fromUs, untilUs } = story;
  const nameOf = (/** @type {string} */ id) =>
    model.lanes.get(id)?.isClient ? clientLabel(state, look, id) : (state.actors[id]?.title ?? id);
  // It's no split brain if every node leads by design, or only until the next message arrives.
  const splitBrains = (programOf(state) ? [] : splitBrainsOf(model, untilUs)).filter(
    (each) => each.toUs > fromUs && each.toUs - each.fromUs > 2 * Number(state.settings.latency),
  );
  /** @type {Item[]} */
  const items = [
    ...story.flights.map((flight) => arrowOf(story, flight, state, look.callouts.length > 0)),
    ...story.courses.flatMap((course) => [
      ...(story.cited.includes(course) ? [] : waitsOf(model, story, course, state)),
      ...unsentOf(story, course),
    ]),
  ];
  // A node that's removed is also switched off, and its cuts go with it. Neither is an event of its own.
  const removals = story.signs.filter(({ kind }) => kind === "leave");
  for (const sign of story.signs) {
    const { kind, at_us, lane, operations } = sign;
    if (removals.some((each) => each !== sign && each.lane === lane && each.at_us === at_us)) continue;
    const isMissing = (/** @type {Course} */ { changes, copies }) => {
      const lostUs = changes.findLast(
        (each) => each.field === "lost" && each.value && each.at_us <= at_us,
      )?.at_us;
      const first = story.signs.find((each) => each.kind === "leader" && each.at_us >= (lostUs ?? Infinity));
      return first === sign && (lostUs === at_us || !copies.some(({ node }) => node === lane));
    };
    let about =
      kind === "leader"
        ? story.courses.filter(isMissing)
        : operations.flatMap((id) => model.course(id) ?? []);
    // A node that keeps nothing on disk also discards the writes that live on elsewhere.
    const lost = about.filter((each) => operationAt(each, untilUs).lost);
    if (kind === "truncate" && lost.length > 0) about = lost;
    const words = signWords(
      state,
      sign,
      about.map(({ operation }) => operation),
    );
    const shape = kind === "kill" || kind === "stop" ? "crash" : "mark";
    const same = items.find((each) => each.lane === lane && each.fromUs === at_us && each.isSign);
    same?.places?.push(placeOf(sign));
    if (same && kind === "truncate" && lost.length === 0) continue;
    const kinds = story.signs.filter((it) => it.lane === lane && it.at_us === at_us).map((it) => it.kind);
    const isBack = kinds.includes("restart");
    if (same && kind === "leader" && isBack && about.length === 0)
      same.text += ` as ${wordsOf(state).leader}`;
    else if (same) {
      same.text += kind === "kill" && kinds.includes("fence") ? ": switched off" : `, ${words.text}`;
      if (words.tone === "bad") same.tone = "bad";
      if (shape === "crash") same.shape = shape;
    } else
      items.push({
        isSign: true,
        places: [placeOf(sign)],
        shape,
        ...words,
        text: `${nameOf(lane)} ${words.text}`,
        fromUs: at_us,
        toUs: at_us,
        lane,
      });
  }
  for (const network of story.networks) {
    if (removals.some(({ at_us }) => at_us === network.at_us)) continue;
    const words = networkWords(network, nameOf);
    const us = Math.max(network.at_us, fromUs);
    if (us > network.at_us) words.text = `since earlier, ${words.text}`;
    if (us === network.at_us || (network.cuts.length > 0 && us <= untilUs))
      items.push({
        shape: "network",
        ...words,
        fromUs: us,
        toUs: us,
        lane: "",
        places: [network.cuts.length > 0 ? "cut" : "heal"],
      });
  }
  const band = { lane: "", isSign: true };
  for (const { fromUs, toUs, lanes } of story.failovers) {
    const text =
      toUs === Infinity ? `no ${wordsOf(state).leader} yet` : `failover, ${duration(toUs - fromUs)}`;
    items.push({
      shape: "failover",
      places: ["failover"],
      text,
      tone: "candidate",
      fromUs,
      toUs,
      lanes,
      ...band,
    });
  }
  for (const each of splitBrains) {
    const text = leadersWords(state, each.lanes.length);
    items.push({
      shape: "rivals",
      places: ["leaders"],
      text,
      tone: "bad",
      ...each,
      fromUs: Math.max(each.fromUs, fromUs),
      ...band,
    });
  }
  for (const { at_us, handle } of look.isOwnRun ? model.draggable : []) {
    const now = items.filter((each) => each.fromUs === at_us);
    // All faults of one instant move together, so they share a ring.
    const item = now.find((each) => isOfHandle(each, handle));
    const other = now.find((each) => each.handle && (each.handle === "read") === (handle === "read"));
    if (!item || (other && (other.handle !== "split" || handle !== "crash"))) continue;
    if (other) delete other.handle;
    item.handle = handle;
  }
  for (const [place, { at, text }] of look.callouts.entries()) {
    const item = items.find(({ places, number }) => places?.includes(at) && !number);
    if (item) Object.assign(item, { text, number: place + 1 });
  }
  const rivals = splitBrains.find(({ toUs }) => toUs === Infinity)?.lanes ?? [];
  const taking = new Set(items.flatMap(({ lane, target }) => [lane, target]).concat(rivals, keptLanes));
  const nodes = Object.keys(state.nodes);
  // A few nodes are all there from the start, so that no line moves when a copy leaves.
  const lanes = [...model.lanes.values()].filter(
    ({ id }) =>
      taking.has(id) ||
      (nodes.includes(id) && (nodes.length <= 3 || nodes.filter((each) => taking.has(each)).length < 2)),
  );
  const first = lanes.find(({ isClient }) => isClient);
  const rankOf = (/** @type {typeof lanes[0]} */ lane) =>
    lane === first ? 0 : 1 + Number(lane.isClient) + 2 * Number(lane.id in state.actors);
  const setUp = story.setUp && isFirstState(model, story, story.setUp) ? story.setUp : undefined;
  const parties = lanes
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map(({ id, isClient, segments }) => {
      const spans = segments.filter(({ from_us, to_us }) => from_us <= untilUs && to_us >= fromUs);
      const isNode = !isClient && !(id in state.actors);
      const { role, condition = "up" } = spans[0] ?? {};
      const isMarked = story.signs.some((each) => each.lane === id && each.at_us === spans[0]?.from_us);
      const own =
        role === "leader" && !isMarked
          ? wordsOf(state).leader
          : isNode && role === "follower"
            ? waitedFor(state, id)
            : "";
      const has = setUp && hasWrite(model, id, setUp, fromUs) ? `has ${briefly(setUp.operation)}` : "";
      return { id, name: nameOf(id), role: condition === "up" ? own : condition, has, isNode, spans };
    });
  const ids = ["", undefined, ...parties.map(({ id }) => id)];
  return {
    story,
    parties,
    items: items
      .filter(({ lane, target }) => ids.includes(lane) && ids.includes(target))
      .filter((item) => look.callouts.length === 0 || item.number || !isDetail(item))
      .sort((a, b) => a.fromUs - b.fromUs || Number("target" in a) - Number("target" in b)),
    headline:
      look.callouts.length > 0
        ? { text: "", tone: "plain" }
        : (headlineOf(state, story, rivals, (write) => hasSurvived(model, write, untilUs), nameOf) ??
          aftermathOf(state, story, parties)),
    note: items.length > 0 ? omissionWords(story) : "There are no events to show yet.",
  };
}

/** @param {Story} story @param {Story["flights"][0]} flight @param {ClusterState} state @param {boolean} isSpare true to leave out how long an answer took @returns {Item} */
function arrowOf(story, flight, state, isSpare) {
  const { courses, flights, untilUs } = story;
  const { source: lane, target, sent_us: fromUs, to_us, arrives_us } = flight;
  const drawn = courses.filter(({ operation }) => flight.operations.includes(operation.id));
  const operations = drawn.map((each) => operationAt(each, untilUs));
  const isFirst = flights.find(({ operation }) => operation === flight.operation) === flight;
  let { text, tone } = flightWords(state, flight, operations, isFirst);
  // An OK has to name its write if the client is waiting for several.
  const [own] = drawn;
  const overlaps = (/** @type {Course} */ { operation, from_us, to_us }) =>
    operation !== own.operation && operation.client === target && from_us < own.to_us && own.from_us < to_us;
  if (flight.kind === "ok" && own && own.operation.kind !== "read" && courses.some(overlaps))
    text = `${flight.label} for ${briefly(operations[0])}`;
  if (isSpare && flight.kind === "ok" && own?.operation.kind !== "read") text = "OK";
  if (story.isCropped && own) text += detailWords(state, story, flight, own, isSpare);
  const isOver = to_us <= untilUs;
  let part = ["reply", "fetch"].includes(flight.kind) ? "ack" : "copy";
  if (flight.operation !== null)
    part = lane !== own?.operation.client ? "answer" : isFirst ? "request" : "retry";
  const places = flight.operations.flatMap((id) =>
    ["", `:${lane}`, `:${target}`].map((end) => `${part}:${id}${end}`),
  );
  const way = { flight, places, lane, target, fromUs, toUs: isOver ? to_us : arrives_us, tone };
  if (!isOver || flight.reason === null) return { shape: "arrow", text, ...way };
  return { shape: "dropped", text: [text, FATES[flight.reason]].filter(Boolean).join(", "), ...way };
}

/**
 * Return the stretches in which a node holds an operation's answer back, or hasn't applied what a read misses, and
 * the moment at which its client gives up.
 * @param {SpaceTime} model @param {Story} story @param {Course} course @param {ClusterState} state
 */
function waitsOf(model, { flights, signs, fromUs: beginUs, untilUs }, course, state) {
  const operation = operationAt(course, untilUs);
  const own = flights.filter((each) => each.operation === operation.id);
  /** @type {Item[]} */
  const items = [];
  const add = (/** @type {string} */ lane, /** @type {string} */ text, fromUs = 0, toUs = 0) =>
    fromUs >= beginUs &&
    items.push({
      shape: fromUs === toUs ? "mark" : "wait",
      lane,
      text,
      tone: "plain",
      fromUs,
      toUs,
      places: [`wait:${operation.id}`],
    });
  for (const { source, target, sent_us, to_us, reason } of own) {
    if (source !== operation.client || reason !== null || to_us > untilUs) continue;
    const endUs = Math.min(
      course.to_us <= untilUs ? course.to_us : Infinity,
      own.find((each) => each.sent_us >= to_us)?.sent_us ?? Infinity,
      signs.find(({ lane, kind, at_us }) => lane === target && at_us >= to_us && kind !== "repeat")?.at_us ??
        Infinity,
    );
    const wait = course.changes.find(
      ({ field, value, at_us }) => field === "waits_for" && value && at_us >= to_us,
    );
    const isAwaited = wait && wait.at_us <= untilUs && wait.at_us < endUs;
    const awaited = isAwaited ? awaitedWords(state, operationAt(course, wait.at_us), true) : "";
    if (awaited) add(target, `${target} waits for ${awaited}`, to_us, endUs);
    else if (operation.kind === "read" && Math.min(endUs, untilUs) - to_us > to_us - sent_us)
      add(target, "the read waits", to_us, endUs);
  }
  const answer = own.find(({ target, to_us }) => target === operation.client && to_us === course.to_us);
  if (!answer && ["unknown", "failed"].includes(operation.outcome))
    add(
      operation.client,
      course.to_us === course.from_us ? "doesn't wait" : "gives up",
      course.to_us,
      course.to_us,
    );
  const missed = operation.stale && answer ? writeBefore(model, course) : undefined;
  const copy = missed?.copies.find(({ node }) => node === answer?.source);
  if (missed && answer && copy && copy.at_us < answer.sent_us && copy.applied_us > answer.sent_us) {
    const endUs = copy.applied_us <= untilUs ? copy.applied_us : Infinity;
    add(copy.node, `${briefly(missed.operation)} isn't applied yet`, copy.at_us, endUs);
  }
  return items;
}

/** Return the stretch in which a write waited at a node that crashed before any copy left. @param {Story} story @param {Course} course @returns {Item[]} */
function unsentOf({ signs, flights, untilUs }, { operation, copies }) {
  const [own, other] = copies.filter(({ at_us }) => at_us <= untilUs);
  const crash =
    own && signs.find(({ kind, lane, at_us }) => kind === "kill" && lane === own.node && at_us >= own.at_us);
  const carriers = flights.filter(({ operations }) => operations.includes(operation.id));
  if (!crash || other || carriers.length === 0 || carriers.some((each) => each.operation === null)) return [];
  const isReplaced = signs.some(
    ({ kind, lane, at_us }) => kind === "leader" && lane !== own.node && at_us >= crash.at_us,
  );
  const text = `${briefly(operation)}, ${isReplaced ? "never" : "not"} sent`;
  return [
    {
      shape: "unsent",
      text,
      tone: "write",
      lane: own.node,
      fromUs: own.at_us,
      toUs: crash.at_us,
      places: [`copy:${operation.id}`],
    },
  ];
}

/** Return an item as a sentence for a screen reader. @param {Item} item @param {Figure} figure */
export function describe({ shape, text: words, number, lane, target }, { parties }, hidesWords = false) {
  const text = number ? `Point ${number}${hidesWords ? "" : `, ${words}`}` : words;
  const [from, to] = [lane, target].map((id) => parties.find((party) => party.id === id)?.name ?? "");
  if (target) return `${from} to ${to}: ${text}.${shape === "dropped" ? " It doesn't arrive." : ""}`;
  return text.startsWith(from) ? `${text}.` : `${from}: ${text}.`;
}
