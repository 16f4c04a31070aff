/** Asks the server for an item's slides and length. It has to play the item's runs, so the answers are kept. */
import { isRun, post, reasonOf, textOf } from "./draft.js";

/** @import { Fields } from "./draft.js" */
/** @typedef {Omit<PreviewedSlides, "ok"> & {problem?: string}} Preview */

/** Enough for the largest lecture, and for browsing the library. */
const KEPT_MAX = 300;
/** The server's time for a first attempt. Each further one gets that much more, in case work is repeated. */
const ATTEMPT_MS = 300;

/** Least recently used first. @type {Map<string, Preview>} */
const kept = new Map();
/** The attempts at each unfinished preview. @type {Map<string, number>} */
const attempts = new Map();
/** @type {Promise<Preview | null>} */
let lastRequest = Promise.resolve(null);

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

/** Work on a preview that nobody waits for. Resolve to null if it needs another call. @param {string} key */
export const previewAhead = (key) => lastRequest.then(() => attempt(key, "&ahead"));

/**
 * Return a preview, or null once it's no longer wanted. A lesson can take seconds to play, so it's asked for in
 * short attempts: another row, a picture or *Start* gets its turn between them.
 * @param {string} key @param {() => boolean} isWanted @returns {Promise<Preview | null>}
 */
export function previewOf(key, isWanted) {
  if (kept.has(key)) return attempt(key);
  return (lastRequest = lastRequest.then(async () => {
    let preview = null;
    while (!preview && isWanted()) preview = await attempt(key);
    return preview;
  }));
}

/** @param {string} key @returns {Promise<Preview | null>} */
async function attempt(key, query = "") {
  const count = (attempts.get(key) ?? 0) + 1;
  try {
    const preview = kept.get(key) ?? (await post(`teach/preview.json?ms=${count * ATTEMPT_MS}${query}`, key));
    if (preview.slides.length === 0) return (attempts.set(key, count), null);
    attempts.delete(key);
    forget(key);
    kept.set(key, preview);
    if (kept.size > KEPT_MAX) forget([...kept.keys()][0]);
    return preview;
  } catch (problem) {
    return { slides: [], cover: "", minutes: 0, problem: reasonOf(problem) };
  }
}
