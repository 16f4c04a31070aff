// @ts-check
/**
 * The evidence against a guarantee: each violation in a sentence, with its operations in order as a
 * counterexample that is highlighted on the diagram.
 */
import { make, makeButton, replaceKeepingFocus } from "../core/dom.js";
import { light } from "../diagram/spotlight.js";
import { counted, spelled } from "../core/phrases.js";
import { operationWords, seconds } from "../core/store.js";
import { closeDrawer, openDrawer, shownName } from "./drawer.js";
import { whyWrite } from "./why.js";

/** @param {Page} page @param {string} promise */
export function openEvidence(page, promise) {
  const name = `evidence ${promise}`;
  if (shownName() === name) return closeDrawer();
  new Evidence(page, promise, name);
}

class Evidence {
  /** @type {Finding[] | null} */
  #findings = null;
  #chosen = 0;
  #drawn = "";
  #sequence = -1;
  /** @type {Map<number, Operation>} operations seen so far: the run drops old ones, but the user may still be reading about them */
  #known = new Map();

  /** @param {Page} page @param {string} promise @param {string} name */
  constructor(page, promise, name) {
    this.page = page;
    this.promise = promise;
    const chip = (this.chip = () => document.querySelector(`[data-verdict="${CSS.escape(promise)}"]`));
    this.drawer = openDrawer(page, name, "", {
      refresh: () => void this.#ask(),
      origin: chip,
      closed: () => chip()?.setAttribute("aria-expanded", "false"),
    });
    this.says = make("p", { className: "drawer-says" });
    this.list = make("div", { className: "findings", role: "group", "aria-label": "Findings" });
    this.story = make("div", { className: "counterexample" });
    this.drawer.body.append(this.says, make("div", { className: "evidence-columns" }, this.list, this.story));
    this.drawer.title.tabIndex = -1;
    this.#draw();
    this.drawer.title.focus({ preventScroll: true });
    void this.#ask();
  }

  async #ask() {
    if (this.page.store.sequence < this.#sequence) this.#known.clear(); // A new run counts its operations from 1 again.
    this.#sequence = this.page.store.sequence;
    const answer = await this.page.connection.evidence(this.promise);
    if (!answer.ok) return void (this.says.textContent = answer.error?.says ?? "Couldn’t load the evidence.");
    this.#findings = answer.findings ?? [];
    if (this.drawer.element.isConnected) this.#draw();
  }

  #draw() {
    const verdict = this.page.store.state?.verdicts[this.promise];
    if (!verdict) return;
    const sign = verdict.held === null ? "–" : verdict.held ? "✓" : "✗";
    const findings = this.#findings ?? [];
    const operations = findings[this.#chosen]?.operations ?? [];
    const signature = JSON.stringify([
      verdict,
      findings,
      this.#chosen,
      operations.map((id) => this.#operation(id)),
    ]);
    this.chip()?.setAttribute("aria-expanded", "true"); // Rebuild the chips when new findings arrive.
    if (signature === this.#drawn) return;
    this.#drawn = signature;
    this.drawer.element.dataset.held = String(verdict.held);
    this.drawer.title.textContent = `${sign} ${verdict.title}`;
    this.says.textContent = sentence(verdict, this.#findings);
    this.#drawFindings(findings);
    this.#drawStory(operations);
    light(this.page.store.state, operations);
  }

  /** @param {Finding[]} findings */
  #drawFindings(findings) {
    // Don't repeat a single finding that the verdict has already described.
    this.list.hidden =
      findings.length === 0 ||
      (findings.length === 1 && this.says.textContent?.includes(findings[0].says) === true);
    this.drawer.element.classList.toggle("single", this.list.hidden);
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
  #drawStory(ids) {
    if (ids.length === 0) return this.story.replaceChildren();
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
    this.story.replaceChildren(make("ol", { "aria-label": "Operations, oldest first" }, ...rows));
    if (missing > 0)
      this.story.append(
        make(
          "p",
          { className: "hint" },
          `${counted(missing, "earlier operation")} ${missing === 1 ? "is" : "are"} no longer shown.`,
        ),
      );
  }
}

/** @param {Verdict} verdict @param {Finding[] | null} findings */
function sentence({ held, says }, findings) {
  if (held === null) return says || "Not judged yet.";
  const start = says === "" ? "" : `${says}${/[.!)]$/.test(says) ? "" : "."} `;
  return findings !== null && findings.length > 1
    ? `${start}${findings.length} findings; choose one to see it on the diagram.`
    : start.trim();
}

/** @param {Page} page @param {Operation} operation @param {number} from start, as a fraction of the time shown @param {number} length */
function timelineRow(page, operation, from, length) {
  const bar = make("span", { className: "bar-of-time" });
  bar.style.left = `${(from * 100).toFixed(1)}%`;
  bar.style.width = `${Math.max(1.5, length * 100).toFixed(1)}%`;
  return make(
    "li",
    {
      "data-operation": operation.id,
      className: `${operation.kind}${operation.lost ? " lost" : ""}${operation.returned_us === null ? " open" : ""}`,
    },
    make("b", {}, `Client ${operation.client}`),
    make("code", {}, operationWords(operation)),
    make(
      "span",
      { className: "times" },
      `${seconds(operation.called_us)} – ${operation.returned_us === null ? "no answer" : seconds(operation.returned_us)}`,
    ),
    make(
      "span",
      { className: "result" },
      resultWords(operation),
      ...(operation.lost ? [" ", whyWrite(page, operation.id, operationWords(operation))] : []),
    ),
    make("span", { className: "track", "aria-hidden": "true" }, bar),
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
