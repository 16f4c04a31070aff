/** A student's page of a homework: joining, what to do, and everything that the teacher sees of them. */
import "../header/header.js";
import { announce } from "../core/announcer.js";
import { makeCopyButton } from "../core/clipboard.js";
import { address } from "../core/connection.js";
import { byId, isConfirmed, make, setText } from "../core/dom.js";
import { Kept } from "../core/kept.js";
import { requestPersistence } from "../core/persistence.js";
import { assessmentForm } from "../lessons/assessment.js";
import { ask } from "./api.js";
import { IDENTITIES, forgetIdentity, identityOf, keepIdentity, newKey } from "./identity.js";
import { flush, send, waiting } from "./outbox.js";
import { authored, dayOf, doneWord, exactly, labelOf, momentOf, saying } from "./words.js";

const { code = "", expiresAt } = byId("outbox").dataset;
const NO_STORAGE = "This browser can’t remember who you are. Allow it to keep site data, or use another one.";
const drafts = new Kept("homework/check/");
let unusedKey = newKey();
/** The check that's on the page, so that a refresh leaves it alone. */
let shownCheck = "";

const ownKey = () => identityOf(code)?.key ?? "";
const typed = (/** @type {string} */ id) => /** @type {HTMLInputElement | null} */ (byId(id))?.value ?? "";

/** Ask for a record, and show it. @param {"join" | "record"} action @param {string} key @param {string} [name] */
async function enter(action, key, name) {
  const { homework, record, room, route } = await ask(action, { code, key, name });
  const isSent = waiting().some(([, each]) => each.key === key && each.item === record.due?.phase);
  const due = isSent ? null : record.due;
  const [label, scope, mayWork] = [labelOf(record), `${code}.${record.number}/`, due?.phase !== "before"];
  if (!keepIdentity(code, { key, label, scope, room, route, mayWork })) throw new Error(NO_STORAGE);
  requestPersistence();
  show(true);
  setText(byId("label"), label);
  setText(byId("key"), key.replace(/(.{4})(?=.)/g, "$1-"));
  setText(byId("worked-at"), momentOf(record.worked_at));
  byId("closed").hidden = !homework.is_closed;
  byId("work").hidden = !mayWork;
  drawItems(homework, record);
  drawCheck(due, key, scope);
  const left = record.work.filter((each) => !each.is_finished).length;
  const isLastToCome = homework.has_check && !record.checks.includes("after") && !isSent;
  const rest = `${exactly(left, "item")} to go${isLastToCome ? ", and then a last check" : ""}.`;
  setText(byId("so-far"), due ? "" : left > 0 ? rest : "You’ve finished this homework.");
}

/** @param {boolean} hasJoined */
function show(hasJoined) {
  for (const part of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-joined]")))
    part.hidden = part.dataset.joined !== String(hasJoined);
}

/** @param {HomeworkOutline} homework @param {HomeworkRecord} record */
function drawItems({ items }, { work }) {
  const next = work.findIndex((each) => !each.is_finished);
  const rows = items.map(({ id, title, minutes, steps }, place) => {
    const { done, is_finished: isFinished, next_step: step, answers } = work[place];
    const href = address(`homework/${code}/${id}${done > 0 && step ? `?step=${step}` : ""}`);
    const state = isFinished
      ? `✓ ${doneWord({ id })}`
      : done > 0
        ? `${done} of ${steps} steps`
        : `${minutes} min`;
    const press = isFinished ? "Open" : done > 0 ? "Continue" : "Start";
    const link = make("a.button", { href, "aria-label": `${press}: ${title}` }, press);
    link.classList.toggle("primary", place === next);
    const head = make("div.item-head", make("h3", title), make("span.state", state), link);
    const row = make("li.panel-box", head);
    row.toggleAttribute("data-finished", isFinished);
    if (answers.length === 0) return row;
    const summary = make("summary", `Your teacher sees ${exactly(answers.length, "first answer")}`);
    row.append(make("details", summary, make("dl.first-answers", {}, ...answers.flatMap(answerOf))));
    return row;
  });
  byId("items").replaceChildren(...rows);
}

/** @param {HomeworkAnswer} answer */
function answerOf({ ask: question, chosen, right }) {
  const verdict = right === null ? "No result yet" : right ? "✓ Right" : "✗ Wrong";
  const mark = make("b", { "data-right": right }, `${verdict}: `);
  return [make("dt", authored(question)), make("dd", mark, authored(chosen))];
}

/** @param {HomeworkDueCheck | null} due @param {string} key @param {string} scope */
function drawCheck(due, key, scope) {
  const name = due ? scope + due.phase : "";
  byId("check").hidden = due === null;
  if (name === shownCheck) return;
  shownCheck = name;
  if (due === null) return byId("check-form").replaceChildren();
  const when = due.phase === "before" ? "Before you start" : "One last thing";
  setText(byId("check-title"), `${when}: 10 questions`);
  const form = assessmentForm(due.form, {
    draft: drafts.parsed(name) ?? {},
    onChange: (answers) => void drafts.set(name, JSON.stringify(answers)),
    async onSubmit(answers) {
      const sent = send({ code, key, item: due.phase, revision: due.revision, answers });
      drafts.set(name, null);
      await sent;
      drawCheck(null, key, scope);
      await enter("record", key).catch(() => {}); // The outbox has said why, and will try again.
      byId("homework-title").focus();
      announce("Your answers are handed in.");
    },
  });
  byId("check-form").replaceChildren(form);
}

/** Forget the student, and offer to join. @param {string} says */
function leave(says) {
  forgetIdentity(code);
  drawCheck(null, "", "");
  for (const form of document.querySelectorAll("main form")) /** @type {HTMLFormElement} */ (form).reset();
  unusedKey = newKey();
  show(false);
  setText(byId("news"), says);
}

const refresh = saying("news", async () => {
  if (ownKey() === "") return show(false);
  await flush();
  await enter("record", ownKey()).catch((problem) => {
    if (problem.reason !== "gone") throw problem;
    leave("Your record has been removed from this homework.");
  });
});

/** @param {string} id the form's @param {() => Promise<void>} work */
function offerForm(id, work) {
  byId(id).onsubmit = saying(`${id}-says`, async () => {
    await work();
    setText(byId("news"), "");
    byId("homework-title").focus();
  });
}

/** @param {string} id the button's @param {string} question @param {() => Promise<void>} work */
function offerWayOut(id, question, work) {
  byId(id).onclick = saying("own-says", async () => {
    if (!isConfirmed(byId(id), question)) return;
    await work();
    byId("homework-title").focus();
  });
}

offerForm("join", () => enter("join", unusedKey, typed("name")));
offerForm("resume", () => enter("record", typed("own-key").replace(/[\s-]/g, "").toUpperCase()));
offerWayOut("leave", "Noted your code? Press again", async () =>
  leave("This browser has forgotten you. Your personal code brings your work back."),
);
offerWayOut("withdraw", "Remove it for good?", async () => {
  await ask("withdraw", { code, key: ownKey() });
  leave("Your record has been removed. Your teacher no longer sees it.");
});
byId("key").after(makeCopyButton("Copy", () => byId("key").textContent ?? ""));
setText(byId("expires"), dayOf(Number(expiresAt)));
document.addEventListener(
  "homework:sent",
  () => waiting().every(([, each]) => each.code !== code) && refresh(),
);
addEventListener("pageshow", ({ persisted }) => persisted && refresh());
addEventListener("storage", ({ key }) => key === IDENTITIES + code && refresh());
void flush();
refresh();
