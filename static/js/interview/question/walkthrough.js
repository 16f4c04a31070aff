/**
 * Leads a candidate through a question, one screen at a time. The server knows the step; which of its screens is
 * shown is this page's own business, and `at` in the address names it.
 */
import { byId, make, setText } from "../../core/dom.js";
import { load } from "../../learner/progress.js";
import { dateOf } from "../dates.js";
import { StageBar } from "../stages.js";
import { Turns } from "./turns.js";

/** A screen with the elements that it shows. @typedef {QuestionScreen & { elements: HTMLElement[] }} Screen */

/** For each kind of thing that a screen can ask for, the test that a candidate has done it. @type {Record<ScreenNeed["kind"], (id: string, lesson: LessonState) => unknown>} */
const IS_MET = {
  answer: (id, { questions }) => questions[id].answer !== null,
  right: (id, { questions }) => questions[id].result?.right,
  run: (id, { runs }) => runs[id] === "done",
  sentence: (id, { items }) => items[id],
  step: (id, { done }) => done.includes(id),
};

/** The stage that each of these buttons opens. */
const WAYS_IN = { "walk-through": "Play", "try-first": "Answer", "try-now": "Answer" };

export class Walkthrough {
  /** @type {Screen | null} */
  #screen = null;
  /** True if the candidate went from the start straight to the answer, so that *Back* returns there. */
  #isWatchingFirst = false;
  /** The screen to show once the server has opened its step. @type {Screen | undefined} */
  #wanted;
  /** The request for another step, until the server has answered it. @type {Promise<void> | null} */
  #opening = null;
  /** @type {LessonState | null} */
  #lesson = null;

  /** @param {import("../../lessons/lesson.js").LessonPanel} panel */
  constructor(panel) {
    this.panel = panel;
    const { root, steps, plan } = panel;
    const parts = Object.fromEntries(steps.map((step) => [step.dataset.step, partsOf(step)]));
    /** @type {Screen[]} */
    this.screens = plan.screens.map((each) => ({
      ...each,
      elements: each.parts.flatMap((position) => parts[each.step][position]),
    }));
    this.stages = stagesOf(this.screens);
    this.turns = new Turns(root, (screen) => {
      if (screen.kind === "ask") void this.move(1);
      else this.#enter(screen);
      panel.redraw();
    });
    const host = byId("stage-bar");
    this.bar = new StageBar(host, {
      title: make("span", ...host.childNodes),
      stages: this.stages,
      open: (id) => this.#open(this.stages[Number(id)].screens[0]),
      tools: [this.turns.clock.element],
    });
    this.#wanted =
      this.#named(root.dataset.step ?? "") ??
      (host.hasAttribute("data-fresh") ? this.screens[0] : this.#firstOf(root.dataset.step ?? ""));
    for (const screen of this.screens)
      for (const link of [linkTo(screen), linkTo(screen, "point")])
        link?.addEventListener("click", (event) => {
          event.preventDefault();
          void this.#open(screen);
        });
    for (const [id, stage] of Object.entries(WAYS_IN))
      document.getElementById(id)?.addEventListener("click", () => {
        this.#isWatchingFirst = stage === "Play";
        void this.#open(this.#firstIn(stage));
      });
    byId("play-again").addEventListener("click", () => void this.playAgain());
    byId("skip-play").addEventListener("click", () => {
      const after = this.#afterPlay();
      if (after) void this.#open(after);
    });
  }

  /** Do what the onward button says, and return false if the question is over. */
  async goOn() {
    const way = this.#lesson && this.#wayOn(this.#lesson);
    if (way?.kind === "result") await this.panel.act({ action: "result", item: this.#screen?.id });
    else if (way?.kind === "screen") await this.#open(way.screen);
    else return false;
    return true;
  }

  /**
   * Return where the onward button leads, and its words. A sentence's result comes before the next sentence.
   * @param {LessonState} lesson
   * @returns {{ kind: "result", words: string } | { kind: "screen", screen: Screen, words: string } | null}
   */
  #wayOn(lesson) {
    const screen = this.#screen;
    if (screen === null) return null;
    const isWatching = screen.kind === "sentence" && lesson.playing !== null;
    if (isWatching && "plain" in document.body.dataset) return { kind: "result", words: "Show the result" };
    const later = this.screens.slice(this.screens.indexOf(screen) + 1);
    if (later.length === 0) return null;
    const isSkipped = ["cluster", "quiz"].includes(screen.kind) && !this.#isDone(screen, lesson);
    return { kind: "screen", screen: later[0], words: isSkipped ? "Skip" : onward(screen, later[0]) };
  }

  /** Return the first screen after the stage *Play*, if that stage comes next. */
  #afterPlay() {
    const later = this.#screen ? this.screens.slice(this.screens.indexOf(this.#screen) + 1) : [];
    const isNext = this.#screen?.stage !== "Play" && later[0]?.stage === "Play";
    return isNext ? later.find(({ stage }) => stage !== "Play") : undefined;
  }

  /** Go to the next or the previous screen, and return whether there is one. @param {1 | -1} by */
  async move(by) {
    const screen = this.#screen && this.screens[this.screens.indexOf(this.#screen) + by];
    const isToStart = by < 0 && this.#isWatchingFirst && this.#screen === this.#firstIn("Play");
    if (screen) await this.#open(isToStart ? this.screens[0] : screen);
    return Boolean(screen);
  }

  /** Show the screen that the browser's Back or Forward has put into the address. The panel opens its step. */
  async followAddress() {
    const step = new URLSearchParams(location.search).get("step") ?? "";
    const screen = this.#named(step) ?? this.#firstOf(step);
    this.#wanted = screen.step === this.#screen?.step ? undefined : screen;
    if (this.#wanted === undefined && screen !== this.#screen) await this.#open(screen);
  }

  /** Play the screen's sentence from its start, if it has one. */
  async playAgain() {
    if (this.#screen?.request) await this.#play(this.#screen);
  }

  /** Return the steps that are done. The server can't know of answers that never leave the page. @param {LessonState} lesson */
  doneSteps({ done }) {
    const open = this.screens.filter((screen) => isTurn(screen) && !this.turns.isTicked(screen));
    return done.filter((step) => !open.some((screen) => screen.step === step));
  }

  /** Forget the answers, for a fresh start. */
  forget() {
    this.turns.forget();
  }

  /** @param {LessonState} lesson */
  draw(lesson) {
    const before = this.#lesson;
    this.#lesson = lesson;
    if (this.#screen?.step !== lesson.step) {
      // Otherwise another tab has changed the step, and that one plays it.
      const wanted = this.#wanted?.step === lesson.step ? this.#wanted : undefined;
      this.#wanted = undefined;
      const screen = wanted ?? this.#firstOf(lesson.step);
      this.#enter(screen, before !== null && wanted !== undefined);
      if (wanted?.request && lesson.place !== `item:${screen.id}`) void this.#play(screen);
    }
    document.body.toggleAttribute("data-own-run", lesson.place !== null);
    this.#drawProgress(lesson);
  }

  /** Return the step's screen that the address names. @param {string} step */
  #named(step) {
    const at = new URLSearchParams(location.search).get("at");
    return this.screens.find((screen) => screen.step === step && screen.id === at);
  }

  /** @param {string} stage */
  #firstIn(stage) {
    return this.screens.find((each) => each.stage === stage) ?? this.screens[0];
  }

  /** Return the screen that a step's own address leads to. @param {string} step */
  #firstOf(step) {
    return this.screens[this.panel.planOf(step)?.screen ?? 0];
  }

