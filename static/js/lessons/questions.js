/**
 * A lesson's question: takes the answer and, once the run has shown it, explains the result. It may have
 * radio buttons, checkboxes, a number or an order. The correct answer comes from the server; this page never
 * contains it.
 */
import { announceElement } from "../core/announcer.js";
import { make, makeButton } from "../core/dom.js";
import { words } from "../core/word-marks.js";
import { reveal } from "./reveal.js";

/** @typedef {(request: LessonRequest) => Promise<boolean>} Act */

export class Question {
  /** The result that is shown. @type {string} */
  #shown = "";
  /** The replays that the result offers. */
  #replays = "{}";
  /** @type {LessonQuestion | null} */
  #state = null;
  /** Set once the learner has asked why the other answers are wrong. */
  #tellsOthers = false;

  /**
   * @param {HTMLElement} root @param {Act} act
   * @param {(replay: LessonReplay) => Promise<void>} replay plays a part of the run again
   */
  constructor(root, act, replay) {
    this.root = root;
    this.act = act;
    this.replay = replay;
    this.id = root.dataset.question ?? "";
    this.step = root.closest(".step")?.getAttribute("data-step") ?? "";
    this.block = root.dataset.block ?? "";
    this.choice = root.dataset.choice ?? "one";
    this.run = root.dataset.run ?? "";
    this.options = /** @type {HTMLElement[]} */ ([...root.querySelectorAll("[data-option]")]);
    this.check = /** @type {HTMLButtonElement} */ (root.querySelector(".check"));
    this.outcome = /** @type {HTMLElement} */ (root.querySelector(".outcome"));
    this.pending = /** @type {HTMLElement} */ (root.querySelector(".pending"));
    /** A second place for the result: the step whose experiment measured it. */
    this.echo = /** @type {HTMLElement | null} */ (
      document.querySelector(`[data-echo="${CSS.escape(this.id)}"]`)
    );
    this.isMeasured = false;
    root.addEventListener("change", () => (this.#countsAtOnce ? this.#send() : this.#showCheck()));
    root.addEventListener("input", () => this.#showCheck());
    // Disabling the button would take its focus before there's a verdict to give it to.
    let isSending = false;
    this.check.addEventListener("click", async () => {
      if (isSending) return;
      isSending = true;
      await this.#send().finally(() => (isSending = false));
    });
    for (const option of this.options) {
      for (const button of option.querySelectorAll(".move"))
        button.addEventListener("click", () => this.#move(option, /** @type {HTMLElement} */ (button)));
      const refute = () => void act({ action: "refute", question: this.id, option: option.dataset.option });
      option.querySelector(".show-why")?.addEventListener("click", refute);
    }
  }

  // --- answering ----------------------------------------------------------------------------------

  /** True for predictions, which are sent on every change until the experiment has run. Other answers wait for the button. */
  get #countsAtOnce() {
    return this.block === "predict" && this.choice === "one" && !this.isMeasured;
  }

  /** The answer selected on the page, or null. @returns {LessonAnswer | null} */
  get answer() {
    if (this.choice === "order") return this.#order();
    if (this.choice === "number") {
      const [field] = this.#inputs();
      return field.value === "" ? null : field.valueAsNumber;
    }
    const chosen = this.#inputs()
      .filter((input) => input.checked)
      .map((input) => input.value);
    return this.choice === "many" ? chosen : (chosen[0] ?? null);
  }

  #order() {
    return [...this.root.querySelectorAll("[data-option]")].map(
      (option) => option.getAttribute("data-option") ?? "",
    );
  }

  #inputs() {
    return [...this.root.querySelectorAll("input")];
  }

  async #send() {
    const { answer } = this;
    if (answer === null) return;
    if (!(await this.act({ action: "answer", question: this.id, answer }))) this.#shown = "";
    this.#showCheck();
  }

