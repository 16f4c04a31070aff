/** A learner's first answers to practice questions, and how many of a kind they got right in a row. */

/** @import { Progress } from "./progress-format.js" */

export const MASTERY_STREAK = 3;

/** Return the records of one kind, oldest first. @param {Progress} progress @param {string} kind */
const recordsOf = ({ practice }, kind) =>
  Object.entries(practice)
    .flatMap(([key, record]) => (key.replace(/-\d+$/, "") === kind ? [record] : []))
    .sort((a, b) => a.at - b.at);

/**
 * Note an answer once its run has begun, and mark it once that has ended. Only a question's first answer counts,
 * and one whose run was abandoned ends the streak.
 * @param {Progress} progress @param {string} kind @param {number} number @param {string} answer
 * @param {string[] | undefined} correct the right options, if they're known yet @param {number} nowMs
 */
export function noteAnswer(progress, kind, number, answer, correct, nowMs) {
  // Another device's clock may be ahead of this one's.
  const at = Math.max(nowMs, (recordsOf(progress, kind).at(-1)?.at ?? 0) + 1);
  const record = (progress.practice[`${kind}-${number}`] ??= { answer, streak: null, at });
  if (record.streak !== null || correct === undefined) return;
  const before = recordsOf(progress, kind).findLast((each) => each.at < record.at);
  record.streak = correct.includes(record.answer) ? (before?.streak ?? 0) + 1 : 0;
}

/** Sum up one kind. It stays mastered after a later mistake. @param {Progress} progress @param {string} kind */
export function masteryOf(progress, kind) {
  const streaks = recordsOf(progress, kind).map(({ streak }) => streak ?? 0);
  const [streak, isMastered] = [streaks.at(-1) ?? 0, streaks.some((each) => each >= MASTERY_STREAK)];
  const says = isMastered
    ? `✓ Mastered${streak > 1 ? `, ${streak} right in a row` : ""}`
    : `${streak} of ${MASTERY_STREAK} right in a row`;
  return { answered: streaks.length, streak, isMastered, says };
}

/**
 * Return the next number that the learner hasn't answered or, if there's none left, simply the next.
 * @param {Progress} progress @param {string} kind @param {number} after @param {number} max
 */
export function nextNumber({ practice }, kind, after, max) {
  const numbers = Array.from({ length: max }, (_, place) => ((after + place) % max) + 1);
  return numbers.find((number) => !(`${kind}-${number}` in practice)) ?? numbers[0];
}
