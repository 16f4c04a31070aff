/** Paths of straight legs with rounded corners: their length, a point on them, and their SVG data. */

/** Corners of a message's path are rounded by this much. */
const BEND = 14;

/** @param {Point} a @param {Point} b @param {number} part @returns {Point} */
const between = (a, b, part) => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });

/** @param {Point} a @param {Point} b */
const distance = (a, b) => Math.hypot(b.x - a.x, b.y - a.y);

/** @param {Point[]} path */
export const lengthOf = (path) =>
  path.slice(1).reduce((sum, point, position) => sum + distance(path[position], point), 0);

/** Return the point at `part` (0 to 1) of a path with rounded corners. @param {Point[]} path @param {number} part @returns {Point} */
export function pointOn(path, part) {
  const lengths = path.slice(1).map((point, position) => distance(path[position], point));
  let left = part * lengths.reduce((sum, each) => sum + each, 0);
  let leg = 0;
  while (leg < lengths.length - 1 && left > lengths[leg]) left -= lengths[leg++];
  const ahead = lengths[leg] - left;
  if (ahead < BEND && leg < lengths.length - 1)
    return onBend(path[leg], path[leg + 1], path[leg + 2], 0.5 - ahead / (2 * BEND));
  if (left < BEND && leg > 0) return onBend(path[leg - 1], path[leg], path[leg + 1], 0.5 + left / (2 * BEND));
  return between(path[leg], path[leg + 1], lengths[leg] > 0 ? left / lengths[leg] : 0);
}

/** @param {Point} before @param {Point} corner @param {Point} after @param {number} part @returns {Point} */
function onBend(before, corner, after, part) {
  const start = between(corner, before, Math.min(1, BEND / (distance(corner, before) || 1)));
  const end = between(corner, after, Math.min(1, BEND / (distance(corner, after) || 1)));
  return between(between(start, corner, part), between(corner, end, part), part);
}

/** Return a path as SVG path data, with its corners rounded. @param {Point[]} path */
export function pathOf(path) {
  const at = (/** @type {Point} */ { x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`;
  let data = `M${at(path[0])}`;
  for (let corner = 1; corner < path.length - 1; corner++) {
    const [before, point, after] = path.slice(corner - 1, corner + 2);
    const into = between(point, before, Math.min(0.5, 10 / (distance(point, before) || 1)));
    const out = between(point, after, Math.min(0.5, 10 / (distance(point, after) || 1)));
    data += `L${at(into)}Q${at(point)} ${at(out)}`;
  }
  return `${data}L${at(path[path.length - 1])}`;
}

/** Return the attributes of an arrowhead at a path's end. @param {Point[]} path */
export function arrowheadOf(path) {
  const [before, end] = path.slice(-2);
  const turn = -Math.atan2(end.x - before.x, end.y - before.y) * (180 / Math.PI);
  return {
    d: "M-5,-9h10l-5,9z",
    transform: `translate(${end.x.toFixed(1)},${end.y.toFixed(1)}) rotate(${turn.toFixed(0)})`,
  };
}
