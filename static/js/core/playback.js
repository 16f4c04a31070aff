/**
 * Time on the page. `Clock` turns frames, which arrive in bursts, into steady time. `Playback` plays, pauses
 * and seeks, in the live run and in its recorded past.
 */
import { cueAt, paceOf } from "./state.js";
import { firstAfter } from "./store.js";

/** @import { Store } from "./store.js" */

/** How long to wait before asking again for the past of a busy run. */
const RECALL_PAUSE_MS = 3000;
/** How long a moment must stay chosen before its excerpt is asked for, so that a drag doesn't ask for many. */
const EXCERPT_PAUSE_MS = 150;
/** How far the shown time may fall behind the server's before it jumps, in real milliseconds. */
const STRAY_MS_MAX = 350;
/** How long the clock runs on without frames, in real milliseconds. */
const ALONE_MS_MAX = 1500;
/** If a run in real time slows down by more than this factor, the clock goes straight to the server's time. */
const BRAKING_FACTOR = 4;

/**
 * The time shown. While playing, it advances between frames and never runs backwards; it corrects small
 * differences from the server by running a little faster or slower. What it still has to show of the time
 * before the newest frame passes at the pace it had then.
 */
export class Clock {
  #shownUs = 0;
  #readAtMs = 0;
  #frameAtMs = 0;
  #frame = { nowUs: 0, isPlaying: false, rate: 1, paceEndsUs: Infinity };
  /** The pace before the newest frame. */
  #pastRate = 1;

  /**
   * @param {{ nowUs: number, isPlaying: boolean, rate: number, paceEndsUs: number, isRealTime?: boolean, slowed?: number, hold?: HoldFrame | null }} run
   * @param {number} atMs real time of arrival
   */
  follow({ nowUs, isPlaying: isUnpaused, rate: fullRate, paceEndsUs, isRealTime, slowed = 1, hold }, atMs) {
    const isPlaying = isUnpaused && !hold;
    const rate = fullRate * slowed;
    const past = this.#frame;
    const isNewRun = nowUs < past.nowUs;
    if (nowUs !== past.nowUs)
      this.#pastRate = nowUs > past.paceEndsUs ? Math.max(past.rate, rate) : past.rate;
    this.#frame = { nowUs, isPlaying, rate, paceEndsUs };
    this.#frameAtMs = atMs;
    if (isNewRun || !past.isPlaying) this.#readAtMs = atMs; // Nothing is painted during a pause.
    // In real time, the little that the clock has run ahead is longer than a whole write.
    const hasBraked = isRealTime && rate < past.rate / BRAKING_FACTOR;
    const hasSkipped = paceEndsUs !== past.paceEndsUs && this.#shownUs >= paceEndsUs; // A whole caption.
    if (isNewRun || !isPlaying || hasBraked || hasSkipped) this.#shownUs = nowUs;
  }

