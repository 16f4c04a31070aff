/**
 * Makes a lesson's page part of a homework: it opens the student's own room, and reports their steps and first
 * answers. It runs before the page's script connects.
 */
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import { ask } from "./api.js";
import { send } from "./outbox.js";
import { beginVisit, code, home, item } from "./visit.js";

const [{ body }, root] = [document, byId("lesson")];
const student = beginVisit();
/** The reports of this visit, so that none is sent again at each change. @type {Set<string>} */
const reported = new Set();
/** For each question that was answered without a connection, the way to tell the lesson. @type {Map<string, () => void>} */
const untold = new Map();

const isConnected = () => body.dataset.connection === "open";
/** @param {string} id */
const questionOf = (id) =>
  /** @type {HTMLElement | null} */ (root.querySelector(`[data-question="${id}"]`))?.dataset ?? {};

/** @param {object} news @param {boolean} [mayRepeat] */
function report(news, mayRepeat = false) {
  if (reported.has(JSON.stringify(news)) && !mayRepeat) return;
  reported.add(JSON.stringify(news));
  void send({ code, key: student?.key ?? "", item, revision: root.dataset.revision, ...news });
}

/** Report an answer as it's given, whether or not the lesson can be reached. @param {CustomEvent<{ request: LessonRequest, retry: () => void }>} event */
function hearRequest(event) {
  const { action, question, answer, item: tried } = event.detail.request;
  if (action === "sentence" && root.querySelector(`.tries:not(.decision) [data-item="${tried}"]`))
    report({ tried });
  if (action !== "answer" || !question) return;
  // Arrow keys pass through a prediction's options, so it's final only once its run has begun.
  report({ answers: { [question]: answer }, is_final: questionOf(question).block !== "predict" }, true);
  if (isConnected()) return;
  untold.set(question, event.detail.retry);
  event.preventDefault();
}

/** @param {LessonState} lesson */
function hearChange({ done, questions, runs }) {
  if (done.length > 0) report({ done });
  for (const [id, { answer, result }] of Object.entries(questions)) {
    const { block, run = "" } = questionOf(id);
    const hasBegun = answer !== null && ["playing", "done"].includes(runs[run]);
    if (block === "predict" && (hasBegun || result !== null)) report({ answers: { [id]: answer } });
  }
  if (!isConnected()) return;
  const retries = [...untold.values()];
  untold.clear();
  for (const retry of retries) retry();
}

/** Tick the steps in the student's record. Their room may have expired, or judge a step by newer rules. @param {string} key */
async function tickRecordedSteps(key) {
  const answer = await ask("record", { code, key }).catch(() => null);
  const work = answer?.record.work[answer.homework.items.findIndex(({ id }) => id === item)];
  if (work) document.dispatchEvent(new CustomEvent("lesson:recorded", { detail: work.done_steps }));
}

/** Lead every way out of the lesson back to the homework. */
function keepInHomework() {
  root.dataset.folder = home;
  const handout = document.getElementById("to-print"); // It has the answers.
  handout?.previousSibling?.remove();
  handout?.remove();
  for (const link of [root.querySelector(".crumb a"), byId("to-plan")])
    if (link) Object.assign(link, { href: address(home), textContent: "Homework" });
  for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (root.querySelectorAll("a[hreflang]")))
    link.pathname = location.pathname;
}

if (student) {
  body.dataset.room = student.room;
  if ("route" in body.dataset) body.dataset.route = student.route;
  keepInHomework();
  if ("keepsTicks" in root.dataset)
    document.addEventListener("lesson:changed", () => void tickRecordedSteps(student.key), { once: true });
  document.addEventListener("lesson:request", (event) => hearRequest(/** @type {CustomEvent} */ (event)));
  document.addEventListener("lesson:changed", (event) =>
    hearChange(/** @type {CustomEvent} */ (event).detail),
  );
}
