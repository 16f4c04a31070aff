/** It breaks: the candidate says what will happen, and then the crash plays, one caption at a time. */
import { capital } from "../../core/phrases.js";
import { outageChart } from "./charts.js";
import { filledIn } from "./choose.js";
import * as parts from "./parts.js";
import { captionOf, Steps } from "./steps.js";

/** @import { Interview, Screen } from "./interview.js" */

export class Crash {
  /** @param {Interview} interview */
  constructor(interview) {
    this.interview = interview;
    this.steps = new Steps(interview, (step) => interview.update({ step }));
  }

  /** @returns {Screen} */
  screen() {
    const { interview } = this;
    const { report, design, attempt } = interview;
    const { ask, before } = interview.case.break;
    if (attempt.step < 0)
      return {
        wish: { part: "estimate", design, finish: true },
        turn: "asking",
        talk: () => [filledIn(interview), ...parts.interviewer(ask), this.#answer().element],
        caption: parts.words(before),
        board: [parts.knownFacts(interview)],
      };
    const count = report?.part === "trial" ? undefined : report?.steps_count;
    const { wish, told, isOver, isCaptionPast } = this.steps.update(
      { part: "break", design, step: attempt.step },
      count,
    );
    const outcome = isOver ? report?.outcome : null;
    return {
      wish,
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
      isCaptionPast,
      board: [
        this.steps.controls,
        ...(outcome ? this.#results(outcome.results) : [elapsed(told), parts.knownFacts(interview)]),
      ],
      isPictureFirst: true,
    };
  }

  #answer() {
    return this.interview.answer("break", {
      done: () => this.steps.start(),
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
}

/** Return the chart of the time since the crash began. @param {CaseCaption | undefined} step */
const elapsed = (step) =>
  outageChart({ value: step?.since_us ?? 0, text: "Time since it broke" }, false, null);
