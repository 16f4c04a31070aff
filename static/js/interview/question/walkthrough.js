/**
 * Leads a candidate through a question, one screen at a time. The server knows the step; which of its screens is
 * shown is this page's own business, and `at` in the address names it.
 */
import { byId, make, setText } from "../../core/dom.js";
import { load } from "../../learner/progress.js";
import { reveal } from "../../lessons/reveal.js";
import { StageBar } from "../stages.js";
import { keepPlace, scoreOf } from "../status.js";
import { FollowUps } from "./follow-ups.js";
import { onwardWords, screenAfter, screenBefore } from "./route.js";
import { Turns } from "./turns.js";
import { wayOut } from "./way-out.js";

/** A screen with the elements that it shows. A follow-up in *Say it* repeats its `source`. @typedef {QuestionScreen & { elements: HTMLElement[], source?: Screen }} Screen */

/** For each kind of thing that a screen can ask for, the test that a candidate has done it. @type {Record<ScreenNeed["kind"], (id: string, lesson: LessonState) => unknown>} */
const IS_MET = {
  answer: (id, { questions }) => questions[id].answer !== null,
  right: (id, { questions }) => questions[id].result?.right,
  run: (id, { runs }) => runs[id] === "done",
  sentence: (id, { items }) => items[id],
  step: (id, { done }) => done.includes(id),
};

