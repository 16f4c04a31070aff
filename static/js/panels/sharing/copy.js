/** Copies a part of the page into an SVG: its drawings, and the boxes and words that the browser has laid out. */
import { set, shape } from "../../diagram/svg.js";
import { contentsOf } from "./snapshot.js";

/** How far below the top of a line's box its letters stand. */
const BASELINE_PART = 0.8;
const CLEAR = "rgba(0, 0, 0, 0)";

/** Wait for new drawings. They learn their size at the end of the first frame, and are painted in the second. */
export async function settled() {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

/** @param {HTMLElement} root @param {DOMRect} frame the part of the window that the copy shows */
export function copyOf(root, { x, y, width, height }) {
  const viewBox = `${x} ${y} ${width} ${height}`;
  const picture = shape("svg", { width, height, viewBox, "text-rendering": "geometricPrecision" });
  copyElement(root, picture, 1);
  return picture;
}

/** @param {Element} element @param {Element} parent @param {number} zoom how much its parent is enlarged */
function copyElement(element, parent, zoom) {
  const [box, style] = [element.getBoundingClientRect(), getComputedStyle(element)];
  const isHidden = style.display === "none" || style.visibility === "hidden" || style.opacity === "0";
  // A heading that only screen readers need has a box without height.
  const isClipped = style.overflow !== "visible" && box.height <= 2 * zoom;
  if (isHidden || isClipped || element.matches(".hidden, input")) return;
  const { x, y, width, height } = box;
  if (style.opacity !== "1") parent = shape("g", { opacity: style.opacity }, parent);
  if (element instanceof SVGSVGElement) {
    const viewBox = element.getAttribute("viewBox") ?? `0 0 ${width / zoom} ${height / zoom}`;
    const preserveAspectRatio = element.getAttribute("preserveAspectRatio") ?? "xMidYMid";
    const place = { x, y, width, height, viewBox, preserveAspectRatio, overflow: style.overflow };
    return void shape("svg", place, parent).append(contentsOf(element));
  }
  if (style.transform !== "none" || style.scale !== "none") zoom = width / parseFloat(style.width) || zoom;
  copyBox(box, style, parent, zoom);
  const lines = [];
  for (const child of element.childNodes) {
    if (child instanceof Element) copyElement(child, parent, zoom);
    for (const line of child instanceof Text ? linesOf(child) : []) {
      write(line.words, line.box.x, line.box, style, parent, zoom);
      lines.push(line.box);
    }
  }
  copyMarker(element, style, lines[0], parent, zoom);
}

/** @param {DOMRect} box @param {CSSStyleDeclaration} style @param {Element} parent @param {number} zoom */
function copyBox({ x, y, width, height }, style, parent, zoom) {
  const radius = parseFloat(style.borderRadius) * (style.borderRadius.endsWith("%") ? width / 100 : zoom);
  const rx = Math.min(radius || 0, width / 2, height / 2);
  if (style.backgroundColor !== CLEAR)
    shape("rect", { x, y, width, height, rx, fill: style.backgroundColor }, parent);
  const [top, right, bottom, left] = ["top", "right", "bottom", "left"].map((side) => ({
    size: zoom * parseFloat(style.getPropertyValue(`border-${side}-width`)),
    fill: style.getPropertyValue(`border-${side}-color`),
  }));
  if (
    top.size > 0 &&
    [right, bottom, left].every(({ size, fill }) => size === top.size && fill === top.fill)
  ) {
    const { size, fill } = top;
    const inner = { x: x + size / 2, y: y + size / 2, width: width - size, height: height - size, rx };
    return void shape("rect", { ...inner, fill: "none", stroke: fill, "stroke-width": size }, parent);
  }
  for (const side of [
    { x, y, width, height: top.size, fill: top.fill },
    { x, y: y + height - bottom.size, width, height: bottom.size, fill: bottom.fill },
    { x, y, width: left.size, height, fill: left.fill },
    { x: x + width - right.size, y, width: right.size, height, fill: right.fill },
  ])
    if (side.width > 0 && side.height > 0 && side.fill !== CLEAR) shape("rect", side, parent);
}

/**
 * Copy what a style sheet puts before an element's words: a list's bullet, a sign, or the line of a chart's key.
 * @param {Element} element @param {CSSStyleDeclaration} style @param {DOMRect | undefined} line its own first line
 * @param {Element} parent @param {number} zoom
 */
function copyMarker(element, style, line, parent, zoom) {
  if (style.display === "list-item" && style.listStyleType !== "none") {
    const range = new Range();
    range.selectNodeContents(document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode() ?? element);
    const [box, number] = [element.getBoundingClientRect(), numberOf(element)];
    const first = range.getClientRects()[0] ?? box;
    const isRtl = style.direction === "rtl";
    const text = write(number ? `${number}. ` : "• ", isRtl ? box.right : box.x, first, style, parent, zoom);
    return set(text, { "text-anchor": isRtl ? "start" : "end" });
  }
  const before = line && getComputedStyle(element, "::before");
  if (!line || !before?.content.startsWith('"')) return;
  const [sign, endX] = [before.content.split('"')[1], line.x - zoom * parseFloat(before.marginRight)];
  if (sign) return set(write(sign, endX, line, before, parent, zoom), { "text-anchor": "end" });
  const size = zoom * parseFloat(before.borderTopWidth);
  const d = `M${endX},${line.y + line.height / 2}h${-zoom * parseFloat(before.width)}`;
  const dashes = { dashed: 2 * size, dotted: size }[before.borderTopStyle] ?? "none";
  if (size > 0)
    shape(
      "path",
      { d, stroke: before.borderTopColor, "stroke-width": size, "stroke-dasharray": dashes },
      parent,
    );
}

/** Return the number of a list's item, or 0 if it has a bullet. @param {Element} item */
export function numberOf(item) {
  const list = item.parentElement;
  if (!(list instanceof HTMLOListElement)) return 0;
  return Number(item.getAttribute("value")) || list.start + [...list.children].indexOf(item);
}

/**
 * @param {string} words @param {number} x @param {DOMRect} line @param {CSSStyleDeclaration} style
 * @param {Element} parent @param {number} zoom
 */
function write(words, x, line, style, parent, zoom) {
  const text = shape("text", { x, y: line.y + BASELINE_PART * line.height, fill: style.color }, parent);
  set(text, {
    "font-size": zoom * parseFloat(style.fontSize),
    "font-weight": style.fontWeight,
    "font-style": style.fontStyle,
    "font-family": style.fontFamily,
    "letter-spacing": zoom * parseFloat(style.letterSpacing) || 0,
    "text-decoration": style.textDecorationLine,
  });
  text.style.whiteSpace = "pre";
  text.style.fontVariantNumeric = style.fontVariantNumeric;
  // Without these marks, a line's full stop, last space and Latin words would be on the wrong side.
  text.textContent = style.direction === "rtl" ? `\u202b${words}\u200f\u202c` : words;
  return text;
}

/** Return a text's lines as the browser has broken them, which may be inside a word. @param {Text} node */
function linesOf(node) {
  /** @type {{ box: DOMRect, words: string }[]} */
  const lines = [];
  const range = new Range();
  for (const { 0: letter, index = 0 } of node.data.matchAll(/.[\p{M}\u200d]*|\n/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const [box, last] = [[...range.getClientRects()].findLast(({ width }) => width > 0), lines.at(-1)];
    if (!box) continue; // It's white space that takes no room.
    const shown = letter === "\n" ? " " : letter;
    // A PDF has no tab stops, so the words after a tab need a place of their own.
    if (!last || last.words.endsWith("\t") || Math.abs(last.box.y - box.y) > box.height / 2)
      lines.push({ box, words: shown });
    else {
      last.words += shown;
      last.box.x = Math.min(last.box.x, box.x); // Some scripts run from right to left.
    }
  }
  return lines;
}
