/**
 * The narration and events tabs: what happened, newest first. The narration has every sentence that was told;
 * the events include the rest, by kind.
 */
import { announce } from "../core/announcer.js";
import { make, makeButton, setText } from "../core/dom.js";
import { provenance } from "../panels/explanations/provenance.js";
import { marked } from "../panels/playback/narrator.js";
import { counted } from "../core/phrases.js";
import { firstAfter } from "../core/store.js";
import { seconds } from "../core/vocabulary.js";
import { select } from "./operations.js";
import { Rows } from "./rows.js";
import { operationAt } from "../diagram/spacetime/model.js";
import { describeStep } from "./descriptions.js";

const REFRESH_MS = 120;
const KINDS = [
  ["all", "Everything"],
  ["elections", "Elections"],
  ["faults", "Faults"],
  ["writes", "Writes"],
  ["reads", "Reads"],
  ["network", "Network"],
];
/** @type {Record<string, string>} the kind of an event by the first word of its name */
const KIND_OF = {
  election: "elections",
  vote: "elections",
  prevote: "elections",
  leader: "elections",
  handover: "elections",
  term: "elections",
  node: "faults",
  link: "faults",
  network: "faults",
  entry: "writes",
  log: "writes",
  commit: "writes",
  write: "writes",
  store: "writes",
  read: "reads",
  message: "network",
};

export class EventsTab {
  #atMs = 0;
  #drawn = "";
  /** @type {Step[]} the events that pass the filters, oldest first */
  #list = [];
  /** The last step checked, and the filters used. */
  #scanned = 0;
  #filters = "";
  #version = -1;
  #shown = 0;
  /** @type {Lit | null} */
  #lit = null;
  #shownUs = 0;

  /** @param {Page} page @param {import("./feed.js").Feed} feed @param {() => void} redraw @param {boolean} isNarration */
  constructor(page, feed, redraw, isNarration) {
    this.page = page;
    this.feed = feed;
    this.kind = select("Kind of event", isNarration ? [["told", "Narration"]] : KINDS, redraw);
    this.kind.hidden = isNarration;
    this.search = make("input", {
      type: "search",
      placeholder: "Search",
      spellcheck: false,
      autocomplete: "off",
      "aria-label": "Search the events",
    });
    this.search.addEventListener("input", redraw);
    this.count = make("span.hint");
    this.says = make("p.dock-says");
    /** @type {Rows<Step>} */
    this.rows = new Rows({
      name: "Events, newest first",
      className: "event-rows",
      empty: "No events like this yet.",
      heads: ["Time", "What happened", "Why"],
      key: (step) => step.sequence,
      fill: (row, cells, step) => this.#fill(row, cells, step),
      choose: (step) => this.#choose(step),
      reach: (step) => this.#tell(step),
    });
    this.element = make(
      "div.dock-tab.events",
      make("div.dock-tools", this.search, this.kind, this.count),
      this.rows.element,
      this.says,
    );
  }

