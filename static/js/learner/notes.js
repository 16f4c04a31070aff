/**
 * A person's words and choices during an interview. They survive a reload and go with the tab, so the next
 * attempt, and the next person at a shared computer, start with an empty page.
 */
import { keptInTab } from "../core/kept.js";
import { SCOPE } from "./scope.js";

const notes = keptInTab(`interview:${SCOPE}`);
/** Stands in for the storage, which may be full, or blocked in another site's frame. @type {Map<string, string>} */
const inMemory = new Map();

/** Return the note with this key, or null. @param {string} key */
export const keptNote = (key) => inMemory.get(key) ?? notes.get(key);

/** @param {string} key @param {string} text */
export function keepNote(key, text) {
  inMemory.set(key, text);
  notes.set(key, text);
}

/** Return the keys of the stored notes. */
export const noteKeys = () => notes.names();

/** Forget every note whose key begins with `start`. @param {string} start */
export function forgetNotes(start) {
  for (const key of inMemory.keys()) if (key.startsWith(start)) inMemory.delete(key);
  for (const key of notes.names()) if (key.startsWith(start)) notes.set(key, null);
}
