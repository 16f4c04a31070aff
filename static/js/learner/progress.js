/**
 * The learner's progress in this browser: completed steps, quiz questions to review, challenges, and
 * interview practice. A file or a code takes it to another device, and the server keeps a copy.
 */
import { mirrorSoon } from "./mirror.js";
import { RETURNS_AFTER_DAYS, TABLES, isNewer } from "./progress-format.js";
import { keepWhole, load, stored, storedWhole } from "./progress-storage.js";
import { SCOPE } from "./scope.js";
import { noteChanges } from "./student-progress.js";

/** @import { Progress } from "./progress-format.js" */

export { load };
export const DAY_MS = 24 * 3600 * 1000;
export const NEWER_VERSION =
  "The progress in this browser is from a newer version of Follow the Leader. It’s left as it is, so nothing you do here is saved.";

// --- storage ----------------------------------------------------------------------------------------

export const NOT_SAVED = "This browser’s storage is full or turned off, so your progress can’t be saved.";

/** @returns {object | null} the saved progress if a newer version wrote it */
export function fromNewerVersion() {
  const found = stored();
  return isNewer(found) ? found : null;
}

/**
 * Change the saved progress. Only rows that change are written, so whatever this version can't read stays.
 * @param {(progress: Progress) => void} change
 * @returns {boolean} whether it was saved
 */
export function update(change) {
  if (fromNewerVersion()) return false;
  const [before, after, whole] = [load(), load(), storedWhole()];
  change(after);
  for (const table of TABLES) whole[table] ??= {};
  const changed = TABLES.flatMap((table) =>
    Object.keys({ ...before[table], ...after[table] }).flatMap((key) => {
      const [row, rows] = [after[table][key], whole[table]];
      if (JSON.stringify(row) === JSON.stringify(before[table][key])) return [];
      const earlier = rows[key] ?? null;
      if (!Object.hasOwn(after[table], key)) delete rows[key];
      else rows[key] = { ...earlier, ...row };
      return [{ table, key, before: earlier, after: rows[key] ?? null }];
    }),
  );
  if (SCOPE) noteChanges(SCOPE, changed);
  mirrorSoon();
  return keepWhole(whole);
}

/** Return whether there is no progress yet. @param {Progress} progress */
export const isEmpty = (progress) =>
  Object.values(progress).every((part) => typeof part !== "object" || Object.keys(part).length === 0);

// --- steps ------------------------------------------------------------------------------------------

/** @param {string} lesson @param {string} step @param {number | string} rev */
export const keyOf = (lesson, step, rev) => `${lesson}/${step}@${rev}`;

/** Return a step's record, creating it if necessary. @param {Progress} progress @param {string} key */
export function stepRecord(progress, key) {
  return (progress.steps[key] ??= { done: false, tries: 0, hints: 0, prediction: null, seen: 0, at: 0 });
}

/** A step that a lesson gained, with the `rev` that added it. @typedef {{ id: string, title: string, rev: number }} AddedStep */

/**
 * @typedef {object} Summary
 * @property {string[]} done
 * @property {number} at the time of the last change
 * @property {boolean} isUpdated true until the learner has seen this `rev`
 * @property {boolean} isFinished true if all steps are done, or all that an earlier `rev` had
 * @property {AddedStep[]} news the steps that a finished lesson has gained, until they're done
 * @property {string | undefined} stoppedAt the step that the learner opened last
 */

/**
 * Sum up a lesson's progress. A step counts under any `rev`, and so do the former steps that it replaced.
 * @param {Progress} progress
 * @param {{ id: string, rev: string, steps: string[], formerly: Record<string, string>, added?: AddedStep[], optional?: string[] }} lesson `formerly` leads from a former `lesson/step` to its step here
 * @returns {Summary}
 */
