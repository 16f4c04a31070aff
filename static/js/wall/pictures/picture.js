/** A slide's picture in a box: still, playing its recording, or live. Several can stand on one page. */
import { Painter } from "../../diagram/painter.js";
import { stillness } from "../../diagram/stage.js";
import { convert, STEP_MS_MAX } from "../../systems/film.js";
import { ClusterScene } from "./cluster.js";
import { ComparisonScene } from "./comparison.js";
import { LiveScene } from "./live.js";
import { modesScene } from "./modes.js";
import { makeSheet, ZOOM } from "./print.js";
import { recordingOf } from "./recordings.js";
import { StoryScene } from "./story.js";
import { tableScene } from "./table.js";
import { whiteboardScene } from "./whiteboard.js";

/** @typedef {{ kind: "live", page: string, from: SlidePicture | null, isWhatIf?: boolean }} LiveRoom `from` is the picture that it continues */
/** @typedef {{ text: string, tone: string }} Caption */
/** @typedef {{ isPlaying?: boolean, isAsked?: boolean, hasFixedNodes?: boolean, redraw(): void }} Showing */

/**
 * One kind of picture. Lengths are in its own units: see `print.js`.
 * @typedef {object} Scene
 * @property {(width: number, isWhole?: boolean) => number} heightFor the least height that shows its evidence, or all of it
 * @property {() => void} layOut choose what to show, once it's on the page
 * @property {(timeUs: number, isMoving?: boolean) => Caption | null} draw
 * @property {(timeUs: number) => string} sentenceAt with reduced motion, each gets one still
 * @property {() => void} close
 */

/** The width of a box that spans the wall, in wall pixels. */
const FULL_WIDTH = 1760;
/** How many beats back a resumed run looks for its last caption. */
const BEATS_BACK = 6;

/** Fetch a recording before it's needed. @param {string} key */
export const prefetch = (key) => recordingOf(key).then(Boolean, () => false);

/**
 * Return the least height at which a box across the wall shows a picture's evidence, in wall pixels; 0 if unknown.
 * @param {SlidePicture | null} picture
 * @param {number} [width] of a box on a page that scrolls, which gets the height for all that fits this width
 */
export async function heightFor(picture, width) {
  if (picture === null || !(await prefetch(picture.recording))) return 0;
  const scene = await sceneOf(makeSheet(), picture, { redraw() {} });
  scene.close();
  return Math.ceil(ZOOM * (scene.heightFor((width ?? FULL_WIDTH) / ZOOM, width !== undefined) + 1));
}

/** @param {HTMLElement} sheet @param {SlidePicture} picture @param {Showing} showing @returns {Promise<Scene>} */
async function sceneOf(sheet, picture, showing) {
  const recording = await recordingOf(picture.recording);
  if (picture.kind === "story") return new StoryScene(sheet, recording, showing);
  if (picture.kind === "modes") return modesScene(sheet, recording, picture);
  if (picture.table) return tableScene(sheet, recording, picture.table, showing);
  if (picture.callouts && !picture.is_space_time) return whiteboardScene(sheet, recording, picture);
  const Kind = picture.kind === "comparison" ? ComparisonScene : ClusterScene;
  return Kind.of(sheet, recording, picture, showing);
}

export class Picture {
  #atUs = 0;
  #playedMs = 0;
  /** @type {{ sheet: HTMLElement, scene: Pick<Scene, "close"> } | null} */
  #shown = null;
  /** Counts the calls of `show`, so that the latest one wins. */
  #turn = 0;
  #isPaused = false;
  #caption = "";
  /** The live cluster, while one is shown. @type {LiveScene | null} */
  live = null;
  /** Draws the next frame of what's shown. @type {(atMs: number) => void} */
  #paint = () => {};
  /** Draws its recording at a position, now. The clock plays no part. @type {(playedMs: number) => void} */
  drawFrame = () => {};
  #painter = new Painter((atMs) => this.#paint(atMs));

  /**
   * @param {HTMLElement} box an empty, positioned element, measured in wall pixels
   * @param {{ onCaption?(text: string, tone: string): void, onEnd?(): void }} [listener]
   */
  constructor(box, listener = {}) {
    this.box = box;
    this.listener = listener;
  }

  /** The time of the run that's shown. */
  get atUs() {
    return this.#atUs;
  }

