/** Reads the words of the slide on the hidden wall as paragraphs, each block with its role, place and size. */
import { numberOf } from "../panels/sharing/copy.js";
import { printable } from "../panels/sharing/snapshot.js";

/** @typedef {{ text: string, sizePx: number, isBold: boolean, isItalic: boolean, isCode: boolean, colour?: string }} TextRun */
/**
 * @typedef {object} Paragraph
 * @property {TextRun[]} runs
 * @property {boolean} isRtl true if it runs from right to left
 * @property {number} level how many lists it's in
 * @property {number | null} number that of its item, or 0 for a bullet; null if it doesn't begin an item
 * @property {number} gapPx the space above it
 * @property {number} leading its lines' height, as a multiple of its type's
 */
/** @typedef {{ box: DOMRect, paragraphs: Paragraph[], align?: string, fill?: { color: string } }} TableCell */
/**
 * @typedef {object} PageText
 * @property {"premise" | "kicker" | "title" | "text" | "option" | "table"} role
 * @property {DOMRect} box
 * @property {Paragraph[]} paragraphs
 * @property {string} [mark] how an option is marked, such as `right`
 * @property {TableCell[][]} [rows]
 */

/** @param {import("./hidden-wall.js").HiddenWall} wall @returns {PageText[]} */
export function textsOf(wall) {
  /** @type {PageText[]} */
  const texts = [];
  for (const role of /** @type {const} */ (["premise", "kicker", "title"]))
    for (const each of wall.all(`.wall-${role}`)) texts.push({ role, ...blockOf([each]) });
  for (const text of wall.all(".wall-text")) {
    // A table can't stand in a text box, so it divides the text.
    /** @type {Node[]} */
    let nodes = [];
    for (const node of [...text.childNodes, null]) {
      if (node && !(node instanceof HTMLTableElement)) {
        nodes.push(node);
        continue;
      }
      if (nodes.some((each) => each.textContent?.trim()))
        texts.push({ role: "text", ...blockOf(nodes, text) });
      nodes = [];
      const rows = [...(node?.rows ?? [])].map(({ cells }) => [...cells].map(cellOf).sort(byLeft));
      if (node) texts.push({ role: "table", box: node.getBoundingClientRect(), paragraphs: [], rows });
    }
  }
  for (const item of wall.all(".wall-options li")) {
    const [number, text, place] = item.children;
    const { paragraphs } = blockOf([text]);
    const plain = { ...runOf(text, ""), isBold: true };
    paragraphs[0]?.runs.unshift({ ...plain, text: `${number.textContent}\t` });
    if (place.textContent) paragraphs.at(-1)?.runs.push({ ...plain, text: ` (${place.textContent})` });
    texts.push({ role: "option", box: item.getBoundingClientRect(), paragraphs, mark: item.dataset.mark });
  }
  texts.push(...wall.all(".mode-table").map(modeTableOf));
  return texts.filter(({ paragraphs, rows }) => rows || paragraphs.length > 0);
}

/** Return the table of modes. Its second row has the advice, or room for the clusters' picture. @param {HTMLElement} root @returns {PageText} */
function modeTableOf(root) {
  const cellsOf = (/** @type {string} */ selector) => [...root.querySelectorAll(selector)].map(cellOf);
  const body = [...root.querySelectorAll("tbody tr")].map(({ children }) => [...children].map(cellOf));
  const [box, room] = [root.getBoundingClientRect(), clustersBox(root)];
  /** @param {TableCell[]} cells @param {number} height */
  const rowOf = (cells, height) =>
    body[0].map(({ box: { x, width } }, column) => ({
      box: new DOMRect(x, 0, width, height),
      paragraphs: column > 0 ? (cells[column - 1]?.paragraphs ?? []) : [],
    }));
  const head = [
    rowOf(cellsOf("header"), room.y - box.y),
    rowOf(cellsOf(".with-advice .advice"), room.height),
  ];
  return { role: "table", box, paragraphs: [], rows: [...head, ...body] };
}

/** Return the part of the table of modes between its headings and its rows. @param {Element} root */
export function clustersBox(root) {
  const [first, header, body] = ["section", "header", "tbody"].map((name) =>
    /** @type {Element} */ (root.querySelector(name)).getBoundingClientRect(),
  );
  return new DOMRect(first.x, header.bottom, body.right - first.x, body.y - header.bottom);
}

