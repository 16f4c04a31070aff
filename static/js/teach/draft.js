/** A lecturer's own running order: its text, its file and its link. */
import { address, request } from "../core/connection.js";
import { fileName, saveFile } from "../core/dom.js";

/**
 * An item, as the fields of a file.
 * @typedef {{title?: string, minutes?: number, notes?: string, steps?: string[]} & Record<string, any>} Fields
 * @typedef {{fields: Fields, own: DescribedItem}} Entry
 * @typedef {{head: Fields, entries: Entry[]}} Draft
 */

/** These two are the same as in `server/teaching/lectures/order.py`. */
const TITLE_CHARACTERS_MAX = 170;
export const BYTES_MAX = 48 * 1024;
const COPY = " (copy)";
const LINKED = "#order=";

/** @returns {Draft} */
export const emptyDraft = () => ({ head: { minutes: 50 }, entries: [] });

/** @param {Draft} draft */
export const nameOf = ({ head }) => head.title || "Untitled lecture";

/** @param {Entry} entry */
export const titleOf = ({ fields, own }) => fields.title || own.title;

/** Return whether an item is a run of the lecturer's own. @param {Fields} fields */
export const isRun = (fields) => "link" in fields || "scenario_file" in fields;

/** Return the minutes that are planned for an item. @param {Entry} entry */
export const minutesOf = ({ fields, own }) => fields.minutes ?? own.minutes;

/** Return the URL at which a stored draft is edited. @param {string} id */
export const editorOf = (id) => `${address("teach/new")}#draft=${id}`;

/** @param {Draft} draft @returns {Draft} */
export function copyOf(draft) {
  const title = [...nameOf(draft)].slice(0, TITLE_CHARACTERS_MAX - COPY.length).join("") + COPY;
  return { head: { ...draft.head, title }, entries: draft.entries };
}

/**
 * Return a draft that begins with an opener's items. One that it has already, such as the join slide, moves there.
 * @param {Draft} draft @param {Draft} opener @returns {Draft}
 */
export function withOpener({ head, entries }, opener) {
  const shown = (/** @type {Entry} */ { fields }) =>
    JSON.stringify([fields.show, fields.lesson, fields.question, fields.steps]);
  const front = opener.entries.map((added) => entries.find((each) => shown(each) === shown(added)) ?? added);
  return { head, entries: [...new Set([...front, ...entries])] };
}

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
  if (!answer.ok) throw new Error(answer.error.says, { cause: answer.error.without_place });
  return answer;
}

/** Return an error's sentence without its place: the visitor has written no file. @param {unknown} problem */
export function reasonOf(problem) {
  const { cause, message } = /** @type {Error} */ (problem);
  return typeof cause === "string" ? cause : message;
}

/**
 * Have the server read a running order. Throws an error whose message is for the visitor.
 * @param {string | Blob} content @returns {Promise<{draft: Draft, file: string}>}
 */
export async function read(content, bytesMax = Infinity) {
  const body = new Blob([content]);
  if (body.size > bytesMax) throw new Error(`A running order can’t be larger than ${BYTES_MAX / 1024} KiB.`);
  const { fields, items, file } = await post("teach/order.json", body);
  const { order, ...head } = fields;
  const entries = items.map((own, place) => ({
    fields: order[place],
    own,
  }));
  return { draft: { head, entries }, file };
}

/** Ask the server for an item's own title and minutes. @param {Fields} fields @returns {Promise<DescribedItem>} */
export const described = (fields) =>
  read(textOf({ head: {}, entries: [{ fields }] })).then(
    (found) => found.draft.entries[0].own,
    (problem) => ({ title: "Unfinished item", minutes: 0, problem: reasonOf(problem) }),
  );

/** @param {Draft} draft */
export const fileNameOf = ({ head }) => fileName(head.title ?? "", "yaml");

/** Return a draft's YAML, or its JSON if only that is small enough. @param {Draft} draft @param {string} yaml */
export const fittingFile = (draft, yaml) => (new Blob([yaml]).size > BYTES_MAX ? textOf(draft) : yaml);

/** Download a draft. @param {Draft} draft */
export async function saveAsFile(draft) {
  // JSON is a valid file too, so the draft can be saved even if the server is gone or refuses it.
  const { file } = await read(textOf(draft), BYTES_MAX).catch(() => ({ file: textOf(draft) }));
  saveFile(fileNameOf(draft), new Blob([fittingFile(draft, file)], { type: "application/yaml" }));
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
