/** Simplifies the diagram for a plain lesson: clients get their names, and captions become subtitles. */
import { sentenceOf } from "../diagram/wording.js";
import { byId, make, setText } from "../core/dom.js";
import { unbroken } from "../core/word-marks.js";

const OPEN_PREDICTION = `[data-plain]:not([data-film]) .step:not([hidden])
  .question:not(.quiz, [data-result="right"], [data-result="wrong"])`;

/**
 * Turn plain mode on or off. A learner who explores gets the details and the clients' numbers back: commands
 * need them.
 * @param {Page} page @param {boolean} isPlain
 */
export function setPlain({ stage }, isPlain) {
  document.body.toggleAttribute("data-plain", isPlain);
  stage.set({ isPlain, hasNames: isPlain, isGradual: isPlain });
}

/** Tell the stage whether something plays or is asked, and keep the latest caption in the narrator's strip. @param {Page} page */
export function followFilms(page) {
  const subtitle = make("span", { id: "subtitle", "aria-hidden": "true" }); // The page reads captions out.
  byId("narration").prepend(subtitle);
  const follow = () => {
    const { store, stage } = page;
    const isPlaying = document.body.matches("[data-plain][data-film]");
    stage.set({ isFilm: isPlaying, losses: isPlaying ? "delayed" : "shown" });
    if (!isPlaying) return setText(subtitle, "");
    const cue = store.showsAll ? store.paintedAt(stage.view?.timeUs ?? 0).cue : stage.view?.cue;
    if (cue) setText(subtitle, unbroken(sentenceOf(cue)));
  };
  // The marks of what readers can see would give a prediction away.
  const conceal = () => page.stage.set({ isAsked: document.querySelector(OPEN_PREDICTION) !== null });
  const attributeFilter = ["data-film", "data-plain", "data-result", "hidden"];
  new MutationObserver(conceal).observe(document.body, { subtree: true, attributeFilter });
  conceal();
  page.stage.onDraw = follow;
  new MutationObserver(follow).observe(document.body, { attributeFilter: ["data-film", "data-plain"] });
}
