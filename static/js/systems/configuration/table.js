/** The table of faults. It fills row by row, and each result is a button that plays one of its tries. */
import { byId, make } from "../../core/dom.js";

const rows = /** @type {HTMLTableSectionElement} */ (byId("rows"));
/** Plays the table's first try. @type {(() => void) | null} */
let openFirst = null;

/** Show the faults without their results. @param {{ title: string }[]} faults */
export function clearTable(faults) {
  openFirst = null;
  const waiting = () => make("td", make("div.fault-cell", make("small", "Not tried yet")));
  rows.replaceChildren(
    ...faults.map(({ title }) => make("tr", make("th", { scope: "row" }, title), waiting(), waiting())),
  );
}

/**
 * Show a row's results. Unless a try is playing, play the table's first loss, or in the end its first try.
 * @param {number} number @param {FaultCell[]} cells @param {Setup} setup
 * @param {import("./player.js").Player} player @param {boolean} isLast
 */
export function fillRow(number, cells, setup, player, isLast) {
  cells.forEach(({ mood, says, detail, run }, column) => {
    // Only a row that the file puts beyond the simulator comes without a detail.
    const why = detail || (column === 0 ? setup.no_power_verdict : "");
    const words = [make("b", says), " ", make("small", why)];
    const cell = make(run ? "button" : "div", { className: "fault-cell", "data-mood": mood }, ...words);
    rows.rows[number].cells[column + 1].replaceChildren(cell);
    if (run === null) return;
    const title = `${setup.faults[number].title}: ${run.title}`;
    cell.addEventListener("click", () => player.choose(cell, title, run));
    if (!player.isOpen && column === 0 && mood === "bad") player.open(cell, title, run);
    openFirst ??= () => player.open(cell, title, run);
  });
  if (isLast && !player.isOpen) openFirst?.();
}
