/** Finds a place for a tip among the things that it mustn't cover. */
import { centreOf } from "../layout/box.js";
import { Placer } from "../layout/placer.js";
import { clamp } from "../svg.js";

/** @import { Box } from "../layout/box.js" */

/** The distance between two places that are tried, in pixels. */
const STEP = 6;

/**
 * Return the free place that's nearest to a mark, with its distance as its cost, or null if there's none.
 * @param {{ width: number, height: number }} size @param {Box} mark @param {Box} frame @param {Box[]} taken
 */
export function freePlace({ width, height }, mark, frame, taken) {
  const centre = centreOf(mark);
  const anchors = [];
  for (let y = frame.y; y + height <= frame.y + frame.height; y += STEP)
    for (let x = frame.x; x + width <= frame.x + frame.width; x += STEP) {
      const gap = Math.hypot(
        clamp(x, centre.x, x + width) - centre.x,
        clamp(y, centre.y, y + height) - centre.y,
      );
      // If several places are equally near, take the one that's centred on the mark.
      anchors.push({ x, y, dx: 1, dy: 1, cost: gap + Math.abs(x + width / 2 - centre.x) / 100 });
    }
  const placer = new Placer(frame);
  placer.marks = taken;
  return placer.find([{ width, height, cost: 0 }], anchors, Infinity);
}