  /** @param {Screen} screen */
  async #open(screen) {
    await this.panel.arrival;
    // A step that's on its way would replace this screen when it arrives.
    while (this.#opening) await this.#opening;
    if (screen.step !== this.#screen?.step) {
      this.#wanted = screen;
      return (this.#opening = this.panel.open(screen.step).finally(() => (this.#opening = null)));
    }
    this.#enter(screen);
    this.panel.redraw();
    await this.#play(screen);
  }

  /** Put the run that a screen is about on the stage. @param {Screen} screen */
  async #play({ request }) {
    if (request) await this.panel.act(request);
    else if (this.#lesson?.place) await this.panel.act({ action: "restore" });
  }

  /** @param {Screen} screen @param {boolean} [takesFocus] */
  #enter(screen, takesFocus = true) {
    const isSameText = screen.request !== null && this.#screen?.elements[0] === screen.elements[0];
    // Another step has got its entry in the history from the panel.
    const isMove = this.#screen?.step === screen.step;
    this.#screen = screen;
    document.body.dataset.screen = screen.kind;
    document.body.toggleAttribute("data-last-screen", screen === this.screens.at(-1));
    for (const each of this.screens) {
      for (const part of each.elements) part.classList.toggle("elsewhere", !screen.elements.includes(part));
      const link = linkTo(each);
      if (link) link.ariaCurrent = each === screen ? "true" : null;
    }
    markPoint(linkTo(screen));
    showTable(screen.id);
    this.turns.show(screen);
    const asked = new URLSearchParams(location.search);
    if (screen === this.#firstOf(screen.step)) asked.delete("at");
    else asked.set("at", screen.id);
    this.panel.showAddress(`?${asked}`, isMove);
    if (!isSameText) byId("lesson-body").scrollTop = 0;
    linkTo(screen)?.scrollIntoView({ block: "nearest" });
    scrollTo(0, 0); // On a phone, the picture comes first.
    if (isSameText) return;
    if (takesFocus) this.#headingOf(screen)?.focus({ preventScroll: true });
  }

  /** @param {Screen} screen @returns {HTMLElement | null | undefined} */
  #headingOf({ kind, step, elements }) {
    if (["start", "ask", "compare"].includes(kind)) return byId("lesson-title");
    return elements.find((part) => part.matches(".follow-up"))?.querySelector("h3") ?? byId(`title-${step}`);
  }

