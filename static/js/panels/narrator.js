// @ts-check
/** The narrator: the sentence below the picture, and what a screen reader announces. */
import { byId, make, setText } from "../core/dom.js";
import { aroundData, ownWords } from "../core/phrases.js";
import { firstAfter, seconds } from "../core/store.js";

const SPOKEN_EVERY_MS = 3000;
/** Least time a sentence stays before a less important one replaces it, by weight. */
const READING_MS = [0, 700, 3500, 5000, 5000];
/** Events whose bad news means a broken guarantee. */
const BREAKING = [
  "leader.started",
  "operation.ended",
  "commit.advanced",
  "entry.appended",
  "entry.applied",
  "entry.received",
];
/** A client giving up without an answer, and nothing more. That's old news, and must not displace a loss. */
const GIVEN_UP = / gives up on .*happened\./;
/** Bad news that is frequent and soon resolved. */
const COMMON = ["message.dropped", "operation.retried"];

/** Matches the loss of acknowledged writes. Other violations are told after it. */
const LOST = /acknowledged writes? (is|are) lost/;

/**
 * Return a sentence's importance: losses first, then other broken guarantees, crashes and new leaders, votes
 * and good news, and the rest.
 * @param {Telling} telling
 */
function weight({ name, tone, text }) {
  if (name === "operation.ended" && GIVEN_UP.test(ownWords(text))) return 1;
  if (tone === "bad" && BREAKING.includes(name)) return LOST.test(ownWords(text)) ? 4 : 3;
  if (name === "leader.started" || (tone === "bad" && !COMMON.includes(name))) return 2;
  return tone === "info" || tone === null ? 0 : 1;
}

/** A text of up to this many characters always fits its box. */
const SHORT_CHARACTERS = 70;

