/** Draws the requests that were offered against those that were served, and beside them the queue between the two. */
import { make, setText } from "../../core/dom.js";
import { number } from "../../core/phrases.js";
import { perSecond } from "../../core/traffic.js";
import { CurveFigure } from "../charts/curves.js";
import { curveOf, growingSpan } from "../charts/load.js";

/** The charts follow the clock too, because a sample can arrive before the page has reached its time. */
const REDRAW_US = 100_000;

/** @param {HTMLElement} host */
export function loadCharts(host) {
  const [rates, queue] = [new CurveFigure(), new CurveFigure()];
  const root = make("div.gauge.load-gauge", rates.root, queue.root);
  host.after(root);
  /** @type {{ points?: unknown, period?: number }} */
  let drawn = {};
  const drawBoth = (/** @type {ClusterState} */ { gauges }, /** @type {number} */ timeUs) => {
    const served = servedWords(gauges?.answered, timeUs);
    const period = Math.floor(timeUs / REDRAW_US);
    if (gauges?.load === drawn.points && period === drawn.period)
      return setText(root.querySelector("span.served"), served);
    drawn = { points: gauges?.load, period };
    const points = gauges?.load ?? [];
    const span = growingSpan(points[0]?.at_us ?? timeUs, timeUs);
    const curves = [
      { ...curveOf(points, "sent", "", ({ offered }) => offered), says: () => "sent" },
      curveOf(points, "served", "served", (each) => each.served),
    ];
    rates.draw({ title: "Requests", curves, format: perSecond }, span);
    setText(root.querySelector("span.served"), served);
    // The picture above has the newest figures.
    const waiting = { ...curveOf(points, "failing", "", ({ queued }) => queued), says: () => "waiting" };
    queue.draw({ title: "Queue", curves: [waiting] }, span);
  };
  return { root, draw: drawBoth, drawShards: drawBoth }; // The load is the whole cluster's.
}

/**
 * Return the rate since the load last changed, as `throughput` measures it: the newest sample would differ from
 * the number in the text.
 * @param {AnsweredState | undefined} answered @param {number} timeUs
 */
function servedWords(answered, timeUs) {
  const { since_us = timeUs, reads = 0, writes = 0 } = answered ?? {};
  const seconds = (timeUs - since_us) / 1e6;
  if (seconds <= 0 || reads + writes === 0) return "served";
  const rate = (/** @type {number} */ count) => number(count / seconds);
  const kinds = reads > 0 && writes > 0 ? ` (${rate(reads)} reads, ${rate(writes)} writes)` : "";
  return `served: ${rate(reads + writes)}/s${kinds} over ${number(seconds, 2)} s`;
}
