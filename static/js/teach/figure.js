/** A picture of a handout or an article. The wall's own component draws it, scaled to the width of the page. */
import { make, upTo } from "../core/dom.js";
import { Picture, heightFor } from "../wall/pictures/picture.js";
import { ZOOM } from "../wall/pictures/print.js";

/** The width that every picture fits, in the wall's pixels. */
const WIDE_PX = 1760;
/** A picture's smallest text is 12 units high, and must get 11 px. */
const SCALE_MIN = 11 / 12;

const sizes = new ResizeObserver((entries) => {
  for (const { target, contentRect } of entries) {
    /** @type {HTMLElement} */ (target).style.setProperty("--shown-width", String(contentRect.width));
  }
});

export class Figure {
  #width = 0;
  #height = 0;

  /**
   * @param {HTMLElement} root a `.sheet-picture`
   * @param {{ isWhole?: boolean } & Picture["listener"]} [options] `isWhole` takes the height for all parts, where paper would leave some out
   */
  constructor(root, { isWhole = upTo("phone").matches, ...listener } = {}) {
    this.root = root;
    this.isWhole = isWhole;
    /** @type {SlidePicture} */
    this.still = JSON.parse(root.dataset.picture ?? "null");
    this.picture = new Picture(make("div"), listener);
    sizes.observe(root);
  }

  /** Draw the still, or play a run. It's rejected if the recording can't be loaded. @param {SlidePicture} [run] */
  async show(run) {
    const { root, picture, isWhole } = this;
    const shown = run ?? this.still;
    if (!picture.box.isConnected) root.append(picture.box);
    const widePx = Number(getComputedStyle(root).getPropertyValue("--drawn-width")) || WIDE_PX;
    const width = isWhole ? Math.min(widePx, (ZOOM * root.clientWidth) / SCALE_MIN) || widePx : widePx;
    const height = await heightFor(shown, isWhole || width < WIDE_PX ? width : undefined);
    // It doesn't shrink at the end of a run, which would move the text that's being read.
    [this.#width, this.#height] = [width, Math.max(height, width === this.#width ? this.#height : 0)];
    root.style.setProperty("--width", String(width));
    root.style.setProperty("--height", String(this.#height));
    await picture.show(shown, { still: !run, isAsked: "asked" in root.dataset });
    root.dataset.drawn = "";
  }
}
