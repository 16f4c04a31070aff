// @ts-check
/** The sides of a split network: a named box behind the nodes of each. */
import { dialectOf, majority } from "../core/store.js";
import { SIDE_NAME_HEIGHT } from "./layout.js";
import { fit, Keyed, SANS, set, shape, write } from "./svg.js";
import { clientName, sideLabel, wording } from "./wording.js";

/** @typedef {import("./layout.js").Layout} Layout */
/** @typedef {{ root: SVGElement, area: SVGElement, name: SVGElement }} RegionFigure */
/** @typedef {{ key: string, x: number, y: number, width: number, height: number, group: number, name: string }} Region */

const OUTER_REACH = 11;

export class Regions {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", {}, layer);
      return { root, area: shape("rect", { rx: 16 }, root), name: shape("text", {}, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    this.figures.update(regionsOf(state, layout), ({ key }) => key, drawRegion);
  }
}

/** @param {RegionFigure} figure @param {Region} region */
function drawRegion(figure, region) {
  set(figure.root, { class: `region group-${(region.group % 3) + 1}` });
  set(figure.area, { x: region.x, y: region.y, width: region.width, height: region.height });
  write(figure.name, fit(region.name, region.width - 16, `600 11px ${SANS}`));
  set(figure.name, { x: region.x + 12, y: region.y + region.height - SIDE_NAME_HEIGHT / 2 });
}

/** Return one box for each run of neighbouring nodes that can reach each other. @param {ClusterState} state @param {Layout} layout @returns {Region[]} */
function regionsOf(state, layout) {
  const { groups } = state;
  if (groups === null) return [];
  const { needed } = majority(state);
  const groupOf = (/** @type {string} */ node) => groups.findIndex((group) => group.includes(node));
  const order = Object.keys(state.nodes);
  const row = order.map(groupOf);
  const sides = [...new Set(row)]; // Numbered from the left.
  const top = layout.sidesY ?? layout.y - layout.radius - 14;
  /** @type {Region[]} */
  const regions = [];
  for (const node of order) {
    const { x } = layout.nodes[node];
    const group = groupOf(node);
    const newest = regions[regions.length - 1];
    if (group < 0) continue; // It joined after the split, and reaches everyone.
    if (newest && newest.group === group) newest.width = x + layout.column / 2 - 4 - newest.x;
    else {
      const voters = (groups[group] ?? []).filter((member) => state.nodes[member]?.replicas[0]?.voter);
      const isAlive = voters.filter((member) => state.nodes[member].state === "up").length >= needed;
      const clients = (groups[group] ?? []).filter((member) => member in state.clients);
      const words = [
        ...(dialectOf(state).needsMajority
          ? [voters.length < needed ? "no majority" : isAlive ? "majority" : "majority, too few up"]
          : []),
        ...state.others.filter((actor) => groups[group]?.includes(actor)),
        ...clients.map((client) => clientName(state, client)),
      ];
      // A plain lesson names a side after its client. A number is only needed if the side's nodes aren't neighbours.
      const number = `side ${sides.indexOf(group) + 1}`;
      const isScattered =
        row.lastIndexOf(group) - row.indexOf(group) >= row.filter((each) => each === group).length;
      if (isScattered || words.length === 0) words.unshift(number);
      const isNamed = wording.isPlain && clients.length === 1;
      regions.push({
        key: node,
        group,
        name: isNamed ? sideLabel(state, clients[0]) : words.join(" · "),
        x: x - layout.column / 2 + 4,
        y: top,
        width: layout.column - 8,
        height: layout.bottom - top,
      });
    }
  }
  // The outer sides reach into the margin, so that a client's link doesn't run along their border.
  for (const region of regions) {
    const left = region.x < layout.nodes[order[0]].x ? OUTER_REACH : 0;
    const right = region.x + region.width > layout.nodes[order[order.length - 1]].x ? OUTER_REACH : 0;
    region.x -= left;
    region.width += left + right;
  }
  return regions;
}
