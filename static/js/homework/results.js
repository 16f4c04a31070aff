/** The teacher's page of a homework: its links, the class's picture, and the opening of the next lecture. */
import "../header/header.js";
import { announce } from "../core/announcer.js";
import { confirmed } from "../core/choice.js";
import { makeCopyButton } from "../core/clipboard.js";
import { address } from "../core/connection.js";
import { byId, make, makeButton, saveFile, setText } from "../core/dom.js";
import { requestPersistence } from "../core/persistence.js";
import { offerOpener } from "../teach/opener.js";
import { ask } from "./api.js";
import { chosenMark, clashChoices, namesakeChoices, offerMarks, unnamedNote } from "./gradebook.js";
import { allOwn, forgetOwn, keepOwn, resultsLink } from "./own-list.js";
import { marksOf, printedTables, studentTable } from "./student-table.js";
import { checkParts, questionCard } from "./tables.js";
import { dayOf, exactly, grouped, isLabStage, labelOf, saying } from "./words.js";

/** The questions and students that are listed until the teacher asks for all. */
const FIRST = { questions: 5, students: 50 };
const [code = "", secret = ""] = location.hash.slice(1).split("-");
const own = { code, secret };
const shown = { ...FIRST };
const markField = /** @type {HTMLSelectElement} */ (byId("mark"));
const numberField = /** @type {HTMLInputElement} */ (byId("student-number"));
const nameField = /** @type {HTMLInputElement} */ (byId("student-name"));
/** @type {HomeworkOutline} */
let homework;
/** @type {HomeworkResults} */
let results;

async function load() {
  if (secret === "")
    throw new Error(
      "This link is cut short. Use the whole secret link that you got when you set the homework.",
    );
  let answer = await ask("results", { ...own, is_partial: results === undefined });
  if (answer.results.is_partial) {
    drawFirstRows(answer);
    answer = await ask("results", own);
  }
  setText(byId("news"), "");
  ({ homework, results } = answer);
  requestPersistence();
  const listed = allOwn().find((each) => each.code === homework.code);
  if (listed) keepOwn({ ...listed, secret, title: homework.title }); // Either may have changed.
  drawLinks(answer.link);
  draw();
  for (const id of ["results", "sharing", "one-student"]) byId(id).hidden = false;
}

/** Show some students while the server adds up a large class. @param {TeacherAnswer} first */
function drawFirstRows(first) {
  const { length } = first.results.students;
  setText(byId("homework-title"), first.homework.title);
  setText(byId("news"), `These are the first ${length} students who joined. Adding up the whole class…`);
  byId("students").replaceChildren(studentTable(first.homework, first.results, length));
  byId("students-part").hidden = false;
}

/** @param {HomeworkLink} link */
function drawLinks({ url, is_local: isLocal }) {
  document.title = `${homework.title} · Results · Follow the Leader`;
  setText(byId("homework-title"), homework.title);
  setText(byId("code"), homework.code);
  setText(byId("code-page"), url.replace(/\/\w+$/, ""));
  Object.assign(byId("student-link"), { href: url, textContent: url });
  const qr = address(`homework/${homework.code}/qr.svg`);
  byId("qr").setAttribute("src", qr);
  byId("large-qr").setAttribute("href", qr);
  byId("only-here").hidden = !isLocal;
  setText(byId("expires"), dayOf(homework.expires_at));
  const first = dayOf(Math.min(homework.expires_at, ...results.students.map((each) => each.expires_at)));
  const records = `The records of students who have stopped working go sooner, so download the marks before ${first}.`;
  setText(byId("records-expire"), first === dayOf(homework.expires_at) ? "" : records);
  setText(byId("close"), homework.is_closed ? "Reopen" : "Close");
}

