/**
 * The stage: the one component through which every page, the wall and paper show a cluster. A host gives it a box,
 * a look and the moment to draw. The stage scales the picture to the box, and paints it again when either changes.
 *
 *     const stage = new Stage(box, { logs: "rows", isPlain: true }, { paint, choose });
 *     stage.set({ spot: { node: "B" } }); // Asks for a frame, in which the stage calls `paint`.
 *     function paint(atMs) {
 *       stage.draw({ state: store.state, timeUs: clock.read(atMs), isPlaying: store.isPlaying });
 *     }
 *
 * `look.js` lists a look's options. Only the sheets in `css/diagram/` style the diagram, and `frame.css` says what a
 * host may set. A host whose grid measures the box also sets `--box-height` in pixels. Otherwise, the picture is laid
 * out twice whenever a neighbour's text changes.
 *
 * Chromium handles all `:has()` rules together. A rule that asks for `[display]`, or ends in `*` or a bare `:not()`,
 * makes each message restyle much of the page.
 */
import { Diagram } from "./diagram.js";
import { Focus } from "./emphasis/focus.js";
import { makeGauge } from "./gauges/gauges.js";
import { attributesOf, DEFAULT_LOOK } from "./look.js";
import { Pair } from "./pair.js";
import { Painter } from "./painter.js";
import { Overview } from "./shards/overview.js";
import { SpaceTimePicture } from "./spacetime/spacetime.js";
import { inPrint } from "./svg.js";
import { Dials } from "./traffic/dials.js";
import { Whiteboard } from "./whiteboard/whiteboard.js";
import "./skin/skins.js";
import { ShardedDiagram } from "./shards/sharded.js";

/** @import { Look } from "./look.js" */
/** @typedef {{ look: Look, size: import("./svg.js").Extent, isExcerpt: boolean, rowsMax: number }} Setup a new one draws everything again */
/**
 * @typedef {object} View a moment to draw
 * @property {ClusterState} state one shard, or all of them for the overview
 * @property {number} timeUs
 * @property {string | null} [selected] a node
 * @property {MomentState | null} [cue] gets a caption
 * @property {HoldFrame | null} [hold] is shown running out on the copies that wait
 * @property {import("./spacetime/model.js").History} [history] the steps that led there, for a space-time figure
 * @property {number} [untilUs] the end of that figure, if it's after the moment
 * @property {import("./spacetime/dragged.js").Dragging} [dragging] the figures of a slider, instead
 * @property {boolean} [isPlaying] true to paint the next frame too, so that moving parts can be drawn in cheaper ways
 * @property {boolean} [isMoving] true if time passes, for a host that paints each frame itself
 */
/**
 * @typedef {object} Listener
 * @property {(atMs: number) => void} [paint] is called in each frame, and calls `draw`; by default, the last view is drawn again
 * @property {(target: Target, at: Point, element: Element) => unknown} [choose] without it, nothing can be pressed
 * @property {(us: number) => void} [seek] goes to the moment of an arrow
 * @property {import("./traffic/dials.js").Turn} [turn] gives a dial's command
 */

/** Matches if the visitor has turned animations off. */
export const stillness = matchMedia("(prefers-reduced-motion: reduce)");

