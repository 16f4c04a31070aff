/**
 * A learner's work in the lab: their code for each stage, kept with the rest of their progress. In a homework it's
 * kept apart for each student, or the next one at a shared computer would pass with it.
 */
import { Kept } from "../core/kept.js";
import { requestPersistence } from "../core/persistence.js";
import { mergedLabRow } from "../learner/progress-merge.js";
import { load, update } from "../learner/progress.js";
import { SCOPE } from "../learner/scope.js";

/** @typedef {import("../learner/progress-format.js").LabRecord} LabRecord */

/** The rows that the browser has refused to keep. They last until the page is closed. @type {Record<string, LabRecord>} */
const unsaved = {};

/** @param {string} scope */
const keptFor = (scope) => new Kept(`homework/lab/${scope}`);
const students = keptFor(SCOPE);

/** Return a student's rows, each with its stage. @param {string} scope @returns {[string, LabRecord][]} */
export function labRowsOf(scope) {
  const kept = keptFor(scope);
  return kept.names().flatMap((stage) => (kept.parsed(stage) ? [[stage, kept.parsed(stage)]] : []));
}

/** Add the code of a student's former record to that of their new one. @param {string} from @param {string} to */
export function adoptLabRows(from, to) {
  for (const [stage, row] of labRowsOf(from))
    if (keptFor(to).set(stage, JSON.stringify(mergedLabRow(keptFor(to).parsed(stage) ?? row, row))))
      keptFor(from).set(stage, null);
}

/** @param {number} stage @returns {LabRecord | undefined} */
const stored = (stage) => (SCOPE ? students.parsed(String(stage)) : load().lab[stage]);

/** @param {number} stage @returns {LabRecord} */
export const rowOf = (stage) =>
  unsaved[stage] ?? stored(stage) ?? { code: null, passed: false, hints: 0, at: 0 };

/** Change a stage's row, and return whether the browser has kept it. @param {number} stage @param {Partial<LabRecord>} changes */
export function keep(stage, changes) {
  const row = { ...rowOf(stage), ...changes, ...("code" in changes && { at: Date.now() }) };
  const isKept = SCOPE
    ? students.set(String(stage), JSON.stringify(row))
    : update(({ lab }) => void (lab[stage] = row));
  if (isKept) delete unsaved[stage];
  else unsaved[stage] = row;
  if (changes.passed) requestPersistence();
  return isKept;
}

/** Return the learner's code for a stage, or else for the nearest one before it, or null. @param {number} stage @returns {string | null} */
export const codeFor = (stage) => (stage < 1 ? null : (rowOf(stage).code ?? codeFor(stage - 1)));
