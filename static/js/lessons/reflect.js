/** Asks a learner to explain a step's run, and holds our explanations back until they've answered or asked for them. */
import { announceElement, announceUncovered } from "../core/announcer.js";
import { confirmed } from "../core/choice.js";
import { make, makeButton } from "../core/dom.js";
import { Answer, ownAnswer } from "../learner/answer.js";
import { keepOwnWords, ownWords } from "./own-words.js";
import { reveal } from "./reveal.js";

/** @param {HTMLElement} root @param {string} lesson @param {Page} page */
export function startReflect(root, lesson, page) {
  const step = /** @type {HTMLElement} */ (root.closest("[data-step]")).dataset.step ?? "";
  const name = `${lesson}/${step}`;
  const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (root.querySelector(selector));
  let words = ownWords(name);

  const answer = new Answer({
    done: ({ text }) => finish(text),
    submit: "", // The main button shows our answer.
    pass: "",
    placeholder: "Your own answer, if you like. It stays in this browser.",
    rows: 2,
    canRecord: false,
  });
  answer.field.value = words.text;
  answer.field.setAttribute("aria-labelledby", part("h3").id);
  answer.field.addEventListener("input", () =>
    keepOwnWords(name, { text: answer.field.value, isOver: false }),
  );

  function finish(/** @type {string} */ text) {
    keepOwnWords(name, (words = { text, isOver: true }));
    draw();
    document.dispatchEvent(new CustomEvent("lesson:explained"));
    announceUncovered(root.parentElement ?? root);
    announceElement(part(".strong-answer"));
    for (const each of [root, ...(root.parentElement?.querySelectorAll(".explain") ?? [])]) reveal(each);
  }

  async function removeAnswer() {
    if (await confirmed("Remove your answer?", "This removes what you wrote for this step.", "Remove"))
      finish("");
  }

  function draw() {
    if (words.isOver) delete root.dataset.asking;
    else root.dataset.asking = "Show our answer";
    const remove = makeButton("Remove my answer", removeAnswer, { className: "as-link" });
    const own = words.text === "" ? make("div") : ownAnswer("h4", make("p", words.text), remove);
    part(".strong-answer h4").classList.toggle("hidden", words.text === ""); // It only tells two answers apart.
    part(".reflect-own").replaceChildren(words.isOver ? own : answer.element);
  }

  function follow(/** @type {Event | null} */ change = null) {
    const wasHidden = root.hidden;
    const state = page.store.lesson;
    root.hidden = state?.id !== lesson || state.step !== step || !state.done.includes(step);
    // A finished step may have got a new prediction since.
    root.hidden ||= root.matches('.predict[data-result=""] ~ .experiment:has(.primary) ~ *');
    if (!wasHidden || root.hidden) return;
    reveal(root);
    if (change) announceElement(part("h3"));
  }

  draw();
  follow();
  root.addEventListener("lesson:conclude", () => finish(answer.text));
  document.addEventListener("lesson:changed", follow);
}
