// @ts-check
/**
 * The caption over the cluster while it plays a sentence of an interview answer: the sentence, its measured
 * result, and a button for the next one. On a phone, it saves going back to the question.
 */
import { make, makeButton, setText } from "../core/dom.js";
import { inTongue, told } from "./questions.js";

export class Caption {
  /** @param {HTMLElement} root the question's element @param {(item: string) => void} play */
  constructor(root, play) {
    this.root = root;
    this.play = play;
    this.says = make("p", { className: "caption-says" });
    this.measured = make("p", { className: "measured", role: "status" });
    this.next = makeButton("", () => this.#goOn(), { className: "button primary" });
    this.element = make(
      "div",
      { className: "caption", hidden: true },
      this.says,
      make("div", { className: "caption-result" }, this.measured, this.next),
    );
    document.querySelector(".stage")?.prepend(this.element);
  }

  /** The sentence that is playing, or played last in this run. */
  #shown = "";

  /** @param {LessonState} lesson */
  draw({ playing, place, items }) {
    this.#shown = place?.startsWith("item:") ? place.slice("item:".length) : "";
    const row = this.#row(this.#shown);
    this.element.hidden = row === null;
    if (row === null) return;
    const sentence = /** @type {HTMLElement} */ (row.querySelector("p"));
    setText(this.says, sentence.textContent);
    inTongue(this.says, sentence.lang);
    const isOver = playing === null;
    drawMeasured(this.measured, isOver ? items[this.#shown] : null);
    this.next.hidden = !isOver;
    this.next.textContent = this.#following() ? "Next sentence" : "Back to the question";
    // On a wide screen the question is visible anyway.
    this.next.classList.toggle("only-narrow", this.#following() === "");
  }

  /** @param {string} item */
  #row(item) {
    return item === "" ? null : this.root.querySelector(`.sentences [data-item="${CSS.escape(item)}"]`);
  }

  /** Return the next sentence in the same step, or an empty string. */
  #following() {
    return this.#row(this.#shown)?.nextElementSibling?.getAttribute("data-item") ?? "";
  }

  #goOn() {
    const item = this.#following();
    if (item) this.play(item);
    else document.getElementById("pane-lesson")?.click();
  }
}

/** Show a sentence's measured result, if there is one. @param {HTMLElement} element @param {LessonItem | null} item */
export function drawMeasured(element, item) {
  element.hidden = item === null;
  const says = item === null ? "" : `${item.held ? "✓" : "✗ This run went differently."} ${item.says}`;
  if (element.dataset.says === says) return;
  element.dataset.says = says;
  element.dataset.held = String(item?.held ?? "");
  if (item === null) return element.replaceChildren();
  // A setting's results stand in a narrow column, where a line should only break between two of them.
  told(element, item.why === null ? item.says : item.says.replace(/(?<!,) /g, "\u00a0"));
  // What came of a setting to try is neither right nor wrong.
  if (item.held && item.why !== null) return;
  element.prepend(make("span", { className: "mark" }, item.held ? "✓ " : "✗ This run went differently. "));
}
