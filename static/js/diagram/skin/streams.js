/** The arrow to a follower from another follower, which it copies. */
import { set, shape, show } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */

/** @param {Element} layer */
export function makeCascade(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    line: shape("path", { class: "line" }, root),
    head: shape("path", { class: "head", d: "M0,0l-9,-5v10z" }, root),
  };
}

/**
 * Draw an arrow from one follower to another. It passes below any nodes between them.
 * @param {ReturnType<typeof makeCascade>} figure @param {Cascade | null} cascade @param {string} node
 * @param {Layout} layout
 */
export function drawCascade({ root, line, head }, cascade, node, { nodes, radius, column, hasLabelsInside }) {
  show(root, cascade !== null);
  if (cascade === null) return;
  const [from, to] = [nodes[cascade.upstream], nodes[node]];
  const way = Math.sign(to.x - from.x);
  const isNext = Math.abs(to.x - from.x) < 1.5 * column;
  const angle = isNext ? 0 : Math.PI / 4;
  const [dx, dy] = [way * (radius + 3) * Math.cos(angle), (radius + 3) * Math.sin(angle)];
  const [start, end, y] = [from.x + dx, to.x - dx, to.y + dy];
  const dip = isNext ? 0 : radius + (hasLabelsInside ? 14 : 6) - dy;
  const low = `L${start + way * dip},${y + dip}H${end - way * dip}`;
  set(root, { class: cascade.isConnected ? "cascade" : "cascade silent" });
  set(line, { d: `M${start},${y}${low}L${end},${y}` });
  const degrees = (Math.atan2(-Math.sin(angle), way * Math.cos(angle)) * 180) / Math.PI;
  set(head, { transform: `translate(${end},${y}) rotate(${degrees.toFixed(0)})` });
}
