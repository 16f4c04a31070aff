/** Helpers for drawing with SVG: creating, updating and reusing elements, and fitting text. */
import { setText } from "../core/dom.js";

import { MONO, SANS } from "./fonts.js";
export { MONO, SANS, setText as write };

/** @typedef {{ width: number, height: number }} Extent */

/** @param {number} low @param {number} value @param {number} high */
export const clamp = (low, value, high) => Math.max(low, Math.min(high, value));

/** The least size of a text in large print, in a picture's units. `css/diagram/print.css` has it too. */
export const PRINT_SIZE = 12;
/** The least size of a text on a screen, in CSS pixels. */
const TEXT_MIN = 11;
/** The part of a shortened label that its key may take. */
const KEY_SHARE = 0.42;
/** A picture can be reduced this far while its small texts keep their size. Beyond it, their lines would touch. */
export const SCALE_MIN = 0.85;
/** The least size of a text in the picture that's being drawn: as it's set, and as the style sheet enlarges it. */
export const print = { leastSize: 0, legibleSize: 0 };

/** Draw a picture. Its small texts are set and measured larger, most of all in large print. @template T @param {boolean} isLarge @param {() => T} draw */
export function inPrint(isLarge, draw) {
  print.leastSize = print.legibleSize = isLarge ? PRINT_SIZE : TEXT_MIN;
  try {
    return draw();
  } finally {
    print.leastSize = print.legibleSize = 0;
  }
}

/** Keep the small texts of the picture that's being drawn from shrinking with it. @param {HTMLElement} host @param {number} scale */
export function keepLegible(host, scale) {
  const size = Math.ceil((10 * TEXT_MIN) / Math.max(scale, SCALE_MIN)) / 10;
  print.legibleSize = Math.max(print.leastSize, size);
  setLength(host, "--legible", Math.max(TEXT_MIN, size));
}

/** Tell the style sheets how low a box may be, for the whole picture and for its least part. @param {HTMLElement} host @param {number} whole @param {number} least both in the picture's units */
export function askForHeight(host, whole, least) {
  setLength(host, "--whole-height", Math.ceil(whole * SCALE_MIN));
  setLength(host, "--least-height", Math.ceil(least * SCALE_MIN));
}

/** @param {HTMLElement} element @param {string} name @param {number} pixels */
function setLength({ style }, name, pixels) {
  if (style.getPropertyValue(name) !== `${pixels}px`) style.setProperty(name, `${pixels}px`);
}

/** @param {string} attribute @param {string | number} value */
const printed = (attribute, value) =>
  attribute === "font-size" ? Math.max(print.leastSize, Number(value)) : value;

/** The most that a picture is enlarged: enough for a projector. */
const SCALE_MAX = 2.6;

/**
 * Return the CSS pixels per unit at which a picture fills its box. The picture is laid out for `box / scale`,
 * and that size becomes its `viewBox`: the style sheet stretches every picture over its `.diagram`.
 * @param {Extent} box in CSS pixels
 * @param {Extent} roomy the size at which the picture looks best; in a larger box, it's enlarged
 * @param {number} [leastHeight] the height of its most compact form; in a lower box, it's reduced
 */
export function scaleToFit(box, roomy, leastHeight = 0) {
  const enlarged = clamp(1, Math.min(box.width / roomy.width, box.height / roomy.height), SCALE_MAX);
  return Math.min(enlarged, box.height / leastHeight);
}

/**
 * Create an SVG element inside `parent`.
 * @param {string} name @param {Record<string, string | number>} [attributes] @param {Element} [parent]
 * @returns {SVGElement}
 */
export function shape(name, attributes = {}, parent) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const key in attributes) element.setAttribute(key, String(printed(key, attributes[key])));
  parent?.append(element);
  return /** @type {SVGElement} */ (element);
}

/**
 * Add an invisible, focusable shape over a figure, with an accessible name. The text drawn below is hidden
 * from screen readers, so that nothing is read twice.
 * @param {"circle" | "rect"} name @param {Element} root the figure to cover @param {string} kind
 */
