/** Clarify: the candidate thinks of their own questions, and then picks a few from the case's list. */
import { make, makeButton } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { interviewer, knownFacts, paragraph, section, talkEnd, words } from "./parts.js";

/** @import { Interview } from "./interview.js" */

/** @param {Interview} interview @returns {import("./interview.js").Screen} */
export function clarify(interview) {
  const { asked, hasQuestions, design } = interview.attempt;
  const knowsPlaces = interview.case.choices.some(
    ({ is_placement, needs }) => is_placement && asked.includes(needs ?? ""),
  );
  const { text } = interview.said("questions");
  const own = section("own-questions", "Your own questions", make("p", text));
  const isToday = interview.case.has_today && !knowsPlaces;
  const shown = interview.run.store.case;
  return {
    wish: isToday ? { part: "today", design, finish: true } : { part: "design", design },
    caption:
      isToday && shown?.part === "today" && shown.case === interview.case.id ? words(shown.caption) : [],
    turn: hasQuestions ? `asked ${asked.length}` : "opening",
    talk: () => (hasQuestions ? picking(interview) : opening(interview)),
    reveals: knowsPlaces ? "regions" : isToday ? "cluster" : "nothing",
    board: [knownFacts(interview, "known large"), hasQuestions && text ? own : ""],
  };
}

/** @param {Interview} interview */
function opening(interview) {
  const answer = interview.answer("questions", {
    done: () => interview.update({ hasQuestions: true }),
    placeholder: "Write down what you’d ask the interviewer, or say it aloud.",
    submit: "Go on",
    pass: "Show me ideas",
    rows: 4,
  });
  return [...interviewer(interview.case.opening, interview.case.first_turn), answer.element];
}

/** @param {Interview} interview */
function picking(interview) {
  const { facts, questions_max } = interview.case;
  const { asked } = interview.attempt;
  const last = facts.find(({ id }) => id === asked.at(-1));
  const left = Math.min(questions_max, facts.length) - asked.length;
  const offers = facts
    .filter(({ id }) => left > 0 && !asked.includes(id))
    .map(({ id, ask }) => {
      const button = makeButton("", () => interview.update({ asked: [...asked, id] }), { className: "" });
      button.append(...words(ask));
      return make("li", button);
    });
  const said = last
    ? [paragraph("talk-who", "You"), paragraph("last-question", last.ask), ...interviewer(last.say)]
    : interviewer(`We have time for ${counted(left, "question")}. Which ones would change your design?`);
  const finish = makeButton(left > 0 ? "I know enough" : "Start designing", () => interview.goOn(), {
    className: left > 0 ? "button" : "button primary",
  });
  const count = left > 0 ? `${counted(left, "question")} left` : "That was your last question.";
  return [
    ...said,
    left > 0 ? make("ul.questions-offered", { "aria-label": "Questions" }, ...offers) : "",
    talkEnd(paragraph("talk-text", count), finish),
  ];
}
