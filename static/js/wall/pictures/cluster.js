// @ts-check
/** The picture of one recorded run, drawn as its lesson or sentence asks. */
import { cueAt, withoutLosses } from "../../core/state.js";
import { spotOf } from "../../diagram/spots.js";
import { sentenceOf } from "../../diagram/wording.js";
import { logStyleOf, topicsOf } from "../../interview/question/sentence-marks.js";
import { statesOf } from "./recordings.js";
import { Stage } from "./stage.js";

/** @typedef {import("./picture.js").Showing} Showing */

export class ClusterScene {
  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @param {Showing} showing */
  static async of(sheet, recording, picture, showing) {
    const scene = new ClusterScene(sheet, recording, picture, showing);
    await scene.stage.load();
    return scene;
  }

  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @param {Showing} showing */
  constructor(sheet, recording, picture, showing) {
    this.stateAt = statesOf(recording);
    // What's shown is chosen once, so that nothing jumps when a node or a shard is added.
    this.states = [this.stateAt(Infinity), this.stateAt(-Infinity)];
    this.delaysLosses = Boolean(picture.is_plain && showing.isPlaying);
    this.stage = new Stage(sheet, { ...lookOf(picture, this.states[0]), ...showing, lag: recording.lag });
  }

  /** @param {number} width */
  heightFor(width) {
    return this.stage.heightFor(this.states, width);
  }

  layOut() {
    return this.stage.layOut(this.states);
  }

  /** @param {number} timeUs */
  draw(timeUs) {
    const state = this.stateAt(timeUs);
    this.stage.draw(this.delaysLosses && hasTwoLeaders(state) ? withoutLosses(state) : state, timeUs);
    return captionOf(state, timeUs);
  }

  /** @param {number} timeUs */
  sentenceAt(timeUs) {
    return captionOf(this.stateAt(timeUs), timeUs)?.text ?? "";
  }

  close() {
    this.stage.close();
  }
}

/** Return what's being said at a time, or null. @param {Pick<ClusterState, "moment">} state @param {number} timeUs */
export function captionOf({ moment }, timeUs) {
  const cue = cueAt(moment, timeUs);
  return cue && { text: sentenceOf(cue), tone: cue.tone };
}

/** While the leader that accepted a write still leads, nobody knows that it's lost. @param {ClusterState} state */
const hasTwoLeaders = ({ nodes }) =>
  Object.values(nodes).filter(({ state, replicas }) => state === "up" && replicas[0]?.role === "leader")
    .length > 1;

/** @param {SlidePicture} picture @param {ClusterState} state @returns {import("./stage.js").Look} */
function lookOf({ is_plain = false, topics = [], focus, marks, below = "", proof }, state) {
  // There's room for one gauge or chart: a sentence's own, or else its step's.
  const kept = below === "" ? focus : undefined;
  const spot = proof ? spotOf(proof) : null;
  return {
    isPlain: is_plain,
    showsIdleClients: is_plain && marks === undefined && state.run.names?.[2] !== undefined,
    topics: marks ? topicsOf(marks) : topics,
    marks,
    logs: marks
      ? logStyleOf(marks, state, focus?.logs)
      : /** @type {import("../../diagram/layout.js").LogStyle} */ (focus?.logs ?? "columns"),
    entries: focus?.entries ?? undefined,
    gauge: kept?.gauge ?? below,
    targets: kept?.targets ?? [],
    // Lost writes have a frame already.
    spot: spot === null || "lost" in spot || "chart" in spot ? null : spot,
  };
}
