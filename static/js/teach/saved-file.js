/** Opens a lecture's file. One that the editor saved always opens, even if it can't be presented as it is. */
import { textIn } from "../core/text-file.js";
import { BYTES_MAX, described, read, textOf } from "./draft.js";
import { KINDS, kindOf } from "./kinds.js";
import { ENTRIES_MAX } from "./limits.js";

/** @import { Draft, Fields } from "./draft.js" */

/** More than a draft takes with the most items, and every field full. */
export const SAVED_BYTES_MAX = 16 * 2 ** 20;

/** The server opens this much: up to 0.4.0, a draft that fitted was saved as YAML, which can be longer. */
const OPENED_BYTES_MAX = 3 * BYTES_MAX;

/** Return the draft in a file or a link. Throws an error whose message is for the visitor. @param {string | Blob} content @returns {Promise<Draft>} */
export async function draftIn(content) {
  const file = new Blob([content]);
  const saved = file.size <= SAVED_BYTES_MAX ? savedIn((await textIn(file)) ?? "") : null;
  try {
    return (await read(file, saved ? BYTES_MAX : OPENED_BYTES_MAX)).draft;
  } catch (problem) {
    if (!saved) throw problem;
    const entries = [];
    for (const { fields } of saved.entries) entries.push({ fields, own: await described(fields) });
    return { head: saved.head, entries };
  }
}

/** Return the draft in a text, if that's the JSON which the editor saves when the server refuses a draft. @param {string} text */
function savedIn(text) {
  try {
    const { order, ...head } = JSON.parse(text);
    const saved = { head, entries: /** @type {Fields[]} */ (order).map((fields) => ({ fields })) };
    const isEditable = order.length <= ENTRIES_MAX && hasPlainFields(head) && order.every(isItem);
    return isEditable && textOf(saved) === text.trim() ? saved : null;
  } catch {
    return null;
  }
}

/** @param {Fields} fields */
const isItem = (fields) => kindOf(fields) in KINDS && hasPlainFields(fields);

/** Return whether each field has the type that its input needs. @param {Fields} fields */
function hasPlainFields(fields) {
  return Object.entries(fields).every(([name, value]) => {
    if (name === "options" || name === "steps")
      return Array.isArray(value) && value.every((each) => typeof each === "string");
    if (name === "minutes" || name === "version") return typeof value === "number";
    return typeof value === "string" || name === "pages";
  });
}
