// @ts-check
/** The cluster on a case's whiteboard: the diagram, with a ✓ on each node that has a write when it's confirmed. */
import { byId, setText } from "../../core/dom.js";
import { Clock } from "../../core/playback.js";
import { roleLabels } from "../../core/vocabulary.js";
import { Diagram } from "../../diagram/diagram.js";
import { clamp, Keyed, set, shape } from "../../diagram/svg.js";
import { clientLabel, wording } from "../../diagram/wording.js";
import { Painter } from "../../pages/painter.js";

/** @typedef {"nothing" | "regions" | "nodes" | "links" | "cluster"} Reveal how much the candidate has earned: each includes the one before */
/** @typedef {{ reveals: Reveal, holders: string[], holdersLabel: string }} View */

export class Picture {
  /** @type {View} */
  #view = { reveals: "nothing", holders: [], holdersLabel: "" };
  #clock = new Clock();
  #painter = new Painter((atMs) => this.#paint(atMs));

  /** @param {import("../../core/store.js").Store} store */
  constructor(store) {
    wording.isPlain = wording.isBare = wording.isSketch = true;
    this.store = store;
    this.diagram = new Diagram(byId("diagram"), { redraw: () => this.#painter.request(), choose() {} });
    void this.diagram.showLogs("none");
    const layer = shape("g", {}, this.diagram.above);
    this.ticks = new Keyed(() => {
      const root = shape("g", { class: "holder" }, layer);
      shape("circle", { r: 12 }, root);
      shape("path", { d: "M-5,0.5L-1.5,4L5.5,-4" }, root);
      return { root };
    });
    this.diagram.host.addEventListener("drawn", () => this.#mark());
    store.subscribe(() => {
      this.#clock.follow(store, performance.now());
      this.#painter.request();
    });
  }

  /** @param {View} view */
  show(view) {
    this.#view = view;
    this.#mark();
  }

  /** @param {number} atMs */
  #paint(atMs) {
    const { state, isPlaying } = this.store;
    if (state === null || this.diagram.host.offsetParent === null) return;
    this.diagram.isPlaying = isPlaying;
    this.diagram.draw(state, null, this.#clock.read(atMs));
    if (isPlaying) this.#painter.request();
  }

  /** Draw the ticks, and say what the picture shows. */
  #mark() {
    const { state } = this.store;
    const { layout } = this.diagram;
    const { holders } = this.#view;
    const hasNothing = !this.store.case || (this.#view.reveals === "regions" && !state?.regions);
    const reveals = hasNothing ? "nothing" : this.#view.reveals;
    const frame = byId("picture");
    set(frame, { "data-reveals": reveals, "data-playing": String(this.store.case?.is_playing) });
    if (state === null || layout === null || !this.store.case) return;
    const reach = layout.radius * 0.76;
    const scale = clamp(0.75, layout.radius / 42, 1.2).toFixed(2);
    this.ticks.update(
      holders.filter((node) => node in layout.nodes),
      String,
      ({ root }, node) => {
        const { x, y } = layout.nodes[node];
        set(root, { "data-node": node, transform: `translate(${x + reach},${y - reach}) scale(${scale})` });
      },
    );
    setText(
      byId("picture-clients"),
      Object.keys(state.clients).length > 1 ? "Clients" : clientLabel(state, "1"),
    );
    set(frame, { "aria-label": describe(state, { ...this.#view, reveals }) });
  }
}

/** Describe the picture for a screen reader: each region, node and role, and who has the write. @param {ClusterState} state @param {View} view */
function describe(state, { reveals, holders, holdersLabel }) {
  if (reveals === "nothing") return "A database that nobody has designed yet.";
  const regions = state.regions ?? [];
  if (reveals === "regions") return `Regions without nodes: ${regions.map(({ name }) => name).join(", ")}.`;
  const roles = roleLabels(state, false);
  const list = (/** @type {string[]} */ members) =>
    members
      .filter((node) => node in state.nodes)
      .map(
        (node) => `${node}, ${roles[node].toLowerCase()}${holders.includes(node) ? `, ${holdersLabel}` : ""}`,
      )
      .join("; ");
  const places = regions.map(({ name, members, state: condition, is_cut_off }) => {
    const trouble = `${condition === "up" ? "" : `, ${condition}`}${is_cut_off ? ", cut off" : ""}`;
    return `${name}${trouble}: ${list(members) || "no nodes"}`;
  });
  const placed = regions.flatMap(({ members }) => members);
  const others = list(Object.keys(state.nodes).filter((node) => !placed.includes(node)));
  return `${[...places, others].filter(Boolean).join(". ")}.`;
}
