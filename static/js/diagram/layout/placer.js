/** Finds a place for a label, a caption or a tip: never on a mark or another label, and off the lines if possible. */
import { overlaps } from "./box.js";

/** @import { Box } from "./box.js" */
/** @typedef {[Point, Point]} Line */
/** @typedef {Point & { dx: number, dy: number, cost: number }} Anchor a label may touch this point, on the side that `dx` and `dy` (-1 to 1) name */

/** The cost of a label that lies on a line. An anchor's own cost is far lower. */
export const CROSSING = 10;
/** Keeps labels on one line from reading as one. */
const GAP = 7;

/** Return whether a line passes through a box: it comes near, and has corners on both sides. @param {Line} line @param {Box} box */
export function crosses([a, b], { x, y, width, height }) {
  if (Math.max(a.x, b.x) < x || Math.min(a.x, b.x) > x + width) return false;
  if (Math.max(a.y, b.y) < y || Math.min(a.y, b.y) > y + height) return false;
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const centre = dx * (y + height / 2 - a.y) - dy * (x + width / 2 - a.x);
  return 2 * Math.abs(centre) < Math.abs(dx) * height + Math.abs(dy) * width;
}

/** @template {Box} [Label=Box] */
export class Placer {
  /** The rectangles that no label may cover. @type {(Box & { kind?: string })[]} */
  marks = [];
  /** @type {Label[]} */
  placed = [];
  /** The lines to keep off, each with the cost of lying on it. @type {[Line, number][]} */
  lines = [];
  /** The areas that messages pass through, each with the cost of standing in it. @type {[Box, number][]} */
  corridors = [];

  /** @param {Box} bounds */
  constructor(bounds) {
    this.bounds = bounds;
  }

  /** Return whether a box covers no mark and no label. @param {Box} box */
  isFree(box, gap = GAP) {
    return (
      !this.marks.some((each) => overlaps(each, box)) && !this.placed.some((each) => overlaps(each, box, gap))
    );
  }

  /**
   * Return the cheapest pair of a form and an anchor, or null if none has room for less than `costMax`.
   * A label at the picture's side moves inwards.
   * @template {{ width: number, height: number, cost: number }} Form
   * @param {Form[]} forms the ways to write the label, such as on two lines or in fewer words
   * @param {Anchor[]} anchors
   * @returns {(Form & Box) | null}
   */
  find(forms, anchors, costMax = 3 * CROSSING) {
    const { bounds } = this;
    let best = null;
    for (const form of forms) {
      const { width, height } = form;
      for (const { x, y, dx, dy, cost: own } of anchors) {
        let cost = own + form.cost;
        if (cost >= costMax) continue;
        const left = Math.min(x + ((dx - 1) * width) / 2, bounds.x + bounds.width - width);
        const box = { x: Math.max(bounds.x, left), y: y + ((dy - 1) * height) / 2, width, height };
        const isOutside =
          width > bounds.width || box.y < bounds.y || box.y + height > bounds.y + bounds.height;
        if (isOutside || !this.isFree(box)) continue;
        for (const [line, price] of this.lines) if (crosses(line, box)) cost += price;
        for (const [corridor, price] of this.corridors) if (overlaps(corridor, box)) cost += price;
        if (cost < costMax) [best, costMax] = [{ ...form, ...box, cost }, cost];
      }
    }
    return best;
  }
}

const DIRECTIONS = {
  right: [1, 0],
  left: [-1, 0],
  above: [0, -1],
  below: [0, 1],
  aboveRight: [1, -1],
  aboveLeft: [-1, -1],
  belowRight: [1, 1],
  belowLeft: [-1, 1],
};

/**
 * Return anchors on some sides of a box or a point.
 * @param {Point & Partial<Box>} box
 * @param {(keyof DIRECTIONS)[]} sides the best first
 * @returns {Anchor[]}
 */
export const nextTo = ({ x, y, width = 0, height = 0 }, sides, gap = 4, cost = 0) =>
  sides.map((side, rank) => {
    const [dx, dy] = DIRECTIONS[side];
    return {
      x: x + ((1 + dx) * width) / 2 + dx * gap,
      y: y + ((1 + dy) * height) / 2 + dy * gap,
      dx,
      dy,
      cost: cost + rank / 4,
    };
  });
