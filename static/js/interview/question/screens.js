// @ts-check
/**
 * Divides a question's steps into screens, each with one thing to do. An author may put any blocks in any step,
 * in any order, so the screens follow from the blocks and never from a step's id.
 */

/**
 * A block of a step, as far as it matters here. `activity` is a prediction or an experiment.
 * @template Part
 * @typedef {{ kind: "text" | "short_answer" | "hides" | "follow-up" | "senior" | "quiz" | "activity" | "task", ids: string[], part: Part }} Block
 */
/**
 * @template Part
 * @typedef {object} Screen
 * @property {"ask" | "compare" | "sentence" | "follow-up" | "senior" | "quiz" | "cluster"} kind `quiz` has a senior's notes in place of the cluster
 * @property {string} step
 * @property {string} id tells it from the step's other screens
 * @property {string} stage its name in the stage bar
 * @property {Part[]} parts what it shows of its step
 */

const WRAP_UP = "Wrap-up";

/**
 * Return all screens in order. The first two are the bare question and the comparison.
 * @template Part @param {{ id: string, blocks: Block<Part>[] }[]} steps @returns {Screen<Part>[]}
 */
export function screensOf(steps) {
  const [first] = steps;
  // A first step with nothing to do only says what the answer should cover.
  const isOpening = first.blocks.every(({ kind }) => kind === "text");
  const opening = isOpening ? first.blocks.map(({ part }) => part) : [];
  return [
    { kind: "ask", step: first.id, id: "question", stage: "Answer", parts: opening },
    { kind: "compare", step: first.id, id: "compare", stage: "Compare", parts: [] },
    ...steps.slice(isOpening ? 1 : 0).flatMap((step) => screensOfStep(step, step === steps.at(-1))),
  ];
}

/** @template Part @param {{ id: string, blocks: Block<Part>[] }} step @param {boolean} isLast @returns {Screen<Part>[]} */
function screensOfStep({ id: step, blocks }, isLast) {
  /** @type {Screen<Part>[]} */
  const screens = [];
  /** The parts of the newest screen. Text joins the block before it, or else the first one. @type {Part[]} */
  let parts = [];
  let isActivity = false;
  const senior = blocks.find(({ kind }) => kind === "senior")?.part;
  for (const { kind, ids, part } of blocks) {
    const joins = kind === "text" || (isActivity && ["activity", "task", "quiz"].includes(kind));
    if (!joins && screens.length > 0) parts = [];
    parts.push(part);
    if (joins) continue;
    isActivity = kind === "activity" || kind === "task";
    const add = (/** @type {Screen<Part>["kind"]} */ shown, /** @type {string} */ stage) =>
      screens.push(...ids.map((id) => ({ kind: shown, step, id, stage, parts })));
    if (kind === "short_answer") add("sentence", "Play");
    else if (kind === "hides") add("sentence", "What it hides");
    else if (kind === "follow-up") add("follow-up", "Follow-ups");
    else if (kind === "task") add("cluster", "Try it");
    else if (kind === "senior") add("senior", WRAP_UP);
    else if (kind === "quiz" && senior !== undefined) {
      parts.push(senior);
      add("quiz", WRAP_UP);
    } else add("cluster", isActivity ? "Predict" : isLast ? WRAP_UP : "Quiz");
  }
  if (screens.length === 0)
    return [{ kind: "cluster", step, id: "text", stage: isLast ? WRAP_UP : "Read", parts }];
  // What a senior adds would give the follow-ups' answers away.
  const end = screens.findLastIndex(({ kind }) => kind === "follow-up") + 1;
  const isEarly = (/** @type {Screen<Part>} */ { kind }, /** @type {number} */ place) =>
    kind === "senior" && place < end;
  const early = screens.filter(isEarly);
  return screens.filter((screen) => !early.includes(screen)).toSpliced(end - early.length, 0, ...early);
}

/** Group neighbouring screens by their stage. @template Part @param {Screen<Part>[]} screens */
export function stagesOf(screens) {
  /** @type {{ id: string, name: string, screens: Screen<Part>[] }[]} */
  const stages = [];
  for (const screen of screens) {
    const last = stages.at(-1);
    if (last?.name === screen.stage) last.screens.push(screen);
    else stages.push({ id: String(stages.length), name: screen.stage, screens: [screen] });
  }
  return stages;
}