  /** @param {Screen} screen @param {LessonState} lesson */
  #isDone(screen, lesson) {
    if (screen.kind === "sentence") return Boolean(lesson.items[screen.id]);
    if (isTurn(screen)) return this.turns.isTicked(screen);
    if (screen.kind === "compare") return this.turns.isScored;
    // The server's list: a task is solved even if a turn in its step was skipped.
    const state = { ...lesson, done: this.panel.page.store.lesson?.done ?? [] };
    return screen.needs.every(({ kind, ids }) => ids.some((id) => IS_MET[kind](id, state)));
  }

  /** Draw the stage bar and the way on. @param {LessonState} lesson */
  #drawProgress(lesson) {
    const screen = /** @type {Screen} */ (this.#screen);
    const place = this.screens.indexOf(screen);
    const stage = this.stages.find(({ screens }) => screens.includes(screen)) ?? this.stages[0];
    // A stage with nothing to do is done once it's behind us.
    const isPassed = (/** @type {Screen} */ each) => this.screens.indexOf(each) < place || !isReading(each);
    const done = this.stages.filter(({ screens }) =>
      screens.every((each) => this.#isDone(each, lesson) && (isPassed(each) || screens.length > 1)),
    );
    this.bar.show(
      stage.id,
      done.map(({ id }) => id),
    );
    /** @type {HTMLButtonElement} */ (byId("go-back")).disabled = place === 0;
    const go = byId("go-on");
    const isPlaying = lesson.playing !== null;
    const isReady = screen.kind === "compare" || this.#isDone(screen, lesson);
    go.classList.toggle("primary", screen.kind === "sentence" || (isReady && !isPlaying));
    byId("skip-play").hidden = this.#afterPlay() === undefined;
    const way = this.#wayOn(lesson);
    if (way === null) {
      if (hasPlan()) setText(go, "Back to your plan");
      return;
    }
    go.hidden = false;
    setText(go, way.words);
  }
}

/** Return whether a plan says what comes after this question, and not a path. A frame never leaves its page. */
export const hasPlan = () =>
  !("framed" in document.body.dataset) &&
  !("onward" in byId("lesson").dataset) &&
  (load().plans.interview?.date ?? "") >= dateOf(Date.now());

/** Return whether a screen asks for the candidate's own words. @param {Screen} screen */
const isTurn = ({ kind }) => kind === "ask" || kind === "follow-up";

/** @param {Screen} screen */
const isReading = ({ kind, needs }) => ["start", "senior", "cluster"].includes(kind) && needs.length === 0;

/** Return the words on the button that leads from one screen to the next. @param {Screen} screen @param {Screen} next */
function onward(screen, next) {
  if (screen.stage !== next.stage) return next.stage === "Play" ? "Play this answer" : `Next: ${next.stage}`;
  return (
    { sentence: "Next sentence", sketch: "Sum it up", "follow-up": "Next follow-up" }[String(next.kind)] ??
    "Next"
  );
}

/** Return the sentence that a screen plays, or the heading above it. @param {Screen} screen @param {"sentence" | "point"} part @returns {HTMLElement | null} */
const linkTo = ({ kind, id }, part = "sentence") =>
  kind === "sentence" ? document.querySelector(`.sentences [data-${part}="${CSS.escape(id)}"]`) : null;

/** Put a sentence's table in the picture's place, if it has one. @param {string} id */
function showTable(id) {
  const tables = [...document.querySelectorAll("[data-table-of]")];
  const own = tables.find((each) => each.getAttribute("data-table-of") === id);
  for (const each of tables) each.toggleAttribute("hidden", each !== own);
  document.body.toggleAttribute("data-table", own !== undefined);
}

/** Mark the point of the outline that a sentence belongs to. @param {Element | null} sentence */
function markPoint(sentence) {
  let point = sentence;
  while (point !== null && !point.matches(".outline-point")) point = point.previousElementSibling;
  for (const each of document.querySelectorAll(".sentences .outline-point"))
    each.classList.toggle("current", each === point);
}

/** Return the elements of each part of a step. Its HTML has a comment before each part. @param {HTMLElement} step */
function partsOf(step) {
  /** @type {HTMLElement[][]} */
  const parts = [];
  for (const node of step.childNodes)
    if (node instanceof Comment) parts.push([]);
    else if (node instanceof HTMLElement) parts.at(-1)?.push(node);
  return parts;
}

/** Group neighbouring screens by their stage. @param {Screen[]} screens */
function stagesOf(screens) {
  /** @type {{ id: string, name: string, screens: Screen[] }[]} */
  const stages = [];
  for (const screen of screens) {
    const last = stages.at(-1);
    if (last?.name === screen.stage) last.screens.push(screen);
    else stages.push({ id: String(stages.length), name: screen.stage, screens: [screen] });
  }
  return stages;
}
