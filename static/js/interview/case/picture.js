/** The cluster on a case's whiteboard: the diagram, with a ✓ on each node that has a write when it's confirmed. */
import { byId, setText } from "../../core/dom.js";
import { Clock } from "../../core/playback.js";
import { roleLabels } from "../../core/vocabulary.js";
import { Stage } from "../../diagram/stage.js";
import { set } from "../../diagram/svg.js";
import { clientLabel } from "../../diagram/wording.js";

/** @typedef {"nothing" | "regions" | "nodes" | "links" | "cluster"} Reveal how much the candidate has earned: each includes the one before */
/** @typedef {{ reveals: Reveal, holders: string[], holdersLabel: string }} View */

/** The marks that are left out at each stage. */
const UNEARNED = {
  nothing: [],
  regions: ["nodes", "traffic", "actors"],
  nodes: ["traffic", "actors"],
  links: ["actors"],
  cluster: [],
};

export class Picture {
  /** @type {View} */
  #view = { reveals: "nothing", holders: [], holdersLabel: "" };
  #clock = new Clock();

  /** @param {import("../../core/store.js").Store} store */
  constructor(store) {
    this.store = store;
    const look = { isPlain: true, isBare: true, isSketch: true };
    this.stage = new Stage(byId("diagram"), look, { paint: (atMs) => this.#paint(atMs) });
    this.stage.host.addEventListener("drawn", () => this.#mark());
    store.subscribe(() => {
      this.#clock.follow(store, performance.now());
      this.stage.redraw();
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
    if (state === null || this.stage.host.offsetParent === null) return;
    this.stage.draw({ state, timeUs: this.#clock.read(atMs), isPlaying });
  }

  /** Show what has been earned, and say what that is. */
  #mark() {
    const { state } = this.store;
    const { holders } = this.#view;
    const hasNothing = !this.store.case || (this.#view.reveals === "regions" && !state?.regions);
    const reveals = hasNothing ? "nothing" : this.#view.reveals;
    const frame = byId("board-picture");
    set(frame, { "data-reveals": reveals, "data-playing": String(this.store.case?.is_playing) });
    // After a fault, a case sends only a few requests, so columns of work would say nothing about its load.
    const hasLoad = ["today", "estimate"].includes(this.store.case?.part ?? "");
    this.stage.set({ hides: UNEARNED[reveals], holders, logs: hasLoad ? "work" : "none" });
    if (state === null || !this.store.case) return;
    setText(
      byId("picture-clients"),
      Object.keys(state.clients).length > 1 ? "Clients" : clientLabel(state, this.stage.look, "1"),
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
