/** Places on the diagram that a text can point at, and the ring around the one it speaks of. */
import { replicaOf } from "../../core/state.js";
import { centred, centreOf, overlaps, padded, spanning } from "../layout/box.js";
import { circleOf, columnOf } from "../layout/layout.js";
import { laneY, portOf } from "../layout/wires.js";
import { set, shape, show } from "../svg.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */

/** From a spot to the ring around it: enough to clear a leader's halo. */
const SPREAD = { node: 15, other: 4 };
/** From a circle to the end of its halo. */
const HALO = 9;

/**
 * Return the box around a spot, in the diagram's units; null if it isn't in the picture.
 * @param {Spot} spot @param {ClusterState} state @param {Layout} layout
 * @param {{ boxOf(spot: Spot): Box | null }} logs find their own entries
 * @returns {Box | null}
 */
export function boxOf(spot, state, layout, logs) {
  if ("lane" in spot) return laneBox(spot, state, layout);
  if ("client" in spot) {
    const box = layout.clients[spot.client] ?? layout.others[spot.client];
    return box ? centred(box, box.width, box.height) : null;
  }
  if ("shard" in spot) return null;
  if ("lost" in spot) return logs.boxOf(spot);
  if (layout.nodes[spot.node] === undefined) return null;
  if (spot.index !== undefined) {
    const [first, last] = [spot.index, spot.last ?? spot.index].map((index) =>
      logs.boxOf({ node: spot.node, index }),
    );
    if (!first || !last) return first;
    return { ...first, width: last.x + last.width - first.x, height: last.y + last.height - first.y };
  }
  if (layout.part === "rows") return logs.boxOf(spot); // Its circle is cut off, so its row stands for it.
  // A machine at work is about what it spends its time on.
  return layout.logs === "work" ? columnOf(layout, spot.node) : circleOf(layout, spot.node);
}

/** Return the box around a circle, its halo and its labels. @param {Box} circle @param {Box[]} labels from its centre @returns {Box} */
function withLabels(circle, labels) {
  const radius = circle.width / 2;
  const half = Math.max(radius + HALO, ...labels.map(({ x, width }) => x + width + 2));
  const bottom = Math.max(...labels.map(({ y, height }) => y + height)) - 1;
  return { x: circle.x + radius - half, y: circle.y - HALO, width: 2 * half, height: HALO + radius + bottom };
}

/** Return a box that also holds the labels right above and below it, which its ring would strike through. @param {Box} box @param {Box[]} labels */
export function withTouchingLabels(box, labels) {
  const touching = labels.filter(
    (label) =>
      overlaps(label, padded(box, SPREAD.other + 2)) &&
      Math.abs(centreOf(label).x - centreOf(box).x) < box.width / 2,
  );
  return around([box, ...touching]);
}

/** Return an entry's box together with the OK that lies on its edge, if one does. @param {Box} box @param {(Box & { kind?: string })[]} marks */
export const withAnswer = (box, marks) =>
  around([box, ...marks.filter((mark) => mark.kind === "answer" && mark.x < box.x && overlaps(mark, box))]);

/** @param {Box[]} boxes */
function around(boxes) {
  const xs = boxes.flatMap(({ x, width }) => [x, x + width]);
  const ys = boxes.flatMap(({ y, height }) => [y, y + height]);
  return spanning({ x: Math.min(...xs), y: Math.min(...ys) }, { x: Math.max(...xs), y: Math.max(...ys) });
}

/** @param {{ lane: string, to?: string }} spot @param {ClusterState} state @param {Layout} layout @returns {Box | null} */
function laneBox({ lane: speaker, to }, state, layout) {
  const lane = state.nodes[speaker] ? replicaOf(state, speaker).lane : null;
  const xs = (to === undefined ? Object.keys(layout.nodes) : [to]).flatMap(
    (node) => layout.nodes[node]?.x ?? [],
  );
  if (lane === null || xs.length === 0) return null;
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const middle = { x: (left + right) / 2 + portOf(layout, lane), y: laneY(layout, lane) };
  return centred(middle, right - left + layout.box, layout.box);
}

/** Finds spots in the picture as it was last drawn, and draws the ring around one of them. */
export class Pointer {
  /** @type {(spot: Spot) => Box | null} */
  boxOf = () => null;

  /** @param {Element} layer one below all others, so that the ring never covers a text */
  constructor(layer) {
    // The ring has the colour of ink, so that it's seen on any background and without colours.
    this.lines = [
      shape("rect", { class: "emphasis glow" }, layer),
      shape("rect", { class: "emphasis edge" }, layer),
      shape("rect", { class: "emphasis" }, layer),
    ];
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Pick<import("../diagram.js").Diagram, "logs" | "nodes" | "space">} drawn @param {Spot | null} emphasised */
  draw(state, layout, { logs, nodes, space }, emphasised) {
    this.boxOf = (spot) => boxOf(spot, state, layout, logs);
    let box = emphasised && this.boxOf(emphasised);
    const isCircle =
      emphasised !== null &&
      "node" in emphasised &&
      emphasised.index === undefined &&
      layout.part !== "rows" &&
      layout.logs !== "work";
    for (const line of this.lines) show(line, box !== null);
    if (box === null) return;
    // A round ring would run through the labels below a circle.
    const labels = isCircle ? nodes.labelsOutside(emphasised.node, layout.radius) : [];
    const isRound = isCircle && labels.length === 0;
    if (labels.length > 0) box = withLabels(box, labels);
    if (!isCircle) box = withTouchingLabels(withAnswer(box, space?.marks ?? []), space?.placed ?? []);
    const spread = isRound ? SPREAD.node : SPREAD.other;
    const [width, height] = [box.width + 2 * spread, box.height + 2 * spread];
    for (const line of this.lines)
      set(line, { x: box.x - spread, y: box.y - spread, width, height, rx: isRound ? width / 2 : 8 });
  }
}

/** Return the place that a lesson's file names, such as `log:B:6`. @param {string} place @returns {Spot | { chart: true }} */
export function spotOf(place) {
  const [kind, name, index] = place.split(":");
  if (kind === "chart") return { chart: true };
  if (kind === "lost") return { lost: true };
  if (kind === "index") return { client: kind };
  if (kind === "shard") return { shard: Number(name) };
  if (kind === "log") {
    const [first, last = first] = index.split("-").map(Number);
    return { node: name, index: first, last };
  }
  return kind === "client" ? { client: name } : kind === "lane" ? { lane: name } : { node: name };
}
