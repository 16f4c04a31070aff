/** Numbered labels on a finished picture, each with a line to its place. They're the look's `callouts`. */
import { centred, centreOf, padded } from "../layout/box.js";
import { circleOf, columnOf } from "../layout/layout.js";
import { Placer } from "../layout/placer.js";
import { clamp, SANS, shape, textWidth, write } from "../svg.js";
import { spotOf } from "./spots.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {(spot: Spot) => Box | null} FindSpot */

const TEXT_SIZE = 13;
const LINE_HEIGHT = 15;
const RADIUS = 10;
/** How far from its place a callout may stand, the best first. */
const DISTANCES = [12, 5, 22, 34, 48, 64, 84];
/** A number without its words is the last resort. */
const BARE = { lines: /** @type {string[]} */ ([]), width: 2 * RADIUS, height: 2 * RADIUS, cost: 14 };

/**
 * Draw the callouts in the room that the picture's own marks and labels have left.
 * @param {Element} layer @param {Callout[]} callouts @param {Layout} layout
 * @param {import("../layout/space.js").Space} space @param {FindSpot} findSpot
 */
export function drawCallouts(layer, callouts, layout, space, findSpot) {
  const placer = new Placer(space.bounds);
  placer.marks = [...space.marks, ...space.placed].filter(({ kind }) => kind !== "foot");
  placer.lines = [...space.lines];
  callouts.forEach(({ at, text }, place) => {
    const target = boxAt(at, layout, findSpot);
    // On a phone, words would stand beside the wrong node. The outline is right below.
    const forms = layout.isNarrow ? [BARE] : [...formsOf(text), BARE];
    const found = target && placer.find(forms, anchorsAround(target), Infinity);
    if (!target || !found) return;
    const tip = (at.startsWith("node:") ? onCircle : nearest)(target, centreOf(found));
    const tail = nearest(found, tip);
    placer.placed.push(padded(found, 2));
    const { x, y, width, height, lines } = found;
    const root = shape("g", { class: "callout", role: "img", "aria-label": `${place + 1}: ${text}` }, layer);
    shape("path", { d: `M${tail.x},${tail.y}L${tip.x},${tip.y}` }, root);
    shape("rect", { x, y, width, height, rx: RADIUS }, root);
    const [left, middle] = [x + RADIUS, y + height / 2];
    shape("circle", { cx: left, cy: middle, r: RADIUS }, root);
    const type = { "font-size": TEXT_SIZE, dy: "0.36em" };
    write(shape("text", { ...type, class: "number", x: left, y: middle }, root), String(place + 1));
    lines.forEach((line, row) => {
      const offset = (row - (lines.length - 1) / 2) * LINE_HEIGHT;
      write(shape("text", { ...type, x: left + RADIUS + 4, y: middle + offset }, root), line);
    });
  });
}

/** @param {string} place such as `link:A-B` @param {Layout} layout @param {FindSpot} findSpot @returns {Box | null} */
function boxAt(place, layout, findSpot) {
  const [kind, name, detail] = place.split(/[:-]/);
  if (kind === "client") {
    const client = layout.clients[name];
    return client ? centred(client, client.width, client.height) : null;
  }
  if (!(name in layout.nodes)) return null;
  if (kind === "node") return circleOf(layout, name);
  if (kind === "link") {
    const end = findSpot({ lane: name, to: detail });
    if (end === null) return null;
    const { x, y } = centreOf(end);
    return centred({ x: x + (Math.sign(layout.nodes[name].x - x) * layout.column) / 2, y }, 0);
  }
  const entry = detail ? findSpot(/** @type {Spot} */ (spotOf(place))) : null;
  return entry ?? columnOf(layout, name);
}

/** Return the ways to write a callout: on one line, or on two. @param {string} text */
function formsOf(text) {
  const words = text.split(" ");
  const splits = words.slice(1).map((_, at) => [words.slice(0, at + 1), words.slice(at + 1)]);
  return [[words], ...splits].map((rows) => {
    const lines = rows.map((row) => row.join(" "));
    const width = Math.max(...lines.map((line) => textWidth(line, `600 ${TEXT_SIZE}px ${SANS}`)));
    const cost = lines.length - 1 + width / 200;
    return { lines, width: width + 2 * RADIUS + 11, height: lines.length * LINE_HEIGHT + 5, cost };
  });
}

/** @param {Box} box @returns {import("../layout/placer.js").Anchor[]} */
function anchorsAround(box) {
  const { x, y } = centreOf(box);
  const sides = [0, 1, -1].flatMap((dy) => [1, -1, 0].map((dx) => ({ dx, dy })));
  return DISTANCES.flatMap((distance, step) =>
    sides
      .filter(({ dx, dy }) => dx !== 0 || dy !== 0)
      .map(({ dx, dy }) => ({
        x: x + dx * (box.width / 2 + distance),
        y: y + dy * (box.height / 2 + distance),
        dx,
        dy,
        cost: step + 2 * Math.abs(dx * dy),
      })),
  );
}

/** Return the point of a box that's nearest to another point. @param {Box} box @param {Point} point */
const nearest = ({ x, y, width, height }, point) => ({
  x: clamp(x, point.x, x + width),
  y: clamp(y, point.y, y + height),
});

/** Return the nearest point of the circle that fills a box. @param {Box} box @param {Point} point */
function onCircle(box, point) {
  const { x, y } = centreOf(box);
  const part = box.width / 2 / Math.hypot(point.x - x, point.y - y);
  return { x: x + part * (point.x - x), y: y + part * (point.y - y) };
}
