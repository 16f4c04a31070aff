/** A socket to the engine, with the part of Socket.IO's interface that pages use. It takes requests from the start. */
import { keptInTab } from "../core/kept.js";
import { ask, engine, listen, nextId, refusal, send, start, tellProgress } from "./engine.js";
import { here, isEmbed, prefixOf } from "./here.js";
import { Prelude } from "./prelude.js";

/** Requests that change a run. If a reload comes before their answer, they're sent again. */
const CHANGES = ["press", "branch", "restart", "undo", "retry", "without", "move", "enter"];

const unanswered = keptInTab(prefixOf("unanswered"));

/** @typedef {{ id: string, name: string, payload: any }} Sent */

export class EngineSocket {
  connected = true;
  active = true;
  #id = nextId();
  /** @type {Map<string, ((payload: any) => void)[]>} */
  #listeners = new Map();
  /** @type {Prelude | null} */
  #prelude = null;
  /** The requests that wait for the engine. It's null once the socket is open. @type {(() => void)[] | null} */
  #waiting = [];
  /** The engine's messages while it catches up with the recording. @type {EngineMessage[] | null} */
  #held = null;
  /** The key under which changes are kept until they're answered, unless the room itself isn't kept. */
  #place;
  /** @type {Sent[]} */
  #changes = [];

  /**
   * @param {string} namespace @param {any} auth
   * @param {{ parts?: PreludePart[] | null, isStill?: boolean, hear?: (name: string, payload: any) => void }} [first]
   *   what to show until the engine is ready, and who else hears the engine's events
   */
  constructor(namespace, auth, { parts, isStill = false, hear } = {}) {
    this.#place = namespace === "/" && auth.room === undefined ? `${here.path} ${auth.page}` : null;
    const earlier = this.#place === null ? null : unanswered.parsed(this.#place);
    if (Array.isArray(earlier)) for (const sent of earlier) void this.#request(sent);
    listen(this.#id, (message) => {
      if (message.type === "event") hear?.(message.name, message.payload);
      this.#receive(message);
    });
    // Deferred, because the caller has no listeners yet.
    setTimeout(async () => {
      if (parts && !engine.isReady) this.#play(parts, !isStill && auth.page !== "case");
      if (!(await (isEmbed ? engine.ready : start()))) this.#receive({ type: "failed" });
      else if (this.connected) this.#open({ type: "connect", socket: this.#id, namespace, auth }, isStill);
    });
  }

  /** @param {string} name @param {(payload: any) => void} listener */
  on(name, listener) {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener]);
    return this;
  }

  /** Nothing gets lost on the way to a worker, so a request has no time limit. */
  timeout() {
    return this;
  }

  /** @param {string} name @param {object} payload */
  async emitWithAck(name, payload) {
    await null; // As with a server, no event comes while the page is still asking.
    // A click that's waiting is meant for the lesson that the page opens, but comes before a later pause.
    const isInTurn = this.#waiting?.length === 0 || (name === "lesson" && this.#prelude?.isUnopened);
    if (isInTurn && this.#prelude?.answer(name, payload)) return { ok: true };
    if (this.#waiting !== null && engine.hasActed) {
      engine.isAwaited = true;
      void start();
      tellProgress();
    }
    return this.#request({ id: nextId(), name, payload });
  }

  disconnect() {
    if (engine.failure) return this; // Each request is then refused with the reason.
    if (this.connected && this.#waiting === null) send({ type: "disconnect", socket: this.#id });
    this.connected = this.active = false;
    this.#prelude?.stop();
    return this;
  }

  /** @param {PreludePart[]} parts @param {boolean} isRecording false if there's nothing to watch */
  #play(parts, isRecording) {
    engine.isRecording = isRecording;
    this.#prelude = new Prelude(parts, (name, payload) => this.#emit(name, payload));
    this.#emit("connect", null);
    this.#prelude.play();
  }

  /** @param {EngineMessage} connect @param {boolean} isStill */
  #open(connect, isStill) {
    const stood = this.#prelude?.stop();
    this.#prelude = null;
    engine.isRecording = false;
    send(connect);
    const repeat = (/** @type {[string, object]} */ [name, payload]) =>
      ask({ type: "event", socket: this.#id, name, payload }, () => {});
    if (stood && !isStill) {
      const held = (this.#held = /** @type {EngineMessage[]} */ ([]));
      stood.requests.forEach(repeat);
      ask({ type: "advance", socket: this.#id, at_us: stood.atUs }, () => {
        this.#held = null;
        const last = held.findLastIndex(({ name }) => name === "keyframe");
        for (const message of held.slice(Math.max(0, last))) this.#receive(message);
      });
    }
    if (!stood) return;
    stood.afterwards.forEach(repeat);
    this.#stopWaiting()();
  }

  /** Let new requests through. Returns a function that sends those which have waited. */
  #stopWaiting() {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    return () => waiting.forEach((go) => go());
  }

  /** @param {Sent} sent */
  #request(sent) {
    const isChange =
      CHANGES.includes(sent.name) || (sent.name === "lesson" && sent.payload.action !== "open");
    if (isChange) this.#keep([...this.#changes, sent]);
    return new Promise((resolve) => {
      const go = () =>
        ask({ type: "event", socket: this.#id, ...sent }, (answer) => {
          if (isChange) this.#keep(this.#changes.filter((each) => each !== sent));
          resolve(answer.type === "failed" ? refusal() : answer.payload);
        });
      if (this.#waiting === null || engine.failure) go();
      else this.#waiting.push(go);
    });
  }

  /** @param {Sent[]} changes */
  #keep(changes) {
    this.#changes = changes;
    if (this.#place !== null)
      unanswered.set(this.#place, changes.length > 0 ? JSON.stringify(changes) : null);
  }

  /** @param {EngineMessage} message */
  #receive(message) {
    if (message.type === "failed") return this.#fail();
    // A page answers its first picture by opening its lesson or link. Early clicks are meant for that.
    if (this.#waiting !== null && message.name !== "connect") setTimeout(this.#stopWaiting());
    if (this.#held !== null && ["keyframe", "frame"].includes(message.name)) this.#held.push(message);
    else this.#emit(message.name, message.payload);
  }

  /** Refuse what's waiting. A recording plays on; anything else is over. */
  #fail() {
    for (const go of this.#waiting?.splice(0) ?? []) go();
    if (this.#prelude !== null) return;
    for (const name of ["room.closed", "closed"]) this.#emit(name, { says: engine.failure });
  }

  /** @param {string} name @param {unknown} payload */
  #emit(name, payload) {
    if (!this.connected) return;
    for (const listener of this.#listeners.get(name) ?? []) listener(payload);
  }
}
