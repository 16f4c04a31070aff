/**
 * A spoken answer. The recording stays in this page's memory: it is never sent or saved, and it's gone with
 * the page or the next question.
 */
import { make, makeButton } from "../core/dom.js";
import { stopwatch } from "../core/phrases.js";

/** Messages for each reason why recording isn't possible. @type {Record<string, string>} */
const REFUSALS = {
  NotAllowedError: "Your browser blocked the microphone. Allow it for this page, or type your answer.",
  NotFoundError: "No microphone found. Type your answer, or just say it aloud.",
  NotReadableError: "Another program is using the microphone. Close it, or type your answer.",
};
const OTHERWISE = "The microphone didn’t work. Type your answer, or just say it aloud.";
const UNAVAILABLE = "This browser can’t record on this page. Type your answer, or just say it aloud.";

/** The recording of one answer, with its button and status text. */
export class Voice {
  /** @type {MediaRecorder | null} */
  #recorder = null;
  /** The player for the recording. @type {HTMLElement | null} */
  player = null;
  /** @type {Promise<void>} */
  #saved = Promise.resolve();
  #address = "";
  #startedMs = 0;
  #lengthMs = 0;
  #isAsking = false;
  /** False if the answer ended while the browser was still asking for the microphone. */
  #isWanted = false;

  /** @param {(isAsking: boolean) => void} asking called when the browser starts and stops asking for microphone access */
  constructor(asking) {
    this.asking = asking;
    this.button = makeButton("", () => void this.turn(), {
      className: "button record",
      "aria-keyshortcuts": "Alt+R",
      title: "Alt R",
    });
    /** Next to the button, not inside it: a screen reader would announce every second. */
    this.time = make("span.record-time", { "aria-hidden": "true" });
    this.says = make("p.hint", { role: "status" });
    this.#name("Record");
    addEventListener("pagehide", () => this.discard());
  }

  get isRecording() {
    return this.#recorder !== null;
  }

  /** Start or stop recording. */
  async turn() {
    if (this.#isAsking) return;
    if (this.isRecording) return void (await this.stop());
    if (!navigator.mediaDevices || typeof MediaRecorder === "undefined")
      return void (this.says.textContent = UNAVAILABLE);
    this.#isAsking = this.#isWanted = true;
    this.asking(true);
    this.says.textContent = "Your browser is asking for permission to use the microphone.";
    try {
      this.#begin(await navigator.mediaDevices.getUserMedia({ audio: true }));
    } catch (error) {
      this.says.textContent = REFUSALS[error instanceof Error ? error.name : ""] ?? OTHERWISE;
    }
    this.#isAsking = false;
    this.asking(false);
  }

  /** Show the recording time. */
  tick() {
    if (this.isRecording) this.time.textContent = stopwatch((performance.now() - this.#startedMs) / 1000);
  }

  /** Stop recording, if it's running, and make the answer playable. */
  async stop() {
    this.#isWanted = false;
    if (this.#recorder?.state === "recording") this.#recorder.stop();
    await this.#saved;
  }

  /** Return a player for the answer, or `null` if nothing was recorded. @returns {HTMLElement | null} */
  playback() {
    if (this.#address === "") return null;
    const name = "Your recorded answer";
    const player = make("audio", { controls: true, src: this.#address, "aria-label": name });
    // A recording doesn't know its length until the player has sought to its end.
    player.addEventListener("loadedmetadata", () => {
      if (player.duration !== Infinity) return;
      player.addEventListener("durationchange", () => (player.currentTime = 0), { once: true });
      player.currentTime = Number.MAX_SAFE_INTEGER;
    });
    this.player = make(
      "figure.spoken",
      make("figcaption", `Your answer, ${stopwatch(this.#lengthMs / 1000)}`),
      player,
    );
    return this.player;
  }

  /** Discard the recording and release the microphone. */
  discard() {
    this.#isWanted = false;
    if (this.#recorder !== null) release(this.#recorder.stream);
    this.#recorder = null;
    this.#forget();
    this.#name("Record");
  }

  #forget() {
    if (this.#address !== "") URL.revokeObjectURL(this.#address);
    this.#address = "";
    this.player?.remove();
  }

  /** @param {MediaStream} stream */
  #begin(stream) {
    if (!this.#isWanted) {
      this.says.textContent = "";
      return release(stream);
    }
    this.#forget();
    /** @type {MediaRecorder} */
    let recorder;
    try {
      recorder = new MediaRecorder(stream);
    } catch (error) {
      release(stream);
      throw error;
    }
    /** @type {Blob[]} */
    const pieces = [];
    recorder.addEventListener("dataavailable", ({ data }) => pieces.push(data));
    this.#saved = new Promise((saved) =>
      recorder.addEventListener("stop", () => {
        release(stream);
        if (this.#recorder !== recorder) return saved(); // The recording was discarded.
        this.#recorder = null;
        this.#lengthMs = performance.now() - this.#startedMs;
        this.#address = URL.createObjectURL(new Blob(pieces, { type: recorder.mimeType }));
        this.#name("Record again");
        this.says.textContent = `Recorded ${stopwatch(this.#lengthMs / 1000)}. You can play it back once you’ve answered.`;
        saved();
      }),
    );
    this.#recorder = recorder;
    this.#startedMs = performance.now();
    recorder.start();
    this.says.textContent = "Recording. It stays on this page and isn’t saved.";
    this.#name("Stop");
    const timer = setInterval(() => (this.#recorder === recorder ? this.tick() : clearInterval(timer)), 250);
    this.tick();
  }

  /** @param {string} label */
  #name(label) {
    this.button.dataset.recording = String(this.isRecording);
    this.button.replaceChildren(label, this.isRecording ? this.time : "");
  }
}

/** @param {MediaStream} stream */
function release(stream) {
  for (const track of stream.getTracks()) track.stop();
}
