// @ts-check
/**
 * The lesson panel beside the cluster. The server tracks progress and checks every answer; this panel
 * displays the result and turns clicks into requests. All steps are in the page from the start.
 */
import { address } from "../core/connection.js";
import { byId, isConfirmed, make, setText } from "../core/dom.js";
import { Controls } from "../panels/controls.js";
import { Limits } from "./controls.js";
import { drawItems } from "./items.js";
import { followFilms, setPlain } from "./plain-mode.js";
import { markAll, offerPointing, words } from "./marks.js";
import { NEWER_VERSION, fromNewerVersion, learn, keyOf, stepRecord, update } from "./progress.js";
import { Question, told, tongue } from "./questions.js";
import { offerSkip } from "./skip.js";

/** The script of each kind of block that has one. @type {Record<string, () => Promise<{ start(root: HTMLElement, lesson: string, page: Page): void }>>} */
const BLOCK_SCRIPTS = { track: () => import("./track.js") };

const button = (/** @type {string} */ id) => /** @type {HTMLButtonElement} */ (document.getElementById(id));
const isConnected = () => document.body.dataset.connection === "open";
/** Embedded lessons must not navigate away. */
const isFramed = document.body.dataset.framed !== undefined;
const isInterview = document.body.dataset.interview !== undefined;
/** The note below an experiment, by its state. @type {Record<string, string>} */
const RUN_NOTES = {
  locked: "Answer the question first.",
  later: "Run the experiment above first.",
  playing: "Watch the cluster.",
  done: "Done. Run it again?",
};
/** Actions that start playback. */
const PLAYED = ["run", "show", "refute", "sentence"];
/** Actions that open a step. Time runs from then on, unless the step stands still. */
const ENTERED = ["again", "open", "next", "restore"];

