/** Trims the picture of an article's question. Its result has a picture of its own, so nothing will fill this one. */
import { lastIndex } from "../core/state.js";

/** Return a picture without the logs and charts that are empty in its state. @param {SlidePicture} picture @param {ClusterState} state @returns {SlidePicture} */
export function withoutEmptyParts(picture, { nodes }) {
  const { focus } = picture;
  const hasEntries = Object.values(nodes).some(({ replicas }) =>
    replicas.some((each) => each && lastIndex(each) > 0),
  );
  if (focus === undefined || hasEntries) return picture;
  const targets = focus.targets.filter((target) => !target.startsWith("chart:"));
  return { ...picture, focus: { ...focus, logs: "none", targets } };
}
