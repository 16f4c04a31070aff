/**
 * The copies that a leader hasn't sent yet: a chip that waits on its lane, where their way to the followers begins.
 * Words and a shrinking bar say how long they still wait. If the leader dies, they're struck out.
 * While playback holds for a person to act, the words say so, and the bar shows the hold running out.
 */
import { counted, duration } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { nextTo } from "../layout/placer.js";
import { rowCount } from "../layout/row-sizes.js";
import { clamp, fitLabel, fitSize, Keyed, MONO, set, shape, show, textWidth, write } from "../svg.js";
import { hasFlow } from "../traffic/rates.js";
import { waitingPlace } from "./chips.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/**
 * @typedef {object} Queue
 * @property {string} node
 * @property {UnsentState} unsent
 * @property {string} label the one write, or how many there are
 * @property {boolean} isPaused
 * @property {boolean} [isHeld] true during a hold
 */

const LABEL_WIDTH_MAX = 84;
/** From the chip to its words, past the cross that it gets if it's never sent. */
const WORDS_GAP = 14;
const SECOND_US = 1_000_000;

/** Return the copies that wait at each node. @param {ClusterState} state @param {boolean} [isSketch] true if keys and values mean nothing @returns {Queue[]} */
export function queuesOf(state, isSketch = false) {
  return Object.keys(state.nodes).flatMap((node) => {
    const { unsent, log } = replicaOf(state, node);
    if (!unsent || Object.keys(state.nodes).length === 1) return []; // Nobody waits for a lone node's copy.
    const count = unsent.last_index - unsent.first_index + 1;
    const only = count === 1 && !isSketch && log.find(({ index }) => index === unsent.first_index);
    const label = only ? only.label : counted(count, "write");
    return { node, unsent, label, isPaused: state.nodes[node].state === "paused" };
  });
}

/** Say when the oldest copy leaves. A long wait counts whole seconds, so that it can be read. @param {Queue} queue @param {number} timeUs */
export function waitWords({ unsent, isPaused, isHeld }, timeUs) {
  const { first_index, last_index, since_us, leaves_us, dropped_us } = unsent;
  if (dropped_us !== null) return "never sent";
  if (isPaused) return "frozen";
  const stepUs = leaves_us - since_us > SECOND_US ? SECOND_US : Math.ceil((leaves_us - since_us) / 5);
  const leftUs = isHeld
    ? Math.max(0, leaves_us - timeUs)
    : Math.max(1, Math.ceil((leaves_us - timeUs) / stepUs)) * stepUs;
  return `${last_index > first_index ? "next" : "leaves"} in ${duration(leftUs)}`;
}

/** Return the second line of words, or an empty string. @param {Queue} queue */
export function noteOf({ unsent, isPaused, isHeld }) {
  if (unsent.dropped_us !== null || isPaused) return "";
  if (isHeld) return "time is stopped";
  return unsent.is_long ? "we added this wait" : "";
}

/** Return where a node's chip waits, and the side of its words. @param {ClusterState} state @param {Layout} layout @param {string} node @param {number} lane @param {number} width @returns {Box & { way: number }} */
export function placeOf(state, layout, node, lane, width) {
  const { height } = layout.chip;
  if (layout.part === "rows") {
    const bottom = layout.logY + layout.rowsHead + rowCount(layout) * layout.rowPitch;
    return { x: layout.width / 2 - width - WORDS_GAP, y: bottom + 2, width, height, way: 1 };
  }
  const { x, y, way } = waitingPlace(state, layout, node, lane, width);
  return { x: x - width / 2, y: y - height / 2, width, height, way };
}

export class Unsent {
  /** The drawn queues, kept for the frames until the next state. @type {{ figure: ReturnType<typeof makeQueue>, queue: Queue, place: Box }[]} */
  #drawn = [];

