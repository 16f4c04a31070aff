/** Finds the next and the previous screen of a question. */

/**
 * @typedef {object} Visit
 * @property {QuestionScreen} ask the screen on which the candidate says their answer: with the picture, or without
 * @property {QuestionScreen | null} [followUp] the one to ask next in *Say it*
 * @property {boolean} needsAll true where every step counts, as in a homework
 * @property {boolean} isWatched
 */

/**
 * Return the next screen, or null if the question ends here.
 * @template {QuestionScreen} T @param {T[]} screens @param {T} screen @param {Visit} visit @returns {T | null}
 */
export function screenAfter(screens, screen, { needsAll, isWatched, followUp }) {
  const later = screens.slice(screens.indexOf(screen) + 1);
  if (screen.kind === "ask") return later.find(({ kind }) => kind === "compare") ?? null;
  if (screen.stage === "Say it" && !needsAll) return /** @type {T | undefined} */ (followUp) ?? null;
  if (screen.kind === "compare" && !isWatched) return screens[1];
  return later[0] ?? null;
}

/** @template {QuestionScreen} T @param {T[]} screens @param {T} screen @param {Visit} visit @returns {T | null} */
export function screenBefore(screens, screen, { ask }) {
  if (screen.kind === "compare") return /** @type {T} */ (ask);
  if (screen.kind === "ask" && screen.request === null) return screens[0];
  if (!screens.includes(screen)) return screens.find(({ kind }) => kind === "compare") ?? null;
  return screens[screens.indexOf(screen) - 1] ?? null;
}

/** Return the words on the button that leads from one screen to another. @param {QuestionScreen} screen @param {QuestionScreen} next */
export function onwardWords(screen, next) {
  if (next.kind === "ask") return "Now you say it";
  if (next.kind === "compare") return "Check my answer";
  if (next.kind === "follow-up" && next.stage === "Say it") return "Take a follow-up";
  if (screen.stage !== next.stage) return next.stage === "Watch" ? "Watch the answer" : next.stage;
  if (screen.topic !== next.topic) return `Next: ${next.topic}`;
  const words = { sentence: "Next sentence", sketch: "Sum it up", "follow-up": "Next follow-up" };
  return words[/** @type {keyof typeof words} */ (next.kind)] ?? "Next";
}
