/** One Python file with a student's code for every stage. The newest comes last, so that's the one which runs. */

/** @import { LabRecord } from "../learner/progress-format.js" */

const HEADING = /^# ===== Follow the Leader, stage ([1-9]\d?) =====\r?\n/m;

/** Return the file's text, which is empty if there's no code. @param {[stage: string, row: LabRecord][]} rows */
export const fileOf = (rows) =>
  rows
    .sort(([a], [b]) => Number(a) - Number(b))
    .flatMap(([stage, { code, others = [] }]) =>
      [...others, ...(code === null ? [] : [code])].map(
        (each) => `# ===== Follow the Leader, stage ${stage} =====\n${each}\n`,
      ),
    )
    .join("");

/** Return each version in such a file, or none for a plain one. @param {string} text @returns {[stage: number, code: string][]} */
export function versionsIn(text) {
  const [start, ...parts] = text.split(HEADING);
  if (start.trim() !== "") return [];
  return parts.flatMap((part, place) =>
    place % 2 === 1 ? [[Number(parts[place - 1]), part.replaceAll("\r\n", "\n").replace(/\n$/, "")]] : [],
  );
}
