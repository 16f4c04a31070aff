/** Draws the check's questions with their answers: the teacher's preview, and a student's own results. */
import { make } from "../core/dom.js";
import { authored, exactly } from "./words.js";

/** @param {string} heading @param {HomeworkCheckQuestion} question @param {string} [chosen] */
function card(heading, { premise, ask, options, right }, chosen) {
  const rows = options.map((text) => {
    const [isRight, isChosen] = [text === right, text === chosen];
    const mark = isChosen ? `${isRight ? "✓" : "✗"} Your answer` : "✓ Right";
    return make(
      "li",
      authored(text),
      " ",
      isRight || isChosen ? make("b", { "data-right": isRight }, mark) : "",
    );
  });
  return make(
    "li.panel-box",
    make("p.hint", heading),
    make("p.situation", authored(premise)),
    make("p", make("b", authored(ask))),
    make("ul.solved", {}, ...rows),
  );
}

/** @param {HomeworkPreview} preview */
export const questionCount = ({ topics, is_fitted: isFitted }) =>
  isFitted ? topics.reduce((sum, { forms }) => sum + forms[0].length, 0) : 10;

/** @param {HomeworkPreview} preview @param {Map<string, string>} titles of the chosen items */
export function previewParts(preview, titles) {
  const { topics, is_fitted: isFitted } = preview;
  if (!isFitted) return [make("p", "This homework keeps the ten questions that it was set with.")];
  if (topics.length === 0)
    return [make("p", "No question fits what you’ve chosen so far, so students won’t get a check.")];
  const named = (/** @type {string[]} */ ids) => ids.map((id) => `“${titles.get(id)}”`).join(", ");
  const others = [...titles.keys()].filter((id) => !topics.some(({ items }) => items.includes(id)));
  const count = exactly(questionCount(preview), "question");
  return [
    make(
      "p",
      `Each form has ${count}. Half of the class gets form A before and form B after, and half the reverse.`,
    ),
    ...topics.map(({ title, items, forms }) => {
      const cards = forms.flatMap((questions, place) =>
        questions.map((each) => card(`Form ${"AB"[place]}`, each)),
      );
      const source = make("p", authored(`Taught by: ${named(items)}`));
      return make("details", make("summary", title), source, make("ol.cards", {}, ...cards));
    }),
    others.length > 0 ? make("p", authored(`There’s no question about ${named(others)}.`)) : "",
  ];
}

/** @param {HomeworkCheckAnswer[]} answers */
export function ownResultParts(answers) {
  const [before, after] = ["before", "after"].map(
    (phase) => answers.filter((each) => each.phase === phase && each.is_right).length,
  );
  const count = answers.length / 2;
  const cards = answers.map(({ phase, question, chosen }) =>
    card(phase === "before" ? "Before" : "After", question, chosen),
  );
  return [
    make("p", `You got ${before} of ${count} right before, and ${after} of ${count} after.`),
    make("details", make("summary", "The questions and their answers"), make("ol.cards", {}, ...cards)),
  ];
}
