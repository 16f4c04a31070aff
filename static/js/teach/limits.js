/** The limits of a lecture, and the editor's warning as a draft comes near them. */
import { byId } from "../core/dom.js";
import { BYTES_MAX, textOf } from "./draft.js";

/** @import { Draft, Entry } from "./draft.js" */

export const ENTRIES_MAX = Number(byId("main").dataset.entriesMax);
/** The same as in `server/teaching/lectures/slides/pdfs.py`. */
const PAGES_MAX = 1_000;
/** Early enough that one more slide's notes still fit. */
const WARNED_SHARE = 0.8;

/** Return how many pages of a PDF an item shows. @param {Entry} entry */
function pagesOf({ fields }) {
  if (!fields.pdf) return 0;
  const [first, last = first] = String(fields.pages).split("-").map(Number);
  return last - first + 1;
}

/** Return the warning for a draft, or an empty text if it has room. @param {Draft} draft */
export function warningFor(draft) {
  const pages = draft.entries.reduce((sum, entry) => sum + pagesOf(entry), 0);
  const measures = [
    { used: new Blob([textOf(draft)]).size / 1024, limit: BYTES_MAX / 1024, unit: "KiB of text" },
    { used: draft.entries.length, limit: ENTRIES_MAX, unit: "items" },
    { used: pages, limit: PAGES_MAX, unit: "pages of PDFs" },
  ];
  const [{ used, limit, unit }] = measures.sort((a, b) => b.used / b.limit - a.used / a.limit);
  if (used < WARNED_SHARE * limit) return "";
  const says = `This lecture has ${Math.ceil(used)} ${unit}, and the limit is ${limit}.`;
  return used > limit ? `${says} It can’t start until you shorten it or split it.` : says;
}