  /** @param {Element} layer one that's repainted in every frame */
  constructor(layer) {
    this.figures = new Keyed(() => makeQueue(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space @param {boolean} isHeld */
  draw(state, layout, space, isHeld) {
    this.#drawn = [];
    this.figures.update(
      // In a flow of writes, some copies are always about to leave.
      queuesOf(state, layout.look.isSketch).filter(
        ({ unsent }) =>
          isHeld || unsent.dropped_us !== null || layout.logs !== "work" || !hasFlow(state, ["write"]),
      ),
      ({ node }) => node,
      (figure, queue) => {
        queue.isHeld = isHeld && queue.unsent.dropped_us === null;
        const place = drawQueue(figure, queue, state, layout, space);
        this.#drawn.push({ figure, queue, place });
      },
    );
  }

  /** @param {number} timeUs @param {boolean} isCalm true if animations are off, so that only the words change @param {HoldFrame | null} [hold] */
  move(timeUs, isCalm, hold) {
    for (const { figure, queue, place } of this.#drawn) {
      const { since_us, leaves_us, dropped_us } = queue.unsent;
      write(figure.wait, waitWords(queue, timeUs));
      show(figure.bar, dropped_us === null && !queue.isPaused && (!isCalm || Boolean(hold)));
      const left = hold ? partLeft(hold, isCalm) : clamp(0, (leaves_us - timeUs) / (leaves_us - since_us), 1);
      set(figure.bar, { width: Math.round(left * (place.width - 10)) });
    }
  }
}

/** Return the fraction of a hold that's left. Without animations, it drops once a second. @param {HoldFrame} hold @param {boolean} isCalm */
const partLeft = ({ left_ms, length_ms }, isCalm) =>
  (isCalm ? Math.ceil(left_ms / 1000) * 1000 : left_ms) / length_ms;

/** @param {Element} layer */
function makeQueue(layer) {
  const root = shape("g", { role: "img" }, layer);
  return {
    root,
    behind: shape("rect", { class: "box", x: 4, y: -4, rx: 6 }, root),
    box: shape("rect", { class: "box", rx: 6 }, root),
    bar: shape("rect", { class: "left", x: 5, height: 2.5, rx: 1 }, root),
    label: shape("text", { class: "label" }, root),
    cross: shape("path", { class: "cross", d: "M-6,-6L6,6M6,-6L-6,6" }, root),
    wait: shape("text", { class: "unsent-words", "font-size": 11 }, root),
    note: shape("text", { class: "unsent-words unsent-note", "font-size": 11 }, root),
  };
}

/** @param {ReturnType<typeof makeQueue>} figure @param {Queue} queue @param {ClusterState} state @param {Layout} layout @param {Space} space */
function drawQueue(figure, queue, state, layout, space) {
  const { node, unsent } = queue;
  const { chip } = layout;
  const isDropped = unsent.dropped_us !== null;
  const room = Math.max(LABEL_WIDTH_MAX, chip.width - 12);
  const size = fitSize(queue.label, room, chip.size);
  const font = `600 ${size}px ${MONO}`;
  const label = fitLabel(queue.label, room, font);
  const lane = Math.min(replicaOf(state, node).lane ?? 0, layout.lanes - 1);
  const place = placeOf(state, layout, node, lane, Math.max(chip.width, textWidth(label, font) + 12));
  const { width, height } = place;
  set(figure.root, {
    class: isDropped ? "unsent dropped" : queue.isHeld ? "unsent held" : "unsent",
    transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})`,
    "aria-label": isDropped
      ? `${queue.label}, never sent: ${node} died first`
      : `${queue.label}, still at ${node}, waiting to be sent`,
  });
  for (const each of [figure.behind, figure.box]) set(each, { width, height });
  show(figure.behind, Object.keys(state.nodes).length > 2); // There's a copy for each follower.
  write(figure.label, label);
  set(figure.label, { x: width / 2, y: height / 2 + size * 0.34, "font-size": size });
  set(figure.bar, { y: height < 24 ? height - 2 : height - 4 }); // In a low chip, it would strike the label out.
  show(figure.cross, isDropped);
  set(figure.cross, { transform: `translate(${width + 2},0)` });
  space.register("unsent", { x: place.x, y: place.y - 4, width: width + 8, height: height + 4 });
  const sides = [place.x + width + WORDS_GAP, place.x - WORDS_GAP / 2];
  // The words stand beside the chip: above the lane if they can, with the note above them.
  const anchors = [-10, -23, 10, 0].flatMap((down, rank) =>
    sides.map((x, side) => ({
      x,
      y: place.y + height / 2 + down,
      dx: side ? -1 : 1,
      dy: 0,
      cost: 2.1 * Math.min(rank, 2) + side,
    })),
  );
  const offer = { anchors: [...anchors, ...nextTo(place, ["above"], 5, 4)], origin: place };
  space.offer(figure.wait, {
    ...offer,
    kind: "wait",
    wordings: [waitWords(queue, unsent.since_us)],
    finish: (label) => show(figure.wait, label !== null),
  });
  space.offer(figure.note, {
    ...offer,
    kind: "wait",
    wordings: layout.part === "rows" ? [] : [noteOf(queue)],
  });
  return place;
}
