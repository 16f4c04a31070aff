/** Marks what a text is about on a finished picture: the look's `targets`, `pointed` and `holders`. */
import { clamp, Keyed, set, shape } from "../svg.js";

const FLAME =
  "M1,-16C3,-8 11,-5 11,4A11,11 0 0 1 -11,4C-11,0 -9,-4 -6,-7C-6,-4 -4,-2 -3,-2C-4,-8 -2,-13 1,-16Z";

export class Focus {
  #hasMarks = false;

  /** @param {HTMLElement} host @param {Element} layer above all figures */
  constructor(host, layer) {
    this.host = host;
    const group = shape("g", {}, layer);
    this.flames = new Keyed(() => ({ root: shape("path", { class: "flame", d: FLAME }, group) }));
    this.ticks = new Keyed(() => {
      const root = shape("g", { class: "holder" }, group);
      shape("circle", { r: 12 }, root);
      shape("path", { d: "M-5,0.5L-1.5,4L5.5,-4" }, root);
      return { root };
    });
  }

  /** @param {import("../look.js").Look} look @param {import("../layout/layout.js").Layout | null} layout */
  draw({ targets, dims, pointed, holders, shows }, layout) {
    // Most pictures have no marks, and looking at every figure would slow them down.
    const hadMarks = this.#hasMarks;
    this.#hasMarks = targets.length + holders.length > 0 || pointed !== null;
    if (!hadMarks && !this.#hasMarks) return;
    const named = (/** @type {string} */ kind) =>
      targets.flatMap((target) => (target.startsWith(`${kind}:`) ? target.split(/[:-]/).slice(1) : []));
    const ends = named("link");
    const nodes = [...named("node"), ...named("log"), ...ends.filter((end) => /[A-Z]/.test(end))];
    const clients = [...named("client"), ...ends.filter((end) => /\d/.test(end))];
    const logs = named("log").length > 0 ? named("log") : nodes;
    for (const [kind, kept] of Object.entries({ node: nodes, client: clients, log: logs }))
      for (const figure of this.host.querySelectorAll(kind === "log" ? ".log, .stacks .cell" : `.${kind}`)) {
        const id = figure.getAttribute("data-log") ?? figure.querySelector(".grip")?.getAttribute("data-id");
        figure.toggleAttribute("data-target", targets.includes(`${kind}:${id}`));
        figure.toggleAttribute("data-dimmed", dims && kept.length > 0 && !kept.includes(id ?? ""));
      }
    for (const figure of this.host.querySelectorAll("[data-operation]"))
      figure.toggleAttribute("data-pointed", figure.getAttribute("data-operation") === String(pointed));
    if (layout === null) return;
    const reach = layout.radius * 0.76;
    const scale = clamp(0.75, layout.radius / 42, 1.2).toFixed(2);
    const place = (/** @type {{ root: SVGElement }} */ { root }, /** @type {string} */ node) => {
      const { x, y } = layout.nodes[node];
      set(root, { "data-node": node, transform: `translate(${x + reach},${y - reach}) scale(${scale})` });
    };
    const isDrawn = (/** @type {string} */ node) => node in layout.nodes;
    this.ticks.update(holders.filter(isDrawn), String, place);
    this.flames.update(shows.includes("fire") ? nodes.filter(isDrawn) : [], String, place);
  }
}
