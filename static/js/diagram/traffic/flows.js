/**
 * Background traffic that's too fast to follow, as dots that flow at the measured rates. Writes are orange squares that
 * go into the nodes, and reads are blue dots that come out. Operations that a visitor starts are still single messages.
 */
import { isFlow, replicaOf } from "../../core/state.js";
import { clientPort } from "../layout/client-row.js";
import { pathOf } from "../layout/paths.js";
import { clientPath, landingY, lanePath, rimY } from "../layout/wires.js";
import { Keyed, set, shape } from "../svg.js";
import { fullRateOf, hasFlow, servedBy } from "./rates.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ key: string, kind: string, rate: number, d: string }} Flow */

const UNITS_PER_SECOND = 90;
/** Between the dots of a flow that would fill a column. A dot stands for several requests, or the dots would flicker. */
const FULL_SPACING = 15;
const SPACING_MIN = 7.5;

/** Return the flows that stand in for single messages. @param {ClusterState} state @param {Layout} layout @returns {Flow[]} */
function flowsOf(state, layout) {
  const open = (state.traffic?.flows ?? []).filter(
    ({ source, target }) => state.nodes[target]?.state === "up" && !state.links[`${source}>${target}`]?.cut,
  );
  return open.flatMap(({ source, target, kind, rate }) => {
    const key = `${source} ${target} ${kind}`;
    if (source in state.nodes) {
      const { lane } = replicaOf(state, source);
      if (lane === null || !hasFlow(state, ["write"])) return [];
      const path = lanePath(layout, lane, source, target);
      return { key, kind, rate, d: pathOf([{ x: path[0].x, y: landingY(layout, lane) }, ...path]) };
    }
    if (!isFlow(state, source, kind) || !(source in layout.clients)) return [];
    const box = `${source}:${kind}` in layout.clients ? `${source}:${kind}` : source;
    if (kind === "write") return { key, kind, rate, d: pathOf(clientPath(layout, box, target)) };
    return {
      key,
      kind,
      rate: Math.min(rate, servedBy(state, target).read),
      d: curveTo(layout, target, layout.clients[box]),
    };
  });
}

/** Return the curve from a node's right shoulder to a box. @param {Layout} layout @param {string} node @param {Layout["clients"][string]} box */
function curveTo(layout, node, box) {
  const port = clientPort(layout);
  const [x, y, end] = [
    layout.nodes[node].x + port,
    Math.round(rimY(layout, port)),
    box.y + box.height / 2 + 3,
  ];
  return `M${x},${y}C${x + 8},${end + 4} ${box.x},${Math.round(end + (y - end) * 0.45)} ${box.x},${end}`;
}

export class Flows {
  /** @param {Element} layer one that's repainted in every frame */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", {}, layer);
      return {
        root,
        line: shape("path", {}, root),
        dots: shape("path", { class: "dots" }, root),
        spacing: 1,
      };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const flows = flowsOf(state, layout).filter(({ rate }) => rate > 0);
    this.figures.update(
      flows,
      ({ key }) => key,
      (figure, { kind, rate, d }) => {
        // Measured rates waver. In steps of a fifth, the dots keep their places, and copies share theirs on the lane.
        const steps = Math.round(4 * Math.log2(fullRateOf(state) / rate));
        figure.spacing = Math.max(SPACING_MIN, Math.round(FULL_SPACING * 2 ** (steps / 4)));
        set(figure.root, { class: `flow ${kind}` });
        set(figure.line, { d });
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
