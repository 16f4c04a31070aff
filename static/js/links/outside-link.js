/** Asks before a link from another site replaces the visitor's work. */
import { confirmed } from "../core/choice.js";

/** The server says so, or else `site/arrival.js`. */
export const isOutsideLink = () => "outsideLink" in document.body.dataset;

/** Resolve to whether the page's address may replace the visitor's run. @param {boolean} [isBack] true after the projector view */
export async function mayReplaceRun(isBack = false) {
  if (isBack) {
    const presented = "The run on the projector isn’t the one you’ve been working on in the playground.";
    return confirmed("Replace your run?", presented, "Open the projector’s", "Keep my run");
  }
  const says = "This link opens another run in place of the one you’ve been working on.";
  return !isOutsideLink() || mayOpen("Replace your run?", says, "Keep my run");
}

/** Ask, and resolve to whether the link is to open. @param {string} title @param {string} says @param {string} keep the other button */
export const mayOpen = (title, says, keep) => confirmed(title, says, "Open the link", keep);

/**
 * Return whether a lesson's run may hold the learner's own commands. A restored one has nothing to undo.
 * @param {LessonState} lesson @param {RunKeyframe["undo"] | undefined} undo
 */
export const hasOwnWork = (lesson, undo) =>
  Boolean(undo?.what) || lesson.place === "explore" || (lesson.has_played && lesson.goal?.reached === false);