export function makeGrip(name, root, kind) {
  for (const drawn of root.children) drawn.setAttribute("aria-hidden", "true");
  return shape(
    name,
    { class: "grip", tabindex: 0, role: "button", "aria-haspopup": "menu", "data-kind": kind },
    root,
  );
}

/** The attributes that `set` has given an element. Reading them back from the page is much slower. */
const GIVEN = Symbol("given");

/** Set only the attributes that differ: an unchanged picture costs no repaint. @param {Element & { [GIVEN]?: Record<string, string | number> }} element @param {Record<string, string | number>} attributes */
export function set(element, attributes) {
  const given = (element[GIVEN] ??= {});
  for (const key in attributes) {
    const value = printed(key, attributes[key]);
    if (given[key] !== value) element.setAttribute(key, String((given[key] = value)));
  }
}

/** @param {Element} element @param {boolean} isShown */
export function show(element, isShown) {
  if (isShown) element.removeAttribute("display");
  else if (element.getAttribute("display") !== "none") element.setAttribute("display", "none");
}

/** Measures text. Created on first use, so that modules can be tested without a page. @type {CanvasRenderingContext2D | null} */
let pen = null;
let penFont = "";
/** @type {Map<string, number>} */
const widths = new Map();

/** Return a text's width in pixels without touching the page's layout. @param {string} text @param {string} font as in CSS @returns {number} */
export function textWidth(text, font) {
  // Under load, every label is new. In a monospaced face, one measured letter is enough for them all.
  if (text.length > 1 && font.endsWith(MONO) && /^[ -~…]*$/.test(text))
    return text.length * textWidth("0", font);
  const key = print.legibleSize + font + text;
  let width = widths.get(key);
  if (width === undefined) {
    if (widths.size > 4000) widths.clear();
    pen ??= document.createElement("canvas").getContext("2d");
    font = asPrinted(font);
    if (pen && font !== penFont) Object.assign(pen, { font, textRendering: "geometricPrecision" });
    penFont = font;
    width = pen ? pen.measureText(text).width : text.length * 7;
    widths.set(key, width);
  }
  return width;
}

/** @param {string} font as in CSS */
const asPrinted = (font) =>
  font.replace(/[\d.]+(?=px)/, (size) => String(Math.max(print.legibleSize, Number(size))));

/** Shorten a text with `…` to fit. @param {string} text @param {number} room @param {string} font */
export function fit(text, room, font) {
  if (textWidth(text, font) <= room) return text;
  const letters = lettersOf(text);
  const cut = (/** @type {number} */ end) => shortened(letters, end, letters.length);
  // Letters are about equally wide, so start near the answer.
  let length = Math.max(1, Math.floor((letters.length * room) / textWidth(text, font)));
  while (length < letters.length && textWidth(cut(length + 1), font) <= room) length++;
  while (length > 1 && textWidth(cut(length), font) > room) length--;
  return cut(length);
}

/** Split a text where it may be cut: not inside an emoji, or before an accent. @param {string} text @returns {string[]} */
const lettersOf = (text) => text.match(/\p{RI}{2}|.(?:[\p{M}\p{EMod}]|\u200d.)*/gsu) ?? [];

/** Replace some letters with `…`, but keep the marks around right-to-left text. @param {string[]} letters @param {number} from @param {number} to */
const shortened = (letters, from, to) =>
  [
    ...letters.slice(0, from),
    "…",
    ...letters.slice(from).filter((letter, place) => from + place >= to || /[\u2068\u2069]/.test(letter)),
  ].join("");

/** Return the size at which an entry's label fits, or else the least that's legible. @param {string} label @param {number} room @param {number} sizeMax */
export const fitSize = (label, room, sizeMax) =>
  clamp(
    TEXT_MIN,
    Math.floor((sizeMax * room) / Math.max(1, textWidth(label, `${sizeMax}px ${MONO}`))),
    sizeMax,
  );

