/** Saves rows of what clients got, or the table of modes, as a PNG whose size doesn't depend on the window's. */
import { make, saveFile } from "../../core/dom.js";
import { CostRows } from "../../diagram/charts/cost-rows.js";
import { ModeTable } from "../../diagram/charts/mode-table.js";
import { shape } from "../../diagram/svg.js";
import { copyOf, settled } from "./copy.js";
import { rasterize, standalone } from "./snapshot.js";

/** @param {Parameters<CostRows["draw"]>} drawn @param {[string, string]} caption */
export function rowsPicture(drawn, caption) {
  const rows = new CostRows();
  return pictureOf(rows.root, () => rows.draw(...drawn), "What clients got", caption);
}

/** @param {TableState} table @param {(view: ModeTable) => void} draw @param {[string, string]} caption */
export async function tablePicture(table, draw, caption) {
  const view = new ModeTable(table, { redraw: () => draw(view) });
  const picture = await pictureOf(view.root, () => view.layOut(), "Sync or async?", caption);
  view.close();
  return picture;
}

/** @param {Parameters<typeof rowsPicture>} shown */
export const saveRows = async (...shown) => saveFile("every-mode.png", await rowsPicture(...shown));

/** @param {Parameters<typeof tablePicture>} shown */
export const saveTable = async (...shown) => saveFile("sync-or-async.png", await tablePicture(...shown));

/**
 * Lay an element out of sight, and return its backgrounds, drawings and words as a PNG.
 * @param {HTMLElement} root @param {() => void} draw @param {string} title @param {[string, string]} caption
 */
async function pictureOf(root, draw, title, caption) {
  const sheet = document.body.appendChild(make("div.rows-sheet", { inert: true, "data-exported": "" }, root));
  draw();
  await settled();
  const layer = shape("svg", { viewBox: `0 0 ${sheet.offsetWidth} ${sheet.offsetHeight}` }, sheet);
  const picture = standalone([/** @type {SVGSVGElement} */ (layer)], title, caption);
  picture.append(...copyOf(root, sheet.getBoundingClientRect()).children);
  sheet.remove();
  return rasterize(picture);
}
