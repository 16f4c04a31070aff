/**
 * Carries out the speaker's presses in order, for a wall or a console. A page turns at once, and the server hears of it
 * afterwards: a dead Wi-Fi looks like a live one for half a minute. The windows of a lecture tell each other directly.
 */
import { request } from "../core/connection.js";
import { Position } from "./position.js";

/** @import { HallAnswer } from "../core/hall.js" */

/** How long a page waits for the server before it goes on alone. */
const PATIENCE_MS = 2000;
/** The same as the server's `double_press_seconds`. */
const DOUBLE_PRESS_MS = 500;
const RETRY_MS = 1000;
/** The presses that work without the server. */
const OFFLINE = ["next", "back", "blank"];

/** @template {SpeakerDocument} Document */
export class Presses {
  /** @type {Position<Document>} */
  position = new Position();
  isConnected = false;
  #act;
  #changed;
  #windows = new BroadcastChannel("follow-the-leader-position");
  /** The edition of the running order whose outline is here or on its way. @type {number | null} */
  #outlined = null;
  /** True from a request that took too long until the server speaks again. */
  #isSilent = false;
  /** True if the server may still carry out a request that it hasn't answered. */
  #isInDoubt = false;
  /** Set while another window is taking the server to our position: the picture's number once it's there. @type {number | null} */
  #ledUntil = null;
  #movedAtMs = -Infinity;
  /** The presses that wait for their turn. @type {Promise<unknown>} */
  #presses = Promise.resolve();
  /** The requests that move the hall. Each waits for the answer to the one before. @type {Promise<unknown>} */
  #requests = Promise.resolve();

