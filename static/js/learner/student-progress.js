/**
 * Notes which progress was made under a student's identity, so that it can go when they leave a shared computer.
 * For each row that they've changed, it keeps the row as it would be without them, and as they left it.
 * The server's copy has this note too, because it may bring those rows back to an emptied browser.
 */
import { Kept } from "../core/kept.js";
import { digestOf } from "./digest.js";
import { keepWhole, storedWhole } from "./progress-storage.js";

/** @typedef {Record<string, unknown> | null} Row */

const changes = new Kept("changes/");

/** Return a row without a student's part in it. @param {string} table @param {Row} row @param {[Row, Row]} change */
function without(table, row, [before, after]) {
  if (JSON.stringify(row) === JSON.stringify(after)) return before;
  if (table !== "steps" || row === null) return row;
  // Just opening a step changes its row, so a step goes field by field.
  const fields = Object.entries(row).map(([name, value]) => [
    name,
    value === after?.[name] ? before?.[name] : value,
  ]);
  return Object.fromEntries(fields);
}

/** Return a student's changes, by `table key`. @param {string} scope @returns {Record<string, [Row, Row]>} */
const changesOf = (scope) => changes.parsed(nameOf(scope)) ?? {};
/** The copy needn't know the homework's code. @param {string} scope */
const nameOf = (scope) => digestOf(scope) ?? "";

/** @param {string} scope @param {{ table: string, key: string, before: Row, after: Row }[]} rows */
export function noteChanges(scope, rows) {
  const noted = changesOf(scope);
  for (const { table, key, before, after } of rows) {
    const earlier = noted[`${table} ${key}`];
    noted[`${table} ${key}`] = [earlier ? without(table, before, earlier) : before, after];
  }
  changes.set(nameOf(scope), JSON.stringify(noted));
}

/** Count steps as a student's that a release up to 0.11.0 saved without a note. @param {string} scope @param {string[]} steps as `lesson/step` */
export function claimSteps(scope, steps) {
  const [noted, whole] = [changesOf(scope), storedWhole()];
  for (const table of ["steps", "quizzes"])
    for (const [key, row] of Object.entries(whole[table] ?? {}))
      if (steps.includes(key.split("@")[0])) noted[`${table} ${key}`] = [null, row];
  changes.set(nameOf(scope), JSON.stringify(noted));
}

/** Return the step of a lesson that a student opened last in this browser. @param {string} scope @param {string} lesson */
export function lastStepOf(scope, lesson) {
  const visits = Object.entries(changesOf(scope)).filter(
    ([name, [, after]]) => name.startsWith(`steps ${lesson}/`) && Number(after?.seen) > 0,
  );
  return visits
    .sort(([, [, a]], [, [, b]]) => Number(a?.at) - Number(b?.at))
    .at(-1)?.[0]
    .split(/[/@]/)[1];
}

/** Count the changes of a student's former record as those of their new one. @param {string} from @param {string} to */
export function adoptChanges(from, to) {
  const noted = changesOf(to);
  for (const [name, [before, after]] of Object.entries(changesOf(from)))
    noted[name] = [before, noted[name]?.[1] ?? after];
  if (changes.set(nameOf(to), JSON.stringify(noted))) changes.set(nameOf(from), null);
}

/** Take a student's changes out of the progress. @param {string} scope */
export function undoChanges(scope) {
  const [noted, whole] = [Object.entries(changesOf(scope)), storedWhole()];
  for (const [name, change] of noted) {
    const [table, key] = name.split(" ");
    const row = without(table, (whole[table] ??= {})[key] ?? null, change);
    if (row === null) delete whole[table][key];
    else whole[table][key] = row;
  }
  if (noted.length > 0 && keepWhole(whole)) changes.set(nameOf(scope), null);
}
