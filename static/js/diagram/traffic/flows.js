/**
 * Background traffic that's too fast to follow, as dots that flow at the measured rates. Writes are orange squares that
 * go into the nodes, and reads are blue dots that come out. Operations that a visitor starts are still single messages.
 */
import { isFlow, replicaOf } from "../../core/state.js";
import { hasShardRows } from "../layout/bands.js";
import { arrowheadOf, lengthOf, pathOf, pointOn } from "../layout/paths.js";
import { landingY, lanePath, readLane, writeLane } from "../layout/wires.js";
import { clamp, Keyed, set, shape, show } from "../svg.js";
import { fullRateOf, hasFlow, servedBy } from "./rates.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ key: string, kind: string, rate: number, path: Point[], isLane?: boolean, hasDots: boolean }} Flow a lane leads from or to the clients */

const UNITS_PER_SECOND = 90;
/** Between the dots of a flow that would fill a column. A dot stands for several requests, or the dots would flicker. */
const FULL_SPACING = 15;
/** Any wider, and a short lane would mostly have no dot. */
const SPACING = { least: 7.5, most: 42 };
/** It includes half a dot. */
const ARROWHEAD_LENGTH = 13;

/** Return the flows that stand in for single messages. @param {ClusterState} state @param {Layout} layout @returns {Flow[]} */
function flowsOf(state, layout) {
  /** @type {Map<string, Flow>} */
  const flows = new Map();
  for (const each of state.traffic?.flows ?? []) {
    const flow = flowOf(state, layout, each);
    // All clients in the bar share a lane, and so do all shards of a node.
    if (flow) flows.set(flow.key, { ...flow, rate: flow.rate + (flows.get(flow.key)?.rate ?? 0) });
  }
  return [...flows.values()];
}

/** @param {ClusterState} state @param {Layout} layout @param {FlowState} flow @returns {Flow | null} */
function flowOf(state, layout, { source, target, shard, kind, rate }) {
  if (state.nodes[target]?.state !== "up" || state.links[`${source}>${target}`]?.cut) return null;
  if (source in state.nodes) {
    const { lane } = replicaOf(state, source);
    if (lane === null || state.nodes[source].state !== "up" || !hasFlow(state, ["write"])) return null;
    const path = lanePath(layout, lane, source, target);
    path.unshift({ x: path[0].x, y: landingY(layout, lane) });
    return { key: `${source} ${target}`, kind, rate, path, hasDots: true };
  }
  const hasDots = isFlow(state, source, kind);
  if (!(source in layout.clients) || !(hasDots || (layout.bar && state.clients[source].load[kind])))
    return null;
  const key = `${layout.bar ? "" : source} ${target} ${kind}`;
  if (kind === "read") {
    const answered = Math.min(rate, servedBy(state, target).read);
    return answered > 0
      ? { key, kind, rate: answered, path: readLane(layout, source, target), isLane: true, hasDots }
      : null;
  }
  // A follower only passes a write on, or turns it away.
  const { role } = state.nodes[target].replicas[shard] ?? replicaOf(state, target);
  if (role !== "leader" && !hasShardRows(layout)) return null;
  return { key, kind, rate, path: writeLane(layout, source, target), isLane: true, hasDots };
}

/** @param {Point[]} path */
const squarePathOf = (path) => `M${path.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join("L")}`;

/** Return a path without its end, where a dot would hide the arrowhead. @param {Point[]} path */
function beforeArrowhead(path) {
  const leg = path.slice(-2);
  return [...path.slice(0, -1), pointOn(leg, Math.max(0, 1 - ARROWHEAD_LENGTH / lengthOf(leg)))];
}

export class Flows {
  /** @param {Element} layer one that's repainted in every frame */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", {}, layer);
      return {
        root,
        line: shape("path", {}, root),
        head: shape("path", { class: "head" }, root),
        dots: shape("path", { class: "dots" }, root),
        spacing: 1,
      };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {import("../layout/space.js").Space} space */
  draw(state, layout, space) {
    this.figures.update(
      flowsOf(state, layout),
      ({ key }) => key,
      (figure, { kind, rate, path, isLane, hasDots }) => {
        // Copies run along the leader's lane, whose corners are square.
        const draw = isLane ? pathOf : squarePathOf;
        if (isLane) space.reserve(path);
        set(figure.head, isLane ? arrowheadOf(path) : { d: "" });
        show(figure.dots, hasDots);
        // Measured rates waver. In steps of a fifth, the dots keep their places, and copies share theirs on the lane.
        const steps = Math.round(4 * Math.log2(fullRateOf(state) / rate));
        figure.spacing = clamp(SPACING.least, Math.round(FULL_SPACING * 2 ** (steps / 4)), SPACING.most);
        set(figure.root, { class: `flow ${kind}` });
        set(figure.line, { d: draw(path) });
        const d = draw(beforeArrowhead(path));
        set(figure.dots, { d, "stroke-dasharray": `0.1 ${figure.spacing - 0.1}` });
      },
    );
  }

  /** @param {number} timeUs */
  move(timeUs) {
    for (const { dots, spacing } of this.figures.used.values())
      set(dots, {
        "stroke-dashoffset": (spacing - (((timeUs / 1e6) * UNITS_PER_SECOND) % spacing)).toFixed(1),
      });
  }
}
