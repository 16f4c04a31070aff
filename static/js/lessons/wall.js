// @ts-check
/**
 * Shows a step in the projector view, one thing at a time. A step is a list of moments (a question, an
 * experiment, a task, settings to try, a sentence to play or a text), and each press goes to the next. Later moments stay hidden, so that nothing
 * gives an answer away.
 */
import { byId, make } from "../core/dom.js";

/** @typedef {import("./lesson.js").Panel} Panel */
/**
 * `lead` is the text before it, `explains` are the explanations after it.
 * @typedef {{ kind: "ask" | "run" | "do" | "try" | "sentence" | "text", id: string, lead: HTMLElement[], element: HTMLElement | null, explains: HTMLElement[] }} Moment
 */

/** Type sizes that can be read from the back row. Text that doesn't fit at the smallest size waits for the next press. */
const SIZES_EM = [1.45, 1.35, 1.25, 1.2, 1.15, 1.1, 1.05, 1];
/** Sizes for a single text that is too long for any of those. */
const SMALL_SIZES_EM = [0.9, 0.8, 0.7, 0.6];

export class Wall {
  /** @type {HTMLElement | null} */
  #step = null;
  /** @type {Moment[]} */
  #moments = [];
  #at = 0;
  /** The first part of the moment that is on screen, … */
  #from = 0;
  /** … and the first after it that isn't. */
  #to = 0;
  /** Experiments played since the step was opened. @type {Set<string>} */
  #played = new Set();
  /** Questions that the presenter skipped. @type {Set<string>} */
  #passed = new Set();
  /** The state at the last update: was something playing, and was the moment over? */
  #phase = "";
  /** Set if the audience has seen the current experiment before. */
  #isRepeated = false;
  /** Set if the presenter pressed Next during playback. */
  #isEarly = false;
  /** The unanswered question that stopped the presenter. @type {HTMLElement | null} */
  open = null;
  /** The question that is shown as the title instead of in the column. @type {HTMLElement | null} */
  asked = null;
  /** Set while the end of the lesson is shown. */
  isOver = false;
  /** Tells the presenter why a key did nothing. */
  #says = make("p", { className: "wall-vote", hidden: true, role: "status" });

  /** @param {Panel} panel */
  constructor(panel) {
    this.panel = panel;
    byId("lesson-body").prepend(this.#says);
  }

  /** The current moment. */
  get moment() {
    return this.#moments[this.#at];
  }

  /** The parts of the current moment that are on screen. */
  get parts() {
    return this.#all().slice(this.#from, this.#to);
  }

  get #lesson() {
    return /** @type {LessonState} */ (this.panel.page.store.lesson);
  }

  // --- showing ------------------------------------------------------------------------------------

  /** Update the screen after a change in the lesson. */
  change() {
    const { element } = this.panel.current;
    if (element !== this.#step) {
      const isFirst = this.#step === null;
      this.#step = element;
      this.#moments = momentsOf(element);
      this.#played.clear();
      this.#passed.clear();
      this.#turnTo(isFirst ? this.#resumed() : 0);
    }
    const { playing } = this.#lesson;
    const isOther = playing?.kind === "run" && playing.id !== this.moment?.id;
    if (isOther)
      this.#turnTo(
        Math.max(
          0,
          this.#moments.findIndex(({ kind, id }) => kind === "run" && id === playing.id),
        ),
      );
    if (playing?.kind === "run") this.#played.add(playing.id);
    // Show a result from its beginning.
    const phase = `${playing !== null} ${this.moment !== undefined && this.#isTold(this.moment)}`;
    if (phase !== this.#phase) this.#from = 0;
    this.#phase = phase;
    this.#isEarly &&= playing !== null;
    if (this.open !== null && this.#lesson.questions[this.open.dataset.question ?? ""]?.answer !== null)
      this.open = null;
    this.fit();
  }

  /** @param {number} at */
  #turnTo(at) {
    this.#at = at;
    this.#from = 0;
    this.open = null;
    this.isOver = false;
  }