/** Draw the parts that depend on which record of a name counts. */
function drawTotals() {
  const { students } = results;
  // Once something is due, work for later weeks doesn't lower this count.
  const marks = marksOf(results, (each) => each.percent_so_far ?? each.percent_done);
  const finished = marks.filter((mark) => mark === 100).length;
  const what = students.some((each) => each.percent_so_far !== null) ? "all that’s due so far" : "every item";
  const sum = `${exactly(marks.length, "student")} joined, and ${finished} finished ${what}.`;
  const state = homework.is_closed ? " This homework is closed." : "";
  setText(
    byId("sum"),
    (students.length > 0 ? sum : "Nobody has joined yet. Give your students the link.") + state,
  );
  byId("students").replaceChildren(studentTable(homework, results, shown.students));
}

function draw() {
  const { students, check, opening } = results;
  drawTotals();
  const questions = results.questions.filter((each) => each.answered > 0).sort((a, b) => b.missed - a.missed);
  const titles = new Map(homework.items.map(({ id, title }) => [id, title]));
  const cards = questions
    .slice(0, shown.questions)
    .map((each) => questionCard(each, titles.get(each.item) ?? ""));
  byId("questions").replaceChildren(...cards);
  byId("questions-part").hidden = questions.length === 0;
  byId("opening").hidden = opening === null;
  byId("check-part").hidden = !check?.topics.length || students.length === 0;
  byId("lab-note").hidden = !homework.items.some(isLabStage);
  byId("check").replaceChildren(...(check ? checkParts(check) : []));
  for (const [name, { length }] of Object.entries({ questions, students })) {
    byId(`all-${name}`).hidden = length <= shown[/** @type {keyof FIRST} */ (name)];
    setText(byId(`all-${name}`), `Show all ${length.toLocaleString("en")} ${name}`);
  }
  setText(byId("name-notes"), unnamedNote(homework, results));
  offerMarks(markField, results);
  byId("gradebook").hidden = !students.some((each) => each.name);
  byId("namesakes").replaceChildren(...namesakeChoices(results));
  byId("clashes").replaceChildren(...clashChoices(results, beginRenaming, merge));
  byId("clashes-part").hidden = results.name_clashes.length === 0;
  byId("namesakes-part").hidden = results.namesakes.length === 0;
  for (const id of ["csv", "students-part"]) byId(id).hidden = students.length === 0;
}

/** @param {string} id the button's @param {string} place where a refusal goes @param {() => Promise<unknown>} work */
const offer = (id, place, work) => (byId(id).onclick = saying(place, work));

offer("refresh", "news", () => load().then(() => announce("The results are up to date.")));
offerOpener(
  () => results.opening,
  (id, work) => offer(id, "opening-says", work),
);
for (const action of /** @type {const} */ (["csv", "marks"]))
  offer(action, "news", async () => {
    const { csv } = await ask(action, action === "marks" ? { ...own, mark: chosenMark(markField) } : own);
    saveFile(
      `${action === "csv" ? "homework" : action}-${homework.code}.csv`,
      new Blob([csv], { type: "text/csv" }),
    );
  });
offer("close", "manage-says", async () => {
  await ask(homework.is_closed ? "reopen" : "close", own);
  await load();
});
offer("delete", "manage-says", async () => {
  const says = "This deletes the homework for good, with every student’s record, answers and mark.";
  if (!(await confirmed(`Delete “${homework.title}”?`, says, "Delete"))) return;
  await ask("delete", own);
  forgetOwn(homework.code);
  for (const id of ["results", "sharing", "students-part"]) byId(id).hidden = true;
  setText(byId("news"), "This homework has been deleted, with every student’s record.");
  byId("homework-title").focus();
});

/** Ends once every choice so far is stored. Arrow keys can make several in a row. */
let choosing = Promise.resolve();
byId("namesakes").onchange = ({ target }) => {
  const { name: numbers, value } = /** @type {HTMLInputElement} */ (target);
  const isChosen = value !== "0";
  choosing = choosing.then(async () => {
    try {
      for (const number of isChosen ? [value] : numbers.split(","))
        await ask("choose", { ...own, student: Number(number), is_chosen: isChosen });
      ({ homework, results } = await ask("results", own));
      setText(byId("namesakes-says"), "");
      drawTotals();
    } catch (problem) {
      setText(byId("namesakes-says"), /** @type {Error} */ (problem).message);
      byId("namesakes").replaceChildren(...namesakeChoices(results));
    }
  });
};