/** @param {TableCell} one @param {TableCell} other */
const byLeft = (one, other) => one.box.x - other.box.x;

/** @param {Element} element @returns {TableCell} */
function cellOf(element) {
  const { textAlign, direction, backgroundColor } = getComputedStyle(element);
  const fill = backgroundColor.startsWith("rgb(") ? { color: hexOf(backgroundColor) } : undefined;
  const start = direction === "rtl" ? "right" : "left"; // PowerPoint only knows sides.
  return { ...blockOf([element]), align: textAlign === "start" ? start : textAlign, fill };
}

/** @param {string} colour such as `rgb(0, 128, 255)` */
const hexOf = (colour) =>
  (colour.match(/\d+/g) ?? []).map((channel) => Number(channel).toString(16).padStart(2, "0")).join("");

/** @param {Element} element @param {string} text @returns {TextRun} */
function runOf(element, text) {
  const { fontSize, fontWeight, fontStyle, fontFamily, color } = getComputedStyle(element);
  // The wall enlarges a picture, and the words in it.
  const picture = /** @type {HTMLElement | null} */ (element.closest(".picture"));
  const zoom = picture ? picture.getBoundingClientRect().width / picture.offsetWidth : 1;
  return {
    text: printable(text),
    sizePx: Math.floor(zoom * parseFloat(fontSize)),
    colour: picture ? hexOf(color) : undefined,
    isBold: Number(fontWeight) >= 600,
    isItalic: fontStyle === "italic",
    isCode: fontFamily.includes("monospace"),
  };
}

/** @param {Node[]} nodes neighbours @param {Element} [column] the element whose width they may fill */
function blockOf(nodes, column) {
  /** @type {Paragraph[]} */
  const paragraphs = [];
  /** The paragraph that the next words continue, and the space that the next new one gets. */
  let [open, gapPx] = [/** @type {Paragraph | null} */ (null), 0];
  /** @type {Set<Element | null>} */
  const begun = new Set([null]);
  /** @param {Element} parent @param {string} text */
  const add = (parent, text) => {
    if (!open) {
      const item = parent.closest(".wall-text li");
      const style = getComputedStyle(parent.closest("p, li, h2, h3, pre, div, [dir]") ?? parent);
      let level = 0;
      for (let each = item; each; each = each.parentElement?.closest("li") ?? null) level += 1;
      const number = item && !begun.has(item) ? numberOf(item) : null;
      const leading = parseFloat(style.lineHeight) / parseFloat(style.fontSize);
      open = { runs: [], isRtl: style.direction === "rtl", level, number, gapPx, leading };
      paragraphs.push(open);
      begun.add(item);
      gapPx = 0;
    }
    open.runs.push(runOf(parent, text));
  };
  /** @param {Node} node */
  const visit = (node) => {
    const parent = /** @type {Element} */ (node.parentElement);
    if (node instanceof Element) {
      if (getComputedStyle(node).display === "none") return;
      const isBlock = node.matches("p, li, h2, h3, pre, br, blockquote, ul, ol, tr");
      if (isBlock) [open, gapPx] = [null, Math.max(gapPx, parseFloat(getComputedStyle(node).marginTop))];
      node.childNodes.forEach(visit);
      if (isBlock) open = null;
    } else if (parent.closest("pre")) {
      for (const line of String(node.textContent).replace(/\n$/, "").split("\n")) {
        add(parent, line || " ");
        open = null;
      }
    } else if (open || node.textContent?.trim())
      add(parent, String(node.textContent).replace(/[ \t\r\n]+/g, " "));
  };
  nodes.forEach(visit);
  if (!column) return { box: /** @type {Element} */ (nodes[0]).getBoundingClientRect(), paragraphs };
  const range = new Range();
  range.setStartBefore(nodes[0]);
  range.setEndAfter(nodes[nodes.length - 1]);
  const [{ x, width }, { y, height }] = [column.getBoundingClientRect(), range.getBoundingClientRect()];
  return { box: new DOMRect(x, y, width, height), paragraphs };
}