  /** Return the moment to continue with after a reload: the latest result, or else the first thing still to do. */
  #resumed() {
    const lesson = this.#lesson;
    if (this.#isAfterSentence) return this.#moments.findIndex(({ id }) => lesson.place === `item:${id}`);
    const isFinished = (/** @type {Moment} */ { kind, id }) =>
      kind === "text" ||
      (kind === "ask"
        ? lesson.questions[id]?.answer !== null
        : kind === "run"
          ? lesson.runs[id] === "done"
          : lesson.done.includes(lesson.step) || lesson.goal?.reached === true);
    const open = this.#moments.findIndex((moment) => !isFinished(moment));
    if (this.#moments.slice(0, Math.max(0, open)).every(({ kind }) => kind === "text")) return 0;
    const before = this.#moments[open - 1];
    if (before.kind !== "run") return open;
    this.#played.add(before.id);
    return open - 1;
  }

  /** Return all parts of the moment, whether or not they fit. */
  #all() {
    const { moment } = this;
    if (moment === undefined) return [];
    const { kind, id, lead, element, explains } = moment;
    const lesson = this.#lesson;
    if (element === null) return lead;
    if (lesson.playing !== null) return [element];
    if (!this.#isTold(moment)) return [...lead, element];
    const told = explains.filter((explain) => !explain.hidden || isWaiting(explain, lesson));
    if (kind !== "run") return this.#passed.has(id) ? told : [element, ...told];
    const all = [...this.#results(moment), ...told];
    return all.length === 0 ? [element] : all;
  }

  /** Return whether the moment is over: answered, played or solved. @param {Moment} moment */
  #isTold({ kind, id }) {
    const { questions, runs, done, step, goal } = this.#lesson;
    if (kind === "text") return true;
    if (kind === "ask")
      return this.#passed.has(id) || (questions[id]?.result !== null && !isWrong(questions[id]));
    if (kind === "try") return done.includes(step);
    if (kind === "sentence") return this.#lesson.place === `item:${id}`;
    return kind === "run"
      ? this.#played.has(id) && runs[id] === "done"
      : done.includes(step) || goal?.reached === true;
  }

  /** Return the predictions that an experiment has settled, from this step and earlier ones. @param {Moment} run */
  #results(run) {
    const { questions } = this.#lesson;
    const own = this.#moments
      .slice(0, this.#moments.indexOf(run))
      .filter(
        ({ kind, id, element }) =>
          kind === "ask" && element?.dataset.run === run.id && questions[id]?.result !== null,
      );
    return [...own.map(({ element }) => /** @type {HTMLElement} */ (element)), ...echoes(run.element)].filter(
      (result) => !result.hidden,
    );
  }

  /** Show as many parts as fit, in the largest type possible. */
  fit() {
    this.#fitParts();
    document.dispatchEvent(new CustomEvent("wall:turned"));
  }

  #fitParts() {
    const all = this.#all();
    this.#tellWhy();
    this.asked = null;
    const body = byId("lesson-body");
    body.scrollTop = 0;
    this.#from = Math.min(this.#from, Math.max(0, all.length - 1));
    for (this.#to = all.length; this.#to > this.#from; this.#to--) {
      const shown = all.slice(this.#from, this.#to);
      for (const part of this.#step?.children ?? [])
        part.classList.toggle("due", shown.includes(/** @type {HTMLElement} */ (part)));
      this.asked = shown.find((part) => part.matches(".question"))?.querySelector(".ask") ?? null;
      for (const ask of body.querySelectorAll(".ask")) ask.classList.toggle("in-title", ask === this.asked);
      const sizes = shown.length === 1 ? [...SIZES_EM, ...SMALL_SIZES_EM] : SIZES_EM;
      for (const size of sizes) {
        body.style.fontSize = `${size}em`;
        if (isWhole(body)) return;
      }
    }
    this.#to = Math.min(this.#from + 1, all.length);
  }

  /** Tell the presenter why a key did nothing: an answer is missing, or something is still playing. */
  #tellWhy() {
    const { open } = this;
    this.#says.hidden = open === null && !this.#isEarly;
    if (open === null) {
      this.#says.textContent = this.#isEarly ? "Still playing. Press again when it’s over." : "";
      return;
    }
    const many = open.querySelectorAll(".option input").length;
    const how = !this.#step?.contains(open)
      ? "Go back to the step that asked this question"
      : many > 0
        ? `Press 1 ${many === 2 ? "or" : "to"} ${many} to enter its vote`
        : "Enter its answer";
    this.#says.textContent = `The room hasn’t voted yet. ${how}, or press Next again to skip.`;
  }

  // --- going on -----------------------------------------------------------------------------------

  /** Go to the next thing: a question, a playback, an explanation or the next step. */
  async next() {
    const { panel, moment } = this;
    const { playing } = this.#lesson;
    if (this.isOver || moment === undefined) return;
    if (playing !== null) {
      // The presenter may cut a sentence or a repeat short.
      if (moment.kind === "sentence") await this.#forward();
      else if (!this.#isRepeated) this.#isEarly = true;
      else if (await panel.act({ action: "restore" })) await this.#leave();
      this.fit();
    } else if (panel.isReplaying) panel.page.seek(null);
    else if (this.#to < this.#all().length) {
      this.#from = this.#to;
      this.fit();
    } else if (this.#replay !== null) this.#replay.click();
    else if (this.#isTold(moment)) await this.#forward();
    else if (moment.kind === "try") this.#tries.find((each) => each.closest("li")?.className === "")?.click();
    else if (moment.kind === "ask") await this.#answer(moment);
    else if (moment.kind === "do") await panel.act({ action: "show" });
    else await this.#play(moment);
  }

  /** The button for what the audience should see before it's told why its answer was wrong. @returns {HTMLElement | null} */
  get #replay() {
    const [due] = this.parts.flatMap((part) => [...part.querySelectorAll('[data-replay="due"]')]);
    return /** @type {HTMLElement | undefined} */ (due) ?? null;
  }

  /** The settings that can be tried now. @returns {HTMLElement[]} */
  get #tries() {
    return this.parts.flatMap((part) => /** @type {HTMLElement[]} */ ([...part.querySelectorAll(".try-it")]));
  }

  /** Move on from a question. Never make up an answer: the first press asks for one, the next skips it. @param {Moment} moment */
  async #answer(moment) {
    const { id, element } = moment;
    const question = this.#lesson.questions[id];
    if (isWrong(question)) {
      // The audience has seen why its answer is wrong. Now show the right one.
      return void (await this.panel.act({
        action: "answer",
        question: id,
        answer: question.result?.correct[0],
      }));
    }
    if (question.answer === null && element?.querySelector("input[type=radio]:checked") === null) {
      if (this.open !== element) return this.#ask(element);
      // An experiment shows the result even if nobody guessed. A quiz has no experiment.
      if (element?.dataset.block === "quiz") this.#passed.add(id);
      else if (!(await this.panel.act({ action: "answer", question: id, answer: null }))) return;
      this.#turnTo(this.#at);
      if (this.#isTold(moment) && this.#all().length > 0) return this.fit();
    }
    await this.#forward();
  }

  /** @param {HTMLElement | null} question */
  #ask(question) {
    this.open = question;
    this.fit();
  }

  /** Play an experiment. It may need a prediction from an earlier step first. @param {Moment} moment @returns {Promise<void>} */
  async #play(moment) {
    const { runs, questions } = this.#lesson;
    const { id } = moment;
    if (moment.kind === "sentence") return void (await this.panel.act({ action: "sentence", item: id }));
    const asked = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[data-block="predict"]')]);
    const missing =
      runs[id] === "locked"
        ? asked.find(
            (each) =>
              each.dataset.run === id &&
              questions[each.dataset.question ?? ""]?.answer === null &&
              each.querySelector("input:checked") === null && // Its answer may still be on its way.
              !this.#passed.has(each.dataset.question ?? ""),
          )
        : undefined;
    if (missing !== undefined) {
      const question = missing.dataset.question ?? "";
      if (this.open !== missing) return this.#ask(missing);
      if (!(await this.panel.act({ action: "answer", question, answer: null }))) return;
      this.#passed.add(question);
      return this.#play(moment);
    }
    this.open = null;
    this.#isRepeated = runs[id] === "done";
    await this.panel.act({ action: "run", run: id });
  }

