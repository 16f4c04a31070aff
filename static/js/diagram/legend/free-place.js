/** Finds a place for a tip among the things that it mustn't cover. */

/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */

/** The distance between two places that are tried, in pixels. */
const STEP = 6;
/** The least distance from anything else. */
const MARGIN = 3;

/** Return whether two boxes are closer than the margin. @param {Box} one @param {Box} other */
export const touches = (one, other) =>
  one.left < other.right + MARGIN &&
  one.right > other.left - MARGIN &&
  one.top < other.bottom + MARGIN &&
  one.bottom > other.top - MARGIN;

/**
 * Return the free place that's nearest to a mark, with its distance, or null if there's none.
 * @param {{ width: number, height: number }} size @param {Box} mark @param {Box} frame @param {Box[]} taken
 * @returns {(Box & { distance: number }) | null}
 */
export function freePlace({ width, height }, mark, frame, taken) {
  const [x, y] = [(mark.left + mark.right) / 2, (mark.top + mark.bottom) / 2];
  let best = null;
  for (let top = frame.top + MARGIN; top + height <= frame.bottom; top += STEP)
    for (let left = frame.left + MARGIN; left + width <= frame.right - MARGIN; left += STEP) {
      const box = { left, top, right: left + width, bottom: top + height };
      const gap = Math.hypot(Math.max(left - x, x - box.right, 0), Math.max(top - y, y - box.bottom, 0));
      // If several places are equally near, take the one that's centred on the mark.
      const distance = gap + Math.abs(left + width / 2 - x) / 100;
      if (best !== null && distance >= best.distance) continue;
      if (!taken.some((each) => touches(box, each))) best = { ...box, distance };
    }
  return best;
}
