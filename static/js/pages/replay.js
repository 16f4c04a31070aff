/**
 * Extras for a recording: it starts from the beginning (in a notebook, at the end), can be played again, and obeys
 * a clicker.
 */
import { captionTimesUs } from "../core/playback.js";

/** A press skips all but this much of a long wait. */
const WAIT_US_MAX = 2_000_000;

export class ReplayPanel {
  #hasBegun = "opensAtEnd" in document.body.dataset;
  /** The key moment that a press is playing to. @type {number | null} */
  #restUs = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const play = page.play.bind(page);
    page.play = () => {
      if (page.store.viewUs === null) page.seek(page.store.earliestUs);
      play();
    };
    addEventListener("keydown", (event) => this.#press(event), { capture: true });
    this.change();
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { key, ctrlKey, metaKey } = event;
    if (!["PageDown", "PageUp"].includes(key) || ctrlKey || metaKey || document.querySelector("dialog:modal"))
      return;
    event.preventDefault();
    const { page } = this;
    const { steps, shownUs, earliestUs, nowUs, viewUs } = page.store;
    const timesUs = captionTimesUs(steps);
    if (key === "PageUp") return this.#rest(timesUs.findLast((us) => us < shownUs) ?? earliestUs);
    if (this.#restUs !== null) return this.#rest(this.#restUs);
    if (viewUs === null) return;
    const restUs = timesUs.find((us) => us > shownUs) ?? nowUs;
    page.seek(Math.max(shownUs, restUs - WAIT_US_MAX));
    page.play();
    this.#restUs = restUs;
  }

  /** @param {number} us */
  #rest(us) {
    this.#restUs = null;
    this.page.pause();
    this.page.seek(us);
  }

  change() {
    const { store, isPlaying } = this.page;
    // "Nothing lost" would read as the verdict on the whole recording.
    document.body.toggleAttribute("data-unfinished", store.viewUs !== null);
    if (this.#restUs !== null && store.shownUs >= this.#restUs) this.#rest(this.#restUs);
    else if (!isPlaying) this.#restUs = null;
    if (this.#hasBegun || store.newest === null || store.steps.length === 0) return;
    this.#hasBegun = true;
    this.page.seek(store.earliestUs);
  }
}
