/** Routes the whiteboard's arrows: straight to the clients and to a neighbour, and in a bow below the row to the rest. */

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {WhiteboardArrow & { points: Point[] }} Route its points lead from the source to the target */

/** Arrows between the same two ends stand in this order. */
const ORDER = ["silence", "votes", "writes", "copies", "lost", "reads"];
/** Between an arrow's end and its shape. */
const GAP = 3;
const BOW_POINTS = 24;

/** @param {WhiteboardArrow[]} arrows @param {Layout} layout @returns {Route[]} */
export function routesOf(arrows, layout) {
  const endsOf = (/** @type {WhiteboardArrow} */ { source, target }) => [source, target].sort().join();
  const sorted = arrows.toSorted((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  return sorted.map((arrow) => {
    const bundle = sorted.filter((each) => endsOf(each) === endsOf(arrow));
    const slot = bundle.indexOf(arrow) - (bundle.length - 1) / 2;
    return { ...arrow, points: pointsOf(arrow, slot, layout) };
  });
}

/** @param {WhiteboardArrow} arrow @param {number} slot its place in its bundle, from the middle @param {Layout} layout */
function pointsOf({ kind, source, target }, slot, { nodes, radius, y, column, tops, heights }) {
  const offset = slot * radius * 0.6;
  const reach = Math.sqrt(Math.max(0, radius ** 2 - offset ** 2)) + GAP;
  const [from, to] = [nodes[source], nodes[target]];
  if (!from || !to) {
    const x = (from ?? to).x + offset;
    const [bottom, top] = [y - reach, tops.clients + heights.clients + GAP];
    const upwards = [bottom, kind === "lost" ? (bottom + top) / 2 : top].map((each) => ({ x, y: each }));
    return from ? upwards : upwards.reverse();
  }
  const way = Math.sign(to.x - from.x);
  const span = Math.round(Math.abs(to.x - from.x) / column);
  if (span === 1) return [from.x + way * reach, to.x - way * reach].map((x) => ({ x, y: y + offset }));
  const angle = 0.95 + slot * 0.45;
  const [across, down] = [Math.cos(angle), Math.sin(angle)].map((part) => part * (radius + GAP));
  const [start, end] = [from.x + way * across, to.x - way * across];
  const depth = Math.min(heights.columns + 8, column * 0.18 * (span - 1) + 8) + slot * 8;
  return Array.from({ length: BOW_POINTS + 1 }, (_, place) => {
    const part = place / BOW_POINTS;
    return { x: start + part * (end - start), y: y + down + 4 * depth * part * (1 - part) };
  });
}

/** Return the outline of an arrow's head. @param {Point} tip @param {Point} from */
export function headOf(tip, from) {
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x);
  const corner = (/** @type {number} */ turn) =>
    `${tip.x + 11 * Math.cos(angle + turn)},${tip.y + 11 * Math.sin(angle + turn)}`;
  return `M${tip.x},${tip.y}L${corner(0.45)}L${corner(-0.45)}z`;
}
