/** A case's two charts, both on a log scale: how long a request takes, and how long an outage lasts. */
import { duration } from "../../core/phrases.js";
import { Chart } from "../../diagram/charts/chart.js";

/** @import { Plot } from "../../diagram/charts/chart.js" */

/** @typedef {{ value: number, text: string }} Marker a time in microseconds, with its label */

const [MS, SECOND, MINUTE, HOUR] = [1e3, 1e6, 60e6, 3600e6];
/** The histogram's bars for each factor of ten. */
const BARS_PER_DECADE = 24;
const OUTAGE_TICKS = new Map([
  [SECOND, "1 s"],
  [10 * SECOND, "10 s"],
  [MINUTE, "1 min"],
  [10 * MINUTE, "10 min"],
  [HOUR, "1 h"],
]);

/** @param {string} name its class @param {string} label @param {number[]} ticks @param {number} untilUs @param {(plot: Plot) => void} paint */
function logChart(name, label, ticks, untilUs, paint) {
  const chart = new Chart();
  chart.root.classList.add("log-chart", name);
  chart.draw({
    label,
    x: {
      domain: [ticks[0], untilUs],
      ticks,
      isLog: true,
      format: (us) => OUTAGE_TICKS.get(us) ?? duration(us),
    },
    y: { domain: [0, 1], format: String, isHidden: true },
    room: { left: 0.1, below: 0.3 },
    paint(plot) {
      plot.path(
        "axis",
        `M${plot.left},${plot.bottom}H${plot.right}${ticks.map((us) => `M${plot.x(us)},${plot.bottom}v4`).join("")}`,
      );
      paint(plot);
    },
  });
  return chart.root;
}

/** Draw a line with its label at the top, on the side that has room. @param {Plot} plot @param {string} kind @param {Marker} marker @param {number} row */
function mark(plot, kind, { value, text }, row) {
  const [x, y] = [plot.x(Math.max(1, value)), plot.top + 1.4 * row * plot.em];
  const side = x > 0.58 * plot.width ? -1 : 1;
  plot.path(`marker ${kind}`, `M${x},${y - plot.em / 2}V${plot.bottom}`);
  plot.label(`marker ${kind}`, [text], x + 7 * side, y, side);
}

/**
 * Return the chart of a request's time, from 1 ms to 1 s, or further if something lies outside that.
 * @param {{ limit?: Marker | null, measured?: Marker | null, guess: Marker | null }} markers
 * @param {number[][]} [histogram] pairs of a time and a count
 */
export function latencyChart({ limit, measured, guess }, histogram = []) {
  const markers = [measured, guess, limit].flatMap((marker) => marker ?? []);
  const powers = markers.map(({ value }) => Math.log10(Math.max(value, 10)));
  const [first, last] = [Math.floor(Math.min(3, ...powers)), Math.ceil(Math.max(6, ...powers))];
  const label = ["Time on a log scale", ...markers.map(({ text }) => text)].join(". ");
  const ticks = Array.from({ length: last - first + 1 }, (_, step) => 10 ** (first + step));
  /** @type {Map<number, number>} */
  const bars = new Map();
  // The measured time is the edge of a bar, so that no request seems to be on its wrong side.
  const edgeUs = Math.max(1, measured?.value ?? MS);
  for (const [us, count] of histogram) {
    const bar = Math.ceil(BARS_PER_DECADE * Math.log10(Math.max(1, us) / edgeUs));
    bars.set(bar, (bars.get(bar) ?? 0) + count);
  }
  const most = Math.max(...bars.values());
  const endOf = (/** @type {number} */ bar) => edgeUs * 10 ** (bar / BARS_PER_DECADE);
  return logChart("of-requests", label, ticks, 10 ** last, (plot) => {
    for (const [bar, count] of bars) {
      const [x, height] = [plot.x(endOf(bar - 0.9)), Math.max(1, (4.4 * plot.em * count) / most)];
      plot.rect("waits", x, plot.bottom - height, Math.max(2, plot.x(endOf(bar)) - x), height);
    }
    Object.entries({ limit, measured, guess }).forEach(
      ([kind, marker], row) => marker && mark(plot, kind, marker, row),
    );
  });
}

/** Return the chart of an outage, from 1 s to 4 h. @param {Marker} outage @param {boolean} isTooLong @param {Marker | null} limit */
export function outageChart(outage, isTooLong, limit) {
  const label = limit ? `${outage.text}. ${limit.text}` : outage.text;
  return logChart(limit ? "with-limit" : "of-outage", label, [...OUTAGE_TICKS.keys()], 4 * HOUR, (plot) => {
    plot.label("tick", [outage.text], 0, plot.top, 1);
    if (outage.value > 0)
      plot.rect(
        isTooLong ? "lost" : "stop",
        plot.left,
        plot.bottom - 16,
        Math.max(2, plot.x(outage.value) - plot.left),
        12,
      );
    if (limit) mark(plot, "limit", limit, 1);
  });
}
