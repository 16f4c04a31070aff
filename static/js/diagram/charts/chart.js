/**
 * The chart that every page uses. It owns the size, the scales, the axes and the cursor, and a painter adds the marks.
 * The style sheet gives it a box and a font size, and everything is laid out from those.
 */
import { scaleLinear, scaleLog } from "../../../vendor/d3-scale.js";
import { isShortcut, make, setText } from "../../core/dom.js";
import { EXACT, number } from "../../core/phrases.js";
import { clamp, Keyed, SANS, set, shape, show, textWidth } from "../svg.js";

/** @typedef {((value: number) => number) & { domain(): number[], ticks(count: number): number[] }} Scale */
/**
 * @typedef {object} Axis
 * @property {number[]} domain
 * @property {(value: number) => string} format
 * @property {boolean} [isLog]
 * @property {number[]} [ticks] instead of round ones
 * @property {boolean} [isHidden]
 */
/**
 * @typedef {object} Target a mark that the pointer and the arrow keys can choose
 * @property {number} x in the units of the axis
 * @property {() => string} says
 * @property {boolean} [isMajor] it's preferred by the pointer, and Page Up and Page Down stop there
 * @property {{ x: number, y: number, width: number }} [flag] its label, which the pointer can choose too
 */
/**
 * @typedef {object} Drawing
 * @property {string} label the chart in words
 * @property {Axis} x
 * @property {Axis} y
 * @property {string} [title] of the x axis
 * @property {{ above?: number, below?: number, left?: number, right?: number }} [room] around the plot, in ems
 * @property {(plot: Plot) => Target[] | void} paint
 */

/** The size of a chart that has no box yet, such as one that's only printed. */
const UNMEASURED = { width: 560, height: 170, em: 11 };
/** A pointer that moves this far while it's down is dragging. */
const DRAG_PX = 4;

/** @param {number} fromUs @param {number} untilUs @returns {Axis} */
export const timeAxis = (fromUs, untilUs) => ({
  domain: [fromUs, untilUs],
  format: (us) => `${number(us / 1e6, EXACT)} s`,
});

/** The scales of one drawing, and the shapes that it has collected. Each class becomes a single path. */
export class Plot {
  /** @type {Map<string, string>} */
  paths = new Map();
  /** @type {{ name: string, text: string, x: number, y: number, width: number }[]} */
  labels = [];

  /** @param {Drawing} drawing @param {typeof UNMEASURED} size */
  constructor(
    { x, y, title, room: { above = 0.7, below = 0, left = 4, right = 0.4 } = {} },
    { width, height, em },
  ) {
    const hasXAxis = !x.isHidden && (y.isHidden || height >= (5.5 + above + below) * em); // In a low box, the marks need the room.
    this.em = em;
    this.width = width;
    this.height = height;
    this.left = left * em;
    this.right = width - right * em;
    this.top = above * em;
    const axisY = height - (title ? 2 * em : 0);
    // Half of the lowest tick's label hangs below the plot.
    this.bottom = axisY - Math.max(0.5, below + (hasXAxis ? 1.4 : 0.3)) * em;
    const scaleOf = (/** @type {Axis} */ axis) =>
      /** @type {any} */ (axis.isLog ? scaleLog : scaleLinear)().domain(axis.domain).clamp(true);
    /** @type {Scale} */
    this.x = scaleOf(x).range([this.left, this.right]);
    const room = (this.bottom - this.top) / (3 * em);
    // The axis is rounded to its ticks, so the last one is at its top. A low one only names its two ends.
    const count = room < 2 ? 4 : Math.min(room, 5);
    const upright = scaleOf(y).range([this.bottom, this.top]);
    /** @type {Scale} */
    this.y = y.isHidden ? upright : upright.nice(count);
    const ticks = room < 2 ? [] : this.y.ticks(count);
    for (const tick of y.isHidden ? [] : ticks.length > 1 ? ticks : this.y.domain()) {
      this.path("grid", `M${this.left},${this.y(tick).toFixed(1)}H${this.right}`);
      this.label("tick", [tick ? y.format(tick) : "0"], this.left - 4, this.y(tick), -1);
    }
    for (const tick of !hasXAxis ? [] : (x.ticks ?? this.x.ticks((this.right - this.left) / (6 * em))))
      this.label("tick", [x.format(tick)], this.x(tick), axisY - 0.6 * em);
    if (title) this.label("tick", [title], width / 2, height - em);
  }

  /** @param {string} name its class @param {string} d */
  path(name, d) {
    this.paths.set(name, (this.paths.get(name) ?? "") + d);
  }

  /** @param {string} name @param {number} x @param {number} y @param {number} width @param {number} height */
  rect(name, x, y, width, height) {
    const across = width.toFixed(1);
    this.path(name, `M${x.toFixed(1)},${y.toFixed(1)}h${across}v${height.toFixed(1)}h-${across}z`);
  }

  /**
   * Write the first wording that covers no earlier label, and return its place; null if none has room.
   * @param {string} name @param {string[]} wordings @param {number} x @param {number} y of its middle
   * @param {number} [side] -1 to end at `x`, and 1 to begin there
   */
  label(name, wordings, x, y, side = 0) {
    for (const text of wordings) {
      const width = textWidth(text, `600 ${this.em}px ${SANS}`);
      const left = clamp(0, x + ((side - 1) * width) / 2, this.width - width - 2);
      const isCovered = this.labels.some(
        (each) =>
          Math.abs(each.y - y) < this.em && each.x < left + width + 3 && left < each.x + each.width + 3,
      );
      if (!isCovered) return this.labels[this.labels.push({ name, text, x: left, y, width }) - 1];
    }
    return null;
  }
}

