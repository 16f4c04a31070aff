/**
 * The lesson panel beside the cluster. The server tracks progress and checks every answer; this panel
 * displays the result and turns clicks into requests. All steps are in the page from the start.
 */
import { confirmed } from "../core/choice.js";
import { address } from "../core/connection.js";
import { byId, setOpening } from "../core/dom.js";
import { keptInTab } from "../core/kept.js";
import { Controls } from "../panels/controls/controls.js";
import { Challenge } from "./challenge.js";
import { Limits } from "./controls.js";
import { forgetSliders, startDrag } from "./drag.js";
import { EarlierVisits } from "./earlier-visits.js";
import { drawExperiments, drawPlayed } from "./experiments.js";
import { drawExplains } from "./explains.js";
import { paintForPrint } from "../links/embed.js";
import { offerReplay, offerSkip } from "./film.js";
import { lookOf, point, uncover } from "./focus.js";
import { tellParent } from "./framed.js";
import { drawItems } from "./items.js";
import { placeMainAction } from "./main-action.js";
import { offerPanes } from "./panes.js";
import { followFilms, setPlain } from "./plain-mode.js";
import { markAll, offerPointing } from "../core/word-marks.js";
import { mayLeave, wouldReplaceWork } from "./own-run.js";
import { forgetOwnWords } from "./own-words.js";
import { choosePicture } from "./picture-choice.js";
import { followPath } from "./path.js";
import { NEWER_VERSION, NOT_SAVED, fromNewerVersion } from "../learner/progress.js";
import { Proof } from "./proof.js";
import { Question, locale } from "./questions.js";
import { startReflect } from "./reflect.js";
import { remember, rememberVisit } from "./remember.js";
import { reveal } from "./reveal.js";
import { drawAbsence, drawBar, drawFoot, drawNotices } from "./surroundings.js";
import { drawTask } from "./task.js";
import { drawTools, offerTools } from "./tools.js";
import { startTrack } from "./track.js";
import { showUnread } from "./unread.js";

/** A step's plan, with its position from 0 and its element. @typedef {PlannedStep & { place: number, element: HTMLElement }} ShownStep */

/** The script of each kind of block that has one. @type {Record<string, (root: HTMLElement, lesson: string, page: Page) => void>} */
const BLOCK_SCRIPTS = {
  drag: startDrag,
  reflect: startReflect,
  track: startTrack,
};

const isConnected = () => document.body.dataset.connection === "open";
/** Embedded lessons must not navigate away. */
const isFramed = document.body.dataset.framed !== undefined;
const isInterview = document.body.dataset.interview !== undefined;
/** Actions that start playback. */
const PLAYED = ["run", "show", "refute", "sentence"];

