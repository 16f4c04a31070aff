/** The editor's rows: each item with its thumbnail and its time. They can be chosen, dragged and moved by keys. */
import { byId, make, setText } from "../core/dom.js";
import { counted, stopwatch } from "../core/phrases.js";
import { prefetch } from "../wall/pictures/picture.js";
import { SlideView } from "../wall/slide.js";
import { minutesOf, nameOf, titleOf } from "./draft.js";
import { beforeStart } from "./item-view.js";
import { keyOf, previewAhead, previewOf } from "./previews.js";

/** @import { Draft, Entry } from "./draft.js" */
/** @import { Preview } from "./previews.js" */
/**
 * @typedef {object} ListEditor
 * @property {() => Draft} draft
 * @property {(entry: Entry) => void} choose
 * @property {(from: number, to: number) => void} move
 * @property {() => void} remove removes the chosen item
 * @property {() => void} onPreview called when an item's length has arrived
 */

/** Let a press go first. */
const nextTask = () => new Promise((resolve) => setTimeout(resolve));

class Row {
  title = make("b.entry-title");
  facts = make("span.hint");
  frame = make("div", { inert: true });
  button = make("button.order-row", { type: "button", "aria-describedby": "row-keys" });
  root = make("li", this.button);
  /** Names the item's slides: as they should be, as they were last asked for, and as they're known. */
  keys = { wanted: "", asked: "", known: "" };
  /** The slide in its thumbnail, as JSON. */
  drawn = "";
  isInSight = false;
  /** @type {Preview | undefined} */
  preview;
  /** @type {SlideView | undefined} */
  view;

  constructor() {
    const [grip, thumbnail] = [
      make("span.drag-handle"),
      make("div.entry-thumbnail", { "aria-hidden": true }, this.frame),
    ];
    this.button.append(grip, thumbnail, make("span", this.title, " ", this.facts));
  }
}

