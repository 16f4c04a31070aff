/** The progress as it's stored, with whatever this version can't read. */
import { Kept } from "../core/kept.js";
import { isProgress, nothing, validRows } from "./progress-format.js";

export const PROGRESS = "progress";
/** Progress that can't be read is moved here, before anything is saved in its place. */
const DAMAGED = "progress-damaged";

/** @type {Map<string, string>} */
const texts = new Map();
const inMemory = /** @type {any} */ ({
  getItem: (/** @type {string} */ key) => texts.get(key) ?? null,
  setItem: texts.set.bind(texts),
});
/** A course platform's learners may share a browser, and its other courses share our storage. */
const kept = new Kept("", () => (globalThis.site?.isCourse ? inMemory : localStorage));

/** Return what's stored, whichever version wrote it. */
export const stored = () => kept.parsed(PROGRESS);

/** @returns {import("./progress-format.js").Progress} the saved progress, as far as this version can read it */
export function load() {
  const found = stored();
  return found?.version === 1 ? validRows(found) : nothing();
}

/** Return the tables to change and hand to `keepWhole`. @returns {Record<string, any>} */
export function storedWhole() {
  const found = stored();
  return isProgress(found) ? found : load();
}

/** Save the progress, and return whether that worked. @param {object} whole */
export function keepWhole(whole) {
  const damaged = isProgress(stored()) ? null : kept.get(PROGRESS);
  return (damaged === null || kept.set(DAMAGED, damaged)) && kept.set(PROGRESS, JSON.stringify(whole));
}