export class Walkthrough {
  /** @type {Screen | null} */
  #screen = null;
  /** False while the candidate answers without having seen the answer. */
  #hasSeen = false;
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
    const asksAll = new URLSearchParams(location.search).get("follow-ups") === "all";
    this.followUps = new FollowUps(panel.id, this.screens, asksAll);
    this.turns = new Turns(root, { submit: () => this.goOn(), scored: () => panel.redraw() });
    const host = byId("stage-bar");
    this.bar = new StageBar(host, {
      title: make("span", ...host.childNodes),
      stages: this.stages,
      open: (id) => this.#open(this.#firstIn(id)),
      tools: [this.turns.clock.element],
    });
    this.#wanted =
      this.#named(root.dataset.step ?? "") ??
      (host.hasAttribute("data-fresh") ? this.screens[0] : this.#firstOf(root.dataset.step ?? ""));
    root.dataset.step = this.#wanted.step;
    for (const screen of this.screens)
      for (const link of [linkTo(screen), linkTo(screen, "point")])
        link?.addEventListener("click", (event) => {
          event.preventDefault();
          void this.#open(screen);
        });
    const ways = {
      "walk-through": () => this.screens[1],
      "watch-now": () => this.screens[1],
      "try-first": () => this.#asks[this.#asks.length - 1],
      "go-deeper": () => this.#firstIn("Go deeper"),
    };
    for (const [id, screen] of Object.entries(ways))
      document.getElementById(id)?.addEventListener("click", () => void this.#open(screen()));
    byId("play-again").addEventListener("click", () => void this.playAgain());
    // A double click would leave the question unchecked, give a follow-up's answer away, or rate it unread.
    const dropSecond = (/** @type {MouseEvent} */ event) => {
      const isGuarded = ["compare", "follow-up"].includes(this.#screen?.kind ?? "");
      if (event.detail > 1 && isGuarded) event.stopImmediatePropagation();
    };
    for (const id of ["go-on", "pass"]) byId(id).addEventListener("click", dropSecond, { capture: true });
  }

  /** Do what the onward button says, and return false if the question is over. */
  async goOn() {
    const [screen, way] = [this.#screen, this.#lesson && this.#wayOn(this.#lesson)];
    if (screen !== null && this.#awaitsRating(screen)) this.followUps.save(screen, true);
    if (screen === null || way === null) return false;
    if (isTurn(screen)) await this.turns.take(screen);
    if (way.kind === "result") await this.panel.act({ action: "result", item: screen.id });
    else await this.#advance(way.screen);
    return true;
  }

  /** Skip a follow-up, or leave it as missed once its answer is shown. Returns false if the question is over. */
  async pass() {
    const [screen, lesson] = [this.#screen, this.#lesson];
    if (screen?.kind !== "follow-up" || lesson === null) return true;
    if (this.#awaitsRating(screen)) this.followUps.save(screen, false);
    const next = screenAfter(this.screens, screen, this.#visit(lesson));
    if (next) await this.#advance(next);
    return next !== null;
  }

  /** Open the next screen. A follow-up that comes back is answered from memory. @param {Screen} next */
  async #advance(next) {
    if (next.source && next !== this.#screen) this.turns.beginAgain(next);
    await this.#open(next);
  }

  /** Return whether the candidate is to say if they had a follow-up's answer. @param {Screen} screen */
  #awaitsRating(screen) {
    return screen.kind === "follow-up" && this.turns.isTaken(screen) && !needsAll();
  }

  /**
   * Return where the onward button leads, and its words. A sentence's result comes before the next sentence.
   * @param {LessonState} lesson
   * @returns {{ kind: "result", words: string } | { kind: "screen", screen: Screen, words: string } | null}
   */
  #wayOn(lesson) {
    const screen = this.#screen;
    if (screen === null) return null;
    const isWatching = screen.kind === "sentence" && lesson.playing !== null && !tableOf(screen);
    if (isWatching && "plain" in document.body.dataset) return { kind: "result", words: "Show the result" };
    if (screen.kind === "follow-up" && !this.turns.isTaken(screen))
      return { kind: "screen", screen, words: "Show a strong answer" };
    const next = screenAfter(this.screens, screen, this.#visit(lesson));
    if (next === null) return null;
    const isSkipped = ["cluster", "quiz"].includes(screen.kind) && !this.#isDone(screen, lesson);
    return { kind: "screen", screen: next, words: isSkipped ? "Skip" : onwardWords(screen, next) };
  }

  /** The screens of *Say it* that ask for the answer: first the one with the picture, if there is one. */
  get #asks() {
    return this.screens.filter(({ kind }) => kind === "ask");
  }

  /** @param {LessonState} lesson @returns {import("./route.js").Visit} */
  #visit(lesson) {
    return {
      ask: this.#firstIn("Say it"),
      followUp: this.#screen?.stage === "Say it" ? this.followUps.after(this.#screen) : null,
      needsAll: needsAll(),
      isWatched: this.stages[0].screens.every((each) => this.#isDone(each, lesson)),
    };
  }

  /** Go to the previous screen, if there is one. */
  async goBack() {
    if (this.#screen === null || this.#lesson === null) return;
    const screen = screenBefore(this.screens, this.#screen, this.#visit(this.#lesson));
    if (screen) await this.#open(screen);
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
    // The answer to the question counts for the first step, with the picture or without.
    const open = this.screens.filter((each) => isTurn(each) && !each.request && !this.turns.isTicked(each));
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

  /** Return the step's screen that the address names. Older links have the check in the first step. @param {string} step */
  #named(step) {
    const at = new URLSearchParams(location.search).get("at");
    const screens = [...this.screens, ...(needsAll() ? [] : this.followUps.screens)];
    // If an author has named a sentence like the check, the check wins, because follow-ups return there.
    return screens.findLast(({ id, kind, step: own }) => id === at && (own === step || kind === "compare"));
  }

  /** @param {string} stage */
  #firstIn(stage) {
    if (stage === "Say it") return this.#asks[this.#hasSeen ? 0 : this.#asks.length - 1];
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
    if (screen.kind === "ask" && this.#screen?.stage !== "Say it") this.turns.beginAgain(screen);
    if (screen.step !== this.#screen?.step) {
      this.#wanted = screen;
      return (this.#opening = this.panel.open(screen.step).finally(() => (this.#opening = null)));
    }
    const isOnStage = isClosing(screen) && this.#screen !== null && isClosing(this.#screen);
    // The server works on the run while the page lays out the words.
    const playing = isOnStage ? null : this.#play(screen);
    this.#enter(screen);
    this.panel.redraw();
    await playing;
  }

  /** Put the run that a screen is about on the stage. @param {Screen} screen */
  async #play({ request }) {
    if (request) await this.panel.act(request);
    else if (this.#lesson?.place) await this.panel.act({ action: "restore" });
  }

  /** @param {Screen} screen @param {boolean} [takesFocus] */
  #enter(screen, takesFocus = true) {
    const isSameText =
      screen.request !== null &&
      screen.stage !== "Say it" &&
      this.#screen?.elements[0] === screen.elements[0];
    // Another step has got its entry in the history from the panel.
    const isMove = this.#screen?.step === screen.step;
    this.#screen = screen;
    if (screen.kind === "ask" || screen.stage === "Watch") this.#hasSeen = screen.request !== null;
    if (!("framed" in document.body.dataset))
      keepPlace(this.panel.id, screen.source ? { ...screen, id: "compare" } : screen);
    document.body.dataset.screen = screen.kind;
    document.body.toggleAttribute("data-closing", isClosing(screen));
    document.body.toggleAttribute("data-hides-words", screen.kind === "ask");
    this.panel.page.stage.set({ hidesWords: screen.kind === "ask" });
    document.body.toggleAttribute("data-last-screen", screen === this.screens.at(-1));
    for (const each of this.screens) {
      for (const part of each.elements) part.classList.toggle("elsewhere", !screen.elements.includes(part));
      const link = linkTo(each);
      if (link) link.ariaCurrent = each === screen ? "true" : null;
    }
    markPoint(linkTo(screen));
    showTable(screen);
    this.turns.show(screen);
    document.body.toggleAttribute("data-one-follow-up", Boolean(screen.source) && !this.followUps.asksAll);
    document.body.toggleAttribute("data-missed-before", this.followUps.wasMissed(screen));
    const asked = new URLSearchParams(location.search);
    if (screen === this.#firstOf(screen.step)) asked.delete("at");
    else asked.set("at", screen.id);
    this.panel.showAddress(`?${asked}`, isMove);
    if (!isSameText) byId("lesson-body").scrollTop = 0;
    linkTo(screen)?.scrollIntoView({ block: "nearest" });
    scrollTo(0, 0); // On a phone, the picture comes first.
    if (screen.source) reveal(byId("turn"));
    if (isSameText) return;
    if (takesFocus) this.#headingOf(screen)?.focus({ preventScroll: true });
  }

  /** @param {Screen} screen @returns {HTMLElement | null | undefined} */
  #headingOf({ kind, step, elements, source }) {
    if (source) return byId("turn").querySelector("h3");
    if (["start", "ask", "compare"].includes(kind)) return byId("lesson-title");
    return elements.find((part) => part.matches(".follow-up"))?.querySelector("h3") ?? byId(`title-${step}`);
  }

  /** @param {Screen} screen @param {LessonState} lesson */
  #isDone(screen, lesson) {
    if (screen.kind === "sentence") return Boolean(lesson.items[screen.id]);
    if (isTurn(screen)) return this.turns.isTicked(screen);
    if (screen.kind === "compare") return scoreOf(load(), this.panel.id) !== null;
    // The server's list: a task is solved even if a turn in its step was skipped.
    const state = { ...lesson, done: this.panel.page.store.lesson?.done ?? [] };
    return screen.needs.every(({ kind, ids }) => ids.some((id) => IS_MET[kind](id, state)));
  }

  /** Draw the stage bar and the way on. @param {LessonState} lesson */
  #drawProgress(lesson) {
    const screen = /** @type {Screen} */ (this.#screen);
    const { isWatched } = this.#visit(lesson);
    const done = this.stages.filter(({ screens }) => screens.every((each) => this.#isDone(each, lesson)));
    this.bar.show(
      screen.stage,
      done.map(({ id }) => id),
    );
    /** @type {HTMLButtonElement} */ (byId("go-back")).disabled = screen.kind === "start";
    const go = byId("go-on");
    const isTask = ["cluster", "quiz"].includes(screen.kind);
    go.classList.toggle("primary", !isTask || (this.#isDone(screen, lesson) && lesson.playing === null));
    document.getElementById("watch-now")?.toggleAttribute("hidden", isWatched);
    const way = this.#wayOn(lesson);
    go.hidden = way === null && "framed" in document.body.dataset;
    const isRated = this.#awaitsRating(screen);
    setText(go, isRated ? "I had it" : (way?.words ?? wayOut(this.panel.root).words));
    byId("pass").hidden = screen.kind !== "follow-up" || needsAll();
    setText(byId("pass"), isRated ? "I missed it" : "Skip");
  }
}

/** Return whether every step counts, as in a homework or a frame. *Go deeper* then asks all the follow-ups. */
const needsAll = () => "framed" in document.body.dataset || document.getElementById("counts") !== null;

/** Return whether the closing picture is on the stage. @param {Screen} screen */
const isClosing = ({ request }) => request?.action === "result";

/** Return whether a screen asks for the candidate's own words. @param {Screen} screen */
const isTurn = ({ kind }) => kind === "ask" || kind === "follow-up";

/** Return the sentence that a screen plays, or the heading above it. @param {Screen} screen @param {"sentence" | "point"} part @returns {HTMLElement | null} */
const linkTo = ({ kind, id }, part = "sentence") =>
  kind === "sentence" ? document.querySelector(`.sentences [data-${part}="${CSS.escape(id)}"]`) : null;

const tables = () => [...document.querySelectorAll("[data-table-of]")];

/** Return the table that stands in the picture's place on a screen, if any. @param {Screen} screen */
function tableOf(screen) {
  const id = isClosing(screen) ? "answer.sketch" : screen.kind === "sentence" && screen.id;
  return tables().find((each) => each.getAttribute("data-table-of") === id);
}

/** @param {Screen} screen */
function showTable(screen) {
  const own = tableOf(screen);
  for (const each of tables()) each.toggleAttribute("hidden", each !== own);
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

/** Group the screens by their stage. @param {Screen[]} screens */
function stagesOf(screens) {
  const names = [...new Set(screens.map(({ stage }) => stage))];
  return names.map((name) => ({ id: name, name, screens: screens.filter(({ stage }) => stage === name) }));
}