  /** @param {(action: string, fields?: object) => Promise<HallAnswer>} act @param {() => void} changed */
  constructor(act, changed) {
    this.#act = act;
    this.#changed = changed;
    this.#windows.onmessage = (/** @type {MessageEvent} */ { data: { code, own, number } }) => {
      if (code !== this.position.received?.code) return;
      if (own) [this.position.own, this.#ledUntil] = [own, Infinity];
      else if (this.#ledUntil !== null) this.#ledUntil = number;
      this.#stopFollowing();
      changed();
    };
  }

  /** @param {boolean} isConnected */
  setConnected(isConnected) {
    this.isConnected = isConnected;
    // The window that led may have been closed in the meantime.
    if (isConnected && this.#ledUntil !== null) [this.#ledUntil, this.#isInDoubt] = [null, true];
  }

  /** @param {Document} received */
  receive(received) {
    this.#isSilent = false;
    // After an edit, the pages and the position that this screen knows are those of other items.
    if (received.edition !== (this.position.received ?? received).edition)
      Object.assign(this.position, { outline: [], own: null });
    this.position.receive(received, this.#isInDoubt || this.#ledUntil !== null);
    this.#stopFollowing();
    this.#catchUp();
    if (received.has_pages && this.#outlined !== received.edition) void this.#loadOutline(received);
  }

  /** Show a page, and return whether the lecture has it. @param {number | "first" | "last"} number */
  jump(number) {
    const page = this.position.page(number);
    if (!page) return false;
    this.position.own = page;
    this.#moved();
    return true;
  }

  /** Return whether an action only turns from one page to another. @param {string} action */
  turnsPage(action) {
    const { position } = this;
    const { shown } = position;
    if (!shown || shown.blank || shown.join || shown.live || shown.ended || !position.isOnPage) return false;
    const stop = ["next", "back"].includes(action) && position.neighbour(action);
    return !!stop && position.isPage(stop);
  }

  /** Carry out an action. Return the server's answer, if it gave one. @param {string} action @param {object} [fields] */
  async press(action, fields = {}) {
    const [seen, atMs] = [this.position.received?.number, performance.now()];
    // These two come from a run that's playing, and mean nothing on a later slide.
    if (action === "ran" || action === "played")
      return this.isConnected && !this.position.own ? this.#act(action, fields) : this.#alone(action, atMs);
    const answer = this.#presses.then(() => this.#carryOut(action, fields, seen, atMs));
    this.#presses = answer.catch(() => {});
    return answer;
  }

  /** @param {string} action @param {object} fields @param {number | undefined} seen the picture's number at the press @param {number} atMs */
  async #carryOut(action, fields, seen, atMs) {
    const { position } = this;
    const { isOnPage, shown } = position;
    const isMove = action === "next" || action === "back";
    // Somebody who presses again while a run is being made doesn't mean to skip it.
    if (isMove && !isOnPage && performance.now() - atMs > PATIENCE_MS) return null;
    const isAway = !this.isConnected || (this.#isSilent && OFFLINE.includes(action));
    if (isAway || this.turnsPage(action)) return this.#alone(action, atMs);
    // The server ignores a press that was made before this question was on the wall.
    const sent = shown?.slide.question && action !== "back" ? { ...fields, number: seen } : fields;
    this.#ledUntil = null;
    this.#catchUp();
    if (isOnPage) return this.#askOrGoOn(action, sent, atMs);
    return this.#inTurn(() => this.#send(action, sent));
  }

  /** Send an action, and do without the server if it doesn't answer soon. @param {string} action @param {object} fields @param {number} atMs */
  async #askOrGoOn(action, fields, atMs) {
    const { position } = this;
    const { item } = position.shown ?? {};
    /** The slide that we showed after the timeout. @type {SpareSlide | null | undefined} */
    let guess;
    const asking = this.#inTurn(async () => {
      if (guess !== undefined) return null;
      const answer = await this.#send(action, fields);
      if (answer.ok && guess && position.own === guess) this.#rejoin();
      return answer.error?.kind === "lost" ? null : answer;
    });
    /** @type {Promise<null>} */
    const timeout = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, null));
    const answer = await Promise.race([asking, timeout]);
    if (answer !== null || position.shown?.item !== item) return answer;
    this.#isSilent = true;
    if (!OFFLINE.includes(action)) return null; // It's still sent, but holds up no page.
    this.#alone(action, atMs);
    guess = position.own;
    return null;
  }

  /** Follow a press without the server. @param {string} action @param {number} atMs */
  #alone(action, atMs) {
    const { kind, id } = this.position.shown?.slide ?? {};
    const maySkipVote = action === "next" && (kind === "ask" || id === "left-out");
    if (!(maySkipVote && atMs - this.#movedAtMs < DOUBLE_PRESS_MS) && this.position.press(action))
      this.#moved();
    return null;
  }

  #moved() {
    const { own, received } = this.position;
    [this.#movedAtMs, this.#ledUntil] = [performance.now(), null];
    if (own) this.#windows.postMessage({ code: received?.code, own });
    this.#changed();
    this.#catchUp();
  }

  /** Take the server to the slide that the clicker has reached by now. */
  #catchUp() {
    void this.#inTurn(async () => {
      const { own } = this.position;
      if (own === null || !this.isConnected || this.#ledUntil !== null) return;
      const { error } = await this.#send("go", { ...own.go, is_catching_up: true });
      if (error?.kind === "lost") setTimeout(() => this.#catchUp(), RETRY_MS);
      else if (this.position.own === own) this.#rejoin();
    });
  }

  #rejoin() {
    const { code, number } = this.position.received ?? {};
    this.position.rejoin();
    this.#windows.postMessage({ code, number });
    this.#changed();
  }

  #stopFollowing() {
    if (this.#ledUntil === null || (this.position.received?.number ?? 0) < this.#ledUntil) return;
    this.#ledUntil = null;
    this.position.rejoin();
  }

  /** @template T @param {() => Promise<T>} work */
  #inTurn(work) {
    const result = this.#requests.then(work);
    this.#requests = result.catch(() => {});
    return result;
  }

  /** @param {string} action @param {object} fields */
  async #send(action, fields) {
    this.#isInDoubt = true;
    const answer = await this.#act(action, fields);
    this.#isSilent = this.#isInDoubt = answer.error?.kind === "lost";
    return answer;
  }

  /** If this fails, the next document tries again. @param {Document} received */
  async #loadOutline({ code, edition }) {
    this.#outlined = edition;
    const response = await request(`hall/${code}/outline.json`).catch(() => null);
    const outline = response?.ok ? await response.json().catch(() => null) : null;
    if (this.#outlined !== edition) return;
    if (outline === null) this.#outlined = null;
    this.position.outline = outline?.slides ?? [];
    this.#changed();
  }
}