  /** @param {{ atMs: number }} moment */
  frame({ atMs }) {
    const { page } = this;
    const filters = `${this.kind.value} ${this.search.value.trim().toLowerCase()}`;
    const shownUs = page.store.shownUs;
    const drawn = [
      this.feed.version,
      page.store.sequence,
      shownUs,
      JSON.stringify(page.highlighted),
      filters,
    ].join();
    if (
      drawn === this.#drawn ||
      (filters === this.#filters && page.isPlaying && atMs - this.#atMs < REFRESH_MS)
    )
      return;
    this.#atMs = atMs;
    this.#drawn = drawn;
    this.#shownUs = shownUs;
    // The count changes all the time, so it's only spoken when somebody filters.
    const isFiltered = this.#filters !== "" && filters !== this.#filters;
    this.#scan(filters);
    const count = page.store.viewUs === null ? this.#list.length : firstAfter(this.#list, shownUs);
    const onTop = Math.max(0, count - this.#shown);
    this.#shown = count;
    setText(this.count, counted(count, "event"));
    if (isFiltered) announce(counted(count, "event"));
    this.rows.show(count, (position) => this.#list[count - 1 - position], onTop);
    this.#follow(count);
  }

  /** Check the new steps, or all of them if the filters have changed. @param {string} filters */
  #scan(filters) {
    const { store } = this.page;
    if (filters !== this.#filters || this.feed.version !== this.#version) {
      this.#filters = filters;
      this.#version = this.feed.version;
      this.#list = [];
      this.#scanned = 0;
      this.#shown = 0;
      this.rows.rewind();
    }
    const words = this.search.value.trim().toLowerCase();
    const kind = (this.element.dataset.kind = this.kind.value);
    for (; this.#scanned < store.steps.length; this.#scanned++) {
      const step = store.steps[this.#scanned];
      if (
        this.#isOf(step, kind) &&
        (words === "" ||
          step.text?.toLowerCase().includes(words) ||
          step.name.includes(words) ||
          (step.text === null && this.#describe(step).toLowerCase().includes(words)))
      )
        this.#list.push(step);
    }
  }

  /** @param {Step} step @param {string} kind */
  #isOf(step, kind) {
    if (kind === "told") return step.text !== null;
    if (kind === "all") return true;
    // Events with no narration and no description appear only under *Everything*.
    if (step.text === null && this.#describe(step) === "") return false;
    const first = step.name.split(".")[0];
    if (first !== "operation" && first !== "request") return KIND_OF[first] === kind;
    const operation = operationOf(step);
    const isRead = operation !== null && this.feed.space.course(operation)?.operation.kind === "read";
    return kind === (isRead ? "reads" : "writes");
  }

  /** @param {HTMLElement} row @param {HTMLElement[]} cells @param {Step} step */
  #fill(row, cells, step) {
    if (row.dataset.tone === undefined) this.#write(row, cells, step);
    const { highlighted } = this.page;
    const { operation } = cells[1].dataset;
    row.classList.toggle(
      "lit",
      highlighted !== null &&
        (highlighted.sequence === step.sequence ||
          (operation !== undefined && String(highlighted.operation) === operation)),
    );
    const course = operation === undefined ? undefined : this.feed.space.course(operation);
    const isLost = course !== undefined && operationAt(course, this.#shownUs).lost;
    if (isLost === row.classList.contains("lost")) return;
    row.classList.toggle("lost", isLost);
    if (isLost) cells[1].prepend(make("b", "LOST"));
    else cells[1].querySelector("b")?.remove();
  }

  /** @param {Step} step */
  #describe(step) {
    return describeStep(this.page.store.newest, step, this.feed.space);
  }

  /** @param {HTMLElement} row @param {HTMLElement[]} cells @param {Step} step */
  #write(row, cells, step) {
    const { page } = this;
    row.dataset.tone = step.tone ?? (step.text === null ? "technical" : "info");
    row.classList.add("event");
    const operation = operationOf(step);
    // Only on the text: the explanation card must not cover the buttons.
    if (operation !== null) cells[1].dataset.operation = operation;
    cells[0].append(
      makeButton(seconds(page.store.newest, step.at_us), () => page.seek(step.at_us), {
        className: "event-time",
        title: "Show this moment",
        tabIndex: -1,
      }),
    );
    const text = make("span.event-text");
    if (step.text !== null) text.append(...marked(step.text));
    else text.append(`${this.#describe(step)} `, make("code.event-name", step.name));
    cells[1].append(text);
    // On a row marked LOST, explain the loss rather than the event.
    const explain = () =>
      page.why(step.sequence, row.classList.contains("lost") ? Number(operation) : undefined);
    const name = `Why? ${step.text ?? step.name}`;
    cells[2].append(
      makeButton("Why?", explain, { className: "button small", tabIndex: -1, "aria-label": name }),
    );
  }

  /** @param {Step} step */
  #choose(step) {
    const { page } = this;
    const operation = operationOf(step);
    const isSame = page.highlighted?.sequence === step.sequence;
    this.#lit = isSame
      ? null
      : operation === null
        ? { sequence: step.sequence }
        : { sequence: step.sequence, operation: Number(operation) };
    page.highlight(this.#lit);
    this.#tell(step);
  }

  /** @param {Step} step */
  #tell(step) {
    const operation = operationOf(step);
    const course = operation === null ? undefined : this.feed.space.course(operation);
    const words = step.text ?? (this.#describe(step) || step.name);
    setText(
      this.says,
      course === undefined
        ? words
        : `${words} ${provenance(this.page.store.newest, operationAt(course, this.#shownUs)).join(" ")}`,
    );
  }

  /** Scroll to an item selected elsewhere. @param {number} count */
  #follow(count) {
    const lit = this.page.highlighted;
    if (lit === this.#lit) return;
    this.#lit = lit;
    if (lit === null) return;
    const { operation } = lit;
    const position = this.#list.findLastIndex(
      (step, at) =>
        at < count &&
        (step.sequence === lit.sequence ||
          (operation !== undefined && operationOf(step) === String(operation))),
    );
    if (position >= 0) this.rows.reveal(count - 1 - position);
  }
}

/** Return the id of the operation that a step is about, if any. @param {Step} step @returns {string | null} */
function operationOf(step) {
  for (const [, path, value] of step.patches) {
    if (path[0] === "operations" && path.length > 1) return String(path[1]);
    const made = /** @type {{ operation?: number | null } | null} */ (
      typeof value === "object" ? value : null
    );
    if (made?.operation) return String(made.operation);
  }
  return null;
}
