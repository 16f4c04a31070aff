/** Draws a laid-out panel as SVG. It uses only plain shapes, which every program that opens a saved picture knows. */
import { shape } from "../svg.js";
import { paintCallout } from "../whiteboard/callouts.js";
import { LINE_HEIGHT } from "./labels.js";
import { CRASH_RADIUS } from "./panel.js";

const HEAD = { length: 10, width: 4 };

/** @param {Point} centre @param {number} size */
const cross = ({ x, y }, size) =>
  `M${x - size},${y - size}L${x + size},${y + size}M${x - size},${y + size}L${x + size},${y - size}`;

/** @param {import("./panel.js").Stroke} stroke @param {Element} parent */
export function paintStroke({ shape: kind, tone, line: [a, b], item }, parent) {
  const group = shape("g", { "data-shape": kind, "data-ink": tone }, parent);
  const add = (/** @type {string} */ part, /** @type {string} */ d) =>
    shape("path", { "data-stroke": part, d }, group);
  const whole = `M${a.x},${a.y}L${b.x},${b.y}`;
  if (item?.lanes) return void add("band", `M${a.x},${a.y}H${b.x}V${b.y}H${a.x}z`);
  if (kind === "crash" || kind === "mark") {
    shape("circle", { cx: a.x, cy: a.y, r: kind === "crash" ? CRASH_RADIUS : 4 }, group);
    if (kind === "crash") add("cross", cross(a, 3.5));
  } else if (kind === "arrow") {
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const base = (/** @type {number} */ side) =>
      `${b.x - dx * HEAD.length + side * dy * HEAD.width},${b.y - dy * HEAD.length - side * dx * HEAD.width}`;
    add("line", `M${a.x},${a.y}L${base(0)}`);
    add("head", `M${b.x},${b.y}L${base(1)}L${base(-1)}z`);
  } else add("line", whole);
  if (kind === "break") add("gap", whole);
  if (kind === "dropped") add("cross", cross(b, 4));
  if (item && kind !== "unsent" && kind !== "wait")
    shape("path", { class: "hit", d: whole, "data-us": momentOf(item) }, group);
}

/** Return the moment that stands for an item: for a message, the middle of its way. @param {import("./figure.js").Item} item */
export const momentOf = ({ fromUs, toUs, target }) => (target ? Math.round((fromUs + toUs) / 2) : fromUs);

/** @param {Omit<import("./labels.js").Label, "text" | "atUs">} label @param {Element} parent */
export function paintLabel({ x, y, width, height, lines, size, tone, isOnLine, number }, parent) {
  if (number) return paintCallout(parent, number, { x, y, width, height, lines });
  const group = shape("g", { "data-ink": tone }, parent);
  if (tone === "write") shape("rect", { x: x - 3, y, width: width + 6, height, rx: 4 }, group);
  else if (isOnLine) shape("rect", { x, y: y + 2, width, height: height - 3 }, group);
  for (const [row, line] of lines.entries()) {
    const place = { x: x + width / 2, y: y + size * (row * LINE_HEIGHT + 0.96) };
    shape("text", { ...place, "font-size": size }, group).textContent = line;
  }
  return group;
}
