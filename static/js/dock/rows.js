/**
 * A virtual table: only visible rows exist, so ten thousand cost as little as twenty. The focused row stays
 * in the document wherever the table is scrolled.
 */
import { isShortcut, make } from "../core/dom.js";

const SPARE = 3;
/** How often a list follows a run that plays. */
const REFRESH_MS = 200;
/** How long the rows hold still after the pointer has moved over them, so that one can be pressed. */
const AIMING_MS = 1200;

/**
 * @template T
 * @typedef {object} RowsWhat
 * @property {string} name the table's accessible name
 * @property {string} className
 * @property {string[]} heads of the columns
 * @property {(item: T) => number} key a permanent key for a row
 * @property {(row: HTMLElement, cells: HTMLElement[], item: T) => void} fill fills in a row; called again when it may have changed
 * @property {(item: T) => Lit} subject what to mark in the picture
 * @property {(item: T) => number | undefined} moment the time to go to, if it's known
 * @property {import("./selection.js").RowSelection} selection
 * @property {boolean} [growsDown] true if the newest row is the last
 * @property {string} empty the text for an empty table
 */

/** @template T */
export class Rows {
  /** @type {Map<number, { row: HTMLElement, cells: HTMLElement[], item: T, position: number }>} */
  #made = new Map();
  /** @type {T[]} */
  #items = [];
  /** The inputs of the last drawing. @type {unknown[]} */
  #drawn = [];
  #dueMs = 0;
  /** The highlight at the last drawing. @type {Lit | null} */
  #lit = null;
  /** True while the newest row is in sight, and the table follows the run. */
  #follows = true;
  width = 0;
  /** The key of the row in the tab order. @type {number | null} */
  #active = null;
  #pitch = 0;
  #isAsked = false;
  /** Scroll position, and height without the header. Cached, because reading them forces a layout. */
  #sight = { top: 0, height: 0 };

