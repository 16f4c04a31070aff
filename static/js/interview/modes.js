/** The table of modes, at the end of an answer whose point a whiteboard can't make. */
import { request } from "../core/connection.js";
import { make } from "../core/dom.js";
import { ModeTable } from "../diagram/charts/mode-table.js";

/** Draw all its rows, with the advice in the clusters' place. @param {Element} host */
export async function drawModes(host) {
  try {
    const page = await (await request("compare/tables/textbook.json")).json();
    if ("error" in page) throw new Error(page.error.says);
    const table = { ...page.table, shows_advice: true };
    const view = new ModeTable(table, { redraw() {} });
    view.root.classList.add("only-advice");
    view.draw(table, {}, 0);
    host.replaceChildren(view.root, make("p.hint", page.scale));
  } catch {
    host.textContent = "Couldn’t load the table. Reload the page to try again.";
  }
}
