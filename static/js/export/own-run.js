/** Turns the run on a page into slides for an animation: they play it, and the last one rests on its end. */
import { make } from "../core/dom.js";
import { cueAt, paceOf } from "../core/state.js";
import { seconds } from "../core/vocabulary.js";
import { lineOf } from "../panels/playback/narrator.js";
import { clusterName } from "../panels/sharing/snapshot.js";
import { convert } from "../systems/film.js";
import { keepRecording } from "../wall/pictures/recordings.js";

const FILM_MS_MAX = 45_000;
/** A stretch without captions or traffic is cut after this long. */
const IDLE_MS_MAX = 1000;
/** The parts of the state at whose changes the pace may change. */
const PACES = ["moment", "pace", "timing", "command", "settings"];
const [RUN, PAST] = ["own-run", "own-run-past"];
const BLANK = {
  crumb: "",
  kicker: "",
  number: "",
  language: null,
  link: null,
  ahead: [],
  question: null,
  chosen: null,
  answer: null,
};

/** Return a run's pace, with the slow motion of its key moments. @param {Page["store"]} store @param {number} untilUs */
function beatsOf(store, untilUs) {
  const changesUs = store.steps
    .filter(({ patches }) => patches.some(([, [name]]) => PACES.includes(String(name))))
    .map(({ at_us }) => at_us);
  let [us, ms] = [store.earliestUs, 0];
  const beats = [{ at_us: us, position_ms: ms }];
  while (us < untilUs) {
    const state = /** @type {ClusterState} */ (store.stateAt(us));
    const cue = cueAt(paceOf(state), us);
    const nextUs = Math.min(
      untilUs,
      cue?.until_us ?? Infinity,
      changesUs.find((each) => each > us) ?? Infinity,
    );
    const rate = cue?.rate ?? 1;
    const lengthMs = (nextUs - us) / 1000 / rate;
    const hasTraffic = Object.values(state.clients).some(({ load }) => load.write || load.read);
    if (!cue && !hasTraffic && lengthMs > IDLE_MS_MAX) {
      beats.push({ at_us: us + IDLE_MS_MAX * 1000, position_ms: ms + IDLE_MS_MAX - 1 });
      ms += IDLE_MS_MAX;
    } else ms += lengthMs;
    us = nextUs;
    beats.push({ at_us: us, position_ms: ms });
  }
  return beats;
}

/** @param {Page} page @param {import("./download.js").Job} job @returns {Promise<Slide[]>} */
export async function ownFilm(page, { remarks }) {
  const { store, stage } = page;
  page.pause();
  await page.recall();
  const untilUs = store.shownUs > store.earliestUs ? store.shownUs : store.nowUs;
  const beats = beatsOf(store, untilUs);
  const untilMs = beats[beats.length - 1].position_ms;
  if (untilMs === 0)
    throw new Error("There’s nothing to animate yet. Play the run for a moment, and try again.");
  const fromMs = Math.max(0, untilMs - FILM_MS_MAX);
  const fromUs = Math.floor(convert(beats, fromMs, "position_ms", "at_us"));
  const [first, last] = [fromUs, untilUs].map((us) => /** @type {ClusterState} */ (store.stateAt(us)));
  if (fromUs > 0) {
    const part = `from ${seconds(last, fromUs)} to ${seconds(last, untilUs)}`;
    const way =
      fromMs > 0 ? " For an earlier part, go back to where it should end, and share from there." : "";
    remarks.add(`This run is too long for one animation, so you get the part ${part}.${way}`);
  }
  const steps = store.steps.slice(store.positionAt(fromUs), store.positionAt(untilUs));
  const { start } = store;
  keepRecording(RUN, { state: first, steps, beats, start });
  keepRecording(PAST, { state: last, steps: store.steps, beats: beats.slice(-1), start });
  /** @type {SlidePicture} */
  const picture = { kind: "cluster", recording: RUN, history: PAST, is_plain: true };
  picture.is_space_time = stage.look.isSpaceTime;
  if (store.lesson) {
    const { logs, entries = null, gauge, shows, values } = stage.look;
    picture.focus = { logs, entries, gauge, shows, values, targets: [], dim: false };
  }
  /** @param {Slide["kind"]} kind @param {string} title @param {number} from_ms @returns {Slide} */
  const slideOf = (kind, title, from_ms, html = "") => ({
    ...BLANK,
    ...{ id: kind, kind, title, html },
    picture: { ...picture, from_ms, until_ms: untilMs },
  });
  // The title names the mode, so a change of mode begins another slide.
  const slides = [slideOf("run", clusterName(first), fromMs)];
  for (const { at_us, position_ms } of beats.filter((each) => each.at_us > fromUs)) {
    const title = clusterName(/** @type {ClusterState} */ (store.stateAt(at_us)));
    const before = slides[slides.length - 1];
    if (title === before.title || !before.picture) continue;
    before.picture.until_ms = position_ms;
    slides.push(slideOf("run", title, position_ms));
  }
  const summary = make("p", lineOf(last, null, true, stage.look).text);
  return [
    ...slides,
    slideOf("result", clusterName(last), untilMs, new XMLSerializer().serializeToString(summary)),
  ];
}
