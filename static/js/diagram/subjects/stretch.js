/** A stretch of a log that's drawn as one box, with an icon and a few words. */
import { SANS, set, shape, textWidth, write } from "../svg.js";
import { placeIcon } from "./icons.js";

/** @import { Box } from "../layout/box.js" */
/** @import { LogDrawer } from "../diagram.js" */

/** Return the box around a log's cells from one index to another; null if none of them is drawn. @param {LogDrawer} logs @param {string} node @param {number} from @param {number} to @returns {Box | null} */
export function stretchOf(logs, node, from, to) {
  const boxes = (logs.indexes ?? []).flatMap((index) =>
    index >= from && index <= to ? (logs.boxOf({ node, index }) ?? []) : [],
  );
  const [first, last] = [boxes[0], boxes[boxes.length - 1]];
  return first
    ? { ...first, width: last.x + last.width - first.x, height: last.y + last.height - first.y }
    : null;
}

/** @template {Element} Icon @param {Element} layer @param {(root: Element) => Icon} makeIcon */
export function makeStretch(layer, makeIcon) {
  const root = shape("g", { role: "img" }, layer);
  return {
    root,
    box: shape("rect", { class: "box", rx: 6 }, root),
    icon: makeIcon(root),
    words: shape("text", {}, root),
  };
}

/**
 * @param {ReturnType<typeof makeStretch>} figure @param {Box} box @param {string} look
 * @param {string} node whose log it's in @param {string[]} texts the longest first; the first that fits is shown
 */
export function drawStretch({ root, box, icon, words }, { x, y, width, height }, look, node, texts) {
  const iconSize = Math.min(24, height - 4);
  const [text, size, wide] = texts
    .flatMap((each) => (height < 28 ? [12] : [14, 12]).map((px) => /** @type {const} */ ([each, px])))
    .map(([each, px]) => /** @type {const} */ ([each, px, textWidth(each, `600 ${px}px ${SANS}`) + 6]))
    .find(([, , needed]) => iconSize + needed + 8 <= width) ?? ["", 12, 0];
  const left = (width - iconSize - wide) / 2;
  set(root, {
    class: `stretch ${look}`,
    transform: `translate(${x},${y})`,
    "aria-label": `${node}’s log: ${texts[0]}`,
  });
  set(box, { width, height });
  placeIcon(icon, left + iconSize / 2, height / 2, iconSize);
  write(words, text);
  set(words, { x: left + iconSize + 6, y: height / 2 + size * 0.36, "font-size": size });
}
