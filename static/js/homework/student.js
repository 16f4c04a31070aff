/** A student's page of a homework: joining, what to do, and everything that the teacher sees of them. */
import { announce } from "../core/announcer.js";
import { makeCopyButton } from "../core/clipboard.js";
import { address } from "../core/connection.js";
import { byId, make, makeButton, setText } from "../core/dom.js";
import { Kept, keptInTab } from "../core/kept.js";
import { requestPersistence } from "../core/persistence.js";
import { claimSteps, lastStepOf } from "../learner/student-progress.js";
import { assessmentForm } from "../lessons/assessment.js";
import { ask } from "./api.js";
import { ownResultParts } from "./check-answers.js";
import { dueText } from "./due.js";
import {
  IDENTITIES,
  countIdentities,
  forgetScope,
  identityOf,
  keepIdentity,
  newKey,
  studentsOf,
} from "./identity.js";
import { drawFormerStudents, forget, mayForget } from "./leaving.js";
import { flush, replaceKey, send, waiting } from "./outbox.js";
import { authored, dayOf, doneWord, exactly, grouped, labelOf, momentOf, saying } from "./words.js";

const { code = "" } = byId("outbox").dataset;
const NO_STORAGE =
  "This browser’s storage is full or blocked. Make room or use another browser, and go on with your personal code:";
const NO_DRAFT = "This browser’s storage is full. Keep this page open until you’ve handed in.";
const drafts = new Kept("homework/check/");
const unusedKey = newKey();
/** The scope of the student whose record is on the page. */
let shownScope = "";
/** The check that's on the page, so that a refresh leaves it alone. */
let shownCheck = "";

const lessonOf = (/** @type {string} */ item) => item.split("/")[1];
const ownKey = () => identityOf(code)?.key ?? "";
const typed = (/** @type {string} */ id) => /** @type {HTMLInputElement | null} */ (byId(id))?.value ?? "";

/**
 * Ask for a record, and show it.
 * @param {"join" | "name" | "record"} action @param {string} key @param {Partial<StudentRequest>} [naming]
 */
async function enter(action, key, naming) {
  const earlier = identityOf(code);
  const { homework, record, room, route } = await ask(action, { code, key, ...naming });
  if (earlier && ownKey() === "") return; // They've left in the meantime.
  const scope = `${code}.${record.number}/`;
  const known = studentsOf(code).find((each) => each.scope === scope);
  if (known && known.key !== key) replaceKey(known.key, key);
  if (known && !known.isNoted) {
    const steps = homework.items.map(({ id }, place) =>
      record.work[place].done_steps.map((step) => `${lessonOf(id)}/${step}`),
    );
    claimSteps(scope, steps.flat());
  }
  const isSent = waiting().some(([, each]) => each.key === key && each.item === record.due?.phase);
  const due = isSent ? null : record.due;
  const locked = due ? record.locked : [];
  const [label, mayWork] = [labelOf(record), locked.length < homework.items.length];
  if (
    !keepIdentity(code, { key, label, scope, room, route, mayWork, locked, isNoted: true }) &&
    ownKey() !== key
  )
    throw new Error(`${NO_STORAGE} ${grouped(key)}`);
  shownScope = scope;
  requestPersistence();
  show(true);
  setText(byId("label"), label);
  setText(byId("key"), grouped(key));
  setText(byId("known-by"), record.name ? "name or id" : "number");
  byId("naming").hidden = !homework.asks_names || record.name !== "";
  byId("own-check").hidden = record.check_answers.length === 0;
  byId("own-answers").replaceChildren(...ownResultParts(record.check_answers));
  setText(byId("worked-at"), momentOf(record.worked_at));
  setText(byId("expires"), dayOf(record.expires_at));
  byId("closed").hidden = !homework.is_closed;
  byId("work").hidden = !mayWork;
  drawItems(homework, record, locked);
  drawCheck(due, key, scope);
  const left = record.work.filter((each) => !each.is_finished).length;
  const isLastToCome = record.has_check_to_come && !isSent;
  const rest = `${exactly(left, "item")} to go${isLastToCome ? ", and a second check" : ""}.`;
  setText(byId("so-far"), due ? "" : left > 0 ? rest : "You’ve finished this homework.");
}

/** @param {boolean} hasJoined */
function show(hasJoined) {
  for (const part of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-joined]")))
    part.hidden = part.dataset.joined !== String(hasJoined);
  drawFormerStudents(code, hasJoined ? identityOf(code) : null, reloadSaying);
}

/** @param {HomeworkOutline} homework @param {HomeworkRecord} record @param {string[]} locked */
function drawItems({ items }, { work }, locked) {
  const next = work.findIndex((each, place) => !each.is_finished && !locked.includes(items[place].id));
  // Last week's unfinished work comes before this week's check.
  const before = byId(locked.length > 0 && next >= 0 ? "naming" : "own-check");
  if (before.nextElementSibling !== byId("work")) before.after(byId("work"));
  const rows = items.map(({ id, title, minutes, steps, due_at: dueAt }, place) => {
    const { done, is_finished: isFinished, is_late: isLate, next_step: nextStep, answers } = work[place];
    const step = (!isFinished && lastStepOf(shownScope, lessonOf(id))) || (done > 0 && nextStep);
    const href = address(`homework/${code}/${id}${step ? `?step=${step}` : ""}`);
    const state = isFinished
      ? `✓ ${doneWord({ id })}`
      : done > 0
        ? `${done} of ${steps} steps`
        : `${minutes} min`;
    const press = isFinished ? "Open" : done > 0 || step ? "Continue" : "Start";
    const link = make("a.button", { href, "aria-label": `${press}: ${title}` }, press);
    link.classList.toggle("primary", place === next);
    const head = make(
      "div.item-head",
      make("h3", title),
      make("span.state", state),
      locked.includes(id) ? toCheck() : link,
    );
    const row = make("li.panel-box", head);
    row.toggleAttribute("data-finished", isFinished);
    if (dueAt !== null) {
      const isOverdue = !isFinished && dueAt * 1000 < Date.now();
      const note = isOverdue ? "You can still do it, and it’s marked late." : isLate ? "Marked late." : "";
      row.append(make("p.due", `Due ${dueText(dueAt)}. `, make("b", note)));
    }
    if (answers.length === 0) return row;
    const summary = make("summary", `Your teacher sees ${exactly(answers.length, "first answer")}`);
    row.append(make("details", summary, make("dl.first-answers", {}, ...answers.flatMap(answerOf))));
    return row;
  });
  byId("items").replaceChildren(...rows);
}