  /** Go to the next moment with something to show, or leave the step. */
  async #forward() {
    let at = this.#at + 1;
    while (this.#moments[at]?.element?.hidden) at += 1;
    const moment = this.#moments[at];
    if (moment !== undefined) {
      this.#turnTo(at);
      if (moment.kind === "run" && moment.lead.length === 0) await this.#play(moment);
      else await this.#follow(moment);
    } else await this.#leave();
    this.fit();
  }

  /** Play a moment's sentence, or take the previous one off the stage. @param {Moment} moment */
  async #follow(moment) {
    if (moment.kind === "sentence") await this.#play(moment);
    else if (this.#isAfterSentence) await this.panel.act({ action: "restore" });
  }

  /** True if the cluster is the one that an answer's sentence was played on. */
  get #isAfterSentence() {
    const { place } = this.#lesson;
    return this.#moments.some(({ kind, id }) => kind === "sentence" && place === `item:${id}`);
  }

  /** Go to the next step. Never open another lesson: after the last step comes the end slide. */
  async #leave() {
    const { panel } = this;
    if (panel.current.place + 1 < panel.steps.length) await panel.next();
    else this.isOver = true;
  }

  /** Go back: from the end slide, to the original scene, or to the previous moment or step. */
  async back() {
    const { panel, moment } = this;
    const { place, playing, goal } = this.#lesson;
    const isPlayed =
      place !== null ||
      playing !== null ||
      this.#played.has(moment?.id ?? "") ||
      (moment?.kind === "do" && goal?.reached);
    if (this.isOver || this.open !== null) this.#returnTo(this.#at);
    else if (moment?.kind === "sentence") {
      this.#returnTo(this.#at - 1);
      await this.#follow(this.moment);
    } else if (isPlayed) {
      this.#played.delete(moment?.id ?? "");
      await panel.act({ action: "restore" });
    } else if (this.#at > 0) this.#returnTo(this.#at - 1);
    else await panel.back();
    this.fit();
  }

  /** @param {number} at */
  #returnTo(at) {
    while (at > 0 && this.#moments[at].element?.hidden) at -= 1;
    this.#turnTo(at);
    this.#played.delete(this.moment?.id ?? "");
    this.#passed.delete(this.moment?.id ?? "");
  }

  /** Enter the audience's vote as the answer. @param {number} number @returns {boolean} whether there was a question to vote on */
  vote(number) {
    const setting = this.#tries[number - 1];
    if (setting) setting.click();
    if (setting) return true;
    const question =
      this.moment?.kind === "ask" && this.parts.includes(/** @type {HTMLElement} */ (this.moment.element))
        ? this.moment.element
        : null;
    const option = question?.querySelectorAll(".option input")[number - 1];
    if (!(option instanceof HTMLInputElement) || option.disabled) return false;
    option.click();
    /** @type {HTMLButtonElement | null} */ (question?.querySelector(".check:not([hidden])"))?.click();
    return true;
  }
}

