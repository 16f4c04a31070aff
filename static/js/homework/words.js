/** Small things that the pages of teachers and students share. */
import { byId, make, setText } from "../core/dom.js";
import { plural } from "../core/phrases.js";
import { words } from "../core/word-marks.js";

/** Return an exact count with its noun. @param {number} count @param {string} noun */
export const exactly = (count, noun) => `${count.toLocaleString("en")} ${plural(count, noun)}`;

/** @param {{ name: string, number: number }} student */
export const labelOf = ({ name, number }) => name || `Student ${number}`;

/** Return whether an item is a stage of the lab, which is passed and has no steps. @param {{ id: string }} item */
export const isLabStage = ({ id }) => id.startsWith("lab/");

/** Return the word for having done an item. @param {{ id: string }} item */
export const doneWord = (item) => (isLabStage(item) ? "Passed" : "Finished");

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "long" });
const MOMENT = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });
/** @param {number} seconds */
export const dayOf = (seconds) => DAY.format(seconds * 1000);
/** @param {number} seconds */
export const momentOf = (seconds) => MOMENT.format(seconds * 1000);

/** Return a personal code in groups of four. @param {string} key */
export const grouped = (key) => key.replace(/(.{4})(?=.)/g, "$1-");

/** Return an author's text, whose backticks mark code. @param {string} text */
export const authored = (text) => make("span", {}, ...words(text));

/**
 * Return a handler that does its work once at a time, and says in an element why it failed.
 * @param {string} id @param {() => Promise<unknown>} work
 */
export function saying(id, work) {
  let isBusy = false;
  return (/** @type {Event | undefined} */ event = undefined) => {
    event?.preventDefault();
    if (isBusy) return;
    isBusy = true;
    setText(byId(id), "");
    void work()
      .catch((/** @type {Error} */ problem) => setText(byId(id), problem.message))
      .finally(() => (isBusy = false));
  };
}
