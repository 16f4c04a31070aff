/** The sides of a split network: a named box behind the nodes of each. */
import { majority } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { fit, Keyed, SANS, set, shape } from "../svg.js";
import { clientName, clientsShown, sideLabel } from "../wording.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ root: SVGElement, area: SVGElement, name: SVGElement }} SideFigure */
/** @typedef {{ key: string, x: number, y: number, width: number, height: number, group: number, name: string }} SideBox */

const OUTER_REACH = 11;

export class Sides {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", {}, layer);
      return { root, area: shape("rect", { rx: 16 }, root), name: shape("text", {}, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    this.figures.update(
      boxesOf(state, layout),
      ({ key }) => key,
      (figure, box) => drawSide(figure, box, space),
    );
  }
}

/** @param {SideFigure} figure @param {SideBox} box @param {Space} space */
function drawSide(figure, box, space) {
  set(figure.root, { class: `network-side group-${(box.group % 3) + 1}` });
  set(figure.area, { x: box.x, y: box.y, width: box.width, height: box.height });
  const y = box.y + box.height - 2.5;
  space.offer(figure.name, {
    kind: "side",
    wordings: [fit(box.name, box.width - 16, `600 11px ${SANS}`)],
    anchors: [
      { x: box.x + 12, y, dx: 1, dy: -1, cost: 0 },
      { x: box.x + box.width - 12, y, dx: -1, dy: -1, cost: 1 },
    ],
  });
}

/** Return one box for each run of neighbouring nodes that can reach each other. @param {ClusterState} state @param {Layout} layout @returns {SideBox[]} */
function boxesOf(state, layout) {
  const [{ groups }, { look }] = [state, layout];
  if (groups === null) return [];
  // A region's own box shows that it's cut off, so a second box would only add who has a majority.
  const isRegionCutOff = state.regions?.some((region) => region.is_cut_off);
  if (look.isPlain && isRegionCutOff && !dialectOf(state).needsMajority) return [];
  const { needed } = majority(state);
  const groupOf = (/** @type {string} */ node) => groups.findIndex((group) => group.includes(node));
  const order = Object.keys(layout.nodes);
  const row = order.map(groupOf);
  const top = layout.sidesY ?? layout.y - layout.radius - 14;
  const inset = layout.heights.regionNames > 0 ? Math.min(9, 3 + layout.column / 20) : 4; // Clear of a region's border.
  /** @type {SideBox[]} */
  const boxes = [];
  for (const node of order) {
    const { x } = layout.nodes[node];
    const group = groupOf(node);
    const newest = boxes[boxes.length - 1];
    if (group < 0) continue; // It joined after the split, and reaches everyone.
    if (newest && newest.group === group) newest.width = x + layout.column / 2 - inset - newest.x;
    else {
      const voters = (groups[group] ?? []).filter((member) => state.nodes[member]?.replicas[0]?.voter);
      const isAlive = voters.filter((member) => state.nodes[member].state === "up").length >= needed;
      const clients = (groups[group] ?? []).filter((member) => clientsShown(state, look).includes(member));
      const words = [
        ...(dialectOf(state).needsMajority && !layout.shards
          ? [voters.length < needed ? "no majority" : isAlive ? "majority" : "majority, too few up"]
          : []),
        ...state.others
          .filter((actor) => groups[group]?.includes(actor))
          .map((actor) =>
            state.actors[actor].group
              ? actor
              : `with ${state.run.labels?.[actor] ?? state.actors[actor].name}`,
          ),
        ...clients.map((client) => clientName(state, look, client)),
      ];
      // A plain lesson names a side after its client. Its nodes are only needed if they aren't neighbours.
      const members = order.filter((each) => groupOf(each) === group);
      const isScattered =
        row.lastIndexOf(group) - row.indexOf(group) >= row.filter((each) => each === group).length;
      if (isScattered || words.length === 0)
        words.unshift(members.length > 1 ? `${members.join(", ")} together` : `${node} alone`);
      const isNamed = look.isPlain && clients.length === 1;
      boxes.push({
        key: node,
        group,
        name: isNamed ? sideLabel(state, look, clients[0]) : words.join(" · "),
        x: x - layout.column / 2 + inset,
        y: top,
        width: layout.column - 2 * inset,
        height: layout.tops.regionNames + 4 - top,
      });
    }
  }
  // The outer sides reach into the margin, so that a client's link doesn't run along their border.
  const reach = layout.heights.regionNames > 0 ? 0 : OUTER_REACH;
  for (const box of boxes) {
    const left = box.x < layout.nodes[order[0]].x ? reach : 0;
    const right = box.x + box.width > layout.nodes[order[order.length - 1]].x ? reach : 0;
    box.x -= left;
    box.width += left + right;
  }
  return boxes;
}
