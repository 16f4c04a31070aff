/** What clients got in several runs: a row for each, on one scale, with its figures. */
import { make, setText } from "../../core/dom.js";
import { Chart, timeAxis } from "./chart.js";
import { costDrawing, FIGURES, shownFigures, tallestWaitUs, uncutUs } from "./costs.js";

/** @param {HTMLElement[]} cells */
const makeLine = (...cells) => make("div", { role: "row" }, ...cells);

export class CostRows {
  /** @type {{ root: HTMLElement, name: HTMLElement, about: HTMLElement, chart: Chart, cells: HTMLElement[] }[]} */
  rows = [];
  /** The rows share one time axis. Above them, it's there from the first row on, and takes no room from any. */
  #axis = new Chart();

  constructor() {
    const titles = ["Mode", "Writes over time", ...FIGURES.map(({ title }) => title)];
    const heads = titles.map((title) => make("span", { role: "columnheader" }, title));
    const head = makeLine(...heads);
    this.heads = heads.slice(2);
    const axis = make("div.time-axis", { "aria-hidden": "true" }, make("i"), make("div", this.#axis.root));
    this.root = make("div.cost-rows", { role: "table", "aria-label": "What clients got" }, head, axis);
  }

  #addRow() {
    const [name, about, chart] = [make("b"), make("small"), new Chart()];
    const cells = FIGURES.map((figure) => make("span", { role: "cell", "data-figure": figure.name }));
    const head = make("div", { role: "rowheader" }, name, about);
    const root = this.root.appendChild(makeLine(head, make("div", { role: "cell" }, chart.root), ...cells));
    this.rows.push({ root, name, about, chart, cells });
  }

  /**
   * @param {{ name: string, about: string, costs?: CostsState }[]} runs @param {number} fromUs @param {number} untilUs
   * @param {{ nowUs?: number, shown?: number }} [options] after `shown` rows, the others only have their names
   */
  draw(runs, fromUs, untilUs, { nowUs = untilUs, shown = runs.length } = {}) {
    for (const { root } of this.rows.splice(runs.length)) root.remove();
    while (this.rows.length < runs.length) this.#addRow();
    const topUs = Math.max(...runs.map(({ costs }) => tallestWaitUs(Object.values(costs?.bins ?? {}))));
    const leastStopUs = Math.min(...runs.map(({ costs }) => costs?.total.stopped_us ?? Infinity));
    const y = { domain: [0, 1], format: String, isHidden: true };
    const [x, cuts] = [timeAxis(fromUs, untilUs), runs[0]?.costs?.cuts ?? []];
    this.#axis.draw({ label: "", x: { ...x, format: (us) => x.format(uncutUs(cuts, us)) }, y, paint() {} });
    const figures = shownFigures(runs.flatMap(({ costs }) => costs?.total ?? []));
    FIGURES.forEach((figure, column) => {
      for (const cell of [this.heads[column], ...this.rows.map(({ cells }) => cells[column])])
        cell.hidden = !figures.includes(figure);
    });
    this.root.style.setProperty("--figures", String(figures.length));
    runs.forEach(({ name, about, costs }, place) => {
      const [row, total] = [this.rows[place], place < shown ? costs?.total : undefined];
      setText(row.name, name.replace("(min ", "(min\u00a0"));
      setText(row.about, about);
      row.chart.root.hidden = !total;
      const options = { nowUs, topUs, hasModes: false, hasAxis: false };
      if (costs) row.chart.draw(costDrawing(costs, fromUs, untilUs, options));
      const hasLongStop = total && total.stopped_us > leastStopUs + (costs?.longer_stop_us ?? Infinity);
      FIGURES.forEach(({ name, text, tone }, column) => {
        setText(row.cells[column], total ? text(total) : "");
        row.cells[column].className =
          name === "stopped" && hasLongStop ? "bad" : (total && tone?.(total)) || "";
      });
    });
  }
}
