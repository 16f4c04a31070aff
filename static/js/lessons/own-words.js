/** What a learner has written in lessons. It stays in this browser: it isn't progress, so no file or code has it. */
import { Kept } from "../core/kept.js";
import { SCOPE } from "../learner/scope.js";

/** `isOver` is true once the learner has answered or skipped. @typedef {{ text: string, isOver: boolean }} OwnWords */

/** A course platform's learners may share a browser, so there the words last only as long as the page. */
const kept = globalThis.site?.isCourse ? null : new Kept(`own-words/${SCOPE}`);

/** @param {string} name `lesson/step` @returns {OwnWords} */
export function ownWords(name) {
  const found = kept?.parsed(name);
  return { text: typeof found?.text === "string" ? found.text : "", isOver: found?.isOver === true };
}

/** @param {string} name `lesson/step` @param {OwnWords} words */
export function keepOwnWords(name, words) {
  kept?.set(name, JSON.stringify(words));
}

/** Return the number of answers that have any text. */
export const countOwnWords = () => kept?.names().filter((name) => ownWords(name).text !== "").length ?? 0;

/** Remove the answers of one lesson, or of all. @param {string} [lesson] */
export function forgetOwnWords(lesson) {
  for (const name of kept?.names() ?? [])
    if (lesson === undefined || name.startsWith(`${lesson}/`)) kept?.set(name, null);
}
