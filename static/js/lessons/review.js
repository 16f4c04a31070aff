/** The review box: says which quiz questions are due, and asks them one after another, in today's wording. */
import { announceElement } from "../core/announcer.js";
import { confirmed } from "../core/choice.js";
import { address, request } from "../core/connection.js";
import { byId, make, makeButton } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { mirrorStatus } from "../learner/mirror.js";
import { DAY_MS, due, forget, load, returning, review, update } from "../learner/progress.js";
import { told } from "./questions.js";
import { dueWords, goneWords, sortDue, waitingWords } from "./review-words.js";

/** Show the review box if questions are due now or later. @param {boolean} [isAsking] whether to ask the first one right away */
export async function offerReview(isAsking = false) {
  const box = document.getElementById("review");
  if (!box) return;
  const quizzes = due(load(), Date.now()).length > 0 ? await fetchQuizzes() : null;
  const { ready, waiting, gone } = sortDue(due(load(), Date.now()), quizzes);
  const says = [dueWords(ready.length, returning(load(), Date.now())), waitingWords(waiting.length, quizzes)];
  byId("review-says").textContent = says.filter(Boolean).join(" ");
  box.hidden = !says.some(Boolean) && gone.length === 0;
  // Safari clears a site's storage after a week without a visit.
  byId("review-backup").hidden =
    mirrorStatus().isOn ||
    (isAsking && ready.length > 0) ||
    returning(load(), Date.now() + 7 * DAY_MS) === null;
  byId("review-export").onclick = () => byId("export").click();
  const start = byId("review-start");
  start.hidden = isAsking || ready.length === 0;
  start.onclick = () => void offerReview(true);
  byId("review-item").replaceChildren();
  byId("review-gone").replaceChildren();
  if (quizzes === null) return;
  if (isAsking && ready.length > 0) ask(ready[0], quizzes.quizzes[ready[0]]);
  else if (gone.length > 0) showGone(gone, quizzes);
}

/** @returns {Promise<Quizzes | null>} null if the server doesn't answer */
async function fetchQuizzes() {
  const language = new URLSearchParams(location.search).get("language");
  try {
    const response = await request(`quizzes.json${language ? `?${new URLSearchParams({ language })}` : ""}`);
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}

/** List the due questions that no longer exist, by the steps that teach the same now. @param {string[]} gone @param {Quizzes} quizzes */
function showGone(gone, { successors }) {
  const steps = new Map(
    gone
      .flatMap((name) => (name in successors ? [successors[name]] : []))
      .map(({ path, title }) => [path, title]),
  );
  const links = [...steps].map(([path, title]) => make("li", make("a", { href: address(path) }, title)));
  const remove = async () => {
    const says = `This takes ${counted(gone.length, "question")} that the lessons no longer have out of your reviews.`;
    if (!(await confirmed("Remove from your reviews?", says, "Remove"))) return;
    update((progress) => gone.forEach((name) => forget(progress, name)));
    void offerReview();
  };
  byId("review-gone").replaceChildren(
    make("p.hint", goneWords(gone.length, links.length)),
    ...(links.length > 0 ? [make("ul.plain", ...links)] : []),
    makeButton(`Remove ${gone.length === 1 ? "it" : "them"} from my reviews`, remove),
  );
}

/** @param {string} name @param {Quiz} quiz */
function ask(name, quiz) {
  const title = told(make("p.ask", { id: "review-ask", tabIndex: -1 }), quiz.ask, quiz);
  const rows = quiz.options.map(({ id, text }) => {
    const radio = make("input", { type: "radio", name: "review", value: id });
    const label = make("label", radio, told(make("span.text"), text, quiz), make("span.mark"));
    return make("div.option", { "data-option": id }, label);
  });
  const options = make("div.options", { role: "radiogroup", "aria-labelledby": "review-ask" }, ...rows);
  const says = make("p.review-outcome");
  const className = "button primary";
  const judgeAnswer = () => {
    const chosen = /** @type {HTMLInputElement | null} */ (options.querySelector("input:checked"))?.value;
    if (chosen === undefined) return;
    const isRight = chosen === quiz.correct;
    update((progress) => review(progress, name, isRight, Date.now()));
    mark(options, chosen, quiz.correct);
    const why = quiz.options.find(({ id }) => id === chosen)?.why ?? "";
    says.replaceChildren(isRight ? "Right. " : "Not quite. ", told(make("span"), why, quiz));
    announceElement(says);
    check.replaceWith(makeButton("Next", () => void offerReview(true), { className }));
  };
  const check = makeButton("Check", judgeAnswer, { className });
  byId("review-item").replaceChildren(make("div.card.question.quiz", title, options, says, check));
  title.focus({ preventScroll: true });
}

/** @param {HTMLElement} options @param {string} chosen @param {string} correct */
function mark(options, chosen, correct) {
  for (const row of options.querySelectorAll(".option")) {
    const option = /** @type {HTMLElement} */ (row);
    const isRight = option.dataset.option === correct;
    option.dataset.mark = isRight ? "right" : option.dataset.option === chosen ? "wrong" : "";
    const sign = option.querySelector(".mark");
    if (sign) sign.textContent = isRight ? "✓" : option.dataset.mark === "wrong" ? "✗" : "";
    for (const input of option.querySelectorAll("input")) input.disabled = true;
  }
}
