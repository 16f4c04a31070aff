/** Runs Python in a worker that has no network, cookies or storage, and that can be stopped whatever it does. */
import { address } from "../core/connection.js";
import { make } from "../core/dom.js";
import { downloadAsItIs } from "../site/download.js";

/** The longest silence of the worker during a request, and during its start. */
const SILENCE_SECONDS_MAX = 120;
const START_MS_MAX = 180_000;
/** A page can't measure a worker's processor time, so this much silence only leads to a note. */
const SLOW_MS = 10_000;
/** How long an unwanted request may take to end by itself, which saves starting Python again. */
const GRACE_MS = 2000;

/** A request failed, and its worker is gone. The next one starts another. */
export class SandboxError extends Error {
  /** @param {"download" | "start" | "hung" | "crashed" | "stopped"} kind @param {string} [detail] */
  constructor(kind, detail = "") {
    super(detail);
    this.kind = kind;
  }
}

export class Sandbox {
  /** Downloaded once, so that a new worker needs no server. In WebKit, it couldn't read our blobs. @type {Promise<Record<string, ArrayBuffer>> | null} */
  #files = null;
  /** @type {Promise<MessagePort> | null} */
  #port = null;
  /** @type {HTMLIFrameElement | null} */
  #frame = null;
  /** Rejects the request that's under way. @type {(problem: SandboxError) => void} */
  #reject = () => {};
  /** Counts the interruptions, so that a request which was waiting doesn't run after one. */
  #stops = 0;
  /** The worker takes one request at a time. @type {Promise<unknown>} */
  #last = Promise.resolve();

  /**
   * @param {Record<string, [url: string, bytes: number]>} listing Python's files, and the worker's script as `worker.js`
   * @param {(part: number | null) => void} loading hears how much has been downloaded, then null while Python starts
   * @param {() => void} slow hears that a request is taking unusually long
   */
  constructor(listing, loading, slow) {
    this.listing = listing;
    this.loading = loading;
    this.slow = slow;
  }

  /** True once Python has started, until it's stopped. */
  isRunning = false;

  /** Start Python unless it's running. Rejects with a `SandboxError`. */
  start() {
    return (this.#port ??= this.#open());
  }

  /**
   * Return the answer to one of the `REQUESTS` in `worker.js`. Rejects with a `SandboxError`.
   * @param {[name: string, ...values: unknown[]]} request @returns {Promise<any>}
   */
  ask(...request) {
    const stops = this.#stops;
    const answer = this.#last.then(async () => {
      const port = await this.start();
      if (stops !== this.#stops) throw new SandboxError("stopped");
      const timer = setTimeout(this.slow, SLOW_MS);
      return this.#exchange(port, request, SILENCE_SECONDS_MAX * 1000).finally(() => clearTimeout(timer));
    });
    this.#last = answer.catch(() => {});
    return answer;
  }

  /** Drop the requests that wait. If the one that's under way doesn't end soon, its worker is ended. */
  interrupt() {
    this.#stops++;
    const reject = this.#reject;
    if (this.isRunning)
      setTimeout(() => reject === this.#reject && reject(new SandboxError("stopped")), GRACE_MS);
  }

  /** End the worker now, whatever it's doing. */
  end() {
    this.#reject(new SandboxError("stopped"));
    this.#close();
  }

  #close() {
    this.#frame?.remove(); // The browser ends a frame's workers, also in the middle of a loop.
    this.#frame = this.#port = null;
    this.isRunning = false;
  }

  async #download() {
    const named = Object.entries(this.listing);
    const total = named.reduce((sum, [, [, bytes]]) => sum + bytes, 0);
    let arrived = 0;
    const count = (/** @type {number} */ bytes) => this.loading(Math.min(1, (arrived += bytes) / total));
    const contents = named.map(async ([name, [url, bytes]]) => {
      const stream = await downloadAsItIs({ url, bytes }, count);
      return [name, await new Response(stream).arrayBuffer()];
    });
    return Object.fromEntries(await Promise.all(contents));
  }

  async #open() {
    const { "worker.js": worker, ...files } = await (this.#files ??= this.#download()).catch(() => {
      this.#files = this.#port = null;
      throw new SandboxError("download");
    });
    this.loading(null);
    const script = new TextDecoder().decode(worker);
    const frame = make("iframe", {
      sandbox: "allow-scripts",
      hidden: true,
      src: address("lab/sandbox.html"),
    });
    const { port1, port2 } = new MessageChannel();
    frame.onload = () => frame.contentWindow?.postMessage(script, "*", [port2]);
    const hear = (/** @type {MessageEvent} */ { source }) =>
      source === frame.contentWindow && this.#reject(new SandboxError("start"));
    addEventListener("message", hear);
    document.body.append((this.#frame = frame));
    try {
      await this.#exchange(port1, ["start", files], START_MS_MAX);
      this.isRunning = true;
      return port1;
    } catch (problem) {
      throw new SandboxError("start", /** @type {Error} */ (problem).message);
    } finally {
      removeEventListener("message", hear);
    }
  }

  /** @param {MessagePort} port @param {unknown[]} request @param {number} withinMs */
  #exchange(port, request, withinMs) {
    return new Promise((resolve, reject) => {
      const finish = () => {
        clearTimeout(timer);
        [port.onmessage, this.#reject] = [null, () => {}];
      };
      const fail = (this.#reject = (problem) => {
        finish();
        port.close();
        this.#close();
        reject(problem);
      });
      const timer = setTimeout(() => fail(new SandboxError("hung")), withinMs);
      port.onmessage = ({ data }) => {
        if (data?.crashed !== undefined) return fail(new SandboxError("crashed", String(data.crashed)));
        finish();
        resolve(data);
      };
      port.postMessage(request);
    });
  }
}
