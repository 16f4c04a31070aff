/** A live cluster in large print: its picture, one caption, and a row of verbs. Pressing a node puts its actions in that row. */
import { beginPress, connect } from "../../core/connection.js";
import { make, makeButton, replaceKeepingFocus, setText, isOpening } from "../../core/dom.js";
import { Clock, Playback } from "../../core/playback.js";
import { Store } from "../../core/store.js";
import { isGuided } from "../../core/traffic.js";
import { demandToTell, sentenceOf, waitSentenceOf } from "../../diagram/wording.js";
import { Requests } from "../../panels/controls/requests.js";
import { showEveryMode } from "../../panels/pictures/every-mode.js";
import { offerDrag } from "../../panels/pictures/own-drag.js";
import { choice } from "./choice.js";
import { captionOf, followRun, lookOf } from "./cluster.js";
import { Fitter } from "./fitter.js";
import { KeyMoments } from "./moments.js";
import { makeNameKey } from "./node-names.js";
import { Outcomes } from "./outcomes.js";
import { enlarge, sizeOf } from "./print.js";
import { foldForFigure, menuOf, needsTime, shardVerbs, verbsOf, withRecipes } from "./verbs.js";
import { showsWork } from "../../diagram/traffic/rates.js";

/** How long a refusal, or the news that the run is slowed, takes the caption's place. */
const REFUSAL_MS = 6000;

export class LiveScene {
  store = new Store();
  /** A dragged run, which the stage shows in place of the room's. @type {Page["still"]} */
  still = null;
  #clock = new Clock();
  #caption = make("p.picture-caption", { role: "status" });
  #row = make("div.picture-verbs", { role: "group", "aria-label": "Actions" });
  /** The actions that the row has buttons for. @type {Action[]} */
  #actions = [];
  /** Replaces the usual verbs until one of its actions is chosen. @type {Action | null} */
  #menu = null;
  /** A refusal, or what's wrong with the connection. */
  #trouble = { says: "", untilMs: 0 };
  /** When the run began to be slowed. */
  #slowedAtMs = performance.now();
  /** The shape of the cluster that the stage was laid out for. */
  #laidOut = "";
  /** The link of the speaker's own run, while it's replaced by one in another mode. @type {string | undefined} */
  #ownLink;
  #redraw = () => this.stage.redraw();

