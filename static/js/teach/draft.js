/** The running order that is being edited: where it's kept, and its link. */
import { address, request } from "../core/connection.js";
import { kept } from "../core/kept.js";

/**
 * An item, as the fields of a file.
 * @typedef {{title?: string, minutes?: number, notes?: string, steps?: string[]} & Record<string, any>} Fields
 * @typedef {{fields: Fields, own: DescribedItem}} Entry
 * @typedef {{head: Fields, entries: Entry[]}} Draft
 */

export const STORED = "lecture-drafts";
const DRAFTS_MAX = 12;
const LINKED = "#order=";

/** @returns {Draft} */
export const emptyDraft = () => ({ head: { minutes: 50 }, entries: [] });

/** Return the stored drafts: earlier ones for Undo, and the current one last. @returns {Draft[]} */
export function storedDrafts() {
  try {
    /** @type {Draft[]} */
    const drafts = kept.parsed(STORED) ?? [];
    const isWhole = drafts.every(
      ({ head, entries }) => head && entries.every((each) => each.fields && each.own),
    );
    return isWhole && drafts.length > 0 ? drafts : [emptyDraft()];
  } catch {
    return [emptyDraft()];
  }
}

/** Store the drafts, and return whether the browser let us. @param {Draft[]} drafts */
export const storeDrafts = (drafts) => kept.set(STORED, JSON.stringify(drafts.slice(-DRAFTS_MAX)));

/** Return a draft as JSON, which the server reads like a file. @param {{head: Fields, entries: {fields: Fields}[]}} draft */
export const textOf = ({ head, entries }) =>
  JSON.stringify({ ...head, order: entries.map((each) => each.fields) }).replace(
    /[\x7f-\xa0\u2028\u2029\ufeff]/g, // YAML refuses these, or takes them for white space.
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/**
 * Send something to the server and return its answer. Throws an error whose message is for the visitor.
 * @template {string} P @param {P} path @param {BodyInit} body @returns {Promise<Exclude<AnswerTo<P>, Refused>>}
 */
export async function post(path, body) {
  const answer = await request(path, {
    method: "POST",
    body,
    headers: { "Content-Type": "application/json" },
  })
    .then((/** @type {Response} */ response) => response.json())
    .catch(() => ({ error: { says: "The server isn’t responding. Nothing has changed, so try again." } }));
  if (!answer.ok) throw new Error(answer.error.says);
  return answer;
}

/** Return an error's sentence without its place: the visitor has written no file. @param {unknown} problem */
export const reasonOf = (problem) =>
  /** @type {Error} */ (problem).message.replace(/^This running order, line \d+(, \w+)?: (.)/, (...found) =>
    found[2].toUpperCase(),
  );

/**
 * Have the server read a running order. Throws an error whose message is for the visitor.
 * @param {string | Blob} content @param {number} bytesMax @returns {Promise<{draft: Draft, file: string}>}
 */
export async function read(content, bytesMax) {
  const body = new Blob([content]);
  if (body.size > bytesMax) throw new Error(`A running order can’t be larger than ${bytesMax / 1024} KiB.`);
  const { fields, items, file } = await post("teach/order.json", body);
  const { order, ...head } = fields;
  const entries = items.map((own, place) => ({
    fields: order[place],
    own,
  }));
  return { draft: { head, entries }, file };
}

/** Return a link that holds the whole draft. It's in the fragment, so no server limits its length. @param {Draft} draft */
export async function linkTo(draft) {
  const packed = new Blob([textOf(draft)]).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const letters = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return (
    address("teach/new") + LINKED + letters.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")
  );
}

/** Return the running order in a link's fragment, or null if it has none. Throws if it's damaged. @param {string} hash @param {number} bytesMax */
export async function linked(hash, bytesMax) {
  if (!hash.startsWith(LINKED)) return null;
  try {
    const letters = atob(hash.slice(LINKED.length).replaceAll("-", "+").replaceAll("_", "/"));
    const packed = new Blob([Uint8Array.from(letters, (letter) => letter.charCodeAt(0))]);
    const reader = packed.stream().pipeThrough(new DecompressionStream("deflate")).getReader();
    let content = new Blob();
    while (content.size <= bytesMax) {
      const { done, value } = await reader.read();
      if (done) break;
      content = new Blob([content, value]);
    }
    return content;
  } catch {
    throw new Error("This link is damaged or cut short. Copy all of it, or ask for the file instead.");
  }
}
