/** Idempotency keys: the same tag on a request, on its retries, and on its entry in each log. */
import { replicaOf } from "../../core/state.js";
import { Keyed, set, shape, write } from "../svg.js";
import { makeIcon, placeIcon } from "./icons.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { LogDrawer } from "../diagram.js" */

export const TAG_WIDTH = 44;
/** In a lower cell, a tag on the edge would cover the label. */
const CELL_HEIGHT_MIN = 28;
/** More entries than any log shows. */
const ENTRIES_MAX = 24;

/** Return the key of an operation. It's the operation's id, scrambled so that nobody takes it for an index. @param {number} operation */
export const keyOf = (operation) =>
  "kqfmvrzh"[operation % 8] + ((operation * 7 + Math.floor(operation / 8)) % 10);

/** Return whether retries are recognised, and matter. A real system's clients have no such keys. @param {ClusterState} state @param {Layout["look"]} look */
export const hasKeys = ({ settings, run, traffic }, { shows, isGradual, isSketch }) =>
  settings["idempotent-retries"] === true &&
  !run.words &&
  !traffic &&
  (shows.includes("keys") || (!isGradual && !isSketch && Number(settings.retries) > 0));

export class Keys {
  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "log-keys" }, layer);
    this.tags = new Keyed(() => makeTag(this.root));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {LogDrawer} logs */
  draw(state, { subjects }, logs) {
    const keyed = (subjects?.keyWidth ? Object.keys(state.nodes) : []).flatMap((node) =>
      replicaOf(state, node)
        .log.slice(-ENTRIES_MAX)
        .flatMap(({ index, operation, label }) => {
          const box = logs.boxOf({ node, index });
          return box && operation !== null ? { node, index, operation, label, box } : [];
        }),
    );
    // A wide cell has room for the tag. Any other has it on its lower edge.
    const fitsInside = (/** @type {number} */ width) => width >= 2 * TAG_WIDTH + 8;
    this.tags.update(
      keyed.filter(({ box }) => fitsInside(box.width) || box.height >= CELL_HEIGHT_MIN),
      ({ node, index }) => `${node} ${index}`,
      (tag, { operation, box: { x, y, width, height } }) => {
        const isInside = fitsInside(width);
        const at = isInside
          ? [x + width - TAG_WIDTH / 2 - 4, y + height / 2]
          : [x + width / 2, y + height - 5];
        drawTag(tag, operation, isInside ? Math.min(24, height - 4) : 14, width > TAG_WIDTH);
        set(tag.root, { transform: `translate(${at})` });
      },
    );
    const names = keyed.map(
      ({ node, label, operation }) => `${node} has ${label} with key ${keyOf(operation)}`,
    );
    set(this.root, { role: names.length > 0 ? "img" : "none", "aria-label": names.join("; ") });
  }
}

/** @param {Element} parent */
export function makeTag(parent) {
  const root = shape("g", {}, parent);
  return {
    root,
    box: shape("rect", { rx: 6 }, root),
    icon: makeIcon(root, "key"),
    code: shape("text", {}, root),
  };
}

/** Draw a key's tag around its origin. @param {ReturnType<typeof makeTag>} tag @param {number} operation @param {number} height @param {boolean} isWide */
export function drawTag({ root, box, icon, code }, operation, height, isWide = true) {
  const width = isWide && height > 14 ? TAG_WIDTH : 32;
  const size = width === TAG_WIDTH ? 18 : 12;
  set(root, { class: `key-tag key-${(operation % 3) + 1}` });
  set(box, { x: -width / 2, y: -height / 2, width, height });
  placeIcon(icon, (size - width) / 2 + 3, 0, size);
  write(code, keyOf(operation));
  set(code, { x: size / 2 + 1, y: 4, "font-size": size > 12 ? 13 : 11 });
}
