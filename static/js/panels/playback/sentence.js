/**
 * Chooses the sentence in sight: the caption while there is one, and otherwise the server's summary of what was
 * last done. A run can pass through several in a second, so during playback each has to last before it's shown,
 * and then stays long enough to be read.
 */
import { demandToTell, sentenceOf, waitSentenceOf } from "../../diagram/wording.js";

/** @import { Store } from "../../core/store.js" */

/** How long a sentence stays, unless a person acts or pauses. The limit keeps a long one from hiding the news. */
const SHOWN_MS = { perWord: 120, min: 1200, max: 2400 };
/** How long a new sentence has to last before it's shown. Captions have short gaps between them. */
const SETTLING_MS = { caption: 250, summary: 600 };
/** How long an old sentence stays while no new one lasts. */
const OUTDATED_MS_MAX = 1200;
/** A caption that would be gone sooner than this isn't shown. */
const CAPTION_MS_MIN = 700;

/**
 * @typedef {object} Line
 * @property {string} text
 * @property {string} tone
 * @property {number} [sequence] the event that *Why?* explains
 * @property {number | null} [operation] the write that it explains instead
 * @property {MomentState | null} [cue] the caption that it is, if it's one
 * @property {string} [load] for a sentence about heavy load: its cause, which changes less often than its numbers
 */

/**
 * Return what the narrator says at a moment.
 * @param {ClusterState} state @param {MomentState | null} cue the caption that's being told
 * @param {boolean} tellsLoad false in a lesson, where that would give away the answer
 * @param {Page["stage"]["look"]} [look] @returns {Line}
 */
export function lineOf(state, cue, tellsLoad, look) {
  const { summary, wait, recipe } = state;
  const demand = tellsLoad ? demandToTell(state) : null;
  const notice = cue === null && !recipe ? wait : null;
  const operation = notice?.operation ?? undefined;
  const text = notice && waitSentenceOf(state, look);
  if (text) {
    const tone = notice.is_stopped ? "bad" : "warning";
    if (summary?.operations.length) return { ...summary, text, tone, operation };
    if (summary?.is_result && !notice.is_stopped) return { ...summary, text, tone };
    return { text, tone, load: notice.title, operation };
  }
  if (cue === null && demand)
    return {
      text: demand.says,
      tone: demand.cause ? "bad" : demand.served === null ? "info" : "good",
      load: demand.cause ?? "none",
      operation,
    };
  const told = cue ?? summary;
  return told
    ? { ...told, text: sentenceOf(told, look) }
    : { text: "Nothing has happened yet.", tone: "info" };
}

export class SentencePicker {
  /** @type {Line | null} */
  #shown = null;
  /** When it has been in sight for long enough. */
  #readAtMs = 0;
  /** When it stopped being the run's sentence. @type {number | null} */
  #outdatedAtMs = null;
  /** The run's present sentence, and when it began. */
  #next = { text: "", atMs: 0 };
  #run = -1;

  /** @param {Store} store */
  constructor(store) {
    this.store = store;
  }

  /**
   * Return the sentence to show at a painted moment.
   * @param {ClusterState} state @param {MomentState | null} cue the caption of that moment
   * @param {{ atMs: number, isPlaying: boolean, isResponse: boolean, look?: Page["stage"]["look"] }} view
   *   `isResponse` is true for the first picture after a person's command
   * @returns {Line}
   */
  pick(state, cue, { atMs, isPlaying, isResponse, look }) {
    const { run, repair, viewUs } = this.store;
    const isHeld = repair !== null || (viewUs === null && Boolean(state.recipe?.holds));
    const isPaused = !isPlaying && !isHeld;
    const line = this.#present(state, cue, isPaused, look);
    if (line.text !== this.#next.text) this.#next = { text: line.text, atMs };
    const isImmediate = isPaused || isResponse || run !== this.#run;
    if (this.#shown && line.text !== this.#shown.text) {
      if (!isImmediate && !this.#isDue(line, atMs)) return this.#shown;
      const readingMs = SHOWN_MS.perWord * line.text.split(" ").length;
      this.#readAtMs = atMs + Math.min(SHOWN_MS.max, Math.max(SHOWN_MS.min, readingMs));
    }
    [this.#outdatedAtMs, this.#run] = [null, run];
    return (this.#shown = line);
  }

  /** True while a new sentence waits for its turn, so that even a still picture has to be painted again. */
  get isWaiting() {
    return this.#outdatedAtMs !== null;
  }

  /** Return whether a new sentence may replace the one that's shown. @param {Line} line @param {number} atMs */
  #isDue(line, atMs) {
    this.#outdatedAtMs ??= atMs;
    if (atMs < this.#readAtMs) return false;
    if (this.store.hold || atMs - this.#outdatedAtMs >= OUTDATED_MS_MAX) return true;
    return atMs - this.#next.atMs >= SETTLING_MS[line.cue ? "caption" : "summary"];
  }

  /** @param {ClusterState} state @param {MomentState | null} cue @param {boolean} isPaused @param {Page["stage"]["look"]} [look] @returns {Line} */
  #present(state, cue, isPaused, look) {
    const { store } = this;
    const { hold, repair } = store;
    const lastsMs = cue ? (cue.until_us - cue.from_us) / 1000 / store.rateIn(cue) : 0;
    const isBrief = !isPaused && (store.isHurried || lastsMs < CAPTION_MS_MIN);
    const caption = hold || repair || isBrief ? null : cue;
    const line = { ...lineOf(state, caption, store.lesson === null, look), cue: caption };
    return hold ? { ...line, text: hold.says, tone: "info", load: undefined } : line;
  }
}
