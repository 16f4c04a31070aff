/**
 * Explains the diagram one thing at a time: a mark when it first decides something, whatever is pointed at or focused,
 * and in the playground that nodes and wires can be clicked.
 */
import { make } from "../../core/dom.js";
import { kept } from "../../core/kept.js";
import { overlaps, padded, spanning } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { CORRIDOR } from "../layout/space.js";
import { laneY } from "../layout/wires.js";
import { isDeciding } from "./deciding.js";
import { freePlace } from "./free-place.js";
import { isDrawn, MARKS, meaningsOf } from "./marks.js";

/** @typedef {{ element: Element, selector: string, isAsked: boolean }} Subject `isAsked` if it's pointed at or focused */

/** How long an explanation stays, and how long it is until the next one. */
const SHOWN_MS = 5000;
const PAUSE_MS = 10_000;
/** A tip that had to give way sooner than this comes again. */
const READ_MS = 1500;
/** How long the picture has to be without a caption first. */
const QUIET_MS = 1200;
/** The widths at which a tip is tried, in pixels. A narrow one has more lines, but fits between two nodes. */
const WIDTHS = [420, 260, 180, 130];
/** A tip at a narrower width has to be this much nearer to its mark. */
const NEARER = 60;
/** A tip that nobody asked for stands no farther than this from the middle of its mark. */
const DISTANCE_MAX = 150;
/** The parts that a tip never covers. Votes and copies travel on the wires. */
const KEPT_CLEAR = [
  ".node, .ring, .client, .actor, .unsent, .cell:not(.blank *), .rows, .answer, .confirmation",
  ".hub, .link .box, .wire, .message:not(.wordless), .still text, .click-hint span",
  ".work > *, .flow, .pile, .write-mark, .map-part, .row-replica",
].join();
/** The least distance from a tip to anything else. */
const MARGIN = 3;
const STORED_AS = "marks-explained";
/** Stored among the explained marks once a node or a wire has been clicked. */
const HINT = "hint";
const HINT_SIZE = { width: 240, height: 16 };
/** The figures that carry marks. */
const FIGURES = ".cell, .link, .node, .message, .flow, .tray";

/** Explain the marks of a page's diagram. @param {HTMLElement} tip @param {Page} page */
export function explainMarks(tip, page) {
  const legend = new Legend(tip, page);
  if (document.body.dataset.page === "play" && !legend.known.has(HINT))
    offerHint(page, () => legend.learn(HINT));
}

class Legend {
  /** The marks that this browser has had explained. @type {Set<string>} */
  known = new Set(kept.get(STORED_AS)?.split(","));
  /** The mark that the tip stands by, and the selector that it must keep matching. @type {Subject | null} */
  #subject = null;
  /** The layout for which the tip's place was chosen. @type {import("../layout/layout.js").Layout | null} */
  #layout = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {HTMLElement} tip @param {Page} page */
  constructor(tip, page) {
    this.tip = tip;
    this.page = page;
    const { host } = page.stage;
    host.addEventListener("pointerover", ({ target }) => this.#point(target, false));
    host.addEventListener("focusin", ({ target }) => this.#point(target, true));
    for (const kind of ["pointerleave", "focusout", "click"]) host.addEventListener(kind, () => this.#hide());
    addEventListener("keydown", ({ key }) => key === "Escape" && this.#hide());
    host.addEventListener("drawn", () => this.#follow());
    // The first picture has enough to take in: begin once the person has done something.
    document.addEventListener("page:act", () => this.#wait(QUIET_MS));
  }

  /** @param {string} mark */
  learn(mark) {
    this.known.add(mark);
    kept.set(STORED_AS, [...this.known].join());
  }

  /** Hide the tip unless it was asked for, and look for a new mark later. @param {number} ms */
  #wait(ms) {
    if (!this.#subject?.isAsked) this.#hide();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#introduce(), ms);
  }

  #introduce() {
    const { host, view } = this.page.stage;
    if (
      !view ||
      view.cue ||
      this.#subject ||
      document.querySelector(":popover-open, .provenance:not([hidden])")
    )
      return this.#wait(QUIET_MS);
    for (const [selector, words] of MARKS) {
      if (this.known.has(selector) || !isDeciding(selector, view.state)) continue;
      const element = [...host.querySelectorAll(selector)].findLast(isInSight);
      if (!element) continue;
      this.#show({ element, selector, isAsked: false }, [words]);
      if (this.#subject === null) continue; // There's no room for it now.
      if (!this.tip.checkVisibility()) return this.#hide(); // This page explains its own marks.
      this.#timer = setTimeout(() => this.#finish(selector), READ_MS);
      return;
    }
    this.#timer = setTimeout(() => this.#introduce(), QUIET_MS);
  }

  /** Count a mark as explained if its tip has stayed long enough to be read. @param {string} selector */
  #finish(selector) {
    if (this.#subject?.selector !== selector) return this.#introduce();
    this.learn(selector);
    this.#timer = setTimeout(() => this.#wait(PAUSE_MS), SHOWN_MS - READ_MS);
  }

  /** @param {EventTarget | null} target @param {boolean} isFocus */
  #point(target, isFocus) {
    if (!(target instanceof Element) || (isFocus && !target.matches(":focus-visible"))) return;
    const figure = target.closest(FIGURES);
    // An operation has a card of its own, which also explains its marks.
    if (!figure || this.page.store.state?.operations[figure.getAttribute("data-operation") ?? ""])
      return this.#hide();
    // The keyboard reaches neither logs nor rings, so a node speaks for its own.
    const id = figure.getAttribute("data-id");
    const own = figure.matches(".node") ? `[data-ring="${id}"]${isFocus ? `, [data-log="${id}"]` : ""}` : "";
    const lines = meaningsOf([figure, ...(own ? this.page.stage.host.querySelectorAll(own) : [])]);
    if (lines.length === 0) return this.#hide();
    this.#show(
      { element: figure, selector: `[class="${figure.getAttribute("class")}"]`, isAsked: true },
      lines,
    );
  }

  /** @param {Subject} subject @param {string[]} lines */
  #show(subject, lines) {
    this.#subject = subject;
    this.tip.replaceChildren(...lines.map((line) => make("p", line)));
    this.tip.hidden = false;
    this.#place(subject);
  }

  /** Stand in the free place that's nearest to the mark. Without one, only a tip that was asked for is shown. @param {Subject} subject */
  #place({ element, isAsked }) {
    const { layout, host } = this.page.stage;
    const { tip } = this;
    const [mark, frame, taken] = [boxOf(element), frameOf(host), takenIn(host)];
    this.#layout = layout;
    let best = null;
    for (const widthMax of WIDTHS) {
      tip.style.setProperty("--width", `${widthMax}px`);
      const place = freePlace(tip.getBoundingClientRect(), mark, frame, taken);
      if (place && (best === null || place.cost + NEARER < best.cost)) best = { ...place, widthMax };
    }
    if (!isAsked && (best === null || best.cost > DISTANCE_MAX)) return this.#hide();
    tip.style.setProperty("--width", `${best?.widthMax ?? WIDTHS[0]}px`);
    // As a last resort, it stands below the picture.
    tip.style.left = `${best?.x ?? frame.x + (frame.width - tip.offsetWidth) / 2}px`;
    tip.style.top = `${best?.y ?? frame.y + frame.height}px`;
    this.#outline(mark);
  }

  /** Put the tip's outline around its mark. @param {DOMRect} mark */
  #outline({ left, top, width, height }) {
    for (const [name, pixels] of Object.entries({ left, top, width, height }))
      this.tip.style.setProperty(`--mark-${name}`, `${pixels}px`);
  }

  #hide() {
    this.#subject = null;
    this.tip.hidden = true;
  }

