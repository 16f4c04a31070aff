/**
 * The stage's space-time picture. `model.js` reads a run's steps, `story.js` chooses what to tell, `figure.js` words
 * it, and `layout.js` places it. It's laid out only when there's news. In between, a veil moves over what's to come.
 */
import { make } from "../../core/dom.js";
import { firstAfter } from "../../core/store.js";
import { seconds } from "../../core/vocabulary.js";
import { askForHeight, clamp, SANS, scaleToFit, set, shape, show, textWidth } from "../svg.js";
import { HANDLE_RADIUS, layOutDragged } from "./dragged.js";
import { describe } from "./figure.js";
import { layOut } from "./layout.js";
import { splitBrainsOf } from "./leadership.js";
import { modelOf } from "./model.js";
import { momentOf, paintLabel, paintStroke } from "./paint.js";
import { storiesOf } from "./story.js";

/** @import { Setup, View } from "../stage.js" */
/** @import { Panel } from "./panel.js" */

const ROOMY = { width: 940, height: 340 };
const LEAST_HEIGHT = 170;
/** A pointer that has moved less than this many CSS pixels hasn't begun to drag. */
const TREMBLE_MAX = 3;
/** Under load, every frame has news, and nobody could read a figure that followed it. */
const BUSY_EVERY_MS = 1500;
/** @type {Record<string, number>} */
const KEYS = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, Home: -Infinity, End: Infinity };

/** @type {import("./labels.js").Measure} */
const measure = (text, size) => textWidth(text, `600 ${size}px ${SANS}`);

export class SpaceTimePicture {
  #root = /** @type {SVGSVGElement} */ (shape("svg", { class: "space-time" }));
  #list = make("ol.hidden.space-time-list", { ariaLabel: "Events, in order" });
  /** It lies on the last failover's band, and isn't part of a saved picture. */
  #toggle = make("button.space-time-toggle", { type: "button", ariaLabel: "Messages of the failover" });
  #isOpen = false;
  #isFilm = false;
  #hidesWords = false;
  #removal = new AbortController();
  #veil = shape("path", { "data-stroke": "veil" });
  /** The lifelines ahead of the cursor. A film's veil is opaque. */
  #guides = shape("path", { "data-stroke": "guides" });
  #cursor = shape("path", { "data-stroke": "cursor" });
  #destinations = shape("g", { "aria-hidden": "true" });
  /** @type {Panel[]} */
  #panels = [];
  /** The labels and sentences, each with the moment from which it's true, and its place along the time axis. @type {[Element, number, number?][]} */
  #timed = [];
  /** The places of a dragged event, by value. @type {(Point | undefined)[]} */
  #stops = [];
  /** @type {View | undefined} */
  #view;
  /** All that the layout depends on, and its news. @type {unknown[]} */
  #inputs = [];
  #news = "";
  #stepCount = -1;
  #laidOutAtMs = 0;
  /** The distance from the pointer to the centre of the handle that it holds, in CSS pixels. */
  #gripOffset = 0;
  /** The place at which the pointer took a handle, until it has really moved. @type {number | null} */
  #gripX = null;

