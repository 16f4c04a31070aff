/** One visit to the drill. It passes from question to question in the tab's storage. */
import { address } from "../core/connection.js";
import { keepNote, keptNote } from "../learner/notes.js";

/**
 * @typedef {object} Sitting
 * @property {number} sinceMs
 * @property {string[]} asked ids; the last is the current question
 * @property {string[]} wanted ids that the drill's address asked for
 * @property {string} reason why the current question is asked
 */

/** @returns {Sitting | null} */
export const keptSitting = () => JSON.parse(keptNote("drill") ?? "null");

/** @param {Sitting} sitting */
export const keepSitting = (sitting) => keepNote("drill", JSON.stringify(sitting));

/** Return whether the drill has opened this page. */
export const isDrill = () => new URLSearchParams(location.search).has("drill");

/** Return the address of the drill's next question. */
export function nextInDrill() {
  const language = new URLSearchParams(location.search).get("language");
  return address(`interview/drill?${new URLSearchParams({ next: "", ...(language && { language }) })}`);
}