/** Shorten a text in the middle: keys and values differ most at their ends. @param {string} text @param {number} room @param {string} font */
function fitMiddle(text, room, font) {
  const letters = lettersOf(text);
  let short = text;
  // The dots take the room of a letter, so at least two have to go.
  for (let left = letters.length - 2; left > 0 && textWidth(short, font) > room + 0.01; left--)
    short = shortened(letters, Math.ceil(left / 2), letters.length - Math.floor(left / 2));
  return short;
}

/**
 * Shorten an entry's label, such as `cart=book`. It keeps its `=`. The key's share of the room doesn't depend on the
 * value, so that one key is always shortened in the same way.
 * @param {string} label @param {number} room @param {string} font
 */
export function fitLabel(label, room, font) {
  if (textWidth(label, font) <= room) return label;
  const [, key, value] = label.match(/^("(?:[^"\\]|\\.)*"|[^=]+)=(.*)$/su) ?? [];
  if (key === undefined) return fitMiddle(label, room, font);
  const short = fitMiddle(key, room * KEY_SHARE, font);
  const start =
    short !== key && textWidth(short, font) > room * KEY_SHARE
      ? `${shortened(lettersOf(key), 0, Infinity)}=`
      : `${short}=`;
  return start + fitMiddle(value, Math.max(room - textWidth(start, font), textWidth("00", font)), font);
}

/** Give a figure a tooltip with its whole text while it shows only a part. @param {Element} figure @param {string} shown @param {string} whole */
export function offerWhole(figure, shown, whole) {
  const title = figure.lastElementChild?.tagName === "title" ? figure.lastElementChild : null;
  if (shown === whole) title?.remove();
  else setText(title ?? shape("title", {}, figure), whole);
}

/**
 * Elements kept by key: existing ones are updated, new ones created, and removed ones kept for reuse.
 * @template F figure: whatever `make` returns, with its outermost element as `root`
 */
export class Keyed {
  /**
   * @param {() => F & { root: SVGElement }} make
   * @param {{ keepsSpares?: boolean }} [options] false for figures that a style looks for with `:has()`
   */
  constructor(make, { keepsSpares = true } = {}) {
    this.make = make;
    this.keepsSpares = keepsSpares;
    /** @type {Map<string, F & { root: SVGElement }>} */
    this.used = new Map();
    /** @type {(F & { root: SVGElement })[]} */
    this.spare = [];
  }

  /**
   * @template I
   * @param {Iterable<I>} items
   * @param {(item: I) => string} keyOf
   * @param {(figure: F & { root: SVGElement }, item: I, isNew: boolean) => void} draw
   * @param {(figure: F, item: I) => boolean} [isAlike] picks a spare figure that needs few changes
   */
  update(items, keyOf, draw, isAlike) {
    const wanted = new Map([...items].map((item) => [keyOf(item), item]));
    for (const [key, figure] of this.used) {
      if (wanted.has(key)) continue;
      this.used.delete(key);
      if (this.keepsSpares) this.spare.push(figure);
      else figure.root.remove();
    }
    for (const [key, item] of wanted) {
      let figure = this.used.get(key);
      const isNew = figure === undefined;
      if (figure === undefined) {
        // Figures that are still shown are reused first: that's cheaper than hiding one and showing another.
        const alike = isAlike ? this.spare.findLastIndex((spare) => isAlike(spare, item)) : -1;
        figure = this.spare.splice(alike, 1)[0] ?? this.make();
        this.used.set(key, figure);
        show(figure.root, true);
      }
      draw(figure, item, isNew);
    }
    for (const { root } of this.spare) show(root, false);
  }
}

/** Add the stripes of a paused node and of an entry that can't be read yet. @param {Element} svg */
export function addDefinitions(svg) {
  const definitions = shape("defs", {}, svg);
  const stripes = shape(
    "pattern",
    { id: "stripes", width: 8, height: 8, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    definitions,
  );
  shape("rect", { width: 3, height: 8, class: "stripe" }, stripes);
  const filled = /** @type {SVGElement} */ (definitions.appendChild(stripes.cloneNode(true)));
  filled.id = "subject-stripes";
  filled.prepend(shape("rect", { width: 8, height: 8, class: "subject-fill" }));
}
