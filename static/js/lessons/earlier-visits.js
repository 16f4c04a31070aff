/**
 * What this browser's progress says of a lesson: where the learner stopped, and which steps they've done. It
 * outlives the server's room. A homework, a frame and a course keep their own score, so they don't use it.
 * A homework sends the steps in its own record as `lesson:recorded`.
 */
import { byId, make, makeButton } from "../core/dom.js";
import { load, stepToResume, summaryOf } from "../learner/progress.js";
import { nothing } from "../learner/progress-format.js";

/** @import { LessonPanel } from "./lesson.js" */

const NAMED_MAX = 3;

export class EarlierVisits {
  #panel;
  #summary;
  /** The steps that are done, in this visit or an earlier one. */
  #done;
  #note = make("p.whats-new");
  #skipped = make("p.whats-new");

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

  /** At the end of a lesson that isn't finished, name the steps that were skipped. @param {{ done: string[], isFinished: boolean }} ticks */
  drawSkipped({ done, isFinished }) {
    const panel = this.#panel;
    const { id, element } = panel.current;
    const isAtEnd =
      id === panel.required.at(-1)?.id && ["lesson", "outage"].includes(panel.root.dataset.kind ?? "");
    const left =
      isAtEnd && !isFinished
        ? panel.required.filter((step) => step.id !== id && !done.includes(step.id))
        : [];
    const names = left.map((step) => step.id).join();
    if (names === this.#skipped.dataset.steps) return;
    this.#skipped.dataset.steps = names;
    if (left.length === 0) return this.#skipped.remove();
    const more = left.length > NAMED_MAX ? `, and ${left.length - NAMED_MAX} more` : "";
    const steps = left
      .slice(0, NAMED_MAX)
      .map((step) => ({ id: step.id, title: byId(`title-${step.id}`).textContent ?? "" }));
    this.#skipped.replaceChildren(
      `This ${panel.root.dataset.kind} isn’t finished yet. Still to do: `,
      ...this.#linksTo(steps),
      more,
    );
    element.querySelector("h2")?.after(this.#skipped);
  }

  /** @param {{ id: string, title: string }[]} steps */
  #linksTo(steps) {
    return steps.flatMap((step, count) => [
      count > 0 ? ", " : "",
      makeButton(step.title, () => void this.#panel.open(step.id), { className: "as-link" }),
    ]);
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
    if (isNew) this.#note.replaceChildren("This step is new since you finished the lesson.");
    else this.#note.replaceChildren("New since you finished this lesson: ", ...this.#linksTo(left));
    element.querySelector("h2")?.after(this.#note);
  }
}
