/** The drill's own page: it chooses the next question, and opens that at *Say it*. */
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import "../header/header.js";
import { forgetNotes } from "../learner/notes.js";
import { load } from "../learner/progress.js";
import { nextQuestion, reasonFor } from "./drill-order.js";
import { keepSitting, keptSitting } from "./sitting.js";
import { statusOf } from "./status.js";

const query = new URLSearchParams(location.search);
const progress = load();
/** @type {import("./status.js").Question[]} */
const questions = JSON.parse(byId("main").dataset.questions ?? "[]");
const candidates = questions.map((each) => ({ ...each, isStudied: statusOf(progress, each).isWatched }));
const find = (/** @type {string | null} */ id) => candidates.find((each) => each.id === id);

const { sinceMs, asked, wanted } = (query.has("next") && keptSitting()) || {
  sinceMs: Date.now(),
  asked: [],
  wanted: [...new Set(query.getAll("question"))].filter(find),
};
const next = find(wanted[asked.length] ?? nextQuestion(candidates, progress.drills, asked, sinceMs));
if (next === undefined) byId("drill-end").hidden = false;
else {
  const reason = reasonFor(next, progress.drills[next.id]);
  keepSitting({ sinceMs, asked: [...asked, next.id], wanted, reason });
  forgetNotes(`question:${next.id}:answer`);
  const language = query.get("language");
  const place = { step: next.steps[0], at: "question", drill: "", ...(language && { language }) };
  location.replace(address(`interview/${next.id}?${new URLSearchParams(place)}`));
}
