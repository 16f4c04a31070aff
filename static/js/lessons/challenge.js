/** A challenge's extras, compared with a lesson step: the command count, par, and this browser's best score. */
import { block, byId, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { bestOf, load, score as remember, update } from "../learner/progress.js";

export class Challenge {
  /** Set once the learner claims that the goal is impossible. They are then asked why. */
  #isClaimed = false;
  /** Set once every reachable part of the goal has been reached. */
  #isTried = false;

  /** @param {Page} page @param {HTMLElement} root */
  constructor(page, root) {
    this.page = page;
    this.root = root;
    this.id = root.dataset.lesson ?? "";
    this.rev = root.dataset.rev ?? "1";
    this.quizzes = /** @type {HTMLElement[]} */ ([...root.querySelectorAll("[data-question]")]);
    this.runs = /** @type {HTMLElement[]} */ ([...root.querySelectorAll("[data-experiment]")]);
    byId("claim")?.addEventListener("click", () => this.#claim());
    setText(byId("start-over"), byId("restore").textContent ?? "");
    document.addEventListener("lesson:changed", (event) =>
      this.draw(/** @type {CustomEvent<LessonState>} */ (event).detail),
    );
    byId("restore").addEventListener("click", () => (this.#isClaimed = false));
  }

  #claim() {
    this.#isClaimed = true;
    const { lesson } = this.page.store;
    if (lesson?.id === this.id) this.draw(lesson);
    const quiz = this.quizzes[0];
    quiz?.scrollIntoView({ block: "nearest" });
    quiz?.querySelector("input")?.focus({ preventScroll: true });
  }

  /** @param {LessonState} lesson */
  draw({ challenge, goal, questions, done }) {
    if (challenge === null) return;
    const { commands, par, score } = challenge;
    if (score !== null) update((progress) => remember(progress, this.id, this.rev, score, Date.now()));
    const best = bestOf(load(), this.id, this.rev);
    setText(byId("count-commands"), String(score ?? commands));
    setText(byId("count-par"), par === null ? "none" : String(par));
    setText(byId("count-best"), best === null ? "–" : String(best.commands));
    setText(
      byId("count-best")?.previousElementSibling ?? null,
      best?.isEarlier ? "Earlier best" : "Your best",
    );
    const says =
      goal?.reached && score !== null && par !== null ? reachedWords(score, par, best?.commands ?? null) : "";
    const line = byId("reached");
    if (line) line.hidden = says === "";
    setText(line, says);
    const isKnown = done.length > 0;
    // An impossible goal always has one part left.
    this.#isTried ||= goal !== null && goal.held >= goal.of - 1;
    if (par === null)
      block(byId("claim"), this.#isTried ? "" : "Try it first: reach every other part of the goal.");
    this.#drawReasons(
      isKnown,
      par === null,
      Object.values(questions).some(({ answer }) => answer !== null),
    );
    for (const run of this.runs) run.hidden = !isKnown;
    const isSolved = goal?.reached === true || (par === null && isKnown && this.#isClaimed);
    this.root.toggleAttribute("data-reading", isSolved || this.#isClaimed);
    this.root.toggleAttribute("data-solved", isSolved);
  }

  /** Show the questions once the challenge is solved or, if the goal is impossible, once the learner says so. @param {boolean} isKnown @param {boolean} isImpossible @param {boolean} isAnswered */
  #drawReasons(isKnown, isImpossible, isAnswered) {
    const isOpen = isKnown || (isImpossible && (this.#isClaimed || isAnswered));
    for (const quiz of this.quizzes) quiz.hidden = !isOpen;
    const claim = byId("claim");
    if (!claim) return;
    claim.setAttribute("aria-expanded", String(isOpen));
    claim.hidden = isKnown;
  }
}

/** @param {number} score @param {number} par @param {number | null} best */
function reachedWords(score, par, best) {
  const beside =
    score === par
      ? "That’s par."
      : score < par
        ? `That’s ${par - score} under par: better than the author.`
        : `Par is ${par}: you can do it with ${score - par} fewer.`;
  const before = best !== null && best < score ? ` Your best is ${best}.` : "";
  return `✓ Reached with ${counted(score, "command")}. ${beside}${before}`;
}
