/** A chart of curves over time. Its legend has each curve's value at the moment shown. */
import { make, setText } from "../../core/dom.js";
import { number, timestamp } from "../../core/phrases.js";
import { Chart, timeAxis } from "./chart.js";

/** @typedef {{ at_us: number, value: number | null }} Sample a value from `at_us` on; null leaves a gap */
/**
 * @typedef {object} Curve
 * @property {string} style a class with a colour and a dash
 * @property {Sample[]} samples
 * @property {(value: string) => string} says
 */
/** @typedef {{ title: string, curves: Curve[], format?: (value: number) => string, least?: number }} Curves the axis reaches at least `least` */

/** The stops of the arrow keys. */
const TARGET_COUNT = 60;
const NODE_STYLES = 5;

/** @param {Sample[]} samples @param {number} us */
const valueAt = (samples, us) => samples.findLast(({ at_us }) => at_us <= us)?.value ?? null;

/** Return a curve for each node that ever has a value. @param {string} title @param {Iterable<[string, Sample[]]>} byNode @returns {Curves} */
export const nodeCurves = (title, byNode) => ({
  title,
  curves: [...byNode]
    .filter(([, samples]) => samples.some(({ value }) => value !== null))
    .sort(([one], [other]) => one.localeCompare(other))
    .map(([node, samples]) => ({
      style: `node-${node.charCodeAt(0) % NODE_STYLES}`,
      samples,
      says: (value) => `${node}: ${value}`,
    })),
});

export class CurveFigure {
  /** @param {(atUs: number) => void} [seek] */
  constructor(seek) {
    this.chart = new Chart(seek);
    this.title = make("b");
    this.caption = make("figcaption", this.title);
    this.root = make("figure.curves", this.caption, this.chart.root);
  }

  /** @param {Curves} data @param {{ fromUs: number, untilUs: number, nowUs: number, shownUs?: number }} span the curves end at `nowUs` */
  draw({ title, curves, format = number, least = 4 }, { fromUs, untilUs, nowUs, shownUs = nowUs }) {
    const endUs = Math.min(nowUs, untilUs);
    const wordsAt = (/** @type {number} */ us) =>
      curves.map(({ samples, says }) => {
        const value = valueAt(samples, us);
        return says(value === null ? "–" : format(value));
      });
    const shown = curves.map(({ samples }) => [
      { at_us: fromUs, value: valueAt(samples, fromUs) },
      ...samples.filter(({ at_us }) => at_us > fromUs && at_us <= endUs),
      { at_us: endUs, value: null },
    ]);
    const highest = shown.flat().reduce((most, { value }) => Math.max(most, value ?? 0), 0);
    setText(this.title, title);
    const { caption } = this;
    while (caption.children.length > curves.length + 1) caption.lastChild?.remove();
    wordsAt(shownUs).forEach((words, place) => {
      const entry = caption.children[place + 1] ?? caption.appendChild(make("span"));
      entry.className = curves[place].style;
      setText(entry, words);
    });
    this.chart.draw({
      label: `${title}: at most ${format(highest)}`,
      x: timeAxis(fromUs, untilUs),
      y: { domain: [0, Math.max(least, 1.05 * highest)], format },
      paint(plot) {
        shown.forEach((samples, place) => plot.path(`curve ${curves[place].style}`, stepsOf(samples, plot)));
        if (shownUs < nowUs) plot.path("change", `M${plot.x(shownUs)},${plot.top}V${plot.bottom}`);
        return Array.from({ length: TARGET_COUNT + 1 }, (_, place) => {
          const x = Math.round(fromUs + ((endUs - fromUs) * place) / TARGET_COUNT);
          return { x, says: () => `${timestamp(x, 1)}: ${wordsAt(x).join(", ")}` };
        });
      },
    });
  }
}

/** Return a path on which each value lasts until the next. @param {Sample[]} samples @param {import("./chart.js").Plot} plot */
function stepsOf(samples, { x, y }) {
  let [d, isDrawing] = ["", false];
  for (const { at_us, value } of samples) {
    const at = x(at_us).toFixed(1);
    if (isDrawing) d += `H${at}`;
    if (value !== null) d += `${isDrawing ? "V" : `M${at},`}${y(value).toFixed(1)}`;
    isDrawing = value !== null;
  }
  return d;
}
