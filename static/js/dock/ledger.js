/**
 * The ledger: one row per write, with its path and its outcome. Received, on disk, applied and committed are
 * separate from the client's answer, because they are different facts.
 */
import { make, makeButton, setText } from "../core/dom.js";
import { light } from "../diagram/emphasis/spotlight.js";
import { counted } from "../core/phrases.js";
import { programOf } from "../core/state.js";
import { flushedWords, positionWords, seconds, termWords, wordsOf } from "../core/vocabulary.js";
import { trackWrite, whyWrite } from "../panels/explanations/why.js";
import { whenChanged } from "./report.js";

export class LedgerTab {
  /** @type {LifeLine[]} */
  #lines = [];
  /** @type {number | null} the write that is lit */
  #chosen = null;
  /** @type {Map<number, { row: HTMLTableRowElement, steps: HTMLButtonElement, why: HTMLButtonElement, drawn: string }>} */
  #rows = new Map();
  #heads = "";
  /** The filter: `all` or `lost`. */
  #kind = "all";

  /** @param {Page} page @param {() => void} redraw */
  constructor(page, redraw) {
    this.page = page;
    this.head = make("thead");
    this.rows = make("tbody");
    const table = make("table", { ariaLabel: "Ledger of writes" }, this.head, this.rows);
    this.says = make("p.hint", "Loading the ledger…");
    this.kinds = make(
      "div.ledger-kinds",
      { role: "group", "aria-label": "Filter writes" },
      ...["all", "lost"].map((kind) => {
        const choose = () => {
          this.#kind = kind;
          this.#draw();
        };
        return makeButton(kind === "all" ? "All" : "Lost", choose, {
          className: "button small",
          "data-kind": kind,
        });
      }),
    );
    this.element = make(
      "div.dock-tab.report.ledger",
      make("div.dock-tools", this.kinds, this.says),
      make("div.report-body", { tabIndex: 0, role: "region", ariaLabel: "Writes, newest first" }, table),
    );
    this.frame = whenChanged(page, () => this.#ask(), redraw);
  }

  leave() {
    if (this.#chosen !== null) this.#choose(this.#chosen);
  }

  async #ask() {
    const answer = await this.page.connection.ledger();
    if (!answer.ok) return void (this.says.textContent = answer.error?.says ?? "Couldn’t load the ledger.");
    this.#lines = answer.lines ?? [];
    this.#draw();
  }

  #draw() {
    const { store } = this.page;
    const known = this.#lines
      .filter((line) => line.called_us <= store.shownUs)
      .filter((line) => store.showsAll || line.shard === store.shard)
      .map((line) => (store.viewUs === null ? line : asOf(line, store.viewUs, store.whole)));
    const lines = this.#kind === "all" ? known : known.filter((line) => line.lost_because !== null);
    const nodes = [
      ...new Set([
        ...Object.keys((store.showsAll ? store.whole : store.state)?.nodes ?? {}),
        ...lines.flatMap(({ entries }) => entries.flatMap(({ copies }) => Object.keys(copies))),
      ]),
    ].sort();
    const lost = known.filter((line) => line.lost_because !== null).length;
    for (const chip of this.kinds.children) {
      const isAll = chip.getAttribute("data-kind") === "all";
      const words = isAll ? `All ${known.length}` : `Lost ${lost}`;
      setText(chip, words);
      chip.setAttribute("aria-pressed", String(isAll === (this.#kind === "all")));
    }
    this.says.textContent =
      known.length === 0
        ? "No writes yet."
        : `${counted(known.length, "write")}${store.viewUs === null ? "" : ` by ${seconds(store.newest, store.viewUs)}`}, newest first${lost > 0 ? `; ${lost} told OK and then LOST` : ""}`;
    this.#drawHeads(nodes);
    for (const [id, { row }] of this.#rows) {
      if (lines.some((line) => line.operation === id)) continue;
      row.remove();
      this.#rows.delete(id);
    }
    lines.forEach((line, place) => {
      const { row } = this.#drawRow(line, nodes);
      const there = this.rows.children.item(place);
      if (there !== row) this.rows.insertBefore(row, there);
    });
  }

  /** @param {string[]} nodes */
  #drawHeads(nodes) {
    if (this.#heads === nodes.join()) return;
    this.#heads = nodes.join();
    const { leader, log } = wordsOf(this.page.store.newest);
    const ofLog = [`In the ${leader}’s ${log}`, ...nodes.map((node) => `On ${node}`), "Committed", "OK sent"];
    const heads = [
      "Write",
      "Fate",
      "Called",
      ...(programOf(this.page.store.newest) ? [] : ofLog),
      "Client told",
    ];
    this.head.replaceChildren(make("tr", ...heads.map((words) => make("th", { scope: "col" }, words))));
  }

  /** @param {LifeLine} line @param {string[]} nodes */
  #drawRow(line, nodes) {
    const state = this.page.store.newest;
    const drawn = JSON.stringify([line, nodes]);
    let held = this.#rows.get(line.operation);
    if (held === undefined) {
      const name = make("button.tab.write-name", { type: "button", "aria-pressed": "false" });
      const row = make("tr", { "data-operation": line.operation }, make("th", { scope: "row" }, name));
      row.addEventListener("click", () => this.#choose(line.operation));
      const steps = trackWrite(this.page, line.operation, line.label);
      held = { row, steps, why: whyWrite(this.page, line.operation, line.label), drawn: "" };
      this.#rows.set(line.operation, held);
    }
    if (held.drawn === drawn) return held;
    held.drawn = drawn;
    const { row } = held;
    const focused = row.contains(document.activeElement) ? document.activeElement : null;
    const fate = fateOf(state, line);
    row.className = fate.tone;
    fate.cell.firstElementChild?.after(held.steps);
    if (fate.tone === "lost" || fate.tone === "doubt") fate.cell.firstElementChild?.after(held.why);
    const name = /** @type {HTMLElement} */ (row.querySelector("button"));
    const { whole } = this.page.store;
    name.replaceChildren(
      make("code", line.label),
      ` client ${line.client}${whole?.shards.length ? `, shard ${line.shard}` : ""}`,
    );
    while (row.childElementCount > 1) row.lastElementChild?.remove();
    const ofLog = [
      cell(
        ...line.entries.map(
          ({ index, term, created_by, created_us }) =>
            `${positionWords(state, index)}${termWords(state, term, ", ")}, by ${created_by} at ${seconds(state, created_us)}`,
        ),
      ),
      ...nodes.map((node) =>
        whole?.nodes[node]?.replicas[line.shard] === null ? make("td") : copiesCell(state, line, node),
      ),
      cell(
        ...line.entries.map(({ committed_us }) =>
          committed_us === null ? "–" : seconds(state, committed_us),
        ),
      ),
      cell(
        line.confirmed_us === null
          ? "–"
          : `${seconds(state, line.confirmed_us)}${line.confirmed_by ? ` by ${line.confirmed_by}` : ""}`,
      ),
    ];
    row.append(
      fate.cell,
      cell(seconds(state, line.called_us)),
      ...(programOf(state) ? [] : ofLog),
      cell(told(state, line)),
    );
    // A button that moves to the new cell has lost it.
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    return held;
  }

  /** Highlight a write everywhere, or clear the highlight if it's already on. @param {number} operation */
  #choose(operation) {
    this.#chosen = this.#chosen === operation ? null : operation;
    for (const [id, { row }] of this.#rows)
      row.querySelector("button")?.setAttribute("aria-pressed", String(id === this.#chosen));
    light(this.page.store.state, this.#chosen === null ? [] : [this.#chosen]);
  }
}

/** Return a write's record as it was known at a past moment. @param {LifeLine} line @param {number} us @param {ClusterState | null} state the run then @returns {LifeLine} */
function asOf(line, us, state) {
  const then = (/** @type {number | null} */ at) => (at !== null && at <= us ? at : null);
  const returned_us = then(line.returned_us);
  const entries = line.entries
    .filter(({ created_us }) => created_us <= us)
    .map((entry) => ({
      ...entry,
      committed_us: then(entry.committed_us),
      copies: Object.fromEntries(
        Object.entries(entry.copies)
          .filter(([, copy]) => then(copy.received_us) !== null)
          .map(([node, copy]) => [
            node,
            {
              received_us: copy.received_us,
              flushed_us: then(copy.flushed_us),
              applied_us: then(copy.applied_us),
              gone_us: then(copy.gone_us),
              gone_because: then(copy.gone_us) === null ? null : copy.gone_because,
            },
          ]),
      ),
    }));
  const lost_because = state?.operations[line.operation]?.lost ? line.lost_because : null;
  const is_present =
    lost_because === null &&
    entries.some(({ copies }) => Object.values(copies).some((copy) => copy.gone_us === null));
  const confirmed_us = then(line.confirmed_us);
  return {
    ...line,
    entries,
    returned_us,
    confirmed_us,
    confirmed_by: confirmed_us === null ? null : line.confirmed_by,
    outcome: returned_us === null ? "pending" : line.outcome,
    is_present,
    lost_because,
    surprise: returned_us === null ? null : line.surprise,
  };
}

/** Create a table cell with one line per item. @param {...(string | Node)} lines */
function cell(...lines) {
  return make("td", ...(lines.length === 0 ? ["–"] : lines.map((line) => make("div", line))));
}

/** @param {ClusterState | null} state @param {LifeLine} line */
function told(state, { outcome, returned_us }) {
  if (outcome === "pending") return "waiting";
  if (outcome === "unknown") return "nothing: unknown";
  return `${outcome === "ok" ? "OK" : "refused"}${returned_us === null ? "" : ` at ${seconds(state, returned_us)}`}`;
}

/** Return the outcome of a write. @param {ClusterState | null} state @param {LifeLine} line @returns {{ tone: string, cell: HTMLElement }} */
function fateOf(state, line) {
  const { lost_because: because, surprise, outcome, is_present: isPresent, entries } = line;
  /** @param {string} tone @param {string} word */
  const fate = (tone, word, sentence = "") => ({
    tone,
    cell: make("td.fate", make("b", word), sentence && make("span", sentence)),
  });
  if (because !== null) return fate("lost", "✗ LOST", because);
  if (programOf(state)) return outcome === "ok" ? fate("good", "✓ not lost") : fate("", told(state, line)); // It's in no log.
  if (surprise !== null) return fate("doubt", "? unknown, yet present", surprise);
  if (outcome === "pending") return fate("", isPresent ? "in the log, not answered" : "on its way");
  if (outcome === "unknown")
    return fate("doubt", isPresent ? "? unknown, yet present" : "? unknown, not in the log");
  if (outcome === "failed") return fate("", isPresent ? "refused, yet present" : "refused");
  if (!isPresent) return fate("", "no longer needed");
  // Until a majority has it, its fate depends on the next election.
  return entries.some(({ committed_us }) => committed_us !== null)
    ? fate("good", "✓ survived")
    : fate("doubt", "told OK, not yet committed");
}

/** Draw a node's copies of a write as small log cells. @param {ClusterState | null} state @param {LifeLine} line @param {string} node */
function copiesCell(state, line, node) {
  const copies = line.entries.flatMap(({ copies: all }) => all[node] ?? []);
  if (copies.length === 0) return make("td", make("span.hidden", "never received"), blank("–"));
  return make(
    "td",
    ...copies.map((copy) => {
      const stages = {
        received: copy.received_us,
        [flushedWords(state)]: copy.flushed_us,
        applied: copy.applied_us,
      };
      const words = Object.entries(stages).flatMap(([stage, us]) =>
        us === null ? [] : `${stage} ${seconds(state, us)}`,
      );
      if (copy.gone_us !== null)
        words.push(
          `gone ${seconds(state, copy.gone_us)}${copy.gone_because ? ` (${copy.gone_because})` : ""}`,
        );
      const latest = copy.gone_us ?? copy.applied_us ?? copy.flushed_us ?? copy.received_us;
      const mark = make("span", {
        "aria-hidden": "true",
        className: `copy${copy.flushed_us === null ? "" : " flushed"}${copy.applied_us === null ? "" : " applied"}${copy.gone_us === null ? "" : " gone"}`,
      });
      return make(
        "div.copy-line",
        { title: words.join("\n") },
        make("span.hidden", words.join(", ")),
        mark,
        blank(latest === null ? "" : seconds(state, latest)),
      );
    }),
  );
}

/** Return text hidden from screen readers, which get a fuller description. @param {string} words */
const blank = (words) => make("span", { "aria-hidden": "true" }, words);