  /**
   * @param {HTMLElement} sheet @param {string} page whose room to open @param {typeof verbsOf} [verbs]
   * @param {SlidePicture | null} [from] the picture that it continues, and whose look it keeps
   */
  constructor(sheet, page, verbs = verbsOf, from = null, isWhatIf = false) {
    const { store } = this;
    this.sheet = sheet;
    const requests = new Requests(store, true);
    this.verbs = () => {
      if (!isWhatIf && verbs === verbsOf) return withRecipes(this, verbs(requests), this.#modeVerbs());
      if (!isWhatIf) return [...verbs(requests), ...this.#modeVerbs()];
      const isFigure = from?.is_moment && from.until_ms === undefined;
      return isFigure ? foldForFigure(verbs(requests, from.offers)) : verbs(requests);
    };
    /** The picture to show unless the speaker chooses the other. */
    this.isSpaceTime = isWhatIf && from?.is_space_time === true;
    this.followsRun = from?.topics === undefined;
    const look = lookOf({ is_plain: true, ...from }, null, { isPlaying: true });
    this.fitter = new Fitter(
      sheet,
      // A slide's proof and its chart are about the recorded run.
      { ...look, targets: [], spot: null, losses: "shown", hasDials: true },
      {
        paint: (atMs) => sheet.isConnected && this.#paint(atMs),
        turn: (command) => this.#act({ label: "", commands: [command] }),
        choose: (target) =>
          target.kind === "shard" ? store.showShard(target.id) : this.#open(menuOf(requests, target)),
      },
    );
    this.stage = this.fitter.stage;
    sheet.append(makeNameKey(), this.#caption, this.#row);
    sheet.addEventListener(
      "keydown",
      (event) => {
        if (event.key !== "Escape" || this.#menu === null) return;
        event.stopPropagation();
        this.#open(null);
      },
      true,
    );
    this.connection = connect(
      {
        keyframe: (keyframe) => store.takeKeyframe(keyframe),
        frame: (frame) => void (store.takeFrame(frame) || this.connection.resync()),
        status: (status, says) => this.#warn(status === "open" ? "" : says, Infinity),
      },
      page,
    );
    this.playback = new Playback(store, this.#clock, this.connection, (answer) => this.report(answer));
    document.addEventListener("wall:picture", this.#redraw);
    this.moments = new KeyMoments(this.playback);
    this.outcomes = isWhatIf ? new Outcomes(this) : null;
    let wasPlaying = false;
    store.subscribe(() => {
      const isResumed = store.isPlaying && !wasPlaying;
      wasPlaying = store.isPlaying;
      if (isResumed && store.viewUs !== null) store.view(null); // The console has acted in the present.
      this.#clock.follow(store, performance.now());
      this.stage.redraw();
    });
    offerDrag(this);
  }

  /**
   * Move through a "what if", and return false if the press leads out of it.
   * @param {"next" | "back"} action
   * @param {SlidePicture | null} ending of the slide's own run, for the last stop
   */
  async stepWhatIf(action, ending) {
    const { moments, outcomes } = this;
    this.#open(null);
    if (outcomes?.isShown) {
      if (action === "back") outcomes.hide();
      return action === "back";
    }
    if (action === "back") return moments.back(false);
    if (await moments.nextInWhatIf()) return true;
    if (this.store.isPlaying) await this.connection.playback("pause");
    return ending !== null && outcomes?.show(ending);
  }

  /** True if an item of *Try this* has set up the run. A finished one leaves `recipe` null. */
  get #isRecipe() {
    const { whole } = this.store;
    return whole?.recipe !== undefined || Boolean(whole?.traffic?.demand?.story);
  }

  /** Take a recipe's or the traffic's next step, or take back the last one. Return false if there's no such step. @param {"next" | "back"} action @param {boolean} isInLecture */
  async stepRecipe(action, isInLecture) {
    const { store, connection } = this;
    const isStarted = this.#isRecipe || (isGuided(store.whole) && (this.moments.isTouched || !isInLecture));
    if (!isStarted || this.outcomes || store.viewUs !== null) return false;
    const dialog = /** @type {HTMLDialogElement | null} */ (
      document.querySelector("dialog.every-mode[open]")
    );
    dialog?.close();
    if (dialog) return action === "back";
    if (action === "back") return this.moments.isTouched && this.report(await connection.undo());
    beginPress();
    const step = this.verbs().find(({ kind }) => kind === "move");
    const { recipe } = store.whole ?? {};
    // *Kill* and *Restart* have a menu if several nodes would do.
    if (step && !step.isEarly) await this.#act(step.more?.[0] ?? step);
    else if (step || (recipe && !recipe.is_missed))
      await connection.playback(store.isPlaying ? "ahead" : "play");
    else return false;
    return true;
  }

  /** @param {Parameters<Connection["restart"]>[0]} options */
  async restart(options) {
    return this.report(await this.connection.restart(options));
  }

  /** Give a button's commands. In the past, they start a branch. @param {string[]} commands @param {PressOptions} [options] */
  async press(commands, options) {
    return this.report(await this.connection.press(commands, { at_us: this.store.viewUs, ...options }));
  }

  /** @param {number} atMs */
  #paint(atMs) {
    const timeUs = this.playback.read(atMs);
    const [{ isPlaying }, { nowUs }] = [this.playback, this.store];
    const whole = isOpening() ? null : this.store.paintedAt(timeUs).whole;
    this.#drawCaption(whole, Math.min(timeUs, nowUs), atMs);
    if (whole === null) return;
    const isSpaceTime = choice.isSpaceTime ?? this.isSpaceTime;
    this.store.followRequest({ isSpaceTime, operation: this.stage.look.operation });
    this.#drawRow();
    const { nodes, shards, others, regions } = whole;
    // As on a lesson's slides, clients that have names are there before they act.
    this.stage.set({ hidesIdleClients: whole.run.names?.[2] === undefined });
    const { showsAll, shard, state } = this.store;
    if (this.followsRun && state) followRun(this.stage, state);
    this.fitter.shard = showsAll ? null : shard;
    const cast = JSON.stringify([
      this.fitter.shard,
      Object.keys(nodes),
      shards?.length,
      whole.run.names,
      others,
      !regions,
      state && showsWork(state, "auto"),
    ]);
    const shape = () => cast + JSON.stringify(sizeOf(this.fitter.root));
    if (shape() !== this.#laidOut) {
      this.fitter.layOut([whole]);
      enlarge(this.sheet, this.fitter, [whole], this.sheet.clientHeight - this.fitter.root.clientHeight);
      this.#laidOut = shape();
    }
    const selected = this.#menu?.label ?? "";
    this.outcomes?.draw();
    this.stage.set({ isSpaceTime });
    if (isSpaceTime && this.still) this.fitter.drawSpaceTime(this.still);
    else if (isSpaceTime) {
      void this.playback.recall();
      this.fitter.drawSpaceTime({ state: whole, timeUs, isPlaying, history: this.store, untilUs: nowUs });
    } else
      this.fitter.draw(
        whole,
        timeUs,
        { selected: selected in nodes ? selected : null, hold: this.store.hold, isMoving: isPlaying },
        !this.outcomes?.isShown,
      );
    if (isPlaying) this.stage.redraw();
  }

  /** @param {ClusterState | null} state @param {number} timeUs @param {number} atMs */
  #drawCaption(state, timeUs, atMs) {
    const { notice, slowed, hold } = this.store;
    // A run can stay slowed for long, and the room needs its captions.
    if (slowed === undefined) this.#slowedAtMs = atMs;
    const isNews = atMs - this.#slowedAtMs < REFUSAL_MS;
    const trouble = (atMs < this.#trouble.untilMs && this.#trouble.says) || (isNews ? notice : "");
    const demand = isGuided(state) && !this.outcomes ? state?.traffic?.demand : null;
    const result = state?.result && this.#isRecipe && !demand ? state.result.says : null;
    const wait = state && !this.outcomes ? waitSentenceOf(state) : "";
    const news =
      state?.recipe?.says ??
      result ??
      demand?.guide?.says ??
      (wait || (state && !this.outcomes ? demandToTell(state)?.says : null));
    const between = { text: news ?? (state?.summary ? sentenceOf(state.summary) : ""), tone: "info" };
    const isTold = state?.recipe?.press || result || (demand?.guide && !demand.guide.is_waiting);
    const said = state && !isTold && !this.outcomes?.isShown ? captionOf(state, timeUs) : null;
    const caption = hold ? { text: hold.says, tone: "info" } : said;
    const { text, tone } = trouble ? { text: trouble, tone: "bad" } : (caption ?? between);
    setText(this.#caption, text);
    if (this.#caption.dataset.tone !== tone) this.#caption.dataset.tone = tone;
  }

  /** Return the verb that plays a playground's traffic in every mode, or the one that leads back. @returns {Action[]} */
  #modeVerbs() {
    const link = this.#ownLink;
    if (link) {
      const run = async () => this.report(await this.connection.open(link)) && (this.#ownLink = undefined);
      return [{ label: "Back to my run", run }];
    }
    const hasWrites = Object.values(this.store.newest?.clients ?? {}).some(({ load }) => load.write);
    const run = () => showEveryMode(this, ({ own_link }) => (this.#ownLink = own_link));
    return hasWrites && this.store.newest?.costs?.has_modes ? [{ label: "Play every mode", run }] : [];
  }

  #drawRow() {
    const { store, playback } = this;
    const pause = () => (playback.isPlaying ? playback.pause() : playback.play());
    this.#actions = this.#menu?.more
      ? [...this.#menu.more, { label: "Cancel" }]
      : [...shardVerbs(store), ...this.verbs(), { label: playback.isPlaying ? "Pause" : "Play", run: pause }];
    const shown = this.#actions.map(({ label, kind, isEarly }) => [label, kind, isEarly]);
    const labels = JSON.stringify([this.#menu?.label, ...shown]);
    if (labels === this.#row.dataset.for) return;
    this.#row.dataset.for = labels;
    this.#row.dataset.title = this.#menu?.label ?? "";
    // An action is looked up when it's pressed: its commands depend on the cluster's current state.
    const buttons = this.#actions.map(({ label, kind = "", tone = "", isEarly = false }, place) =>
      makeButton(label, () => void (isEarly || this.#act(this.#actions[place])), {
        className: tone,
        "data-kind": kind,
        ariaDisabled: String(isEarly),
      }),
    );
    replaceKeepingFocus(this.#row, buttons);
  }

  /** @param {Action | null} menu */
  #open(menu) {
    this.#menu = menu?.more?.length ? menu : null;
    this.sheet.toggleAttribute("data-has-menu", this.#menu !== null);
    this.#drawRow();
    this.stage.redraw();
    if (this.#menu) this.#row.querySelector("button")?.focus({ preventScroll: true });
  }

  /** @param {Action} action */
  async #act(action) {
    const { commands = [], run } = action;
    const running = run?.(); // First, so that the row gets the verbs of the shard that it leads to.
    this.#open(action);
    // A "what if" begins paused, and nothing would come of the command.
    if (commands.length > 0) await this.press(commands, { plays: needsTime(this.store, commands) });
    await running;
  }

  /** Show an answer if it's a refusal, and return whether it's OK. @param {Answer} answer */
  report({ ok, error }) {
    this.#warn(ok ? "" : (error?.says ?? "The server refused this without giving a reason."), REFUSAL_MS);
    if (!ok) setTimeout(() => this.stage.redraw(), REFUSAL_MS);
    return ok;
  }

  /** Show a sentence in the caption's place for a while. @param {string} says */
  say(says) {
    this.report({ ok: false, error: { says } });
  }

  /** @param {string} says @param {number} forMs */
  #warn(says, forMs) {
    this.#trouble = { says, untilMs: performance.now() + forMs };
    this.stage.redraw();
  }

  close() {
    document.querySelector("dialog.every-mode")?.remove();
    document.removeEventListener("wall:picture", this.#redraw);
    this.outcomes?.hide();
    this.connection.close();
    this.stage.close();
  }
}
