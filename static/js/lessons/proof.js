/**
 * Ties a lesson's words to the diagram: a ring around the place that proves a verdict, and a replay of the
 * part of the run that refutes an answer.
 */
import { spotOf } from "../diagram/emphasis/spots.js";
import { clamp } from "../diagram/svg.js";
import { cueAt } from "../core/state.js";

/** How long the end of a replay stays on screen, at least and at most. */
const END_MS = { least: 1200, most: 3600 };

export class Proof {
  /** The place that proves the verdict, such as `log:B:6`. @type {string | null} */
  #place = null;
  /** The replay in progress; `over` is called once, at its end or when the learner leaves it. @type {{ endUs: number, over: () => void } | null} */
  #replay = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /** Pick out a place on the diagram, or none. @param {string | null} place */
  point(place) {
    if (place === this.#place) return;
    this.#place = place;
    this.#ring();
  }

  /** Draw a ring around the place. Lost writes have a frame already, and the past has nothing to prove. */
  #ring() {
    const spot = this.#place === null ? null : spotOf(this.#place);
    this.page.stage.set({
      spot: spot && !("lost" in spot || "chart" in spot) && this.#replay === null ? spot : null,
    });
  }

  /** Replay a part of the run, then return to the present. @param {LessonReplay} replay @returns {Promise<void>} */
  async replay({ start_us, end_us }) {
    const { page } = this;
    if (start_us < page.store.earliestUs) await page.recall();
    this.#replay?.over();
    const ended = new Promise((resolve) => (this.#replay = { endUs: end_us, over: () => resolve(null) }));
    document.body.toggleAttribute("data-film", true);
    this.#ring();
    void page.replayMoment({ fromUs: start_us, untilUs: Infinity });
    await ended;
  }

  /** Return whether a part of the run is being replayed. */
  get isReplaying() {
    return this.#replay !== null;
  }

  /** Stop a replay at its end. Call this whenever the time shown changes. */
  change() {
    const replay = this.#replay;
    const { viewUs } = this.page.store;
    if (replay === null || (viewUs !== null && viewUs < replay.endUs)) return;
    this.#replay = null;
    if (viewUs !== null) this.page.pause();
    const end = () => {
      document.body.toggleAttribute("data-film", false);
      if (viewUs !== null && this.page.store.viewUs !== null) this.page.seek(null);
      this.#ring();
      replay.over();
    };
    setTimeout(end, viewUs === null ? 0 : this.#unreadMs(replay.endUs));
  }

  /** Return how long to hold the last picture. Its caption is the point of the replay. @param {number} timeUs */
  #unreadMs(timeUs) {
    const cue = cueAt(this.page.store.state?.moment, timeUs);
    return clamp(END_MS.least, cue ? (cue.until_us - timeUs) / 1000 / cue.rate : 0, END_MS.most);
  }
}
