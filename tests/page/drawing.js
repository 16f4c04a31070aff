/** Draws the real diagram without a browser. Every letter of a text is equally wide. */
import { createRequire } from "node:module";

import { Diagram } from "../../static/js/diagram/diagram.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import "../../static/js/diagram/skin/skins.js";
import { inPrint } from "../../static/js/diagram/svg.js";
import { ShardedDiagram } from "../../static/js/diagram/shards/sharded.js";

const { parseHTML } = createRequire(new URL("../../.build/", import.meta.url))("linkedom");
const { document, Node, Text, HTMLCanvasElement } = parseHTML("<html><body></body></html>");
Object.assign(globalThis, { document, Node, Text });
HTMLCanvasElement.prototype.getContext = () => ({
  measureText(text) {
    return {
      width: text.length * parseFloat(this.font.match(/[\d.]+px/)) * (/Mono/.test(this.font) ? 0.6 : 0.54),
    };
  },
});

export const PLAYGROUND = {
  logs: "auto",
  isCloseUp: true,
  hasRowDetails: true,
  hasTightRows: true,
  unneeded: ["term", "bookkeeping"],
};

/** Return a function that draws views in a box, and returns the diagram. */
export function drawerFor([width, height], look = PLAYGROUND) {
  const diagram = new Diagram(document.createElement("div"));
  const setup = {
    look: { ...DEFAULT_LOOK, ...look },
    size: { width, height },
    isExcerpt: false,
    rowsMax: width < 600 ? 5 : 9,
  };
  return (view) => {
    inPrint(false, () => diagram.draw(view, setup, false));
    return diagram;
  };
}

/** Return a function that draws all shards of a view, and returns their picture. */
export function shardDrawerFor([width, height], look = PLAYGROUND) {
  const { host, below, above } = new Diagram(document.createElement("div"));
  const picture = new ShardedDiagram(host, [below, above]);
  const setup = { look: { ...DEFAULT_LOOK, ...look }, size: { width, height } };
  return (view) => {
    inPrint(false, () => picture.draw(view, setup, false));
    return picture;
  };
}

/** Return the figures that match a selector, and aren't hidden. */
export const shownIn = ({ host }, selector) =>
  [...host.querySelectorAll(selector)].filter((each) => !each.closest('[display="none"]'));

export const wordsIn = (diagram, selector) => shownIn(diagram, selector).map((each) => each.textContent);
