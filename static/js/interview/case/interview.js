/** The state that the stages of a case share: the case, the attempt, the run, the clock and the candidate's answers. */
import { Answer } from "../../learner/answer.js";
import { AnswerTimer } from "../clock.js";
import { forgetNotes, keepNote, keptNote, noteKeys } from "../../learner/notes.js";
import { completed, newAttempt, redesign, restoreAttempt } from "./attempt.js";
import { CaseRun } from "./run.js";

/** @import { Attempt } from "./attempt.js" */
/**
 * The screen that a stage wants now.
 * @typedef {object} Screen
 * @property {import("./run.js").Wish} wish what the cluster should show
 * @property {string} turn names what `talk` returns. The talk is only built again when this changes, so typing is never interrupted
 * @property {() => (Node | string)[]} talk
 * @property {(Node | string)[]} [caption] above the picture
 * @property {boolean} [isCaptionPast] whether the picture has moved on
 * @property {(Node | string)[]} [board] below the picture
 * @property {import("./picture.js").Reveal} [reveals]
 * @property {boolean} [isPictureFirst] on a phone
 * @property {boolean} [isWide] whether the talk has the whole page
 */

export class Interview {
  clock = new AnswerTimer();
  /** Recordings live here, and nowhere else. @type {Map<string, Answer>} */
  #answers = new Map();
  #prefix;

  /** @param {CaseDocument} interviewCase @param {() => void} changed */
  constructor(interviewCase, changed) {
    this.case = interviewCase;
    this.changed = changed;
    this.#prefix = `case:${interviewCase.id}:`;
    this.attempt = restoreAttempt(interviewCase, keptNote(`${this.#prefix}attempt`));
    this.run = new CaseRun(interviewCase, changed);
    this.#startClock();
    addEventListener("pagehide", () => this.#keep({}));
  }

  /** The design that's run: the candidate's, with the case's own options where they skipped a choice. */
  get design() {
    return completed(this.case, this.attempt.design);
  }

  /** The newest report on that design, or null. */
  get report() {
    return this.run.reportOn(this.attempt.design);
  }

  /** Return a limit for a chart, if the candidate has asked for it. @param {CaseLimit | null} limit */
  earned(limit) {
    const isKnown = limit !== null && (limit.fact === null || this.attempt.asked.includes(limit.fact));
    return isKnown ? { value: limit.value, text: `limit: ${limit.text}` } : null;
  }

  /** Return a result as it's shown: a limit earns no ✓ if it wasn't asked for, or if the search broke it. @param {CaseResult} result @returns {CaseResult} */
  credited = (result) =>
    result.ok && (!this.earned(result.limit) || result.finding?.breach) ? { ...result, ok: null } : result;

  /** Change the attempt, and show the result. @param {Partial<Attempt>} change */
  update(change) {
    const { stage } = this.attempt;
    this.#keep(change);
    if (this.attempt.stage !== stage) this.#startClock();
    this.changed();
  }

  /** @param {string} stage @param {Partial<Attempt>} [change] */
  open(stage, change = {}) {
    const place = this.case.stages.findIndex(({ id }) => id === stage);
    this.update({ stage, reached: Math.max(place, this.attempt.reached), ...change });
  }

  /** Go to the next stage. @param {boolean} [isDone] false if this one is skipped */
  goOn(isDone = true) {
    const { stage, done } = this.attempt;
    const next = this.case.stages[this.case.stages.findIndex(({ id }) => id === stage) + 1];
    this.open(next.id, isDone ? { done: [...new Set([...done, stage])] } : {});
  }

  /** Go back to the choices with an empty whiteboard. What the candidate asked stays known. */
  tryAnotherDesign() {
    this.#forget("design:");
    this.open("choose", { ...redesign(this.attempt, {}), choice: 0, usedMs: {} });
  }

  /** Go to the crash with the case's own design. */
  tryDefaultDesign() {
    this.#forget("design:");
    const reached = this.case.stages.findIndex(({ id }) => id === "break");
    this.open("break", { ...redesign(this.attempt, completed(this.case, {})), reached, usedMs: {} });
  }

  startOver() {
    this.#forget("");
    this.update(newAttempt(this.case));
  }

  /** Return the box for an answer, which keeps its text and its recording. @param {string} name @param {Omit<import("../../learner/answer.js").AnswerOptions, "key" | "clock">} options */
  answer(name, options) {
    const key = this.#keyOf(name);
    const answer = this.#answers.get(key) ?? new Answer({ ...options, key, clock: this.clock });
    this.#answers.set(key, answer);
    return answer;
  }

  /** Return what the candidate typed and recorded for an answer. @param {string} name */
  said(name) {
    const key = this.#keyOf(name);
    return { text: keptNote(key)?.trim() ?? "", voice: this.#answers.get(key)?.voice };
  }

  /** Turn the microphone off in every box that's no longer on the page. */
  async stopRecording() {
    for (const { element, voice } of this.#answers.values()) if (!element.isConnected) await voice.stop();
  }

  /** Answers about a run belong to its design. @param {string} name */
  #keyOf(name) {
    if (name === "questions") return this.#prefix + name;
    const start = `${this.#prefix}design:`;
    if (name.startsWith("why-")) return start + name;
    // Version 0.2.0 named only the options, in the order that the file had then.
    const options = `${Object.values(this.design).sort()}`;
    const earlier = noteKeys().find((key) => {
      const listed = key.slice(start.length, -name.length - 1);
      return key === `${start}${listed}:${name}` && `${listed.split(",").sort()}` === options;
    });
    const picks = Object.entries(this.design).map((pick) => pick.join("="));
    return earlier ?? `${start}${picks.sort()}:${name}`;
  }

  /** @param {string} start */
  #forget(start) {
    forgetNotes(this.#prefix + start);
    for (const [key, answer] of this.#answers) {
      if (!key.startsWith(this.#prefix + start)) continue;
      answer.voice.discard();
      this.#answers.delete(key);
    }
  }

  /** @param {Partial<Attempt>} change */
  #keep(change) {
    this.attempt.usedMs[this.attempt.stage] = Math.round(this.clock.elapsedMs);
    this.attempt = { ...this.attempt, ...change };
    keepNote(`${this.#prefix}attempt`, JSON.stringify(this.attempt));
  }

  #startClock() {
    const { stage, usedMs } = this.attempt;
    const minutes = this.case.stages.find(({ id }) => id === stage)?.minutes ?? 0;
    this.clock.start(minutes * 60, usedMs[stage]);
  }
}
