/**
 * Decides when the page is painted: at most once a frame, and not while the result of a press is about to arrive.
 *
 * A browser builds one frame per refresh of the screen. If the animation has just used it, a result that arrives
 * a moment later has to wait for the next one.
 */

/** The longest that the animation waits for a result: about two frames, which nobody notices. */
const HOLD_MS_MAX = 40;

export class Painter {
  #paint;
  #isRequested = false;
  /** When the awaited command was sent. @type {number | null} */
  #sentAtMs = null;
  /** Runs while painting waits. @type {ReturnType<typeof setTimeout> | null} */
  #holdTimer = null;
  /** True if the last result came in time. Waiting for a distant server would only stall the animation. */
  #isServerQuick = true;
  /** True from a result's arrival until it's painted, so that a series of commands can't hold the picture. */
  #hasResult = false;

  /** @param {(atMs: number) => void} paint */
  constructor(paint) {
    this.#paint = paint;
  }

  /** Paint in the next frame. */
  request() {
    if (this.#isRequested || this.#holdTimer !== null) return;
    this.#isRequested = true;
    requestAnimationFrame((atMs) => {
      this.#isRequested = false;
      if (this.#holdTimer !== null) return;
      this.#hasResult = false;
      this.#paint(atMs);
    });
  }

  /** Paint without waiting for a frame. */
  paintNow() {
    this.#paint(performance.now());
  }

  /** Keep the next frame free for the result of a command that has just been sent. */
  hold() {
    if (this.#sentAtMs !== null) return;
    this.#sentAtMs = performance.now();
    if (this.#isServerQuick && !this.#hasResult)
      this.#holdTimer = setTimeout(() => this.#resume(), HOLD_MS_MAX);
  }

  /** Paint the command's result, which has arrived. */
  release() {
    if (this.#sentAtMs === null) return;
    this.#isServerQuick = performance.now() - this.#sentAtMs <= HOLD_MS_MAX;
    this.#sentAtMs = null;
    this.#hasResult = true;
    this.#resume();
  }

  #resume() {
    clearTimeout(this.#holdTimer ?? undefined);
    this.#holdTimer = null;
    this.request();
  }
}
