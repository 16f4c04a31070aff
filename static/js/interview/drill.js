/** The drill: one question after another, each answered against the clock and compared with its paragraph. */
import { announceElement } from "../core/announcer.js";
import { address, request } from "../core/connection.js";
import { byId, make, makeButton } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { load, summaryOf } from "../learner/progress.js";
import { told } from "../lessons/questions.js";
import "../header/header.js";
import { Answer, strongAnswer } from "../learner/answer.js";
import { AnswerTimer } from "./clock.js";
import { comparison } from "./compare.js";
import { nextQuestion, reasonFor } from "./drill-order.js";
import { StageBar } from "./stages.js";
import { leadToChecklist } from "./to-checklist.js";

const QUESTION_SECONDS = 90;
const FOLLOW_UP_SECONDS = 60;
const STAGES = [
  { id: "answer", name: "Answer" },
  { id: "compare", name: "Compare" },
  { id: "follow-up", name: "Follow-up" },
];

/**
 * @typedef {object} Sitting one visit to the drill. It's kept in the browser's history, so it survives a reload and Back.
 * @property {number} sinceMs
 * @property {string[]} asked ids; the last is the current question
 * @property {string[]} wanted ids that the address asked for
 * @property {boolean} isAnswered whether the current question is
 */

const main = byId("main");
const here = new URL(location.href);
const language = here.searchParams.get("language");
const query = language ? `?${new URLSearchParams({ language })}` : "";
/** @type {[id: string, rev: number, steps: string[], formerly: Record<string, string>, isFirst: boolean][]} */
const entries = JSON.parse(main.dataset.questions ?? "[]");
const exists = (/** @type {string} */ name) => entries.some(([id]) => id === name);
/** @type {Sitting} */
const sitting = history.state ?? {
  sinceMs: Date.now(),
  asked: [],
  wanted: [...new Set(here.searchParams.getAll("question"))].filter(exists),
  isAnswered: false,
};
const clock = new AnswerTimer();
const face = clock.face();
face.classList.add("large");
/** @type {Record<string, () => void>} */
let stages = {};
const bar = new StageBar(byId("stage-bar"), {
  title: "Drill",
  stages: STAGES,
  open: (id) => stages[id]?.(),
  tools: [clock.element],
});
/** The current question's answers, which may hold the microphone or a recording. @type {Answer[]} */
const answers = [];

const remember = () => history.replaceState(sitting, "");
const toPlan = () => make("a.button", { href: address(`interview${query}`) }, "Back to Interview");

function candidates() {
  const progress = load();
  return entries.map(([id, rev, steps, formerly, isFirst]) => {
    const { done } = summaryOf(progress, { id, rev: String(rev), steps, formerly });
    return { id, isFirst, isStudied: done.length > 0 };
  });
}

function next() {
  const { asked, wanted, sinceMs } = sitting;
  const id = wanted[asked.length] ?? nextQuestion(candidates(), load().drills, asked, sinceMs);
  if (id === null) return end();
  asked.push(id);
  sitting.isAnswered = false;
  remember();
  void open(id);
}

function end() {
  if (entries.length === 0) return say("There are no questions here yet.", toPlan());
  const again = () => {
    Object.assign(sitting, { sinceMs: Date.now(), asked: [], wanted: [] });
    next();
  };
  say(
    "That was every question.",
    makeButton("Start again", again, { className: "button primary" }),
    toPlan(),
  );
}

/** Put the current question away. */
function clear() {
  for (const { voice } of answers.splice(0)) voice.discard();
  clock.stop();
  stages = {};
  bar.show(
    "answer",
    [],
    STAGES.map(({ id }) => id),
  );
}

/** Show a sentence instead of a question. @param {string} text @param {...HTMLElement} ways */
function say(text, ...ways) {
  clear();
  const heading = make("h2.talk-says", { tabIndex: -1 }, text);
  show("drill-wide", heading, make("div.answer-buttons", ...ways));
}

/** @param {string} className @param {...HTMLElement} parts */
function show(className, ...parts) {
  for (const { voice } of answers) void voice.stop();
  main.className = className;
  main.replaceChildren(make("h1.hidden", "Drill"), ...parts);
  main.scrollTop = 0;
  scrollTo(0, 0);
  main.querySelector("h2")?.focus();
  announceElement(main.querySelector(".strong-answer"));
}

/** @param {string} id */
async function open(id) {
  main.inert = true;
  const question = await request(`interview/${id}.json${query}`)
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);
  main.inert = false;
  if (question !== null) return drill(question);
  const retry = makeButton("Try again", () => open(id), { className: "button primary" });
  say("Couldn’t load this question.", retry, makeButton("Another question", next));
}

