/** The Logs tab: who has what. As in the picture's stacks, each node is a column, and each index a row. */
import { make, makeButton, setText } from "../core/dom.js";
import { capital, counted } from "../core/phrases.js";
import { ofShard, replicaOf } from "../core/state.js";
import { flushedWords, positionWords, roleLabels, skinOf, termWords, wordsOf } from "../core/vocabulary.js";
import { entryWords, hasTicks, isReadable, isRecycled, termColour } from "../diagram/logs/entries.js";
import { apartWords } from "../diagram/logs/lag.js";
import { trackWrite } from "../panels/explanations/why.js";
import { Rows } from "./rows.js";
import { RowSelection } from "./selection.js";

/** In pixels, as in the style sheet. */
const [CHARACTER_WIDTH, INDEX_WIDTH, CELL_PADDING] = [7.2, 60, 12];
/** A longer value is cut off in its cell, and whole in the row's details. */
const LINES_MAX = 4;

/** @typedef {{ entry: Entry, marks: string[] }} Copy an entry that a node has, or has dropped */

export class LogsTab {
  #state = /** @type {ClusterState} */ ({});
  /** The operations that are lost. @type {Set<number | null>} */
  #lost = new Set();

  /** @param {Page} page @param {import("./ledger.js").Ledger} ledger */
  constructor(page, ledger) {
    this.page = page;
    this.ledger = ledger;
    this.selection = new RowSelection(page);
    /** @type {Rows<number>} */
    this.rows = new Rows({
      name: "Logs",
      className: "log-rows",
      empty: "The logs are empty.",
      heads: [],
      growsDown: true,
      key: (index) => index,
      fill: (row, cells, index) => this.#fill(row, cells, index),
      subject: (index) => this.#subjectAt(index),
      moment: (index) => this.#loggedAt(index),
      selection: this.selection,
    });
    this.toLost = makeButton("", () => this.rows.reveal(Number(this.toLost.value)), {
      className: "button small",
    });
    this.legend = make("div.log-legend");
    this.element = make(
      "div.dock-tab.logs",
      this.rows.element,
      make("div.dock-tools", this.toLost, this.legend),
    );
  }

