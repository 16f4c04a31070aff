// @ts-check
/** The chip that sums up the cluster's promises. It opens the full list in Inspect. */
import { byId, setText } from "../core/dom.js";

export class Promises {
  /** @type {Record<string, Verdict> | null} */
  #verdicts = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("verdicts").addEventListener("click", () => page.toggleInspect("promises"));
  }

  change() {
    const verdicts = this.page.store.state?.verdicts;
    if (!verdicts?.durable || verdicts === this.#verdicts) return;
    this.#verdicts = verdicts;
    // The server lists the gravest promise first.
    const broken = Object.keys(verdicts).filter((key) => verdicts[key].held === false);
    const [key = "durable", ...others] = broken;
    const { headline } = verdicts[key];
    const chip = byId("verdicts");
    chip.hidden = document.body.dataset.page === "embed";
    chip.dataset.verdict = key;
    chip.className = `verdicts ${broken.length > 0 ? "broken" : "held"}`;
    const words = `${broken.length > 0 ? "✗" : "✓"} ${headline}${others.length > 0 ? ` +${others.length}` : ""}`;
    setText(chip, words);
    chip.ariaLabel = `Promises: ${words}`;
    chip.title = others.length > 0 ? `${broken.length} promises are broken` : "";
  }
}
