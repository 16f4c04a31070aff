// @ts-check
/** The chart that a step is about, such as `chart:load-writes`. It needs only the state, so a still has it too. */
import { make } from "../../core/dom.js";
import { samplesOf } from "../../core/traffic.js";
import { CHARTS, drawFigure, makeFigure } from "../../dock/load.js";

/** @param {string} name @returns {{ root: HTMLElement, draw(state: ClusterState): void } | null} */
export function chartOf(name) {
  const chart = CHARTS.find((each) => `load-${each.name}` === name);
  if (chart === undefined) return null;
  const figure = makeFigure(chart);
  /** @type {unknown} */
  let drawn;
  return {
    root: make("div", { className: "gauge load-grid" }, figure.root),
    draw(state) {
      if (state.traffic === drawn) return;
      drawn = state.traffic;
      drawFigure(figure, samplesOf(state), [0, 0]); // The legend takes its room first.
      drawFigure(figure, samplesOf(state), [figure.field.clientWidth, figure.field.clientHeight]);
    },
  };
}
