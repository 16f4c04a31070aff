// @ts-check
/** The rubric of an interview question: learners score their own answer, and the score is saved. */
import { answerScorer } from "./progress.js";

/** @param {HTMLElement} root @param {string} question */
export function start(root, question) {
  const boxes = /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll("input")]);
  const save = answerScorer(
    question,
    boxes.map((box) => box.value),
  );
  root.addEventListener("change", () => {
    const score = boxes.filter((box) => box.checked).length;
    const says = root.querySelector(".score");
    if (says)
      says.textContent = `${score} of ${boxes.length}${score === boxes.length ? ": a solid answer" : ""}`;
    save(boxes.filter((box) => box.checked).map((box) => box.value));
  });
}
