/** A wall of 1920 × 1080 that nobody sees. Every exported slide and frame is laid out and drawn on it. */
import { make } from "../core/dom.js";
import { copyOf, settled } from "../panels/sharing/copy.js";
import { SlideView } from "../wall/slide.js";
import { loadSheet, NOT_LOADED } from "./loading.js";

export const [WIDTH_PX, HEIGHT_PX] = [1920, 1080];
/** A file's slides have their number in the bottom right corner, below every picture. */
export const NUMBER_BOX = new DOMRect(1784, 1036, 100, 32);

export class HiddenWall {
  #host = make("div.hidden-wall", { inert: true });
  #frame = make("div", { "data-exported": "" });
  /** @type {SlideView | undefined} */
  #view;

  async open() {
    // A shadow tree keeps the page's styles and the wall's apart.
    const tree = document.body.appendChild(this.#host).attachShadow({ mode: "open" });
    await Promise.all(["core/page.css", "export/wall.css"].map((name) => loadSheet(name, tree)));
    this.#view = new SlideView(tree.appendChild(this.#frame));
    this.#view.picture.pause(true);
  }

  get view() {
    return /** @type {SlideView} */ (this.#view);
  }

  /** Draw a slide. A run waits at its first frame. @param {Slide} slide @param {string} format it chooses the typefaces */
  async show(slide, format) {
    this.#frame.dataset.exported = format;
    if (!(await this.view.show(slide))) throw new Error(NOT_LOADED);
    await Promise.allSettled(
      this.all("img").map((image) => /** @type {HTMLImageElement} */ (image).decode()),
    );
    await settled();
  }

  /** Return the parts of the slide that are shown. @param {string} selector */
  all(selector) {
    const found = /** @type {NodeListOf<HTMLElement>} */ (this.view.root.querySelectorAll(selector));
    return [...found].filter((each) => each.checkVisibility());
  }

  /** Return a part of the slide as an SVG of the whole wall, or of a box. @param {HTMLElement} part @param {DOMRect} [box] */
  copy(part, box = new DOMRect(0, 0, WIDTH_PX, HEIGHT_PX)) {
    return copyOf(part, box);
  }

  close() {
    this.#view?.close();
    this.#host.remove();
  }
}