  frame() {
    const { page, ledger, rows, selection } = this;
    void ledger.update();
    if (!rows.isDue(page, ledger.lines, rows.width)) return;
    const whole = /** @type {ClusterState} */ (page.store.stateAt(selection.listUs));
    const state = (this.#state = ofShard(whole, page.store.shard));
    this.#lost = new Set(ledger.lostBy(selection.listUs).map(({ operation }) => operation));
    for (const { id, lost } of Object.values(state.operations)) if (lost) this.#lost.add(id);
    const nodes = Object.keys(state.nodes);
    const entries = nodes.flatMap((node) =>
      replicaOf(state, node).log.concat(replicaOf(state, node).discarded),
    );
    this.#drawHeads(nodes);
    const longest = Math.max(1, ...entries.map(({ label }) => label.length));
    const perLine = Math.floor(((rows.width - INDEX_WIDTH) / nodes.length - CELL_PADDING) / CHARACTER_WIDTH);
    const lineCount = Math.min(LINES_MAX, Math.ceil(longest / Math.max(5, perLine)));
    // A dropped entry shares its cell with the one that replaced it.
    const isShared = nodes.some((node) =>
      replicaOf(state, node).discarded.some(({ index }) => this.#copiesAt(node, index).length > 1),
    );
    rows.setPitch(16 + 14 * lineCount * (isShared ? 2 : 1));
    rows.show([...new Set(entries.map(({ index }) => index))].sort((a, b) => a - b));
    const lost = entries.filter(({ operation }) => this.#lost.has(operation));
    this.toLost.hidden = lost.length === 0;
    this.toLost.value = String(Math.min(...lost.map(({ index }) => index)));
    setText(
      this.toLost,
      `Show ${counted(new Set(lost.map(({ operation }) => operation)).size, "lost write")}`,
    );
    if (this.legend.childElementCount === 0) this.legend.append(...makeLegend(state));
    this.#describe(selection.key);
  }

  /** @param {string[]} nodes */
  #drawHeads(nodes) {
    const state = this.#state;
    const [, ...heads] = this.rows.setHeads(["No.", ...nodes]);
    const [labels, [leader]] = [roleLabels(state, false), state.leaders];
    for (const [place, node] of nodes.entries()) {
      const [head, { role, term }, condition] = [
        heads[place],
        replicaOf(state, node),
        state.nodes[node].state,
      ];
      if (head.childElementCount === 0) head.append(make("small"), make("small"), make("b"));
      head.dataset.role = condition === "dead" ? condition : role;
      setText(head.children[0], condition === "up" ? labels[node] : condition);
      setText(head.children[1], termWords(state, term));
      const lag = apartWords(state, node).replaceAll(", ", "\n");
      head.classList.toggle("lags", lag !== "");
      setText(head.children[2], lag || (leader === null || leader === node ? "" : "up to date"));
    }
  }

  /** @param {string} node @param {number} index @returns {Copy[]} */
  #copiesAt(node, index) {
    const state = this.#state;
    const [replica, [leader]] = [replicaOf(state, node), state.leaders];
    const entry = entryAt(replica, index);
    const dropped = replica.discarded.findLast((each) => each.index === index);
    const copies = [];
    if (dropped && dropped.term !== entry?.term) copies.push({ entry: dropped, marks: ["dropped"] });
    if (entry) {
      const leading = leader === null ? replica : replicaOf(state, leader);
      const marks = Object.entries({
        unflushed: index > replica.flushed_index,
        unapplied: !isReadable(replica, entry),
        committed: hasTicks(state) && index <= replica.commit_index,
        divergent: index >= firstIndex(leading) && entryAt(leading, index)?.term !== entry.term,
        recycled: isRecycled(replica, index),
      });
      copies.push({ entry, marks: marks.filter(([, isSo]) => isSo).map(([mark]) => mark) });
    }
    for (const copy of copies) if (this.#lost.has(copy.entry.operation)) copy.marks.push("lost");
    return copies;
  }

  /** Return the entry that a row is about: a lost write, or else any write. @param {number} index @returns {Entry | undefined} */
  #entryOf(index) {
    const entries = Object.keys(this.#state.nodes).flatMap((node) =>
      this.#copiesAt(node, index).map(({ entry }) => entry),
    );
    const writes = entries.filter(({ operation }) => operation !== null);
    return writes.find(({ operation }) => this.#lost.has(operation)) ?? writes[0] ?? entries[0];
  }

  /** @param {number} index @returns {Lit} */
  #subjectAt(index) {
    const [state, entry] = [this.#state, this.#entryOf(index)];
    const has = (/** @type {string} */ node) => entryAt(replicaOf(state, node), index)?.term === entry?.term;
    return { operation: entry?.operation ?? undefined, nodes: Object.keys(state.nodes).filter(has) };
  }

  /** Return when a row's entry first came into a log. @param {number} index */
  #loggedAt(index) {
    const { steps, shard } = this.page.store;
    const term = this.#entryOf(index)?.term;
    const isIt = (/** @type {any} */ entry) => entry?.index === index && entry.term === term;
    return steps.find(({ patches }) =>
      patches.some(([, path, value]) => path[3] === shard && path[4] === "log" && [value].flat().some(isIt)),
    )?.at_us;
  }

  /** @param {HTMLElement} row @param {HTMLElement[]} cells @param {number} index */
  #fill(row, [place, ...cells], index) {
    const state = this.#state;
    setText(place, String(skinOf(state)?.fetches ? index - 1 : index));
    let isLit = this.selection.key === index;
    for (const [column, node] of Object.keys(state.nodes).entries()) {
      const [cell, copies] = [cells[column], this.#copiesAt(node, index)];
      isLit ||= copies.some(({ entry }) => entry.operation === this.page.highlighted?.operation);
      const words = this.#wordsFor(node, index, copies);
      if (cell.ariaLabel === words) continue;
      cell.ariaLabel = cell.title = words;
      cell.replaceChildren(...copies.map((copy) => makeEntry(state, copy)));
      if (copies.length === 0 && index < firstIndex(replicaOf(state, node))) cell.append("⋮");
    }
    row.classList.toggle("lit", isLit);
  }

  /** @param {string} node @param {number} index */
  #wordsFor(node, index, copies = this.#copiesAt(node, index)) {
    const [state, meanings] = [this.#state, meaningsOf(this.#state)];
    const told = copies.map(({ entry, marks }) => {
      const name = `${entryWords(entry)}${termWords(state, entry.term, ", ")}`;
      return (
        [name, ...marks.map((mark) => meanings[mark])].join(", ") +
        ("reason" in entry ? ` (${entry.reason})` : "")
      );
    });
    return `${node}: ${told.join("; ") || (index < firstIndex(replicaOf(state, node)) ? "too old to show" : "nothing")}.`;
  }

  /** @param {number | null} index */
  #describe(index) {
    if (index === null) return this.selection.describe([]);
    const [state, entry] = [this.#state, this.#entryOf(index)];
    const [leader] = state.leaders;
    const lines = Object.keys(state.nodes).map((node) => {
      const known = leader !== null && hasTicks(state) && replicaOf(state, leader).progress[node];
      return (
        this.#wordsFor(node, index) +
        (known ? ` ${leader} has it at match ${known.match}, next ${known.next}.` : "")
      );
    });
    this.selection.describe([capital(positionWords(state, index)), ...lines], () =>
      entry?.operation ? [trackWrite(this.page, entry.operation, entry.label)] : [],
    );
  }
}

/** @param {Replica} replica */
const firstIndex = ({ log }) => log[0]?.index ?? 1;

/** @param {Replica} replica @param {number} index @returns {Entry | undefined} */
const entryAt = (replica, index) => replica.log[index - firstIndex(replica)];

/** @param {ClusterState} state @returns {Record<string, string>} */
const meaningsOf = (state) => ({
  unflushed: `not ${flushedWords(state)}`,
  unapplied: "not applied",
  committed: "committed",
  divergent: `not on the ${wordsOf(state).leader}`,
  recycled: "recycled",
  dropped: "dropped",
  lost: "lost",
});

/** @param {ClusterState} state @param {Copy} copy */
function makeEntry(state, { entry, marks }) {
  const hasTerm = termWords(state, entry.term) !== "";
  const className = `log-entry ${marks.join(" ")} term-${hasTerm ? termColour(entry.term) : 1}`;
  const term = hasTerm ? wordsOf(state).term[0] + entry.term : "";
  return make("span", { className, "data-mark": term }, make("span", entry.label));
}

/** @param {ClusterState} state */
const makeLegend = (state) =>
  ["unflushed", "unapplied", ...(hasTicks(state) ? ["committed"] : []), "divergent", "lost"].map((mark) =>
    make("span", make(`i.log-entry.${mark}`), meaningsOf(state)[mark]),
  );
