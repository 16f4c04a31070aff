/** The Charts tab: what clients got, throughput and lag, on one time axis. A lesson's step picks its own charts. */
import { make, setText } from "../core/dom.js";
import { capital } from "../core/phrases.js";
import { programOf } from "../core/state.js";
import { perSecond, samplesOf } from "../core/traffic.js";
import { wordsOf } from "../core/vocabulary.js";
import { Chart } from "../diagram/charts/chart.js";
import { costDrawing, upToNow } from "../diagram/charts/costs.js";
import { CurveFigure, nodeCurves } from "../diagram/charts/curves.js";
import { curveOf, growingSpan, LOAD_CHARTS, throughput } from "../diagram/charts/load.js";

/** @import { Curves } from "../diagram/charts/curves.js" */

const REFRESH_MS = 250;
const SPANS_US = { "1 minute": 60e6, "10 seconds": 10e6, "1 second": 1e6, "Whole run": Infinity };
const LAGS = ["missing", "unapplied"];

export class ChartsTab {
  #atMs = -Infinity;
  #drawn = "";
  /** @type {Map<string, CurveFigure>} */
  #figures = new Map();
  /** The run whose past was last asked for, and whether that's over. */
  #past = { run: -1, isAnswered: false };

  /** @param {Page} page @param {import("./feed.js").Feed} feed @param {() => void} redraw */
  constructor(page, feed, redraw) {
    this.page = page;
    this.feed = feed;
    this.redraw = redraw;
    this.seek = (/** @type {number} */ atUs) => {
      if (!document.body.hasAttribute("data-plain")) void page.jump(() => atUs);
    };
    const options = Object.entries(SPANS_US).map(([text, us]) => make("option", { value: String(us) }, text));
    this.span = make("select", { "aria-label": "How much time the charts show" }, ...options);
    this.more = make("input", { type: "checkbox" });
    this.costs = new Chart(this.seek);
    this.costFigure = make(
      "figure.curves.costs",
      make("figcaption", make("b", "What clients got")),
      this.costs.root,
    );
    this.grid = make("div.chart-grid", this.costFigure);
    this.note = make("p.hint");
    const tools = make("div.dock-tools", this.span, make("label.dock-check", this.more, "More charts"));
    this.element = make("div.dock-tab.charts", tools, this.grid, this.note);
    tools.addEventListener("change", redraw);
    // A lesson's step may ask for another chart after its paused run was drawn.
    new MutationObserver(redraw).observe(document.body, { attributeFilter: ["data-charts"] });
  }

