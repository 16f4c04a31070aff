/** Merges the progress of two devices, or of a browser and the server's copy. Nobody's code is replaced. */
import { hasMastered } from "./mastery.js";

/** @import { LabRecord, Progress } from "./progress-format.js" */

/**
 * Add progress to another. The better result wins; of two self-scores or plans, the later one.
 * @param {Progress} progress @param {Progress} incoming
 */
export function merge(progress, incoming) {
  for (const [key, record] of Object.entries(incoming.steps)) {
    const own = progress.steps[key];
    progress.steps[key] =
      own === undefined
        ? record
        : {
            ...(own.at >= record.at ? own : record),
            done: own.done || record.done,
            seen: Math.max(own.seen, record.seen),
          };
  }
  keepBetter(progress.quizzes, incoming.quizzes, (record, own) => record.stage > own.stage);
  keepLatest(progress.drills, incoming.drills);
  keepBetter(progress.follow_ups, incoming.follow_ups, (record, own) => record.at > own.at);
  keepLatest(progress.cases, incoming.cases);
  keepBetter(progress.plans, incoming.plans, (record, own) =>
    record.at === own.at ? (record.day ?? "") > (own.day ?? "") : record.at > own.at,
  );
  for (const [key, record] of Object.entries(incoming.lab))
    progress.lab[key] = mergedLabRow(progress.lab[key] ?? record, record);
  for (const [key, record] of Object.entries(incoming.practice)) {
    const own = progress.practice[key] ?? record;
    const better = (record.streak ?? -1) > (own.streak ?? -1) ? record : own;
    const mastered = hasMastered(own) || hasMastered(record);
    progress.practice[key] = own === record ? record : { ...better, mastered };
  }
  keepBetter(progress.challenges, incoming.challenges, (record, own) => record.best < own.best);
}

/** Keep the code of both. The editor gets the one that passed, or else the later one. @param {LabRecord} a @param {LabRecord} b @returns {LabRecord} */
export function mergedLabRow(a, b) {
  const rank = (/** @type {LabRecord} */ { code, passed }) => (code === null ? 0 : passed ? 2 : 1);
  const [first, second] = (rank(b) - rank(a) || b.at - a.at) > 0 ? [b, a] : [a, b];
  const row = { ...first, passed: a.passed || b.passed, hints: Math.max(a.hints, b.hints) };
  return withOthers(row, [second.code, ...(second.others ?? [])]);
}

/** Return a stage's row with more versions of its code beside the editor's. @param {LabRecord} row @param {(string | null)[]} codes @returns {LabRecord} */
export function withOthers(row, codes) {
  const all = new Set([...(row.others ?? []), ...codes]);
  const others = /** @type {string[]} */ ([...all].filter((code) => code?.trim() && code !== row.code));
  return others.length > 0 || row.others ? { ...row, others } : row;
}

/** @template T @param {Record<string, T>} known @param {Record<string, T>} incoming @param {(record: T, own: T) => boolean} isBetter */
function keepBetter(known, incoming, isBetter) {
  for (const [key, record] of Object.entries(incoming))
    if (known[key] === undefined || isBetter(record, known[key])) known[key] = record;
}

/** @template {{ at: number, times: number, blank?: boolean }} T @param {Record<string, T>} known @param {Record<string, T>} incoming */
function keepLatest(known, incoming) {
  for (const [key, record] of Object.entries(incoming)) {
    const own = known[key] ?? record;
    known[key] = { ...(record.at > own.at ? record : own), times: Math.max(own.times, record.times) };
    // A question that was done on either side stays done.
    if (known[key].blank) known[key].blank = Boolean(own.blank && record.blank);
  }
}
