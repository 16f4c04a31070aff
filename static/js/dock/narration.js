/** The Narration tab: what happened, newest first. Its deepest level of detail has every event of the simulator. */
import { announce } from "../core/announcer.js";
import { make, makeButton, setText } from "../core/dom.js";
import { provenance } from "../panels/explanations/provenance.js";
import { marked } from "../panels/playback/narrator.js";
import { counted } from "../core/phrases.js";
import { firstAfter } from "../core/store.js";
import { seconds } from "../core/vocabulary.js";
import { RowSelection } from "./selection.js";
import { Rows } from "./rows.js";
import { operationAt } from "../diagram/spacetime/model.js";
import { describeStep } from "./descriptions.js";

const LEVELS = {
  told: "The story",
  elections: "Elections in detail",
  faults: "Faults in detail",
  writes: "Writes in detail",
  reads: "Reads in detail",
  network: "Messages in detail",
  all: "Every event",
};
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

export class NarrationTab {
  /** @type {Step[]} the events that pass the filters, oldest first */
  #list = [];
  /** The last step checked, and the filters used. */
  #scanned = 0;
  #filters = "";
  /** @type {Step[] | null} */
  #steps = null;
  #version = -1;

  /** @param {Page} page @param {import("./feed.js").Feed} feed @param {() => void} redraw */
  constructor(page, feed, redraw) {
    this.page = page;
    this.feed = feed;
    this.selection = new RowSelection(page);
    const levels = Object.entries(LEVELS).map(([value, words]) => new Option(words, value));
    this.kind = make("select", { ariaLabel: "Level of detail", onchange: redraw }, ...levels);
    this.search = make("input", {
      type: "search",
      placeholder: "Search",
      spellcheck: false,
      autocomplete: "off",
      "aria-label": "Search the events",
    });
    this.search.addEventListener("input", redraw);
    this.count = make("span.hint");
    /** @type {Rows<Step>} */
    this.rows = new Rows({
      name: "Events, newest first",
      className: "event-rows",
      empty: "No events like this. A long run keeps only its newest ones.",
      heads: ["Time", "What happened", "Why"],
      key: (step) => step.sequence,
      fill: (row, cells, step) => this.#fill(row, cells, step),
      subject: (step) => ({ sequence: step.sequence, operation: Number(operationOf(step)) || undefined }),
      moment: (step) => step.at_us,
      selection: this.selection,
    });
    this.element = make(
      "div.dock-tab.events",
      make("div.dock-tools", this.search, this.kind, this.count),
      this.rows.element,
    );
  }

  /** @param {string} [level] */
  enter(level) {
    if (level) this.kind.value = level;
  }

  frame() {
    const filters = `${this.kind.value} ${this.search.value.trim().toLowerCase()}`;
    const isFiltered = this.#filters !== "" && filters !== this.#filters;
    if (isFiltered) this.rows.rewind();
    if (!this.rows.isDue(this.page, this.feed.version)) return;
    this.#scan(filters);
    const steps = this.#list.slice(0, firstAfter(this.#list, this.selection.listUs)).reverse();
    setText(this.count, counted(steps.length, "event"));
    // The count changes all the time, so it's only spoken when somebody filters.
    if (isFiltered) announce(counted(steps.length, "event"));
    this.rows.show(steps);
    const { key } = this.selection;
    const chosen = steps.find(({ sequence }) => sequence === key);
    this.selection.describe(chosen ? this.#details(chosen) : []);
  }

  /** Check the new steps, or all of them if the filters have changed. @param {string} filters */
  #scan(filters) {
    const { store } = this.page;
    if (filters !== this.#filters || this.feed.version !== this.#version || store.steps !== this.#steps) {
      this.#steps = store.steps;
      this.#filters = filters;
      this.#version = this.feed.version;
      this.#list = [];
      this.#scanned = 0;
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
    // Events with no narration and no description appear only under *Every event*.
    if (step.text === null && this.#describe(step) === "") return false;
    const first = step.name.split(".")[0];
    if (first !== "operation" && first !== "request") return KIND_OF[first] === kind;
    const operation = operationOf(step);
    const isRead = operation !== null && this.feed.space.course(operation)?.operation.kind === "read";
    return kind === (isRead ? "reads" : "writes");
  }

  /** @param {HTMLElement} row @param {HTMLElement[]} cells @param {Step} step */
  #fill(row, cells, step) {
    // A message's description is only known once the feed has caught up.
    if (row.dataset.version !== String(this.#version)) this.#write(row, cells, step);
    const { highlighted } = this.page;
    const operation = operationOf(step) ?? undefined;
    row.classList.toggle(
      "lit",
      highlighted !== null &&
        (highlighted.sequence === step.sequence ||
          (operation !== undefined && String(highlighted.operation) === operation)),
    );
    const course = operation === undefined ? undefined : this.feed.space.course(operation);
    const isLost = course !== undefined && operationAt(course, this.selection.listUs).lost;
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
    row.dataset.version = String(this.#version);
    row.className = "rows-line event";
    const operation = operationOf(step);
    setText(cells[0], seconds(page.store.newest, step.at_us));
    const text = make("span.event-text");
    if (step.text !== null) text.append(...marked(step.text));
    else text.append(`${this.#describe(step)} `, make("code.event-name", step.name));
    cells[1].replaceChildren(text);
    if (cells[2].firstChild) return;
    // On a row marked LOST, explain the loss rather than the event.
    const explain = () =>
      page.why(step.sequence, row.classList.contains("lost") ? Number(operation) : undefined);
    const name = `Why? ${step.text ?? step.name}`;
    cells[2].append(
      makeButton("Why?", explain, { className: "button small", tabIndex: -1, "aria-label": name }),
    );
  }

  /** @param {Step} step */
  #details(step) {
    const course = this.feed.space.course(operationOf(step) ?? "");
    const words = step.text ?? (this.#describe(step) || step.name);
    if (course === undefined) return [words];
    return [words, provenance(this.page.store.newest, operationAt(course, this.selection.listUs)).join(" ")];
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
