/** The standard figures on Teach: their thumbnails, which are also the pictures to save. */
import { request } from "../core/connection.js";
import { make } from "../core/dom.js";
import { rowsPicture, tablePicture } from "../panels/sharing/rows-picture.js";
import { clusterName, rasterize, standalone } from "../panels/sharing/snapshot.js";
import { rowsOf } from "../wall/pictures/modes.js";
import { Picture } from "../wall/pictures/picture.js";
import { lanesOf, recordingOf, statesOf } from "../wall/pictures/recordings.js";

/** @type {Promise<Record<string, SlidePicture>> | undefined} */
let pictures;
/** @type {Map<Element, Promise<void>>} */
const drawings = new Map();

const sizes = new ResizeObserver((entries) => {
  for (const { target, contentRect } of entries)
    /** @type {HTMLElement} */ (target).style.setProperty("--shown-width", String(contentRect.width));
});

/** Draw a card's figure, unless that's been done. After a failure, the next call tries again. @param {Element} card */
function drawOnce(card) {
  const drawing = drawings.get(card) ?? draw(card);
  drawings.set(card, drawing);
  drawing.catch(() => {
    drawings.delete(card);
    pictures = undefined;
  });
  return drawing;
}

/** @param {Element} card */
async function draw(card) {
  const [frame, box] = [/** @type {HTMLElement} */ (card.querySelector(".thumbnail")), make("div")];
  pictures ??= request("teach/figures.json").then((/** @type {Response} */ response) => response.json());
  frame.replaceChildren(box);
  sizes.observe(frame);
  const picture = (await pictures)[card.id];
  frame.classList.toggle(
    "close-up",
    picture.focus === undefined && !["modes", "table"].includes(picture.kind),
  );
  await new Picture(box).show(picture, { still: true });
  frame.dataset.drawn = "";
}

/** Draw each thumbnail as it comes into view. @param {Iterable<Element>} cards */
export function drawThumbnails(cards) {
  const watcher = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) if (isIntersecting) void drawOnce(target);
  });
  for (const card of cards) watcher.observe(card);
}

/** Return a card's figure as a PNG. @param {Element} card */
export async function pictureOf(card) {
  await drawOnce(card).catch(() => {
    throw new Error("Couldn’t load this picture. Check your connection, and try again.");
  });
  const kind = card.querySelector("svg.space-time") ? ".space-time" : ":not(.overview)";
  const layers = /** @type {SVGSVGElement[]} */ ([...card.querySelectorAll(`.diagram > svg${kind}`)]);
  const title = card.querySelector("h3")?.textContent ?? "";
  const { kind: shown, table, recording: key } = /** @type {SlidePicture} */ ((await pictures)?.[card.id]);
  const recording = await recordingOf(key);
  if (shown === "modes") return rowsPicture(rowsOf(recording), [title, "Follow the Leader"]);
  if (table) {
    const lanes = lanesOf(recording)(Infinity);
    return tablePicture(table, (view) => view.draw(table, lanes, Infinity), [title, "Follow the Leader"]);
  }
  const origin = `${clusterName(statesOf(recording)(Infinity))} · Follow the Leader`;
  return rasterize(standalone(layers, title, [title, origin]));
}
