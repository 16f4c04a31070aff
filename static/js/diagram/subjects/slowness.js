/** A tag on each node that's slower than the others, for a question that depends on it. */
import { duration } from "../../core/phrases.js";
import { centred, padded } from "../layout/box.js";
import { circleOf } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { Keyed, set, shape, show, write } from "../svg.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */

const FONT_PX = 13;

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
      const box = shape("rect", { rx: 10 }, root);
      return { root, box, words: shape("text", { "font-size": FONT_PX }, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {unknown} _logs @param {Space} space */
  draw(state, layout, _logs, space) {
    if (layout.look.isCompact) return this.#drawSlowLinks(state, layout);
    const nodes = layout.look.shows.includes("slowness") ? Object.keys(layout.nodes) : [];
    const tags = nodes.flatMap((node) => {
      const own = state.nodes[node]?.settings ?? {};
      const name = Object.keys(WORDS).find((each) => own[each]);
      return name ? [{ node, text: WORDS[name](Number(own[name])) }] : [];
    });
    this.figures.update(
      tags,
      ({ node }) => node,
      ({ root, box, words }, { node, text }) => {
        const circle = circleOf(layout, node);
        set(root, { "aria-label": `${node}: ${text}` });
        space.offer(words, {
          kind: "subject",
          wordings: [`${node}: ${text}`, text],
          size: FONT_PX,
          padding: 3,
          anchors: [
            ...nextTo(circle, ["right", "left", "below"], 13),
            ...[1, layout.drop + 14].flatMap((gap) => nextTo(circle, ["above"], gap, 1)),
          ],
          finish(label) {
            show(box, label !== null);
            if (label) set(box, padded(label, 0));
          },
        });
      },
    );
  }

  /** Tag the node at the end of a slow link. A compact picture has no room on the link. @param {ClusterState} state @param {Layout} layout */
  #drawSlowLinks({ links, leaders }, { nodes, radius }) {
    const slow = Object.keys(nodes).filter((node) => links[`${leaders[0]}>${node}`]?.latency_us);
    this.figures.update(slow, String, ({ root, box, words }, node) => {
      const [x, y] = [nodes[node].x, nodes[node].y + radius - Math.min(5, radius / 8)];
      set(root, { "aria-label": `${node} is slow` });
      set(box, { ...centred({ x, y }, 38, 14), rx: 7 });
      set(words, { x, y: y + 4, "font-size": 11 });
      write(words, "slow");
    });
  }
}
