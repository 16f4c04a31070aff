/**
 * What this browser's progress says of a lesson: where the learner stopped, and which steps they've done. It
 * outlives the server's room. A homework, a frame and a course keep their own score, so they don't use it.
 * A homework sends the steps in its own record as `lesson:recorded`.
 */
import { make, makeButton } from "../core/dom.js";
import { load, stepToResume, summaryOf } from "../learner/progress.js";
import { nothing } from "../learner/progress-format.js";

/** @import { LessonPanel } from "./lesson.js" */

export class EarlierVisits {
  #panel;
  #summary;
  /** The steps that are done, in this visit or an earlier one. */
  #done;
  #note = make("p.whats-new");

  /** @param {LessonPanel} panel */
  constructor(panel) {
    const { id, rev, plan, root } = panel;
    const { formerly = "{}", added = "[]" } = root.dataset;
    const steps = plan.steps.map((step) => step.id);
    const optional = steps.filter((step) => !panel.required.some((each) => each.id === step));
    const lesson = { id, rev, steps, optional, formerly: JSON.parse(formerly), added: JSON.parse(added) };
    this.#panel = panel;
    this.#summary = summaryOf("resumes" in root.dataset ? load() : nothing(), lesson);
    this.#done = new Set(this.#summary.done);
    /** The step to open if the address names none. */
    this.step = stepToResume(this.#summary, steps);
    // In plain files, the first step's recording only answers a request that names no step.
    if (globalThis.site && this.step === steps[0]) this.step = undefined;
    document.addEventListener("lesson:recorded", (event) => {
      for (const step of /** @type {CustomEvent<string[]>} */ (event).detail) this.#done.add(step);
      panel.redraw();
    });
  }

  /** Add the steps that are done now. Returns all that get a tick, and whether the lesson is finished. @param {LessonState} lesson */
  ticks({ done }) {
    if (!("keepsTicks" in this.#panel.root.dataset)) this.#done.clear();
    for (const step of done) this.#done.add(step);
    const isFinished = this.#summary.isFinished || this.#panel.required.every(({ id }) => this.#done.has(id));
    return { done: [...this.#done], isFinished };
  }

  /** Say what's new in a finished lesson: in each new step, and at its start and its end. */
  drawNews() {
    const panel = this.#panel;
    const { id, place, element } = panel.current;
    const { news } = this.#summary;
    const left = news.filter((step) => !this.#done.has(step.id));
    const isNew = news.some((step) => step.id === id);
    const isAtAnEnd = place === 0 || place === panel.steps.length - 1;
    if (!isNew && !(isAtAnEnd && left.length > 0)) return this.#note.remove();
    const links = left.flatMap((step, count) => [
      count > 0 ? ", " : "",
      makeButton(step.title, () => void panel.open(step.id), { className: "as-link" }),
    ]);
    if (isNew) this.#note.replaceChildren("This step is new since you finished the lesson.");
    else this.#note.replaceChildren("New since you finished this lesson: ", ...links);
    element.querySelector("h2")?.after(this.#note);
  }
}
