/** The table of modes: three clusters side by side, above a row for each question. Its page, the wall and paper share it. */
import { make, makeButton } from "../../core/dom.js";
import { ofShard } from "../../core/state.js";
import { Stage } from "../stage.js";

/** The clusters differ in who has the write, so their pictures leave out the finer marks. */
const LOOK = {
  isCompact: true,
  isPlain: true,
  isBare: true,
  hides:
    "term bookkeeping commit replay idle-timers log-details statuses replies positions watermark tags".split(
      " ",
    ),
};
const SIGNS = { plain: "", good: "✓ ", bad: "✗ " };

/** The style sheet shows the one that fits. @param {string} long @param {string} short */
const inTwoLengths = (long, short) => [make("span.long", long), make("span.short", short)];

/** @typedef {{ redraw(): void, choose?(row: string): void, isLargePrint?: boolean }} Host `choose` makes each row's title a button */

export class ModeTable {
  /** @type {TableState} */
  #table;
  #stages;
  #rows;

  /** @param {TableState} table its columns and the titles of its rows stay as they are @param {Host} host */
  constructor(table, { redraw, choose, isLargePrint = false }) {
    this.#table = table;
    const clusters = table.columns.map(({ name, about, short_about, is_setting, advice }) => {
      const setting = make(is_setting ? "code" : "small", ...inTwoLengths(about, short_about));
      const box = make("div.diagram", { role: "group", "aria-label": `Diagram of ${name}` });
      const root = make("section", make("header", make("h2", name), setting), box, make("p.advice", advice));
      return { root, stage: new Stage(box, { ...LOOK, isLargePrint }, { paint: redraw }) };
    });
    this.#stages = clusters.map(({ stage }) => stage);
    this.#rows = table.rows.map(({ id, title, short_title }) => {
      const titles = inTwoLengths(title, short_title);
      const button =
        choose && makeButton("", () => choose(id), { className: "", ariaLabel: `Play: ${title}` });
      button?.append(...titles);
      const cells = table.columns.map(() => make("td"));
      return {
        root: make("tr", make("th", { scope: "row" }, ...(button ? [button] : titles)), ...cells),
        cells,
      };
    });
    const names = table.columns.map(({ name }) => make("th", { scope: "col" }, make("span", name)));
    const body = make("tbody", ...this.#rows.map(({ root }) => root));
    this.root = make(
      "div.mode-table",
      make("div.clusters", ...clusters.map(({ root }) => root)),
      make("table", make("thead", make("tr", make("td"), ...names)), body),
    );
    this.root.classList.toggle("tight", isLargePrint);
  }

  /** Fit the clusters to their boxes now. The stages would only notice in the next frame. */
  layOut() {
    for (const stage of this.#stages) stage.measure();
  }

  /**
   * Draw a moment of the present row. Each of its cells appears when its cluster stops.
   * @param {TableState} table @param {Record<string, ClusterState>} lanes @param {number} timeUs
   */
  draw(table, lanes, timeUs, isMoving = false) {
    this.#table = table;
    this.root.classList.toggle("with-advice", table.shows_advice);
    const present = table.rows.find(({ id }) => id === table.row);
    Object.values(lanes).forEach((state, place) => {
      const [stage, stopsUs] = [this.#stages[place], present?.cells[place]?.stops_us ?? Infinity];
      stage.host.classList.toggle("stopped", timeUs >= stopsUs);
      stage.draw({
        state: ofShard(state, 0),
        timeUs: Math.min(timeUs, stopsUs),
        isMoving: isMoving && timeUs < stopsUs,
      });
    });
    table.rows.forEach((row, place) => {
      const { root, cells } = this.#rows[place];
      root.ariaCurrent = row === present ? "true" : null;
      root.classList.toggle("played", row.cells.length > 0);
      cells.forEach((element, column) => {
        const cell = row.cells.at(column);
        const isToCome = row === present && timeUs < (cell?.stops_us ?? 0);
        this.#drawCell(element, isToCome ? undefined : cell, column === 0);
      });
    });
  }

  /** @param {HTMLElement} element @param {TableCell | undefined} cell @param {boolean} isFirst its row's first cell says what a time is */
  #drawCell(element, cell, isFirst) {
    const tone = cell?.tone ?? "open";
    if (element.dataset.tone === tone) return;
    element.dataset.tone = tone;
    if (cell === undefined)
      return element.replaceChildren(make("span", { role: "img", ariaLabel: "Not played yet" }, "?"));
    const parts = make("div", make("b", SIGNS[cell.tone] + cell.text));
    if (cell.note) parts.append(" ", make("small", ...inTwoLengths(cell.note, cell.short_note)));
    else if (isFirst && cell.wait_us !== null) parts.append(" ", make("small", "until the OK"));
    if (cell.wait_us !== null) {
      const [bar, share] = [make("i"), cell.wait_us / this.#table.longest_us];
      bar.style.setProperty("--share", String(Math.min(1, share)));
      bar.classList.toggle("off-scale", share > 1);
      parts.prepend(bar);
    }
    element.replaceChildren(parts);
  }

  close() {
    for (const stage of this.#stages) stage.close();
  }
}
