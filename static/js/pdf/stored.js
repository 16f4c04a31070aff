/** The PDFs that this browser keeps, by digest. Every window hears when they change. */

/** @typedef {{ name: string, digest: string, pages: number, bytes: number }} StoredPdf */

const NAME = "follow-the-leader-pdfs";
/** The contents have a store of their own, so that listing the files doesn't read them. */
const STORES = ["files", "contents"];

/** @type {((digest: string) => void)[]} */
const listeners = [];
const others = new BroadcastChannel(NAME);
others.onmessage = (/** @type {MessageEvent} */ { data }) => listeners.forEach((listener) => listener(data));

/** Call a function whenever any window has stored or removed a file. @param {(digest: string) => void} listener */
export const onPdfChange = (listener) => void listeners.push(listener);

/** Have every window open a file afresh. @param {string} digest */
export function notifyPdfChange(digest) {
  listeners.forEach((listener) => listener(digest));
  others.postMessage(digest);
}

/**
 * Return a request's result once its transaction has committed, or `undefined` if the storage is full or blocked.
 * @param {IDBTransactionMode} mode @param {(files: IDBObjectStore, contents: IDBObjectStore) => IDBRequest} ask
 */
async function transact(mode, ask) {
  /** @type {IDBDatabase | undefined} */
  let database;
  try {
    const opening = indexedDB.open(NAME, 1);
    opening.onupgradeneeded = () => STORES.forEach((name) => opening.result.createObjectStore(name));
    await new Promise((resolve, reject) => ([opening.onsuccess, opening.onerror] = [resolve, reject]));
    database = opening.result;
    const work = database.transaction(STORES, mode);
    const request = ask(work.objectStore(STORES[0]), work.objectStore(STORES[1]));
    await new Promise((resolve, reject) => ([work.oncomplete, work.onabort] = [resolve, reject]));
    return request.result;
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

/** The files that the browser refused to store. This window can still show them. @type {Map<string, [StoredPdf, Blob]>} */
const unstored = new Map();

/** @returns {Promise<StoredPdf[]>} */
export async function storedPdfs() {
  const stored = (await transact("readonly", (files) => files.getAll())) ?? [];
  return [...stored, ...[...unstored.values()].map(([about]) => about)];
}

/** @param {string} digest @returns {Promise<ArrayBuffer | undefined>} */
export const contentOf = (digest) =>
  unstored.get(digest)?.[1].arrayBuffer() ?? transact("readonly", (_, contents) => contents.get(digest));

/** Keep a file, and return whether it will outlast this page. @param {StoredPdf} about @param {ArrayBuffer} content */
export async function storePdf(about, content) {
  const { digest } = about;
  // It isn't stored as a Blob, because Safari's private windows refuse those.
  const key = await transact("readwrite", (files, contents) => {
    files.put(about, digest);
    return contents.put(content, digest);
  });
  if (key === undefined) unstored.set(digest, [about, new Blob([content])]);
  else unstored.delete(digest);
  notifyPdfChange(digest);
  return key !== undefined;
}

/** @param {string} digest */
export async function removePdf(digest) {
  unstored.delete(digest);
  await transact("readwrite", (files, contents) => (files.delete(digest), contents.delete(digest)));
  notifyPdfChange(digest);
}