export class Narrator {
  #newest = -2;
  #run = -1;
  /** The event that the current sentence describes. */
  #told = -1;
  #spokenAtMs = -SPOKEN_EVERY_MS;
  #spoken = -2;
  /** The next sentence for screen readers. @type {Telling | undefined} */
  #due;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #later;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("narration-why").addEventListener("click", () => page.why(this.#told));
    byId("narration-replay").addEventListener("click", () => page.replayMoment());
  }

  change() {
    const { store, isPlaying } = this.page;
    if (store.run !== this.#run) this.#forget();
    // During playback, `tick` decides when to show a sentence.
    if (store.viewUs !== null || !isPlaying || this.#tellings.length === 0)
      this.#tell(this.#tellings, store.shownUs);
  }

  /**
   * Update in every frame.
   * @param {number} timeUs @param {number} atMs
   * @param {number} rate virtual seconds per real second @param {string} [caption] what the diagram tells
   */
  tick(timeUs, atMs, rate, caption = "") {
    const isSlow = this.page.isPlaying && rate < this.page.store.speed;
    // Nobody can follow two voices. The narrator waits until the diagram has told its part.
    this.#waits = isSlow && caption !== "";
    byId("narration").classList.toggle("waits", this.#waits);
    const tellings = this.#tellings;
    // Frames arrive ahead of the time shown, so wait until it reaches each sentence.
    if (tellings.length > 0) this.#tell(tellings, timeUs);
    this.#speak(tellings[firstAfter(tellings, timeUs) - 1], atMs, caption);
  }

  /** The sentences that may be shown. @returns {Telling[]} */
  get #tellings() {
    const { store, keepsLosses } = this.page;
    return keepsLosses ? store.tellings.filter(({ text }) => !LOST.test(ownWords(text))) : store.tellings;
  }

  // --- the sentence of the moment ----------------------------------------------------------------

  /** Reset for another run or branch. */
  #forget() {
    this.#run = this.page.store.run;
    this.#newest = -2;
    this.#readUntilMs = 0;
    this.#spoken = -2;
    this.#spokenAtMs = -SPOKEN_EVERY_MS;
    setText(byId("spoken"), "");
  }

  /** @param {Telling[]} tellings oldest first @param {number} untilUs the time that is shown */
  #tell(tellings, untilUs) {
    const end = firstAfter(tellings, untilUs);
    let telling = tellings[end - 1];
    if (telling === undefined) {
      setText(byId("narration-time"), "");
      setText(byId("narration-before"), "");
      byId("narration").dataset.tone = "info";
      byId("narration-tools").hidden = true;
      if (this.#newest !== -1) setText(byId("narration-text"), "Nothing has happened yet.");
      this.#newest = -1;
      return;
    }
    if (telling.sequence === this.#newest || (this.#waits && this.#newest >= 0)) return;
    const latest = telling;
    // After a jump, show the new moment's sentence at once.
    const isOther = latest.sequence < this.#newest || this.#newest < 0;
    const isChosen = isOther || !this.page.isPlaying;
    let first = end - 1;
    if (this.page.store.viewUs !== null && isChosen)
      while (first > 0 && tellings[first - 1].at_us === latest.at_us) first--;
    if (isOther || (this.page.store.viewUs !== null && isChosen)) this.#newest = tellings[first].sequence - 1;
    // If several sentences are due at once, show the most important one, for long enough to read it.
    for (let place = end - 1; place >= 0 && tellings[place].sequence > this.#newest; place--) {
      if (weight(tellings[place]) > weight(telling)) telling = tellings[place];
    }
    const nowMs = performance.now();
    if (!isChosen && nowMs < this.#readUntilMs && weight(telling) < this.#weight && this.#newest !== -1)
      return;
    this.#newest = latest.sequence;
    this.#weight = weight(telling);
    this.#readUntilMs = nowMs + READING_MS[this.#weight];
    byId("narration").dataset.tone = telling.tone ?? "info";
    setText(byId("narration-time"), `${seconds(telling.at_us)} —`);
    const before = tellings[tellings.indexOf(telling) - 1];
    setText(byId("narration-before"), before ? `${seconds(before.at_us)} — ${before.text}` : "");
    this.#told = telling.sequence;
    byId("narration-tools").hidden = false;
    byId("narration-text").replaceChildren(...marked(telling.text));
    fit(byId("narration"), telling.text);
  }

  /** The weight of the current sentence, and how long it is protected from lighter ones. */
  #weight = 0;
  #readUntilMs = 0;
  /** True while the diagram's caption tells what happens. */
  #waits = false;

  /**
   * Announce the diagram's caption, or else the latest sentence now and then: a screen reader can't keep up
   * with all of them.
   * @param {Telling | undefined} telling @param {number} atMs @param {string} [caption]
   */
  #speak(telling, atMs, caption = "") {
    this.#due = telling;
    if (caption !== "") {
      this.#spoken = telling?.sequence ?? -2; // The caption says the same.
      this.#spokenAtMs = atMs;
      return setText(byId("spoken"), caption);
    }
    if (telling === undefined || telling.sequence === this.#spoken) return;
    const waitMs = this.#spokenAtMs + SPOKEN_EVERY_MS - atMs;
    if (waitMs > 0) {
      // While paused, there is no next frame to trigger the announcement.
      if (!this.page.isPlaying)
        this.#later ??= setTimeout(() => {
          this.#later = undefined;
          this.#speak(this.#due, performance.now());
        }, waitMs);
      return;
    }
    this.#spoken = telling.sequence;
    this.#spokenAtMs = atMs;
    setText(byId("spoken"), `${seconds(telling.at_us, 1)}: ${telling.text}`);
  }
}

/** Turn a sentence into nodes, with log entries such as `x=3` set as code. @param {string} text @returns {(Node | string)[]} */
export function marked(text) {
  return aroundData(text).map((part, place) =>
    place % 2 === 1 && part.includes("=") ? make("code", {}, part) : part,
  );
}

/** Use smaller type for a sentence that's too long for its box. Measuring costs a layout, so skip short ones. @param {HTMLElement} box @param {string} text */
function fit(box, text) {
  box.classList.remove("long");
  if (text.length > SHORT_CHARACTERS) box.classList.toggle("long", box.scrollHeight > box.clientHeight + 1);
}
