/** The labels of a figure, on one line or two, and the anchors around its arrows and points. */
import { crosses, CROSSING, Placer } from "../layout/placer.js";
import { calloutForms } from "../whiteboard/callouts.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Anchor, Line } from "../layout/placer.js" */
/** @typedef {Box & { lines: string[], size: number, tone: string, atUs: number, isOnLine?: boolean, number?: number }} Label */
/** @typedef {(text: string, size: number) => number} Measure */

export const LINE_HEIGHT = 1.22;

/** Return a text on one line and, if it has a space, on two. @param {string} text */
function wrappings(text) {
  const offCentre = (/** @type {number} */ at) => Math.abs(at - text.length / 2);
  const spaces = [...text.matchAll(/ (?!m?s\b)/g)].map(({ index }) => index).filter((at) => at > 1);
  const [at] = spaces.sort((a, b) => offCentre(a) - offCentre(b));
  return at ? [[text], [text.slice(0, at), text.slice(at + 1)]] : [[text]];
}

/** @extends {Placer<Label>} */
export class Labels extends Placer {
  /** How many labels lie on a line. */
  crossings = 0;

  /** @param {Box} bounds @param {Measure} measure */
  constructor(bounds, measure) {
    super(bounds);
    this.measure = measure;
  }

  /**
   * Put a label at the best of some anchors. Return whether any had room for less than `costMax`.
   * @param {{ text: string, tone: string, number?: number }} words with a number, they're a callout @param {number} size @param {number} atUs @param {Anchor[]} anchors
   */
  place({ text, tone, number }, size, atUs, anchors, costMax = 3 * CROSSING) {
    const forms = number
      ? calloutForms(text, this.measure)
      : wrappings(text).map((lines) => ({
          lines,
          width: Math.max(...lines.map((line) => this.measure(line, size))),
          height: lines.length * size * LINE_HEIGHT,
          cost: 2 * (lines.length - 1),
        }));
    // A callout begins with its number, which has to stand at the item even when the words are hidden.
    const ranked =
      number && text ? anchors.map((each) => ({ ...each, cost: each.cost + 4 * (1 - each.dx) })) : anchors;
    const best = this.find(forms, ranked, costMax);
    if (best === null) return false;
    this.placed.push({
      ...best,
      size,
      tone,
      number,
      atUs,
      isOnLine: this.lines.some(([line]) => crosses(line, best)),
    });
    if (best.cost >= CROSSING) this.crossings++;
    return true;
  }
}

/** Return anchors on both sides of an arrow, the cheapest near a share of its length. @param {Line} line @param {number} best @returns {Anchor[]} */
export function beside([a, b], best) {
  const slope = (b.x - a.x) * (b.y - a.y) < 0 ? -1 : 1;
  const isSteep = Math.abs(b.y - a.y) > 3 * Math.abs(b.x - a.x);
  return Array.from({ length: 15 }, (_, step) => (step + 1) / 16).flatMap((share) => {
    const [x, y, cost] = [a.x + share * (b.x - a.x), a.y + share * (b.y - a.y), 3 * Math.abs(share - best)];
    return [-1, 1].flatMap((side) => [
      { x: x + (isSteep ? 6 : 3) * side, y, dx: side, dy: isSteep ? 0 : -side * slope, cost },
      { x, y: y + 6 * side, dx: 0, dy: side, cost: cost + 0.5 },
    ]);
  });
}

/** Return anchors at a distance around a point. @param {Point} point @param {number} distance @returns {Anchor[]} */
export const around = ({ x, y }, distance, cost = 0) =>
  [1, -1].flatMap((side) => [
    ...[0, 0.5, -0.5, 1, -1].map((dx) => ({
      ...{ x: x + 5 * dx, y: y + side * distance, dx, dy: side },
      cost: cost + Math.abs(dx),
    })),
    { x: x + side * (distance + 2), y, dx: side, dy: 0, cost },
  ]);
