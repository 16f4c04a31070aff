/** The student who is working on a homework in this browser. There's one at a time. */
import { Kept, kept, keptInTab } from "../core/kept.js";

/**
 * @typedef {object} StudentIdentity
 * @property {string} key their personal code
 * @property {string} label their name or number
 * @property {string} scope a part of the keys of whatever else this browser keeps for them
 * @property {string} room the token of their room
 * @property {string} route that room's routing key
 * @property {boolean} mayWork false until they've handed in the first check
 * @property {string[]} [locked] the items that wait for a later one; 0.4.0 didn't keep them
 * @property {boolean} [isNoted] true if `student-progress.js` knows their part in the progress; up to 0.11.0, it didn't
 */

export const IDENTITIES = "homework/student/";
const identities = new Kept(IDENTITIES);
const former = new Kept("homework/former/");
/** The letters of all codes. */
const LETTERS = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";
const KEY_LENGTH = 12;

/** @param {string} code @returns {StudentIdentity | null} */
export function identityOf(code) {
  const found = identities.parsed(code);
  return typeof found?.key === "string" ? found : null;
}

/** Return all who have work here: that student, and those whose records were removed or given a new code. @param {string} code @returns {StudentIdentity[]} */
export const studentsOf = (code) =>
  [
    identityOf(code),
    ...former
      .names()
      .filter((scope) => scope.startsWith(`${code}.`))
      .map((scope) => former.parsed(scope)),
  ].filter(Boolean);

/** Keep an identity, and return whether the browser let us. The one before it keeps its work. @param {string} code @param {StudentIdentity} identity */
export function keepIdentity(code, identity) {
  const earlier = identityOf(code);
  if (earlier && earlier.scope !== identity.scope) former.set(earlier.scope, JSON.stringify(earlier));
  former.set(identity.scope, null);
  return identities.set(code, JSON.stringify(identity));
}

/** Return how many homeworks have a student in this browser. */
export const countIdentities = () => identities.names().length;

/** Forget what a student wrote. @param {Kept} store @param {string | undefined} scope */
export function forgetScope(store, scope) {
  for (const name of store.names()) if (scope && name.includes(scope)) store.set(name, null);
}

/** Forget a student, and all that they wrote here. Their unsent reports stay. @param {string} scope */
export function forgetStudent(scope) {
  const [code] = scope.split(".");
  for (const store of [kept, keptInTab()]) forgetScope(store, scope);
  if (identityOf(code)?.scope === scope) identities.set(code, null);
}

/** Give what a former student wrote to their new record. Whatever that has already stays, and so does the former one then. @param {string} from @param {string} to */
export function moveScope(from, to) {
  const names = () => kept.names().filter((name) => name.includes(from) && name !== former.prefix + from);
  for (const name of names()) {
    const [target, text] = [name.replace(from, to), kept.get(name)];
    if ([null, text].includes(kept.get(target)) && kept.set(target, text)) kept.set(name, null);
  }
  if (names().length === 0) former.set(from, null);
}

/** Return a new personal code. The browser makes it up, so that asking to join twice makes only one record. */
export const newKey = () =>
  Array.from(
    crypto.getRandomValues(new Uint32Array(KEY_LENGTH)),
    (each) => LETTERS[each % LETTERS.length],
  ).join("");