export function summaryOf(progress, { id, rev, steps, formerly, added = [], optional = [] }) {
  const rows = Object.entries(progress.steps).flatMap(([key, record]) => {
    const [name, itsRev] = key.split("@");
    const [lesson, step] = name.split("/");
    const isOwn = lesson === id && steps.includes(step);
    if (!isOwn && !(name in formerly)) return [];
    // Nobody continues with a lesson that they've never opened, or has finished it.
    const own = lesson === id ? { rev: Number(itsRev) } : { rev: Infinity, at: 0, seen: 0 };
    return [{ ...record, ...own, step: isOwn ? step : formerly[name], isCurrent: isOwn && itsRev === rev }];
  });
  const isDoneBy = (/** @type {string} */ step, /** @type {number} */ itsRev) =>
    rows.some((row) => row.step === step && row.done && row.rev <= itsRev);
  const required = steps.filter((step) => !optional.includes(step));
  const wasFinishedAt = (/** @type {number} */ itsRev) =>
    required.every(
      (step) => isDoneBy(step, itsRev) || added.some((each) => each.id === step && each.rev > itsRev),
    );
  const done = steps.filter((step) => isDoneBy(step, Infinity));
  const isFinished =
    rows.some((row) => wasFinishedAt(row.rev)) || required.every((step) => done.includes(step));
  // A step that asks for nothing is done at the moment when a later one opens.
  const visits = rows
    .filter(({ seen }) => seen > 0)
    .sort((a, b) => a.at - b.at || steps.indexOf(a.step) - steps.indexOf(b.step));
  return {
    done,
    at: Math.max(0, ...rows.map(({ at }) => at)),
    isUpdated: done.length > 0 && !rows.some(({ isCurrent }) => isCurrent),
    isFinished,
    news: isFinished ? added.filter((step) => !done.includes(step.id)) : [],
    stoppedAt: visits.at(-1)?.step,
  };
}

/**
 * Return the step at which a lesson opens: where the learner stopped. If that's the end of a finished lesson,
 * it's the first new step, or else none.
 * @param {Summary} summary @param {string[]} steps @returns {string | undefined}
 */
export function stepToResume({ isFinished, isUpdated, news, stoppedAt }, steps) {
  return isFinished && (isUpdated || stoppedAt === steps.at(-1)) ? news[0]?.id : stoppedAt;
}

/**
 * Return the step at which the learner stopped, even if it's done: they may not have read all of it. If that's the
 * end of the lesson, return the first one that's left to do.
 * @param {Summary} summary @param {string[]} steps those that it takes to finish @param {string[]} [optional]
 */
export function stepToContinue({ done, stoppedAt = "" }, steps, optional = []) {
  const isAtEnd = stoppedAt === steps.at(-1) && done.includes(stoppedAt);
  return [...steps, ...optional].includes(stoppedAt) && !isAtEnd
    ? stoppedAt
    : steps.find((step) => !done.includes(step));
}

/** Name a finished lesson's new steps. @param {AddedStep[]} news */
export const newsWords = (news) =>
  `${news.length === 1 ? "new step" : "new steps"}: ${news.map(({ title }) => `“${title}”`).join(", ")}`;

// --- quiz questions ---------------------------------------------------------------------------------

/** Return a quiz question's name, `lesson#question`, which stays the same when its step or `rev` changes. @param {string} key */
const quizOf = (key) => key.replace(/\/.*#/, "#");

/** Return the keys of a quiz question's records: it has one for each `rev` that it was saved under. @param {Progress} progress @param {string} quiz */
const keysOf = (progress, quiz) => Object.keys(progress.quizzes).filter((key) => quizOf(key) === quiz);

/** Schedule a quiz question for tomorrow after its first correct answer. @param {Progress} progress @param {string} key @param {string} correct @param {Record<string, string>} whys @param {number} nowMs */
export function learn(progress, key, correct, whys, nowMs) {
  if (keysOf(progress, quizOf(key)).length === 0)
    progress.quizzes[key] = { stage: 0, due: nowMs + RETURNS_AFTER_DAYS[0] * DAY_MS, correct, whys };
}

/** Reschedule a quiz question after a review. @param {Progress} progress @param {string} quiz @param {boolean} isRight @param {number} nowMs */
export function review(progress, quiz, isRight, nowMs) {
  const records = keysOf(progress, quiz).map((key) => progress.quizzes[key]);
  const stage = isRight ? Math.max(...records.map((record) => record.stage)) + 1 : 0;
  const days = RETURNS_AFTER_DAYS[stage];
  for (const record of records)
    Object.assign(record, {
      stage: Math.min(stage, RETURNS_AFTER_DAYS.length),
      due: days === undefined ? null : nowMs + days * DAY_MS,
    });
}

/** Take a quiz question out of the reviews. Only the learner may ask for this. @param {Progress} progress @param {string} quiz */
export function forget(progress, quiz) {
  for (const key of keysOf(progress, quiz)) delete progress.quizzes[key];
}

/** Return each quiz question that will come back, with the time, earliest first. @param {Progress} progress */
function schedule(progress) {
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const [key, { due: at }] of Object.entries(progress.quizzes))
    if (at !== null) times.set(quizOf(key), Math.min(at, times.get(quizOf(key)) ?? at));
  return [...times].sort(([, a], [, b]) => a - b);
}