  /** How far its recording has played. */
  get playedMs() {
    return Math.ceil(this.#playedMs);
  }

  /** Go to a position of the recording that's playing or paused. @param {number} playedMs */
  seek(playedMs) {
    this.#playedMs = playedMs;
    this.#painter.request();
  }

  /**
   * Replace the picture. It resolves once the new one is drawn, and keeps the old one if it's rejected.
   * @param {SlidePicture | LiveRoom | null} picture
   * @param {{ still?: boolean, isAsked?: boolean, playedMs?: number, hasFixedNodes?: boolean }} [options] `still` shows the last moment without playing;
   *   `isAsked` hides the marks that would answer a question; `playedMs` resumes a run
   */
  async show(picture, { still = false, isAsked = false, playedMs = 0, hasFixedNodes = false } = {}) {
    const turn = ++this.#turn;
    if (picture === null) return this.#replace(null);
    if (picture.kind === "live") return this.#showLive(picture);
    const sheet = makeSheet();
    const scene = await sceneOf(sheet, picture, {
      isPlaying: !still,
      isAsked: isAsked || picture.is_asked,
      hasFixedNodes,
      redraw: () => this.#painter.request(),
    });
    const { beats } = await recordingOf(picture.recording);
    if (turn !== this.#turn) return scene.close();
    this.box.append(sheet);
    scene.layOut();
    this.#replace({ sheet, scene });
    const untilMs = picture.until_ms ?? beats[beats.length - 1].position_ms;
    this.#playedMs = playedMs;
    this.#play(scene, beats, still ? untilMs : (picture.from_ms ?? beats[0].position_ms), untilMs, !still);
  }

  /** @param {LiveRoom} room */
  #showLive({ page, from, isWhatIf }) {
    const sheet = makeSheet();
    this.#replace(null);
    this.box.append(sheet);
    const scene = new LiveScene(sheet, page, undefined, from, isWhatIf);
    [this.#shown, this.live] = [{ sheet, scene }, scene];
  }

  /** @param {Scene} scene @param {FilmBeat[]} beats @param {number} fromMs @param {number} untilMs @param {boolean} isPlaying */
  #play(scene, beats, fromMs, untilMs, isPlaying) {
    const resumedMs = fromMs + this.#playedMs;
    // A caption stays until there's another, so a resumed run needs the last one.
    const passed = beats.filter(({ position_ms }) => position_ms >= fromMs && position_ms < resumedMs);
    for (const { at_us } of isPlaying ? passed.slice(-BEATS_BACK) : []) this.#tell(scene.draw(at_us));
    const hasCaptions = isPlaying;
    let beforeMs = performance.now();
    /** The sentence whose still is shown. @type {string | null} */
    let sentence = null;
    this.#paint = (atMs) => {
      const isMoving = isPlaying && !this.#isPaused;
      if (isMoving) this.#playedMs += Math.min(STEP_MS_MAX, Math.max(0, atMs - beforeMs));
      const positionMs = Math.min(untilMs, fromMs + this.#playedMs);
      beforeMs = atMs;
      const atUs = Math.round(convert(beats, positionMs, "position_ms", "at_us"));
      if (stillness.matches && isMoving && positionMs < untilMs) {
        const said = scene.sentenceAt(atUs) || (sentence ?? "");
        if (said === sentence) return this.#painter.request();
        sentence = said;
      }
      this.#atUs = atUs;
      const caption = scene.draw(this.#atUs, isMoving && positionMs < untilMs && !stillness.matches);
      if (hasCaptions) this.#tell(caption);
      if (!isMoving) return;
      if (positionMs < untilMs) return this.#painter.request();
      isPlaying = false;
      this.listener.onEnd?.();
    };
    this.drawFrame = (playedMs) => {
      this.#paint = () => {}; // A paint between two frames would depend on the machine's speed.
      this.#tell(scene.draw(Math.round(convert(beats, fromMs + playedMs, "position_ms", "at_us")), true));
    };
    this.#paint(beforeMs);
  }

  /** @param {Caption | null} caption */
  #tell(caption) {
    if (caption !== null && caption.text !== this.#caption)
      this.listener.onCaption?.((this.#caption = caption.text), caption.tone);
  }

  /** @param {{ sheet: HTMLElement, scene: Pick<Scene, "close"> } | null} shown */
  #replace(shown) {
    this.#shown?.scene.close();
    this.#shown?.sheet.remove();
    [this.#shown, this.live] = [shown, null];
    this.#paint = this.drawFrame = () => {};
    this.#tell({ text: "", tone: "info" });
  }

  /** Hold a recording where it is, or let it go on. @param {boolean} isPaused */
  pause(isPaused) {
    this.#isPaused = isPaused;
    this.#painter.request();
  }

  close() {
    void this.show(null);
  }
}