/** @param {DrilledQuestion} question */
function drill(question) {
  clear();
  const key = `drill:${sitting.sinceMs}:${sitting.asked.length}`;
  const locale = { language: question.language ?? "", english: question.english };
  const heading = (/** @type {string} */ text) => told(make("h2.talk-says", { tabIndex: -1 }), text, locale);
  const last = load().drills[question.id];
  const followUp = question.follow_ups[(last?.times ?? 0) % question.follow_ups.length];
  const closed = followUp ? ["answer"] : ["answer", "follow-up"];
  const words = question.question || question.title;
  /** @type {ReturnType<typeof comparison> | undefined} */
  let compared;
  /** @type {HTMLElement | undefined} */
  let followed;
  /** Scores an empty checklist as zero, but only if it has been in sight. */
  let finish = () => {};

  const onward = (/** @type {HTMLElement[]} */ ...others) => {
    const play = make("a.button", { href: playAddress(question) }, "Play this answer");
    const isLastWanted = sitting.asked.length === sitting.wanted.length;
    const more = makeButton("Next question", () => (finish(), next()), {
      className: isLastWanted ? "button" : "button primary",
    });
    const back = isLastWanted ? [toPlan()] : [];
    // Leaving is only the main thing to do once the answer has a score.
    const offerBack = () =>
      back[0]?.classList.toggle("primary", main.querySelector(".checklist:not(:has(:checked))") === null);
    compared?.checklist.addEventListener("change", offerBack);
    queueMicrotask(offerBack);
    for (const way of [...others, ...back]) way.addEventListener("click", finish);
    return make("div.talk-end", play, make("span.spring"), ...others, more, ...back);
  };
  const compare = () => {
    clock.stop();
    if (compared === undefined) {
      compared = comparison(question, answer.shown(), `${key}:ticks`);
      finish = leadToChecklist(compared.checklist, compared.finish);
    }
    if (!sitting.isAnswered) markMissed(compared.element, last?.missed ?? []);
    sitting.isAnswered = true;
    remember();
    bar.show("compare", ["answer"], closed);
    const ask = followUp ? [makeButton("Take a follow-up", follow)] : [];
    show("drill-wide", heading(words), compared.element, onward(...ask));
  };
  const follow = () => {
    bar.show("follow-up", ["answer", "compare"], closed);
    if (followed === undefined)
      return put(heading(followUp.ask), second, FOLLOW_UP_SECONDS, "A follow-up. Keep it short.");
    clock.stop();
    show("drill-wide", heading(followUp.ask), followed, onward());
  };
  const reveal = () => {
    const model = make(
      "div.model-answer",
      strongAnswer("A strong answer", told(make("span"), followUp.answer, locale)),
    );
    followed = make("div.comparison", second.shown(), model);
    follow();
  };
  const pass = "I don’t know";
  const answer = new Answer({ done: compare, key, clock, pass, rows: 8 });
  const second = new Answer({ done: reveal, key: `${key}:follow-up`, clock, pass });
  answers.push(answer, second);

  if (sitting.isAnswered) compare();
  else {
    const candidate = candidates().find(({ id }) => id === question.id);
    bar.show("answer", [], ["compare", "follow-up"]);
    put(heading(words), answer, QUESTION_SECONDS, candidate ? reasonFor(candidate, last) : "");
  }
  stages = { compare, "follow-up": follow };
}

/** Return the address at which a question's paragraph is played. @param {DrilledQuestion} question */
function playAddress({ id, steps }) {
  const page = new URL(address(`interview/${id}${query}`));
  const step = steps.find(({ blocks }) => blocks.some(({ kind }) => kind === "short_answer"));
  if (step) page.searchParams.set("step", step.id);
  return page.href;
}

/** Point out what the last answer left out. @param {HTMLElement} compared @param {string[]} missed ids of points */
function markMissed(compared, missed) {
  for (const box of compared.querySelectorAll("input"))
    if (missed.includes(box.value))
      box.nextElementSibling?.append(" ", make("small.missed-before", "Missed last time"));
}

/** Put a question to the person, and start the clock. @param {HTMLElement} heading @param {Answer} answer @param {number} seconds @param {string} note */
function put(heading, answer, seconds, note) {
  const { drills } = load();
  const scored = new Set(sitting.asked.filter((id) => drills[id]?.at >= sitting.sinceMs)).size;
  const who = make("p.talk-who", "Interviewer");
  const end = make(
    "div.talk-end",
    make("span.hint", scored > 0 ? `${counted(scored, "question")} answered so far` : ""),
    make("span.spring"),
    makeButton("Another question", next, { className: "quiet-button" }),
  );
  show(
    "interview-room",
    make("section.talk", who, heading, answer.element, end),
    make("section.whiteboard.drill-clock", face, make("p.talk-text", note)),
  );
  clock.start(seconds);
}

const current = sitting.asked.at(-1);
if (current === undefined) next();
else void open(current);