export class Chart {
  #size = UNMEASURED;
  /** @type {Drawing | null} */
  #drawing = null;
  /** @type {Plot | null} */
  #plot = null;
  /** @type {Target[]} */
  #targets = [];
  /** @type {Target | undefined} */
  #chosen;

  /**
   * @param {(x: number) => void} [press] is told which mark was pressed
   * @param {HTMLElement} [slider] holds the chart and a slider over it. There, only a click on a major mark presses it
   */
  constructor(press, slider) {
    this.readout = make("output");
    this.root = make("div.chart-box", { role: "group" });
    this.svg = shape("svg", { role: "none" }, this.root);
    this.root.append(this.readout);
    const [marks, words] = [0, 1].map(() => shape("g", { "aria-hidden": "true" }, this.svg));
    this.marks = marks;
    this.labels = new Keyed(() => ({ root: shape("text", {}, words) }), { keepsSpares: false });
    this.cursor = shape("path", { class: "cursor" }, this.svg);
    this.press = () => this.#chosen && press?.(this.#chosen.x);
    const surface = slider ?? this.root;
    let downX = 0;
    surface.addEventListener("pointerdown", ({ clientX }) => (downX = clientX));
    surface.addEventListener("pointermove", (event) => this.#point(event));
    // A finger on a slider makes no click.
    surface.addEventListener(slider ? "pointerup" : "click", (event) => {
      const isTap = this.#point(event) && event.button === 0 && Math.abs(event.clientX - downX) < DRAG_PX;
      if (!slider || isTap) this.press();
    });
    surface.addEventListener("pointerleave", () => this.#choose());
    this.root.addEventListener("blur", () => this.#choose());
    this.root.addEventListener("keydown", (event) => this.#key(event));
    new ResizeObserver(([{ contentRect: box }]) => {
      if (box.width === 0 || box.height === 0) return;
      this.#size = {
        width: box.width,
        height: box.height,
        em: parseFloat(getComputedStyle(this.root).fontSize),
      };
      if (this.#drawing) this.draw(this.#drawing);
    }).observe(this.root);
  }

  /** @param {Drawing} drawing */
  draw(drawing) {
    this.#drawing = drawing;
    const plot = (this.#plot = new Plot(drawing, this.#size));
    this.#targets = (drawing.paint(plot) ?? []).sort((a, b) => a.x - b.x);
    set(this.svg, { viewBox: `0 0 ${plot.width} ${plot.height}`, "font-size": plot.em });
    set(this.root, { "aria-label": drawing.label, tabindex: this.#targets.length > 0 ? 0 : -1 });
    const { marks } = this;
    while (marks.children.length > plot.paths.size) marks.lastChild?.remove();
    [...plot.paths].forEach(([name, d], place) =>
      set(marks.children[place] ?? shape("path", {}, marks), { class: name, d }),
    );
    this.labels.update(
      plot.labels.entries(),
      ([place]) => String(place),
      ({ root }, [, { name, text, x, y, width }]) => {
        set(root, { class: name, x: (x + width / 2).toFixed(1), y: (y + 0.36 * plot.em).toFixed(1) });
        setText(root, text);
      },
    );
    this.#choose(this.#chosen);
  }

  /** @param {Target} [target] */
  #choose(target) {
    const plot = this.#plot;
    this.#chosen = target;
    setText(this.readout, target?.says() ?? "");
    show(this.cursor, target !== undefined);
    if (target && plot) set(this.cursor, { d: `M${plot.x(target.x)},${plot.top}V${plot.bottom + plot.em}` });
  }

  /** Choose the nearest mark, and return whether the pointer is on a major one. @param {MouseEvent} event */
  #point({ clientX, clientY }) {
    const [plot, box] = [this.#plot, this.root.getBoundingClientRect()];
    if (plot === null || box.width === 0) return false;
    const [atX, atY] = [clientX - box.left, clientY - box.top].map((px) => (px * plot.width) / box.width);
    const distance = (/** @type {Target} */ { x, isMajor, flag }) =>
      flag && Math.abs(flag.y - atY) < plot.em && atX > flag.x && atX < flag.x + flag.width
        ? -plot.em
        : Math.abs(plot.x(x) - atX) - (isMajor ? plot.em : 0);
    const [nearest] = this.#targets.toSorted((a, b) => distance(a) - distance(b));
    this.#choose(nearest);
    return nearest !== undefined && distance(nearest) < 0;
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const targets = this.#targets.filter(({ isMajor }) => isMajor || !event.key.startsWith("Page"));
    const before = targets.findLast(({ x }) => x < (this.#chosen?.x ?? Infinity));
    const after = targets.find(({ x }) => x > (this.#chosen?.x ?? -Infinity));
    /** @type {Record<string, Target | undefined>} */
    const moves = {
      ArrowLeft: before,
      PageUp: before,
      ArrowRight: after,
      PageDown: after,
      Home: targets[0],
      End: targets.at(-1),
    };
    if (isShortcut(event) || this.#targets.length === 0 || !(event.key in moves || event.key === "Enter"))
      return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Enter") this.press();
    else this.#choose(moves[event.key] ?? this.#chosen);
  }
}
