/** The drill's own page: it opens the next question at *Say it*, and ends each round on what to repeat. */
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import "../header/header.js";
import { forgetNotes } from "../learner/notes.js";
import { load } from "../learner/progress.js";
import { nextQuestion } from "./drill-order.js";
import { isWeak } from "./plan.js";
import { isOver } from "./sitting.js";
import { hasPlan, pointsWords, resultsOf, statusOf } from "./status.js";

/** The questions of a round, which then takes about half an hour. */
const ROUND = 8;

const progress = load();
/** @type {import("./status.js").Question[]} */
const questions = JSON.parse(byId("main").dataset.questions ?? "[]");
const candidates = questions.map((each) => ({ ...each, isStudied: statusOf(progress, each).isWatched }));
const results = resultsOf(progress, questions);
const find = (/** @type {string | null} */ id) => candidates.find((each) => each.id === id);

const sitting = new URLSearchParams(location.search);
const language = sitting.get("language");
const sinceMs = Number(sitting.get("since")) || Date.now();
const asked = sitting.getAll("asked");
const wanted = sitting.getAll("question").find((id) => find(id) && !asked.includes(id));
const next = find(wanted ?? nextQuestion(candidates, results, asked, sinceMs));
if (next === undefined || isOver(sitting)) showEnd();
else {
  sitting.set("since", String(sinceMs));
  sitting.set("until", sitting.get("until") ?? String(Math.max(ROUND, sitting.getAll("question").length)));
  sitting.append("asked", next.id);
  forgetNotes(`question:${next.id}:answer`);
  const place = {
    step: next.steps[0],
    at: "question",
    ...(language && { language }),
    drill: String(sitting),
  };
  location.replace(address(`interview/${next.id}?${new URLSearchParams(place)}`));
}

/** List the sitting's answers that missed something, and offer to repeat them or to go on. */
function showEnd() {
  const weak = questions.filter(({ id }) => asked.includes(id) && isWeak(results[id]));
  const again = new URLSearchParams({ until: String(weak.length), ...(language && { language }) });
  for (const question of weak) {
    again.append("question", question.id);
    const [row, result] = [byId(`repeat-${question.id}`), results[question.id]];
    row.hidden = false;
    row.querySelector(".minutes")?.append(result.of > 0 ? pointsWords(result) : "");
    for (const number of result.missedFollowUps ?? [])
      row.querySelectorAll("small")[number - 1].hidden = false;
  }
  sitting.set("until", String(asked.length + ROUND));
  const repeat = Object.assign(byId("repeat"), { search: again, hidden: weak.length === 0 });
  const more = Object.assign(byId("keep-going"), { search: sitting, hidden: next === undefined });
  const back = byId("to-interview");
  if (hasPlan(progress)) back.textContent = "Back to your plan";
  const main =
    hasPlan(progress) && sitting.has("question") ? back : [repeat, more].find(({ hidden }) => !hidden);
  (main ?? back).classList.add("primary");
  byId("to-repeat").hidden = weak.length === 0;
  byId("nothing-missed").hidden = weak.length > 0;
  byId("drill-end").hidden = false;
}
