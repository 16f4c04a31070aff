/** Plays slides into a GIF. Each frame is drawn for its position in the film, so any machine makes the same one. */
import { canvasOf } from "../panels/sharing/snapshot.js";
import { recordingOf } from "../wall/pictures/recordings.js";
import { WIDTH_PX } from "./hidden-wall.js";
import { loadLibrary } from "./loading.js";
import { indexed, pixelsOf, UNCHANGED } from "./palette.js";

const FILM_WIDTH_PX = 1280;
const FRAME_MS = 100;
/** How long a still stays: a while for its picture, and more for each word that's new. */
const REST_MS = { base: 1200, perWord: 220, least: 2500, most: 10_000 };
/** GIF's code for drawing a frame over the one before. */
const KEEPS_FRAME = 1;

/** Return a figure's slides without its votes. @param {DownloadedPart[]} parts @returns {Slide[]} */
export function scenesOf([{ slides, problem }]) {
  if (problem) throw new Error(problem);
  const isForVote = (/** @type {Slide} */ { kind, answer, picture }, /** @type {number} */ place) =>
    kind === "ask" || picture === null || (answer !== null && slides[place - 1]?.kind !== "run");
  const scenes = slides.filter((slide, place) => !isForVote(slide, place));
  return scenes.map((slide, place) => {
    // No speaker fills the pause while a key moment plays, so its sentence is there from the start.
    const isToldNext = slide.kind === "run" && slide.picture?.is_moment && scenes[place + 1]?.answer === null;
    const { html } = isToldNext ? scenes[place + 1] : slide;
    // An answer makes no sense without its question.
    const kicker = slide.answer && slide.question ? slide.question.ask : slide.kicker;
    return { ...slide, html, kicker, question: null, answer: null, chosen: null };
  });
}

/** Return the positions of a slide's frames. A still has one. @param {Slide} slide */
async function positionsMs({ kind, picture }) {
  if (kind !== "run" || picture === null) return [0];
  const { beats } = await recordingOf(picture.recording);
  const untilMs = picture.until_ms ?? beats[beats.length - 1].position_ms;
  const count = Math.ceil((untilMs - (picture.from_ms ?? beats[0].position_ms)) / FRAME_MS);
  return Array.from({ length: count }, (_, frame) => frame * FRAME_MS);
}

/** @param {Slide[]} slides @param {import("./download.js").Job} job @returns {Promise<Uint8Array<ArrayBuffer>>} */
export async function animate(slides, { wall, progress }) {
  const gif = (await loadLibrary("gifenc")).GIFEncoder();
  const positions = await Promise.all(slides.map(positionsMs));
  const total = positions.flat().length;
  /** A frame is written once the next one differs, because only then is its length known. */
  let [writeLast, delay, done, read] = [() => {}, 0, 0, ""];
  /** @type {Uint32Array | undefined} */
  let before;
  for (const [place, slide] of slides.entries()) {
    await wall.show(slide, "gif");
    for (const positionMs of positions[place]) {
      // Nothing else here gives the browser a turn, to paint the progress or to take a press on Cancel.
      await new Promise((resolve) => setTimeout(resolve));
      progress("Drawing the animation. Keep this tab in view.", done++ / total);
      if (slide.kind === "run") wall.view.picture.drawFrame(positionMs);
      const canvas = await canvasOf(wall.copy(wall.view.root), FILM_WIDTH_PX / WIDTH_PX);
      const pixels = pixelsOf(canvas);
      const frame = indexed(pixels, before);
      if (frame) {
        writeLast();
        const { palette, indices } = frame;
        const options = { palette, transparent: true, transparentIndex: UNCHANGED, dispose: KEEPS_FRAME };
        writeLast = () => gif.writeFrame(indices, canvas.width, canvas.height, { ...options, delay });
        [before, delay] = [pixels, 0];
      }
      delay += FRAME_MS;
    }
    if (slide.kind === "run") continue;
    const words = wall.all(".wall-words")[0].innerText.split(/\s+/);
    const fresh = words.filter((word) => !read.includes(word)).length;
    delay += Math.min(REST_MS.most, Math.max(REST_MS.least, REST_MS.base + fresh * REST_MS.perWord));
    read = words.join(" ");
  }
  writeLast();
  gif.finish();
  return gif.bytes();
}
