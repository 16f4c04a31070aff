/**
 * The promises tab: every promise with its verdict, broken ones first. One of those shows its evidence: each
 * violation in a sentence, with its operations in order, highlighted on the diagram.
 */
import { make, makeButton, replaceKeepingFocus, setText } from "../core/dom.js";
import { light } from "../diagram/emphasis/spotlight.js";
import { counted, spelled } from "../core/phrases.js";
import { operationWords, seconds } from "../core/vocabulary.js";
import { whyWrite } from "../panels/explanations/why.js";
import { whenChanged } from "./report.js";

export class PromisesTab {
  /** The promise whose evidence was asked for. It's shown while it's broken. */
  #wanted = "";
  /** @type {Map<string, PromiseRow>} */
  #rows = new Map();
  /** @type {Evidence | null} */
  #evidence = null;

  /** @param {Page} page @param {() => void} redraw */
  constructor(page, redraw) {
    this.page = page;
    this.list = make("ul.promises", { ariaLabel: "Promises of this run" });
    this.element = make(
      "div.dock-tab.report",
      make("div.report-body", { tabIndex: 0, role: "region", ariaLabel: "Promises" }, this.list),
    );
    this.frame = whenChanged(page, () => this.#draw(), redraw);
  }

  /** Show the evidence against a promise, or against the gravest broken one. @param {string} [promise] */
  enter(promise = this.#wanted) {
    this.#wanted = promise;
    this.#draw();
    this.#evidence?.element.parentElement?.scrollIntoView({ block: "nearest" });
  }

  leave() {
    light(null, []);
  }

  #draw() {
    const verdicts = this.page.store.state?.verdicts ?? {};
    const rank = (/** @type {string} */ key) => [false, true, null].indexOf(verdicts[key].held);
    const keys = Object.keys(verdicts).sort((a, b) => rank(a) - rank(b));
    const broken = keys.filter((key) => verdicts[key].held === false);
    const shown = broken.includes(this.#wanted) ? this.#wanted : broken[0];
    const rows = keys.map((key) => this.#drawRow(key, verdicts[key], key === shown, broken.length > 1));
    if (rows.some((row, position) => row !== this.list.children[position]))
      this.list.replaceChildren(...rows);
    if (this.#evidence?.promise !== shown || this.#evidence?.run !== this.page.store.run) {
      this.leave();
      this.#evidence?.element.remove();
      this.#evidence = null;
      if (shown === undefined) return;
      this.#evidence = new Evidence(this.page, shown);
      rows[keys.indexOf(shown)].append(this.#evidence.element);
    }
    void this.#evidence?.ask();
  }

  /** @param {string} key @param {Verdict} verdict @param {boolean} isShown true if its evidence is @param {boolean} hasChoice */
  #drawRow(key, { held, label, title, says }, isShown, hasChoice) {
    const row = this.#rows.get(key) ?? makeRow(key, () => this.enter(key));
    this.#rows.set(key, row);
    row.element.className = held === null ? "open" : held ? "held" : "broken";
    setText(row.sign, held === null ? "–" : held ? "✓" : "✗");
    row.sign.ariaLabel = held === null ? "Not judged yet:" : held ? "Holds:" : "Broken:";
    setText(row.label, label);
    setText(row.term, title);
    setText(row.says, says);
    row.show.hidden = held !== false || !hasChoice;
    row.show.ariaExpanded = String(isShown);
    return row.element;
  }
}

/** @typedef {ReturnType<typeof makeRow>} PromiseRow */

/** @param {string} key @param {() => void} choose */
function makeRow(key, choose) {
  const [sign, label, term, says] = [make("i", { role: "img" }), make("b"), make("small"), make("p")];
  const show = makeButton("Evidence", choose, { className: "button small" });
  const head = make("div.promise-name", sign, label, term, show);
  return { element: make("li", { "data-promise": key }, head, says), sign, label, term, says, show };
}

class Evidence {
  /** @type {Finding[]} */
  #findings = [];
  #chosen = 0;
  #drawn = "";
  /** @type {Map<number, Operation>} operations seen so far: the run drops old ones, but the user may still be reading about them */
  #known = new Map();

  /** @param {Page} page @param {string} promise */
  constructor(page, promise) {
    this.page = page;
    this.promise = promise;
    this.run = page.store.run;
    this.list = make("div.findings", { role: "group", "aria-label": "Findings" });
    this.counterexample = make("div.counterexample");
    this.element = make("div.evidence", this.list, this.counterexample);
  }

  async ask() {
    const answer = await this.page.connection.evidence(this.promise);
    if (!answer.ok) return setText(this.counterexample, answer.error?.says ?? "Couldn’t load the evidence.");
    this.#findings = answer.findings ?? [];
    if (this.element.isConnected) this.#draw();
  }

  #draw() {
    const findings = this.#findings;
    const operations = findings[this.#chosen]?.operations ?? [];
    const signature = JSON.stringify([findings, this.#chosen, operations.map((id) => this.#operation(id))]);
    light(this.page.store.state, operations);
    if (signature === this.#drawn) return;
    this.#drawn = signature;
    this.#drawFindings(findings);
    this.#drawCounterexample(operations);
  }

  /** @param {Finding[]} findings */
  #drawFindings(findings) {
    // Don't repeat a single finding that the verdict has already described.
    const told = this.page.store.state?.verdicts[this.promise]?.says ?? "";
    this.list.hidden = findings.length < 2 && findings.every(({ says }) => told.includes(says));
    if (this.list.hidden) return;
    const buttons = [...this.list.children];
    if (
      buttons.map((button) => button.textContent).join("\n") !== findings.map(({ says }) => says).join("\n")
    ) {
      const fresh = findings.map(({ says }, position) => {
        const choose = () => {
          this.#chosen = position;
          this.#draw();
        };
        return makeButton(says, choose, { className: "finding" });
      });
      replaceKeepingFocus(this.list, fresh);
    }
    [...this.list.children].forEach((button, position) =>
      button.setAttribute("aria-pressed", String(position === this.#chosen)),
    );
  }

  /** Return an operation, or its last known state. @param {number} id @returns {Operation | undefined} */
  #operation(id) {
    const now = this.page.store.whole?.operations[id];
    if (now) this.#known.set(id, now);
    return this.#known.get(id);
  }

  /** @param {number[]} ids */
  #drawCounterexample(ids) {
    if (ids.length === 0) return this.counterexample.replaceChildren();
    const operations = ids
      .flatMap((id) => this.#operation(id) ?? [])
      .sort((a, b) => a.called_us - b.called_us);
    const end = (/** @type {Operation} */ operation) => operation.returned_us ?? this.page.store.nowUs;
    const first = Math.min(...operations.map((operation) => operation.called_us));
    const span = Math.max(1, Math.max(...operations.map(end)) - first);
    const rows = operations.map((operation) =>
      timelineRow(
        this.page,
        operation,
        (operation.called_us - first) / span,
        (end(operation) - operation.called_us) / span,
      ),
    );
    const missing = ids.length - operations.length;
    this.counterexample.replaceChildren(make("ol", { "aria-label": "Operations, oldest first" }, ...rows));
    if (missing > 0)
      this.counterexample.append(
        make(
          "p.hint",
          `${counted(missing, "earlier operation")} ${missing === 1 ? "is" : "are"} no longer shown.`,
        ),
      );
  }
}

/** @param {Page} page @param {Operation} operation @param {number} from start, as a fraction of the time shown @param {number} length */
function timelineRow(page, operation, from, length) {
  const bar = make("span.bar-of-time");
  bar.style.left = `${(from * 100).toFixed(1)}%`;
  bar.style.width = `${Math.max(1.5, length * 100).toFixed(1)}%`;
  return make(
    "li",
    {
      "data-operation": operation.id,
      className: `${operation.kind}${operation.lost ? " lost" : ""}${operation.returned_us === null ? " open" : ""}`,
    },
    make("b", `Client ${operation.client}`),
    make("code", operationWords(operation)),
    make(
      "span.times",
      `${seconds(page.store.newest, operation.called_us)} – ${operation.returned_us === null ? "no answer" : seconds(page.store.newest, operation.returned_us)}`,
    ),
    make(
      "span.result",
      resultWords(operation),
      ...(operation.lost ? [" ", whyWrite(page, operation.id, operationWords(operation))] : []),
    ),
    make("span.track", { "aria-hidden": "true" }, bar),
  );
}

/** @param {Operation} operation */
function resultWords({ kind, key, outcome, result, node, lost, stale }) {
  const by = node === null ? "" : `, answered by ${node}`;
  if (outcome === "pending") return "still waiting";
  if (outcome === "unknown") return "outcome unknown: no answer came";
  if (outcome === "failed") return `refused${by}`;
  if (kind === "read")
    return `found ${result === null ? "nothing" : `${spelled(key)} = ${spelled(result)}`}${by}${stale ? " – stale" : ""}`;
  return `OK${by}${lost ? " – then LOST" : ""}`;
}