export class EntryList {
  #list = byId("entries");
  #adding = byId("add");
  #editor;
  /** @type {Map<Entry, Row>} */
  #rows = new Map();
  #isLoading = false;
  #isDrawing = false;
  #watcher = new IntersectionObserver((changes) => {
    for (const row of this.#rows.values())
      row.isInSight = changes.findLast(({ target }) => target === row.root)?.isIntersecting ?? row.isInSight;
    void this.#draw();
  });

  /** @param {ListEditor} editor */
  constructor(editor) {
    this.#editor = editor;
    void import(new URL("../../vendor/sortable.js", import.meta.url).href).then(({ Sortable }) =>
      Sortable.create(this.#list, {
        handle: matchMedia("(pointer: coarse)").matches ? ".drag-handle" : ".order-row", // A finger scrolls with the rest.
        forceFallback: true, // Firefox's own dragging doesn't start on a button.
        fallbackTolerance: 5,
        fallbackClass: "dragged-row",
        ghostClass: "drop-place",
        onEnd: (/** @type {{oldIndex: number, newIndex: number}} */ { oldIndex, newIndex }) => {
          editor.move(oldIndex, newIndex);
          this.focus();
        },
      }),
    );
  }

  /** Put the rows in the draft's order, with the buttons for adding under the chosen one. @param {Entry} [chosen] */
  arrange(chosen) {
    const { entries } = this.#editor.draft();
    const hasFocus = this.#list.contains(document.activeElement);
    const host = chosen ? this.#rowOf(chosen).root : byId("no-entries");
    if (this.#adding.parentElement !== host) host.append(this.#adding);
    for (const [entry, { root, view }] of this.#rows) {
      if (entries.includes(entry)) continue;
      this.#rows.delete(entry);
      this.#watcher.unobserve(root);
      view?.close();
      root.remove();
    }
    entries.forEach((entry, place) => {
      const { root, button } = this.#rowOf(entry);
      if (this.#list.children[place] !== root)
        this.#list.insertBefore(root, this.#list.children[place] ?? null);
      button.ariaCurrent = entry === chosen ? "true" : null;
      button.tabIndex = entry === chosen ? 0 : -1;
    });
    byId("no-entries").hidden = entries.length > 0;
    if (hasFocus) this.focus();
    host.scrollIntoView({ block: "nearest" });
  }

  /** Move the focus to the chosen row, or else to the first way to add one. */
  focus() {
    this.#adding.parentElement?.querySelector("button")?.focus({ preventScroll: true });
  }

  /** Write each row's words. */
  write() {
    let begins = 0;
    for (const entry of this.#editor.draft().entries) {
      const { title, facts, preview } = this.#rowOf(entry);
      const votes = preview?.slides.filter(
        ({ kind, question }) => kind === "ask" && question?.is_vote,
      ).length;
      const fault = entry.own.problem ? "needs fixing" : entry.own.warnings?.length ? "has a warning" : "";
      const parts = [
        stopwatch(Math.round(60 * begins)),
        `${minutesOf(entry)} min`,
        fault || (votes && counted(votes, "vote")),
      ];
      setText(title, titleOf(entry));
      setText(facts, parts.filter(Boolean).join(" · "));
      facts.classList.toggle("problem", fault !== "");
      begins += minutesOf(entry);
    }
  }

  /** Fetch the slides that have changed. Those of the chosen item don't wait for the others. @param {Entry} [chosen] */
  refresh(chosen) {
    for (const [{ fields }, { keys }] of this.#rows) keys.wanted = keyOf(fields);
    const row = chosen && this.#rowOf(chosen);
    if (row)
      void this.#take(row, (key) =>
        previewOf(key, () => key === row.keys.wanted && !!row.button.ariaCurrent),
      );
    void this.#load();
    void this.#draw();
  }

  /** Return how long an item's runs, words and votes take, or null if that isn't known. @param {Entry} entry */
  lengthOf(entry) {
    const { preview } = this.#rowOf(entry);
    return preview && !preview.problem ? preview.minutes : null;
  }

  /** @param {Entry} entry */
  #rowOf(entry) {
    const known = this.#rows.get(entry);
    if (known) return known;
    const row = new Row();
    row.button.onclick = () => this.#editor.choose(entry);
    row.button.onkeydown = (event) => this.#takeKey(event, entry);
    this.#rows.set(entry, row);
    this.#watcher.observe(row.root);
    return row;
  }

  /** @param {KeyboardEvent} event @param {Entry} entry */
  #takeKey(event, entry) {
    const { entries } = this.#editor.draft();
    const at = entries.indexOf(entry);
    const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: entries.length - 1 }[event.key];
    if (event.key === "Delete" && !event.repeat) (this.#editor.choose(entry), this.#editor.remove());
    if (to === undefined) return;
    event.preventDefault();
    if (event.altKey) this.#editor.move(at, to);
    else if (entries[to]) this.#editor.choose(entries[to]);
  }

  /** @param {Row} row @param {(key: string) => Promise<Preview | null>} ask */
  async #take(row, ask) {
    const key = (row.keys.asked = row.keys.wanted);
    const preview = await ask(key);
    if (!preview || key !== row.keys.wanted) return;
    [row.preview, row.keys.known] = [preview, key];
    this.#editor.onPreview();
    void this.#draw();
  }

  /** Fetch one item at a time, those in sight first. The others are only needed for their length. */
  async #load() {
    if (this.#isLoading) return;
    this.#isLoading = true;
    for (;;) {
      await nextTask();
      const missing = [...this.#rows.values()].filter(({ keys }) => keys.known !== keys.wanted);
      if (missing.length === 0) break;
      const inSight = missing.filter(({ isInSight }) => isInSight);
      const untried = inSight.find(({ keys }) => keys.asked !== keys.wanted); // Most need only one attempt.
      await this.#take(untried ?? inSight[0] ?? missing[0], previewAhead);
    }
    this.#isLoading = false;
  }

  /** @param {Row} row */
  #coverOf({ preview }) {
    const slide = preview?.slides.find(({ id }) => id === preview.cover) ?? preview?.slides[0];
    return slide ? JSON.stringify(beforeStart(slide, nameOf(this.#editor.draft()))) : "";
  }

  /** Draw the thumbnails in sight, one at a time. */
  async #draw() {
    if (this.#isDrawing) return;
    this.#isDrawing = true;
    for (;;) {
      await nextTask();
      const row = [...this.#rows.values()].find(
        (each) => each.isInSight && each.drawn !== this.#coverOf(each),
      );
      if (!row) break;
      row.drawn = this.#coverOf(row);
      row.frame.hidden = row.drawn === "";
      if (row.drawn)
        await (row.view ??= new SlideView(row.frame)).show(JSON.parse(row.drawn), { still: true });
      const first = row.preview?.slides[0]?.picture;
      if (first) await prefetch(first.recording); // Choosing the row shows this one.
    }
    this.#isDrawing = false;
  }
}
