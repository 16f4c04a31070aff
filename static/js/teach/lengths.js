/** Asks the server how long items take. It has to play their runs, so it's asked about one at a time. */
import { post, textOf } from "./draft.js";

/** @import { Entry } from "./draft.js" */

/** Limits the requests while a slide is being typed. */
const PAUSE_MS = 300;

export class Lengths {
  /** Minutes by an item's text; null if the server couldn't tell. @type {Map<string, number | null>} */
  #known = new Map();
  #isAsking = false;

  /** @param {() => void} changed */
  constructor(changed) {
    this.changed = changed;
  }

  /** Return each item's minutes, or null while they aren't known. @param {Entry[]} entries */
  of(entries) {
    const blank = { title: undefined, minutes: undefined, notes: undefined };
    const texts = entries.map(({ fields }) =>
      textOf({ head: {}, entries: [{ fields: { ...fields, ...blank } }] }),
    );
    const missing = texts.find((text) => !this.#known.has(text));
    if (missing && !this.#isAsking) void this.#ask(missing);
    return texts.map((text) => this.#known.get(text) ?? null);
  }

  /** @param {string} text */
  async #ask(text) {
    this.#isAsking = true;
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    const answer = await post("teach/length.json", text).catch(() => null);
    this.#known.set(text, answer?.minutes ?? null);
    this.#isAsking = false;
    this.changed();
  }
}
