/** Answers what a page would request from a server: from a file of the site, or from the engine. */
import { ask, engine, refusal, start } from "./engine.js";
import { ROOT, address, here, isEmbed } from "./here.js";

const HANDLED = new RegExp(`^(${here.handled.join("|")})(\\?|$)`);
/** The recordings of the slides that the engine has made for a download. @type {Set<string>} */
const made = new Set();
/** The pictures of Teach and of a handout are files, unless the engine has made them. */
const isWritten = (/** @type {string} */ path) =>
  ((document.body.dataset.page === "print" && !engine.isWanted) || here.path === "teach") &&
  path.startsWith("recordings/") &&
  !made.has(path);

/** Return whether only the engine can answer this. @param {string} path */
export const isHandled = (path) => HANDLED.test(path) && !isWritten(path);

/** @template {string} P @param {P} path @param {RequestInit} [options] @returns {Promise<ResponseTo<P>>} */
export async function request(path, options = {}) {
  if (isWritten(path) || /^(preludes\/|drags\/|compare\/|search\.json)/.test(path))
    return unzipped(path.replace(/json$/, "json.bin"), options);
  if (!isHandled(path))
    return fetch(address(path.replace(/^static\//, here.worker.replace(/(built|js)\/.*/, ""))), options);
  // An embed asks for its run's past by itself, which is no reason to start.
  await (isEmbed && !engine.hasActed ? engine.ready : start());
  const { method = "GET", body, headers, signal } = options;
  const message = {
    type: "request",
    method,
    path,
    root: ROOT,
    room: new Headers(headers).get("X-Room") ?? undefined,
    ...(body instanceof Blob ? { body64: await base64(body) } : { body }),
  };
  signal?.throwIfAborted();
  /** @type {EngineMessage} */
  const answer = await new Promise((resolve) => ask(message, resolve));
  signal?.throwIfAborted();
  if (answer.type === "failed") return new Response(JSON.stringify(refusal()), { status: 503 });
  if (path === "teach/slides.json")
    for (const [, key] of String(answer.body).matchAll(/"(?:recording|history)":"([^"]+)"/g))
      made.add(`recordings/${encodeURIComponent(key)}.json`);
  return new Response(answer.body, { status: answer.status, headers: answer.headers });
}

/** Return a file that the build has compressed, because not every host does. @param {string} path @param {RequestInit} options */
async function unzipped(path, options) {
  const response = await fetch(address(path), options);
  return response.ok ? new Response(response.body?.pipeThrough(new DecompressionStream("gzip"))) : response;
}

/** @param {Blob} blob */
async function base64(blob) {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}
