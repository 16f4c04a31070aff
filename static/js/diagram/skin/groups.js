/** A group of actors shares one link to each node, from a line that joins their boxes. */
import { troubleBetween } from "../cluster/lanes.js";

/** @import { Layout } from "../layout/layout.js" */

/** From the boxes down to the line that joins them. */
const RAIL_DROP = 5;

/** @param {ClusterState} state @param {string} one @param {string} other */
export const isCut = ({ links }, one, other) =>
  Boolean(links[`${one}>${other}`]?.cut || links[`${other}>${one}`]?.cut);

/**
 * Return the trouble on the one link that's drawn between a node and all actors of a group.
 * @param {ClusterState} state @param {Layout["look"]} look @param {string} node @param {string[]} all
 */
export function sharedTrouble(state, look, node, all) {
  const cut = all.filter((name) => isCut(state, name, node));
  if (cut.length > 0) return { isCut: true, tag: cut.length < all.length ? `cut: ${cut.join(" ")}` : "cut" };
  return {
    isCut: false,
    tag: all.map((name) => troubleBetween(state, look, node, name, 0).tag).find(Boolean) ?? "",
  };
}

/**
 * Return the path from an actor along the line that joins its group, as far as `x`.
 * @param {Layout} layout @param {string} name @param {number} x @returns {Point[]}
 */
export function railPath({ others }, name, x) {
  const foot = others[name].y + others[name].height / 2;
  return [
    { x: others[name].x, y: foot },
    { x: others[name].x, y: foot + RAIL_DROP },
    { x, y: foot + RAIL_DROP },
  ];
}
