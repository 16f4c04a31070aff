/** The picture of one recorded run, drawn as its lesson or sentence asks. */
import { cueAt } from "../../core/state.js";
import { needsOf } from "../../diagram/legend/needs.js";
import { spotOf } from "../../diagram/emphasis/spots.js";
import { isBusy, sentenceOf } from "../../diagram/wording.js";
import { sentenceLook } from "../../diagram/emphasis/sentence-marks.js";
import { makeTrack } from "../../panels/pictures/drag-track.js";
import { choice } from "./choice.js";
import { askedBy } from "../../diagram/reads/reading.js";
import { Fitter, plainLook } from "./fitter.js";
import { recordingOf, statesOf } from "./recordings.js";

/** @import { Look } from "../../diagram/look.js" */
/** @import { Showing } from "./picture.js" */

const TRACK_HEIGHT = 90;
/** Below this width, a track's legend takes up to two more lines. */
const WRAPPED_LEGEND = { width: 600, height: 36 };
/** Up to this many nodes leave room for larger print on a 4:3 wall. */
const FEW_NODES_MAX = 5;

export class ClusterScene {
  trackHeight = 0;
  /** @type {Pick<import("../../diagram/stage.js").View, "history" | "untilUs" | "dragging">} */
  #figure = {};
  #switch = () => void this.#choose().then(this.showing.redraw, () => {});

  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @param {Showing} showing */
  static async of(sheet, recording, picture, showing) {
    const scene = new ClusterScene(sheet, recording, picture, showing);
    await scene.#choose();
    document.addEventListener("wall:picture", scene.#switch);
    if (recording.figure) scene.trackHeight = TRACK_HEIGHT * (recording.figure.sides.length - 1);
    else if (picture.track) {
      sheet.append(makeTrack(picture.track, picture.track.answer ?? picture.track.found.length - 1));
      scene.trackHeight = TRACK_HEIGHT;
    }
    return scene;
  }

  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @param {Showing} showing */
  constructor(sheet, recording, picture, showing) {
    this.stateAt = statesOf(recording);
    this.endUs = recording.beats[recording.beats.length - 1].at_us;
    // The part to show is chosen once, so that nothing jumps when a node or a shard is added.
    this.states = [this.stateAt(Infinity), this.stateAt(-Infinity)];
    const look = lookOf(picture, this.states[0], showing);
    // Given logs need no client to write them.
    const { given, clients } = this.states[0];
    look.lacksClients = Boolean(given) && !Object.values(clients).some(isBusy);
    this.sheet = sheet;
    sheet.classList.toggle("only-nodes", picture.has_only_nodes === true);
    this.followsRun = picture.topics === undefined;
    // As in the playground, a client only appears once it acts, unless it has a name.
    if (this.followsRun) look.hidesIdleClients = this.states[0].run.names?.[2] === undefined;
    this.fitter = new Fitter(sheet, look, { paint: showing.redraw }, recording.lag);
    this.picture = picture;
    this.hasCaptions = !recording.is_brisk;
    this.showing = showing;
    const { figure } = recording;
    const place = (picture.track?.found.length ?? 1) - 1;
    // The conclusion rests on the last value that does harm, so its band is whole.
    if (figure) this.#figure.dragging = { figure, place, isTried: (each) => each <= place };
  }

  /** Choose between the two pictures, and fetch the run's past if that's needed. */
  async #choose() {
    const { history: key, is_space_time = false } = this.picture;
    // A figure's headline could answer an open question.
    const isWanted = () => (this.showing.isAsked ? is_space_time : (choice.isSpaceTime ?? is_space_time));
    if (key && isWanted() && !this.#figure.history) {
      const { state, steps, beats } = await recordingOf(key);
      const shard = askedBy(this.states[0]).at(-1)?.shard;
      const history = { steps, shard, stateAt: () => /** @type {ClusterState} */ (state) };
      this.#figure = { history, untilUs: beats[0].at_us };
    }
    this.fitter.stage.set({ isSpaceTime: Boolean(this.#figure.dragging || (key && isWanted())) });
  }

  /** @param {number} width @param {boolean} [isWhole] */
  heightFor(width, isWhole) {
    const isWrapped = width < WRAPPED_LEGEND.width && this.sheet.querySelector(".drag-track") !== null;
    const legendHeight = isWrapped ? WRAPPED_LEGEND.height : 0;
    return this.fitter.heightFor(this.states, width, isWhole) + this.trackHeight + legendHeight;
  }

  layOut() {
    this.#choosePrint(this.states[0]);
    this.fitter.layOut(this.states);
  }

  /** Choose the size of print for a state, and return whether that's another one. @param {ClusterState} state */
  #choosePrint({ nodes, shards }) {
    const { classList } = this.sheet;
    const hasFew =
      Object.keys(nodes).length <= FEW_NODES_MAX &&
      !(shards?.length > 1) &&
      !this.fitter.stage.look.isSpaceTime;
    return classList.contains("few-nodes") !== classList.toggle("few-nodes", hasFew);
  }

  /** @param {number} timeUs */
  draw(timeUs, isMoving = false) {
    const state = this.stateAt(timeUs);
    if (this.#choosePrint(state)) this.fitter.layOut(this.states);
    if (this.followsRun) followRun(this.fitter.stage, state);
    // The next moment's command is given at the very instant at which this one rests.
    const endsAtCommand = this.picture.is_moment === true && this.picture.until_ms === undefined;
    const earlyUs = Number(endsAtCommand && timeUs < (this.#figure.untilUs ?? 0));
    const hasBubble = this.hasCaptions && this.showing.isPlaying && !this.picture.is_moment;
    if (this.fitter.stage.look.isSpaceTime)
      this.fitter.drawSpaceTime({ state, timeUs: timeUs - earlyUs, ...this.#figure });
    else this.fitter.draw(state, timeUs, { isMoving }, hasBubble);
    const caption = this.hasCaptions ? captionOf(state, timeUs) : null;
    if (caption) this.sheet.classList.toggle("had-bubble", "captioned" in this.fitter.stage.host.dataset);
    return caption;
  }

  /** @param {number} timeUs */
  sentenceAt(timeUs) {
    return this.hasCaptions ? (captionOf(this.stateAt(timeUs), timeUs)?.text ?? "") : "";
  }

  close() {
    document.removeEventListener("wall:picture", this.#switch);
    this.fitter.stage.close();
  }
}

/** Return what's being said at a time, or null. @param {Pick<ClusterState, "moment">} state @param {number} timeUs */
export function captionOf({ moment }, timeUs) {
  const cue = cueAt(moment, timeUs);
  return cue && { text: sentenceOf(cue), tone: cue.tone };
}

/** Draw a run that no text introduces as the playground does: terms and empty entries wait until they decide something. @param {Fitter["stage"]} stage @param {ClusterState} state */
export function followRun(stage, state) {
  const needed = Object.entries(needsOf(state)).flatMap(([topic, isNeeded]) => (isNeeded ? topic : []));
  const topics = [...new Set([...stage.look.topics, "majority", ...needed])];
  stage.set({ topics, hides: topics.includes("bookkeeping") ? [] : ["bookkeeping"], namesSlowLinks: true });
}

/** @param {Partial<SlidePicture>} picture @param {ClusterState | null} state @param {Partial<Showing>} showing @returns {Partial<Look>} */
export function lookOf(picture, state, { isPlaying = false, isAsked = false, hasFixedNodes = false }) {
  const { is_plain = false, is_moment = false, topics = [], focus, marks, below = "", proof } = picture;
  // A key moment is a film that has been stopped.
  const isFilm = isPlaying || is_moment;
  const isFigure = is_moment && picture.until_ms === undefined;
  const spot = proof ? spotOf(proof) : null;
  /** @type {Partial<Look>} */
  const step = {
    ...plainLook(is_plain),
    isFilm,
    isAsked,
    hasFixedNodes,
    playedUs: picture.played_us ?? null,
    operation: picture.operation ?? null,
    callouts: picture.callouts ?? [],
    hasEarlier: picture.has_earlier === true,
    topics,
    hidesIdleClients: !isFigure && (!is_plain || marks !== undefined || state?.run.names?.[2] === undefined),
    losses: is_plain && isPlaying && !is_moment ? "delayed" : "shown",
    logs: /** @type {Look["logs"]} */ (focus?.logs ?? "auto"),
    // As in the playground, unless a lesson says what to show.
    hasRowDetails: focus === undefined,
    entries: focus?.entries ?? undefined,
    gauge: focus?.gauge ?? "",
    shows: focus?.shows ?? [],
    values: focus?.values ?? [],
    targets: focus?.targets ?? [],
    // Lost writes have a frame already.
    spot: spot === null || "lost" in spot || "chart" in spot ? null : spot,
  };
  return sentenceLook(marks, below, state, step);
}
