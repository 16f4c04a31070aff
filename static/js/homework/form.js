/** Reads and fills the form that sets a homework. A stored homework's items are listed above those to add. */
import { byId, make, setText } from "../core/dom.js";
import { localTime, momentAt } from "./due.js";
import { authored } from "./words.js";

/** @import { TeacherChoices } from "./choices.js" */

export const form = /** @type {HTMLFormElement} */ (byId("new-homework"));

/** @param {string} selector */
const inputs = (selector) => /** @type {HTMLInputElement[]} */ ([...form.querySelectorAll(selector)]);
/** @param {string} name */
export const field = (name) => inputs(`[name=${name}]`)[0];
export const chosen = () => inputs("[name=item]:checked:enabled");

/** Give the items of practice questions the numbers that were typed. Each question takes a minute. */
function numberPractice() {
  const { value, validity } = /** @type {HTMLInputElement} */ (byId("practice-numbers"));
  const [first, last = first] = value.split("-").map(Number);
  for (const box of validity.valid ? inputs(".offered [value^='practice/']") : []) {
    box.value = box.value.replace(/\d[\d-]*$/, first === last ? `${first}` : `${first}-${last}`);
    box.dataset.minutes = String(Math.max(1, last - first + 1));
  }
}

/** Bring the items on offer up to date. Those that are listed above can't be added again. */
export function drawOffered() {
  numberPractice();
  const listed = new Set(inputs("#listed [name=item]").map((box) => box.value));
  for (const box of inputs(".offered input")) {
    box.disabled = listed.has(box.value);
    if (box.disabled) box.checked = false;
    const hint = box.disabled ? "listed above" : `${box.dataset.minutes} min`;
    setText(box.parentElement?.querySelector(".hint") ?? null, hint);
  }
  for (const group of form.querySelectorAll("details:has(.offered)")) {
    const count = group.querySelectorAll(".offered :checked").length;
    setText(group.querySelector("summary .hint"), count === 0 ? "" : `${count} chosen`);
  }
}

/** @param {HomeworkItem[]} listed @param {TeacherChoices} choices */
export function fill(listed, { title, asks_names, name_label, has_check, items, due }) {
  field("title").value = title;
  field("asks_names").checked = asks_names;
  field("name_label").value = name_label;
  field("has_check").checked = has_check;
  const rows = listed.map(({ id, title: name, minutes }) => {
    const box = make("input", { type: "checkbox", name: "item", value: id, checked: items.includes(id) });
    Object.assign(box.dataset, { minutes, title: name });
    const time = make("input", {
      type: "datetime-local",
      max: field("due").max,
      defaultValue: localTime(due[id] ?? null),
      "aria-label": `Due: ${name}`,
      "data-at": due[id] ?? "",
    });
    return make("li", make("label.check", box, authored(name)), make("label.field", "Due", time));
  });
  byId("listed").replaceChildren(...rows);
  byId("listed-part").hidden = false;
}

/** Choose a lecture's lessons and questions, and take its title. @param {URLSearchParams} lecture */
export function fillFromLecture(lecture) {
  field("title").value = (lecture.get("title") ?? "").slice(0, field("title").maxLength);
  const ids = lecture.get("lessons")?.split(",") ?? [];
  // Practice questions share one field for their numbers, so they get those of the first.
  const numbers = lecture.get("numbers");
  if (numbers) inputs("#practice-numbers")[0].value = numbers;
  for (const box of inputs(".offered input")) {
    const [folder, id] = box.value.split("/");
    box.checked = folder !== "lab" && ids.includes(folder === "practice" ? id.replace(/-\d[\d-]*$/, "") : id);
    if (box.checked) box.closest("details")?.setAttribute("open", "");
  }
  const says = chosen().length
    ? "Your lecture’s lessons are chosen below. Students do each one in full, not only the steps that you showed."
    : "Your lecture has no lessons or questions to set, so choose some below.";
  setText(byId("lead"), `${says} Homework can’t include your own runs, slides or polls.`);
}

/** Throws if a due time can't be used. @returns {TeacherChoices} */
export function read() {
  /** @type {Record<string, number>} */
  const due = {};
  if (field("due").value && byId("listed").hasChildNodes() && inputs(".offered :checked").length === 0)
    throw new Error("Choose the items to add for that due time, or clear it. Listed items have their own.");
  for (const box of inputs("#listed [name=item], .offered :checked")) {
    const { value, defaultValue, dataset } = box.closest("li")?.querySelectorAll("input")[1] ?? field("due");
    // An untouched time keeps its moment, even in an hour that this time zone has twice.
    if (value) due[box.value] = value === defaultValue ? Number(dataset.at) : momentAt(value);
  }
  return {
    title: field("title").value,
    asks_names: field("asks_names").checked,
    name_label: field("name_label").value,
    has_check: field("has_check").checked,
    items: chosen().map((box) => box.value),
    due,
  };
}
