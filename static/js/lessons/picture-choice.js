/** Shows the whiteboard or the space-time figure when a step or a sentence asks for it. The learner's own choice lasts until the next run. */

let situation = "";

/** @param {Page} page @param {HTMLElement} step @param {LessonState} lesson */
export function choosePicture({ stage, still }, step, { place, playing, has_played, played_us, items }) {
  const item = place?.startsWith("item:") ? place.slice("item:".length) : "";
  const sentence = step.querySelector(`[data-sentence="${CSS.escape(item)}"][data-gauge="space-time"]`);
  const when = sentence ? "result" : step.querySelector("[data-space-time]")?.getAttribute("data-space-time");
  const isOver = playing === null && Boolean(item ? items[item] : has_played);
  const isSummary = playing === null && (place === null || "closing" in document.body.dataset);
  const points =
    isSummary && step.querySelector(place ? `[data-sketch="${CSS.escape(item)}"]` : ".whiteboard-points");
  const callouts = points ? JSON.parse(points.getAttribute("data-callouts") ?? "") : [];
  const isOnFigure = points ? points.hasAttribute("data-figure") : false;
  stage.set({
    whiteboard: points && !isOnFigure ? { callouts } : null,
    callouts: isOnFigure ? callouts : [],
  });
  document.body.toggleAttribute("data-whiteboard", Boolean(points));
  const needsCluster = place === "explore" || Boolean(points);
  const isResult = isOnFigure || (!needsCluster && when === "result" && isOver);
  const isSpaceTime = isResult || (!needsCluster && when === "always");
  stage.set({ playedUs: isResult ? played_us : null });
  document.body.toggleAttribute("data-two-pictures", isSpaceTime && !sentence && !isOnFigure);
  const operation = Number(sentence?.getAttribute("data-operation")) || null;
  const next = [step.dataset.step, place, isSpaceTime].join();
  if (next !== situation && still === null) stage.set({ isSpaceTime, operation });
  situation = next;
}