  #showCheck() {
    const { answer } = this;
    const isNew = JSON.stringify(answer) !== JSON.stringify(this.#state?.answer ?? null);
    this.check.hidden = this.#countsAtOnce || !(this.#state?.open ?? true);
    this.check.disabled = answer === null || !isNew;
  }

  /** @param {HTMLElement} option @param {HTMLElement} button */
  #move(option, button) {
    const by = Number(button.dataset.move);
    const other = by < 0 ? option.previousElementSibling : option.nextElementSibling;
    if (other === null) return;
    if (by < 0) other.before(option);
    else other.after(option);
    button.focus();
    this.#showCheck();
  }

  // --- showing ------------------------------------------------------------------------------------

  /** @param {LessonQuestion} state @param {LessonState} lesson @returns {boolean} whether a result has appeared */
  draw(state, lesson) {
    this.isMeasured = lesson.runs[this.run] === "done";
    const isFresh = this.#state === null;
    const isOther = isFresh || JSON.stringify(this.#state?.answer) !== JSON.stringify(state.answer);
    this.#state = state;
    // An observation question appears only once there is something to observe.
    const isOver = !state.open && (state.answer !== null || state.result !== null);
    const wasHidden = this.root.hidden;
    this.root.hidden = this.block === "observe" && !state.open && !isOver;
    if (this.block === "observe" && wasHidden && state.open) announceElement(this.root.querySelector(".ask"));
    if (isOther && state.answer !== null) this.#showAnswer(state.answer);
    // A prediction that was ticked before the page had connected has never been sent.
    else if (isFresh && state.open && this.#countsAtOnce) void this.#send();
    for (const input of this.#inputs()) input.disabled = isOver;
    for (const button of this.root.querySelectorAll(".move"))
      /** @type {HTMLButtonElement} */ (button).disabled = isOver;
    this.#showCheck();
    this.pending.hidden = this.block !== "predict" || state.answer === null || state.result !== null;
    if (!this.pending.hidden) this.pending.textContent = pendingWords(lesson, this.run);
    const shown = JSON.stringify([state.result, state.answer]);
    const replays = JSON.stringify(state.replays);
    if (shown === this.#shown && replays === this.#replays) return false;
    const hasNews = shown !== this.#shown;
    this.#shown = shown;
    this.#replays = replays;
    this.root.toggleAttribute("data-proved", state.proof !== null);
    this.#showResult(state);
    return hasNews && state.result !== null && !isFresh;
  }

  /** @param {LessonAnswer} answer */
  #showAnswer(answer) {
    if (this.choice === "number") this.#inputs()[0].value = String(answer);
    else if (this.choice === "order" && Array.isArray(answer)) {
      const list = /** @type {HTMLElement} */ (this.options[0]?.parentElement);
      list.append(...answer.flatMap((id) => this.options.filter((option) => option.dataset.option === id)));
    } else
      for (const input of this.#inputs())
        input.checked = Array.isArray(answer) ? answer.includes(input.value) : input.value === answer;
  }

  /** @param {LessonQuestion} state */
  #showResult({ answer, result }) {
    this.root.dataset.result =
      result === null ? "" : result.right === null ? "unclear" : result.right ? "right" : "wrong";
    for (const option of this.options) this.#markOption(option, answer, result);
    this.outcome.hidden = result === null;
    this.#showEcho(answer, result);
    // A skipped question has a result but no answer.
    for (const shown of [this.root, this.echo])
      shown?.toggleAttribute("data-unasked", result !== null && answer === null);
    if (result === null) return;
    const children = this.#told(answer, result);
    if (answer !== null && result.right !== null && !this.#tellsOthers && this.#hasOthers(answer, result)) {
      const tellOthers = () => {
        this.#tellsOthers = true;
        this.root.toggleAttribute("data-others", true);
        for (const option of this.options) this.#markOption(option, answer, result);
        others.remove();
        this.root.querySelectorAll(".option:has(.why:not([hidden]))").forEach(announceElement);
        this.root.querySelector(".why:not([hidden])")?.scrollIntoView({ block: "nearest" });
      };
      const others = makeButton("Why not the others?", tellOthers, { className: "as-link others" });
      children.push(others);
    }
    this.outcome.replaceChildren(...children);
  }

  /** @param {LessonAnswer | null} answer @param {LessonResult | null} result */
  #showEcho(answer, result) {
    if (this.echo === null) return;
    this.echo.hidden = result === null;
    this.echo.dataset.result = this.root.dataset.result;
    if (result !== null) this.echo.querySelector(".outcome")?.replaceChildren(...this.#told(answer, result));
  }

  /** Return the verdict: a wrong answer with its rebuttal, then what happened. @param {LessonAnswer | null} answer @param {LessonResult} result */
  #told(answer, result) {
    const { right, says } = result;
    const title = answer === null ? "What happened" : verdictOf(right);
    /** @type {HTMLElement[]} */
    const children = [make("p.outcome-title", ...withSilentSign(title))];
    if (answer !== null && right === false) {
      const isOption = this.choice === "one" || this.choice === "many";
      const wrong =
        Array.isArray(answer) && isOption
          ? answer.filter((id) => !result.correct.includes(id)).slice(0, 1)
          : answer;
      const text = make("span", ...this.#said(wrong));
      const said = withLanguage(make("p.belief", text), this.#language);
      this.#number(said, wrong);
      // An answer that only leaves something out needs no rebuttal.
      if (!Array.isArray(wrong) || wrong.length > 0) children.push(make("p.label", "You said"), said);
    }
    if (says !== null) children.push(told(make("p.says"), says));
    if (result.happened !== null) {
      const truth = make("div.truth", told(make("p.happened"), result.happened));
      this.#number(truth, result.correct);
      if (answer !== null) children.push(make("p.label", "What happened"));
      children.push(truth);
      // A right answer's reason is above.
      const reason = right ? null : result.options[result.correct[0]]?.why;
      const details = [result.detail, reason].flatMap((each) =>
        each ? [told(make("span"), each), " "] : [],
      );
      if (details.length > 0) children.push(make("p.detail", ...details));
    }
    const replay = right === false && typeof answer === "string" ? this.#state?.replays[answer] : undefined;
    if (this.block === "quiz" && right === false && this.#state?.open)
      children.push(make("p.hint", "Try another answer."));
    const chosen = typeof answer === "string" ? result.options[answer] : undefined;
    if (replay !== undefined) {
      const show = makeButton("Watch it happen", async () => {
        await this.replay(replay);
        // A phone hides the words during a replay.
        if (document.activeElement?.matches("body, #play")) show.focus({ preventScroll: true });
        reveal(show.parentElement ?? show);
      });
      children.push(show);
    } else if (right === false && chosen?.show) {
      const refute = () => void this.act({ action: "refute", question: this.id, option: String(answer) });
      children.push(makeButton("Watch it happen", refute));
    }
    return children;
  }

  /** Number an option that is repeated in the verdict like in the list. @param {HTMLElement} element @param {LessonAnswer} answer */
  #number(element, answer) {
    const [only] = Array.isArray(answer) && answer.length === 1 ? answer : [answer];
    const place = this.options.findIndex((option) => option.dataset.option === only);
    if (place >= 0 && this.choice !== "order") element.dataset.number = String(place + 1);
  }

  /** Return whether there are explanations for the options that weren't chosen. @param {LessonAnswer} answer @param {LessonResult} result */
  #hasOthers(answer, { options, measured, right }) {
    const isChosen = (/** @type {string} */ id) =>
      Array.isArray(answer) ? answer.includes(id) : answer === id;
    return (
      (measured || right === true) &&
      this.choice !== "order" &&
      Object.keys(options).some(
        (id) => !isChosen(id) && !options[id].matched && (options[id].why !== null || options[id].show),
      )
    );
  }

  /** @param {HTMLElement} option @param {LessonAnswer | null} answer @param {LessonResult | null} result */
  #markOption(option, answer, result) {
    const id = option.dataset.option ?? "";
    const isChosen = Array.isArray(answer) ? answer.includes(id) : answer === id;
    const verdict = result?.options[id];
    // A wrong answer to a quiz must not reveal the right one.
    const isTold =
      result !== null &&
      verdict !== undefined &&
      this.choice !== "order" &&
      (result.measured || result.right === true || isChosen);
    const isRight = isTold && verdict.matched;
    const isWrong = isTold && isChosen && !verdict.matched;
    option.dataset.mark = isRight ? "right" : isWrong ? "wrong" : "";
    const mark = option.querySelector(".mark");
    const cross = make("span", { role: "img", "aria-label": "wrong" }, "✗");
    const tick = withSilentSign(result?.measured ? "✓ happened" : "✓ right");
    mark?.replaceChildren(...(isRight ? tick : isWrong ? [cross] : []));
    const why = /** @type {HTMLElement | null} */ (option.querySelector(".why"));
    if (why) {
      // The chosen option's explanation appears below the question.
      why.hidden =
        !this.#tellsOthers ||
        !isTold ||
        isChosen ||
        verdict.why === null ||
        (this.block !== "quiz" && verdict.matched);
      told(why, verdict?.why ?? "");
    }
    const show = /** @type {HTMLElement | null} */ (option.querySelector(".show-why"));
    if (show) show.hidden = !this.#tellsOthers || !isTold || isChosen || verdict.matched || !verdict.show;
  }

  /** The options' language, if it differs from the page's. */
  get #language() {
    return (
      /** @type {HTMLElement | null | undefined} */ (this.options[0]?.querySelector(".text"))?.lang ?? ""
    );
  }

  /** Return the learner's answer in words. @param {LessonAnswer} answer @returns {(Node | string)[]} */
  #said(answer) {
    if (typeof answer === "number")
      return [`${answer}${this.root.dataset.unit ? ` ${this.root.dataset.unit}` : ""}`];
    if (answer.length === 0) return ["none of them"];
    const between = this.choice === "order" ? ", then " : "; ";
    return [answer].flat().flatMap((id, place) => {
      const option = this.options.find((each) => each.dataset.option === id)?.querySelector(".text");
      return [place === 0 ? "" : between, ...(option?.cloneNode(true).childNodes ?? [id])];
    });
  }
}