  /** @param {number} atMs real time @returns {number} microseconds to show */
  read(atMs) {
    const passedMs = Math.min(STRAY_MS_MAX, Math.max(0, atMs - this.#readAtMs));
    this.#readAtMs = atMs;
    const { nowUs, isPlaying, rate, paceEndsUs } = this.#frame;
    if (!isPlaying) return this.#shownUs;
    const aloneMs = Math.min(ALONE_MS_MAX, Math.max(0, atMs - this.#frameAtMs));
    const behindMs = Math.max(0, nowUs - this.#shownUs) / (1000 * this.#pastRate);
    const aheadMs = Math.max(0, this.#shownUs - nowUs) / (1000 * rate);
    const strayMs = behindMs + aloneMs - aheadMs;
    if (strayMs > STRAY_MS_MAX && behindMs > 0) this.#shownUs = nowUs;
    else if (strayMs > -STRAY_MS_MAX && aloneMs < ALONE_MS_MAX) {
      const onMs = passedMs * (1 + Math.max(-0.5, Math.min(0.5, (strayMs - passedMs) / 200)));
      const pastMs = Math.min(onMs, behindMs);
      const onUs = this.#shownUs + 1000 * (pastMs * this.#pastRate + (onMs - pastMs) * rate);
      // The next key moment may begin where this one ends, so wait there for the server.
      this.#shownUs = Math.max(this.#shownUs, Math.min(onUs, paceEndsUs));
    }
    return this.#shownUs;
  }
}

/** A stretch this long without narration counts as idle. */
const IDLE_US = 1_500_000;
/** Cues that are closer together than this belong to one chain. */
const CHAIN_GAP_US = 400_000;

/** Return the key moment that a step begins, if any. @param {Step} step @returns {PaceState | undefined} */
const begunBy = ({ patches }) =>
  /** @type {PaceState | undefined} */ (
    patches.filter(([, [name]]) => name === "moment" || name === "pace").at(-1)?.[2]
  );

/**
 * Return the latest chain of cues without a gap that had begun by a time. Cues in which time doesn't slow
 * down are waits, so they count as gaps. The time that a write's copies wait at the leader is no gap.
 * @param {Step[]} steps @param {number} us @returns {{ fromUs: number, untilUs: number } | null}
 */
export function chainAt(steps, us) {
  /** @type {{ fromUs: number, untilUs: number } | null} */
  let chain = null;
  let areCopiesWaiting = false;
  for (let position = firstAfter(steps, us) - 1; position >= 0; position--) {
    const { name, at_us } = steps[position];
    if (name === "copies.released") areCopiesWaiting = (chain?.fromUs ?? at_us) - at_us <= CHAIN_GAP_US;
    if (name === "copies.queued" && areCopiesWaiting) {
      areCopiesWaiting = false;
      if (chain !== null) chain.fromUs = at_us;
    }
    let cue = begunBy(steps[position]) ?? null;
    const fromUs = cue?.from_us ?? 0;
    let untilUs = 0;
    for (; cue !== null && cue.rate <= 1; cue = cue.then) untilUs = cue.until_us;
    if (untilUs <= fromUs) continue;
    if (chain === null) chain = { fromUs, untilUs };
    else if (chain.fromUs - untilUs > CHAIN_GAP_US && !areCopiesWaiting) break;
    chain.fromUs = fromUs;
  }
  return chain;
}

/** Return the times at which a caption begins. @param {Step[]} steps */
export function captionTimesUs(steps) {
  const cues = steps.flatMap(({ at_us, patches }) => {
    const cue = /** @type {MomentState | undefined} */ (
      patches.findLast(([, [name]]) => name === "moment")?.[2]
    );
    return cue?.text ? [{ at_us, text: cue.text }] : [];
  });
  // A caption is sent again when its end moves.
  return cues.filter(({ text }, place) => text !== cues[place - 1]?.text).map(({ at_us }) => at_us);
}

/** Playback controls, for the live run and for its recorded past. */
export class Playback {
  #isReplaying = false;
  /** The key moment being replayed: where it ends, and what to return to. @type {{ endsUs: number, viewUs: number | null, isPlaying: boolean } | null} */
  #moment = null;
  #readAtMs = 0;
  /** The run whose past is being loaded. @type {{ run: number, past: Promise<void> } | null} */
  #recalled = null;
  /** The run whose history can't be loaded: it is too long or no longer available. */
  #beyond = -1;
  /** Counts the moments that were asked for, so that a past that loads late doesn't override a newer choice. */
  #seeks = 0;
  /** How many jumps are waiting for the past. */
  #jumpsWaiting = 0;
  #isLoadingView = false;

  /**
   * @param {Store} store @param {Clock} clock @param {Connection} connection
   * @param {(answer: Answer) => unknown} report shows a refusal
   */
  constructor(store, clock, connection, report) {
    this.store = store;
    this.clock = clock;
    this.connection = connection;
    this.report = report;
    store.subscribe(() => void (store.lacksView && !this.#isLoadingView && this.#loadView()));
  }

  /** Load the steps around the moment shown. If the server can't send them, go to the nearest known moment. */
  async #loadView() {
    const { store } = this;
    this.#isLoadingView = true;
    while (store.lacksView) {
      const { run, shownUs } = store;
      await new Promise((resolve) => setTimeout(resolve, EXCERPT_PAUSE_MS));
      if (shownUs !== store.viewUs || !store.lacksView) continue;
      const excerpt = await this.connection.excerpt?.(shownUs);
      if (excerpt && !("error" in excerpt)) store.takeExcerpt(excerpt);
      if (!store.lacksView || shownUs !== store.viewUs || run !== store.run) continue;
      const says =
        excerpt && "error" in excerpt ? excerpt.error.says : "Couldn’t load that moment. Try again.";
      this.report({ ok: false, error: { says } });
      this.#isReplaying = false;
      store.view(shownUs < store.earliestUs ? store.earliestUs : (store.excerptUs?.[1] ?? null));
    }
    this.#isLoadingView = false;
  }

  /** True while time advances, recorded or live. */
  get isPlaying() {
    return this.store.viewUs === null ? this.store.isPlaying : this.#isReplaying;
  }

  play() {
    if (this.store.viewUs === null) return this.#ask("play");
    this.#readAtMs = performance.now();
    this.#replay(true);
  }

  pause() {
    if (this.store.viewUs === null) this.#ask("pause");
    else this.#replay(false);
  }

  /**
   * Play the latest key moment again from its first cue, and return to what was shown before.
   * @param {{ fromUs: number, untilUs: number }} [span] a part of the run to play instead
   * @returns {Promise<boolean>} whether there is one
   */
  async replayMoment(span) {
    const { store } = this;
    if (store.lacksPast && !span) await this.recall();
    const { viewUs } = store;
    const chain = span ?? chainAt(store.steps, store.shownUs - 1); // One that begins right now has nothing to show yet.
    if (chain === null) return false;
    const endsUs = Math.min(chain.untilUs, viewUs ?? Infinity);
    const moment = this.#moment ?? { endsUs, viewUs, isPlaying: this.isPlaying };
    this.seek(chain.fromUs);
    this.#moment = moment;
    this.play();
    return true;
  }

  /** Return to what was shown before a replay. @param {{ viewUs: number | null, isPlaying: boolean }} before */
  #goBack({ viewUs, isPlaying }) {
    this.#moment = null;
    this.#isReplaying = isPlaying && viewUs !== null;
    this.store.view(viewUs);
    if (isPlaying && viewUs === null) this.#ask("play");
    return this.store.shownUs;
  }

  /** Return the recorded time that comes a while after another. Time slows down at key moments here, too. @param {number} us @param {number} ms */
  #after(us, ms) {
    const { store } = this;
    const { steps } = store;
    let position = store.positionAt(us);
    let moment = paceOf(store.stateAt(us));
    for (;;) {
      const cue = cueAt(moment, us);
      const pace = 1000 * store.rateIn(cue);
      const borderUs = Math.min(cue?.until_us ?? Infinity, steps[position]?.at_us ?? Infinity);
      if (us + ms * pace < borderUs) return us + ms * pace;
      ms -= (borderUs - us) / pace;
      us = borderUs;
      for (; steps[position]?.at_us <= us; position++)
        moment = store.newest?.timing ?? begunBy(steps[position]) ?? moment;
    }
  }

  /** @param {boolean} isReplaying */
  #replay(isReplaying) {
    this.#isReplaying = isReplaying;
    this.store.view(this.store.viewUs); // Notifies subscribers that playing has started or stopped.
  }

  /** @param {"play" | "pause" | "step"} action */
  #ask(action) {
    void this.connection.playback(action).then(this.report);
  }

  /** Show a moment of the past, or the latest one for null. @param {number | null} us */
  seek(us) {
    this.#seeks++;
    this.#show(us);
  }

  /** @param {number | null} us */
  #show(us) {
    const { store } = this;
    const seeks = this.#seeks;
    this.#moment = null;
    // The live run pauses while someone looks at its past, so that they miss nothing.
    if (us !== null && us < store.nowUs && store.viewUs === null && store.isPlaying) this.#ask("pause");
    const isTooEarly = us !== null && us < store.earliestUs && store.lacksPast && !store.takesExcerpts;
    store.view(us);
    if (isTooEarly) void this.recall().then(() => seeks === this.#seeks && store.view(us));
  }

  /**
   * Load the past, then pause at the moment that `find` picks from it, unless another was chosen meanwhile.
   * @param {() => number | undefined} find @returns {Promise<boolean>} whether that moment is shown
   */
  async jump(find) {
    const seeks = this.#seeks;
    this.#jumpsWaiting++;
    await this.recall();
    this.#jumpsWaiting--;
    const us = seeks === this.#seeks ? find() : undefined;
    if (us === undefined) return false;
    this.pause();
    this.#show(us);
    return true;
  }

  /** Go to the next or previous moment with narration. @param {1 | -1} direction */
  stepBy(direction) {
    if (direction > 0 && this.store.viewUs === null) return this.#ask("step");
    this.#isReplaying = false;
    if (direction > 0) this.seek(this.#nextTold(this.store.shownUs));
    else void this.#stepBack();
  }

  async #stepBack() {
    const { store } = this;
    const seeks = this.#seeks;
    if (store.viewUs === null && store.isPlaying) this.#ask("pause");
    // After a jump that's still waiting, the step starts where that lands.
    if (this.#jumpsWaiting > 0 || this.#lastTold(store.shownUs) <= store.earliestUs) await this.recall();
    if (seeks === this.#seeks) this.#show(this.#lastTold(store.shownUs));
  }

  /** @param {number} us @returns {number | null} */
  #nextTold(us) {
    const { steps } = this.store;
    for (let position = firstAfter(steps, us); position < steps.length; position++) {
      if (steps[position].text !== null) return steps[position].at_us;
    }
    return this.store.excerptUs && this.store.excerptUs[1] + 1;
  }

  /** @param {number} us */
  #lastTold(us) {
    const { steps } = this.store;
    for (let position = firstAfter(steps, us - 1) - 1; position >= 0; position--) {
      if (steps[position].text !== null) return steps[position].at_us;
    }
    return this.store.earliestUs - 1; // The store takes this back, unless it can ask for an excerpt.
  }

  /** Return the time to show in this frame, and advance recorded time. @param {number} atMs */
  read(atMs) {
    const { store } = this;
    if (store.viewUs === null) return this.clock.read(atMs);
    if (!this.#isReplaying || store.lacksView) return store.viewUs;
    const passedMs = Math.min(100, Math.max(0, atMs - this.#readAtMs));
    this.#readAtMs = atMs;
    const us = this.#after(this.#pastIdle(store.viewUs), passedMs);
    if (this.#moment !== null && us >= Math.min(this.#moment.endsUs, store.nowUs))
      return this.#goBack(this.#moment);
    store.view(us);
    if (store.viewUs === null) {
      this.#isReplaying = false;
      this.#ask("play");
    }
    return store.shownUs;
  }

  /** Return where to continue: after an idle stretch, if the preview or the visitor skips it. @param {number} us */
  #pastIdle(us) {
    const idle = this.store.preview?.idle.find(([fromUs, untilUs]) => fromUs <= us && us < untilUs);
    if (idle) return idle[1];
    const toldUs = this.store.skipsIdle ? this.#nextTold(us) : null;
    return toldUs !== null && toldUs - us > IDLE_US ? toldUs - IDLE_US / 2 : us;
  }

  /** Load the events from before this page connected, if the server still has them. @returns {Promise<void>} */
  recall() {
    const { run, lacksPast } = this.store;
    if (!lacksPast || run === this.#beyond) return Promise.resolve();
    if (this.#recalled?.run !== run) this.#recalled = { run, past: this.#load(run) };
    return this.#recalled.past;
  }

  /** @param {number} run */
  async #load(run) {
    const { store } = this;
    for (let hasAsked = false; store.run === run && store.lacksPast; hasAsked = true) {
      // A run that's too busy to send its steps would be far ahead again by the time its past arrived.
      if (!(hasAsked && store.isPlaying && store.steps.length === 0)) {
        const history = await this.connection.history();
        if (history === null) this.#beyond = run;
        if (history === null || store.takeHistory(history)) break;
      }
      // The run has gone on too far in the meantime. Ask again even if it's paused by now.
      await new Promise((resolve) => setTimeout(resolve, RECALL_PAUSE_MS));
    }
    if (this.#recalled?.run === run) this.#recalled = null;
  }
}
