/** A real system's own view of its cluster, as a table. */
import { make, replaceKeepingFocus } from "../../core/dom.js";

/** Replace an element's children if the view has changed. @param {HTMLElement} host @param {StatusView} view */
export function drawStatusView(host, view) {
  const drawn = JSON.stringify(view);
  if (host.dataset.for !== drawn) replaceKeepingFocus(host, makeView(view));
  host.dataset.for = drawn;
}

/** Return whether a position is lower than another in its row. @param {string | number} cell @param {(string | number)[]} row */
const isBehind = (cell, row) => cell !== "" && row.some((other) => Number(other) > Number(cell));

/** @param {StatusView} view */
function makeView({ title, heads, rows, note = "" }) {
  const table = make(
    "table",
    { "aria-label": title },
    make("tr", ...heads.map((head) => make("th", { scope: "col" }, head))),
    ...rows.map(([name, ...cells]) =>
      make(
        "tr",
        make("th", { scope: "row" }, String(name)),
        ...cells.map((cell) =>
          make(
            "td",
            String(name).endsWith("_lsn") && isBehind(cell, cells)
              ? make("mark", String(cell))
              : String(cell),
          ),
        ),
      ),
    ),
  );
  return [make("h2", title), make("div", { tabIndex: 0, hidden: rows.length === 0 }, table), make("p", note)];
}
