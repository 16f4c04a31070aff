// @ts-check
/** It breaks: the candidate says what will happen, and then the crash plays, one caption at a time. */
import { make } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { stillness } from "../../diagram/diagram.js";
import { outageChart } from "./charts.js";
import { filledIn } from "./choose.js";
import * as parts from "./parts.js";

/** @typedef {import("./interview.js").Interview} Interview */
/** @typedef {import("./interview.js").Screen} Screen */

/** How long a caption stands with its picture before the next step plays. */
const CAPTION_MS = 3600;

export class Crash {
  /** False once the candidate has taken over with *Back* or *Next*, and after a reload. */
  #isAutomatic = false;
  /** Whether the step shown is played, or only its end is shown. */
  #isPlayed = false;
  /** The step whose caption is being timed. */
  #timed = -1;
  #timer = 0;

  /** @param {Interview} interview */
  constructor(interview) {
    this.interview = interview;
    this.back = parts.quietButton("← Back", () => this.#turn(-1));
    this.next = parts.quietButton("Next →", () => this.#turn(1));
    this.count = make("span", { className: "talk-text" });
    this.controls = make("div", { className: "crash-controls" }, this.back, this.count, this.next);
  }

  /** @returns {import("./run.js").Wish} */
  get #wish() {
    const { design, attempt } = this.interview;
    return { part: "break", design, step: attempt.step, finish: !this.#isPlayed || stillness.matches };
  }

  /** @returns {Screen} */
  screen() {
    const { interview } = this;
    const { report, design, attempt } = interview;
    const { ask, before } = interview.case.break;
    if (attempt.step < 0)
      return {
        wish: { part: "design", design },
        turn: "asking",
        talk: () => [filledIn(interview), ...parts.interviewer(ask), this.#answer().element],
        caption: parts.words(before),
        board: [parts.knownFacts(interview)],
      };
    const hasEnded = interview.run.hasEnded(this.#wish);
    const isLast = attempt.step + 1 === report?.steps_count;
    const outcome = hasEnded && isLast ? report.outcome : null;
    // A caption is measured, so it comes when its step has ended. Until then, the one before it stays.
    const told = report?.steps[attempt.step - (hasEnded || !this.#isPlayed ? 0 : 1)];
    this.back.ariaDisabled = String(attempt.step === 0);
    this.next.ariaDisabled = String(hasEnded && isLast);
    this.count.textContent = report ? `${attempt.step + 1} of ${report.steps_count}` : "";
    if (hasEnded && !isLast) this.#playOnLater();
    return {
      wish: this.#wish,
      turn: outcome ? "verdict" : "playing",
      talk: () => [
        ...parts.interviewer(outcome?.verdict ?? ask),
        this.#answer().shown(),
        outcome
          ? parts.talkEnd(
              "",
              parts.primaryButton("Go on", () => interview.goOn()),
            )
          : "",
      ],
      caption: told ? [captionOf(told)] : parts.words(before),
      isCaptionPast: !hasEnded && attempt.step > 0,
      board: [
        this.controls,
        ...(outcome ? this.#results(outcome.results) : [elapsed(told), parts.knownFacts(interview)]),
      ],
      isPictureFirst: true,
    };
  }

  #answer() {
    return this.interview.answer("break", {
      done: () => {
        this.#isAutomatic = !stillness.matches;
        this.#show(0, true);
      },
      placeholder: this.interview.case.break.hint || undefined,
      submit: "Show me",
      pass: "Just show me",
      rows: 4,
    });
  }

  /** @param {CaseResult[]} results */
  #results(results) {
    const outages = results.filter(({ draw }) => draw === "bar");
    const charts = outages.map(({ value, label, ok, limit }) =>
      outageChart({ value, text: capital(label) }, ok === false, this.interview.earned(limit)),
    );
    return [...charts, parts.resultFigures(results.map(this.interview.credited))];
  }

  /** @param {1 | -1} direction */
  #turn(direction) {
    const { attempt, run } = this.interview;
    if ((direction < 0 ? this.back : this.next).ariaDisabled === "true") return;
    this.#isAutomatic = false;
    // *Next* first finishes the step that's playing, so that no caption is missed.
    if (direction > 0 && !run.hasEnded(this.#wish)) this.#show(attempt.step, false);
    else this.#show(attempt.step + direction, direction > 0);
  }

  /** @param {number} step @param {boolean} isPlayed */
  #show(step, isPlayed) {
    clearTimeout(this.#timer);
    [this.#timed, this.#isPlayed] = [-1, isPlayed];
    this.interview.update({ step });
  }

  #playOnLater() {
    const { step } = this.interview.attempt;
    if (this.#timed === step) return;
    this.#timed = step;
    this.#timer = setTimeout(() => {
      const { attempt, clock } = this.interview;
      this.#timed = -1;
      if (!this.#isAutomatic || attempt.stage !== "break" || attempt.step !== step) return;
      if (clock.isRunning) this.#show(step + 1, true);
      else this.#playOnLater();
    }, CAPTION_MS);
  }
}

/** @param {CaseCaption} step */
const captionOf = ({ say, tone, since }) =>
  make("span", { "data-tone": tone }, since && make("time", {}, since), since && " ", ...parts.words(say));

/** Return the chart of the time since the crash began. @param {CaseCaption | undefined} step */
const elapsed = (step) =>
  outageChart({ value: step?.since_us ?? 0, text: "Time since it broke" }, false, null);
