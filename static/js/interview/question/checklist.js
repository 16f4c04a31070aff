/** The points of an answer: blank while a candidate says them, and then with their words and a box to tick. */
import { make } from "../../core/dom.js";
import { keepNote, keptNote } from "../../learner/notes.js";
import { load, pointsOf, scoreAnswer } from "../../learner/progress.js";
import { told } from "../../lessons/questions.js";
import { mentions, sentencesOf, touching } from "../overlap.js";
import { percent, scoreOf } from "../status.js";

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
  const boxes = points.map((_, place) => make("input", { type: "checkbox", checked: kept[place] === "1" }));
  const quotes = quotesOf(answer, typed);
  const rows = points.flatMap(({ text, says, covers }, place) => {
    const words = told(make("span"), text, locale);
    if (covers.every((id) => earlier?.missed.includes(id)))
      words.append(" ", make("small.missed-before", "Missed last time"));
    const quote = covers.map((id) => quotes.get(id)).find(Boolean);
    if (quote) boxes[place].setAttribute("aria-describedby", `touched-${place}`);
    return [
      make("label", { className: isOutline ? "outline-point" : "" }, words, boxes[place]),
      ...says.map((say) => told(make("p.whole-answer"), say, locale)),
      quote ? make("p.touched", { id: `touched-${place}` }, `You wrote: “${quote}”`) : "",
    ];
  });
  const score = make("p.score", { role: "status" });
  const covers = points.map((point) => point.covers);
  const ticks = () => boxes.map((box) => box.checked);
  const showScore = (isSaved = true) => {
    const done = isSaved ? "This question is done." : "This browser can’t save it.";
    score.textContent = ticks().includes(true)
      ? `You scored ${percent(pointsOf(covers, ticks()))}. ${done}`
      : "";
  };
  const element = make(
    "fieldset.checklist.outline",
    make("legend.turn-says", "Tick the points that you made."),
    ...rows,
    ...(isOutline ? [] : answer.sentences.map(({ say }) => told(make("p.whole-answer"), say, locale))),
    answer.terms.length > 0 ? termList(answer.terms, typed) : "",
    score,
  );
  element.addEventListener("change", () => {
    keepNote(`${key}:ticks`, ticks().map(Number).join(""));
    showScore(scoreAnswer(answer.id, covers, ticks(), earlier));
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
