/** The whiteboard's numbered points: each stands beside the arrow or the shape that it's about. */
import { centreOf, padded } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { SANS, shape, textWidth, write } from "../svg.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Anchor, Placer } from "../layout/placer.js" */
/** @import { Route } from "./arrows.js" */

const TEXT_SIZE = 14;
const LINE_HEIGHT = 16;
const RADIUS = 10;
const INDENT = 2 * RADIUS + 5;
/** A number without its words is the last resort. */
const BARE = { lines: /** @type {string[]} */ ([]), width: 2 * RADIUS, height: 2 * RADIUS, cost: 14 };

/** Return the arrows that a place names. @param {string} place such as `reads` or `link:A-B` @param {Route[]} routes */
export function routesAt(place, routes) {
  const [kind, ...ends] = place.split(/[:-]/);
  return routes.filter(
    (route) =>
      [route.kind, "link"].includes(kind) && ends.every((end) => [route.source, route.target].includes(end)),
  );
}

/** Return the places beside an arrow, the best first. @param {Route} route @returns {Anchor[]} */
export function anchorsAlong({ points, kind }) {
  const [start, end] = [points[0], points[points.length - 1]];
  if (points.length > 2) return nextTo(points[points.length >> 1], ["below", "above"], 6);
  if (start.y === end.y) {
    const middle = { x: (start.x + end.x) / 2, y: start.y };
    return [7, 16, 26, 36, 46].flatMap((gap, step) => nextTo(middle, ["above", "below"], gap, 0.5 + step));
  }
  return [0.5, 0.25, 0.75, 1].flatMap((part, step) => {
    const beside = { x: start.x, y: start.y + part * (end.y - start.y) };
    return nextTo(beside, kind === "writes" ? ["left", "right"] : ["right", "left"], 9, step);
  });
}

/** Return the places around a shape, the best first. @param {Box} box @returns {Anchor[]} */
export const anchorsAround = (box) =>
  [6, 18, 32, 48].flatMap((gap, step) => [
    ...nextTo(box, ["below", "above", "right", "left"], gap, 2 * step),
    ...nextTo(padded(box, -8), ["belowLeft", "belowRight", "aboveRight", "aboveLeft"], gap, 2 * step + 1),
  ]);

/** @param {Element} layer @param {number} number @param {string} text @param {Anchor[]} anchors @param {Placer} placer */
export function drawCallout(layer, number, text, anchors, placer) {
  const found = placer.find(calloutForms(text), anchors, Infinity);
  if (found === null) return;
  placer.placed.push(padded(found, 0, 3));
  paintCallout(layer, number, found);
}

/** @param {Element} layer @param {number} number @param {Box & { lines: string[] }} found */
export function paintCallout(layer, number, found) {
  const root = shape("g", { class: "callout" }, layer);
  const [x, { y }] = [found.x + RADIUS, centreOf(found)];
  shape("circle", { cx: x, cy: y, r: RADIUS }, root);
  const type = { "font-size": TEXT_SIZE, dy: "0.36em" };
  write(shape("text", { ...type, class: "number", x, y }, root), String(number));
  found.lines.forEach((line, row) => {
    const offset = (row - (found.lines.length - 1) / 2) * LINE_HEIGHT;
    write(shape("text", { ...type, x: found.x + INDENT, y: y + offset }, root), line);
  });
  return root;
}

/** Return the ways to write a callout: on up to three lines, or as its number alone. @param {string} text */
export function calloutForms(
  text,
  measure = (/** @type {string} */ line, /** @type {number} */ size) =>
    textWidth(line, `600 ${size}px ${SANS}`),
) {
  if (!text) return [BARE];
  const words = text.split(" ");
  const ways = [[words]];
  for (let first = 1; first < words.length; first++)
    for (let second = first + 1; second <= words.length; second++)
      ways.push([words.slice(0, first), words.slice(first, second), words.slice(second)]);
  const forms = ways.map((rows) => {
    const lines = rows.map((row) => row.join(" ")).filter(Boolean);
    const width = Math.max(...lines.map((line) => measure(line, TEXT_SIZE)));
    const cost = lines.length - 1 + width / 200;
    return { lines, width: width + INDENT + 5, height: lines.length * LINE_HEIGHT + 4, cost };
  });
  return [...forms, BARE];
}
