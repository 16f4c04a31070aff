/** Saves rows of what clients got, or the table of modes, as a PNG whose size doesn't depend on the window's. */
import { make, saveFile } from "../../core/dom.js";
import { CostRows } from "../../diagram/charts/cost-rows.js";
import { ModeTable } from "../../diagram/charts/mode-table.js";
import { set, shape } from "../../diagram/svg.js";
import { rasterize, standalone } from "./snapshot.js";

/** @param {Parameters<CostRows["draw"]>} drawn @param {[string, string]} caption */
export async function saveRows(drawn, caption) {
  const rows = new CostRows();
  saveFile(
    "every-mode.png",
    await pictureOf(rows.root, () => rows.draw(...drawn), "What clients got", caption),
  );
}

/** @param {TableState} table @param {(view: ModeTable) => void} draw @param {[string, string]} caption */
export async function saveTable(table, draw, caption) {
  const view = new ModeTable(table, { redraw: () => draw(view) });
  const picture = await pictureOf(view.root, () => view.layOut(), "Sync or async?", caption);
  view.close();
  saveFile("sync-or-async.png", picture);
}

/**
 * Lay an element out of sight, and return its backgrounds, drawings and words as a PNG.
 * @param {HTMLElement} root @param {() => void} draw @param {string} title @param {[string, string]} caption
 */
async function pictureOf(root, draw, title, caption) {
  const sheet = document.body.appendChild(make("div.rows-sheet", { inert: true }, root));
  draw();
  // Drawings learn their size at the end of the first frame, and are painted in the second.
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const layer = shape("svg", { viewBox: `0 0 ${sheet.offsetWidth} ${sheet.offsetHeight}` }, sheet);
  const picture = standalone([/** @type {SVGSVGElement} */ (layer)], title, caption);
  for (const element of root.querySelectorAll(":not(svg *)")) {
    const [{ x, y, width, height }, style] = [element.getBoundingClientRect(), getComputedStyle(element)];
    if (height === 0 || style.visibility === "hidden") continue;
    if (element instanceof SVGSVGElement) {
      const group = picture.appendChild(standalone([element], "", caption).querySelectorAll("g")[0]);
      const transform = `translate(${x} ${y}) scale(${width / (element.viewBox.baseVal.width || width)})`;
      set(group, { transform, "text-anchor": style.textAnchor, fill: style.fill });
      continue;
    }
    const rx = parseFloat(style.borderRadius);
    shape("rect", { x, y, width, height, rx, fill: style.backgroundColor }, picture);
    if (style.borderTopStyle === "solid")
      shape("rect", { x, y, width, height: 1, fill: style.borderTopColor }, picture);
    const font = {
      "font-size": parseFloat(style.fontSize),
      "font-weight": style.fontWeight,
      "font-family": style.fontFamily,
    };
    for (const { box, words } of [...element.childNodes].flatMap(linesOf))
      shape(
        "text",
        { x: box.x, y: box.y + 0.8 * box.height, fill: style.color, ...font },
        picture,
      ).textContent = words;
  }
  sheet.remove();
  return rasterize(picture);
}

/** Return a text's lines, each with the box of its first word. @param {Node} node */
function linesOf(node) {
  /** @type {{ box: DOMRect, words: string }[]} */
  const lines = [];
  for (const { 0: word, index } of node instanceof Text ? node.data.matchAll(/\S+\s*/g) : []) {
    const [range, last] = [new Range(), lines.at(-1)];
    range.setStart(node, index);
    range.setEnd(node, index + 1);
    const box = range.getBoundingClientRect();
    if (last && Math.abs(last.box.y - box.y) < 2) last.words += word;
    else lines.push({ box, words: word });
  }
  return lines;
}
