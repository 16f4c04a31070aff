/** The promises above the list of requests. A broken one leads to its evidence: each breach, with its requests. */
import { make, makeButton, replaceKeepingFocus, setText } from "../core/dom.js";
import { lightSubject } from "../diagram/emphasis/spotlight.js";

export class PromiseBar {
  /** A broken promise, `all` for the full list, or empty. */
  chosen = "";
  /** @type {Finding[]} */
  #findings = [];
  #position = 0;
  #buttons = make("div.dock-tools.promise-bar", { role: "group", ariaLabel: "Promises" });
  #list = make("ul.promises", { tabIndex: 0, ariaLabel: "Promises of this run" });
  #count = make("span");

  /** @param {Page} page @param {(promise: string) => void} changed */
  constructor(page, changed) {
    this.page = page;
    this.changed = changed;
    const turn = (/** @type {string} */ sign, /** @type {string} */ ariaLabel, /** @type {number} */ by) =>
      makeButton(sign, () => this.#show(this.#position + by), { className: "button small", ariaLabel });
    this.pager = make(
      "div.dock-tools.hint",
      turn("‹", "Previous case", -1),
      this.#count,
      turn("›", "Next case", 1),
    );
    this.element = make("div.promise-part", this.#buttons, this.#list, this.pager);
  }

  /** The requests of the breach that's shown. */
  get operations() {
    return this.#findings[this.#position]?.operations ?? [];
  }

  /** @param {string} promise */
  async choose(promise) {
    [this.chosen, this.#findings] = [promise, []];
    this.#show(0);
    // Lost writes and failed requests have a filter, which shows them all at once.
    if (["", "all", "durable", "available"].includes(promise)) return;
    const answer = await this.page.connection.evidence(promise);
    if (promise !== this.chosen || !this.page.report(answer)) return;
    this.#findings = answer.findings ?? [];
    // In a long run, the requests of the first breach have left the list.
    this.#show(this.page.store.isComplete ? 0 : -1);
  }

  /** @param {number} position */
  #show(position) {
    const { length } = this.#findings;
    this.#position = length === 0 ? 0 : (position + length) % length;
    lightSubject(this.page.store, this.page.highlighted, this.operations);
    this.changed(this.chosen);
  }

  /** @param {Record<string, Verdict>} verdicts */
  draw(verdicts) {
    const rank = (/** @type {string} */ key) => [false, true, null].indexOf(verdicts[key].held);
    const keys = Object.keys(verdicts).sort((a, b) => rank(a) - rank(b));
    const offered = [...keys.filter((key) => verdicts[key].held === false), "all"];
    if (this.chosen && !offered.includes(this.chosen)) void this.choose("");
    const buttons = this.#buttons.getElementsByTagName("button");
    if ([...buttons].map(({ name }) => name).join() !== offered.join())
      replaceKeepingFocus(
        this.#buttons,
        offered.map((key) => this.#makeButton(key)),
      );
    for (const button of buttons) {
      const all = offered.length > 1 ? "All promises" : "✓ No promise is broken";
      setText(button, button.name === "all" ? all : `✗ ${verdicts[button.name].headline}`);
      button.ariaExpanded = String(button.name === this.chosen);
    }
    const shown = keys.filter((key) => this.chosen === "all" || key === this.chosen);
    const items = shown.map((key) => makeItem(key, verdicts[key], this.#findings[this.#position]));
    if (items.map(({ textContent }) => textContent).join("") !== this.#list.textContent)
      this.#list.replaceChildren(...items);
    this.#list.hidden = items.length === 0;
    this.pager.hidden = this.#findings.length < 2;
    setText(this.#count, `Case ${this.#position + 1} of ${this.#findings.length}`);
  }

  /** @param {string} name */
  #makeButton(name) {
    return makeButton("", () => this.choose(name === this.chosen ? "" : name), {
      className: "button small",
      name,
    });
  }
}

/** @param {string} key @param {Verdict} verdict @param {Finding | undefined} finding */
function makeItem(key, { held, label, title, says }, finding) {
  const [sign, ariaLabel] =
    held === null ? ["–", "Not judged yet:"] : held ? ["✓", "Holds:"] : ["✗", "Broken:"];
  return make(
    "li",
    { "data-promise": key, "data-held": held },
    make("i", { role: "img", ariaLabel }, sign),
    make("b", label),
    make("small", title),
    make("p", finding?.says ?? says),
  );
}
