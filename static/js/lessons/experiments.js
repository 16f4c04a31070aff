/** Shows the state of a step's experiments, and the commands of whatever is playing. */
import { byId, make } from "../core/dom.js";
import { reveal } from "./reveal.js";

/** The note below an experiment, by its state. @type {Record<string, string>} */
const RUN_NOTES = {
  locked: "Answer the question first.",
  later: "Run the experiment above first.",
  playing: "Watch the cluster.",
  done: "Done. Run it again?",
};

/** @param {import("./lesson.js").ShownStep} step @param {LessonState} lesson */
export function drawExperiments({ element, afterwards }, { runs, playing, goal, done, step }) {
  const isSolving = goal !== null && !goal.reached && !done.includes(step);
  let isNext = true;
  const all = [...element.querySelectorAll("[data-experiment]")];
  const ids = all.map((each) => each.getAttribute("data-experiment") ?? "");
  for (const [index, each] of all.entries()) {
    const run = ids[index];
    const [state, isAfterwards] = [runs[run], isSolving && afterwards.includes(run)];
    const press = /** @type {HTMLButtonElement} */ (each.querySelector("button"));
    // It keeps the focus while it's unavailable, and pressing it still explains why.
    press.ariaDisabled = String(state === "locked" || state === "later" || playing !== null);
    // Highlight only one button at a time. Experiments below an unsolved task come later.
    press.classList.toggle("primary", isNext && state !== "done" && !isAfterwards);
    each.toggleAttribute("data-played", state === "done");
    each.toggleAttribute("data-later", !isNext && state !== "done");
    // A run that goes on from another is replayed by the first one's button.
    each.toggleAttribute("hidden", state === "done" && each.hasAttribute("data-continues"));
    isNext &&= state === "done";
    const says = element.querySelector(`[data-says="${CSS.escape(run)}"]`);
    // A sentence describes the picture on which its run rests, so it goes when the next run starts.
    const isOnShow = state === "done" && !["playing", "done"].includes(runs[ids[index + 1]]);
    if (says instanceof HTMLElement && says.hidden === isOnShow) {
      says.hidden = !isOnShow;
      reveal(says);
    }
    const note = /** @type {HTMLElement} */ (each.querySelector(".hint"));
    note.textContent =
      RUN_NOTES[state] ?? (isAfterwards ? "Try it yourself first. This is for afterwards." : "");
  }
}

/** Show the script's lines below the item that is playing. @param {HTMLElement} here the step @param {LessonPlaying | null} playing */
export function drawPlayed(here, playing) {
  const list = byId("played");
  list.hidden = playing === null;
  if (playing === null) return;
  const id = CSS.escape(playing.id.split(".")[0]);
  const holder = {
    run: `[data-experiment="${id}"]`,
    show: `[data-task="${id}"]`,
    refute: `[data-question="${id}"]`,
    sentence: `[data-item="${id}"]`,
  }[playing.kind];
  const place =
    here.querySelector(holder) ?? here.querySelector(`[data-echo="${id}"]`) ?? document.querySelector(holder);
  const isNew = list.parentElement !== place;
  if (isNew) place?.append(list);
  // Checks take no time in the run, and only matter to authors.
  const lines = playing.lines.filter(({ text }) => !text.startsWith("expect "));
  const rows = lines.map(({ text, done }, position) => {
    const isNext = !done && (position === 0 || lines[position - 1].done);
    return make(
      "li",
      { className: done ? "done" : isNext ? "next" : "" },
      make("span", done ? "✓" : isNext ? "▸" : "·"),
      make("code", text),
    );
  });
  list.replaceChildren(...rows);
  const next = /** @type {HTMLElement | null} */ (list.querySelector(".next"));
  if (next) list.scrollTop = next.offsetTop - 60;
  if (isNew) list.scrollIntoView({ block: "nearest" });
}
