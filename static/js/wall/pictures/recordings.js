/** Fetches the recordings of slides, and finds the state at a time of one. */
import { request } from "../../core/connection.js";
import { applySteps, firstAfter } from "../../core/store.js";

/** Enough for the slides ahead, and for going back a few. */
const KEPT_MAX = 24;

/** Least recently used first. @type {Map<string, Promise<SlideRecording & Film>>} */
const kept = new Map();

/** Return a recording, or a story's film. It's rejected if the server doesn't send it. @param {string} key */
export function recordingOf(key) {
  const recording = kept.get(key) ?? download(key);
  kept.delete(key);
  kept.set(key, recording);
  if (kept.size > KEPT_MAX) kept.delete([...kept.keys()][0]);
  return recording;
}

/** Let pictures show a recording that this page has made. @param {string} key @param {SlideRecording} recording */
export function keepRecording(key, recording) {
  kept.set(key, Promise.resolve(/** @type {SlideRecording & Film} */ (recording)));
}

/** @param {string} key @returns {Promise<SlideRecording & Film>} */
async function download(key) {
  try {
    const response = await request(`recordings/${encodeURIComponent(key)}.json`);
    if (!response.ok) throw new Error("Couldn’t load this picture.");
    return await response.json();
  } catch (problem) {
    kept.delete(key);
    throw problem;
  }
}

/** Return a function that gives a recording's state at a time. It's fastest while time goes forward. @param {SlideRecording} recording */
export function statesOf({ state: first, steps }) {
  let [state, position] = [/** @type {ClusterState} */ (first), 0];
  return (/** @type {number} */ timeUs) => {
    const end = firstAfter(steps, timeUs);
    if (end < position) [state, position] = [/** @type {ClusterState} */ (first), 0];
    [state, position] = [applySteps(state, steps.slice(position, end)), end];
    return state;
  };
}

/** Return such a function for the runs of a comparison. @param {SlideRecording} recording */
export function lanesOf(recording) {
  const stateAt = statesOf(recording);
  return (/** @type {number} */ timeUs) =>
    /** @type {ClusterState & { lanes: Record<string, ClusterState> }} */ (stateAt(timeUs)).lanes;
}
