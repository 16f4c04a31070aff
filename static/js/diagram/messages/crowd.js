/**
 * A crowd of messages in motion: one path for all dots of the same look. Moving a hundred elements would restyle
 * and lay out each of them in every frame. Their own elements stay for the keyboard and for screen readers.
 */
import { Keyed, set, shape } from "../svg.js";

/** @import { Token } from "./messages.js" */

export class Crowd {
  /** @type {Token[]} */
  #tokens = [];

  /** @param {Element} layer @param {number} radius of a dot @param {number} reach how far from its centre a dot can be clicked */
  constructor(layer, radius, reach) {
    this.root = /** @type {SVGGElement} */ (shape("g", { class: "crowd", "aria-hidden": "true" }));
    this.layer = layer;
    layer.prepend(this.root);
    const half = (/** @type {number} */ way) => `a${radius},${radius} 0 0 0 0,${2 * radius * way}`;
    this.circle = `m0,${-radius}${half(1)}${half(-1)}`;
    /** @type {Keyed<{ dots: SVGElement }>} */
    this.looks = new Keyed(() => {
      const root = shape("g", {}, this.root);
      const target = { "pointer-events": "all", "stroke-width": 2 * (reach - radius) };
      return { root, dots: shape("path", { class: "dot", ...target }, root) };
    });
    for (const kind of ["click", "contextmenu"])
      this.root.addEventListener(kind, (event) => this.#passOn(/** @type {MouseEvent} */ (event)));
  }

  /** @param {Token[]} tokens */
  draw(tokens) {
    this.#tokens = tokens;
    this.layer.classList.toggle("crowded", tokens.length > 0);
    /** @type {Map<string, Token[]>} */
    const groups = new Map();
    for (const token of tokens) {
      const key = `${token.look} ${token.isUnawaited}`;
      const alike = groups.get(key);
      if (alike) alike.push(token);
      else groups.set(key, [token]);
    }
    this.looks.update(
      groups,
      ([key]) => key,
      ({ root, dots }, [, alike]) => {
        set(root, { class: alike[0].look });
        root.toggleAttribute("data-unawaited", alike[0].isUnawaited);
        set(dots, {
          d: alike.map(({ at }) => `M${at.x.toFixed(1)},${at.y.toFixed(1)}${this.circle}`).join(""),
        });
      },
    );
  }

  /** Hand a click to the message that's nearest to it. @param {MouseEvent} event */
  #passOn(event) {
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(
      this.root.getScreenCTM()?.inverse(),
    );
    const distance = (/** @type {Token} */ { at }) => Math.hypot(at.x - x, at.y - y);
    const [nearest] = this.#tokens.toSorted((a, b) => distance(a) - distance(b));
    event.preventDefault();
    event.stopPropagation();
    nearest?.root.dispatchEvent(new MouseEvent(event.type, event));
  }
}
