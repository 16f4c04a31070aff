/** A tag on each node that's slower than the others, for a question that depends on it. */
import { duration } from "../../core/phrases.js";
import { Keyed, SANS, set, shape, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */

const FONT_PX = 13;
const HEIGHT = 20;

/** The words for each setting that a node can have to itself. @type {Record<string, (value: number) => string>} */
const WORDS = {
  "apply-delay": (delayUs) => `applies ${duration(delayUs)} late`,
  apply: (timeUs) => `${duration(timeUs)} to apply`,
  flush: (timeUs) => `${duration(timeUs)} to flush`,
  clock: (percent) => `clock at ${percent}%`,
};

export class Slowness {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", { class: "slowness", role: "img" }, layer);
      const box = shape("rect", { y: -HEIGHT / 2, height: HEIGHT, rx: HEIGHT / 2 }, root);
      return { root, box, words: shape("text", { y: 4.5, "font-size": FONT_PX }, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const nodes = layout.look.shows.includes("slowness") ? Object.keys(layout.nodes) : [];
    const tags = nodes.flatMap((node) => {
      const own = state.nodes[node]?.settings ?? {};
      const name = Object.keys(WORDS).find((each) => own[each]);
      return name ? [{ node, text: WORDS[name](Number(own[name])) }] : [];
    });
    const ringPx = layout.look.gauge === "lease" ? 14 : 0;
    this.figures.update(
      tags,
      ({ node }) => node,
      ({ root, box, words }, { node, text }) => {
        const width = textWidth(text, `600 ${FONT_PX}px ${SANS}`) + 14;
        const { x, y } = layout.nodes[node];
        const centre = Math.min(Math.max(x, width / 2), layout.width - width / 2);
        set(root, {
          transform: `translate(${centre},${y - layout.radius - ringPx - HEIGHT / 2})`,
          "aria-label": `${node}: ${text}`,
        });
        set(box, { x: -width / 2, width });
        write(words, text);
      },
    );
  }
}
