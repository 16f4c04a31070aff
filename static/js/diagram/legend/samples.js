/**
 * Draws a sample of each mark for Help. A stage draws the states of a few short runs, and the first one that has a
 * mark gives its figure. `tests/page/test_samples.py` plays those runs.
 */
import { make } from "../../core/dom.js";
import { DEFAULT_LOOK } from "../look.js";
import { isDrawn } from "./marks.js";
import samples from "./samples.json" with { type: "json" };
import { Stage } from "../stage.js";
import { set, shape } from "../svg.js";

/** @typedef {{ look: Partial<import("../look.js").Look>, now_us: number, state: ClusterState }} Sample */

const SIZE = { width: 560, height: 560 };
/** A mark is shown with the whole figure that it's on. */
const FIGURES = ".cell, .node";
const MARGIN = 6;
/** A figure that's this many times as wide as high gets a line of its own. */
const WIDE_FROM = 3.5;

/** Return a picture of each mark, by its selector. @param {string[]} selectors */
export function drawSamples(selectors) {
  const host = make("div.diagram.offstage", { inert: true });
  const stage = new Stage(host);
  stage.close(); // It has one size, and draws only when it's told to.
  stage.resize(SIZE);
  document.body.append(host);
  /** @type {Map<string, HTMLElement>} */
  const pictures = new Map();
  for (const { look, now_us: timeUs, state } of /** @type {Sample[]} */ (/** @type {unknown} */ (samples))) {
    stage.set({ ...DEFAULT_LOOK, ...look });
    stage.draw({ state, timeUs });
    for (const selector of selectors) {
      const mark = !pictures.has(selector) && [...host.querySelectorAll(selector)].find(isDrawn);
      const others = selectors.filter((each) => each !== selector).join();
      if (mark) pictures.set(selector, pictureOf(host, partsOf(mark), others));
    }
  }
  host.remove();
  return pictures;
}

/** Return a mark's figure, with those that it makes no sense without. @param {Element} mark */
function partsOf(mark) {
  if (mark.matches(".link .box")) return [mark, ...(mark.parentElement?.querySelectorAll(".sign") ?? [])];
  const host = /** @type {Element} */ (mark.closest(".diagram"));
  // The last flow is that of the copies. A lane from the clients would be a sliver.
  if (mark.matches(".flow")) return [...host.querySelectorAll(".flow")].filter(isDrawn).slice(-1);
  const own = mark.getBoundingClientRect();
  const beneath = [...host.querySelectorAll(".node, .cell:not(.empty)")].filter((each) => {
    const { left, right, top, bottom } = each.getBoundingClientRect();
    return (
      left - MARGIN < own.right &&
      right + MARGIN > own.left &&
      top - MARGIN < own.bottom &&
      bottom + MARGIN > own.top
    );
  });
  return mark.matches(".ring, .watermark") ? [...beneath, mark] : [mark.closest(FIGURES) ?? mark];
}

/**
 * Copy some figures with the groups around them, which the style sheets rely on.
 * @param {HTMLElement} host @param {Element[]} parts @param {string} others the marks to leave off them
 */
function pictureOf(host, parts, others) {
  const picture = /** @type {HTMLElement} */ (host.cloneNode());
  picture.classList.replace("offstage", "sample"); // It stays inert: the words beside it say it all.
  const svg = shape("svg", {}, picture);
  for (const part of parts) {
    let copy = part.cloneNode(true);
    for (let group = part.parentElement; group?.matches("g"); group = group.parentElement)
      copy = group.cloneNode().appendChild(copy).parentNode ?? copy;
    svg.append(copy);
  }
  for (const other of svg.querySelectorAll(`:is(${FIGURES}) :is(${others})`)) other.remove();
  document.body.append(picture); // Only a picture that's in the page can be measured.
  const box = /** @type {SVGSVGElement} */ (svg).getBBox();
  const [width, height] = [box.width + 2 * MARGIN, box.height + 2 * MARGIN];
  set(svg, { viewBox: `${box.x - MARGIN} ${box.y - MARGIN} ${width} ${height}` });
  picture.style.maxWidth = `${Math.round(width * 1.2)}px`;
  picture.style.aspectRatio = `${width} / ${height}`;
  picture.classList.toggle("wide", width > WIDE_FROM * height && width > 100);
  picture.remove();
  return picture;
}
