/** Takes progress out of this browser, and adds progress that comes from a file or a transfer code. */
import { counted } from "../core/phrases.js";
import { checked, isNewer } from "./progress-format.js";
import { merge } from "./progress-merge.js";
import { fromNewerVersion, load, update } from "./progress.js";

/** @import { Progress } from "./progress-format.js" */

const FILE_CHARACTERS_MAX = 1_000_000;

/** Return the text of a progress file. */
export const exported = () => JSON.stringify(fromNewerVersion() ?? load(), null, 2);

/**
 * Merge a file's progress into this browser's.
 * @param {string} text
 * @param {string} what the source, for messages
 * @returns {string} a sentence about what was added, or why nothing was
 */
export function imported(text, what = "This file") {
  if (text.length > FILE_CHARACTERS_MAX)
    return `${what} is too large to be valid progress. Nothing was changed.`;
  /** @type {Progress} */
  let incoming;
  try {
    const found = JSON.parse(text);
    if (isNewer(found))
      return `${what} is from a newer version of Follow the Leader. Load it on a site that has that version. Nothing was changed.`;
    incoming = checked(found);
  } catch (problem) {
    const says = problem instanceof SyntaxError ? "it isn’t JSON" : /** @type {Error} */ (problem).message;
    return `${what} doesn’t contain valid progress: ${says}. Nothing was changed.`;
  }
  if (!update((progress) => merge(progress, incoming)))
    return "This browser can’t save progress right now. Nothing was changed.";
  const done = Object.keys(incoming.steps).filter((key) => incoming.steps[key].done);
  const steps = new Set(done.map((key) => key.split("@")[0])).size;
  const some = (/** @type {object} */ table, /** @type {string} */ noun) =>
    Object.keys(table).length > 0 && counted(Object.keys(table).length, noun);
  const plan = incoming.plans.interview;
  const added = [
    `${counted(steps, "step")} done`,
    counted(Object.keys(incoming.quizzes).length, "quiz item"),
    some(incoming.challenges, "challenge"),
    some(incoming.drills, "interview answer"),
    some(incoming.follow_ups, "follow-up"),
    some(incoming.cases, "design case"),
    some(incoming.lab, "lab stage"),
    some(incoming.practice, "practice question"),
    plan?.date && plan.date === load().plans.interview?.date && "your interview plan",
  ];
  const twice = Object.keys(incoming.lab).filter((stage) => load().lab[stage].others?.length);
  const both = twice.length > 0 ? " Where your lab code differs, the lab offers both versions." : "";
  return `Added: ${added.filter(Boolean).join(", ")}.${both}`;
}
