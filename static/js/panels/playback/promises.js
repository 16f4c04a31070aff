/** The chip that sums up the cluster's promises. It opens their evidence in Inspect. */
import { byId, setText } from "../../core/dom.js";

/** The promises that a stale read can break. */
const ABOUT_READS = [
  "linearizable",
  "read_your_writes",
  "monotonic_reads",
  "consistent_prefix",
  "bounded_staleness",
];

/** Return a run's verdicts, gravest first. @param {ClusterState} state @returns {Record<string, Verdict>} */
export function verdictsOf({ verdicts, traffic, wait }) {
  // Availability is judged by the last request, which says little when many fail and many don't.
  const isHung = wait?.is_stopped && verdicts.available?.held;
  const headline = traffic?.demand?.headline || (isHung ? wait.title : "");
  if (!headline || !verdicts.available) return verdicts;
  return { ...verdicts, available: { ...verdicts.available, held: false, headline, says: `${headline}.` } };
}

/** Return whether a person has had a stale read, and a fresh one since. @param {Pick<ClusterState, "operations">} state */
export function isStaleReadPast({ operations }) {
  const reads = Object.values(operations).filter(
    ({ kind, outcome, background }) => kind === "read" && outcome === "ok" && !background,
  );
  return reads.some(({ stale }) => stale) && !reads.at(-1)?.stale;
}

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
    const { state } = this.page.store;
    if (!state?.verdicts?.durable) return;
    // Under traffic, some reads are always stale. The reads' meter counts them, so only your own is news.
    const isUsual =
      Boolean(state.traffic) &&
      !Object.values(state.operations).some((each) => each.stale && !each.background);
    const isPast = isStaleReadPast(state);
    const failing = `${state.traffic?.demand?.headline || state.wait?.title} ${isUsual} ${isPast}`;
    if (state.verdicts === this.#verdicts && failing === this.#failing) return;
    [this.#verdicts, this.#failing] = [state.verdicts, failing];
    const verdicts = verdictsOf(state);
    const broken = Object.keys(verdicts).filter(
      (key) => verdicts[key].held === false && !(isUsual && ABOUT_READS.includes(key)),
    );
    const [key = "durable", ...others] = broken;
    const chip = byId("verdicts");
    chip.hidden = document.body.dataset.page === "embed";
    chip.dataset.verdict = key;
    const warning = broken.length === 0 && state.wait?.title;
    chip.className = `verdicts ${broken.length > 0 ? "broken" : warning ? "warned" : "held"}`;
    // The chip sums up the whole run, but the picture and the card are about the newest read.
    const headline = key === "linearizable" && isPast ? "Earlier read was stale" : verdicts[key].headline;
    const words = warning ? `! ${warning}` : `${broken.length > 0 ? "✗" : "✓"} ${headline}`;
    setText(chip, words);
    chip.title = others.length > 0 ? `${broken.length} promises are broken` : "";
    chip.ariaLabel = `Promises: ${words}${chip.title && `. ${chip.title}`}`;
  }
}
