/**
 * The space of one drawing of a cluster. While the figures draw, they register their marks, reserve their wires and
 * offer their labels. Then the labels are placed in the order of their priority. One that has no room is shortened,
 * or left out: its figure's accessible name still has the words. `marks` and `placed` are the result, as plain data.
 *
 * A text inside a mark, such as an entry's, belongs to that mark and isn't offered.
 */
import { print, SANS, set, textWidth, write } from "../svg.js";
import { centreOf, padded, spanning } from "./box.js";
import { CROSSING, Placer } from "./placer.js";

/** @import { Box } from "./box.js" */
/** @typedef {Box & { text: string, kind: string }} Label */
/**
 * @typedef {object} Offer
 * @property {(typeof PRIORITIES)[number]} kind
 * @property {string[]} wordings the longest first; empty ones are skipped
 * @property {import("./placer.js").Anchor[]} anchors
 * @property {number} [size] of its type
 * @property {number} [widthMax] for a label that would seem to be its neighbour's if it were wider
 * @property {number} [padding] for a frame around it
 * @property {Point} [origin] where its figure is translated to
 * @property {(label: Label | null) => void} [finish] draws what else goes with it
 */

/** The kinds of label, the most important first. */
const PRIORITIES = /** @type {const} */ ([
  "fate",
  "gauge",
  "subject",
  "fault",
  "status",
  "count",
  "wait",
  "lag",
  "address",
  "side",
  "position",
  "note",
]);
const LINE_HEIGHT = 1.15;
/** The cost of each step to a shorter wording. */
const SHORTENING = 3;
/** The cost of standing where a message passes now and then. */
export const CORRIDOR = 2;

/** @extends {Placer<Label>} */
export class Space extends Placer {
  /** @type {[SVGElement, Offer][]} */
  #offers = [];

  /** @param {import("./layout.js").Layout} layout */
  constructor({ width, height, chip }) {
    super({ x: 2, y: 0, width: width - 4, height });
    this.chip = chip;
  }

  /** Register a mark's rectangle, and return it. @param {string} kind @param {Box} box */
  register(kind, box) {
    this.marks.push({ ...box, kind });
    return box;
  }

  /** Keep labels off a wire and, if it carries chips, out of their way. @param {Point[]} path */
  reserve(path, carriesChips = false) {
    path.slice(1).forEach((to, leg) => {
      this.lines.push([[path[leg], to], carriesChips ? CROSSING : CROSSING / 2]);
      if (!carriesChips) return;
      const across = path[leg].y === to.y ? 0 : this.chip.width / 2;
      this.corridors.push([padded(spanning(path[leg], to), across, this.chip.height / 2), CORRIDOR]);
    });
  }

  /** Ask for a label's place. @param {SVGElement} element a centred text @param {Offer} offer */
  offer(element, offer) {
    this.#offers.push([element, offer]);
  }

  /** Place and write the labels that were offered. */
  placeLabels() {
    const rank = (/** @type {[SVGElement, Offer]} */ [, { kind }]) => PRIORITIES.indexOf(kind);
    for (const [element, offer] of this.#offers.splice(0).sort((a, b) => rank(a) - rank(b))) {
      const { kind, wordings, anchors, padding = 0, widthMax = Infinity, origin = { x: 0, y: 0 } } = offer;
      const size = Math.max(offer.size ?? 11, print.legibleSize);
      const forms = wordings.filter(Boolean).map((text, place) => ({
        kind,
        text,
        width: textWidth(text, `600 ${size}px ${SANS}`) + 4 * padding,
        height: size * LINE_HEIGHT + 2 * padding,
        cost: place * SHORTENING,
      }));
      const label = this.find(
        forms.filter(({ width }) => width <= widthMax),
        anchors,
      );
      write(element, label?.text ?? "");
      offer.finish?.(label);
      if (label === null) continue;
      this.placed.push(label);
      const { x, y } = centreOf(label);
      set(element, { x: (x - origin.x).toFixed(1), y: (y - origin.y + size * 0.36).toFixed(1) });
    }
  }
}
