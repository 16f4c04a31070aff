/** Draws who has finished what: one wide table for the screen, and several narrow ones for paper. */
import { make } from "../core/dom.js";
import { dueText } from "./due.js";
import { outOf, table } from "./tables.js";
import { doneWord, isLabStage, labelOf, momentOf } from "./words.js";

/** @typedef {{ heading: string | Node, total?: string, cell: (student: HomeworkStudent) => string | Node }} Column */

/** This many columns fit beside the names, on A4 or Letter in portrait. */
const PRINTED_MAX = { totals: 7, items: 15 };

/** @param {number | null} mark */
const percent = (mark) => (mark === null ? "–" : `${mark}%`);

/** @param {HomeworkResults} results */
function byName({ students }) {
  const { compare } = new Intl.Collator();
  return [...students].sort((a, b) => compare(a.name, b.name));
}

/** @param {HomeworkStudent} student */
function nameOf(student) {
  const note = ` no. ${student.number}${student.gives_a_mark ? "" : ", not counted"}`;
  return make("span", make("bdi", labelOf(student)), student.name ? make("span.hint", note) : "");
}

/**
 * Return each student's records that count: the one that the teacher chose, or else all of theirs.
 * @param {Pick<HomeworkResults, "students" | "namesakes">} results
 */
function recordsByStudent({ students, namesakes }) {
  const firsts = new Map(namesakes.flatMap((numbers) => numbers.map((number) => [number, numbers[0]])));
  /** @type {Map<number, HomeworkStudent[]>} */
  const groups = new Map();
  for (const each of students) {
    const first = firsts.get(each.number) ?? each.number;
    groups.set(first, [...(groups.get(first) ?? []), each]);
  }
  return [...groups.values()].map((records) => {
    const chosen = records.find((each) => each.is_chosen);
    return chosen ? [chosen] : records;
  });
}

/** Return each student's mark, as the gradebook gets it. @param {Parameters<typeof recordsByStudent>[0]} results @param {(record: HomeworkStudent) => number | null} markOf */
export const marksOf = (results, markOf) =>
  recordsByStudent(results).flatMap((records) => {
    const marks = records.flatMap((each) => markOf(each) ?? []);
    return marks.length > 0 ? Math.max(...marks) : [];
  });

/** @param {string} heading @param {HomeworkResults} results @param {(student: HomeworkStudent) => number | null} markOf @returns {Column} */
function markColumn(heading, results, markOf) {
  const marks = marksOf(results, markOf);
  const mean = Math.floor(marks.reduce((sum, each) => sum + each, 0) / marks.length);
  return { heading, total: marks.length > 0 ? percent(mean) : "", cell: (each) => percent(markOf(each)) };
}

/** Return the columns that stay beside the names. @param {HomeworkResults} results */
function mainColumns(results) {
  const all = markColumn("All items", results, (each) => each.percent_done);
  return results.due_times.length > 0
    ? [markColumn("Due so far", results, (each) => each.percent_so_far), all]
    : [all];
}

/** @param {HomeworkOutline} homework @param {HomeworkResults} results */
function otherTotals({ has_check: hasCheck }, results) {
  const columns = results.due_times.map((at, place) =>
    markColumn(`Due ${dueText(at)}`, results, (each) => each.percent_by_due[place]),
  );
  columns.push({ heading: "Right at first", cell: (each) => outOf(each.right, each.answered) });
  if (hasCheck)
    columns.push({
      heading: "Checks",
      cell: (each) => ["Neither", "First only", "Both"][each.checks.length],
    });
  return columns;
}

/** @type {Column} */
const LAST_WORKED = { heading: "Last worked", cell: (each) => momentOf(each.worked_at) };

/** @param {HomeworkItem} item */
const titleOf = ({ title, due_at: at }) =>
  make("span.item", title, at === null ? "" : make("span.due", ` Due ${dueText(at)}`));

/** @param {HomeworkResults} results @param {number} place */
const finishedCount = (results, place) =>
  marksOf(results, (each) => Number(each.finished[place])).filter(Boolean).length;

/** @param {HomeworkItem} item @param {number} place @param {HomeworkStudent} student */
function workOn(item, place, student) {
  const late = student.late.includes(place) ? make("b.late", " · late") : "";
  if (student.finished[place]) return make("span.verdict", `✓ ${doneWord(item)}`, late);
  if (isLabStage(item)) return "Not passed";
  const { done, total } = student.marked_steps[place];
  if (done === 0) return "Not begun";
  const isEarlier = done !== student.done[place] || total !== item.steps;
  return make("span", `${done} of ${total} steps`, isEarlier ? " · lesson edited" : "", late);
}

/** @param {number} place @param {HomeworkStudent} student */
function printedWorkOn(place, student) {
  const late = student.late.includes(place) ? "*" : "";
  if (student.finished[place]) return `✓${late}`;
  const { done, total } = student.marked_steps[place];
  return done === 0 ? "–" : `${done}/${total}${late}`;
}

/** @param {Column[]} columns @param {HomeworkStudent[]} students */
function tableOf(columns, students) {
  const rows = students.map((student) => [nameOf(student), ...columns.map(({ cell }) => cell(student))]);
  if (columns.some(({ total }) => total))
    rows.unshift([make("b", "Everybody"), ...columns.map(({ total }) => (total ? make("b", total) : ""))]);
  return table("Students", ["Student", ...columns.map(({ heading }) => heading)], rows);
}

/** @param {HomeworkOutline} homework @param {HomeworkResults} results @param {number} rowsMax */
export function studentTable(homework, results, rowsMax) {
  /** @type {Column[]} */
  const items = homework.items.map((item, place) => ({
    heading: titleOf(item),
    total: `${finishedCount(results, place)} ${doneWord(item).toLowerCase()}`,
    cell: (student) => workOn(item, place, student),
  }));
  const main = mainColumns(results);
  const columns = [...main, ...otherTotals(homework, results), ...items, LAST_WORKED];
  if (results.is_partial) for (const column of columns) delete column.total;
  const element = tableOf(columns, byName(results).slice(0, rowsMax));
  element.dataset.pinnedMarks = String(main.length);
  return element;
}

/** Return every student's row for paper. Items go by numbers, which a list explains. @param {HomeworkOutline} homework @param {HomeworkResults} results */
export function printedTables(homework, results) {
  const students = byName(results);
  /** @param {Column[]} columns @param {number} most */
  const tables = (columns, most) =>
    Array.from({ length: Math.ceil(columns.length / most) }, (_, part) =>
      tableOf(columns.slice(part * most, (part + 1) * most), students),
    );
  /** @type {Column[]} */
  const items = homework.items.map((_, place) => ({
    heading: String(place + 1),
    total: String(finishedCount(results, place)),
    cell: (student) => printedWorkOn(place, student),
  }));
  const legend = "✓ is finished, 3/8 is three steps of eight, – is not begun, and * is late.";
  return [
    ...tables([...mainColumns(results), ...otherTotals(homework, results), LAST_WORKED], PRINTED_MAX.totals),
    make("h3", "Each item"),
    make("ol", {}, ...homework.items.map((item) => make("li", titleOf(item)))),
    make("p", legend),
    make("div.by-item", {}, ...tables(items, PRINTED_MAX.items)),
  ];
}
