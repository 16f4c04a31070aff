/** Turns the run on a page into slides for an animation: they play it, and the last one rests on its end. */
import { make } from "../core/dom.js";
import { cueAt, paceOf } from "../core/state.js";
import { CALM } from "../core/store.js";
import { seconds } from "../core/vocabulary.js";
import { showsWork } from "../diagram/traffic/rates.js";
import { lineOf } from "../panels/playback/sentence.js";
import { clusterName } from "../panels/sharing/snapshot.js";
import { convert } from "../systems/film.js";
import { keepRecording } from "../wall/pictures/recordings.js";

const FILM_MS_MAX = 45_000;
/** A stretch without captions or traffic is cut after this long. */
const IDLE_MS_MAX = 1000;
/** Under traffic, a longer gap between two captions gets the narrator's sentence. */
const GAP_MS_MAX = 500;
/** How often the sentence about traffic can change. */
const SAMPLE_US = 500_000;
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

/** @param {ClusterState} state */
const hasTraffic = ({ clients }) => Object.values(clients).some(({ load }) => load.write || load.read);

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
      hasTraffic(state) ? us + SAMPLE_US : Infinity,
      changesUs.find((each) => each > us) ?? Infinity,
    );
    const rate = cue?.rate ?? 1;
    const lengthMs = (nextUs - us) / 1000 / rate;
    if (!cue && !hasTraffic(state) && lengthMs > IDLE_MS_MAX) {
      beats.push({ at_us: us + IDLE_MS_MAX * 1000, position_ms: ms + IDLE_MS_MAX - 1 });
      ms += IDLE_MS_MAX;
    } else ms += lengthMs;
    us = nextUs;
    beats.push({ at_us: us, position_ms: ms });
  }
  return beats;
}

/** Return when somebody first acted in a playground, if its own opening write was over by then; or else 0. @param {Page["store"]} store @param {number} untilUs */
function firstActUs(store, untilUs) {
  const act = store.steps.find(
    ({ at_us, patches }) => at_us > 0 && patches.some(([, [name]]) => name === "command"),
  );
  if (store.start.scenario !== CALM || store.earliestUs > 0 || !act || act.at_us >= untilUs) return 0;
  return cueAt(store.stateAt(act.at_us - 1)?.moment ?? null, act.at_us - 1) ? 0 : act.at_us - 1;
}

/**
 * Divide a film wherever a slide's title or text changes, or its nodes' columns turn between logs and work.
 * @param {Page} page @param {FilmBeat[]} beats
 */
function stretchesOf({ store, stage: { look } }, beats) {
  /** @type {{ from: FilmBeat, title: string, says: string, hasWork: boolean }[]} */
  const stretches = [];
  let captionMs = -Infinity;
  for (const [place, from] of beats.slice(0, -1).entries()) {
    const state = /** @type {ClusterState} */ (store.stateAt(from.at_us));
    if (cueAt(state.moment, from.at_us)) captionMs = beats[place + 1].position_ms;
    // A caption stays until the next one, and traffic can go on for a long time without any.
    const isUntold = hasTraffic(state) && from.position_ms - captionMs >= GAP_MS_MAX;
    const says = isUntold ? lineOf(state, null, store.lesson === null, look).text : "";
    const [title, hasWork] = [clusterName(state), showsWork(state, store.lesson ? look.logs : "auto")];
    const last = stretches.at(-1);
    if (last?.title !== title || last.says !== says || last.hasWork !== hasWork)
      stretches.push({ from, title, says, hasWork });
  }
  return stretches;
}

/** @param {Slide["kind"]} kind @param {string} title @param {string} says @param {SlidePicture} picture @returns {Slide} */
function slideOf(kind, title, says, picture) {
  const html = says && new XMLSerializer().serializeToString(make("p", says));
  return { ...BLANK, id: kind, kind, title, html, picture };
}

/** @param {Page} page @param {import("./download.js").Job} job @returns {Promise<Slide[]>} */
export async function ownFilm(page, { wall, remarks }) {
  const { store, stage } = page;
  page.pause();
  await page.recall();
  const untilUs = store.shownUs > store.earliestUs ? store.shownUs : store.nowUs;
  const beats = beatsOf(store, untilUs);
  const end = beats[beats.length - 1];
  if (end.position_ms === 0)
    throw new Error("There’s nothing to animate yet. Play the run for a moment, and try again.");
  const { start } = store;
  const last = /** @type {ClusterState} */ (store.stateAt(untilUs));
  keepRecording(PAST, { state: last, steps: store.steps, beats: [end], start });
  /** @type {SlidePicture} */
  const picture = { kind: "cluster", recording: PAST, history: PAST, is_plain: true };
  picture.is_space_time = stage.look.isSpaceTime;
  if (store.lesson) {
    const { logs, entries = null, gauge, shows, values } = stage.look;
    picture.focus = { logs, entries, gauge, shows, values, targets: [], dim: false };
  }
  /** Return the picture of a part of the run. Its layout suits that part's end. @param {number} fromUs @param {number} toUs */
  const pictureOf = (fromUs, toUs) => {
    const steps = store.steps.slice(store.positionAt(fromUs), store.positionAt(toUs));
    const recording = `${RUN}-${fromUs}`;
    keepRecording(recording, {
      state: /** @type {ClusterState} */ (store.stateAt(fromUs)),
      steps,
      beats,
      start,
    });
    return { ...picture, recording };
  };
  const resultOf = (/** @type {SlidePicture} */ shown) =>
    slideOf("result", clusterName(last), lineOf(last, null, true, stage.look).text, shown);

  let beginsUs = firstActUs(store, untilUs);
  if (picture.is_space_time) {
    // The figure tells only the run's last story, so anything earlier would play over empty lanes.
    await wall.show(resultOf(pictureOf(untilUs, untilUs)), "gif");
    beginsUs = Number(wall.all(".space-time")[0].dataset.fromUs);
  }
  const beginsMs = convert(beats, Math.max(beginsUs, store.earliestUs), "at_us", "position_ms");
  const fromMs = Math.max(beginsMs, end.position_ms - FILM_MS_MAX);
  const fromUs = Math.floor(convert(beats, fromMs, "position_ms", "at_us"));
  if (fromMs > beginsMs || store.earliestUs > beginsUs) {
    const part = `from ${seconds(last, fromUs)} to ${seconds(last, untilUs)}`;
    const way =
      fromMs > beginsMs ? " For an earlier part, go back to where it should end, and share from there." : "";
    remarks.add(`This run is too long for one animation, so you get the part ${part}.${way}`);
  }

  const later = beats.filter(({ position_ms }) => position_ms > fromMs);
  const stretches = stretchesOf(page, [{ at_us: fromUs, position_ms: fromMs }, ...later]);
  let shown = pictureOf(untilUs, untilUs);
  const slides = stretches.map(({ from, title, says, hasWork }, place) => {
    const rest = stretches.slice(place + 1);
    if (hasWork !== stretches[place - 1]?.hasWork) {
      const turn = rest.find((each) => each.hasWork !== hasWork);
      shown = pictureOf(from.at_us, turn ? turn.from.at_us - 1 : untilUs);
    }
    const until_ms = (rest.at(0)?.from ?? end).position_ms;
    return slideOf("run", title, says, { ...shown, from_ms: from.position_ms, until_ms });
  });
  return [...slides, resultOf(shown)];
}
