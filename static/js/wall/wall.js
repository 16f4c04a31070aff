/** The wall of a lecture: it shows the hall's current slide, and sends the speaker's presses. */
import { startAnnouncer } from "../core/announcer.js";
import { byId, make, setText } from "../core/dom.js";
import { joinHall } from "../core/hall.js";
import { keepImages } from "./images.js";
import { JoinSlide } from "./join.js";
import { Picture, prefetch } from "./pictures/picture.js";
import { nameOf } from "./position.js";
import { Presses } from "./presses.js";
import { SlideView } from "./slide.js";
import { invitation } from "./vote.js";

/** How often the server hears how far a run has played, so that a reload resumes it. */
const REPORT_MS = 500;
/** How long *Play* rests at a key moment. It's a multiple of `REPORT_MS`. */
const READ_MS = 2000;
/** How long a page of a PDF that's being drawn can hold up the next one. */
const PAGE_MS = 300;

export class Wall {
  #view;
  #hall;
  #join = new JoinSlide();
  /** @type {Presses<WallDocument>} */
  presses = new Presses(
    (action, fields) => this.#hall.act(action, fields),
    () => this.#update(),
  );
  #position = this.presses.position;
  #blank = make("div.wall-blank", { hidden: true });
  #liveBox = make("div.wall-live", { hidden: true });
  #live = new Picture(this.#liveBox);
  #isDrawingPage = false;
  /** Names the slide that's drawn, so that news about the vote doesn't start a run again. */
  #drawn = "";
  #hasPlayed = false;
  /** Set while *Play* presses *Next*. @type {ReturnType<typeof setInterval> | undefined} */
  #playTimer;
  /** The presses in a live run, each after the one before. @type {Promise<unknown>} */
  #steps = Promise.resolve();

