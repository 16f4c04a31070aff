/** A small card on each running node, with the value that its readers see. */
import { assignment, spelled } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { centred } from "../layout/box.js";
import { hiddenBy } from "../look.js";
import { makeIcon, placeIcon } from "../subjects/icons.js";
import { fitLabel, Keyed, MONO, set, shape, textWidth, write } from "../svg.js";

/** @import { Space } from "../layout/space.js" */

/** On a smaller circle, the tag would cover the letter. */
const RADIUS_MIN = 20;
/** In a narrower column, not even `no x` would be whole. */
const COLUMN_MIN = 56;
/** The icon tells a value from an entry of the log, which may have the same label. */
const ICON_WIDTH = 14;

/** Return whether the nodes get tags. One at work is about its load, and a card or a sentence has its own subject. @param {import("../layout/layout.js").Layout} layout */
export function hasReadValues({ look, logs, radius, column, isStacked, heights, shards }) {
  const isKnown =
    isStacked && heights.cards === 0 && !look.isAsked && !look.marks && !hiddenBy(look).includes("replay");
  return (
    (look.isCloseUp || isKnown) && !shards && logs !== "work" && radius >= RADIUS_MIN && column >= COLUMN_MIN
  );
}

/** Return whether a read at a node would find the value that the node itself has stored. @param {ClusterState} state @param {string} node @param {string} key */
export function servesOwnValue(state, node, key) {
  const { store, read_sources: sources = [node] } = replicaOf(state, node);
  const agrees = (/** @type {string} */ each) =>
    replicaOf(state, each).store[key]?.value === store[key]?.value;
  return state.nodes[node].state === "up" && sources.length > 0 && sources.every(agrees);
}

/** Return what a node's readers see of the key that was last asked for: `x=2`, `no x`, or "" if they get no such answer. @param {ClusterState} state @param {string} node */
export function readValueOf(state, node) {
  const { store, has_more_keys: hasMore } = replicaOf(state, node);
  const key = Object.values(state.operations).findLast(({ background }) => !background)?.key;
  if (key === undefined || !servesOwnValue(state, node, key)) return "";
  if (Object.hasOwn(store, key)) return assignment(key, store[key].value);
  return hasMore ? "" : `no ${spelled(key)}`;
}

export class ReadValues {
  /** @param {Element} layer one above the election timers */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", { class: "read-value", "aria-hidden": "true" }, layer); // It's in the node's name.
      return {
        root,
        box: shape("rect", {}, root),
        icon: makeIcon(root, "data"),
        words: shape("text", {}, root),
      };
    });
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const { nodes, radius, column, hasLabelsInside } = layout;
    const shown = Object.keys(nodes).filter((node) => hasReadValues(layout) && readValueOf(state, node));
    const [size, height] = hasLabelsInside ? [13, 19] : [11, 15];
    const font = `700 ${size}px ${MONO}`;
    this.figures.update(shown, String, ({ root, box, icon, words }, node) => {
      const label = fitLabel(readValueOf(state, node), Math.min(column - 14 - ICON_WIDTH, 4 * radius), font);
      const width = textWidth(label, font) + size + ICON_WIDTH;
      set(root, {
        "data-node": node,
        transform: `translate(${nodes[node].x},${nodes[node].y + radius - 1})`,
      });
      space.register("value", centred({ x: nodes[node].x, y: nodes[node].y + radius - 1 }, width, height));
      set(box, { x: -width / 2, y: -height / 2, width, height, rx: 4 });
      placeIcon(icon, (size + 10 - width) / 2, 0, size);
      write(words, label);
      set(words, { x: ICON_WIDTH / 2, y: size * 0.36, "font-size": size });
    });
  }
}
