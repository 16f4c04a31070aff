/** Turns the playground's timeline into the chart of what clients got, once there's traffic. The timeline's own slider lies over it. */
import { byId } from "../../core/dom.js";
import { allBins, isGuided } from "../../core/traffic.js";
import { Chart } from "../../diagram/charts/chart.js";
import { copyUs, costDrawing, tallestWaitUs, upToNow } from "../../diagram/charts/costs.js";

/** A run's first bars come in from the left, instead of racing across a growing axis. */
const SPAN_US_MIN = 10e6;
/** Leaves room for a wait's label above the tallest bars. */
const HEADROOM = 1.4;

export class Costs {
  #root = byId("costs");
  #slider = /** @type {HTMLInputElement} */ (byId("scrub"));
  #drawn = "";
  /** The last run that had traffic. Its chart is the result, so it stays when the traffic stops. */
  #trafficRun = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.chart = new Chart((atUs) => void page.jump(() => atUs), byId("scrub-line"));
    this.#root.append(this.chart.root);
  }

  /** The newest state decides, so neither the chart nor the bar's size changes in the past. */
  change() {
    const { store } = this.page;
    const { newest, nowUs, run, sequence, isPlaying } = store;
    const hasTraffic = Object.values(newest?.clients ?? {}).some(({ load }) => load.write || load.read);
    if (hasTraffic) this.#trafficRun = run;
    const isShown = this.#trafficRun === run || isGuided(newest);
    if (this.#root.hidden === isShown) {
      this.#root.hidden = !isShown;
      this.#root.closest(".bar")?.classList.toggle("charted", isShown);
      // The chart has the whole run, so the slider has to reach all of it.
      store.takesExcerpts = isShown;
      queueMicrotask(() => store.view(store.viewUs));
    }
    const offersModes = isShown && Boolean(newest?.costs?.has_modes);
    if (byId("every-mode").hidden === offersModes) byId("every-mode").hidden = !offersModes;
    // The slider moves five times a second in a live run, and the chart keeps in step with it.
    const { max, style } = this.#slider;
    const drawn = [isShown, run, max, isPlaying || sequence].join();
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    if (!isShown || !newest) return;
    const untilUs = Math.max(SPAN_US_MIN, Number(max));
    style.setProperty("--played", String(Number(max) / untilUs));
    const { costs, settings } = newest;
    this.chart.root.hidden = !costs;
    if (!costs) return;
    const topUs = HEADROOM * Math.max(copyUs(settings), tallestWaitUs(allBins(costs)));
    this.chart.draw(costDrawing(upToNow(costs, nowUs), 0, untilUs, { nowUs, topUs, isTimeline: true }));
  }
}
