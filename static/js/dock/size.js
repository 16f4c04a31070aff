/** Places and resizes the dock's view: beside the playground's picture on a laptop, or else below. */
import { isShortcut, make, upTo } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { clamp } from "../diagram/svg.js";

const STEP = 24;
/** The width that the column leaves to the picture. */
const PICTURE_WIDTH_MIN = 500;
const isNarrow = upTo("narrow");
/** Matches where `css/core/short.css` lays the page out. */
const isShort = matchMedia("(max-height: 520px)");

const BELOW = {
  property: "height",
  label: "Height of Inspect",
  orientation: "horizontal",
  keys: ["ArrowUp", "ArrowDown"],
  least: 150,
  usual: () => clamp(180, innerHeight * (isNarrow.matches ? 0.22 : 0.32), 340),
  most: () => innerHeight * (isNarrow.matches ? 0.6 : 0.7),
  pointer: (/** @type {PointerEvent} */ event) => event.clientY,
};
/** @type {typeof BELOW} */
const BESIDE = {
  property: "width",
  label: "Width of Inspect",
  orientation: "vertical",
  keys: ["ArrowLeft", "ArrowRight"],
  least: 360,
  usual: () => Math.min(innerWidth * 0.36, 720),
  most: () => innerWidth - PICTURE_WIDTH_MIN,
  pointer: (event) => event.clientX,
};

export class DockSize {
  handle = make("div.dock-handle", { tabIndex: 0, role: "separator" });
  #place = BELOW;
  #size = 0;

  /** @param {HTMLElement} panel */
  constructor(panel) {
    this.panel = panel;
    const { handle } = this;
    let edge = 0;
    const drag = (/** @type {PointerEvent} */ event) => this.#keep(edge - this.#place.pointer(event));
    handle.addEventListener("pointerdown", (event) => {
      handle.setPointerCapture(event.pointerId);
      edge = this.#size + this.#place.pointer(event);
      handle.addEventListener("pointermove", drag);
    });
    handle.addEventListener("lostpointercapture", () => handle.removeEventListener("pointermove", drag));
    handle.addEventListener("dblclick", () => {
      kept.set(this.#key, null);
      this.fit();
    });
    handle.addEventListener("keydown", (event) => {
      const [more, less] = this.#place.keys;
      const steps = { [more]: 1, [less]: -1, PageUp: 5, PageDown: -5, Home: -Infinity, End: Infinity };
      if (!(event.key in steps) || isShortcut(event)) return;
      event.preventDefault();
      event.stopPropagation();
      this.#keep(this.#size + STEP * steps[event.key]);
    });
    addEventListener("resize", () => this.fit());
  }

  get #key() {
    return `dock-${this.#place.property}`;
  }

  /** Place the view after it has opened or closed, or the window has changed. */
  fit() {
    const isBeside =
      ["play", "real"].includes(document.body.dataset.page ?? "") && !isNarrow.matches && !isShort.matches;
    this.panel.closest("main")?.classList.toggle("with-column", isBeside && !this.panel.hidden);
    this.panel.style.removeProperty(this.#place.property);
    this.#place = isBeside ? BESIDE : BELOW;
    this.#resize(Number(kept.get(this.#key)) || this.#place.usual());
  }

  /** @param {number} size */
  #keep(size) {
    this.#resize(size);
    kept.set(this.#key, String(this.#size));
  }

  /** @param {number} size */
  #resize(size) {
    const { property, label, orientation, least } = this.#place;
    const most = Math.max(least, Math.round(this.#place.most()));
    this.#size = Math.round(clamp(least, size, most));
    this.panel.style.setProperty(property, `${this.#size}px`);
    const aria = { label, orientation, valuemin: least, valuemax: most, valuenow: this.#size };
    for (const [name, value] of Object.entries(aria)) this.handle.setAttribute(`aria-${name}`, String(value));
  }
}
