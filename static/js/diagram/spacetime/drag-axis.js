/**
 * The time axis of a drag whose runs aren't known ahead. The stretch in which the write travels is laid out from the
 * run without the dragged command, so it stays still under the pointer. The earlier and later events fill the rest.
 * The axis is bent so that the command starts out where its ring was.
 */
import { duration } from "../../core/phrases.js";
import { clamp } from "../svg.js";
import { scaleOf } from "./scale.js";

/** @import { Item } from "./figure.js" */
/** @import { Stop } from "./dragged.js" */
/** @import { Scale } from "./scale.js" */

/** The places that a handle can take within that stretch. */
const STOPS = 20;
const DIGITS_MAX = 9;
/** The shares of the axis at which the stretch usually begins, if anything comes before it, and ends. */
const [FROM_SHARE, UNTIL_SHARE] = [0.25, 0.68];
const UNTIL_SHARE_MAX = 0.88;
/** The least shares for the stretch, and between it and a command that lies outside. */
const [STRETCH_SHARE_MIN, GAP_SHARE] = [0.14, 0.05];

/** Return a scale with some of its places moved. @param {Scale} scale @param {[number, number][]} moves from and to, in order @returns {Scale} */
function bent(scale, moves) {
  const move = (/** @type {number} */ place) => {
    const next = moves.findIndex(([from]) => from >= place);
    if (next <= 0) return next === 0 && place === moves[0][0] ? moves[0][1] : place;
    const [[a, newA], [b, newB]] = [moves[next - 1], moves[next]];
    return newA + ((place - a) / (b - a)) * (newB - newA);
  };
  return {
    breaks: scale.breaks.map((each) => ({ ...each, place: move(each.place) })),
    at: (us) => move(scale.at(us)),
  };
}

export class DragAxis {
  /** The command's place on the axis that was last laid out. @type {number | undefined} */
  ring;

  /**
   * @param {Item[]} arrows the write's, in that run @param {Stop} given where the command is now
   * @param {number} [ringX] where its ring was drawn
   */
  constructor(arrows, given, ringX) {
    const [{ fromUs }, lastUs] = [arrows[0], Math.max(...arrows.map(({ toUs }) => toUs))];
    const untilUs = lastUs + (arrows[0].flight ? Math.ceil((arrows[0].toUs - fromUs + 1) / 2) : 0);
    this.bounds = { fromUs, untilUs };
    this.givenUs = given.us;
    this.ringX = ringX;
    this.arrows = [...arrows, { ...arrows[0], fromUs: untilUs, toUs: untilUs }];
    const own = scaleOf(this.arrows, 0, 1, true);
    const scale = bent(own, [
      [0, 0],
      [own.at(untilUs), 1],
    ]);
    this.givenShare = scale.at(given.us);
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

  /**
   * Say how far a stop is from a moment, with enough digits to tell all stops apart.
   * @param {number} place
   * @param {number} originUs
   */
  distance(place, originUs) {
    const { stops } = this;
    const areDistinct = (/** @type {number} */ digits) =>
      new Set(stops.map(({ us }) => duration(us - originUs, digits))).size === stops.length;
    let digits = 2;
    while (digits < DIGITS_MAX && !areDistinct(digits)) digits++;
    return duration(Math.abs(stops[place].us - originUs), digits);
  }

  /** Return the places of the stretch's ends and of the command, on an axis. @param {number} start @param {number} end */
  #placesOn(start, end) {
    const [{ fromUs, untilUs }, { givenUs, ringX }] = [this.bounds, this];
    const [least, gap] = [STRETCH_SHARE_MIN * (end - start), GAP_SHARE * (end - start)];
    const usualUntil = start + UNTIL_SHARE * (end - start);
    if (givenUs < fromUs) {
      const ring = clamp(start, ringX ?? start, usualUntil - least - gap);
      return { from: Math.max(start + FROM_SHARE * (end - start), ring + gap), ring, until: usualUntil };
    }
    if (givenUs > untilUs) {
      const ring = clamp(start + least + gap, ringX ?? usualUntil + gap, end);
      return { from: start, ring, until: Math.min(usualUntil, ring - gap) };
    }
    if (ringX === undefined) return { from: start, ring: undefined, until: usualUntil };
    // The rest of the stretch keeps its proportion to the part before the ring, as far as there's room.
    const ring = clamp(start + 1, ringX, end - gap);
    const wanted = Math.min(
      start + (ring - start) / this.givenShare,
      start + UNTIL_SHARE_MAX * (end - start),
    );
    return { from: start, ring, until: Math.max(usualUntil, wanted, ring + gap / 2) };
  }

  /** Return a function that makes the scale for one run. @param {Item[]} items that run's @param {number} place its stop */
  scaleFor(items, place) {
    const [{ fromUs, untilUs }, { givenUs }] = [this.bounds, this];
    const within = (/** @type {number} */ low, /** @type {number} */ high) => {
      const cut = (/** @type {number} */ us) => Math.min(high, Math.max(low, us));
      return [...this.arrows, ...items].map((item) => ({
        ...item,
        fromUs: cut(item.fromUs),
        toUs: cut(item.toUs),
      }));
    };
    return (/** @type {number} */ start, /** @type {number} */ end) => {
      const { from, ring, until } = this.#placesOn(start, end);
      this.ring = ring;
      /** Lay out some items between two places, with the command at its ring. @param {Item[]} own @param {number} low @param {number} high */
      const part = (own, low, high, isSteady = false) => {
        const scale = scaleOf(own, low, high, true);
        const last = scale.at(
          Math.max(...own.flatMap((each) => [each.fromUs, each.toUs]).filter(Number.isFinite)),
        );
        const given = scale.at(givenUs);
        const isPinned =
          ring !== undefined && Number.isFinite(given) && (isSteady || this.stops[place].us === givenUs);
        /** @type {[number, number][]} */
        const moves = isPinned ? [[given, ring]] : [];
        if (!isPinned || given > low) moves.unshift([low, low]);
        if (!isPinned || given < last) moves.push([last, high]);
        return bent(scale, moves);
      };
      const middle = part(this.arrows, from, until, true);
      const before = part(within(0, fromUs), start, from);
      const after = part(within(untilUs, Infinity), middle.at(untilUs), end);
      return {
        breaks: (this.arrows[0].flight ? [before, middle, after] : [before, after]).flatMap(
          ({ breaks }) => breaks,
        ),
        at: (/** @type {number} */ us) => (us < fromUs ? before : us > untilUs ? after : middle).at(us),
      };
    };
  }

  /**
   * Return the places at which a pointer chooses each stop. One outside of the stretch would move with the run
   * that's shown, so it counts as being at its ring.
   * @param {(Point | undefined)[]} points
   */
  steadied(points) {
    return points.map((point, place) =>
      point && this.stops[place].us === this.givenUs ? { ...point, x: this.ring ?? point.x } : point,
    );
  }
}
