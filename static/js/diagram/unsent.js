/**
 * The copies that a leader hasn't sent yet, in a box that's attached to it. They look like the message that they'll
 * become. Words and a shrinking bar say how long they still wait. If the leader dies, they're struck out.
 * While playback holds for a person to act, the box says so, and its colour drains as the hold runs out.
 */
import { counted, duration } from "../core/phrases.js";
import { replicaOf } from "../core/state.js";
import { landingY, rowCount } from "./layout.js";
import { clamp, fitLabel, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "./svg.js";

/** @import { Layout } from "./layout.js" */
/** @import { Box } from "./spots.js" */
/**
 * @typedef {object} Queue
 * @property {string} node
 * @property {UnsentState} unsent
 * @property {string} label the one write, or how many there are
 * @property {boolean} isPaused
 * @property {boolean} [isHeld] true during a hold
 */
/** @typedef {Box & { stem: string }} Place the box, and the line from it to its node */

const LABEL_FONT = `600 12px ${MONO}`;
const WORDS_FONT = `600 11px ${SANS}`;
const LABEL_WIDTH_MAX = 84;
const PILL_HEIGHT = 16;
/** The heights of the box beside a circle, with two lines, and of the one with a single line. */
const HEIGHT = { tall: 46, flat: 20 };
/** The third line of a tall box. */
const NOTE_HEIGHT = 14;
/** From a circle to the box beside it, past a leader's halo, and from there to the next circle's ring. */
const STEM = 16;
const CLEARANCE = 12;
/** From a node's wire to a flat box, so that the marks of a cut stay in view. */
const PAST_WIRE = 12;
const SECOND_US = 1_000_000;

/** Return the copies that wait at each node. @param {ClusterState} state @param {boolean} [isSketch] true if keys and values mean nothing @returns {Queue[]} */
export function queuesOf(state, isSketch = false) {
  return Object.keys(state.nodes).flatMap((node) => {
    const { unsent, log } = replicaOf(state, node);
    if (!unsent) return [];
    const count = unsent.last_index - unsent.first_index + 1;
    const only = count === 1 && !isSketch && log.find(({ index }) => index === unsent.first_index);
    const label = only ? only.label : counted(count, "write");
    return { node, unsent, label, isPaused: state.nodes[node].state === "paused" };
  });
}

/** Say when the oldest copy leaves. A long wait counts whole seconds, so that it can be read. @param {Queue} queue @param {number} timeUs */
export function waitWords({ unsent, isPaused, isHeld }, timeUs, isShort = false) {
  const { first_index, last_index, since_us, leaves_us, dropped_us } = unsent;
  if (dropped_us !== null) return "never sent";
  if (isPaused) return "frozen";
  const stepUs = leaves_us - since_us > SECOND_US ? SECOND_US : Math.ceil((leaves_us - since_us) / 5);
  const leftUs = isHeld ? leaves_us - timeUs : Math.max(1, Math.ceil((leaves_us - timeUs) / stepUs)) * stepUs;
  if (isShort && isHeld) return `time stopped, ${duration(leftUs)} left`;
  if (isShort && unsent.is_long) return `added wait: ${duration(leftUs)}`;
  if (last_index > first_index) return `${isShort ? "wait" : "next in"} ${duration(leftUs)}`;
  return `${isShort ? "waits" : "leaves in"} ${duration(leftUs)}`;
}

/** Return the third line of a tall box, or an empty string. @param {Queue} queue */
export function noteOf({ unsent, isPaused, isHeld }) {
  if (unsent.dropped_us !== null || isPaused) return "";
  if (isHeld) return "time is stopped";
  return unsent.is_long ? "we added this wait" : "";
}

/**
 * Return where a node's box stands: beside its circle if it fits there, or else between the circles and their lane.
 * @param {Layout} layout @param {string} node @param {{ tall: number, flat: number }} widths
 * @param {boolean} hasAgents true if the place beside each circle is taken
 * @param {number} height of a tall box @returns {Place}
 */
export function placeOf(layout, node, widths, hasAgents = false, height = HEIGHT.tall) {
  const { radius, width: room } = layout;
  const { x, y } = layout.nodes[node];
  const flat = { width: widths.flat, height: HEIGHT.flat };
  if (layout.part === "rows") {
    const bottom = layout.logY + layout.rowsHead + rowCount(layout) * layout.rowPitch;
    return { ...flat, x: (room - flat.width) / 2, y: bottom + 2, stem: "" };
  }
  for (const way of hasAgents ? [] : [1, -1]) {
    const gaps = Object.values(layout.nodes).map((other) => way * (other.x - x));
    const free = Math.min(
      way > 0 ? room - x - 2 : x - 2,
      ...gaps.filter((gap) => gap > 0).map((gap) => gap - radius - CLEARANCE),
    );
    if (radius + STEM + widths.tall > free) continue;
    const near = x + way * (radius + STEM);
    return {
      x: way > 0 ? near : near - widths.tall,
      y: y - height / 2,
      width: widths.tall,
      height,
      stem: `M${x + way * radius},${y}H${near}`,
    };
  }
  const way = x + PAST_WIRE + flat.width <= room - 2 || x < room / 2 ? 1 : -1;
  const near = x + way * PAST_WIRE;
  const top = landingY(layout, 0) + 7 - flat.height;
  return {
    ...flat,
    x: clamp(0, way > 0 ? near : near - flat.width, room - flat.width),
    y: top,
    stem: `M${x},${top + flat.height / 2}H${near}`,
  };
}

export class Unsent {
  /** What's drawn, for the frames until the next state. @type {{ figure: ReturnType<typeof makeQueue>, queue: Queue, place: Place }[]} */
  #drawn = [];
  /** @type {[ClusterState, Layout] | null} */
  #given = null;
  /** The virtual time of the hold that's drawn. @type {number | null} */
  #heldUs = null;

  /** @param {Element} layer one that's repainted in every frame */
  constructor(layer) {
    this.figures = new Keyed(() => makeQueue(layer));
  }

  /** The boxes, by their centres. Messages pass behind them. */
  get boxes() {
    return this.#drawn.map(({ place: { x, y, width, height } }) => {
      return { at: { x: x + width / 2, y: y + height / 2 }, width, height, size: 1 };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    this.#drawn = [];
    this.#given = [state, layout];
    this.figures.update(
      queuesOf(state, layout.look.isSketch),
      ({ node }) => node,
      (figure, queue) => {
        queue.isHeld = this.#heldUs !== null && queue.unsent.dropped_us === null;
        const place = drawQueue(figure, queue, state, layout, this.#heldUs ?? queue.unsent.since_us);
        this.#drawn.push({ figure, queue, place });
      },
    );
  }

  /** @param {number} timeUs @param {boolean} isCalm true if animations are off, so that only the words change @param {HoldFrame | null} [hold] */
  move(timeUs, isCalm, hold) {
    const heldUs = hold ? timeUs : null;
    if (heldUs !== this.#heldUs && this.#given) {
      this.#heldUs = heldUs;
      this.draw(...this.#given);
    }
    for (const { figure, queue, place } of this.#drawn) {
      const { since_us, leaves_us, dropped_us } = queue.unsent;
      write(figure.wait, waitWords(queue, timeUs, place.height === HEIGHT.flat));
      show(figure.bar, dropped_us === null && !queue.isPaused && (!isCalm || Boolean(hold)));
      const left = hold ? partLeft(hold, isCalm) : clamp(0, (leaves_us - timeUs) / (leaves_us - since_us), 1);
      set(figure.bar, { width: Math.round(left * (hold ? place.width : place.width - 12)) });
    }
  }
}

/** Return the fraction of a hold that's left. Without animations, it drops once a second. @param {HoldFrame} hold @param {boolean} isCalm */
const partLeft = ({ left_ms, length_ms }, isCalm) =>
  (isCalm ? Math.ceil(left_ms / 1000) * 1000 : left_ms) / length_ms;

/** @param {Element} layer */
function makeQueue(layer) {
  const root = shape("g", { role: "img" }, layer);
  const stem = shape("path", { class: "stem" }, root);
  const inner = shape("g", {}, root);
  return {
    root,
    stem,
    inner,
    box: shape("rect", { class: "box", rx: 7 }, inner),
    bar: shape("rect", { class: "left" }, inner),
    pill: shape("rect", { class: "pill", height: PILL_HEIGHT, rx: PILL_HEIGHT / 2 }, inner),
    label: shape("text", { class: "label", "font-size": 12 }, inner),
    where: shape("text", { class: "unsent-words", "font-size": 11 }, inner),
    note: shape("text", { class: "unsent-words unsent-note", "font-size": 11, x: 7, y: 48 }, inner),
    wait: shape("text", { class: "unsent-words", "font-size": 11 }, inner),
  };
}

/** @param {ReturnType<typeof makeQueue>} figure @param {Queue} queue @param {ClusterState} state @param {Layout} layout @param {number} fromUs the time of its first words */
function drawQueue(figure, queue, state, layout, fromUs) {
  const { node, unsent } = queue;
  const isDropped = unsent.dropped_us !== null;
  const label = fitLabel(queue.label, LABEL_WIDTH_MAX, LABEL_FONT);
  const pill = textWidth(label, LABEL_FONT) + 12;
  const where = `still at ${node}`;
  // It's measured by its first and last words, so that it keeps its size while it counts down.
  const [long, short] = [false, true].map((isShort) =>
    Math.max(...[fromUs, unsent.leaves_us].map((atUs) => widthOf(waitWords(queue, atUs, isShort)))),
  );
  const note = noteOf(queue);
  const widths = {
    tall: Math.max(pill + widthOf(where) + 5, long, widthOf(note)) + 14,
    flat: pill + short + 12,
  };
  const height = note ? HEIGHT.tall + NOTE_HEIGHT : HEIGHT.tall;
  const place = placeOf(layout, node, widths, state.leader_key !== undefined, height);
  const isTall = place.height === height;
  const [left, middle] = isTall ? [6, 13] : [2, 10];
  set(figure.root, {
    class: isDropped ? "unsent dropped" : queue.isHeld ? "unsent held" : "unsent",
    "aria-label": isDropped
      ? `${queue.label}, never sent: ${node} died first`
      : `${queue.label}, still at ${node}, waiting to be sent`,
  });
  set(figure.stem, { d: place.stem });
  set(figure.inner, { transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})` });
  set(figure.box, { width: place.width, height: place.height });
  set(figure.pill, { x: left, y: middle - PILL_HEIGHT / 2, width: pill });
  write(figure.label, label);
  set(figure.label, { x: left + pill / 2, y: middle + 4 });
  write(figure.note, isTall ? note : "");
  write(figure.where, isTall ? where : "");
  set(figure.where, { x: left + pill + 5, y: middle + 4 });
  set(figure.wait, isTall ? { x: left + 1, y: 34 } : { x: left + pill + 5, y: middle + 3 });
  if (queue.isHeld) set(figure.bar, { x: 0, y: 0, height: place.height, rx: 7 });
  else set(figure.bar, { x: 6, y: place.height - (isTall ? 8 : 2), height: 3, rx: 1.5 });
  return place;
}

/** @param {string} words */
const widthOf = (words) => textWidth(words, WORDS_FONT);