export class Stage {
  /** Change it with `set`. */
  look = DEFAULT_LOOK;
  /** The view that was drawn last. @type {View | null} */
  view = null;
  /** Is called after each view that's drawn, even if only its time is new. */
  onDraw = () => {};
  #diagram;
  #size = { width: 0, height: 0 };
  /** @type {Setup | null} */
  #setup = null;
  /** @type {Overview | null} */
  #overview = null;
  /** @type {SpaceTimePicture | null} */
  #spaceTime = null;
  #seek;
  /** @type {{ name: string } & import("./gauges/gauges.js").Gauge} */
  #gauge = { name: "" };
  #refresh = () => {
    this.#setup = null;
    this.redraw();
  };
  #sharded;
  #focus;
  #dials;
  /** @type {Whiteboard | null} */
  #whiteboard = null;
  /** @type {Pair | null} */
  #pair = null;
  #sizes = new ResizeObserver(([entry]) => this.resize(entry.contentRect));

  /** @param {HTMLElement} host an empty `.diagram`, which dispatches `drawn` and `chosen` @param {Partial<Look>} [look] @param {Listener} [listener] */
  constructor(host, look = {}, { paint, choose, seek, turn } = {}) {
    this.#seek = seek;
    this.host = host;
    this.painter = new Painter(paint ?? (() => this.view && this.draw(this.view)));
    this.#diagram = new Diagram(host);
    this.#sharded = new ShardedDiagram(host, [this.#diagram.below, this.#diagram.above]);
    this.#focus = new Focus(host, this.#diagram.above);
    this.#dials = turn && new Dials(host, turn);
    this.#take({ ...DEFAULT_LOOK, ...look });
    this.#sizes.observe(host);
    stillness.addEventListener("change", this.#refresh);
    host.classList.toggle("passive", choose === undefined);
    if (choose) this.#listen(choose);
  }

  /** Change some options. @param {Partial<Look>} changes */
  set(changes) {
    const isNew = (/** @type {keyof Look} */ name) =>
      JSON.stringify(changes[name]) !== JSON.stringify(this.look[name]);
    if (!(/** @type {(keyof Look)[]} */ (Object.keys(changes)).some(isNew))) return;
    this.#take({ ...this.look, ...changes });
    this.#refresh();
  }

  /** @param {Look} look */
  #take(look) {
    this.look = look;
    for (const [name, value] of Object.entries(attributesOf(look)))
      if (value === null) this.host.removeAttribute(name);
      else this.host.setAttribute(name, String(value));
    this.#placeGauge();
  }

  /** Paint in the next frame. */
  redraw() {
    this.painter.request();
  }

  /** Take the host's size. The stage notices it by itself, but only in the next frame. @param {import("./svg.js").Extent} size */
  resize({ width, height }) {
    this.#size = { width: Math.floor(width), height: Math.floor(height) };
    this.#refresh();
  }

  /** Take the host's size now. */
  measure() {
    const { width, height } = getComputedStyle(this.host);
    this.resize({ width: parseFloat(width) || 0, height: parseFloat(height) || 0 });
  }

  close() {
    this.#pair?.close();
    this.#sizes.disconnect();
    stillness.removeEventListener("change", this.#refresh);
  }

  /** Draw a view now. @param {View} view */
  draw(view) {
    const { host, look } = this;
    this.view = view;
    const setup = (this.#setup ??= {
      look,
      size: this.#size,
      isExcerpt: look.part
        ? look.part !== "all"
        : getComputedStyle(host).getPropertyValue("--excerpt") !== "",
      rowsMax: Number(getComputedStyle(host).getPropertyValue("--rows-max")) || Infinity,
    });
    if (look.hasEarlier && view.state.earlier && !look.isSpaceTime && !look.isOverview)
      return this.#drawPair(view, setup);
    this.#pair?.close();
    this.#pair = null;
    if (look.whiteboard) return this.#drawWhiteboard(view, setup);
    this.#whiteboard?.root.remove();
    this.#whiteboard = null;
    if (!look.isOverview || look.isSpaceTime) {
      this.#sharded.clear();
      this.#overview?.root.remove();
      this.#overview = null;
    }
    if (!look.isSpaceTime) {
      this.#spaceTime?.remove();
      this.#spaceTime = null;
    }
    const isNew = inPrint(look.isLargePrint, () => {
      if (look.isSpaceTime)
        return (this.#spaceTime ??= new SpaceTimePicture(host, this.#seek)).draw(view, setup);
      const isDrawn = look.isOverview
        ? this.#drawShards(view, setup)
        : this.#diagram.draw(view, setup, this.#isStill, this.#gauge);
      this.drawGauge(view);
      return isDrawn;
    });
    if (view.isPlaying) this.redraw();
    this.onDraw();
    if (!isNew) return;
    this.#dials?.draw(view.state, this.#overview || look.isSpaceTime ? null : this.layout);
    this.#focus.draw(look, this.layout);
    for (const each of host.matches(".passive") ? host.querySelectorAll('[tabindex="0"]') : [])
      each.setAttribute("tabindex", "-1");
    host.dispatchEvent(new Event("drawn"));
  }

  /** True if messages get numbers instead of motion. A file is for other people, so it always has motion. */
  get #isStill() {
    return stillness.matches && !this.host.closest("[data-exported]");
  }

  /** Draw all shards with their data or, without room for that, as dots. Return whether anything new was drawn. @param {View} view @param {Setup} setup */
  #drawShards(view, setup) {
    const isNew = this.#sharded.draw(view, setup, this.#isStill);
    if (this.#sharded.layout === null)
      return (this.#overview ??= new Overview(this.host)).draw(view.state, setup);
    this.#overview?.root.remove();
    this.#overview = null;
    return isNew;
  }

  /** @param {View} view @param {Setup} setup */
  #drawWhiteboard({ state }, setup) {
    const whiteboard = (this.#whiteboard ??= new Whiteboard(this.host));
    const isNew = inPrint(this.look.isLargePrint, () => whiteboard.draw(state, setup));
    this.onDraw();
    if (isNew) this.host.dispatchEvent(new Event("drawn"));
  }

  /** @param {View} view @param {Setup} setup */
  #drawPair(view, setup) {
    (this.#pair ??= new Pair(this.host, (box) => new Stage(box))).draw(view, setup);
    if (view.isPlaying) this.redraw();
    this.onDraw();
  }

  #placeGauge() {
    const name = this.look.isSpaceTime || this.look.whiteboard ? "" : this.look.gauge;
    if (name === this.#gauge.name) return;
    this.#gauge.root?.remove();
    this.#gauge = { name, ...makeGauge(name, this.host, this.#diagram.above) };
  }

  /** Draw only the gauge, which may take room from the picture. @param {View} view */
  drawGauge({ state, timeUs }) {
    const { draw, drawOn, drawShards } = this.#gauge;
    if (this.look.isOverview) return drawShards?.(state, timeUs);
    draw?.(state, timeUs);
    if (this.layout) drawOn?.(state, this.layout, timeUs);
  }

  /** The layout that was drawn last. */
  get layout() {
    return this.#sharded.layout ?? this.#diagram.layout;
  }

  /** The marks and labels that were drawn last. */
  get space() {
    return this.#diagram.space;
  }

  /** The space-time picture, while it's shown. */
  get picture() {
    return this.#spaceTime;
  }

  /** True while so many messages are in flight that they're drawn as dots. */
  get isCrowded() {
    return this.#diagram.messages.isCrowded;
  }

  /**
   * Return where something is in the window, like `getBoundingClientRect()`; null if it isn't in the picture.
   * Ask again whenever the host dispatches `drawn`: it may have moved, or appeared. An entry of a long log is
   * sure to be shown only while it's the look's `spot`.
   * @param {Spot} spot
   */
  anchor(spot) {
    if (this.look.isSpaceTime || this.look.whiteboard || this.#pair) return null;
    return this.look.isOverview ? (this.#overview ?? this.#sharded).anchor() : this.#diagram.anchor(spot);
  }

  /** Return the least size at which a look is drawn without being reduced. @param {ClusterState} state @param {number} width @param {Partial<Look>} changes */
  leastSize(state, width, changes) {
    return this.#diagram.leastSize(state, { ...this.look, ...changes }, width, this.#size.width);
  }

  /** @param {NonNullable<Listener["choose"]>} onChosen */
  #listen(onChosen) {
    const choose = (/** @type {Event} */ event, /** @type {Point | null} */ point) => {
      const found = event.target instanceof Element ? event.target.closest("[data-kind]") : null;
      const element = found?.querySelector(".grip, .link[data-kind]") ?? found;
      if (element === null || !this.host.contains(found)) return; // A slide has a kind too.
      event.preventDefault();
      element.dispatchEvent(new Event("chosen", { bubbles: true }));
      const { left, top, width, height } = element.getBoundingClientRect();
      onChosen(targetOf(element), point ?? { x: left + width / 2, y: top + height / 2 }, element);
    };
    for (const kind of /** @type {const} */ (["click", "contextmenu"]))
      this.host.addEventListener(kind, (event) => choose(event, { x: event.clientX, y: event.clientY }));
    this.host.addEventListener("keydown", (event) => {
      if (event.target instanceof HTMLElement || !["Enter", " ", "ContextMenu"].includes(event.key)) return;
      event.stopPropagation();
      choose(event, null);
    });
  }
}

/** @param {Element} element @returns {Target} */
function targetOf(element) {
  const [kind, id] = [element.getAttribute("data-kind"), element.getAttribute("data-id") ?? ""];
  if (kind === "link") return { kind, source: id.split("-")[0], target: id.split("-")[1] };
  if (kind === "message" || kind === "shard") return { kind, id: Number(id) };
  if (kind === "region") return { kind, id, action: element.getAttribute("data-action") };
  return { kind: kind === "client" || kind === "actor" ? kind : "node", id };
}
