/** The drafts that this browser keeps. Each has a key of its own, which lists its versions with the current one last. */
import { Kept, keptInTab } from "../core/kept.js";
import { mirrorSoon } from "../learner/mirror.js";
import { textOf } from "./draft.js";

/** @import { Draft } from "./draft.js" */
/** @typedef {Draft & {editedAtMs?: number}} Version up to 0.3.0, it had no time */

const EARLIER_MAX = 12;
/** The id of the only draft that releases up to 0.3.0 had. It stays under its key, so a full storage opens it too. */
const FIRST_ID = "first";
const storage = new Kept("lecture-drafts");
const tab = keptInTab("lecture-draft");
/** It isn't kept by tab, because the playground may add a run from another one. */
const rows = new Kept("lecture-row/");

export const NO_ROOM =
  "This browser’s storage is full or turned off, so nothing has changed. Save a lecture as a file, and delete it to make room.";

/** @param {string} id */
const nameOf = (id) => (id === FIRST_ID ? "" : `/${id}`);
/** @param {any} version */
const isWhole = (version) =>
  version?.head &&
  Array.isArray(version.entries) &&
  version.entries.every((/** @type {any} */ each) => each?.fields && each.own);

export const freshId = () =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (n) => n.toString(36)).join("");

/** @param {Draft} draft */
export const isEmpty = ({ head, entries }) => entries.length === 0 && !head.title && !head.about;

/** Return a draft's versions, or none if there's no such draft. @param {string} id @returns {Version[]} */
export function versionsOf(id) {
  const versions = storage.parsed(nameOf(id));
  return Array.isArray(versions) ? versions.filter(isWhole) : [];
}

/** Return all drafts, the last edited first. */
export function storedDrafts() {
  const drafts = storage.names().flatMap((name) => {
    const id = name.slice(1) || FIRST_ID;
    const earlier = versionsOf(id);
    const draft = earlier.every(isEmpty) ? undefined : earlier.pop();
    return draft ? [{ id, draft, earlier }] : [];
  });
  return drafts.sort((a, b) => (b.draft.editedAtMs ?? 0) - (a.draft.editedAtMs ?? 0));
}

/**
 * Store a draft, and return whether the browser let us.
 * @param {string} id @param {Draft} draft @param {boolean} [keepsLast] true if the stored one becomes an earlier version
 */
export function storeDraft(id, draft, keepsLast = false) {
  const earlier = versionsOf(id);
  const last = earlier.pop();
  const editedAtMs = Date.now();
  /** @param {Version[]} versions */
  const write = (versions) => {
    // One without a time may be a whole lecture that an earlier release replaced, so it never expires.
    const kept = versions.filter((each, place) => !each.editedAtMs || place >= versions.length - EARLIER_MAX);
    return storage.set(nameOf(id), JSON.stringify([...kept, { ...draft, editedAtMs }]));
  };
  mirrorSoon();
  const isWorthKeeping = keepsLast && !!last && !isEmpty(last) && textOf(last) !== textOf(draft);
  return (isWorthKeeping && write([...earlier, last])) || write(earlier);
}

/** @param {string} id */
export function deleteDraft(id) {
  storage.set(nameOf(id), null);
  rows.set(id, null);
  mirrorSoon();
}

/** Return the index of the row that was chosen last in a draft, or null. @param {string} id @returns {number | null} */
export const chosenRow = (id) => rows.parsed(id);
/** @param {string} id @param {number} index */
export const setChosenRow = (id, index) => rows.set(id, String(index));

/** Note the draft that this tab is editing. @param {string} id */
export const setCurrentId = (id) => tab.set("", id);

/** Return the id of that draft, or else of the last edited one, or else a new one. */
export function currentId() {
  const ids = storedDrafts().map(({ id }) => id);
  return ids.find((id) => id === tab.get("")) ?? ids[0] ?? freshId();
}

/** Call a function whenever another page may have changed a draft. @param {() => void} listener */
export function onDraftsChange(listener) {
  addEventListener("storage", ({ key }) => (key === null || key.startsWith(storage.prefix)) && listener());
  addEventListener("pageshow", ({ persisted }) => persisted && listener());
}
