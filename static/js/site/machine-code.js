// @ts-check
/**
 * Compiles Pyodide so that the browser can keep its machine code for the next visit. It runs in the worker.
 *
 * Chromium does that only for a plain file, which is three times as large unless the host compresses it.
 * So if the host doesn't, we unzip our own copy into Cache Storage, and `service-worker.js` serves it from there.
 */
import { download, fetchCopy, fetchKept } from "./download.js";

/** @typedef {{ name: string, startServiceWorker(): void }} CodeCache */

const TYPE = "application/wasm";

/** Compile the host's plain file. Returns null if the host doesn't compress it. @param {string} url */
async function compileCompressed(url) {
  const headers = (await fetchKept(url, "HEAD").catch(() => null))?.headers;
  if (!headers?.has("Content-Encoding") || headers.get("Content-Type") !== TYPE) return null;
  return WebAssembly.compileStreaming(fetchKept(url));
}

/** Compile the browser's copy. Returns null if there's none, or it's damaged. @param {string} url */
async function compileCopy(url) {
  const copy = await fetchCopy(url);
  return copy && WebAssembly.compileStreaming(copy).catch(() => null);
}

/** Put a file in place of an earlier build's. @param {string} cache @param {string} url @param {Response} file */
async function keep(cache, url, file) {
  await caches.delete(cache);
  await (await caches.open(cache)).put(url, file);
}

/**
 * @param {import("./download.js").Files} files @param {(bytes: number) => void} count
 * @param {CodeCache | null} cache null if we may not use Cache Storage
 */
export async function compile(files, count, cache) {
  const [{ url }, zipped] = [files["plain.wasm"], files["pyodide.wasm"]];
  const module = (cache && (await compileCopy(url))) ?? (await compileCompressed(url));
  if (module !== null) {
    count(zipped.bytes);
    return module;
  }
  cache?.startServiceWorker();
  const file = new Response(await download(zipped, count), { headers: { "Content-Type": TYPE } });
  if (cache === null) return WebAssembly.compileStreaming(file);
  await keep(cache.name, url, file.clone()).catch(() => {});
  return (await compileCopy(url)) ?? WebAssembly.compileStreaming(file);
}
