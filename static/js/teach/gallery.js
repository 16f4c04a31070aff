/** The standard figures on Teach: their thumbnails, which are also the pictures to save. */
import { request } from "../core/connection.js";
import { make, saveFile } from "../core/dom.js";
import { saveRows, saveTable } from "../panels/sharing/rows-picture.js";
import { rasterize, standalone } from "../panels/sharing/snapshot.js";
import { rowsOf } from "../wall/pictures/modes.js";
import { Picture } from "../wall/pictures/picture.js";
import { lanesOf, recordingOf } from "../wall/pictures/recordings.js";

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

/** Download a card's figure as a PNG. @param {Element} card */
export async function savePicture(card) {
  await drawOnce(card);
  const kind = card.querySelector("svg.space-time") ? ".space-time" : ":not(.overview)";
  const layers = /** @type {SVGSVGElement[]} */ ([...card.querySelectorAll(`.diagram > svg${kind}`)]);
  const title = card.querySelector("h3")?.textContent ?? "";
  const shown = (await pictures)?.[card.id];
  if (shown?.kind === "modes")
    return saveRows(rowsOf(await recordingOf(shown.recording)), [title, "Follow the Leader"]);
  if (shown?.table) {
    const { table } = shown;
    const lanes = lanesOf(await recordingOf(shown.recording))(Infinity);
    return saveTable(table, (view) => view.draw(table, lanes, Infinity), [title, "Follow the Leader"]);
  }
  const picture = standalone(layers, title, [title, "Follow the Leader"]);
  saveFile(`${card.id.replace("standard-", "")}.png`, await rasterize(picture));
}
