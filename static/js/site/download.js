/** Downloads the engine's files and the PDF reader's fonts. It runs in workers and in pages. */

/** @typedef {Record<string, { url: string, bytes: number }>} Files */

export class DownloadError extends Error {}

/** Return whether a web filter has answered with a page of its own. @param {Response} response */
const isPage = (response) => response.headers.get("Content-Type")?.includes("html");

/** Return a file's content, unzipped. @param {Files[string]} file @param {(bytes: number) => void} [count] */
export const download = async (file, count) =>
  (await downloadAsItIs(file, count)).pipeThrough(new DecompressionStream("gzip"));

/**
 * Return a file's content. Its name changes with its content, so the browser's copy will do, unless that's an
 * error or a web filter's page.
 * @param {Files[string]} file
 * @param {(bytes: number) => void} [count] hears of each part, and of a negative size when parts are discarded
 */
export async function downloadAsItIs({ url, bytes }, count = () => {}) {
  for (const cache of /** @type {const} */ (["force-cache", "reload"])) {
    const response = await fetch(url, { cache }).catch(() => null);
    if (!response?.ok || response.body === null) continue;
    let arrived = 0;
    const counter = new TransformStream({
      transform(part, stream) {
        arrived += part.length;
        count(part.length);
        stream.enqueue(part);
      },
    });
    const content = await bytesOf(response.body.pipeThrough(counter)).catch(() => null);
    // A host may minify a script or change its line endings, so its size proves nothing.
    const isRight = url.endsWith(".js") ? !isPage(response) : arrived === bytes;
    if (content && isRight) return /** @type {ReadableStream} */ (new Response(content).body);
    count(-arrived);
  }
  throw new DownloadError(url);
}

/** Return a file, or null if we don't ship it. Rejects if the download fails. @param {string} url */
export async function downloadOptional(url) {
  const response = await fetch(url);
  if (response.status === 404) return null;
  if (!response.ok || isPage(response)) throw new DownloadError(url);
  return new Uint8Array(await response.arrayBuffer());
}

/** @param {ReadableStream} stream */
export async function bytesOf(stream) {
  const bytes = await new Response(stream).arrayBuffer().catch(() => Promise.reject(new DownloadError()));
  return new Uint8Array(bytes);
}

/**
 * Answer the requests for some files from memory. Returns a function that ends this.
 * @param {string} folder @param {Record<string, Promise<Response>>} responses by their name in that folder
 */
export function intercept(folder, responses) {
  const { fetch } = globalThis;
  globalThis.fetch = (url, options) => responses[String(url).replace(folder, "")] ?? fetch(url, options);
  return () => void (globalThis.fetch = fetch);
}
