// @ts-check
/** Simplifies the diagram for a plain lesson: clients get their names, and captions become subtitles. */
import { sentenceOf, wording } from "../diagram/wording.js";
import { byId, make, setText } from "../core/dom.js";
import { cueAt } from "../core/state.js";
import { unbroken } from "./marks.js";

/**
 * Turn plain mode on or off. A learner who explores gets the details and the clients' numbers back: commands
 * need them.
 * @param {boolean} isPlain
 */
export function setPlain(isPlain) {
  document.body.toggleAttribute("data-plain", isPlain);
  wording.isPlain = wording.hasNames = isPlain;
}

/** Don't mark a write as lost while the leader that accepted it still leads. @param {Page} page @param {boolean} isPlaying */
function delayLosses(page, isPlaying) {
  const nodes = Object.values(page.store.state?.nodes ?? {});
  const leaders = nodes.filter(({ state, replicas }) => state === "up" && replicas[0]?.role === "leader");
  page.delaysLosses = isPlaying && leaders.length > 1;
  if (!isPlaying) page.diagram.listener.redraw();
}

/** While something plays, keep its latest caption in the narrator's strip. @param {Page} page */
export function followFilms(page) {
  const subtitle = make("span", { id: "subtitle", "aria-hidden": "true" }); // The page reads captions out.
  byId("narration").prepend(subtitle);
  let frame = 0;
  const follow = () => {
    cancelAnimationFrame(frame);
    const isPlaying = document.body.matches("[data-plain][data-film]");
    delayLosses(page, isPlaying);
    if (!isPlaying) return setText(subtitle, "");
    const { store, diagram } = page;
    const cue = store.showsAll ? cueAt(store.whole?.moment, store.shownUs) : diagram.cue;
    if (cue !== null) setText(subtitle, unbroken(sentenceOf(cue)));
    frame = requestAnimationFrame(follow);
  };
  new MutationObserver(follow).observe(document.body, { attributeFilter: ["data-film"] });
}