export class LessonPanel {
  /** @type {LessonState | null} */
  #drawn = null;
  #isAsked = false;
  #endArrival = () => {};
  /** Resolves once the first step is shown or refused. That step would replace one that's opened earlier. @type {Promise<void>} */
  arrival = new Promise((resolve) => (this.#endArrival = resolve));
  /** The learner's consent to replacing the room's run. @type {"unknown" | "asking" | "yes"} */
  #consent = isFramed ? "yes" : "unknown";
  /** Set if this page asked for the next step, so that the focus moves with it. */
  #follows = false;
  /** Set from the start of a solution until its step is done or left. */
  #showsSolution = false;
  /** @type {Map<string, Question>} */
  questions = new Map();
  #step = "";
  /** The button that the next request comes from. @type {Element | null} */
  #pressed = null;
  /** The room's step while the one in the address is being opened. It must not flash up. @type {string | undefined} */
  #leftStep;
  /** The step that the browser's Back or Forward has asked for, until it's shown. @type {string | undefined} */
  #returnsTo;
  isPlain = document.body.hasAttribute("data-plain");
  /** False for a panel that keeps its own kind of progress. */
  remembersSteps = true;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.controls = new Controls(page);
    this.limits = new Limits(page, this.controls);
    this.root = byId("lesson");
    this.id = this.root.dataset.lesson ?? "";
    this.rev = this.root.dataset.rev ?? "1";
    this.language = this.root.dataset.language || undefined;
    /** @type {PagePlan} */
    this.plan = JSON.parse(this.root.dataset.plan ?? "");
    this.steps = /** @type {HTMLElement[]} */ ([...this.root.querySelectorAll(".step")]);
    /** The steps that it takes to finish. *Next* and *Previous* pass over the others. */
    this.required = this.plan.steps.filter((_, place) => !this.steps[place].hasAttribute("data-optional"));
    this.earlier = new EarlierVisits(this);
    for (const root of this.root.querySelectorAll("[data-question]")) {
      const question = new Question(
        /** @type {HTMLElement} */ (root),
        (request) => this.act(request),
        (replay) => this.#theProof().replay(replay),
      );
      this.questions.set(question.id, question);
    }
    if (!isFramed) followPath(this.root);
    markAll(this.root);
    offerPointing(page, this.root);
    setPlain(page, this.isPlain);
    if (this.isPlain) followFilms(page);
    if (this.isPlain) offerSkip(page);
    if (this.isPlain && !isInterview) offerReplay(page, this.#theProof());
    placeMainAction();
    offerTools();
    this.#listen();
    this.#startOptionalParts();
  }

  #startOptionalParts() {
    if (isFramed) tellParent(this.id);
    if (isFramed) paintForPrint(this.page.stage);
    if (this.root.dataset.kind === "challenge") new Challenge(this.page, this.root);
    else offerPanes();
    for (const block of /** @type {NodeListOf<HTMLElement>} */ (this.root.querySelectorAll("[data-script]")))
      BLOCK_SCRIPTS[block.dataset.script ?? ""](block, this.id, this.page);
  }

  #listen() {
    // Safari doesn't focus a button that's clicked, so the focus can't say which one is waiting.
    const notePress = (/** @type {Event} */ { target }) =>
      (this.#pressed = /** @type {Element} */ (target).closest("button"));
    this.root.addEventListener("click", notePress, { capture: true });
    byId("go-back").addEventListener("click", () => void this.back());
    /** The addresses of the screens whose press the server hasn't answered yet. @type {Set<string>} */
    const leaving = new Set();
    let hasExplained = false;
    byId("go-on").addEventListener("click", async ({ detail: clicks }) => {
      if (hasExplained && clicks === 2) return; // A double click would skip what it has just shown.
      const screen = location.search;
      if (leaving.has(screen)) return; // A second press on a slow connection would skip a step.
      if (this.isReplaying) this.page.seek(null);
      hasExplained = showUnread();
      if (hasExplained) return;
      leaving.add(screen);
      await this.next().finally(() => leaving.delete(screen));
    });
    byId("show-me").addEventListener("click", () => void this.act({ action: "show" }));
    byId("restore").addEventListener("click", () => void this.act({ action: "restore" }));
    byId("explore").addEventListener("click", () => void this.act({ action: "explore" }));
    document.getElementById("again")?.addEventListener("click", () => void this.beginAgain());
    byId("back-home").addEventListener("click", () => void this.goHome());
    document.addEventListener("lesson:explained", () => this.redraw());
    addEventListener("popstate", () => void this.followAddress());
    // The room has moved on while the browser kept this page for its Back button.
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
    for (const link of this.root.querySelectorAll("[data-to], [data-opens]")) {
      link.addEventListener("click", (event) => {
        event.preventDefault();
        void this.open(link.getAttribute("data-to") ?? link.getAttribute("data-opens") ?? "");
      });
    }
    for (const each of this.root.querySelectorAll("[data-experiment], [data-item]")) {
      const run = each.getAttribute("data-experiment");
      const item = each.getAttribute("data-item");
      const play = () => void this.act(run === null ? { action: "sentence", item } : { action: "run", run });
      each.querySelector("button")?.addEventListener("click", play);
    }
    for (const each of this.root.querySelectorAll(".take-hint"))
      each.addEventListener("click", () => void this.act({ action: "hint" }));
  }

  // --- what the learner does ----------------------------------------------------------------------

  /** Send a request, and show any refusal. @param {LessonRequest} request */
  async act(request) {
    const { page } = this;
    // A homework holds an answer back while there's no connection.
    const detail = { request, retry: () => void this.act(request) };
    if (!document.dispatchEvent(new CustomEvent("lesson:request", { detail, cancelable: true })))
      return false;
    if (page.store.viewUs !== null) page.seek(null);
    const place = Math.max(0, this.#place);
    const entered = { again: 0, restore: place, next: place + 1 }[String(request.action)] ?? -1;
    const still = request.still ?? this.plan.steps[entered]?.open.still;
    const pressed = this.#pressed;
    this.#pressed = null;
    pressed?.setAttribute("aria-busy", "true");
    const answer = await page.connection.lesson({ ...request, still });
    pressed?.removeAttribute("aria-busy");
    if (!page.report(answer)) return false;
    if (PLAYED.includes(request.action)) document.dispatchEvent(new CustomEvent("lesson:watch"));
    return true;
  }

  /** @param {string | undefined} step */
  planOf(step) {
    return this.plan.steps.find(({ id }) => id === step);
  }

  /** Return the request that opens a step: by default, the one that the address names. @param {string} [step] */
  #opening(step) {
    return (this.planOf(step || this.root.dataset.step) ?? this.plan).open;
  }

  /** @param {string} step */
  async open(step) {
    await this.arrival;
    if (step === this.#step && this.page.store.lesson?.id === this.id) return;
    [this.#follows, this.#returnsTo] = [true, undefined];
    await this.act(this.#opening(step));
  }

  /** Open the step that the browser's Back or Forward has put into the address. */
  async followAddress() {
    const step = new URLSearchParams(location.search).get("step") ?? "";
    if (!this.planOf(step) || step === (this.#returnsTo ?? this.#step)) return;
    [this.#follows, this.#returnsTo] = [true, step];
    if (!(await this.act(this.#opening(step)))) [this.#follows, this.#returnsTo] = [false, undefined];
  }

  /** True until the step that Back or Forward has asked for is shown. The address is then ahead of the page. */
  get isReturning() {
    return this.#returnsTo !== undefined && this.#returnsTo !== this.#step;
  }

  /**
   * Put the page's place into the address. A learner's own move gets an entry in the history, so that Back undoes
   * it. That isn't so in a frame, whose entries would keep Back from leaving the page around it.
   * @param {string} query @param {boolean} isMove
   */
  showAddress(query, isMove) {
    if (query === location.search || this.isReturning) return;
    history[isMove && !isFramed ? "pushState" : "replaceState"](null, "", query);
  }

  async next() {
    const coming = this.required.find((step) => this.plan.steps.indexOf(step) > this.#place);
    if (coming) {
      if (coming !== this.plan.steps[this.#place + 1]) return this.open(coming.id);
      [this.#follows, this.#returnsTo] = [true, undefined];
      await this.act({ action: "next" });
      return;
    }
    this.leave();
  }

  /** Go to whatever follows this lesson. */
  leave() {
    if (isFramed) return;
    const { next, folder, onward } = this.root.dataset;
    location.assign(onward ?? address(`${folder}${next ? `/${next}` : ""}${addressOf("")}`));
  }

  /** Clear this lesson's answers and go back to the first step. */
  async beginAgain() {
    const says = "This clears your answers here, and what you wrote in your own words. Your ticks stay.";
    if (!(await confirmed("Start over?", says, "Clear my answers"))) return;
    if (!(await this.act({ action: "again" }))) return;
    this.forgetAnswers();
    // The page's previous state doesn't apply to a lesson that starts over.
    location.replace(addressOf("") || location.pathname);
  }

  async back() {
    if (this.#place > 0) await this.open(this.#requiredAt(this.#place - 1));
  }

  /** Return the id of the required step at a position, or else of the last one before it. @param {number} place */
  #requiredAt(place) {
    return this.required.findLast((step) => this.plan.steps.indexOf(step) <= place)?.id ?? "";
  }

  /** Put the step's own run back on the stage. */
  async goHome() {
    const isHere = this.page.store.lesson?.id === this.id;
    await this.act(isHere ? { action: "restore" } : this.#opening(this.#step));
  }

  /** @returns {number} */
  get #place() {
    return this.plan.steps.findIndex(({ id }) => id === this.#step);
  }

  /** True if the learner hasn't answered or completed anything yet. */
  get isNew() {
    const lesson = this.#drawn;
    return (
      lesson === null ||
      (this.doneSteps(lesson).length === 0 &&
        Object.values(lesson.questions).every(({ answer }) => answer === null))
    );
  }

  /** True while a part of the run is shown again. */
  get isReplaying() {
    return this.#proof?.isReplaying === true;
  }

  /** @returns {ShownStep} */
  get current() {
    const place = Math.max(0, this.#place);
    return { ...this.plan.steps[place], place, element: this.steps[place] };
  }

  // --- for an interview question to override -------------------------------------------------------

  /** Return the steps that count as done. @param {LessonState} lesson */
  doneSteps({ done }) {
    return done;
  }

  /** Draw whatever else the page has. @param {LessonState} _lesson */
  drawMore(_lesson) {}

  /** Forget the answers that only this page knows. */
  forgetAnswers() {
    forgetOwnWords(this.id);
    forgetSliders(this.id);
  }

  // --- showing ------------------------------------------------------------------------------------

  change() {
    this.controls.change();
    const { store } = this.page;
    if (store.newest === null) return;
    if (this.#consent === "unknown" && isConnected()) void this.#getConsent();
    if (this.#consent === "asking") return setOpening(true);
    this.#proof?.change();
    const lesson = store.lesson?.id === this.id ? store.lesson : null;
    if (!this.#isAsked && isConnected()) this.#arrive(lesson);
    if (lesson === null && this.#drawn !== null) drawAbsence();
    const isElsewhere = lesson === null || lesson.step === this.#leftStep;
    setOpening(isElsewhere && this.#drawn === null);
    if (isElsewhere || lesson === this.#drawn) return;
    if (isOutdated(lesson, this.root)) return;
    this.#show(lesson);
  }

  async #getConsent() {
    const [{ store }, wanted] = [this.page, this.root.dataset];
    this.#consent = wouldReplaceWork(store, wanted) ? "asking" : "yes";
    if (this.#consent === "yes" || store.lesson === null || !(await mayLeave(store.lesson, wanted))) return;
    this.#consent = "yes";
    this.change();
  }

  /** Draw again, after a change that the server knows nothing of. */
  redraw() {
    if (this.#drawn !== null) this.#show(this.#drawn);
  }

  /** @param {LessonState} state */
  #show(state) {
    const before = this.#drawn;
    const isOpening = state.step !== this.#step;
    this.#drawn = state;
    this.#endArrival();
    const lesson = { ...state, done: this.doneSteps(state) };
    Object.assign(locale, { language: lesson.language ?? "", english: lesson.english });
    const ticked = {
      ...lesson,
      done: lesson.done.filter((step) => !this.#holdsAnswerBack(step, lesson.step)),
    };
    this.#draw(lesson, before, ticked);
    if (this.remembersSteps) remember(this.id, this.rev, ticked, before, this.questions);
    document.dispatchEvent(new CustomEvent("lesson:changed", { detail: ticked }));
    choosePicture(this.page, this.current.element, lesson);
    if (!isOpening || isInterview) return; // In an interview, the focus changes with each sentence.
    // In a step that's already done, each block has just asked to be in view. Only its verdict may scroll it.
    requestAnimationFrame(scrollToTop);
    this.#pointAtFocus();
  }

  /**
   * Return whether a step's run is over but our explanation hasn't been shown, so that it gets no tick yet. A course
   * doesn't keep what was shown, so there only the open step waits.
   * @param {string} step @param {string} open
   */
  #holdsAnswerBack(step, open) {
    const isHeld = this.root.querySelector(`.step[data-step="${step}"] .reflect[data-asking]`) !== null;
    return isHeld && (step === open || !globalThis.site?.isCourse);
  }

  /** @param {LessonState | null} lesson */
  #arrive(lesson) {
    this.#isAsked = true;
    if (fromNewerVersion()) this.page.say(NEWER_VERSION);
    // A room that's still in this lesson knows the learner's step best, such as after *Start over*.
    const request = this.#opening(
      this.root.dataset.step || (lesson === null ? this.earlier.step : undefined),
    );
    const isOtherStep = request.step !== undefined && request.step !== lesson?.step;
    if (lesson !== null && !isOtherStep && (lesson.language ?? undefined) === this.language) return;
    if (isOtherStep) this.#leftStep = lesson?.step;
    void this.act(request).then((isOpen) => {
      this.#leftStep = undefined;
      if (isOpen) return;
      // The request may have been lost with the connection, so it's sent again once that's back.
      if (isConnected()) {
        drawAbsence();
        this.#endArrival();
      } else this.#isAsked = false;
    });
  }

  /** @param {LessonState} lesson @param {LessonState | null} before @param {LessonState} ticked with only the steps that get a tick */
  #draw(lesson, before, ticked) {
    const isOpening = lesson.step !== this.#step;
    if (isOpening) this.#showStep(lesson.step);
    const { current } = this;
    const { element } = current;
    const ticks = this.earlier.ticks(ticked);
    drawBar(this, this.#requiredAt(current.place), ticks.done);
    if (isOpening) this.earlier.drawNews();
    this.earlier.drawSkipped(ticks);
    document.body.toggleAttribute("data-film", lesson.playing !== null || this.isReplaying);
    // A question's task needs the controls.
    const needsControls = isInterview && current.has_task && !lesson.place?.startsWith("item:");
    setPlain(this.page, this.isPlain && lesson.place !== "explore" && !needsControls);
    document.body.toggleAttribute("data-hands-on", current.has_task && !isInterview);
    drawNotices(this, lesson);
    this.limits.apply(lesson);
    /** @type {HTMLElement | null} */
    let fresh = null;
    const waiting = [...element.querySelectorAll(".question.observe[hidden]")];
    for (const [id, question] of this.questions) {
      const state = lesson.questions[id];
      if (!state || !question.draw(state, lesson)) continue;
      fresh ??=
        [question.outcome, question.echo].find((shown) => shown !== null && element.contains(shown)) ?? null;
    }
    drawExperiments(current, lesson);
    drawItems(lesson);
    drawExplains(this, lesson);
    if (current.has_task) drawTask(element, lesson);
    drawPlayed(element, isInterview ? null : lesson.playing);
    drawFoot(this, lesson, ticks, isOpening);
    this.#focusAfterSolution(lesson, isOpening);
    this.drawMore(lesson);
    drawTools(element, lesson);
    this.#drawProof(element, lesson);
    // A question that appears after a run may be below the fold, where *Skip* seems to be the only way on.
    const news = fresh ?? waiting.find((each) => !each.hasAttribute("hidden"));
    if (!isOpening && news) reveal(news);
    if (before !== null && before.playing !== null && lesson.playing === null)
      document.dispatchEvent(new CustomEvent("lesson:played", { detail: fresh }));
  }

  /**
   * Focus *Next* when a solution has finished its step, unless the learner has moved the focus meanwhile.
   * @param {LessonState} lesson
   * @param {boolean} isOpening
   */
  #focusAfterSolution({ playing, done, step }, isOpening) {
    if (playing !== null || isOpening) this.#showsSolution = playing?.kind === "show";
    if (!this.#showsSolution || playing !== null || !done.includes(step)) return;
    this.#showsSolution = false;
    if (document.querySelector("#play:focus, #show-me:focus")) byId("go-on").focus({ preventScroll: true });
  }

  /** Ties the words to the diagram; created for the first verdict that has a place there. @type {Proof | null} */
  #proof = null;

  #theProof() {
    return (this.#proof ??= new Proof(this.page));
  }

  /** Pick out the place that proves the verdict. @param {HTMLElement} step @param {LessonState} lesson */
  #drawProof(step, { questions, playing }) {
    const [proved] = [...this.questions.values()].flatMap(({ id, outcome, echo }) => {
      const from = [outcome, echo].find((shown) => shown && !shown.hidden && step.contains(shown));
      const { proof, result } = questions[id];
      return from && proof !== null && result !== null && playing === null ? [proof] : [];
    });
    if (proved === undefined && this.#proof === null) return;
    this.#theProof().point(proved ?? null);
  }

  /** @param {string} id */
  #showStep(id) {
    const isFirst = this.#step === "";
    this.#step = id;
    for (const step of this.steps) step.hidden = step.dataset.step !== id;
    delete this.root.dataset.loading;
    scrollToTop();
    this.showAddress(addressOf(id), !isFirst && this.#follows);
    document.getElementById("to-present")?.setAttribute("href", `${addressOf(id)}&present`);
    if (!this.isReturning) this.#returnsTo = undefined;
    document.dispatchEvent(new CustomEvent("lesson:step"));
    if (!isFirst && this.#follows) byId(`title-${id}`).focus({ preventScroll: true });
    this.#follows = this.isReturning;
    const isSaved = !this.remembersSteps || rememberVisit(this.id, this.rev, id);
    if (!isSaved && isFirst && "resumes" in this.root.dataset && !fromNewerVersion())
      this.page.say(NOT_SAVED);
    this.page.stage.set({ topics: this.current.topics });
  }

  #pointAtFocus() {
    const focus = this.current.element.querySelector("[data-focus]");
    point(this.page.stage, lookOf(focus));
    if (this.#drawn?.has_played) uncover();
    requestAnimationFrame(() => this.#revealVerdict());
  }

  /** A finished step opens at its run's end, so the words about that end have to be in view. */
  #revealVerdict() {
    const parts = this.#drawn?.has_played ? ".outcome, .try-says, .explain, .reflect" : ".quiz .outcome";
    this.current.element.querySelectorAll(parts).forEach(reveal);
  }
}

function scrollToTop() {
  byId("lesson-body").scrollTop = 0;
  scrollTo(0, 0); // On a phone, it's the page that scrolls.
}

/** Return the URL of a step. Without a step, return the URL of the lesson's start, keeping the visit's other options. @param {string} step */
function addressOf(step) {
  const asked = new URLSearchParams(location.search);
  asked.set("step", step);
  if (step === "") for (const name of ["step", "at"]) asked.delete(name);
  return asked.size === 0 ? "" : `?${asked}`;
}

/** Return whether the lesson file has changed since this page was rendered. If so, reload the page, but only once. @param {LessonState} lesson @param {HTMLElement} root */
function isOutdated({ revision, language }, root) {
  // Another tab may show the same lesson in another language.
  if (revision === root.dataset.revision || (language ?? "") !== root.dataset.language) return false;
  const tab = keptInTab();
  if (tab.get("reloaded-for") === revision || !tab.set("reloaded-for", revision)) return false;
  location.reload();
  return true;
}
