/** The last picture of a room, which the next visit shows until its engine has loaded the room itself. */
import { Kept } from "../core/kept.js";
import { applySteps } from "../core/store.js";
import { prefixOf } from "./here.js";

/** Storage is small, and the runs come first. */
const STILL_CHARACTERS_MAX = 150_000;
/** How many steps wait before they're applied. */
const STEPS_MAX = 2000;

const stills = new Kept(prefixOf("still"));

export class Still {
  #page;
  /** @type {RunKeyframe | null} */
  #keyframe = null;
  /** @type {Step[]} */
  #steps = [];

  /** @param {string} page whose room it shows */
  constructor(page) {
    this.#page = page;
    addEventListener("pagehide", () => this.#keep());
    // A phone may discard a hidden tab without any further event.
    document.addEventListener("visibilitychange", () => document.hidden && this.#keep());
  }

  /** Return the picture that was kept, as a recording. @returns {PreludePart[] | null} */
  recall() {
    const keyframe = stills.parsed(this.#page);
    // An earlier release's picture lacks fields that the stage needs.
    const [state] = Object.values(keyframe?.state?.lanes ?? [keyframe?.state]);
    return state?.actors ? [{ request: null, events: [[0, "keyframe", keyframe]] }] : null;
  }

  /** @param {string} name @param {any} payload */
  follow(name, payload) {
    if (name === "keyframe") {
      stills.set(this.#page, null); // The room is moving on.
      [this.#keyframe, this.#steps] = [{ ...payload }, []];
    } else if (name === "frame" && this.#keyframe !== null) {
      const { now_us, lesson = this.#keyframe.lesson, case: report = this.#keyframe.case, steps } = payload;
      Object.assign(this.#keyframe, { now_us, lesson, case: report });
      for (const step of steps) this.#steps.push(step);
      if (this.#steps.length > STEPS_MAX) this.#apply(this.#keyframe);
    }
  }

  /** @param {RunKeyframe} keyframe */
  #apply(keyframe) {
    keyframe.sequence = this.#steps.at(-1)?.sequence ?? keyframe.sequence;
    keyframe.state = applySteps(keyframe.state, this.#steps.splice(0));
  }

  #keep() {
    if (this.#keyframe === null) return;
    this.#apply(this.#keyframe);
    const text = JSON.stringify({ ...this.#keyframe, playing: false, recent: [] });
    if (text.length <= STILL_CHARACTERS_MAX) stills.set(this.#page, text);
  }
}