  /** Stay with the mark, but give way to a caption or a new figure, and never explain a mark that has gone. */
  #follow() {
    if (this.#subject === null) return;
    const { element, selector } = this.#subject;
    const { host, layout, view } = this.page.stage;
    if (!element.matches(selector) || !isInSight(element) || view?.cue) return this.#hide();
    const tip = this.tip.getBoundingClientRect();
    if (layout !== this.#layout || takenIn(host).some((box) => overlaps(padded(tip, -1), box)))
      this.#place(this.#subject);
    else this.#outline(boxOf(element));
  }
}

/** Return whether a mark is drawn, and not in a part that a low box leaves out. @param {Element} mark */
const isInSight = (mark) => isDrawn(mark) && mark.checkVisibility({ opacityProperty: true });

/** @param {Element} mark */
const boxOf = (mark) => (mark.closest(".cell") ?? mark).getBoundingClientRect();

/** Return the part of the picture that's in the window. @param {Element} host */
function frameOf(host) {
  const { left, top, right, bottom } = host.getBoundingClientRect();
  return padded(
    spanning({ x: left, y: Math.max(0, top) }, { x: right, y: Math.min(innerHeight, bottom) }),
    -MARGIN,
  );
}

/** Return the places of all that a tip mustn't cover. @param {Element} host */
const takenIn = (host) =>
  [...host.querySelectorAll(KEPT_CLEAR)]
    .map((each) => each.getBoundingClientRect())
    .filter(({ width }) => width > 0)
    .map((box) => padded(box, MARGIN));

/** Say that nodes and wires can be clicked, until one has been. @param {Page} page @param {() => void} done */
function offerHint({ stage, store }, done) {
  const verb = matchMedia("(pointer: coarse)").matches ? "Tap" : "Click";
  const hint = make("p.click-hint", { hidden: true }, make("span", `${verb} a node or a wire to break it.`));
  stage.host.append(hint);
  const place = () => {
    const { layout, space, view } = stage;
    const isCalm = !store.showsAll && !view?.cue && layout?.lanes === 1 && layout.logs !== "work";
    // It comes last, and only where no wire or chip passes.
    const box =
      isCalm && Object.keys(view?.state.links ?? {}).length === 0
        ? space?.find(
            [{ ...HINT_SIZE, cost: 0 }],
            nextTo({ x: layout.width * 0.6, y: laneY(layout, 0) }, ["above"], layout.chip.height / 2 + 1),
            CORRIDOR,
          )
        : null;
    hint.hidden = !box;
    if (!box || !layout) return;
    for (const [name, units] of Object.entries({
      left: box.x,
      top: box.y,
      width: box.width,
      "font-size": HINT_SIZE.height - 2,
    }))
      hint.style.setProperty(name, `${units * layout.scale}px`);
  };
  const listening = new AbortController();
  const { signal } = listening;
  const finish = (/** @type {Event} */ { target }) => {
    if (!(target instanceof Element) || !target.closest(".node, .wire, .link")) return;
    listening.abort();
    hint.remove();
    done();
  };
  stage.host.addEventListener("drawn", place, { signal });
  stage.host.addEventListener("chosen", finish, { signal });
  place();
}