/** Return the quiz questions that are due, longest overdue first. @param {Progress} progress @param {number} nowMs */
export const due = (progress, nowMs) =>
  schedule(progress).flatMap(([quiz, at]) => (at <= nowMs ? [quiz] : []));

/** Return how many quiz questions come back next, and in how many days (at least one); null if none will. @param {Progress} progress @param {number} nowMs */
export function returning(progress, nowMs) {
  const midnight = new Date(nowMs).setHours(24, 0, 0, 0);
  const days = schedule(progress).flatMap(([, at]) =>
    at <= nowMs ? [] : [Math.max(0, Math.ceil((at - midnight) / DAY_MS))],
  );
  const inDays = Math.min(...days);
  return days.length === 0 ? null : { inDays, count: days.filter((each) => each === inDays).length };
}

// --- challenges -------------------------------------------------------------------------------------

/**
 * Return the fewest commands used so far; null if the challenge hasn't been solved. Another `rev` may have had
 * another goal, so its score is marked as `isEarlier` and only shown until this one is solved.
 * @param {Progress} progress @param {string} challenge @param {number | string} rev
 */
export function bestOf(progress, challenge, rev) {
  const own = progress.challenges[`${challenge}@${rev}`];
  if (own !== undefined) return { commands: own.best, isEarlier: false };
  const [latest] = Object.entries(progress.challenges)
    .flatMap(([key, record]) => (key.startsWith(`${challenge}@`) ? [record] : []))
    .sort((a, b) => b.at - a.at);
  return latest === undefined ? null : { commands: latest.best, isEarlier: true };
}

/** Record the number of commands used in a challenge, if it's a new best. @param {Progress} progress @param {string} challenge @param {number | string} rev @param {number} commands @param {number} nowMs */
export function score(progress, challenge, rev, commands, nowMs) {
  const best = bestOf(progress, challenge, rev);
  if (best === null || best.isEarlier || commands < best.commands)
    progress.challenges[`${challenge}@${rev}`] = { best: commands, at: nowMs };
}

// --- interview practice -----------------------------------------------------------------------------

/**
 * Save the score of one answer to an interview question. However often it changes, it counts as one answer.
 * @param {string} question @param {string[]} points the ids of its checklist's points
 * @param {boolean[] | null} ticks null if the answer hasn't been checked, so that the earlier score stands
 * @param {import("./progress-format.js").DrillRecord | null} earlier the score before this answer
 * @returns {boolean} whether it was saved
 */
export function scoreAnswer(question, points, ticks, earlier) {
  const missed = points.filter((_, place) => !ticks?.[place]);
  const [score, times] = [points.length - missed.length, (earlier?.times ?? 0) + 1];
  const blank = score === 0 && (earlier === null || earlier.blank === true);
  return update(({ drills }) => {
    if (ticks) drills[question] = { score, of: points.length, at: Date.now(), times, missed, blank };
    else if (earlier !== null) drills[question] = earlier;
    else delete drills[question];
  });
}

/**
 * Begin the debrief of a design case. However often its levels change, it counts as one attempt.
 * @param {string} id
 * @param {boolean} [isCounted] true when coming back to a debrief that has been saved
 * @returns {(levels: Record<string, import("./progress-format.js").Level>) => boolean} saves the levels chosen so far, by skill
 */
export function caseScorer(id, isCounted = false) {
  const times = Math.max(1, (load().cases[id]?.times ?? 0) + (isCounted ? 0 : 1));
  return (levels) =>
    update(({ cases }) => {
      // The last debrief's levels stay until the person chooses a new one.
      const isUnrated = Object.keys(levels).length === 0;
      cases[id] = { levels: isUnrated ? (cases[id]?.levels ?? {}) : levels, at: Date.now(), times };
    });
}
