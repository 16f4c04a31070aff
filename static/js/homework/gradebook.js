/** The options of the file for a gradebook: which mark, and which of the records that share a name. */
import { make, makeButton } from "../core/dom.js";
import { dueText } from "./due.js";
import { exactly, momentOf } from "./words.js";

/** List the marks. The teacher's choice stays, if it's still there. @param {HTMLSelectElement} select @param {HomeworkResults} results */
export function offerMarks(select, { students, due_times: times }) {
  const { value } = select;
  const hasComeDue = students.some((each) => each.percent_so_far !== null);
  select.replaceChildren(
    ...(hasComeDue ? [new Option("The work that’s due so far", "so_far")] : []),
    ...times.map((at) => new Option(`The work due ${dueText(at)}`, String(at))),
    new Option(times.length > 0 ? "All items, due or not" : "All items", "all"),
  );
  if ("isChosen" in select.dataset && [...select.options].some((each) => each.value === value))
    select.value = value;
  select.onchange = () => (select.dataset.isChosen = "");
}

/** @param {HTMLSelectElement} select */
export const chosenMark = ({ value }) => (value === "all" || value === "so_far" ? value : Number(value));

/** Return who is missing from the file. @param {HomeworkOutline} homework @param {HomeworkResults} results */
export function unnamedNote({ asks_names: asksNames }, { students }) {
  const unnamed = students.filter((each) => !each.name).length;
  if (!asksNames || unnamed === 0) return "";
  return `The marks leave out ${exactly(unnamed, "student")} without a name. Their page asks them for it.`;
}

/**
 * Return the ways to settle each name that different students have.
 * @param {HomeworkResults} results
 * @param {(student: HomeworkStudent) => void} rename @param {(student: HomeworkStudent) => void} merge
 */
export const clashChoices = ({ students, name_clashes: clashes }, rename, merge) =>
  clashes.map((numbers) => {
    const records = students.filter((each) => numbers.includes(each.number));
    const lines = records.map((each) => make("p", `No. ${each.number}: ${summaryOf(each)}`));
    const ways = [
      ...records.map((each) => makeButton(`Rename no. ${each.number}`, () => rename(each))),
      makeButton("They’re the same student", () => merge(records[0])),
    ];
    return make(
      "fieldset",
      make("legend", make("bdi", records[0].name)),
      ...lines,
      make("div.ways", ...ways),
    );
  });

/** @param {HomeworkStudent} record */
const summaryOf = (record) =>
  `${record.percent_done}% of all items; last worked ${momentOf(record.worked_at)}`;

/**
 * Return radio buttons for each student who has several records. A value is a student's number, or 0 for no choice.
 * @param {HomeworkResults} results
 */
export function namesakeChoices({ students, namesakes, due_times: times }) {
  const byNumber = new Map(students.map((each) => [each.number, each]));
  return namesakes.map((numbers) => {
    const records = numbers.flatMap((number) => byNumber.get(number) ?? []);
    const chosen = records.find((each) => each.is_chosen)?.number ?? 0;
    /** @param {number} value @param {string} says */
    const radio = (value, says) =>
      make(
        "label.check",
        make("input", { type: "radio", name: numbers.join(), value, checked: value === chosen }),
        says,
      );
    const choices = records.map((each) => {
      const marks = times.map(
        (at, place) => `${each.percent_by_due[place]}% of the work due ${dueText(at)}; `,
      );
      return radio(each.number, `No. ${each.number}: ${marks.join("")}${summaryOf(each)}`);
    });
    const legend = make("legend", make("bdi", records[0].name));
    return make("fieldset", legend, radio(0, "The best record for each mark"), ...choices);
  });
}
