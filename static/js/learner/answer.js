/** The one place to answer an interviewer: typed, recorded, or only said aloud. No machine reads the answer. */
import { make, makeButton } from "../core/dom.js";
import { keepNote, keptNote } from "./notes.js";
import { Voice } from "./voice.js";

const ANSWER_MAX = 4000;
/** A hint is offered after this many typed characters, or after this much silence. */
const HINT_AFTER = { characters: 20, ms: 30_000 };

/**
 * @typedef {object} AnswerOptions
 * @property {(answer: Answer, isPassed: boolean) => unknown} done called after either button
 * @property {string} [key] under which the typed text survives a reload
 * @property {import("../interview/clock.js").AnswerTimer} [clock] held while the browser asks for the microphone
 * @property {string} [submit] the main button's words; "" leaves it out
 * @property {string} [pass] the words of the button for not answering; "" leaves it out
 * @property {string} [hint]
 * @property {string} [placeholder]
 * @property {number} [rows]
 * @property {boolean} [canRecord] false if the answer must be text
 */

export class Answer {
  /** @param {AnswerOptions} options */
  constructor({
    done,
    key,
    clock,
    submit = "That’s my answer",
    pass = "Skip",
    hint = "",
    placeholder = "Say it aloud, record it, or type it.",
    rows = 5,
    canRecord = true,
  }) {
    this.voice = new Voice((isAsking) => clock?.hold("microphone", isAsking));
    this.field = make("textarea", { rows, placeholder, maxLength: ANSWER_MAX, "aria-label": "Your answer" });
    if (key !== undefined) {
      this.field.value = keptNote(key) ?? "";
      this.field.addEventListener("input", () => keepNote(key, this.field.value));
    }
    let isFinishing = false;
    const finish = async (/** @type {boolean} */ isPassed) => {
      if (isFinishing) return;
      isFinishing = true;
      await this.voice.stop();
      isFinishing = false;
      done(this, isPassed);
    };
    const buttons = make(
      "div.answer-buttons",
      submit && makeButton(submit, () => finish(false), { className: "button primary" }),
      canRecord ? this.voice.button : "",
      make("span.spring"),
    );
    buttons.hidden = !(submit || canRecord || hint || pass);
    this.element = make("div.answer-box", this.field, buttons, this.voice.says);
    if (hint) buttons.append(this.#offerHint(hint));
    if (pass) buttons.append(makeButton(pass, () => finish(true), { className: "quiet-button" }));
    this.element.addEventListener("keydown", (event) => {
      const isCommand = event.ctrlKey || event.metaKey;
      // Check the physical key: with Alt, it may type a different character.
      const isRecord = canRecord && event.altKey && !isCommand && event.code === "KeyR";
      if (!isRecord && !(isCommand && event.key === "Enter")) return;
      event.preventDefault();
      if (!event.repeat) void (isRecord ? this.voice.turn() : finish(false));
    });
  }

  /** The typed text. */
  get text() {
    return this.field.value.trim();
  }

  /** Return the answer for reading and playing back. @param {string} [otherwise] shown if there's neither text nor a recording */
  shown(otherwise = "You didn’t type or record anything.") {
    const player = this.voice.playback();
    const text = this.text || (player ? "" : otherwise);
    const parts = [text && make("p", { className: this.text ? "" : "nothing" }, text), player];
    return ownAnswer("h3", ...parts.filter((part) => !!part));
  }

  /** Return the button for a hint, which stays hidden until the person has had a try. @param {string} hint */
  #offerHint(hint) {
    const says = make("p.talk-text", { role: "status" });
    this.element.append(says);
    const take = () => {
      says.textContent = hint;
      button.remove();
      this.field.focus();
    };
    const button = makeButton("Hint", take, { className: "quiet-button", hidden: true });
    setTimeout(() => (button.hidden = false), HINT_AFTER.ms);
    this.field.addEventListener("input", () => (button.hidden &&= this.text.length < HINT_AFTER.characters));
    return button;
  }
}

/** Return a person's own answer. @param {"h3" | "h4"} heading @param {...Node} parts */
export const ownAnswer = (heading, ...parts) => make("div.own-answer", make(heading, "You"), ...parts);

/** Return a model answer, to stand below the person's own. @param {string} title @param {...(Node | string)} words */
export const strongAnswer = (title, ...words) =>
  make("div.strong-answer", make("h3", title), make("p", ...words));
