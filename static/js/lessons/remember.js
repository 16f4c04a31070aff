/** Saves what a learner does in a lesson to this browser's progress. */
import { learn, keyOf, stepRecord, update } from "../learner/progress.js";

/** @import { Question } from "./questions.js" */

let remembered = "";

/** Save new results to this browser's progress. @param {string} id @param {string} rev @param {LessonState} lesson @param {LessonState | null} before @param {Map<string, Question>} questions */
export function remember(id, rev, lesson, before, questions) {
  const news = JSON.stringify([lesson.done, lesson.step, lesson.hints.length, lesson.questions]);
  if (news === remembered) return;
  remembered = news;
  const nowMs = Date.now();
  update((progress) => {
    for (const step of lesson.done) {
      const record = stepRecord(progress, keyOf(id, step, rev));
      if (!record.done) Object.assign(record, { done: true, at: nowMs });
    }
    const here = stepRecord(progress, keyOf(id, lesson.step, rev));
    here.hints = Math.max(here.hints, lesson.hints.length);
    for (const [name, question] of questions) {
      const state = lesson.questions[name];
      if (!state || state.answer === null) continue;
      const key = keyOf(id, question.step, rev);
      const record = stepRecord(progress, key);
      if (question.block === "predict") record.prediction ??= JSON.stringify(state.answer);
      // A return to a step plays its run again, which is no new try.
      const earlier = before?.questions[name];
      const isNew = !earlier?.result || JSON.stringify(state.answer) !== JSON.stringify(earlier.answer);
      if (before !== null && isNew && state.result?.right === false) record.tries += 1;
      if (question.block === "quiz" && state.result?.right) {
        const whys = Object.entries(state.result.options).map(([option, { why }]) => [option, why ?? ""]);
        learn(progress, `${key}#${name}`, state.result.correct[0], Object.fromEntries(whys), nowMs);
      }
    }
  });
}

/** Count a visit to a step, and return whether that was saved. @param {string} id @param {string} rev @param {string} step */
export function rememberVisit(id, rev, step) {
  return update((progress) => {
    const record = stepRecord(progress, keyOf(id, step, rev));
    record.seen += 1;
    record.at = Date.now();
  });
}
