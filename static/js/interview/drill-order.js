/** Chooses the drill's next question. */
import { byWeakness, isWeak } from "./plan.js";

/** A weak answer comes back once in a sitting, after this many other questions. */
const BETWEEN = 3;

/** @typedef {{ id: string, isFirst: boolean, isStudied: boolean }} Candidate */
/** @import { Result } from "./status.js" */

/**
 * Return the id of the next question: weak answers, then what was studied, then the questions to do first, then
 * the rest. Returns null once every question has been asked.
 * @param {Candidate[]} questions @param {Record<string, Result>} drills
 * @param {string[]} asked the ids so far in this sitting @param {number} sinceMs when the sitting began
 */
export function nextQuestion(questions, drills, asked, sinceMs) {
  const fresh = questions.filter(({ id }) => !asked.includes(id));
  const again = asked.filter(
    (id) => isWeak(drills[id]) && drills[id].at >= sinceMs && asked.indexOf(id) === asked.lastIndexOf(id),
  );
  const scored = fresh
    .filter(({ id }) => id in drills)
    .sort((a, b) => byWeakness(drills[a.id], drills[b.id]));
  const [best] = [
    ...scored.filter(({ id }) => isWeak(drills[id])),
    ...fresh.filter(({ id, isStudied }) => isStudied && !(id in drills)),
    ...scored,
    ...fresh.filter(({ isFirst }) => isFirst),
    ...fresh,
  ];
  return again.find((id) => !asked.slice(-BETWEEN).includes(id)) ?? best?.id ?? again[0] ?? null;
}
