/** How far a candidate is with a question. The list, the plan and the drill all take it from here. */
import { Kept } from "../core/kept.js";
import { summaryOf } from "../learner/progress.js";
import { SCOPE } from "../learner/scope.js";

/** @import { Progress } from "../learner/progress-format.js" */
/** @typedef {{ id: string, rev: string, steps: string[], formerly: Record<string, string>, watched: string[], isFirst: boolean }} Question */

const places = new Kept(`question-place/${SCOPE}`);

/** @param {Progress} progress @param {Question} question */
export function statusOf(progress, question) {
  const { done, at, isFinished } = summaryOf(progress, question);
  const score = scoreOf(progress, question.id);
  return {
    at,
    score,
    isWatched: question.watched.length > 0 && question.watched.every((step) => done.includes(step)),
    isSaid: score !== null || done.includes(question.steps[0]),
    // Up to 0.10.0, finishing every step earned the tick without a score.
    isDone: score !== null || isFinished,
  };
}

/** Return a question's latest score, or null. An id may be any word, such as `constructor`. @param {Progress} progress @param {string} id */
export const scoreOf = ({ drills }, id) => (Object.hasOwn(drills, id) ? drills[id] : null);

/** @param {ReturnType<typeof statusOf>} status */
export const statusWords = ({ isWatched, isSaid, score, isDone }) =>
  [
    isWatched && "watched",
    isSaid && "said",
    score ? `scored ${percent(score)}` : isSaid && !isDone && "not checked",
  ]
    .filter(Boolean)
    .join(" · ");

/** A count of points would puzzle: the rubric's points aren't the boxes that were ticked. @param {{ score: number, of: number }} record */
export const percent = ({ score, of }) => `${Math.round((100 * score) / (of || 1))}%`;

/** Remember the screen that a candidate is on. @param {string} question @param {{ step: string, id: string }} screen */
export const keepPlace = (question, { step, id }) => places.set(question, `${step} ${id}`);

/** Return the parameters of the address at which a candidate left a question. @param {string} question @returns {Record<string, string>} */
export function placeIn(question) {
  const [step, at] = places.get(question)?.split(" ") ?? [];
  return at ? { step, at } : {};
}