/** Return the first words of a verdict. @param {boolean | null} isRight null if the run fits no answer */
export function verdictOf(isRight) {
  return isRight === null ? "It went differently" : isRight ? "✓ Right" : "✗ Not quite";
}

/** Hide a text's first sign from screen readers, which would say "ballot x". @param {string} text */
const withSilentSign = (text) =>
  /^[✓✗]/.test(text) ? [make("span", { "aria-hidden": "true" }, text[0]), text.slice(1)] : [text];

/** @param {LessonState} lesson @param {string} run */
function pendingWords(lesson, run) {
  const here = document.querySelector(`.step:not([hidden]) [data-experiment="${CSS.escape(run)}"]`);
  if (run === "") return "Got it. The cluster will show you.";
  if (lesson.runs[run] === "playing") return "Got it. Running…";
  return here === null ? "Got it. You’ll find out in the next steps." : "Got it. Now run it.";
}

/** The language of the texts that come from the lesson's authors. */
export const locale = { language: "", english: /** @type {string[]} */ ([]) };

/** Set an element's language, unless it's the page's own. @param {HTMLElement} element @param {string} language */
export function withLanguage(element, language) {
  if (language !== "") element.lang = language;
  else element.removeAttribute("lang");
  return element;
}

/** Put an author's text into an element, marked with its language. @param {HTMLElement} element @param {string} text @param {typeof locale} [of] */
export function told(element, text, of = locale) {
  element.replaceChildren(...words(text));
  return withLanguage(element, text === "" || of.english.includes(text) ? "" : of.language);
}