const toCheck = () => makeButton("Take the check first", () => byId("check-title").focus());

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
  const asked = name + (due?.form.questions.map(({ id }) => id).join() ?? "");
  if (asked === shownCheck) return;
  shownCheck = asked;
  if (due === null) return byId("check-form").replaceChildren();
  const when = due.phase === "before" ? "Before you start" : "The second check";
  setText(byId("check-title"), `${when}: ${exactly(due.form.questions.length, "question")}`);
  const form = assessmentForm(due.form, {
    draft: drafts.parsed(name) ?? {},
    onChange: (answers) =>
      setText(byId("check-says"), drafts.set(name, JSON.stringify(answers)) ? "" : NO_DRAFT),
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

/** Load the page afresh, so that nothing of its student stays in it. @param {string} says */
function reloadSaying(says) {
  forgetScope(keptInTab(), shownScope);
  history.replaceState({ says }, "");
  byId("main").replaceChildren(byId("news")); // The server may be slow to answer.
  setText(byId("news"), says);
  location.reload();
}

const refresh = saying("news", async () => {
  if (ownKey() !== "") await flush();
  if (ownKey() === "") return show(false);
  await enter("record", ownKey()).catch((problem) => {
    if (problem.reason === "gone" || problem.reason === "replaced") show(false);
    throw problem.reason === "gone" ? new Error("Your record has been removed from this homework.") : problem;
  });
});

/** Catch up with what happened in another tab, or before somebody pressed Back. */
const catchUp = () => (shownScope && identityOf(code)?.scope !== shownScope ? reloadSaying("") : refresh());

/** @param {string} id the form's @param {() => Promise<void>} work */
function offerForm(id, work) {
  byId(id).onsubmit = saying(`${id}-says`, async () => {
    await work();
    void flush();
    setText(byId("news"), "");
    byId("homework-title").focus();
  });
}

/**
 * Offer a form that takes a name. If the name is taken, a second button appears for a namesake.
 * @param {string} id @param {(naming: Partial<StudentRequest>) => Promise<void>} work
 */
function offerNameForm(id, work) {
  const [field, namesake] = [byId(id).querySelector("input"), document.getElementById(`${id}-namesake`)];
  let isNamesake = false;
  byId(id).addEventListener("submit", ({ submitter }) => (isNamesake = submitter === namesake));
  field?.addEventListener("input", () => namesake?.toggleAttribute("hidden", true));
  offerForm(id, () =>
    work({ name: field?.value, may_share_name: isNamesake }).catch((problem) => {
      namesake?.toggleAttribute("hidden", problem.reason !== "taken");
      if (problem.reason === "unnamed" && !field) return reloadSaying("Your teacher now asks for names.");
      throw problem;
    }),
  );
}

offerNameForm("join", (naming) => enter("join", unusedKey, naming));
offerNameForm("naming", (naming) => enter("name", ownKey(), naming));
offerForm("resume", () => enter("record", typed("own-key").replace(/[\s-]/g, "").toUpperCase()));
byId("leave").onclick = saying("own-says", async () => {
  const student = identityOf(code);
  const says = `Note your personal code first: ${grouped(ownKey())}. Your teacher keeps your record.`;
  if (!student || !(await mayForget(student, "Leave this computer?", says, "Leave"))) return;
  const hasUnsent = waiting().some(([, each]) => each.key === student.key);
  const but = hasUnsent
    ? ", but it keeps your unsent answers and your personal code until it can send them"
    : "";
  await forget(student);
  const others = countIdentities();
  const also =
    others > 0
      ? ` It’s still joined to ${exactly(others, "other homework")}, which you leave on its own page.`
      : "";
  reloadSaying(
    `This browser has forgotten you in this homework${but}. Your personal code opens your record again.${also}`,
  );
});
byId("withdraw").onclick = saying("own-says", async () => {
  const student = identityOf(code);
  const says = "This deletes your steps, answers and mark for good, so your teacher no longer sees them.";
  if (!student || !(await mayForget(student, "Remove your record?", says, "Remove"))) return;
  await ask("withdraw", { code, key: student.key });
  await forget(student);
  reloadSaying("Your record has been removed. Your teacher no longer sees it.");
});
byId("key").after(makeCopyButton("Copy", () => byId("key").textContent ?? ""));
document.addEventListener(
  "homework:sent",
  () => waiting().every(([, each]) => each.key !== ownKey()) && ownKey() !== "" && refresh(),
);
addEventListener("pageshow", ({ persisted }) => persisted && catchUp());
addEventListener("storage", ({ key }) => key === IDENTITIES + code && catchUp());
void flush();
refresh();
if (history.state?.says) {
  setText(byId("news"), history.state.says);
  byId("homework-title").focus();
  history.replaceState(null, "");
}
