/** Draws the chart of recent requests below the picture of a lesson or a slide. */
import { make } from "../../core/dom.js";
import { clamp } from "../svg.js";
import { Chart } from "./chart.js";
import { copyUs, costDrawing, tallestWaitUs } from "./costs.js";

/** The time axis grows and moves in steps, so that a mark holds still long enough to be read. */
const STEP_US = 5e6;
const SPAN_US = { least: 10e6, most: 90e6 };

export class CostFigure {
  /** @type {CostsState | undefined} */
  #drawn;
  #untilUs = 0;
  chart = new Chart();
  root = make("div.cost-figure", this.chart.root);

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
  }
}
