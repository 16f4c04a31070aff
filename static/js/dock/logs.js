/**
 * The logs tab: every node's log, aligned by index so that differences stand out. Only visible cells are
 * created.
 */
import { isShortcut, make, setText } from "../core/dom.js";
import { hasTicks } from "../diagram/logs/entries.js";
import { apartWords } from "../diagram/logs/lag.js";
import { trackWrite } from "../panels/explanations/why.js";
import { lastIndex, replicaOf } from "../core/state.js";
import {
  flushedWords,
  positionWords,
  roleLabels,
  seconds,
  skinOf,
  termWords,
  wordsOf,
} from "../core/vocabulary.js";

/** A column's width in CSS pixels. The style sheet uses the same value. */
const PITCH = 68;
const SPARE = 3;
const TERM_COLOURS = 6;

/** @typedef {{ node: string, index: number, entry: Entry, words: string, class: string, isDiscarded: boolean }} LogCell */

export class LogsTab {
  /** @type {ClusterState | null} */
  #state = null;
  #drawn = "";
  /** @type {Map<string, HTMLElement>} cells by node and index */
  #cells = new Map();
  /** @type {Map<string, Record<"element" | "name" | "about" | "progress" | "track", HTMLElement>>} */
  #rows = new Map();
  /** @type {Map<HTMLElement, LogCell>} */
  #meant = new Map();
  #first = 1;
  #last = 0;
  /** Scroll position and width. Cached, because reading them forces a layout. */
  #sight = { left: 0, width: 0, names: 240 };
  /** The cell in the tab order. */
  #active = "";

  /** @param {Page} page @param {() => void} redraw */
  constructor(page, redraw) {
    this.page = page;
    this.redraw = redraw;
    const corner = make("span.log-corner", { role: "columnheader" }, "Node");
    this.indexes = make("div.log-line.log-heads", { role: "row" }, corner);
    this.table = make(
      "div.log-grid",
      { role: "grid", "aria-label": "Logs of the nodes, by index" },
      this.indexes,
    );
    this.frameElement = make("div.log-frame", this.table);
    this.says = make("p.dock-says", { role: "status" });
    this.element = make(
      "div.dock-tab.logs",
      this.frameElement,
      make("div.log-foot", legend(page.store.newest), this.says),
    );
    const look = () => {
      const { scrollLeft, clientWidth } = this.frameElement;
      this.#sight = {
        left: scrollLeft,
        width: clientWidth,
        names: parseFloat(getComputedStyle(this.table).getPropertyValue("--names")) || 240,
      };
      redraw();
    };
    this.frameElement.addEventListener("scroll", look, { passive: true });
    new ResizeObserver(look).observe(this.frameElement);
    this.table.addEventListener("click", (event) => this.#choose(event.target));
    this.table.addEventListener("focusin", (event) => this.#reach(event.target));
    this.table.addEventListener("keydown", (event) => this.#key(event));
  }

  frame() {
    const { page, frameElement: frame } = this;
    const sight = this.#sight;
    const state = page.store.state;
    if (state === null) return;
    const drawn = [sight.left, sight.width, JSON.stringify(page.highlighted)].join();
    // Logs don't change with every message, so compare only what matters.
    if (
      drawn === this.#drawn &&
      this.#state !== null &&
      state.nodes === this.#state.nodes &&
      state.operations === this.#state.operations
    )
      return;
    this.#drawn = drawn;
    this.#state = state;
    // Start at the latest entries.
    const wasAtEnd =
      this.#last === 0 || sight.left + sight.width >= sight.names + (this.#last - this.#first + 1) * PITCH;
    const last = this.#measure(state);
    const hasGrown = last !== this.#last;
    this.#last = last;
    this.#draw(state);
    if (hasGrown && wasAtEnd) {
      frame.scrollLeft = frame.scrollWidth;
      this.redraw();
    }
  }

  /** Find the first index, and return the last one. @param {ClusterState} state */
  #measure(state) {
    const replicas = Object.keys(state.nodes).map((node) => replicaOf(state, node));
    const last = Math.max(
      0,
      ...replicas.map(lastIndex),
      ...replicas.flatMap((replica) => replica.discarded.slice(-50).map((entry) => entry.index)),
    );
    this.#first = Math.min(
      ...replicas.map((replica) => replica.log[0]?.index ?? Infinity),
      Math.max(1, last),
    );
    return last;
  }

