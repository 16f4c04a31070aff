/**
 * The time axis of a drag whose runs aren't known ahead. The stretch in which the write travels is laid out from the
 * run without the dragged command, so it stays still under the pointer. What comes before and after it fills the rest.
 */
import { scaleOf } from "./scale.js";

/** @import { Item } from "./figure.js" */
/** @import { Stop } from "./dragged.js" */

/** The places that a handle can take within that stretch. */
const STOPS = 20;
/** The shares of the axis at which the stretch begins, if anything comes before it, and ends. */
const [FROM_SHARE, UNTIL_SHARE] = [0.25, 0.68];

export class DragAxis {
  /** @param {Item[]} arrows the write's, in that run @param {Stop} given where the command is now */
  constructor(arrows, given) {
    const [{ fromUs }, lastUs] = [arrows[0], Math.max(...arrows.map(({ toUs }) => toUs))];
    const untilUs = lastUs + Math.ceil((arrows[0].toUs - fromUs + 1) / 2);
    this.bounds = { fromUs, untilUs };
    this.arrows = [...arrows, { ...arrows[0], fromUs: untilUs, toUs: untilUs }];
    const scale = scaleOf(this.arrows, 0, 1, true);
    const timesUs = Array.from({ length: STOPS }, (_, stop) => {
      let [low, high] = [fromUs, untilUs];
      while (high - low > 1) {
        const middle = Math.floor((low + high) / 2);
        if (scale.at(middle) < (stop + 1) / STOPS) low = middle;
        else high = middle;
      }
      return high;
    });
    const isApart = (/** @type {number} */ us) =>
      !(Math.abs(scale.at(us) - scale.at(given.us)) < 0.5 / STOPS);
    /** @type {Stop[]} */
    this.stops = [...new Set([...timesUs.filter(isApart), given.us])]
      .sort((a, b) => a - b)
      .map((us) => ({ ...given, us }));
  }

  /** Return a function that makes the scale for one run. @param {Item[]} items that run's */
  scaleFor(items) {
    const { fromUs, untilUs } = this.bounds;
    const within = (/** @type {number} */ low, /** @type {number} */ high) => {
      const cut = (/** @type {number} */ us) => Math.min(high, Math.max(low, us));
      return [...this.arrows, ...items].map((item) => ({
        ...item,
        fromUs: cut(item.fromUs),
        toUs: cut(item.toUs),
      }));
    };
    return (/** @type {number} */ start, /** @type {number} */ end) => {
      const from = start + (this.stops[0].us < fromUs ? FROM_SHARE * (end - start) : 0);
      const middle = scaleOf(this.arrows, from, start + UNTIL_SHARE * (end - start), true);
      const before = scaleOf(within(0, fromUs), start, from, true);
      const after = scaleOf(within(untilUs, Infinity), middle.at(untilUs), end, true);
      return {
        breaks: [before, middle, after].flatMap(({ breaks }) => breaks),
        at: (/** @type {number} */ us) => (us < fromUs ? before : us > untilUs ? after : middle).at(us),
      };
    };
  }

  /**
   * Return the places at which a pointer chooses each stop. One outside of the stretch would move with the run
   * that's shown, so it counts as being next to its neighbour.
   * @param {(Point | undefined)[]} points
   */
  steadied(points) {
    return points.map((point, place) => {
      const { us } = this.stops[place];
      const side = Number(us > this.bounds.untilUs) - Number(us < this.bounds.fromUs);
      const neighbour = points[place - side];
      return side && neighbour ? { ...neighbour, x: neighbour.x + 40 * side } : point;
    });
  }
}
