/** Starts a run with a plain picture, and adds each mark when it first matters, unless the person wants them all. */
import { kept } from "../../core/kept.js";
import { needsOf } from "../../diagram/legend/needs.js";
import { field } from "./fields.js";

const STORED_AS = "all-marks";

export class Details {
  #all = field("all-marks");
  /** The marks that have mattered in this run. They stay, even if the cluster recovers. */
  #seen = new Set();
  /** @type {Page["store"]["run"] | undefined} */
  #run;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.#all.checked = kept.get(STORED_AS) !== null;
    this.#all.addEventListener("change", () => {
      kept.set(STORED_AS, this.#all.checked ? "yes" : null);
      this.draw();
    });
  }

  draw() {
    const { state, run, script } = this.page.store;
    if (state === null) return;
    if (run !== this.#run) this.#seen.clear();
    this.#run = run;
    // The picture shows what a scenario's card speaks of.
    if (/\b(terms?|entry)\b/.test(script?.about ?? "")) this.#seen.add("term").add("bookkeeping");
    const unneeded = [];
    for (const [topic, isNeeded] of Object.entries(needsOf(state)))
      if (isNeeded) this.#seen.add(topic);
      else if (!this.#seen.has(topic) && !this.#all.checked) unneeded.push(topic);
    this.page.stage.set({ unneeded });
  }
}
