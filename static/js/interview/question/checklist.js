/** The points of an answer: blank while a candidate says them, and then with their words and a box to tick. */
import { make } from "../../core/dom.js";
import { keepNote, keptNote } from "../../learner/notes.js";
import { load, scoreAnswer } from "../../learner/progress.js";
import { told } from "../../lessons/questions.js";
import { mentions, sentencesOf, touching } from "../overlap.js";
import { pointsWords, scoreOf } from "../status.js";

/** @import { DrillRecord } from "../../learner/progress-format.js" */

const NUMBERS = ["", "", "two", "three", "four", "five"];

/** Return the order to speak, with a blank line for each point. @param {ModelAnswer} answer */
export function blanks({ checklist: { points, is_outline: isOutline } }) {
  if (!isOutline || points.length < 2) return [make("p.turn-says", "Your turn. Say your answer aloud.")];
  return [
    make("p.turn-says", `Your turn. Say the ${NUMBERS[points.length] ?? points.length} points aloud.`),
    make("div.outline.blanks", { "aria-hidden": "true" }, ...points.map(() => make("div.outline-point"))),
  ];
}

/**
 * Build the checklist for one answer. Every tick is saved as progress.
 * @param {ModelAnswer} answer @param {string} typed the candidate's own words, if any
 * @param {string} key under which the ticks survive a reload @param {() => void} scored
 */
export function checklist(answer, typed, key, scored) {
  const { points, is_outline: isOutline } = answer.checklist;
  const locale = { language: answer.language ?? "", english: answer.english };
  if (keptNote(`${key}:earlier`) === null)
    keepNote(`${key}:earlier`, JSON.stringify(scoreOf(load(), answer.id)));
  /** @type {DrillRecord | null} */
  const earlier = JSON.parse(keptNote(`${key}:earlier`) ?? "null");
  const kept = keptNote(`${key}:ticks`) ?? "";
  // The last box is for none of the points.
  const boxes = [...points, null].map((_, place) =>
    make("input", { type: "checkbox", checked: kept[place] === "1" }),
  );
  const none = boxes[points.length];
  const quotes = quotesOf(answer, typed);
  const rows = points.flatMap(({ id, text, says, covers }, place) => {
    const words = told(make("span"), text, locale);
    if (earlier?.missed.includes(id) || covers.every((each) => earlier?.missed.includes(each)))
      words.append(" ", make("small.missed-before", "Missed last time"));
    const quote = covers.map((each) => quotes.get(each)).find(Boolean);
    if (quote) boxes[place].setAttribute("aria-describedby", `touched-${place}`);
    return [
      make("label", { className: isOutline ? "outline-point" : "" }, words, boxes[place]),
      // A quote may say the opposite of its point, so it has our sentences beside it.
      ...says.map((say) => told(make(quote ? "p.model-sentence" : "p.whole-answer"), say, locale)),
      quote ? make("p.touched", { id: `touched-${place}` }, `You wrote: “${quote}”`) : "",
    ];
  });
  const score = make("p.score.turn-says", { role: "status" });
  const ticks = () => boxes.map((box) => box.checked);
  const showScore = (isSaved = true) => {
    const made = ticks().slice(0, -1).filter(Boolean).length;
    const outcome = !isSaved
      ? "This browser can’t save it."
      : made > 0
        ? "Question done."
        : "It will come back.";
    const words = `${pointsWords({ score: made, of: points.length })}. ${outcome}`;
    score.textContent = ticks().includes(true) ? words : "";
    score.toggleAttribute("data-done", made > 0);
  };
  const element = make(
    "fieldset.checklist.outline",
    make("legend.turn-says", "Tick the points that you made."),
    score,
    ...rows,
    make("label.none", make("span", "I made none of these"), none),
    ...(isOutline ? [] : answer.sentences.map(({ say }) => told(make("p.whole-answer"), say, locale))),
    answer.terms.length > 0 ? termList(answer.terms, typed) : "",
  );
  element.addEventListener("change", ({ target }) => {
    for (const box of boxes) if ((box === none) !== (target === none)) box.checked = false;
    keepNote(`${key}:ticks`, ticks().map(Number).join(""));
    const ids = points.map(({ id }) => id);
    showScore(scoreAnswer(answer.id, ids, ticks().includes(true) ? ticks() : null, earlier));
    scored();
  });
  showScore();
  return element;
}

/** List the terms that an interviewer listens for, and mark those that were typed. @param {ModelAnswer["terms"]} terms @param {string} typed */
function termList(terms, typed) {
  const items = terms.map((names) => {
    const item = make("li", names[0]);
    item.toggleAttribute("data-said", mentions(typed, names));
    return item;
  });
  return make(
    "div.listened-for.whole-answer",
    make("h3", "An interviewer listens for"),
    make("ul", ...items),
  );
}

/** Return the typed sentence that seems to be about each point of the rubric. @param {ModelAnswer} answer @param {string} typed */
function quotesOf({ rubric, synonyms }, typed) {
  const said = sentencesOf(typed);
  return new Map(touching(said, rubric, synonyms).map((at, place) => [rubric[place].id, said[at]?.trim()]));
}
