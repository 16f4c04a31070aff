/** What clients got, below a lesson's or a slide's picture: the chart of its last stretch, and its last modes' figures side by side. */
import { make, setText } from "../../core/dom.js";
import { clamp } from "../svg.js";
import { Chart } from "./chart.js";
import { copyUs, costDrawing, FIGURES, periodsOf, shownFigures, tallestWaitUs } from "./costs.js";

/** The time axis grows and moves in steps, so that a mark holds still long enough to be read. */
const STEP_US = 5e6;
const SPAN_US = { least: 10e6, most: 90e6 };
const MODES_MAX = 3;

export class CostFigure {
  /** @type {CostsState | undefined} */
  #drawn;
  #untilUs = 0;

  constructor() {
    this.chart = new Chart();
    const cells = (/** @type {"th" | "td"} */ tag) => Array.from({ length: MODES_MAX }, () => make(tag));
    this.heads = cells("th");
    this.rows = FIGURES.map(() => cells("td"));
    this.lines = FIGURES.map(({ name, title }, place) =>
      make("tr", { "data-figure": name }, make("th", { scope: "row" }, title), ...this.rows[place]),
    );
    this.root = make(
      "div.cost-figure",
      this.chart.root,
      make("table", make("tr", make("td"), ...this.heads), ...this.lines),
    );
  }

  /** @param {ClusterState} state @param {number} nowUs */
  draw({ costs, settings }, nowUs) {
    const untilUs = Math.max(SPAN_US.least, Math.ceil(nowUs / STEP_US) * STEP_US);
    this.root.style.visibility = costs ? "" : "hidden";
    if (!costs || (costs === this.#drawn && untilUs === this.#untilUs)) return;
    [this.#drawn, this.#untilUs] = [costs, untilUs];
    const bins = Object.values(costs.bins).filter(({ at_us }) => at_us >= untilUs - SPAN_US.most);
    const firstUs = Math.floor((bins[0]?.at_us ?? 0) / STEP_US) * STEP_US;
    const fromUs = untilUs - clamp(SPAN_US.least, untilUs - firstUs, SPAN_US.most);
    const topUs = 1.2 * Math.max(copyUs(settings), tallestWaitUs(bins));
    this.chart.draw(costDrawing(costs, fromUs, untilUs, { nowUs, topUs }));
    const periods = periodsOf(costs).slice(-MODES_MAX);
    // The modes follow each other, so they haven't had the same faults.
    const figures = shownFigures(periods, true);
    FIGURES.forEach((figure, row) => (this.lines[row].hidden = !figures.includes(figure)));
    this.heads.forEach((head, column) => {
      const period = periods.at(column);
      setText(head, period?.mode ?? "");
      head.hidden = !period;
      FIGURES.forEach(({ text, tone }, row) => {
        const cell = this.rows[row][column];
        cell.hidden = !period;
        if (!period) return;
        setText(cell, text(period));
        cell.className = tone?.(period) ?? "";
      });
    });
  }
}
