/** The sizes of a picture in which each log is a stack below its node: its lanes, circles and entries. */
import { hiddenBy } from "../look.js";
import { clamp } from "../svg.js";

/** @import { Cast } from "./layout.js" */
/** @typedef {{ radius: number, count: number, pitch: number, lanesHeight: number, hasStatus: boolean }} Form `count` is the entries in a stack */

/** Role and term fit inside circles from this radius, and below them in columns from this width. */
export const LABELS_INSIDE_FROM = 39;
export const LABELS_BELOW_FROM = 64;
/** The line above a stack, which counts the earlier entries. */
export const STACK_HEAD_HEIGHT = 15;
/** Below a circle: for its value, for a role that doesn't fit inside, and for the status below that. */
const LABELS_HEIGHT = { value: 9, role: 24, status: 36 };
const COUNT_MAX = 5;
const CHIP_WIDTH = { usual: 96, long: 136 };
/** Without clients, their links need no room above the lanes. */
const CLIENT_LINKS_HEIGHT = 14;

/** The forms to choose from, largest first. All have room for two lanes. @type {Form[]} */
const FORMS = [
  [52, 4, 36, 92],
  [46, 4, 32, 80],
  [41, 4, 28, 70],
  [41, 3, 29, 70],
  [39, 3, 25, 62],
  [28, 3, 25, 62],
  [22, 3, 24, 58],
  [22, 3, 22, 50],
  [22, 2, 24, 50],
].map(([radius, count, pitch, lanesHeight]) => ({
  radius,
  count,
  pitch,
  lanesHeight,
  hasStatus: radius > 30,
}));

/** Return whether the line below a role is worth a row of entries: a real system's status, or a lesson's terms. @param {Cast} cast */
const needsStatus = ({ positions, look }) =>
  Boolean(positions) || (look !== undefined && !look.isCloseUp && !hiddenBy(look).includes("term"));

/** Fit a form to a cast and a column's width. @param {Form} form @param {Cast} cast @param {{ column: number, widest: number }} frame */
function fitted(form, cast, { column, widest }) {
  // Once its labels fit inside, a circle leaves the rest of its column to captions.
  const radius = Math.floor(Math.min(form.radius, widest, Math.max(LABELS_INSIDE_FROM + 2, column * 0.17)));
  const hasRoom = radius < LABELS_INSIDE_FROM && column >= LABELS_BELOW_FROM;
  const hasStatus = hasRoom && (form.hasStatus || needsStatus(cast));
  const labels = LABELS_HEIGHT[hasStatus ? "status" : hasRoom ? "role" : "value"];
  const count = Math.min(form.count, cast.columns ?? COUNT_MAX);
  const lanesHeight = form.lanesHeight - (cast.lacksClients ? CLIENT_LINKS_HEIGHT : 0);
  const height = lanesHeight + 2 * radius + labels + STACK_HEAD_HEIGHT + count * form.pitch;
  return {
    ...form,
    radius,
    labels,
    count,
    lanesHeight,
    height,
    hasLabels: hasStatus || radius >= LABELS_INSIDE_FROM,
  };
}

/** Return the height of the smallest form. @param {Cast} cast */
export const leastStackedHeight = (cast) =>
  fitted(FORMS[FORMS.length - 1], cast, { column: Infinity, widest: Infinity }).height;

/**
 * Choose the largest form that fits. Spare height goes to more entries, and then above the lanes, for captions.
 * @param {{ column: number, widest: number, isNarrow: boolean }} frame @param {Cast} cast @param {number} height
 */
export function sizeStacks(frame, cast, height) {
  const forms = FORMS.slice(frame.isNarrow ? 1 : 0).map((form) => fitted(form, cast, frame));
  const form = forms.find((each) => each.height <= height + 0.01) ?? forms[forms.length - 1];
  const { pitch } = form;
  const left = Math.max(0, height - form.height);
  const more = clamp(
    0,
    Math.floor(left / pitch),
    Math.min(COUNT_MAX, cast.columns ?? COUNT_MAX) - form.count,
  );
  const strip = Math.floor(Math.min(left - more * pitch, cast.lacksClients ? 10 : 36));
  const widest = (cast.hasLongLabels ? CHIP_WIDTH.long : CHIP_WIDTH.usual) + (cast.subjects?.keyWidth ?? 0);
  // An OK stands between two stacks, unless their labels need the room.
  const gap = frame.column < 70 ? 6 : frame.column < 110 ? 20 : cast.hasLongLabels ? 28 : 46;
  const width = Math.floor(Math.min(widest, frame.column - gap));
  const size = width < 72 || pitch < 24 ? 12 : pitch < 28 ? 13 : pitch < 32 ? 14 : 16;
  return {
    ...form,
    chip: { width, height: pitch - (pitch < 32 ? 4 : 6), pitch, size },
    count: form.count + more,
    lanesHeight: form.lanesHeight + strip,
    /** From a circle to the first lane. */
    drop: Math.max(21, Math.round(form.lanesHeight * 0.42)),
    spare: left - more * pitch - strip,
  };
}
