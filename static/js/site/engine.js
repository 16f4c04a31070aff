/**
 * The page's end of the worker. All tabs and frames of a site share one where the browser allows it, as they
 * would share a server; it outlives a page, so the next one finds the engine running.
 */
import { Kept } from "../core/kept.js";
import { ROOT, freshName, here, prefixOf } from "./here.js";
import { hideProgress, showFailure, showProgress } from "./status.js";

/** @type {Record<string, string>} */
const FAILURES = {
  support: "The simulator needs WebAssembly, which this browser lacks or has turned off.",
  memory: "There isn’t enough memory for the simulator. Close some tabs, then reload this page.",
  download: "Couldn’t download the simulator. Check your connection, then reload this page.",
  crash: "The simulator has stopped because of an error. Reload this page to go on.",
};
/** WebKit's shared worker can stop for good, if a visitor goes from page to page while it's busy. */
const SILENCE_MS_MAX = 20_000;

const records = new Kept(prefixOf("record"));
const tab = freshName();
let count = 0;
/** @type {Worker | MessagePort | null} */
let port = null;
let loaded = 0;
let silence = 0;
/** The listener of each socket, and of each request's id. @type {Map<string, (message: EngineMessage) => void>} */
const listeners = new Map();
/** @type {(isReady: boolean) => void} */
let settle;

export const engine = {
  isWanted: false,
  isReady: false,
  isShared: false,
  /** The sentence about its failure, or "". */
  failure: "",
  isRecording: false,
  /** True if a click is waiting for it. */
  isAwaited: false,
  /** True after the first click, key or change on this page. */
  hasActed: false,
  /** Resolves to true when it's ready, or to false if it has failed. @type {Promise<boolean>} */
  ready: new Promise((resolve) => (settle = resolve)),
};

// A step may press a button by itself, for example to open its chart.
for (const kind of ["click", "keydown", "change"])
  addEventListener(kind, ({ isTrusted }) => void (engine.hasActed ||= isTrusted), true);

/** Return an id for a socket or a message that no other tab uses. */
export const nextId = () => `${tab}:${++count}`;

/** Join the worker without starting its engine. That keeps a running one alive. */
export function attach() {
  if (port !== null) return;
  try {
    const options = /** @type {WorkerOptions} */ ({ type: "module", extendedLifetime: true });
    const worker = new SharedWorker(ROOT + here.worker, { ...options, name: here.files["program.zip"][0] });
    worker.onerror = useOwnWorker;
    engine.isShared = true;
    use(worker.port);
  } catch {
    if (engine.isWanted) useOwnWorker();
  }
}

function useOwnWorker() {
  clearTimeout(silence);
  if (port instanceof MessagePort) {
    port.postMessage({ leaves: true });
    port.onmessage = null;
  }
  engine.isShared = false;
  try {
    const worker = new Worker(ROOT + here.worker, { type: "module" });
    worker.onerror = () => fail(engine.isReady ? "crash" : "download");
    use(worker);
  } catch {
    return fail("support");
  }
}

/** @param {Worker | MessagePort} opened */
function use(opened) {
  port = opened;
  opened.onmessage = (/** @type {MessageEvent} */ { data }) => receive(data);
  opened.postMessage({ joins: true });
  if (engine.isWanted) askToStart();
  addEventListener("pagehide", () => {
    opened.postMessage({ leaves: true });
    if (!engine.isWanted) port = null; // The page may come back from the history, and want it then.
  });
  // A tab that crashes says nothing, but the worker sees it lose this lock.
  const hold = () => new Promise(() => opened.postMessage({ lock: tab }));
  if (engine.isShared) navigator.locks?.request(tab, hold).catch(() => {});
}

function askToStart() {
  if (engine.isShared) silence = setTimeout(useOwnWorker, SILENCE_MS_MAX);
  const files = Object.entries(here.files).map(([name, [path, bytes]]) => [
    name,
    { url: ROOT + path, bytes },
  ]);
  const stored = Object.fromEntries(records.names().map((name) => [name, records.get(name)]));
  port?.postMessage({
    start: { files: Object.fromEntries(files), records: stored, channel: records.prefix },
  });
}

/** Start the engine unless it's running. Returns `engine.ready`. */
export function start() {
  if (!engine.isWanted) {
    engine.isWanted = true;
    if (typeof WebAssembly !== "object") fail("support");
    else if (port === null) attach();
    else askToStart();
  } else if (engine.failure && engine.isRecording) tellFailure(); // It failed before the recording began.
  tellProgress();
  return engine.ready;
}

export function tellProgress() {
  if (!engine.isWanted || engine.isReady || engine.failure) return;
  const meanwhile = engine.isRecording ? " You’re watching a recording." : "";
  showProgress(loaded, `Loading the simulator…${engine.isAwaited ? " Your click is next." : meanwhile}`);
}

/**
 * @param {{ progress?: number, ready?: true, failed?: string, save?: Record<string, string | null>,
 *   out?: EngineMessage[] }} data
 */
function receive({ progress, ready, failed, save = {}, out = [] }) {
  clearTimeout(silence);
  // Stored before anybody hears of it.
  for (const [name, text] of Object.entries(save)) records.set(name, text);
  for (const message of out) listeners.get(message.id ?? message.socket ?? "")?.(message);
  if (failed && !engine.isWanted) port = null; // That worker has closed.
  if (!engine.isWanted) return;
  if (failed) fail(failed);
  loaded = progress ?? loaded;
  tellProgress();
  if (!ready || engine.isReady) return;
  engine.isReady = true;
  document.documentElement.dataset.engine = "ready";
  performance.mark("engine");
  hideProgress();
  settle(true);
}

function tellFailure() {
  showFailure(engine.failure + (engine.isRecording ? " For now, this is only a recording." : ""));
}

/** @param {string} why */
function fail(why) {
  if (engine.failure) return;
  engine.failure = FAILURES[why];
  document.documentElement.dataset.engine = "failed";
  tellFailure();
  settle(false);
  for (const listener of [...listeners.values()]) listener({ type: "failed" });
}

/** @param {EngineMessage} message */
export const send = (message) => port?.postMessage({ message });

/** Hear a socket's events, and of a failure. @param {string} socket @param {(message: EngineMessage) => void} listener */
export const listen = (socket, listener) => void listeners.set(socket, listener);

/**
 * Send a message to the ready engine. `hear` gets its answer, or `failed`.
 * @param {EngineMessage} message @param {(answer: EngineMessage) => void} hear
 */
export function ask({ id = nextId(), ...message }, hear) {
  if (engine.failure) return hear({ type: "failed" });
  listeners.set(id, (answer) => {
    listeners.delete(id);
    hear(answer);
  });
  send({ ...message, id });
}

/** Return the answer to anything that's asked after a failure. */
export const refusal = () => ({ ok: false, error: { says: engine.failure } });
