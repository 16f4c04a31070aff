/** The drill's own page: it chooses the next question, and opens that at *Say it*. */
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import "../header/header.js";
import { forgetNotes } from "../learner/notes.js";
import { load } from "../learner/progress.js";
import { nextQuestion } from "./drill-order.js";
import { statusOf } from "./status.js";

const progress = load();
/** @type {import("./status.js").Question[]} */
const questions = JSON.parse(byId("main").dataset.questions ?? "[]");
const candidates = questions.map((each) => ({ ...each, isStudied: statusOf(progress, each).isWatched }));
const find = (/** @type {string | null} */ id) => candidates.find((each) => each.id === id);

const sitting = new URLSearchParams(location.search);
const sinceMs = Number(sitting.get("since")) || Date.now();
const asked = sitting.getAll("asked");
const wanted = sitting.getAll("question").find((id) => find(id) && !asked.includes(id));
const next = find(wanted ?? nextQuestion(candidates, progress.drills, asked, sinceMs));
if (next === undefined) byId("drill-end").hidden = false;
else {
  sitting.set("since", String(sinceMs));
  sitting.append("asked", next.id);
  forgetNotes(`question:${next.id}:answer`);
  const language = sitting.get("language");
  const place = {
    step: next.steps[0],
    at: "question",
    ...(language && { language }),
    drill: String(sitting),
  };
  location.replace(address(`interview/${next.id}?${new URLSearchParams(place)}`));
}