  /**
   * @param {HTMLElement} host
   * @param {{ code?: string, token?: string, onDocument?: (received: WallDocument) => void }} [options] the page's own hall, unless given
   */
  constructor(host, { onDocument, ...identity } = {}) {
    this.#view = new SlideView(host, () => {
      this.#hasPlayed = true;
      this.#report();
      void this.press("ran");
    });
    this.#view.root.append(this.#liveBox, this.#join.root);
    host.after(this.#blank);
    startAnnouncer();
    const listener = {
      document: (/** @type {WallDocument} */ received) => {
        this.#receive(received);
        onDocument?.(received);
      },
      status: (/** @type {string} */ state, /** @type {string} */ says) => {
        this.presses.setConnected(state === "open");
        document.body.dataset.connection = state;
        byId("banner").hidden = this.presses.isConnected;
        setText(byId("banner"), says);
        this.#draw();
      },
    };
    this.#hall = joinHall("wall", listener, identity);
    setInterval(() => this.#report(), REPORT_MS);
    addEventListener("pagehide", () => this.#report());
    // A demo in another tab may have taken the live room.
    addEventListener("focus", () => this.live && this.press("reclaim"));
    this.#view.onReshape = () => {
      this.#drawn = "";
      this.#draw();
      this.live?.stage.redraw();
    };
  }

  get picture() {
    return this.#view.picture;
  }

  get live() {
    return this.#live.live;
  }

  /** False if the live run is all that's presented. */
  get isInLecture() {
    const { shown } = this.#position;
    return shown?.items !== 1 || shown.slide.kind !== "playground";
  }

  /** True while a copy of a slide's run takes the slide's place. */
  get isWhatIf() {
    return this.#position.shown?.live?.what_if === true;
  }

  /** Carry out one of the speaker's actions. Return the server's answer, if it's there. @param {string} action @param {object} [fields] */
  press(action, fields = {}) {
    if (action === "play") return void this.#play();
    if (!["ran", "played", "reclaim"].includes(action)) this.#stopPlaying();
    if (action === "what-if") action = this.isWhatIf ? "return" : "leave";
    const [{ shown }, { live }] = [this.#position, this];
    if (!live || shown?.blank || shown?.join || (action !== "next" && action !== "back"))
      return this.presses.press(action, fields);
    const move = async () => {
      if (await live.stepRecipe(action, this.isInLecture)) return true;
      if (!shown?.live?.what_if) return live.moments[action](this.isInLecture);
      // The slide's own outcome would answer an open question.
      return live.stepWhatIf(action, shown.slide.kind === "ask" ? null : shown.live.ending);
    };
    const step = async () => ((await move()) ? null : this.presses.press(action, fields));
    return (this.#steps = this.#steps.then(step, step));
  }

  /** Go through the rest of this item's key moments without presses, up to a question or its explanation. */
  #play() {
    const { live } = this;
    if (live) return live.playback.isPlaying ? live.playback.pause() : live.playback.play();
    if (this.#playTimer && this.#position.shown?.slide.kind !== "ask") return this.#stopPlaying();
    this.#stopPlaying();
    const first = this.#position.shown?.slide;
    let [rested, restedMs] = [first?.id, 0];
    if (first?.kind !== "run") void this.presses.press("next");
    this.#playTimer = setInterval(() => {
      const { kind, id, question, answer, picture } = this.#position.shown?.slide ?? {};
      [rested, restedMs] = [id, id === rested ? restedMs + REPORT_MS : 0];
      if (kind === "run" || (id === first?.id && restedMs < READ_MS)) return;
      const isAnswer = answer || (question && !picture?.is_moment);
      if (kind !== "result" || !picture || isAnswer || restedMs > 2 * READ_MS) this.#stopPlaying();
      else if (restedMs === READ_MS) void this.presses.press("next");
    }, REPORT_MS);
  }

  #stopPlaying() {
    clearInterval(this.#playTimer);
    this.#playTimer = undefined;
  }

  /** Tell the server how far the run has played, if that's news to it. */
  #report() {
    const { shown } = this.#position;
    const { root, picture } = this.#view;
    const isDrawn = shown?.slide.kind === "run" && !root.ariaBusy && this.#drawn !== "";
    if (isDrawn && picture.playedMs > shown.played_ms)
      void this.press("played", { slide: shown.slide.id, played_ms: picture.playedMs });
  }

  /** @param {WallDocument} received */
  #receive(received) {
    this.presses.receive(received);
    this.#update();
    // The run may have ended while the server was gone.
    if (!this.#position.own && this.#hasPlayed && received.phase === "run") void this.press("ran");
    for (const key of received.ahead) void prefetch(key);
    if (received.pdfs.length > 0) void this.#view.pdfView().then((view) => view?.expect(received));
  }

  #update() {
    const { received, outline } = this.#position;
    this.#draw();
    if (received) keepImages([received, ...received.following, ...outline].map(({ slide }) => slide));
  }

  #draw() {
    const { shown } = this.#position;
    if (shown === null) return;
    const { root, picture } = this.#view;
    const isJoining = shown.join || (shown.slide.kind === "join" && shown.live === null);
    const isCovered = isJoining || shown.live !== null;
    void this.#drawSlide(shown);
    this.#view.showVotes(shown.vote);
    this.#drawFoot(shown);
    this.#drawLive(shown);
    this.#join.draw(shown, isJoining);
    this.#blank.hidden = !shown.blank;
    picture.pause(shown.blank || isCovered);
    if (shown.blank || isCovered) this.#report();
    root.toggleAttribute("data-covered", isCovered);
    Object.assign(root.dataset, { phase: shown.phase, itemsLeft: shown.items - shown.item - 1 });
    this.#speak();
  }

  /** @param {WallDocument} shown */
  async #drawSlide({ slide, played_ms: playedMs }) {
    const name = nameOf(slide);
    if (name === this.#drawn || (slide.pdf && this.#isDrawingPage)) return;
    [this.#drawn, this.#hasPlayed] = [name, false];
    const showing = this.#view.show(slide, { playedMs });
    if (slide.pdf) void this.#skipPagesDuring(showing);
    const isWhole = await showing;
    if (!isWhole && this.#drawn === name) this.#drawn = ""; // The next document tries again.
    this.#speak();
  }

  /** A key that's held down passes pages faster than they can be drawn. @param {Promise<unknown>} showing */
  async #skipPagesDuring(showing) {
    this.#isDrawingPage = true;
    await Promise.race([showing, new Promise((resolve) => setTimeout(resolve, PAGE_MS))]);
    this.#isDrawingPage = false;
    this.#draw();
  }

  /** Write how to answer, and where, under an open question; at the end, where the runs are. @param {WallDocument} shown */
  #drawFoot(shown) {
    const { foot } = this.#view;
    const isLast = shown.slide.kind === "end" && shown.item === shown.items - 1;
    const hasRuns = isLast && shown.address !== null;
    const closing = hasRuns ? "Every run from today" : shown.ended ? "This lecture has ended." : "";
    if (!closing && (shown.phase !== "open" || shown.vote === null)) return foot.replaceChildren();
    const what = closing ? [closing] : invitation(shown, this.presses.isConnected);
    const where =
      shown.address && this.presses.isConnected ? [`${shown.address} `, make("code", shown.code)] : [];
    foot.replaceChildren(make("p", ...what), make("p", ...where));
  }

  /** @param {WallDocument} shown */
  #drawLive({ live, slide }) {
    if (this.#liveBox.hidden === (live === null)) return;
    this.#liveBox.hidden = live === null;
    // A figure may open on its cluster, while its space-time diagram is still empty.
    const from = live?.ending?.is_moment ? live.ending : slide.picture;
    void this.#live.show(live && { kind: "live", page: live.page, from, isWhatIf: live.what_if });
  }

  /** Tell a screen reader what the wall shows. A run's captions are a live region of their own. */
  #speak() {
    const { root } = this.#view;
    if (root.ariaBusy) return;
    /** @type {NodeListOf<HTMLElement>} */
    const parts = root.querySelectorAll(
      ".wall-title, .wall-options li, .wall-text, .wall-images img, .join-slide p:not(.join-slide-here)",
    );
    const texts = [...parts].flatMap((part) =>
      part.checkVisibility() ? [part.getAttribute("alt") ?? part.innerText] : [],
    );
    byId("spoken").lang = root.lang;
    setText(
      byId("spoken"),
      this.#blank.hidden ? texts.join("\n") : "The screen is blank. Press Blank to bring it back.",
    );
  }
}