  /** @param {{ atMs: number }} moment */
  frame({ atMs }) {
    const { store, isPlaying } = this.page;
    const { newest, whole, shownUs } = store;
    const asked = document.body.dataset.charts;
    const gap = asked && !(asked in LOAD_CHARTS) ? this.#gapWords() : "";
    const drawn = [
      this.feed.version,
      store.sequence,
      shownUs,
      asked,
      this.span.value,
      this.more.checked,
      gap,
    ].join();
    if (!newest || !whole || drawn === this.#drawn || (isPlaying && atMs - this.#atMs < REFRESH_MS)) return;
    [this.#atMs, this.#drawn] = [atMs, drawn];
    const recent = samplesOf(asked ? whole : newest);
    const samples = [
      ...(asked ? [] : this.feed.series.traffic.filter(({ at_us }) => at_us < recent[0]?.at_us)),
      ...recent,
    ];
    const firstUs = asked && asked in LOAD_CHARTS ? (recent[0]?.at_us ?? 0) : store.earliestUs;
    const span = asked ? growingSpan(firstUs, shownUs) : this.#chosenSpan(newest);
    const charts = this.#curves(newest, samples, span.nowUs);
    const usual = this.more.checked ? Object.keys(charts) : ["throughput", "behind"];
    const names = (asked === "lag" ? LAGS : asked ? [asked] : usual).filter((name) => name in charts);
    setText(this.note, gap || (names.length > 0 ? "" : "Nothing has been measured yet."));
    for (const [name, { root }] of this.#figures) root.hidden = !names.includes(name);
    for (const name of names) this.#figure(name).draw(charts[name](), span);
    // The newest state may have dropped the marks of a moment long ago.
    const { costs } = Object.values(newest.costs?.bins ?? {})[0]?.at_us > span.untilUs ? whole : newest;
    this.costFigure.hidden = Boolean(asked) || !costs;
    if (costs && !asked)
      this.costs.draw(
        costDrawing(
          upToNow(costs, costs === newest.costs ? span.nowUs : shownUs),
          span.fromUs,
          span.untilUs,
          span,
        ),
      );
  }

  /** Return the span that ends with the last thing that happened or, if that leaves it out, lies around the moment shown. @param {ClusterState} state */
  #chosenSpan({ costs, clients }) {
    const { nowUs, shownUs, viewUs } = this.page.store;
    const spanUs = Number(this.span.value);
    const stepUs = Math.min(5e6, spanUs / 4);
    const isBusy = Object.values(clients).some(({ load }) => load.write || load.read);
    const lastUs = Math.max(
      this.feed.series.changedUs,
      Object.values(costs?.bins ?? {}).at(-1)?.at_us ?? 0,
      costs?.stops.at(-1)?.until_us ?? 0,
    );
    let endUs = isBusy ? nowUs : lastUs;
    if (viewUs !== null && (viewUs > endUs || viewUs < endUs - spanUs + stepUs))
      endUs = Math.min(nowUs, viewUs + spanUs / 2);
    const untilUs = (Math.floor(endUs / stepUs) + 1) * stepUs;
    return { fromUs: Math.max(0, untilUs - spanUs), untilUs, nowUs, shownUs };
  }

  /** Return the charts that this run has. @param {ClusterState} state @param {TrafficSample[]} samples @param {number} nowUs @returns {Record<string, () => Curves>} */
  #curves(state, samples, nowUs) {
    const { series } = this.feed;
    const entries = capital(wordsOf(state).entries);
    const lags = {
      behind: () => nodeCurves("Writes behind", series.behind),
      missing: () => nodeCurves(`${entries} not received`, series.lags),
      unapplied: () => nodeCurves(`${entries} not applied`, series.waiting),
    };
    const rate = (/** @type {"write" | "read"} */ kind, /** @type {string} */ style) =>
      curveOf(series.rates(kind, nowUs), style, `${kind}s`, ({ value }) => value);
    const light = () => ({
      title: "Throughput",
      format: perSecond,
      curves: [rate("write", "writes"), rate("read", "reads dotted")],
    });
    const loads = Object.entries(samples.length > 0 ? LOAD_CHARTS : {});
    return {
      throughput: samples.length > 0 ? () => throughput(samples) : light,
      ...(programOf(state) ? {} : lags),
      ...Object.fromEntries(loads.map(([name, chart]) => [name, () => chart(samples)])),
    };
  }

  /** @param {string} name */
  #figure(name) {
    let figure = this.#figures.get(name);
    if (figure === undefined) {
      this.#figures.set(name, (figure = new CurveFigure(this.seek)));
      this.grid.appendChild(figure.root).dataset.chart = name;
    }
    return figure;
  }

  /** Say why there's no curve, if the page has none of the run's past. An empty chart would look like no lag. */
  #gapWords() {
    const { lacksPast, run, steps, nowUs } = this.page.store;
    if (!lacksPast || steps.length > 0 || nowUs === 0) return "";
    if (this.#past.run !== run) {
      const past = { run, isAnswered: false };
      this.#past = past;
      void this.page.recall().then(() => {
        past.isAnswered = true;
        this.redraw();
      });
    }
    return this.#past.isAnswered ? "Couldn’t load the curve. Reload to try again." : "Loading the curve…";
  }
}
