/** Shows how far the learner has come with a step's task: its goal, a nudge, and the hints. */
import { make, setText } from "../core/dom.js";
import { told } from "./questions.js";
import { reveal } from "./reveal.js";

/** A clause's mark and words, by its class. */
const CLAUSE_STATES = {
  kept: ["", "so far"],
  held: ["✓", "done"],
  broken: ["✗", "no longer possible: restore the scene"],
  "": ["", "not yet"],
};

/** @param {HTMLElement} step @param {LessonState} lesson */
export function drawTask(step, lesson) {
  const { goal, nudge, hints, hints_left: left } = lesson;
  const part = (/** @type {string} */ name) =>
    /** @type {HTMLElement} */ (step.querySelector(`.task .${name}`));
  // Each attempt is judged anew. An earlier success only shows while the stage has another run.
  const isDone = goal?.reached ?? (lesson.challenge === null && lesson.done.includes(lesson.step));
  if (goal === null) setText(part("tally"), isDone ? "done" : "");
  else setText(part("tally"), `${isDone ? goal.of : goal.held} of ${goal.of} done`);
  for (const row of step.querySelectorAll("[data-clause]")) {
    const clause = goal?.clauses.find((each) => each.id === row.getAttribute("data-clause"));
    const state = (row.className = isDone ? "held" : stateOf(clause));
    setText(row.querySelector(".tick"), CLAUSE_STATES[state][0]);
    setText(row.querySelector(".state"), CLAUSE_STATES[state][1]);
  }
  const note = noteOf(lesson, isDone);
  part("task-note").hidden = note === "";
  setText(part("task-note"), note);
  const [box, says] = [part("nudge"), nudge?.says ?? ""];
  box.hidden = nudge === null || isDone;
  if (box.dataset.says !== says) told(box, (box.dataset.says = says));
  const list = part("hints");
  while (list.childElementCount < hints.length) list.append(told(make("li"), hints[list.childElementCount]));
  while (list.childElementCount > hints.length) list.lastElementChild?.remove();
  part("take-hint").hidden = left === 0 || isDone;
  setText(part("take-hint"), `${hints.length === 0 ? "Hint" : "Another hint"} (${left} left)`);
  // An impossible challenge ends with its question.
  const isOver = isDone || (lesson.challenge?.par === null && lesson.done.length > 0);
  revealNews(step.querySelectorAll(isOver ? ".explain" : ".hints li, .nudge, .task-note"));
}

/** The texts that the learner has been shown. @type {Map<Element, string | null>} */
let seen = new Map();

/** Bring each part into view that has just appeared or changed. @param {Iterable<Element>} parts */
function revealNews(parts) {
  const shown = [...parts].filter((part) => !part.hasAttribute("hidden"));
  shown.filter((part) => seen.get(part) !== part.textContent).forEach(reveal);
  seen = new Map(shown.map((part) => [part, part.textContent]));
}

/** Until the rest is done, an unbroken condition is only met "so far". @param {LessonClause | undefined} clause */
function stateOf(clause) {
  if (clause?.held) return clause.keeps ? "kept" : "held";
  return clause?.broken ? "broken" : "";
}

/** @param {LessonState} lesson @param {boolean} isDone */
function noteOf({ goal, challenge, place, playing }, isDone) {
  if (isDone)
    return (challenge ?? goal)?.shown ? "This is our solution. Restore the scene to play your own." : "";
  if (goal?.late) return "Time’s up. Restore the scene to try again.";
  if (goal?.clauses.some((each) => each.broken))
    return "You can’t reach the goal from here any more. Restore the scene to try again.";
  const isAway = place !== null && goal === null && playing === null;
  return isAway ? `Go back to the ${challenge ? "challenge" : "lesson"} to have your solution checked.` : "";
}
