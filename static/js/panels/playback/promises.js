/** The chip that sums up the cluster's promises. It opens the full list in Inspect. */
import { byId, setText } from "../../core/dom.js";

export class Promises {
  /** @type {Record<string, Verdict> | null} */
  #verdicts = null;
  #failing = "";

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("verdicts").addEventListener("click", () => page.toggleInspect("promises"));
  }

  change() {
    const { verdicts, traffic } = this.page.store.state ?? {};
    // Availability is judged by the last request, which says little when many fail and many don't.
    const failing = traffic?.demand?.headline ?? "";
    if (!verdicts?.durable || (verdicts === this.#verdicts && failing === this.#failing)) return;
    [this.#verdicts, this.#failing] = [verdicts, failing];
    const headlineOf = (/** @type {string} */ key) =>
      (key === "available" && failing) || verdicts[key].headline;
    // The server lists the gravest promise first.
    const broken = Object.keys(verdicts).filter(
      (key) => verdicts[key].held === false || (key === "available" && failing),
    );
    const [key = "durable", ...others] = broken;
    const chip = byId("verdicts");
    chip.hidden = document.body.dataset.page === "embed";
    chip.dataset.verdict = key;
    chip.className = `verdicts ${broken.length > 0 ? "broken" : "held"}`;
    const words = `${broken.length > 0 ? "✗" : "✓"} ${headlineOf(key)}`;
    setText(chip, words);
    chip.title = others.length > 0 ? `${broken.length} promises are broken` : "";
    chip.ariaLabel = `Promises: ${words}${chip.title && `. ${chip.title}`}`;
  }
}
