/** The candidate's turns: they answer the question, and each follow-up, aloud. Typing, recording and the clock are offers. */
import { byId, make, makeButton } from "../../core/dom.js";
import { Kept } from "../../core/kept.js";
import { Answer } from "../../learner/answer.js";
import { forgetNotes, keepNote, keptNote } from "../../learner/notes.js";
import { load } from "../../learner/progress.js";
import { SCOPE } from "../../learner/scope.js";
import { AnswerTimer } from "../clock.js";
import { pointsWords, scoreOf } from "../status.js";
import { blanks, checklist } from "./checklist.js";

/** @import { Screen } from "./walkthrough.js" */

const SECONDS = { question: 90, followUp: 60 };
/** The turns that were ever taken, without their words, so that a new tab has their ticks. */
const ticks = new Kept(`taken/${SCOPE}`);

export class Turns {
  clock = new AnswerTimer();
  /** A recording lasts only as long as its box. @type {Map<string, Answer>} */
  #answers = new Map();
  /** The key of the turn whose clock is running. */
  #running = "";
  #host = byId("turn");

  /** @param {HTMLElement} root the question's element @param {{ submit(): unknown, scored(): void }} listener `submit` is Ctrl+Enter in the box */
  constructor(root, listener) {
    /** @type {ModelAnswer} */
    this.model = JSON.parse(this.#host.dataset.model ?? "");
    this.prefix = `question:${root.dataset.lesson}:`;
    this.listener = listener;
    addEventListener("pagehide", () => this.#keepTime());
  }

  /** Return whether a turn was taken in this tab. @param {Screen} screen */
  isTaken(screen) {
    return keptNote(`${this.#keyOf(screen)}:taken`) !== null;
  }

  /** Return whether a turn was taken in this tab or an earlier one. @param {Screen} screen */
  isTicked(screen) {
    return this.isTaken(screen) || ticks.get(this.#keyOf(screen)) !== null;
  }

  /** End a turn, and its recording. @param {Screen} screen */
  async take(screen) {
    await this.#answerOf(screen).voice.stop();
    keepNote(`${this.#keyOf(screen)}:taken`, "");
    ticks.set(this.#keyOf(screen), "");
  }

  /** Empty the box and the checklist of an answer that was checked, so that the next one is from memory. @param {Screen} screen */
  beginAgain(screen) {
    if (!this.isTaken(screen)) return;
    const key = this.#keyOf(screen);
    this.#stopClock();
    this.#answers.get(key)?.voice.discard();
    this.#answers.delete(key);
    forgetNotes(key);
  }

  /** Show what a screen has of the candidate's own, and end the previous turn. @param {Screen} screen */
  show(screen) {
    this.#stopClock();
    const isOver = screen.kind === "follow-up" && this.isTaken(screen);
    document.body.toggleAttribute("data-answered", isOver);
    if (screen.kind === "compare") this.#check(screen);
    else if (isOver) this.#host.replaceChildren(this.#own(screen));
    else if (screen.kind === "ask" || screen.kind === "follow-up") this.#ask(screen);
    else this.#host.replaceChildren();
    // A follow-up reads question, own answer, strong answer.
    if (screen.source) {
      this.#host.prepend(copyOf(screen.source, ".follow-up"));
      this.#host.append(copyOf(screen.source, ".model-answer"));
    }
    const asked = screen.elements.find((part) => part.matches(".follow-up"));
    if (asked) asked.after(this.#host);
    else byId("offers").before(this.#host);
  }

  /** Forget everything that was typed and ticked. */
  forget() {
    this.#running = "";
    forgetNotes(this.prefix);
    for (const name of ticks.names()) if (name.startsWith(this.prefix)) ticks.set(name, null);
  }

  /** @param {Screen} screen */
  #keyOf(screen) {
    const { kind, step, id } = screen.source ?? screen;
    return this.prefix + (kind === "follow-up" ? `${step}:${id}` : "answer");
  }

  #keepTime() {
    if (this.#running) keepNote(`${this.#running}:ms`, String(Math.round(this.clock.elapsedMs)));
  }

  #stopClock() {
    this.#keepTime();
    this.clock.stop();
    void this.#answers.get(this.#running)?.voice.stop();
    this.#running = "";
  }

  /** @param {Screen} screen */
  #ask(screen) {
    const isFirst = screen.kind === "ask";
    const hasTools = keptNote("tools") === "on";
    const answer = this.#answerOf(screen);
    const toggle = () => {
      keepNote("tools", hasTools ? "off" : "on");
      this.show(screen);
      (hasTools ? byId("turn-tools") : answer.field).focus();
    };
    const words = hasTools ? "Just say it aloud" : "Type, record or time it";
    const last = isFirst && !this.isTaken(screen) ? scoreOf(load(), this.model.id) : null;
    const [order, lines = ""] = isFirst
      ? blanks(this.model)
      : [make("p.turn-says", "Your turn. Two or three sentences are enough.")];
    this.#host.replaceChildren(
      order,
      hasTools ? answer.element : lines,
      makeButton(words, toggle, { id: "turn-tools", className: "as-link" }),
      last ? make("p.hint", `Last time, you scored ${pointsWords(last)}.`) : "",
    );
    if (!hasTools) return;
    this.#running = this.#keyOf(screen);
    const usedMs = Number(keptNote(`${this.#running}:ms`)) || 0;
    this.clock.start(isFirst ? SECONDS.question : SECONDS.followUp, usedMs);
  }

  /** @param {Screen} screen */
  #check(screen) {
    const { text } = this.#answerOf(screen);
    const list = checklist(this.model, text, this.#keyOf(screen), this.listener.scored);
    this.#host.replaceChildren(list, this.#own(screen));
  }

  /** Return what the candidate typed or recorded, if anything. @param {Screen} screen */
  #own(screen) {
    const shown = this.#answerOf(screen).shown("");
    return shown.childElementCount > 1 ? shown : "";
  }

  /** @param {Screen} screen */
  #answerOf(screen) {
    const key = this.#keyOf(screen);
    const options = { key, clock: this.clock, done: this.listener.submit, submit: "", pass: "" };
    const answer = this.#answers.get(key) ?? new Answer({ ...options, placeholder: "Type your answer." });
    this.#answers.set(key, answer);
    return answer;
  }
}

/** Return a copy of a part of another screen, to show on this one. @param {Screen} screen @param {string} selector */
function copyOf({ elements }, selector) {
  const copy = /** @type {Element} */ (elements.find((each) => each.matches(selector))?.cloneNode(true));
  copy.classList.remove("elsewhere");
  copy.querySelector(".talk-says")?.setAttribute("aria-level", "2"); // It has no step's title above it here.
  return copy;
}
