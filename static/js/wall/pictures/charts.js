/** The chart that a step is about, such as `chart:behind` or `chart:load-writes`. */
import { samplesOf } from "../../core/traffic.js";
import { wordsOf } from "../../core/vocabulary.js";
import { CurveFigure, nodeCurves } from "../../diagram/charts/curves.js";
import { growingSpan, LOAD_CHARTS } from "../../diagram/charts/load.js";

const REDRAW_US = 100_000;

/** @param {string} name @param {SlideLag[]} [lag] */
export function chartOf(name, lag) {
  const isLag = lag !== undefined && (name === "behind" || name === "lag");
  if (!isLag && !(name in LOAD_CHARTS)) return null;
  const figure = new CurveFigure();
  figure.root.classList.add("gauge");
  /** @type {{ traffic?: unknown, timeUs: number }} */
  let drawn = { timeUs: -Infinity };
  return {
    root: figure.root,
    /** @param {ClusterState} state @param {number} timeUs */
    draw(state, timeUs) {
      if (state.traffic === drawn.traffic && Math.abs(timeUs - drawn.timeUs) < REDRAW_US) return;
      drawn = { traffic: state.traffic, timeUs };
      const samples = samplesOf(state);
      const curves = isLag ? lagCurves(lag, name === "behind", state) : LOAD_CHARTS[name](samples);
      figure.draw(curves, growingSpan((isLag ? lag : samples)[0]?.at_us ?? 0, timeUs));
    },
  };
}

/** @param {SlideLag[]} lag @param {boolean} isBehind true for writes not applied, false for entries not received @param {ClusterState} state */
function lagCurves(lag, isBehind, state) {
  const nodes = [...new Set(lag.flatMap(({ behind }) => Object.keys(behind)))];
  return nodeCurves(
    isBehind ? "Writes behind" : `Missing ${wordsOf(state).entries}`,
    nodes.map((node) => [
      node,
      lag.map(({ at_us, behind, missing }) => ({
        at_us,
        value: (isBehind ? behind : missing)[node] ?? null,
      })),
    ]),
  );
}