/** @param {HomeworkStudent} student */
function beginRenaming({ number, name }) {
  [numberField.valueAsNumber, nameField.value] = [number, name];
  nameField.focus();
}

/** @param {HomeworkStudent} student */
function merge({ number, name }) {
  saying("clashes-says", async () => {
    const says = `All records named “${name}” will share one mark, the best of them.`;
    if (!(await confirmed("Count them as one student?", says, "Count as one"))) return;
    await ask("merge", { ...own, student: number });
    await load();
    announce("They now count as one student.");
    byId("marks").focus();
  })();
}

const typedStudent = () => results.students.find((each) => each.number === numberField.valueAsNumber);

/** Return the student whose number is typed. Throws if there's none. */
function chosenStudent() {
  const student = typedStudent();
  if (!student) throw new Error("Type a student’s number, as it’s shown in the table.");
  return student;
}

byId("one-student").onsubmit = saying("student-says", async () => {
  const student = chosenStudent();
  const says = `Number ${student.number} is ${labelOf(student)}. Their personal code stops working, and their work stays.`;
  if (!(await confirmed("Give them a new code?", says, "Replace their code"))) return;
  const { key } = await ask("reissue", { ...own, student: student.number });
  byId("student-news").replaceChildren(
    "Give this to ",
    make("bdi", labelOf(student)),
    ", and nobody else. We can’t show it again: ",
    make("code.big-code", grouped(key)),
  );
});
numberField.oninput = () => (nameField.value = typedStudent()?.name ?? "");
offer("rename", "student-says", async () => {
  const student = chosenStudent();
  await ask("rename", { ...own, student: student.number, name: nameField.value });
  await load();
  byId("student-news").replaceChildren(
    `Number ${student.number} was `,
    make("bdi", labelOf(student)),
    ", and is now ",
    make("bdi", labelOf(typedStudent() ?? student)),
    ".",
  );
});
// Enter would otherwise submit the form, which replaces their code.
nameField.onkeydown = (/** @type {KeyboardEvent} */ event) => {
  if (event.key !== "Enter" || event.isComposing) return;
  event.preventDefault();
  byId("rename").click();
};
offer("remove", "student-says", async () => {
  const student = chosenStudent();
  const says = `Number ${student.number} is ${labelOf(student)}. This deletes their steps, answers and mark for good.`;
  if (!(await confirmed("Remove this student?", says, "Remove"))) return;
  await ask("remove", { ...own, student: student.number });
  /** @type {HTMLFormElement} */ (byId("one-student")).reset();
  setText(byId("student-news"), "");
  await load();
  announce(`Removed student ${student.number}.`);
});
for (const id of ["change", "again"]) Object.assign(byId(id), { hash: `${id}-${code}-${secret}` });
byId("unkept").hidden = location.search !== "?unkept";
for (const name of /** @type {const} */ (["questions", "students"]))
  byId(`all-${name}`).onclick = () => {
    shown[name] = Infinity;
    draw();
    byId(`${name}-title`).focus({ preventScroll: true });
  };
byId("student-ways").append(
  makeCopyButton("Copy the students’ link", () => byId("student-link").textContent ?? ""),
);
byId("secret-ways").append(
  makeCopyButton("Copy the secret link", () => resultsLink(own)),
  makeButton("Save it to a file", () => {
    const text = `The secret link to the results of “${homework.title}”:\n${resultsLink(own)}\n`;
    saveFile(`secret-link-${homework.code}.txt`, new Blob([text], { type: "text/plain" }));
  }),
);
addEventListener("beforeprint", () => {
  if (results) byId("printed-students").replaceChildren(...printedTables(homework, results));
});
addEventListener("afterprint", () => byId("printed-students").replaceChildren());
addEventListener("hashchange", () => location.reload());
// Following a link within the page would replace the secret in its address.
for (const [link, id] of Object.entries({ ".skip": "homework-title", "#to-sharing": "sharing" }))
  document.querySelector(link)?.addEventListener("click", (event) => {
    event.preventDefault();
    byId(id).focus();
  });
saying("news", load)();
