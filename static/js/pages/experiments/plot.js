/** An experiment's chart. The learner draws on it by pointer, touch or keyboard; the results grow over that. */
import { Chart } from "../../diagram/charts/chart.js";
import { clamp, set, shape, show } from "../../diagram/svg.js";
import { isShortcut } from "../../core/dom.js";
import { amount, isNumeric, positions, stroke } from "./curves.js";

/**
 * @typedef {import("./curves.js").Curve} Curve
 * @typedef {object} PlotView
 * @property {string} unit
 * @property {number} top the axis goes at least this high
 * @property {(Spread | null)[]} measured
 * @property {Curve} theory
 * @property {Curve} expected
 * @property {boolean} isDrawing
 * @property {{ index: number, guess: number, mean: number } | null} gap the miss to point out
 */

/** How far each key moves a point, as a share of the axis. @type {Record<string, number>} */
const KEYS = {
  ArrowUp: 0.02,
  ArrowRight: 0.02,
  ArrowDown: -0.02,
  ArrowLeft: -0.02,
  PageUp: 0.1,
  PageDown: -0.1,
  Home: -1,
  End: 1,
};

export class Plot {
  /** @type {PlotView} */
  view = { unit: "", top: 1, measured: [], theory: [], expected: [], isDrawing: false, gap: null };
  /** The newest drawing. */
  box = /** @type {import("../../diagram/charts/chart.js").Plot} */ ({});
  highest = 1;

  /** @param {HTMLElement} host @param {(string | number)[]} values @param {string} axis @param {(curve: Curve) => void} drawn */
  constructor(host, values, axis, drawn) {
    this.host = host;
    this.values = values;
    this.axis = axis;
    this.drawn = drawn;
    this.places = positions(values);
    this.chart = new Chart();
    this.svg = /** @type {SVGSVGElement} */ (this.chart.svg);
    host.append(this.chart.root);
    // The first point is given, so it has no handle.
    this.handles = values.map((_, index) => (index === 0 ? null : this.makeHandle(index)));
    this.followPointer();
  }

  /** @param {number} index */
  x = (index) => this.box.x(this.places[index]);
  /** @param {number} value */
  y = (value) => this.box.y(value);

  /** Return a handle's height. One that hasn't been moved stays level with the one before. @param {number} index @returns {number} */
  height = (index) => this.view.expected[index] ?? (index > 0 ? this.height(index - 1) : 0);

  /** @param {number} index */
  makeHandle(index) {
    const name = `Your prediction for ${this.values[index]} (${this.axis})`;
    const attributes = {
      r: 7,
      tabindex: 0,
      role: "slider",
      "aria-orientation": "vertical",
      "aria-label": name,
    };
    const handle = shape("circle", attributes, this.svg);
    handle.addEventListener("keydown", (event) => {
      if (!(event.key in KEYS) || isShortcut(event)) return;
      event.preventDefault();
      const value = clamp(0, this.height(index) + KEYS[event.key] * this.highest, this.highest);
      this.drawn(this.view.expected.map((old, each) => (each === index ? value : old)));
    });
    return handle;
  }

  followPointer() {
    /** @type {[number, number] | null} */
    let last = null;
    const move = (/** @type {PointerEvent} */ event) => {
      const { left, right, top, bottom } = this.box;
      const corner = this.svg.getBoundingClientRect();
      const height = clamp(0, (bottom - event.clientY + corner.y) / (bottom - top), 1);
      /** @type {[number, number]} */
      const here = [(event.clientX - corner.x - left) / (right - left), height * this.highest];
      this.drawn(stroke(this.view.expected, this.places, last ?? here, here));
      last = here;
    };
    this.svg.addEventListener("pointerdown", (event) => {
      if (!this.view.isDrawing || event.button !== 0 || !event.isPrimary) return;
      this.svg.setPointerCapture(event.pointerId);
      last = null;
      move(event);
    });
    this.svg.addEventListener("pointermove", (event) => {
      if (this.view.isDrawing && event.isPrimary && this.svg.hasPointerCapture(event.pointerId)) move(event);
    });
  }