  /** @param {RowsWhat<T>} what */
  constructor(what) {
    this.what = what;
    this.headRow = make("div.rows-line", { role: "row" }, ...what.heads.map(makeHead));
    this.heads = make("div.rows-head", { role: "rowgroup" }, this.headRow);
    this.body = make("div.rows-body", { role: "rowgroup" });
    this.none = make("p.rows-none.hint", what.empty);
    this.grid = make(
      "div",
      // While there is no row to focus, the table itself takes the focus, so that it scrolls by keyboard.
      { className: `rows ${what.className}`, role: "grid", "aria-label": what.name, tabIndex: 0 },
      this.heads,
      this.body,
    );
    this.element = make("div.rows-frame", this.grid, this.none, what.selection.element);
    this.grid.addEventListener(
      "scroll",
      () => {
        if (Math.abs(this.grid.scrollTop - this.#sight.top) < 1) return;
        this.#noteTop(this.grid.scrollTop);
        this.#ask();
      },
      { passive: true },
    );
    this.body.addEventListener("keydown", (event) => this.#key(event));
    this.body.addEventListener("focusin", (event) => this.#focused(event.target));
    this.body.addEventListener("click", (event) => {
      const held = this.#heldBy(event.target);
      if (held && !(event.target instanceof Element && event.target.closest("button")))
        this.#press(held.item);
    });
    this.body.addEventListener("pointermove", () => (this.#dueMs = performance.now() + AIMING_MS));
    this.body.addEventListener("pointerover", ({ target }) => {
      const held = this.#heldBy(target);
      what.selection.point(held ? what.subject(held.item) : null);
    });
    for (const name of ["pointerleave", "focusout"])
      this.body.addEventListener(name, () => what.selection.point(null));
    const observer = new ResizeObserver(() => {
      if (!this.grid.checkVisibility()) return;
      const { top } = this.#sight;
      this.#measure();
      this.#scrollTo(this.#follows ? this.#newestTop : top);
      // The details take their room from the table.
      if (what.selection.key !== null) this.#keepInSight(this.#positionOf(what.selection.key));
      this.#ask();
    });
    for (const part of [this.grid, this.heads]) observer.observe(part);
  }

  /** Return whether to list the rows again. @param {Page} page @param {unknown[]} others what else they depend on */
  isDue({ store, highlighted, isPlaying }, ...others) {
    if (this.width === 0) this.#measure();
    const inputs = [
      store.steps,
      store.sequence,
      store.viewUs,
      store.shard,
      store.showsAll,
      highlighted,
      ...others,
    ];
    if (inputs.every((each, place) => each === this.#drawn[place])) return false;
    if (isPlaying && highlighted === this.#lit && performance.now() < this.#dueMs) return false;
    [this.#drawn, this.#dueMs] = [inputs, performance.now() + REFRESH_MS];
    return true;
  }

  /** Show these rows. Unless the table follows the run, those in sight stay in place. @param {T[]} items */
  show(items) {
    const { key, subject, selection } = this.what;
    const { from } = this.#inSight();
    const anchor = this.#items[from];
    this.#items = items;
    this.none.hidden = items.length > 0;
    this.grid.setAttribute("aria-rowcount", String(items.length + 1));
    const isHeld = anchor !== undefined && (!this.#follows || this.#hasFocus() || selection.key !== null);
    const moved = isHeld ? Math.max(0, this.#positionOf(key(anchor))) - from : 0;
    this.#scrollTo(isHeld ? this.#sight.top + moved * this.#pitch : this.#newestTop);
    this.#draw();
    // Scroll to a request that was chosen elsewhere.
    const lit = selection.page.highlighted;
    if (lit !== this.#lit && lit?.operation !== undefined && selection.key === null) {
      const found = items.find((item) => subject(item).operation === lit.operation);
      if (found !== undefined) this.reveal(key(found));
    }
    this.#lit = lit;
  }

  /** Start again at the newest row, after a filter has changed. */
  rewind() {
    [this.#items, this.#drawn, this.#dueMs] = [[], [], 0];
    this.body.replaceChildren();
    this.#made.clear();
  }

  /** Change the columns, and return their heads. @param {string[]} heads */
  setHeads(heads) {
    if (heads.join() !== this.what.heads.join()) {
      this.what.heads = heads;
      this.headRow.replaceChildren(...heads.map(makeHead));
      this.rewind();
    }
    return /** @type {HTMLElement[]} */ ([...this.headRow.children]);
  }

  /** @param {number} pitch a row's height in pixels */
  setPitch(pitch) {
    if (pitch === this.#pitch) return;
    this.grid.style.setProperty("--row", `${pitch}px`);
    this.#measure();
  }

  /** Scroll a row to the top, below one other. @param {number} key */
  reveal(key) {
    this.#scrollTo((this.#positionOf(key) - 1) * this.#pitch);
    this.#draw();
  }

  /** @param {number} key */
  #positionOf(key) {
    return this.#items.findIndex((item) => this.what.key(item) === key);
  }

  get #topMax() {
    return Math.max(0, this.#items.length * this.#pitch - this.#sight.height);
  }

  get #newestTop() {
    return this.what.growsDown ? this.#topMax : 0;
  }

  /** @param {number} top */
  #noteTop(top) {
    this.#sight.top = top;
    this.#follows = Math.abs(top - this.#newestTop) <= this.#pitch / 2;
  }

  /** @param {number} wanted */
  #scrollTo(wanted) {
    this.body.style.height = `${this.#items.length * this.#pitch}px`;
    const top = Math.max(0, Math.min(wanted, this.#topMax));
    if (top !== this.#sight.top) this.grid.scrollTop = top;
    this.#noteTop(top);
  }

  /** Scroll just far enough to show a row. @param {number} position */
  #keepInSight(position) {
    const top = position * this.#pitch;
    this.#scrollTo(Math.min(top, Math.max(this.#sight.top, top + this.#pitch - this.#sight.height)));
  }

  /** @param {number} position */
  #focus(position) {
    this.#keepInSight(position);
    this.#draw();
    this.#made.get(this.what.key(this.#items[position]))?.row.focus({ preventScroll: true });
  }

  /** @param {T} item */
  #press(item) {
    const { selection, key, subject, moment } = this.what;
    selection.press(key(item), subject(item), moment(item));
  }

  /** @returns {{ from: number, to: number }} the visible range */
  #inSight() {
    if (this.#pitch === 0) return { from: 0, to: 0 };
    const from = Math.max(0, Math.floor(this.#sight.top / this.#pitch));
    return { from, to: Math.min(this.#items.length, from + Math.ceil(this.#sight.height / this.#pitch) + 1) };
  }

  #measure() {
    this.width = this.grid.clientWidth;
    this.#sight = { top: this.grid.scrollTop, height: this.grid.clientHeight - this.heads.offsetHeight };
    const pitch = parseFloat(getComputedStyle(this.grid).getPropertyValue("--row")) || 30;
    if (pitch === this.#pitch) return;
    this.#pitch = pitch;
    for (const held of this.#made.values()) held.position = -1; // Places each row again, at its new height.
  }

  #ask() {
    if (this.#isAsked) return;
    this.#isAsked = true;
    requestAnimationFrame(() => {
      this.#isAsked = false;
      this.#draw();
    });
  }

  #draw() {
    const sight = this.#inSight();
    const from = Math.max(0, sight.from - SPARE);
    const to = Math.min(this.#items.length, sight.to + SPARE);
    /** @type {Set<number>} */
    const kept = new Set();
    for (let position = from; position < to; position++) kept.add(this.#place(position));
    const focused = this.#hasFocus() && this.#positionOf(Number(this.#active)) >= 0 ? this.#active : null;
    for (const [key, { row }] of this.#made) {
      if (kept.has(key) || key === focused) continue;
      row.remove();
      this.#made.delete(key);
    }
    this.#offer(sight.from);
  }

  /** @param {number} position @returns {number} the row's key */
  #place(position) {
    const item = this.#items[position];
    const key = this.what.key(item);
    let held = this.#made.get(key);
    if (held === undefined) {
      const above = position > 0 && this.#made.get(this.what.key(this.#items[position - 1]))?.row;
      const cells = this.what.heads.map(() => make("span", { role: "gridcell" }));
      const row = make("div.rows-line", { role: "row", tabIndex: -1, "data-key": key }, ...cells);
      held = { row, cells, item, position: -1 };
      this.#made.set(key, held);
      // The rows stand in the document in the order in which they're read.
      this.body.insertBefore(row, above ? above.nextSibling : this.body.firstChild);
    }
    if (held.position !== position) {
      held.position = position;
      held.row.style.transform = `translateY(${position * this.#pitch}px)`;
      held.row.setAttribute("aria-rowindex", String(position + 2));
    }
    held.item = item;
    this.what.fill(held.row, held.cells, item);
    return key;
  }

  /** Put one row in the tab order. @param {number} first the first visible position */
  #offer(first) {
    if (this.#active === null || !this.#made.has(this.#active))
      this.#active = this.#items.length > first ? this.what.key(this.#items[first]) : null;
    this.grid.tabIndex = this.#active === null ? 0 : -1;
    for (const [key, { row }] of this.#made) {
      const tabIndex = key === this.#active ? 0 : -1;
      if (row.tabIndex === tabIndex) continue;
      row.tabIndex = tabIndex;
      for (const inner of row.querySelectorAll("button")) inner.tabIndex = tabIndex;
    }
  }

  #hasFocus() {
    return this.body.contains(document.activeElement);
  }

  /** @param {EventTarget | null} target */
  #heldBy(target) {
    const row = target instanceof Element ? target.closest("[data-key]") : null;
    return row === null ? undefined : this.#made.get(Number(row.getAttribute("data-key")));
  }

  /** @param {EventTarget | null} target */
  #focused(target) {
    const held = this.#heldBy(target);
    if (held === undefined) return;
    this.#active = this.what.key(held.item);
    this.#offer(0);
    this.what.selection.point(this.what.subject(held.item));
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const held = this.#heldBy(event.target);
    if (held === undefined || isShortcut(event)) return;
    const page = Math.max(1, Math.floor(this.#sight.height / this.#pitch) - 1);
    const next = {
      ArrowDown: held.position + 1,
      ArrowUp: held.position - 1,
      PageDown: held.position + page,
      PageUp: held.position - page,
      Home: 0,
      End: this.#items.length - 1,
    }[event.key];
    if (next !== undefined) this.#focus(Math.max(0, Math.min(this.#items.length - 1, next)));
    else if (event.key === "Enter" && event.target === held.row) this.#press(held.item);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
}

/** @param {string} words */
const makeHead = (words) => make("span", { role: "columnheader" }, words);
