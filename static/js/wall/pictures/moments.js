/** Moves a live run from one key moment to the next, for a clicker. */
import { captionTimesUs } from "../../core/playback.js";
import { nextMove } from "./verbs.js";

/** A cluster without a majority never comes to rest, so a lecture goes on after this many skips in a row. */
const SKIPS_MAX = 8;

export class KeyMoments {
  /** The time at which the wall first showed the run. */
  #firstUs = Infinity;
  #skips = { after: "", count: 0 };

  /** @param {import("../../core/playback.js").Playback} playback */
  constructor(playback) {
    this.playback = playback;
    const { store } = playback;
    store.subscribe(() => (this.#firstUs = Math.min(this.#firstUs, store.nowUs)));
  }

  /** True once the speaker has given a command. */
  get isTouched() {
    return this.playback.store.undo.is_touched;
  }

  /** Pause at the key moment before, and return whether there's one. @param {boolean} isInLecture */
  async back(isInLecture) {
    const { playback } = this;
    if (isInLecture && !this.isTouched) return false;
    const fromUs = playback.store.shownUs;
    return playback.jump(() => {
      // A command in a paused run happens at that very instant, so its beginning is just before.
      const firstUs = Math.max(playback.store.earliestUs, isInLecture ? this.#firstUs - 1 : 0);
      return [firstUs, ...captionTimesUs(this.playback.store.steps)].findLast(
        (us) => us >= firstUs && us < fromUs,
      );
    });
  }

  /** Go to the next key moment of a "what if", or make its next move. Return false at its end. */
  async nextInWhatIf() {
    const { store, connection } = this.playback;
    const move = nextMove(store);
    if (store.viewUs !== null) return this.next(false);
    if (!store.script?.lines.some(({ done }) => !done)) return this.next(true, true);
    const isDue = move !== null && !move.isEarly;
    if (isDue) await connection.press([move.commands?.[0] ?? ""]);
    await connection.playback(isDue ? "play" : "ahead");
    return true;
  }

  /** Go to the next key moment, and return whether there's one. @param {boolean} isInLecture */
  async next(isInLecture, isTouched = this.isTouched) {
    const { store, connection } = this.playback;
    if (store.viewUs !== null) {
      this.playback.pause();
      this.playback.seek(captionTimesUs(this.playback.store.steps).find((us) => us > store.shownUs) ?? null);
      return true;
    }
    if (this.#skips.after !== store.undo.what) this.#skips = { after: store.undo.what, count: 0 };
    if (isInLecture && (!isTouched || !store.isPlaying || this.#skips.count >= SKIPS_MAX)) return false;
    this.#skips.count += 1;
    const before = store.newest?.moment?.text;
    await connection.playback("ahead");
    // A "what if" pauses by itself before its next move.
    return store.newest?.moment?.text !== before || !store.isPlaying;
  }
}
