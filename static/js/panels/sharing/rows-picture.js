/** Saves rows of what clients got as a PNG, whose size doesn't depend on the window's. */
import { make, saveFile } from "../../core/dom.js";
import { CostRows } from "../../diagram/charts/cost-rows.js";
import { set, shape } from "../../diagram/svg.js";
import { rasterize, standalone } from "./snapshot.js";

/** @param {Parameters<CostRows["draw"]>} drawn @param {[string, string]} caption */
export async function saveRows(drawn, caption) {
  const rows = new CostRows();
  const sheet = document.body.appendChild(make("div.rows-sheet", { inert: true }, rows.root));
  rows.draw(...drawn);
  // The charts learn their size at the end of the first frame.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const layer = shape("svg", { viewBox: `0 0 ${sheet.offsetWidth} ${sheet.offsetHeight}` }, sheet);
  const picture = standalone([/** @type {SVGSVGElement} */ (layer)], "What clients got", caption);
  for (const chart of rows.root.querySelectorAll("svg")) {
    const { x, y } = chart.getBoundingClientRect();
    const group = picture.appendChild(standalone([chart], "", caption).querySelectorAll("g")[0]);
    set(group, {
      transform: `translate(${x} ${y})`,
      "text-anchor": "middle",
      fill: getComputedStyle(chart).fill,
    });
  }
  for (const cell of rows.root.querySelectorAll("span, b, small")) {
    const [range, { color, fontSize, fontWeight, fontFamily }] = [new Range(), getComputedStyle(cell)];
    range.selectNodeContents(cell);
    const { x, y, height } = range.getBoundingClientRect();
    const font = { "font-size": parseFloat(fontSize), "font-weight": fontWeight, "font-family": fontFamily };
    shape("text", { x, y: y + 0.8 * height, fill: color, ...font }, picture).textContent = cell.textContent;
  }
  sheet.remove();
  saveFile("every-mode.png", await rasterize(picture));
}
