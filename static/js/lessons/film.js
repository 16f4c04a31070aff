/** The buttons beside a plain lesson's film: skip it, go back a step, and play it again. */
import { byId, make, makeButton } from "../core/dom.js";
import { cueAt } from "../core/state.js";

const TOP_SPEED = 20;
/** Without captions, a step back is this share of the film so far. */
const STEP_SHARE = 1 / 5;

/** Offer to skip. The run goes on at top speed, so its result is still measured. @param {Page} page */
export function offerSkip(page) {
  /** The speed to go back to; null unless a film is being skipped. @type {number | null} */
  let usual = null;
  const skip = () => {
    usual ??= page.store.speed;
    page.playback("speed", TOP_SPEED);
    if (!page.isPlaying) page.play();
  };
  const restore = () => {
    if (usual !== null) page.playback("speed", usual);
    usual = null;
  };
  byId("play").after(makeButton("Skip to the result", skip, { id: "skip-film", className: "transport" }));
  new MutationObserver(() => document.body.hasAttribute("data-film") || restore()).observe(document.body, {
    attributeFilter: ["data-film"],
  });
  addEventListener("pagehide", restore);
}

/**
 * Offer a step back and a replay, during a film and after it. Both show the recorded run, so no answer changes.
 * @param {Page} page
 * @param {import("./proof.js").Proof} proof
 */
export function offerReplay(page, proof) {
  const { store } = page;
  const startUs = () => store.lesson?.played_us ?? 0;
  const playFrom = (/** @type {number} */ us) => {
    if (!store.lesson?.playing) return void proof.replay({ start_us: us, end_us: store.nowUs });
    page.seek(us);
    page.play();
  };
  const stepBack = async () => {
    if (startUs() < store.earliestUs) await page.recall();
    const beforeUs = store.shownUs - 1;
    const cue = cueAt(store.stateAt(beforeUs)?.moment, beforeUs);
    const us = cue?.from_us ?? beforeUs - STEP_SHARE * (store.nowUs - startUs());
    playFrom(Math.max(startUs(), store.earliestUs, Math.min(us, beforeUs)));
    page.pause();
  };
  const buttons = make(
    "span",
    { id: "film-buttons", hidden: true },
    makeButton("Step back", stepBack, { id: "film-back", className: "transport" }),
    makeButton("Replay", () => playFrom(startUs()), { id: "film-replay", className: "transport" }),
  );
  byId("play").before(buttons);
  store.subscribe(() => {
    const isGone = (store.lesson?.played_us ?? null) === null;
    if (buttons.hidden !== isGone) buttons.hidden = isGone;
  });
}
