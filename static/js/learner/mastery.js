/** A learner's first answers to practice questions, and whether they've mastered a kind. */

/** @import { PracticeRecord, Progress } from "./progress-format.js" */

export const MASTERY_STREAK = 3;

/** Return the records of one kind, oldest first. @param {Progress} progress @param {string} kind */
const recordsOf = ({ practice }, kind) =>
  Object.entries(practice)
    .flatMap(([key, record]) => (key.replace(/-\d+$/, "") === kind ? [record] : []))
    .sort((a, b) => a.at - b.at);

/** Return whether an answer earned mastery, by the rule of its day. @param {PracticeRecord} record */
export const hasMastered = ({ mastered, streak }) => mastered ?? (streak ?? 0) >= MASTERY_STREAK;

/** Return the right answers in a row with which some records end. @param {PracticeRecord[]} records */
const lastStreak = (records) => records.slice(records.findLastIndex(({ streak }) => !streak) + 1);

/** Return whether no single option, by position or by its words, gave all these answers. @param {PracticeRecord[]} records */
const isVaried = (records) =>
  new Set(records.map(({ answer }) => answer)).size > 1 && new Set(records.map(({ text }) => text)).size > 1;

/** @param {PracticeRecord[]} records */
const hasHardCase = (records) => records.some(({ hard }) => hard);

/**
 * Note an answer once its run has begun, and mark it once that has ended. Only a question's first answer counts,
 * and one whose run was abandoned ends the streak.
 * @param {Progress} progress @param {string} kind @param {number} number
 * @param {{ answer: string, text: string, hard: boolean }} given
 * @param {string[] | undefined} correct the right options, if they're known yet @param {number} nowMs
 */
export function noteAnswer(progress, kind, number, given, correct, nowMs) {
  // Another device's clock may be ahead of this one's.
  const at = Math.max(nowMs, (recordsOf(progress, kind).at(-1)?.at ?? 0) + 1);
  const record = (progress.practice[`${kind}-${number}`] ??= { ...given, streak: null, at });
  if (record.streak !== null || correct === undefined) return;
  const before = recordsOf(progress, kind).filter((each) => each.at < record.at);
  record.streak = correct.includes(record.answer) ? (before.at(-1)?.streak ?? 0) + 1 : 0;
  const inARow = lastStreak([...before, record]);
  record.mastered = record.streak >= MASTERY_STREAK && hasHardCase(inARow) && isVaried(inARow);
}

/**
 * Sum up one kind, and say what mastery still needs. It stays mastered after a later mistake.
 * @param {Progress} progress @param {string} kind @param {string} hardCase the end of "a question in which"
 */
export function masteryOf(progress, kind, hardCase) {
  const records = recordsOf(progress, kind);
  const [streak, isMastered] = [records.at(-1)?.streak ?? 0, records.some(hasMastered)];
  const needsHardCase = !isMastered && !hasHardCase(lastStreak(records));
  let says = `${streak}${streak < MASTERY_STREAK ? ` of ${MASTERY_STREAK}` : ""} right in a row`;
  if (isMastered) says = `✓ Mastered${streak > 1 ? `, ${streak} right in a row` : ""}`;
  let needs = "";
  if (needsHardCase) needs = `Mastery also needs one in which ${hardCase}.`;
  else if (!isMastered && streak >= MASTERY_STREAK) needs = "Mastery also needs one with a different answer.";
  return { answered: records.length, streak, isMastered, needsHardCase, says, needs };
}

/**
 * Return the next number that the learner hasn't answered or, if there's none left, simply the next.
 * @param {Progress} progress @param {string} kind @param {number} after @param {number} max
 * @param {number[]} [hardNumbers] these come first while the learner's streak has no hard case
 */
export function nextNumber(progress, kind, after, max, hardNumbers = []) {
  const { streak, needsHardCase } = masteryOf(progress, kind, "");
  const first = streak > 0 && needsHardCase ? hardNumbers : [];
  const numbers = Array.from({ length: max }, (_, place) => ((after + place) % max) + 1);
  return [...first, ...numbers].find((number) => !(`${kind}-${number}` in progress.practice)) ?? numbers[0];
}