  /** @param {ClusterState} state */
  #draw(state) {
    const sight = this.#sight;
    const count = Math.max(0, this.#last - this.#first + 1);
    const from = this.#first + Math.max(0, Math.floor(sight.left / PITCH) - SPARE);
    const to = Math.min(this.#last, from + Math.ceil(sight.width / PITCH) + 2 * SPARE);
    this.table.style.setProperty("--columns", String(count));
    this.table.setAttribute("aria-colcount", String(count + 1));
    const labels = roleLabels(state);
    const [leader] = state.leaders;
    /** @type {Set<string>} */
    const kept = new Set();
    for (let index = from; index <= to; index++) this.#drawHead(index, kept);
    const nodes = Object.keys(state.nodes);
    for (const node of nodes) {
      const row = this.#row(node);
      const replica = replicaOf(state, node);
      setText(row.name, node);
      const late = apartWords(state, node);
      const known = leader === null ? undefined : replicaOf(state, leader).progress[node];
      const about = `${labels[node]}${state.nodes[node].state === "paused" ? ", paused" : ""}${termWords(state, replica.term, ", ")}${late === "" ? "" : `, ${late}`}`;
      setText(row.progress, known && hasTicks(state) ? ` · match ${known.match}, next ${known.next}` : "");
      setText(row.about, about);
      row.element.dataset.state = state.nodes[node].state === "dead" ? "dead" : replica.role;
      const cells = cellsOf(state, node, leader, from, to);
      row.element.classList.toggle(
        "has-discarded",
        cells.some((cell) => cell.isDiscarded),
      );
      for (const cell of cells) this.#drawCell(row.track, cell, kept);
    }
    for (const [node, { element }] of this.#rows) {
      if (nodes.includes(node)) continue;
      element.remove();
      this.#rows.delete(node);
    }
    for (const [key, element] of this.#cells) {
      if (kept.has(key) || element === document.activeElement) continue;
      element.remove();
      this.#cells.delete(key);
      this.#meant.delete(element);
    }
    this.#offer();
  }

  /** @param {number} index @param {Set<string>} kept */
  #drawHead(index, kept) {
    const key = `# ${index}`;
    kept.add(key);
    let head = this.#cells.get(key);
    if (head === undefined) {
      head = make(
        "span.log-index",
        { role: "columnheader" },
        String(skinOf(this.#state)?.fetches ? index - 1 : index),
      );
      this.indexes.append(head);
      this.#cells.set(key, head);
    }
    head.style.setProperty("--at", String(index - this.#first));
  }

  /** @param {string} node */
  #row(node) {
    const known = this.#rows.get(node);
    if (known !== undefined) return known;
    const name = make("b");
    const [about, progress] = [make("span"), make("span.log-progress")];
    const head = make("span.log-name", { role: "rowheader" }, name, make("small", about, progress));
    const track = make("span.log-track", { role: "presentation" });
    const element = make("div.log-line", { role: "row" }, head, track);
    const row = { element, name, about, progress, track };
    this.#rows.set(node, row);
    const earlier = [...this.#rows.keys()].filter((other) => other < node);
    this.table.children[earlier.length].after(element); // The first child has the indexes.
    return row;
  }

  /** @param {HTMLElement} track @param {LogCell} cell @param {Set<string>} kept */
  #drawCell(track, cell, kept) {
    const key = `${cell.node} ${cell.index} ${cell.isDiscarded ? "discarded" : ""}`;
    kept.add(key);
    let element = this.#cells.get(key);
    if (element === undefined) {
      element = make(
        "span",
        { tabIndex: -1, role: "gridcell", "data-cell": key },
        make("span.log-value"),
        make("small"),
        make("span.hidden"),
      );
      track.append(element);
      this.#cells.set(key, element);
    }
    this.#meant.set(element, cell);
    const lit = this.page.highlighted?.operation;
    const className = `log-cell ${cell.class}${lit !== undefined && lit === cell.entry.operation ? " lit" : ""}`;
    if (element.className !== className) element.className = className;
    element.style.setProperty("--at", String(cell.index - this.#first));
    const { words } = cell;
    if (element.title === words) return;
    element.title = words;
    element.setAttribute("aria-colindex", String(cell.index - this.#first + 2));
    setText(element.children[0], cell.entry.label);
    setText(
      element.children[1],
      termWords(this.#state, cell.entry.term) && wordsOf(this.#state).term[0] + cell.entry.term,
    );
    setText(element.children[2], ` ${words}`);
  }

  // --- choosing --------------------------------------------------------------------------------------

  /** @param {EventTarget | null} target */
  #cellAt(target) {
    const element = target instanceof Element ? target.closest("[data-cell]") : null;
    return element instanceof HTMLElement ? this.#meant.get(element) : undefined;
  }

  /** @param {EventTarget | null} target */
  #choose(target) {
    const cell = this.#cellAt(target);
    if (cell === undefined) return;
    this.#tell(cell);
    const { operation } = cell.entry;
    const isLit = operation === null || this.page.highlighted?.operation === operation;
    this.page.highlight(isLit ? null : { operation: /** @type {number} */ (operation) });
  }

  /** @param {LogCell} cell */
  #tell({ words, entry }) {
    const operation = entry.operation === null ? undefined : this.#state?.operations[entry.operation];
    if (operation === undefined) return setText(this.says, words);
    const { id, client, called_us, lost_because } = operation;
    const lost = lost_because ? ` LOST: ${lost_because}` : "";
    this.says.replaceChildren(
      `${words}. Asked by client ${client} at ${seconds(this.#state, called_us)}.${lost} `,
      trackWrite(this.page, id, entry.label),
    );
  }

  /** @param {EventTarget | null} target */
  #reach(target) {
    const cell = this.#cellAt(target);
    if (cell === undefined) return;
    this.#active =
      /** @type {HTMLElement} */ (/** @type {Element} */ (target).closest("[data-cell]")).dataset.cell ?? "";
    this.#offer();
    this.#tell(cell);
  }

  /** Put one cell in the tab order. */
  #offer() {
    const active = this.#meant.has(/** @type {HTMLElement} */ (this.#cells.get(this.#active)))
      ? this.#active
      : "";
    let first = active;
    for (const [key, element] of this.#cells) {
      if (!this.#meant.has(element)) continue;
      if (first === "") this.#active = first = key;
      element.tabIndex = key === first ? 0 : -1;
    }
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const cell = this.#cellAt(event.target);
    if (cell === undefined || isShortcut(event)) return;
    if (event.key === "Enter" || event.key === " ") this.#choose(event.target);
    else {
      const along = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
      const down = { ArrowUp: -1, ArrowDown: 1 }[event.key];
      if (along === undefined && down === undefined) return;
      this.#go(cell, along ?? 0, down ?? 0);
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {LogCell} cell @param {number} along @param {number} down */
  #go(cell, along, down) {
    const state = /** @type {ClusterState} */ (this.#state);
    const nodes = Object.keys(state.nodes);
    const node = nodes[Math.max(0, Math.min(nodes.length - 1, nodes.indexOf(cell.node) + down))];
    const { log } = replicaOf(state, node);
    if (log.length === 0) return;
    const index = Math.max(log[0].index, Math.min(log[log.length - 1].index, cell.index + along));
    const frame = this.frameElement;
    const left = (index - this.#first) * PITCH;
    const room = this.#sight.width - this.#sight.names - 16;
    if (left < frame.scrollLeft) frame.scrollLeft = left;
    else if (left + PITCH > frame.scrollLeft + room) frame.scrollLeft = left + PITCH - room;
    this.#sight.left = frame.scrollLeft;
    this.#draw(state);
    this.#cells.get(`${node} ${index} `)?.focus({ preventScroll: true });
  }
}

/** Return a log's cells between two indexes, including discarded entries. @param {ClusterState} state @param {string} node @param {string | null} leader @param {number} from @param {number} to @returns {LogCell[]} */
function cellsOf(state, node, leader, from, to) {
  const replica = replicaOf(state, node);
  const leading = leader === null || leader === node ? null : replicaOf(state, leader).log;
  const offset = replica.log[0]?.index ?? 1;
  /** @type {LogCell[]} */
  const cells = [];
  for (let index = Math.max(from, offset); index <= to && index - offset < replica.log.length; index++) {
    const entry = replica.log[index - offset];
    const operation = entry.operation === null ? undefined : state.operations[entry.operation];
    const isLost = operation?.lost === true && operation.term === entry.term && operation.index === index;
    const theirs = leading?.[index - (leading[0]?.index ?? 1)];
    const isDivergent = leading !== null && index >= (leading[0]?.index ?? 1) && theirs?.term !== entry.term;
    const isFlushed = index <= replica.flushed_index;
    const isCommitted = index <= replica.commit_index;
    const isApplied = index <= replica.applied_index;
    const facts = [
      `${node}, ${positionWords(state, index)}: ${entry.label}${termWords(state, entry.term, ", ")}`,
      isFlushed ? flushedWords(state) : "in memory",
      isCommitted ? "committed" : "",
      isApplied ? "applied" : "",
      isDivergent ? `not in the ${wordsOf(state).log} of ${leader}` : "",
      isLost ? "acknowledged and lost" : "",
    ];
    cells.push({
      node,
      index,
      entry,
      words: facts.filter((fact) => fact !== "").join(", "),
      isDiscarded: false,
      class: `term-${((entry.term - 1) % TERM_COLOURS) + 1}${isFlushed ? " flushed" : ""}${isCommitted ? " committed" : ""}${isApplied ? " applied" : ""}${isDivergent ? " divergent" : ""}${isLost ? " lost" : ""}`,
    });
  }
  for (const entry of replica.discarded) {
    if (entry.index < from || entry.index > to) continue;
    const isLost = entry.operation !== null && state.operations[entry.operation]?.lost === true;
    cells.push({
      node,
      index: entry.index,
      entry,
      isDiscarded: true,
      words: `${node}, ${positionWords(state, entry.index)}: ${entry.label}${termWords(state, entry.term, ", ")}, discarded (${entry.reason})${isLost ? ", acknowledged and lost" : ""}`,
      class: `gone${isLost ? " lost" : ""}`,
    });
  }
  return cells;
}

/** Return the legend for the marks on a cell. @param {ClusterState | null} state */
function legend(state) {
  const { leader, log } = wordsOf(state);
  const mark = (/** @type {string} */ className, /** @type {string} */ words) =>
    make("li", make("span", { className: `log-cell sample ${className}` }), words);
  return make(
    "ul.log-legend",
    { "aria-label": "Marks on a log entry" },
    mark("", "in memory"),
    mark("flushed", flushedWords(state)),
    mark("flushed committed", "committed"),
    mark("flushed applied", "applied"),
    mark("flushed divergent", `not in the ${leader}’s ${log}`),
    mark("gone", "discarded"),
    mark("flushed lost", "told OK, lost"),
  );
}
