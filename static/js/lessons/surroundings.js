/** Draws what's around a lesson's step: the bar of steps, the notice about the cluster, and the footer. */
import { byId } from "../core/dom.js";
import { words } from "../core/word-marks.js";
import { reveal } from "./reveal.js";

/** @import { LessonPanel } from "./lesson.js" */

const button = (/** @type {string} */ id) => /** @type {HTMLButtonElement} */ (byId(id));

/** @param {LessonPanel} panel @param {string} step @param {string[]} done */
export function drawBar({ root }, step, done) {
  for (const link of root.querySelectorAll("[data-to]")) {
    const id = link.getAttribute("data-to") ?? "";
    link.className = done.includes(id) ? "done" : "";
    link.ariaCurrent = id === step ? "step" : null;
    link.ariaLabel = `${link.getAttribute("data-name")}${done.includes(id) ? ", done" : ""}`;
  }
}

/** Show that the room is running something else: another tab took it over, or a new run was started. */
export function drawAbsence() {
  byId("away").toggleAttribute("data-absent", true);
  byId("away").hidden = false;
  byId("away-says").textContent = "The cluster is running something else now.";
}

/** @param {LessonPanel} panel @param {LessonState} lesson */
export function drawNotices(panel, lesson) {
  const says = placeWords(panel, lesson);
  byId("away").hidden = says === "";
  byId("away").removeAttribute("data-absent");
  byId("away-says").replaceChildren(...words(says));
  byId("stopped").hidden = lesson.stopped === null;
  byId("stopped").textContent = lesson.stopped === null ? "" : `The experiment stopped: ${lesson.stopped}`;
}

/** Describe the cluster, unless it shows the step's own scene. @param {LessonPanel} panel @param {LessonState} lesson */
function placeWords({ current, questions }, { place, playing }) {
  if (place === "explore") return "You’re exploring: everything is allowed, and nothing is scored.";
  if (place?.startsWith("show:")) {
    const [id, name] = place.slice("show:".length).split(".");
    const option = questions.get(id)?.options.find((each) => each.dataset.option === name);
    const text = option?.querySelector(".text")?.textContent ?? "";
    return playing === null ? `Here’s why it isn’t “${text}”.` : `Watch why it isn’t “${text}”.`;
  }
  const isAside = place?.startsWith("run:") && playing === null && current.has_task;
  return isAside ? "This is the experiment’s cluster." : "";
}

/**
 * @param {LessonPanel} panel @param {LessonState} lesson
 * @param {{ done: string[], isFinished: boolean }} ticks with those of earlier visits
 * @param {boolean} isOpening true if the step has just appeared
 */
export function drawFoot({ current, plan, root, isNew }, lesson, ticks, isOpening) {
  const { kind, done, challenge, goal, playing, place } = lesson;
  const isLast = current.place === plan.steps.length - 1;
  const isDone = done.includes(current.id);
  button("go-back").disabled = current.place <= 0;
  button("show-me").hidden = !current.has_task || challenge?.par === null;
  button("show-me").ariaDisabled = String(playing?.kind === "show");
  const go = button("go-on");
  go.disabled = false; // Until the first step is drawn, a press would skip it.
  go.hidden = isLast && "framed" in document.body.dataset;
  go.classList.toggle("primary", isDone);
  if (!isLast) go.textContent = ticks.done.includes(current.id) ? "Next →" : "Skip →";
  else if (root.dataset.press) go.textContent = root.dataset.press;
  else go.textContent = root.dataset.next ? `Next ${kind === "interview" ? "question" : kind} →` : "Finish";
  if (kind === "lesson" || kind === "outage") go.dataset.onward = go.textContent;
  const isAgain = challenge !== null && challenge.par !== null && goal?.reached !== true;
  const isOver = isLast && !isAgain && ticks.isFinished;
  // A summary is read from the top, and so is the report that ends an outage.
  if (isOver && !isOpening && !["challenge", "outage"].includes(kind) && byId("finish").hidden)
    reveal(byId("finish"));
  byId("finish").hidden = !isOver;
  button("explore").hidden = place === "explore";
  button("explore").disabled = playing !== null;
  document.getElementById("again")?.toggleAttribute("hidden", isNew);
}
