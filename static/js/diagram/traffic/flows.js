/**
 * Background traffic that's too fast to follow: one ribbon per route, and the more traffic, the wider.
 * Operations that a visitor starts are still drawn message by message.
 */
import { isFlow, replicaOf } from "../../core/state.js";
import { clientPath, isClient, landingY, laneY, portOf } from "../layout/layout.js";
import { pathOf } from "../layout/paths.js";
import { Keyed, set, shape } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ root: SVGElement, ribbon: SVGElement, bands: SVGElement }} FlowFigure */

/** How far the bands move each second, whatever the rate: nothing flickers. */
const PIXELS_PER_SECOND = 46;

/** Return the flows that stand in for single messages. @param {ClusterState} state */
function flowsOf(state) {
  const areCopiesFast = Object.keys(state.clients).some((client) => isFlow(state, client, "write"));
  return (state.traffic?.flows ?? []).filter(({ source, target, kind }) => {
    if (!state.nodes[target] || state.links[`${source}>${target}`]?.cut) return false;
    if (!state.nodes[source]) return isFlow(state, source, kind);
    return areCopiesFast && replicaOf(state, source).lane !== null && state.nodes[target].state !== "dead";
  });
}

export class Flows {
  #timeUs = 0;

  /** @param {Element} layer */
  constructor(layer) {
    /** @type {Keyed<FlowFigure>} */
    this.figures = new Keyed(() => makeFlow(layer));
  }

  get count() {
    return this.figures.used.size;
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const flows = flowsOf(state);
    // Rates go from 20 to 5,000 a second. If the width grew as fast, ribbons would be invisible or huge.
    const most = Math.max(...flows.map(({ rate }) => rate));
    const scale = Math.min(1.3, Math.min(18, layout.column / 8) / Math.sqrt(most));
    this.figures.update(
      flows,
      ({ source, target, kind }) => `${source} ${target} ${kind}`,
      (figure, flow) => drawFlow(figure, flow, state, layout, scale),
    );
  }

  /** Move the bands, but only while time passes. @param {number} timeUs */
  move(timeUs) {
    if (this.count === 0 || timeUs === this.#timeUs) return;
    this.#timeUs = timeUs;
    const offset = ((performance.now() / 1000) * -PIXELS_PER_SECOND).toFixed(1);
    for (const { bands } of this.figures.used.values()) bands.setAttribute("stroke-dashoffset", offset);
  }
}

/** @param {Element} layer @returns {FlowFigure} */
function makeFlow(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    ribbon: shape("path", { class: "ribbon" }, root),
    bands: shape("path", { class: "bands", "stroke-dasharray": "14 14" }, root),
  };
}

/** @param {FlowFigure} figure @param {FlowState} flow @param {ClusterState} state @param {Layout} layout @param {number} scale */
function drawFlow({ root, ribbon, bands }, { source, target, kind, rate }, state, layout, scale) {
  const path = isClient(source)
    ? clientPath(layout, source, target)
    : laneLine(layout, replicaOf(state, source).lane ?? 0, source, target);
  const width = Math.max(2, scale * Math.sqrt(rate)).toFixed(1);
  set(root, { class: `flow ${kind}` });
  for (const part of [ribbon, bands]) set(part, { d: pathOf(path), "stroke-width": width });
}

/** Return the path from a speaker to another node on its lane's own line. @param {Layout} layout @param {number} lane @param {string} speaker @param {string} node @returns {Point[]} */
function laneLine(layout, lane, speaker, node) {
  const [from, to] = [speaker, node].map((each) => layout.nodes[each].x + portOf(layout, lane));
  const [near, far] = [landingY(layout, lane), laneY(layout, lane)];
  return [
    { x: from, y: near },
    { x: from, y: far },
    { x: to, y: far },
    { x: to, y: near },
  ];
}
