/**
 * Lays out the figures of a drag, one above the other. The runs of all values share one time axis, so only the
 * dragged event and its effects move. A lesson knows all its runs; the playground plays each when it's needed.
 */
import { figureOf, isOfHandle } from "./figure.js";
import { around } from "./labels.js";
import { boxOf, labelSize, MARGIN } from "./layout.js";
import { modelOf } from "./model.js";
import { Panel, RING_ROOM } from "./panel.js";
import { storiesOf } from "./story.js";
import { CROSSING } from "../layout/placer.js";

/** @import { Figure, Item } from "./figure.js" */
/** @typedef {import("./model.js").Handle} Handle */
/** @typedef {{ state: unknown, steps: Step[], beats: { at_us: number }[], operation?: number, shard?: number, lanes?: string[] }} DraggedRun `operation` is the one to tell of, and `lanes` are drawn in any case */
/** @typedef {{ lane: string, us: number }} Stop */
/**
 * @typedef {object} Dragging
 * @property {{ handle: Handle, sides: { title: string, runs: DraggedRun[] }[] }} figure `runs` has holes for values that haven't been played
 * @property {number} place the value that the handle is at
 * @property {number} [shown] the value whose run is drawn, until that of `place` has come
 * @property {(place: number) => boolean} [isTried] only these values are shaded; by default, all are
 * @property {import("./drag-axis.js").DragAxis} [axis] by default, the runs give the values' times and the axis
 * @property {string} [says]
 * @property {(place: number) => void} [move]
 */

export const HANDLE_RADIUS = 14;
const SHADE_WIDTH_MIN = 6;
const SHADED = {
  crash: "a crash in here loses it",
  split: "a split in here loses it",
  read: "a read sent in here is stale",
};
/** Each run's figure, so that a move only lays it out. @type {WeakMap<DraggedRun, Figure>} */
const known = new WeakMap();

/** @param {DraggedRun} run */
export const modelOfRun = ({ steps, state, shard }) =>
  modelOf({ steps, shard, stateAt: () => /** @type {ClusterState} */ (state) });

/** @param {DraggedRun} run @param {Pick<import("./layout.js").Setting, "state" | "look">} setting */
export function figureOfRun(run, { state, look }) {
  let figure = known.get(run);
  if (figure) return figure;
  const model = modelOfRun(run);
  const [story] = storiesOf(model, run.beats[0].at_us, { ...look, operation: run.operation ?? null });
  known.set(run, (figure = figureOf(model, story, state, look, run.lanes)));
  for (const item of figure.items) delete item.handle; // A drag has only the one handle that's held.
  // A machine that loses its links as it crashes needs only one label.
  const crashesUs = figure.items.filter((item) => isOfHandle(item, "crash")).map(({ fromUs }) => fromUs);
  figure.items = figure.items.filter(
    (item) => !(isOfHandle(item, "split") && crashesUs.includes(item.fromUs)),
  );
  return figure;
}

/**
 * Return the stretches in which the dragged event has been seen to do harm. Next to a value whose run is harmless,
 * a stretch goes on to the nearest message that leaves or arrives in between, preferably on the event's own lane.
 * @param {Figure[]} figures by value @param {(Stop | undefined)[]} stops @param {Dragging} dragging
 * @returns {[number, number][]}
 */
export function harmfulStretches(figures, stops, { figure: { handle }, isTried = () => true }) {
  const isHarmful = (/** @type {number} */ place) =>
    stops[place] && figures[place]?.story.subject?.operation[handle === "read" ? "stale" : "lost"];
  const isShaded = (/** @type {number} */ place) => isHarmful(place) && isTried(place);
  const borderUs = (/** @type {number} */ inside, /** @type {number} */ outside) => {
    const [{ lane = "", us = 0 } = {}, other] = [stops[inside], stops[outside]];
    if (!other || !figures[outside] || isHarmful(outside)) return us;
    const ends = figures[Math.max(inside, outside)].items
      .filter(({ shape }) => shape === "arrow")
      .flatMap((item) => [
        { lane: item.lane, us: item.fromUs },
        { lane: item.target, us: item.toUs },
      ])
      .filter((each) => (each.us - us) * (each.us - other.us) < 0)
      .sort((a, b) => Math.abs(a.us - us) - Math.abs(b.us - us));
    return (ends.find((each) => each.lane === lane) ?? ends.at(0))?.us ?? us;
  };
  const places = [...stops.keys()].filter(isShaded);
  const ends = places.filter((place) => !isShaded(place + 1));
  return places
    .filter((place) => !isShaded(place - 1))
    .map((first, number) => [borderUs(first, first - 1), borderUs(ends[number], ends[number] + 1)]);
}

/** @param {Dragging} dragging @param {import("./layout.js").Setting} setting */
export function layOutDragged(dragging, setting) {
  const { figure, place, shown = place, axis, move } = dragging;
  const [{ handle, sides }, { size, measure }] = [figure, setting];
  const figures = sides.map(({ runs }) => runs.map((run) => figureOfRun(run, setting)));
  // A failover follows each value's crash at its own time, and would take as much room again.
  const isShared = (/** @type {Item} */ { shape, isSign }) => !isSign || shape === "crash";
  const timed =
    axis?.scaleFor(figures[0][shown].items, shown) ??
    figures.flatMap((own) => own.flatMap(({ items }, at) => (at === shown ? items : items.filter(isShared))));
  const style = { size: labelSize(setting), isDownward: false, isEven: false, measure };
  const height = size.height / sides.length;
  return figures.map((own, side) => {
    const space = height > 220 ? 14 : 2;
    // A visitor's figure keeps its box, so that the handle stays under the pointer.
    const box = axis
      ? boxOf(size)
      : {
          x: MARGIN,
          y: side * height + space,
          width: size.width - 2 * MARGIN,
          height: height - 2 * space,
        };
    const panel = new Panel(own[shown], box, style, timed);
    const events =
      axis?.stops ??
      own.map(({ items }) => {
        const item = items.findLast((each) => isOfHandle(each, handle));
        return item && { lane: item.lane, us: item.fromUs };
      });
    const points = events.map((event) => event && panel.pointOf(event));
    const shades = harmfulStretches(own, events, dragging).map(([fromUs, toUs]) => {
      const [from, to] = [panel.along(fromUs), panel.along(toUs)];
      return [from, Math.max(to, from + SHADE_WIDTH_MIN)];
    });
    const at = move && points[place];
    if (at) panel.keepClear(at, RING_ROOM.crash);
    panel.writeHeadings(sides[side].title);
    for (const [from, to] of shades.slice(0, 1)) {
      const below = [0.5, 0.25, 0.75, 0, 1].flatMap((share, cost) =>
        around(panel.point(from + share * (to - from), panel.last), 6, cost),
      );
      panel.require(
        { text: SHADED[handle], tone: "bad" },
        style.size,
        0,
        below.filter(({ dy }) => dy > 0),
      );
    }
    // The handle explains itself better than the crash's own label.
    for (const stroke of at ? panel.strokes : [])
      if (stroke.shape === "crash" && stroke.item?.fromUs === events[shown]?.us) delete stroke.item;
    panel.writeLabels();
    const hint = { text: `drag the ${handle}`, tone: "candidate" };
    if (at) panel.labels.place(hint, style.size, 0, around(at, RING_ROOM.crash + 1), CROSSING);
    return { panel, stops: axis?.steadied(points) ?? points, shades, at };
  });
}
