/**
 * The load tab: throughput, waiting times and staleness over the last 30 s. It draws the server's samples, so
 * it costs the same at any rate. The tables have the newest of these numbers.
 */
import { shape } from "../diagram/svg.js";
import { make, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { KINDS, perSecond, roughly, samplesOf, stalenessWords } from "../core/traffic.js";
import { axisOf } from "./charts.js";
import { ticks } from "./view.js";

/**
 * @typedef {object} Chart
 * @property {string} name as in a lesson's `chart:load-writes`
 * @property {string} title
 * @property {(sample: TrafficSample, isPlain: boolean) => string[][]} says the legend: a class and words for each part
 * @property {(plot: Plot) => void} draw
 */

const SAMPLE_US = 500_000;
/** A young run fills at least this much of the time axis. */
const SPAN_MIN_US = 10_000_000;
/** From a band's lower edge to its upper one. */
const BAND_FACTOR = 10 ** 0.2;
const SHADES = 8;
/** The font size that the measures below are for. Where a page has larger text, everything grows. */
const FONT_SIZE = 12;
const MARGIN = { left: 52, right: 10, top: 16, bottom: 18 };

/** The drawing of one chart. */
class Plot {
  /** Return the height of a value. @type {(value: number) => number} */
  y = () => 0;

  /** @param {SVGElement} svg @param {TrafficSample[]} samples @param {number} width @param {number} height */
  constructor(svg, samples, width, height) {
    this.svg = svg;
    this.samples = samples;
    this.right = width - MARGIN.right;
    this.bottom = height - MARGIN.bottom;
    this.fromUs = samples[0].at_us - SAMPLE_US;
    this.spanUs = Math.max(SPAN_MIN_US, samples.length * SAMPLE_US);
    svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  }

  /** @param {number} us */
  x(us) {
    return MARGIN.left + ((us - this.fromUs) / this.spanUs) * (this.right - MARGIN.left);
  }

  /** @param {string} name its class @param {string} d */
  path(name, d) {
    return shape("path", { class: name, d }, this.svg);
  }

  /** @param {string} words @param {number} x @param {number} y @param {string} anchor */
  label(words, x, y, anchor) {
    shape("text", { x, y, "text-anchor": anchor }, this.svg).textContent = words;
  }

  /** Set and draw the vertical axis. @param {(value: number) => number} share of the height @param {number[]} values @param {(value: number) => string} words */
  axis(share, values, words) {
    this.y = (value) => this.bottom - share(value) * (this.bottom - MARGIN.top);
    for (const value of values) {
      this.path("grid", `M${MARGIN.left},${this.y(value)}H${this.right}`);
      this.label(words(value), MARGIN.left - 5, this.y(value) + 3.5, "end");
    }
  }

  /** Set an axis from 0. @param {number} most @param {(value: number) => string} words */
  linearAxis(most, words) {
    const { top, values } = axisOf(most);
    this.axis((value) => value / top, values, words);
  }

  /** Return the outline of a sample's column between two values. @param {TrafficSample} sample @param {number} from @param {number} to */
  cell({ at_us }, from, to) {
    const left = this.x(at_us - SAMPLE_US);
    return to > from ? `M${left},${this.y(from)}H${this.x(at_us)}V${this.y(to)}H${left}Z` : "";
  }

  /** @param {string} name @param {(sample: TrafficSample) => [number, number]} range */
  columns(name, range) {
    return this.path(name, this.samples.map((sample) => this.cell(sample, ...range(sample))).join(""));
  }

  /** Draw a line, with a gap where there's no value. @param {string} name @param {(sample: TrafficSample) => number | null} valueOf */
  line(name, valueOf) {
    const values = this.samples.map(valueOf);
    const points = values.map((value, place) => {
      if (value === null) return "";
      const pen = (values[place - 1] ?? null) === null ? "M" : "L";
      return `${pen}${this.x(this.samples[place].at_us - SAMPLE_US / 2)},${this.y(value)}`;
    });
    this.path(`curve ${name}`, points.join(""));
  }

  /** Draw the time axis, and mark where the number of running nodes changed. */
  times() {
    const { samples } = this;
    for (const { us, words } of ticks(this.fromUs, this.fromUs + this.spanUs, this.right / 70))
      if (us >= this.fromUs && this.x(us) < this.right - 6)
        this.label(words, this.x(us), this.bottom + 14, "middle");
    const changes = samples.filter(({ nodes }, place) => nodes !== samples[place - 1]?.nodes);
    if (changes.length < 2) return;
    const xs = changes.map(({ at_us }) => this.x(at_us - SAMPLE_US));
    changes.forEach(({ nodes }, place) => {
      if (place > 0) this.path("change", `M${xs[place]},2V${this.bottom}`);
      const hasRoom = (xs[place + 1] ?? this.right) - xs[place] > 50;
      if (hasRoom) this.label(counted(nodes, "node"), xs[place] + 4, 11, "start");
    });
  }
}

/** Answered operations are solid, and the others are hatched on top. @param {"write" | "read"} kind @returns {Chart} */
const throughputChart = (kind) => ({
  name: `${kind}s`,
  title: kind === "write" ? "Writes" : "Reads",
  says: ({ [kind]: rates }) =>
    /** @type {const} */ (["answered", "refused", "unanswered"])
      .filter((part) => part === "answered" || rates[part] > 0)
      .map((part) => [part, `${perSecond(rates[part])} ${part === "unanswered" ? "timed out" : part}`]),
  draw(plot) {
    const edges = (/** @type {TrafficSample} */ { [kind]: { answered, refused, unanswered } }) => [
      answered,
      answered + refused,
      answered + refused + unanswered,
    ];
    plot.linearAxis(Math.max(2, ...plot.samples.flatMap(edges)), perSecond);
    plot.columns("answered", (sample) => [0, sample[kind].answered]);
    ["refused", "unanswered"].forEach((part, place) => {
      const id = `${kind}s-${part}`;
      const tile = { id, width: 5, height: 5, patternUnits: "userSpaceOnUse" };
      const pattern = shape("pattern", { ...tile, patternTransform: `rotate(${45 - 90 * place})` }, plot.svg);
      shape("rect", { class: `hatch ${part}`, width: 2, height: 5 }, pattern);
      plot
        .columns(part, (sample) => [edges(sample)[place], edges(sample)[place + 1]])
        .setAttribute("fill", `url(#${id})`);
    });
    plot.line("", (sample) => sample[kind].answered);
  },
});

/** A heat map: the more of a column's operations took this long, the stronger the colour. @param {"write" | "read"} kind @returns {Chart} */
const latencyChart = (kind) => ({
  name: `${kind}-latency`,
  title: `How long a ${kind} takes`,
  says: ({ [kind]: { p50_us, p99_us } }, isPlain) =>
    p50_us === null
      ? [["", "none answered"]]
      : [
          ["heat", `few to many ${kind}s`],
          ["p50", isPlain ? "typical" : `50% ≤ ${roughly(p50_us)}`],
          ["p99", isPlain ? "slowest 1%" : `99% ≤ ${roughly(p99_us)}`],
        ],
  draw(plot) {
    const powers = plot.samples.flatMap((sample) =>
      Object.keys(sample[kind].bands).map((us) => Math.floor(Math.log10(Number(us)))),
    );
    const [low, high] = [Math.min(4, ...powers), Math.max(5, ...powers) + 1];
    plot.axis(
      (us) => Math.max(0, Math.log10(us) - low) / (high - low),
      Array.from({ length: high - low + 1 }, (_, step) => 10 ** (low + step)),
      roughly,
    );
    const shades = Array.from({ length: SHADES }, () => "");
    for (const sample of plot.samples) {
      const bands = Object.entries(sample[kind].bands);
      const total = bands.reduce((sum, [, count]) => sum + count, 0);
      for (const [us, count] of bands)
        shades[Math.ceil(Math.sqrt(count / total) * SHADES) - 1] += plot.cell(
          sample,
          Number(us),
          Number(us) * BAND_FACTOR,
        );
    }
    shades.forEach((d, shade) =>
      plot.path("heat", d).setAttribute("fill-opacity", String((shade + 1) / (SHADES + 1))),
    );
    plot.line("p50", (sample) => sample[kind].p50_us);
    plot.line("p99", (sample) => sample[kind].p99_us);
  },
});

/** @type {Chart[]} */
export const CHARTS = [
  ...KINDS.flatMap((kind) => [throughputChart(kind), latencyChart(kind)]),
  {
    name: "staleness",
    title: "Stale reads",
    says: (sample) => [["", stalenessWords(sample)]],
    draw(plot) {
      plot.linearAxis(Math.max(10_000, ...plot.samples.map((sample) => sample.staleness_us)), roughly);
      plot.columns("answered", (sample) => [0, sample.staleness_us]);
      plot.line("", (sample) => (sample.read.answered > 0 ? sample.staleness_us : null));
    },
  },
];

/** @param {Chart} chart */
export function makeFigure(chart) {
  const legend = make("span.load-legend");
  const field = make("div.load-field");
  const caption = make("figcaption", make("b", chart.title), legend);
  const root = make("figure", { "data-chart": chart.name }, caption, field);
  return { chart, root, legend, field, svg: shape("svg", { "aria-hidden": "true" }, field) };
}

/** @param {ReturnType<typeof makeFigure>} figure @param {TrafficSample[]} samples @param {number[]} size its field's width and height @param {boolean} isPlain */
export function drawFigure({ chart, legend, svg }, samples, [width, height], isPlain) {
  const newest = samples.at(-1);
  legend.replaceChildren(
    ...(newest ? chart.says(newest, isPlain) : []).map(([part, words]) =>
      make("span", { "data-part": part }, words),
    ),
  );
  svg.replaceChildren();
  if (newest === undefined || width === 0) return;
  const plot = new Plot(svg, samples, width, height);
  chart.draw(plot);
  plot.times();
}

export class LoadTab {
  /** The measurements that were drawn last. @type {TrafficState | null | undefined} */
  #drawn;

  /** @param {Page} page @param {() => void} redraw */
  constructor(page, redraw) {
    this.page = page;
    const sizes = new ResizeObserver(() => {
      this.#drawn = undefined;
      redraw();
    });
    // A lesson's step may ask for another chart after its paused run was drawn.
    new MutationObserver(redraw).observe(document.body, { attributeFilter: ["data-charts"] });
    this.figures = CHARTS.map((chart) => {
      const figure = makeFigure(chart);
      sizes.observe(figure.field);
      return figure;
    });
    this.note = make("p.hint");
    const grid = make(
      "div.load-grid",
      { tabIndex: 0, role: "group", "aria-label": "Load over the last 30 seconds" },
      ...this.figures.map(({ root }) => root),
    );
    this.element = make("div.dock-tab.load-charts", grid, this.note);
  }

  frame() {
    const { state } = this.page.store;
    const asked = document.body.dataset.charts?.match(/^load-(.+)/)?.[1];
    for (const { chart, root } of this.figures)
      root.toggleAttribute("hidden", (asked ?? chart.name) !== chart.name);
    if (state === null || state.traffic === this.#drawn) return;
    this.#drawn = state.traffic;
    const samples = samplesOf(state);
    const newest = samples.at(-1);
    const missing = asked
      ? "Nothing has been measured yet."
      : "These charts start once a client sends at least 5 requests a second.";
    setText(this.note, newest ? "" : missing);
    const zoom = parseFloat(getComputedStyle(this.element).fontSize) / FONT_SIZE;
    const sizes = this.figures.map(({ field }) => [field.clientWidth / zoom, field.clientHeight / zoom]);
    this.figures.forEach((figure, place) =>
      drawFigure(figure, samples, sizes[place], this.page.stage.look.isPlain),
    );
  }
}
