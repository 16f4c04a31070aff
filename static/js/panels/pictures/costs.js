/** Turns the playground's timeline into the chart of what clients got, while there's traffic. The timeline's own slider lies over it. */
import { byId } from "../../core/dom.js";
import { isGuided } from "../../core/traffic.js";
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

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.chart = new Chart((atUs) => void this.#goTo(atUs), byId("scrub-line"));
    this.#root.append(this.chart.root);
  }

  /** The newest state decides, so neither the chart nor the bar's size changes in the past. */
  change() {
    const { newest, nowUs, run, sequence, isPlaying } = this.page.store;
    const hasTraffic = Object.values(newest?.clients ?? {}).some(({ load }) => load.write || load.read);
    const isShown = hasTraffic || isGuided(newest);
    if (this.#root.hidden === isShown) {
      this.#root.hidden = !isShown;
      this.#root.closest(".bar")?.classList.toggle("charted", isShown);
    }
    const offersModes = isShown && Boolean(newest?.costs?.has_modes);
    if (byId("every-mode").hidden === offersModes) byId("every-mode").hidden = !offersModes;
    // The slider moves five times a second in a live run, and the chart keeps in step with it.
    const { min, max, style } = this.#slider;
    const drawn = [isShown, run, min, max, isPlaying || sequence].join();
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    if (!isShown || !newest) return;
    const untilUs = Math.max(SPAN_US_MIN, Number(max));
    style.setProperty("--from", String(Number(min) / untilUs));
    style.setProperty("--until", String(Number(max) / untilUs));
    const { costs, settings } = newest;
    this.chart.root.hidden = !costs;
    if (!costs) return;
    const bins = [costs.merged?.bins ?? {}, costs.bins].flatMap((each) => Object.values(each));
    const topUs = HEADROOM * Math.max(copyUs(settings), tallestWaitUs(bins));
    this.chart.draw(costDrawing(upToNow(costs, nowUs), 0, untilUs, { nowUs, topUs, isTimeline: true }));
  }

  /** @param {number} atUs */
  async #goTo(atUs) {
    await this.page.jump(() => atUs);
  }
}