  /** @param {PlotView} view */
  draw(view) {
    this.view = view;
    const heights = [...view.measured.map((spread) => spread?.maximum), ...view.theory];
    const top = Math.max(view.top, ...heights.map((value) => value ?? 0)) || 1;
    this.host.classList.toggle("plot-drawing", view.isDrawing);
    this.chart.draw({
      label: "Chart",
      x: {
        domain: [0, 1],
        ticks: this.places,
        format: (place) => String(this.values[this.places.indexOf(place)]),
      },
      y: { domain: [0, top], format: (value) => amount(value, view.unit) },
      title: this.axis,
      room: { left: 4.6, right: 1.6, above: 3.2, below: 0.6 },
      paint: (plot) => {
        [this.box, this.highest] = [plot, plot.y.domain()[1]];
        this.drawCurves();
        this.drawLegend();
        this.handles.forEach((handle, index) => handle && this.placeHandle(handle, index));
      },
    });
  }

  /** @param {SVGElement} handle @param {number} index */
  placeHandle(handle, index) {
    const value = this.height(index);
    show(handle, this.view.isDrawing);
    set(handle, {
      class: this.view.expected[index] === null ? "plot-handle plot-unset" : "plot-handle",
      cx: this.x(index),
      cy: this.y(value),
      "aria-valuemax": this.highest,
      "aria-valuenow": value,
      "aria-valuetext": amount(value, this.view.unit),
    });
  }

  /** @param {string} kind @param {string} d */
  path(kind, d) {
    if (d !== "") this.box.path(`plot-${kind}`, d);
  }

  /** Return the corners of a curve. @param {Curve} curve */
  corners = (curve) =>
    curve.flatMap((value, index) => (value === null ? [] : [`${this.x(index)} ${this.y(value)}`]));

  /** Draw a curve as a line, or as one level for each word, since nothing lies between two words. @param {string} kind @param {Curve} curve */
  line(kind, curve) {
    const reach = (this.box.right - this.box.left) / this.values.length / 4;
    const pieces = this.corners(curve).map((corner, index) =>
      isNumeric(this.values) ? `${index ? "L" : "M"}${corner}` : `M${corner}m${-reach} 0h${2 * reach}`,
    );
    this.path(kind, pieces.join(""));
  }

  drawCurves() {
    const { measured, theory, expected, gap, isDrawing, unit } = this.view;
    const curve = (/** @type {"mean" | "minimum" | "maximum"} */ name) =>
      measured.map((spread) => spread?.[name] ?? null);
    const [lows, highs] = [this.corners(curve("minimum")), this.corners(curve("maximum"))];
    if (!isNumeric(this.values))
      this.path("range", lows.map((low, index) => `M${low}L${highs[index]}`).join(""));
    else if (lows.length > 1) this.path("band", `M${[...highs, ...lows.reverse()].join("L")}Z`);
    if (gap !== null) this.path("gap", `M${this.x(gap.index)} ${this.y(gap.guess)}V${this.y(gap.mean)}`);
    this.line("expected", expected);
    this.line("measured", curve("mean"));
    this.line("theory", theory);
    this.path(
      "dots",
      this.corners(curve("mean"))
        .map((corner) => `M${corner}h0`)
        .join(""),
    );
    const first = measured[0];
    if (isDrawing && first)
      this.box.label(
        "given",
        [amount(first.mean, unit)],
        this.x(0),
        this.y(first.mean) - 1.3 * this.box.em,
        this.places[0] < 1 ? 1 : -1,
      );
  }

  drawLegend() {
    const { expected, theory, measured } = this.view;
    const { em } = this.box;
    /** @type {[string, string, boolean][]} */
    const entries = [
      ["measured", "Measured", true],
      [
        "range",
        this.host.clientWidth < 45 * em ? "Range" : "Range over seeds",
        measured.some((spread) => spread && spread.maximum > spread.minimum),
      ],
      ["theory", "Theory", theory.some((value) => value !== null)],
      ["expected", "You", expected.length > 0],
    ];
    let x = this.host.clientWidth < 45 * em ? em : this.box.left;
    for (const [kind, words] of entries.filter((entry) => entry[2])) {
      this.path(kind, `M${x} ${1.2 * em}h${1.6 * em}`);
      x += 3.4 * em + (this.box.label("tick", [words], x + 2.1 * em, 1.2 * em, 1)?.width ?? 0);
    }
  }
}