export class LessonPanel {
  /** @type {LessonState | null} */
  #drawn = null;
  #isAsked = false;
  /** Set if this page asked for the next step, so that the focus moves with it. */
  #follows = false;
  /** @type {Map<string, Question>} */
  #questions = new Map();
  #step = "";
  /** The room's step while the one in the address is being opened. It must not flash up. @type {string | undefined} */
  #leftStep;
  #isPlain = document.body.hasAttribute("data-plain");

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.controls = new Controls(page);
    this.limits = new Limits(page, this.controls);
    this.root = byId("lesson");
    this.id = this.root.dataset.lesson ?? "";
    this.rev = this.root.dataset.rev ?? "1";
    this.language = this.root.dataset.language || undefined;
    this.steps = /** @type {HTMLElement[]} */ ([...this.root.querySelectorAll(".step")]);
    for (const root of this.root.querySelectorAll("[data-question]")) {
      const question = new Question(
        /** @type {HTMLElement} */ (root),
        (request) => this.act(request),
        async (replay) => (await this.#theProof()).replay(replay),
      );
      this.#questions.set(question.id, question);
    }
    markAll(this.root);
    offerPointing(page, this.root);
    setPlain(this.#isPlain);
    if (this.#isPlain) followFilms(page);
    if (this.#isPlain) offerSkip(page);
    this.#listen();
    this.#addWays();
  }

  /** Load the features that only some visits need. */
  #addWays() {
    if (isFramed) void import("./framed.js").then((module) => module.tellParent(this.id));
    if (this.root.dataset.kind === "challenge")
      void import("./challenge.js").then((module) => new module.Challenge(this.page, this.root));
    else void import("./panes.js").then((module) => module.offerPanes());
    for (const block of /** @type {NodeListOf<HTMLElement>} */ (this.root.querySelectorAll("[data-script]")))
      void BLOCK_SCRIPTS[block.dataset.script ?? ""]().then((module) =>
        module.start(block, this.id, this.page),
      );
  }

  #listen() {
    button("go-back").addEventListener("click", () => void this.back());
    let isLeaving = false;
    button("go-on").addEventListener("click", async () => {
      if (isLeaving) return; // A second press on a slow connection would skip a step.
      isLeaving = true;
      await this.next().finally(() => (isLeaving = false));
    });
    button("show-me").addEventListener("click", () => void this.act({ action: "show" }));
    button("restore").addEventListener("click", () => void this.act({ action: "restore" }));
    button("explore").addEventListener("click", () => void this.act({ action: "explore" }));
    document.getElementById("again")?.addEventListener("click", () => void this.beginAgain(button("again")));
    button("back-home").addEventListener("click", () => void this.goHome());
    // The verdict is written anew once its replay is over.
    document.addEventListener("lesson:replayed", () => {
      if (this.#drawn !== null) void this.#drawProof(this.current.element, this.#drawn);
    });
    for (const link of this.root.querySelectorAll("[data-to]")) {
      link.addEventListener("click", (event) => {
        event.preventDefault();
        void this.open(link.getAttribute("data-to") ?? "");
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
    if (page.store.viewUs !== null) page.seek(null);
    const stands = ENTERED.includes(request.action) && this.#isStill(request);
    if (!page.report(await page.connection.lesson(stands ? { ...request, still: true } : request)))
      return false;
    const isPlayed = PLAYED.includes(request.action);
    if (isPlayed) document.dispatchEvent(new CustomEvent("lesson:watch"));
    return true;
  }

  /** Return whether time stands still in the step that a request opens. @param {LessonRequest} request */
  #isStill({ action, step }) {
    const place = action === "again" ? 0 : Math.max(0, this.#place) + (action === "next" ? 1 : 0);
    const named = this.steps.find((each) => each.dataset.step === step);
    const still = isInterview ? ":not(:has([data-task]))" : ":has(.poster)";
    return (named ?? this.steps[place]).matches(`[data-still], ${still}`);
  }

  /** @param {string} step */
  async open(step) {
    if (step === this.#step && this.page.store.lesson?.id === this.id) return;
    this.#follows = true;
    await this.act({ action: "open", lesson: this.id, step, language: this.language });
  }

  async next() {
    if (this.#place + 1 < this.steps.length) {
      this.#follows = true;
      await this.act({ action: "next" });
      return;
    }
    if (isFramed) return;
    const { next, folder } = this.root.dataset;
    location.assign(
      address(
        next
          ? `${folder}/${next}${addressOf("")}`
          : `${folder}${this.language ? `?language=${this.language}` : ""}`,
      ),
    );
  }

  /** Clear this lesson's answers and go back to the first step. The button asks for confirmation first. @param {HTMLElement} press */
  async beginAgain(press) {
    if (!isConfirmed(press, "Clear all answers?")) return;
    if (!(await this.act({ action: "again" }))) return;
    this.forgetAnswers();
    // The page's previous state doesn't apply to a lesson that starts over.
    location.assign(addressOf("") || location.pathname);
  }

  async back() {
    const before = this.steps[this.#place - 1];
    if (before) await this.open(before.dataset.step ?? "");
  }

  /** Put the step's own run back on the stage. */
  async goHome() {
    if (this.page.store.lesson?.id === this.id) await this.act({ action: "restore" });
    else
      await this.act({
        action: "open",
        lesson: this.id,
        step: this.#step || this.root.dataset.step || undefined,
        language: this.language,
      });
  }

  /** @returns {number} */
  get #place() {
    return this.steps.findIndex((step) => step.dataset.step === this.#step);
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

  /** The step that is shown: its position, from 0, and its element. */
  get current() {
    return { place: this.#place, element: this.steps[this.#place] ?? this.steps[0] };
  }

  // --- for an interview question to override -------------------------------------------------------

  /** Return the steps that count as done. @param {LessonState} lesson */
  doneSteps({ done }) {
    return done;
  }

  /** Draw whatever else the page has. @param {LessonState} _lesson */
  drawMore(_lesson) {}

  /** Forget the answers that only this page knows. */
  forgetAnswers() {}

  // --- showing ------------------------------------------------------------------------------------

  change() {
    this.controls.change();
    const { store } = this.page;
    if (store.newest === null) return;
    this.#proof?.change();
    const lesson = store.lesson?.id === this.id ? store.lesson : null;
    if (!this.#isAsked && isConnected()) this.#arrive(lesson);
    if (lesson === null) return this.#drawAbsence();
    if (lesson === this.#drawn || lesson.step === this.#leftStep) return;
    if (isOutdated(lesson, this.root)) return;
    this.#show(lesson);
  }

  /** Draw again, after a change that the server knows nothing of. */
  redraw() {
    if (this.#drawn !== null) this.#show(this.#drawn);
  }

  /** @param {LessonState} state */
  #show(state) {
    const before = this.#drawn;
    this.#drawn = state;
    const lesson = { ...state, done: this.doneSteps(state) };
    Object.assign(tongue, { language: lesson.language ?? "", english: lesson.english });
    this.#draw(lesson, before);
    remember(this.id, this.rev, lesson, before, this.#questions);
    document.dispatchEvent(new CustomEvent("lesson:changed", { detail: lesson }));
  }

  /** @param {LessonState | null} lesson */
  #arrive(lesson) {
    this.#isAsked = true;
    if (fromNewerVersion()) this.page.say(NEWER_VERSION);
    const step = this.root.dataset.step || undefined;
    const isSpoken = (lesson?.language ?? undefined) === this.language;
    const isThere = lesson !== null && isSpoken && (step === undefined || step === lesson.step);
    if (isThere) return;
    if (step !== undefined && step !== lesson?.step) this.#leftStep = lesson?.step;
    void this.act({ action: "open", lesson: this.id, step, language: this.language }).then((isOpen) => {
      this.#leftStep = undefined;
      if (isOpen) return;
      // The request may have been lost with the connection, so it's sent again once that's back.
      if (isConnected()) this.#sayAbsent();
      else this.#isAsked = false;
    });
  }

  /** Show that the room is running something else: another tab took it over, or a new run was started. */
  #drawAbsence() {
    if (this.#drawn !== null) this.#sayAbsent();
  }

  #sayAbsent() {
    byId("away").toggleAttribute("data-absent", true);
    byId("away").hidden = false;
    byId("away-says").textContent = "The cluster is running something else now.";
  }

  /** @param {LessonState} lesson @param {LessonState | null} before */
  #draw(lesson, before) {
    if (lesson.step !== this.#step) this.#showStep(lesson.step);
    this.#drawBar(lesson);
    this.#drawPlace(lesson);
    this.limits.apply(lesson);
    const { element } = this.current;
    /** @type {HTMLElement | null} */
    let fresh = null;
    const waiting = [...element.querySelectorAll(".question.observe[hidden]")];
    for (const [id, question] of this.#questions) {
      const state = lesson.questions[id];
      if (!state || !question.draw(state, lesson)) continue;
      fresh ??=
        [question.outcome, question.echo].find((shown) => shown !== null && element.contains(shown)) ?? null;
    }
    drawTask(element, lesson);
    this.#drawRuns(lesson);
    drawItems(lesson);
    this.#drawExplains(element, lesson);
    this.#drawPlayed(lesson);
    this.#drawFoot(lesson);
    this.drawMore(lesson);
    void this.#drawProof(element, lesson);
    // A question that appears after a run may be below the fold, where *Skip* seems to be the only way on.
    const news = fresh ?? waiting.find((each) => !each.hasAttribute("hidden"));
    if (before !== null) news?.scrollIntoView({ block: "nearest" });
    if (before !== null && before.playing !== null && lesson.playing === null)
      document.dispatchEvent(new CustomEvent("lesson:played", { detail: fresh }));
  }

  /** Ties the words to the diagram; loaded for the first verdict that has a place there. @type {import("./proof.js").Proof | null} */
  #proof = null;

  async #theProof() {
    const { Proof } = await import("./proof.js");
    return (this.#proof ??= new Proof(this.page));
  }

  /** Point from the newest verdict to the place that proves it. @param {HTMLElement} step @param {LessonState} lesson */
  async #drawProof(step, { questions, playing }) {
    const [proved] = [...this.#questions.values()].flatMap(({ id, outcome, echo }) => {
      const from = [outcome, echo].find((shown) => shown && !shown.hidden && step.contains(shown));
      const { proof, result } = questions[id];
      return from && proof !== null && result !== null && playing === null ? [{ from, proof }] : [];
    });
    if (proved === undefined && this.#proof === null) return;
    const from = proved?.from.querySelector(".truth") ?? null;
    (await this.#theProof()).point(from, proved?.proof ?? null);
  }

  /** Show explanations once their questions are answered. If one was skipped in an earlier step, link to it. @param {HTMLElement} element @param {LessonState} lesson */
  #drawExplains(element, { explains, questions }) {
    for (const each of element.querySelectorAll("[data-explain]")) {
      const explain = /** @type {HTMLElement} */ (each);
      const wasHidden = explain.hidden;
      explain.hidden = !explains[Number(explain.dataset.explain)];
      if (this.#isPlain && wasHidden) explain.scrollIntoView({ block: "nearest" });
      const open = (explain.dataset.after ?? "").split(" ").filter((id) => questions[id]?.result === null);
      const earlier = open
        .map((id) => this.#questions.get(id))
        .find((question) => question && !element.contains(question.root));
      const waiting = /** @type {HTMLElement} */ (explain.nextElementSibling);
      waiting.hidden =
        !explain.hidden ||
        earlier === undefined ||
        open.some((id) => element.contains(this.#questions.get(id)?.root ?? null));
      const link = /** @type {HTMLButtonElement} */ (waiting.querySelector("button"));
      setText(link, earlier?.root.querySelector(".ask")?.textContent ?? "");
      link.onclick = () => void this.open(earlier?.root.closest(".step")?.getAttribute("data-step") ?? "");
    }
  }

  /** @param {string} id */
  #showStep(id) {
    const isFirst = this.#step === "";
    this.#step = id;
    for (const step of this.steps) step.hidden = step.dataset.step !== id;
    byId("lesson-body").scrollTop = 0;
    scrollTo(0, 0); // On a phone, it's the page that scrolls.
    history.replaceState(null, "", addressOf(id));
    document.dispatchEvent(new CustomEvent("lesson:step"));
    if (!isFirst && this.#follows) byId(`title-${id}`).focus({ preventScroll: true });
    this.#follows = false;
    update((progress) => {
      const record = stepRecord(progress, keyOf(this.id, id, this.rev));
      record.seen += 1;
      record.at = Date.now();
    });
    if (isInterview) return; // There, the focus changes with each sentence.
    const focus = this.current.element.querySelector("[data-focus]");
    void import("./focus.js").then((module) => module.point(focus, this.page.diagram));
  }

  /** @param {LessonState} lesson */
  #drawBar({ done }) {
    for (const link of this.root.querySelectorAll("[data-to]")) {
      const id = link.getAttribute("data-to") ?? "";
      const isDone = done.includes(id);
      link.className = isDone ? "done" : "";
      if (id === this.#step) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
      link.setAttribute("aria-label", `${link.getAttribute("data-name")}${isDone ? ", done" : ""}`);
    }
  }

  /** @param {LessonState} lesson */
  #drawPlace({ place, playing, stopped }) {
    document.body.toggleAttribute("data-film", playing !== null || this.isReplaying);
    // A question's task needs the controls.
    const needsControls =
      isInterview && !place?.startsWith("item:") && this.current.element.matches(":has([data-task])");
    setPlain(this.#isPlain && place !== "explore" && !needsControls);
    const says = placeWords(place, playing, this.current.element, (id) => this.#questions.get(id));
    byId("away").hidden = says === "";
    byId("away").removeAttribute("data-absent");
    byId("away-says").replaceChildren(...words(says));
    byId("stopped").hidden = stopped === null;
    byId("stopped").textContent = stopped === null ? "" : `The experiment stopped: ${stopped}`;
  }

  /** @param {LessonState} lesson */
  #drawRuns({ runs, playing, goal, done }) {
    let isNext = true;
    const task =
      goal !== null && !goal.reached && !done.includes(this.#step)
        ? this.current.element.querySelector("[data-task]")
        : null;
    for (const each of this.current.element.querySelectorAll("[data-experiment]")) {
      const run = each.getAttribute("data-experiment") ?? "";
      const state = runs[run];
      const press = /** @type {HTMLButtonElement} */ (each.querySelector("button"));
      turnOff(press, state === "locked" || state === "later" || playing !== null);
      // Highlight only one button at a time. Experiments below an unsolved task come later.
      const isAfterwards =
        task !== null && (task.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
      press.classList.toggle("primary", isNext && state !== "done" && !isAfterwards);
      isNext &&= state === "done";
      const note = /** @type {HTMLElement} */ (each.querySelector(".hint"));
      note.textContent =
        RUN_NOTES[state] ?? (isAfterwards ? "Try it yourself first. This is for afterwards." : "");
    }
  }

  /** Show the script's lines below the item that is playing. @param {LessonState} lesson */
  #drawPlayed({ playing }) {
    const list = byId("played");
    list.hidden = playing === null || isInterview;
    if (playing === null || isInterview) return;
    const id = CSS.escape(playing.id.split(".")[0]);
    const holder = {
      run: `[data-experiment="${id}"]`,
      show: `[data-task="${id}"]`,
      refute: `[data-question="${id}"]`,
      sentence: `[data-item="${id}"]`,
    }[playing.kind];
    const here = this.current.element;
    const place =
      here.querySelector(holder) ??
      here.querySelector(`[data-echo="${id}"]`) ??
      this.root.querySelector(holder);
    const isNew = list.parentElement !== place;
    if (isNew) place?.append(list);
    // Checks take no time in the run, and only matter to authors.
    const lines = playing.lines.filter(({ text }) => !text.startsWith("expect "));
    const rows = lines.map(({ text, done }, position) => {
      const isNext = !done && (position === 0 || lines[position - 1].done);
      return make(
        "li",
        { className: done ? "done" : isNext ? "next" : "" },
        make("span", {}, done ? "✓" : isNext ? "▸" : "·"),
        make("code", {}, text),
      );
    });
    list.replaceChildren(...rows);
    const next = /** @type {HTMLElement | null} */ (list.querySelector(".next"));
    if (next) list.scrollTop = next.offsetTop - 60;
    if (isNew) list.scrollIntoView({ block: "nearest" });
  }

  /** @param {LessonState} lesson */
  #drawFoot(lesson) {
    const { place, element } = this.current;
    const isLast = place === this.steps.length - 1;
    const isDone = lesson.done.includes(this.#step);
    button("go-back").disabled = place <= 0;
    const hasTask = lesson.goal !== null || element.querySelector("[data-task]") !== null;
    button("show-me").hidden = !hasTask || lesson.challenge?.par === null;
    turnOff(button("show-me"), lesson.playing?.kind === "show");
    const go = button("go-on");
    const words = isLast
      ? this.root.dataset.next
        ? `Next ${{ lesson: "lesson", interview: "question", challenge: "challenge", outage: "outage" }[lesson.kind]} →`
        : "Finish"
      : "Next →";
    go.hidden = isFramed && isLast;
    go.textContent = isDone || isLast ? words : "Skip →";
    go.classList.toggle("primary", isDone);
    const isAgain =
      lesson.challenge !== null && lesson.challenge.par !== null && lesson.goal?.reached !== true;
    const isOver =
      isLast && !isAgain && this.steps.every((step) => lesson.done.includes(step.dataset.step ?? ""));
    // An outage ends with its report, which is read from the top.
    if (isOver && !["challenge", "outage"].includes(lesson.kind) && byId("finish").hidden)
      requestAnimationFrame(() => byId("finish").scrollIntoView({ block: "nearest" }));
    byId("finish").hidden = !isOver;
    button("explore").hidden = lesson.place === "explore";
    button("explore").disabled = lesson.playing !== null;
    const again = document.getElementById("again");
    if (again) again.hidden = this.isNew;
  }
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
  try {
    if (sessionStorage.getItem("reloaded-for") === revision) return false;
    sessionStorage.setItem("reloaded-for", revision);
  } catch {
    return false; // In another site's frame, storage may be blocked.
  }
  location.reload();
  return true;
}

/** Describe the cluster if it isn't showing the step's own scene; otherwise, return an empty string. @param {string | null} place @param {LessonPlaying | null} playing @param {HTMLElement} step @param {(id: string) => Question | undefined} question */
function placeWords(place, playing, step, question) {
  if (place === "explore") return "You’re exploring: everything is allowed, and nothing is scored.";
  if (place?.startsWith("show:")) {
    const [id, option] = place.slice(5).split(".");
    const text =
      question(id)
        ?.options.find((each) => each.dataset.option === option)
        ?.querySelector(".text")?.textContent ?? "";
    return playing === null ? `Here’s why it isn’t “${text}”.` : `Watch why it isn’t “${text}”.`;
  }
  if (place?.startsWith("run:") && playing === null && step.querySelector("[data-task]"))
    return "This is the experiment’s cluster.";
  return "";
}

/** @param {HTMLElement} step @param {LessonState} lesson */
function drawTask(step, { goal, nudge, hints, hints_left: left, playing, place, done, challenge, step: id }) {
  const task = step.querySelector("[data-task]");
  if (task === null) return;
  // A challenge starts over each time, so earlier successes don't count.
  const isDone = (challenge === null && done.includes(id)) || goal?.reached === true;
  setText(
    task.querySelector(".tally"),
    goal === null
      ? isDone
        ? "done"
        : ""
      : isDone
        ? `${goal.of} of ${goal.of} done`
        : `${goal.held} of ${goal.of} done`,
  );
  for (const row of task.querySelectorAll("[data-clause]")) {
    const clause = goal?.clauses.find((each) => each.id === row.getAttribute("data-clause"));
    const isHeld = isDone || clause?.held === true;
    // Until the rest is done, an unbroken condition is only met "so far".
    const isKept = isHeld && clause?.keeps === true && !isDone && goal?.reached !== true;
    row.className = isKept ? "kept" : isHeld ? "held" : clause?.broken ? "broken" : "";
    setText(row.querySelector(".tick"), isHeld && !isKept ? "✓" : clause?.broken ? "✗" : "");
    setText(
      row.querySelector(".state"),
      isKept
        ? "so far"
        : isHeld
          ? "done"
          : clause?.broken
            ? "no longer possible: restore the scene"
            : "not yet",
    );
  }
  const note = /** @type {HTMLElement} */ (task.querySelector(".task-note"));
  const isBroken = !isDone && goal?.clauses.some((each) => each.broken);
  const says =
    isDone && (challenge ?? goal)?.shown
      ? "That was our solution. Restore the scene to try it yourself."
      : goal?.late && !isDone
        ? "Time’s up. Restore the scene to try again."
        : isBroken
          ? "You can’t reach the goal from here any more. Restore the scene to try again."
          : place !== null && goal === null && playing === null && !isDone
            ? "Go back to the lesson to have your solution checked."
            : "";
  note.hidden = says === "";
  setText(note, says);
  const box = /** @type {HTMLElement} */ (task.querySelector(".nudge"));
  box.hidden = nudge === null || isDone;
  if (box.dataset.says !== (nudge?.says ?? "")) {
    box.dataset.says = nudge?.says ?? "";
    told(box, nudge?.says ?? "");
  }
  const list = /** @type {HTMLElement} */ (task.querySelector(".hints"));
  while (list.childElementCount < hints.length) list.append(told(make("li"), hints[list.childElementCount]));
  while (list.childElementCount > hints.length) list.lastElementChild?.remove();
  const more = /** @type {HTMLElement} */ (task.querySelector(".take-hint"));
  more.hidden = left === 0 || isDone;
  setText(more, `${hints.length === 0 ? "Hint" : "Another hint"} (${left} left)`);
}

/** Mark a button as unavailable. It keeps the focus, and pressing it still explains why. @param {HTMLButtonElement} press @param {boolean} isOff */
function turnOff(press, isOff) {
  press.setAttribute("aria-disabled", String(isOff));
}

let remembered = "";

/** Save new results to this browser's progress. @param {string} id @param {string} rev @param {LessonState} lesson @param {LessonState | null} before @param {Map<string, Question>} questions */
function remember(id, rev, lesson, before, questions) {
  const news = JSON.stringify([lesson.done, lesson.step, lesson.hints.length, lesson.questions]);
  if (news === remembered) return;
  remembered = news;
  const nowMs = Date.now();
  update((progress) => {
    for (const step of lesson.done) {
      const record = stepRecord(progress, keyOf(id, step, rev));
      if (!record.done) Object.assign(record, { done: true, at: nowMs });
    }
    const here = stepRecord(progress, keyOf(id, lesson.step, rev));
    here.hints = Math.max(here.hints, lesson.hints.length);
    for (const [name, question] of questions) {
      const state = lesson.questions[name];
      if (!state || state.answer === null) continue;
      const key = keyOf(id, question.root.closest(".step")?.getAttribute("data-step") ?? lesson.step, rev);
      const record = stepRecord(progress, key);
      if (question.block === "predict") record.prediction ??= JSON.stringify(state.answer);
      const isOther = JSON.stringify(state) !== JSON.stringify(before?.questions[name]);
      if (before !== null && isOther && state.result?.right === false) record.tries += 1;
      if (question.block === "quiz" && state.result?.right) {
        const whys = Object.entries(state.result.options).map(([option, { why }]) => [option, why ?? ""]);
        learn(progress, `${key}#${name}`, state.result.correct[0], Object.fromEntries(whys), nowMs);
      }
    }
  });
}
