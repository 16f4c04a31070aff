/** The page of an interview question: a lesson whose steps are taken screen by screen, and whose sentences play. */
import { byId, make } from "../../core/dom.js";
import { LessonPanel } from "../../lessons/lesson.js";
import { Evidence } from "./evidence.js";
import { Walkthrough, hasPlan } from "./walkthrough.js";

export class QuestionPanel extends LessonPanel {
  /** @param {Page} page */
  constructor(page) {
    super(page);
    this.evidence = new Evidence(page, () => this.current.topics);
    /** @type {Walkthrough} */
    this.walkthrough = new Walkthrough(this);
    const href = byId("to-plan").getAttribute("href");
    if (hasPlan())
      document.getElementById("next-question")?.replaceWith(make("a", { href }, "Back to your plan"));
    const modes = document.getElementById("modes");
    if (modes) void import("../modes.js").then(({ drawModes }) => drawModes(modes));
  }

  async next() {
    if (await this.walkthrough.goOn()) return;
    if (hasPlan()) byId("to-plan").click();
    else await super.next();
  }

  async back() {
    if (!(await this.walkthrough.move(-1))) await super.back();
  }

  async followAddress() {
    await Promise.all([this.walkthrough.followAddress(), super.followAddress()]);
  }

  async goHome() {
    await super.goHome();
    await this.walkthrough.playAgain();
  }

  /** @param {LessonState} lesson */
  doneSteps(lesson) {
    return this.walkthrough.doneSteps(lesson);
  }

  /** @param {LessonState} lesson */
  drawMore(lesson) {
    this.walkthrough.draw(lesson);
    this.evidence.draw(lesson, this.current.element);
  }

  forgetAnswers() {
    this.walkthrough.forget();
  }
}
