/** The whiteboard's tiers around the nodes: a proxy above them, and whoever chooses the leader below. */

/** @import { Layout } from "../layout/layout.js" */

/** The title of each tier, by the place that a point names. A tier is only drawn if one does. @type {Record<string, string>} */
export const TIERS = { proxy: "Proxy", manager: "Failover manager", controller: "Controller" };
const EDGE = 6;

/**
 * Divide the height anew, with a row for each tier. The nodes' arrows go to the proxy, if there is one.
 * @param {Layout} layout @param {string[]} tiers @returns {Layout}
 */
export function withTiers(layout, tiers) {
  if (tiers.length === 0) return layout;
  const { height, tops, heights } = layout;
  const bar = Math.min(heights.clients, height / 10);
  const radius = Math.min(layout.radius, height / 6.5);
  const gap = (height - 2 * (EDGE + radius)) / (tiers.length + 1) - bar;
  const clients = EDGE + (tiers.includes("proxy") ? bar + gap : 0);
  const y = clients + bar + gap + radius;
  return {
    ...{ ...layout, radius, y },
    nodes: Object.fromEntries(Object.entries(layout.nodes).map(([name, { x }]) => [name, { x, y }])),
    tops: { ...tops, others: EDGE, clients, columns: y + radius + gap },
    heights: { ...heights, clients: bar, columns: gap / 2 },
  };
}
