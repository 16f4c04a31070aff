/** A phone's id and answers. An answer is stored first and then sent, so a reload or a lost signal can't lose it. */
import { kept } from "../../core/kept.js";

const KEY = "follow-the-leader.phone";
const RETRY_MS = 3000;

/**
 * @typedef {{ vote: number, round: number }} Round
 * @typedef {object} Reply What this phone said in one round. Options count from 0.
 * @property {number} vote
 * @property {number} round
 * @property {number} [counted] the option that the server has
 * @property {number} [unsent] a newer one that it hasn't confirmed
 * @property {number} [refused] one that it didn't take
 * @property {string} [says] why it didn't
 * @typedef {(answer: Round & { option: number }) => Promise<{ ok: boolean, error?: { says: string, kind?: string } }>} Send
 */

export class Answers {
  #isSending = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;

  /** @param {string} code the lecture's @param {Send} send @param {() => void} changed */
  constructor(code, send, changed) {
    const stored = kept.parsed(KEY) ?? {};
    this.code = code;
    this.send = send;
    this.changed = changed;
    /** @type {string} */
    this.id = /^[\da-f]{32}$/.test(stored.id) ? stored.id : newId();
    /** @type {Reply[]} */
    this.replies =
      stored.code === code && Array.isArray(stored.replies) ? stored.replies.filter(Boolean) : [];
    this.#store();
  }

  /** Return what this phone said in a round, if anything. @param {Round} which */
  find({ vote, round }) {
    return this.replies.find((reply) => reply.vote === vote && reply.round === round);
  }

  /** @param {Round} which @param {number} option */
  choose(which, option) {
    Object.assign(this.#reply(which), { unsent: option, refused: undefined, says: undefined });
    this.#store();
    this.changed();
    return this.flush();
  }

  /** Take the server's word for what it has counted. @param {Round} which @param {number | undefined} option */
  confirm(which, option) {
    this.#reply(which).counted = option;
    this.#store();
    this.changed();
  }

  /** Send unsent answers one at a time, so that an older tap can't overtake a newer one. */
  async flush() {
    if (this.#isSending) return;
    this.#isSending = true;
    for (let reply; (reply = this.replies.find(({ unsent }) => unsent !== undefined));) {
      const option = Number(reply.unsent);
      const { ok, error } = await this.send({ vote: reply.vote, round: reply.round, option });
      if (error?.kind === "lost") {
        // A new connection's first document sends it sooner, unless that has already come.
        clearTimeout(this.#retry);
        this.#retry = setTimeout(() => this.flush(), RETRY_MS);
        break;
      }
      Object.assign(reply, ok ? { counted: option } : { refused: option, says: error?.says });
      if (reply.unsent === option) reply.unsent = undefined;
      this.#store();
      this.changed();
    }
    this.#isSending = false;
  }

  /** @param {Round} which */
  #reply(which) {
    if (!this.find(which)) this.replies.push({ vote: which.vote, round: which.round });
    return /** @type {Reply} */ (this.find(which));
  }

  #store() {
    kept.set(KEY, JSON.stringify({ id: this.id, code: this.code, replies: this.replies }));
  }
}

/** Return 128 random bits. `randomUUID` doesn't exist on plain http. */
const newId = () =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
