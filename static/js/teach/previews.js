/** Asks the server for an item's slides and length. It has to play the item's runs, so the answers are kept. */
import { isRun, post, reasonOf, textOf } from "./draft.js";

/** @import { Fields } from "./draft.js" */
/** @typedef {Omit<PreviewedSlides, "ok"> & {problem?: string}} Preview */

/** Enough for the largest lecture, and for browsing the library. */
const KEPT_MAX = 300;
/** These kinds can take seconds to play. In the background, they hold up neither a picture nor *Start*. */
const SLOW = ["lesson", "question", "try", "story", "compare"];
const BACKGROUND = "?background";

/** Least recently used first. @type {Map<string, Promise<Preview>>} */
const kept = new Map();
/** The last request of each of the server's two queues. @type {Record<string, Promise<Preview | null>>} */
const lastRequests = { "": Promise.resolve(null), [BACKGROUND]: Promise.resolve(null) };

/** Return a text that changes whenever an item's slides do. @param {Fields} fields */
export function keyOf(fields) {
  const title = isRun(fields) ? fields.title : undefined; // No other item's slides show it.
  return textOf({
    head: {},
    entries: [{ fields: { ...fields, title, minutes: undefined, notes: undefined } }],
  });
}

/** Make the next call ask again. @param {string} key */
export const forget = (key) => kept.delete(key);

/** Return a preview that nobody waits for. @param {string} key */
export const previewAhead = (key) => load(key, BACKGROUND);

/**
 * Return a preview, or null if it's no longer wanted when its turn comes: the server refuses a long queue.
 * @param {string} key @param {() => boolean} isWanted @returns {Promise<Preview | null>}
 */
export function previewOf(key, isWanted) {
  const query = SLOW.some((kind) => kind in JSON.parse(key).order[0]) ? BACKGROUND : "";
  if (kept.has(key)) return load(key, query);
  return (lastRequests[query] = lastRequests[query].then(() => (isWanted() ? load(key, query) : null)));
}

/** @param {string} key @param {string} query */
function load(key, query) {
  /** @type {Promise<Preview>} */
  const preview =
    kept.get(key) ??
    post(`teach/preview.json${query}`, key).catch((problem) => {
      forget(key);
      return { slides: [], cover: "", minutes: 0, problem: reasonOf(problem) };
    });
  forget(key);
  kept.set(key, preview);
  if (kept.size > KEPT_MAX) forget([...kept.keys()][0]);
  return preview;
}