  /** @param {HTMLElement} host @param {(us: number) => void} [seek] goes to a moment that somebody has chosen */
  constructor(host, seek) {
    this.host = host;
    this.seek = seek;
    const root = this.#root;
    host.append(root, this.#toggle, this.#list);
    this.#toggle.addEventListener("click", ({ detail }) => {
      if (detail > 0) this.#toggle.blur(); // After a click on the projector, Space must mean Next again.
      this.#toggleFailovers();
    });
    root.addEventListener("click", ({ target }) => {
      if (/** @type {Element} */ (target).closest("[data-shape=failover]")) return this.#toggleFailovers();
      const us = /** @type {Element} */ (target).getAttribute("data-us");
      const { dragging, timeUs = 0, untilUs = 0, isPlaying } = this.#view ?? {};
      if (us !== null && !dragging) seek?.(Number(us));
      else if (timeUs < untilUs && !isPlaying) seek?.(Infinity); // A lesson has no button for the present.
    });
    host.addEventListener("pointerdown", (event) => this.#noteGrip(event), {
      capture: true,
      signal: this.#removal.signal,
    });
    root.addEventListener("pointerdown", (event) => {
      if (!this.#view?.dragging?.move || event.button !== 0) return;
      root.setPointerCapture(event.pointerId);
      this.#drag(event);
    });
    root.addEventListener(
      "pointermove",
      (event) => root.hasPointerCapture(event.pointerId) && this.#drag(event),
    );
    root.addEventListener("keydown", (event) => this.#press(event));
  }

  get root() {
    return this.#root;
  }

  /** The first figure, as it was last laid out. */
  get panel() {
    return this.#panels.at(0);
  }

  remove() {
    this.#removal.abort();
    this.#root.remove();
    this.#toggle.remove();
    this.#list.remove();
  }

  #toggleFailovers() {
    const [setup] = this.#inputs;
    [this.#isOpen, this.#inputs] = [!this.#isOpen, []];
    if (this.#view) this.draw(this.#view, /** @type {Setup} */ (setup));
  }

  /** Put the toggle on a corner of the last failover's band. @param {import("../svg.js").Extent} size */
  #placeToggle({ width, height }) {
    const band = this.#panels[0].strokes.findLast(({ shape }) => shape === "failover");
    this.#toggle.hidden =
      !band?.item ||
      Boolean(this.#view?.dragging) ||
      this.#panels[0].figure.items.some(({ number }) => number);
    this.#isOpen &&= !this.#toggle.hidden;
    this.#toggle.ariaExpanded = String(this.#isOpen);
    if (!band?.item) return;
    const [a, b] = band.line;
    Object.assign(this.#toggle.style, { left: `${(100 * a.x) / width}%`, top: `${(100 * b.y) / height}%` });
    this.#timed.push([this.#toggle, band.item.fromUs]);
  }

  /** Return whether anything new was drawn. @param {View} view @param {Setup} setup */
  draw(view, setup) {
    const { state, timeUs, history, dragging } = (this.#view = view);
    if (setup.size.width === 0 || setup.size.height === 0) return false;
    [this.#isFilm, this.#hidesWords] = [setup.look.isFilm, setup.look.hidesWords];
    const scale = scaleToFit(setup.size, ROOMY, LEAST_HEIGHT);
    const size = { width: setup.size.width / scale, height: setup.size.height / scale };
    const setting = {
      state,
      look: setup.look,
      size,
      measure,
      isOpen: this.#isOpen,
      lacksPast: history?.lacksPast,
    };
    const inputs = [setup, dragging ?? history?.steps, history?.shard, state.run];
    let isNew = inputs.some((each, place) => each !== this.#inputs[place]);
    this.#inputs = inputs;
    if (dragging && isNew) this.#paint(layOutDragged(dragging, setting), size);
    if (!dragging && history) {
      const model = modelOf(history);
      const untilUs = this.#untilUs(model, view, setup);
      isNew = this.#hasNews(model, untilUs, view, setup) || isNew;
      if (isNew)
        this.#paint([{ panel: layOut(model, untilUs, setting), stops: [], shades: [], at: undefined }], size);
    }
    if (this.#panels.length > 0) this.#reveal(dragging ? Infinity : timeUs);
    return isNew;
  }

  /** Return the end of the story to tell. In the past, that's the latest one for as long as the moment is in it. @param {ReturnType<modelOf>} model @param {View} view @param {Setup} setup */
  #untilUs(model, { timeUs, untilUs = timeUs }, { look }) {
    const shown = this.#panels.at(0)?.figure.story;
    if (timeUs >= untilUs || look.isFilm || (shown?.untilUs === untilUs && timeUs >= shown.fromUs))
      return untilUs;
    const [latest] = storiesOf(model, untilUs, look);
    return timeUs >= latest.fromUs ? untilUs : timeUs;
  }

  /** @param {ReturnType<modelOf>} model @param {number} untilUs @param {View} view @param {Setup} setup */
  #hasNews(model, untilUs, { state, history, isPlaying }, { look }) {
    const isBusy = isPlaying && Object.values(state.clients).some(({ load }) => load.write || load.read);
    const stepCount = firstAfter(history?.steps ?? [], untilUs);
    if (stepCount === this.#stepCount || (isBusy && performance.now() - this.#laidOutAtMs < BUSY_EVERY_MS))
      return false;
    const [story] = storiesOf(model, untilUs, look, this.#isOpen);
    const { flights, signs, networks, courses, failovers, subject } = story;
    const before = this.#news;
    this.#stepCount = stepCount;
    this.#news = String([
      flights.map(({ id, to_us }) => [id, to_us <= untilUs]),
      courses.map(({ changes, copies }) => [
        firstAfter(changes, untilUs),
        copies.map((each) => each.applied_us <= untilUs),
      ]),
      [
        signs.length,
        failovers.length,
        subject?.sequence,
        splitBrainsOf(model, untilUs).length,
        networks.map(({ cuts }) => cuts.length),
      ],
    ]);
    return this.#news !== before;
  }

  /** @param {ReturnType<layOutDragged>} parts @param {import("../svg.js").Extent} size */
  #paint(parts, { width, height }) {
    const { dragging, state = null } = this.#view ?? {};
    const [lines, labels] = [shape("g", { "aria-hidden": "true" }), shape("g", { "aria-hidden": "true" })];
    [this.#panels, this.#stops, this.#timed] = [parts.map(({ panel }) => panel), parts[0].stops, []];
    this.#laidOutAtMs = performance.now();
    this.#list.replaceChildren();
    for (const [side, { panel, shades, at }] of parts.entries()) {
      for (const [from, to] of shades)
        shape(
          "path",
          { "data-stroke": "shade", d: `M${from},${panel.first}H${to}V${panel.last}H${from}z` },
          lines,
        );
      const layerOf = (/** @type {Panel["strokes"][0]} */ each) =>
        each.item?.lanes ? -1 : Number(["crash", "mark"].includes(each.shape));
      for (const stroke of panel.strokes.toSorted((a, b) => layerOf(a) - layerOf(b))) {
        paintStroke(stroke, lines);
        // The veil would cover only half of a symbol that's just about to come.
        if (this.#isFilm && layerOf(stroke) > 0)
          this.#timed.push([/** @type {Element} */ (lines.lastElementChild), stroke.item?.fromUs ?? 0]);
      }
      for (const label of panel.labels.placed)
        this.#timed.push([paintLabel(label, labels), label.atUs, panel.style.isDownward ? label.y : label.x]);
      if (at) shape("circle", { "data-stroke": "handle", cx: at.x, cy: at.y, r: HANDLE_RADIUS }, lines);
      const { figure } = panel;
      const list = (/** @type {string | undefined} */ text, /** @type {number} */ us) =>
        text && this.#timed.push([this.#list.appendChild(make("li", text)), us]);
      list(dragging?.figure.sides[side].title, 0);
      for (const { name, has } of figure.parties) list(has && `At the start, ${name} ${has}.`, 0);
      for (const item of figure.items) {
        const times = [item.fromUs, ...(item.shape === "arrow" ? [item.toUs] : [])].map((us) =>
          seconds(state, us),
        );
        list(`${times.join(" to ")}, ${describe(item, figure, this.#hidesWords)}`, item.fromUs);
      }
      for (const text of [figure.headline.text, figure.note]) list(text, figure.story.untilUs);
    }
    this.#root.replaceChildren(lines, this.#veil, this.#guides, this.#cursor, labels, this.#destinations);
    this.#root.toggleAttribute("data-dragged", Boolean(dragging?.move));
    set(this.#root, {
      viewBox: `0 0 ${width} ${height}`,
      "data-from-us": this.#panels[0].figure.story.fromUs,
    });
    this.#placeToggle({ width, height });
    askForHeight(this.host, 280, 200);
  }

  /** The items that the keyboard goes through, in the order of their moments. */
  get #moments() {
    const items = this.#panels[0].figure.items.filter(({ shape, lanes }) => shape !== "unsent" && !lanes);
    return items.sort((a, b) => momentOf(a) - momentOf(b));
  }

  /** Cover what comes after a moment, and tell a screen reader where that is. @param {number} timeUs */
  #reveal(timeUs) {
    const [panel] = this.#panels;
    const { dragging } = this.#view ?? {};
    const moments = this.#moments;
    const isOver = moments.every(
      ({ fromUs, toUs }) => fromUs <= timeUs && (toUs <= timeUs || toUs === Infinity),
    );
    const corner = (/** @type {number} */ along, /** @type {number} */ across) =>
      Object.values(panel.point(along, across));
    const [now, first, last] = [panel.along(timeUs), panel.first - 11, panel.last + 11];
    const edge = `M${corner(now, first)}L${corner(now, last)}`;
    set(this.#cursor, { d: edge });
    const lanes = this.#isFilm ? panel.figure.parties.map(({ id }) => panel.across(id)) : [];
    set(this.#guides, {
      d: lanes.map((lane) => `M${corner(now, lane)}L${corner(panel.end, lane)}`).join(""),
    });
    set(this.#veil, { d: `${edge}L${corner(panel.end + 2, last)}L${corner(panel.end + 2, first)}z` });
    this.#root.toggleAttribute("data-at-end", timeUs >= panel.figure.story.untilUs && !this.#view?.isPlaying);
    for (const each of [this.#veil, this.#guides, this.#cursor]) show(each, !isOver);
    this.#nameDestinations(panel, timeUs);
    for (const [element, us, from = -Infinity] of this.#timed) {
      const isAhead = this.#isFilm && us > 0 && from > now; // It would stand beside an arrow that isn't there yet.
      element.toggleAttribute("data-coming", !isOver && (us > timeUs || isAhead));
    }
    const name = `Space-time diagram${dragging?.move ? `: drag the ${dragging.figure.handle}` : ""}`;
    if (!this.seek && !dragging?.move) return set(this.#root, { role: "img", "aria-label": name });
    const place = moments.findLastIndex((item) => momentOf(item) <= timeUs);
    set(this.#root, {
      role: "slider",
      tabindex: 0,
      "aria-label": name,
      "aria-valuemax": dragging ? this.#stops.length - 1 : moments.length,
      "aria-valuenow": dragging?.place ?? place + 1,
      "aria-valuetext":
        dragging?.says ??
        (place < 0 ? "The start" : describe(moments[place], panel.figure, this.#hidesWords)),
    });
  }

  /**
   * Label the tip of each arrow that a film's veil cuts off, since it may end on another node's line.
   * @param {Panel} panel
   * @param {number} timeUs
   */
  #nameDestinations(panel, timeUs) {
    this.#destinations.replaceChildren();
    if (!this.#isFilm || panel.style.isDownward) return;
    const [x, { size }] = [panel.along(timeUs), panel.style];
    /** @type {number[]} */
    const taken = [];
    for (const { item, tone, line } of panel.strokes) {
      const target = panel.figure.parties.find(({ id }) => id === item?.target);
      const [a, b] = line;
      if (!target?.isNode || x <= a.x + size || x >= b.x - 1) continue;
      const [text, y] = [`to ${target.name}`, a.y + ((b.y - a.y) * (x - a.x)) / (b.x - a.x) - 0.6 * size];
      if (taken.some((other) => Math.abs(other - y) < size)) continue;
      taken.push(y);
      const box = { x: x + 4, y, width: measure(text, size), height: 1.2 * size };
      paintLabel({ ...box, lines: [text], size, tone, isOnLine: true }, this.#destinations);
    }
  }

  /** A handle that's taken by its edge must not jump to the pointer. @param {PointerEvent} event */
  #noteGrip({ target, clientX, clientY }) {
    const ring = /** @type {Element} */ (target).closest("[data-handle]");
    const box = (ring ?? this.#root.querySelector("[data-stroke=handle]"))?.getBoundingClientRect();
    const [dx, dy] = box ? [box.x + box.width / 2 - clientX, box.y + box.height / 2 - clientY] : [0, 0];
    const isTaken = box !== undefined && Math.hypot(dx, dy) <= box.width / 2 + 1;
    [this.#gripOffset, this.#gripX] = isTaken ? [dx, clientX] : [0, null];
  }

  /** @param {PointerEvent} event */
  #drag({ clientX, clientY }) {
    if (this.#gripX !== null && Math.abs(clientX - this.#gripX) < TREMBLE_MAX) return;
    this.#gripX = null;
    const { x } = new DOMPoint(clientX + this.#gripOffset, clientY).matrixTransform(
      this.#root.getScreenCTM()?.inverse(),
    );
    const distances = this.#stops.map((stop) => Math.abs((stop?.x ?? Infinity) - x));
    this.#view?.dragging?.move?.(distances.indexOf(Math.min(...distances)));
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const by = KEYS[event.key];
    if (!by || !this.#view || event.altKey) return;
    event.preventDefault();
    const { dragging, timeUs } = this.#view;
    if (dragging) {
      // The next key may come before the next frame.
      const place = clamp(0, dragging.place + by, this.#stops.length - 1);
      this.#view = { ...this.#view, dragging: { ...dragging, place } };
      return dragging.move?.(place);
    }
    const ahead = this.#moments.map(momentOf).filter((us) => (by > 0 ? us > timeUs : us < timeUs));
    const us = ahead.at(by === 1 || by === -Infinity ? 0 : -1);
    if (us !== undefined || by > 0) this.seek?.(us ?? Infinity);
  }
}