// --- the moments of a step --------------------------------------------------------------------------

/** @param {HTMLElement} step @returns {Moment[]} */
function momentsOf(step) {
  /** @type {Moment[]} */
  const moments = [];
  /** @type {HTMLElement[]} */
  let lead = [];
  /** @type {[HTMLElement, number][]} */
  const explains = [];
  const add = (
    /** @type {Moment["kind"]} */ kind,
    /** @type {string | undefined} */ id,
    /** @type {HTMLElement | null} */ element,
  ) => {
    moments.push({ kind, id: id ?? "", lead, element, explains: [] });
    lead = [];
  };
  for (const child of step.children) {
    const part = /** @type {HTMLElement} */ (child);
    const { question, task, experiment } = part.dataset;
    if (question !== undefined) add("ask", question, part);
    else if (task !== undefined) add("do", task, part);
    else if (experiment !== undefined) add("run", experiment, part);
    else if (part.matches(".tries")) add("try", "", part);
    else if (part.matches(".explain")) explains.push([part, moments.length - 1]);
    // The lesson's own sentence comes on the last slide.
    else if (part.matches(".sentences, .senior, .follow-up, .model-answer, .poster:not([data-keep])")) {
      if (lead.length > 0) add("text", "", null);
      // A follow-up's answer comes a press after its question, which stays.
      lead = part.matches(".model-answer") ? [...(moments.at(-1)?.lead ?? []), part] : [part];
      add("text", "", null);
      for (const each of part.querySelectorAll("[data-sentence]"))
        add("sentence", each.getAttribute("data-sentence") ?? "", null);
    } else if (part.matches(".prose")) lead.push(part);
  }
  if (lead.length > 0) add("text", "", null);
  for (const [explain, before] of explains) {
    // An explanation may give answers away, so it waits for its questions, even those further down.
    const after = (explain.dataset.after ?? "")
      .split(" ")
      .map((id) => moments.findIndex((moment) => moment.kind === "ask" && moment.id === id));
    const moment = moments[Math.max(before, ...after)];
    if (moment === undefined)
      moments.unshift({ kind: "text", id: "", lead: [explain], element: null, explains: [] });
    else moment.explains.push(explain);
  }
  return moments;
}

/** Return the cards in which an experiment shows predictions from earlier steps. @param {HTMLElement | null} experiment */
function echoes(experiment) {
  const found = [];
  for (let next = experiment?.nextElementSibling; next?.matches(".echo"); next = next.nextElementSibling)
    found.push(/** @type {HTMLElement} */ (next));
  return found;
}

/** Return whether an explanation is hidden only because the audience skipped a question. @param {HTMLElement} explain @param {LessonState} lesson */
function isWaiting(explain, { questions }) {
  return (explain.dataset.after ?? "").split(" ").some((id) => questions[id]?.result === null);
}

/** Return whether a question was answered wrongly and can still be answered. @param {LessonQuestion} question */
function isWrong({ open, result }) {
  return open && result?.right === false;
}

/** Return whether everything in the column is visible, down to the last line. @param {HTMLElement} body */
function isWhole(body) {
  const floor = body.getBoundingClientRect().bottom - parseFloat(getComputedStyle(body).paddingBottom);
  const parts = [...body.querySelectorAll(".due, .wall-vote")];
  return parts.every(
    (part) => part.getBoundingClientRect().bottom <= floor + 1 && part.scrollWidth <= part.clientWidth + 1,
  );
}
