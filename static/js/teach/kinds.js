/** The kinds of item in a running order, and the form fields that each needs. */
import { byId, make, makeButton } from "../core/dom.js";
import { FIRST, ownPickerFor } from "./own-items.js";
import { nextNumbers } from "./practice-preview.js";

/** @import { Fields } from "./draft.js" */
/** @typedef {{id: string, title: string, minutes?: number, has_vote?: boolean, group?: string, numbers?: string, terms?: string, systems?: Offer[], rows?: Offer[], steps?: Offer[]}} Offer */

/** This server's materials, by kind. @type {Record<string, Offer[]>} */
export const OFFERED = JSON.parse(byId("main").dataset.offered ?? "{}");

const COMPARED = /^scenario=([\w-]+)&runs=([\w,-]+)$/;
const FIRST_COMPARED = "scenario=ok-before-copies&runs=async,quorum,sync";

/** Each kind's name and, if its value is typed, that field's label. @type {Record<string, [string, string?]>} */
export const KINDS = {
  lesson: ["Lesson"],
  question: ["Interview question"],
  practice: ["Practice question"],
  slide: ["Your own slide"],
  poll: ["Your own poll"],
  try: ["Try this"],
  scenario: ["Figure"],
  scenario_file: ["Your run"],
  link: ["Your run"],
  compare: ["Comparison", "What to compare (optional)"],
  story: ["Real systems, side by side"],
  playground: ["Live playground", "A link to start from (optional)"],
  join: [globalThis.site ? "Title slide" : "Join slide for phones"],
  end: ["Closing sentence", "The sentence (optional)"],
  pdf: ["PDF"],
};

/** Return the kind and numbers of practice questions. In a file, they're a lesson such as `ok-wait-17`. @param {Fields} fields */
export function practiceOf({ lesson = "" }) {
  const [, name, numbers] = /^([a-z-]+)-(\d[\d-]*)$/.exec(lesson) ?? [];
  return OFFERED.practice?.some(({ id }) => id === name) ? { name, numbers } : null;
}

/** @param {Fields} fields @returns {string} */
export const kindOf = (fields) =>
  practiceOf(fields) ? "practice" : (fields.show ?? Object.keys(KINDS).find((kind) => kind in fields));

/** @param {Fields} fields */
const offerOf = (fields) => OFFERED[kindOf(fields)]?.find(({ id }) => id === fields[kindOf(fields)]);

/**
 * Return the form fields that say what an item shows. They write to `fields`, and then call `changed`.
 * @param {Fields} fields @param {(step?: string) => void} changed it gets the step that has just been added
 * @param {boolean} [isFixed] true to leave out the choice of another lesson or figure
 */
export function pickerFor(fields, changed, isFixed = false) {
  const kind = kindOf(fields);
  if (kind in FIRST) return ownPickerFor(kind, fields, changed);
  const host = make("div.picker");
  const label = KINDS[kind][1];
  if (kind === "practice") {
    host.append(...practiceFor(fields, changed));
  } else if (OFFERED[kind]) {
    const steps = make("div.picker");
    const showSteps = () =>
      steps.replaceChildren(stepsFor(fields, changed), systemFor(fields, changed), votesFor(fields, changed));
    const select = selectOf(OFFERED[kind], fields[kind]);
    select.addEventListener("change", () => {
      fields[kind] = select.value;
      delete fields.steps;
      delete fields.system;
      delete fields.votes;
      showSteps();
      changed();
    });
    showSteps();
    host.append(isFixed ? "" : make("label.field", KINDS[kind][0], select), steps);
  } else if (kind === "compare" && COMPARED.test(fields.compare ?? FIRST_COMPARED)) {
    host.append(...comparisonFor(fields, changed));
  } else if (label) {
    const input = make("textarea", { value: fields[kind] ?? "" });
    input.oninput = () => {
      delete fields.show;
      delete fields[kind];
      Object.assign(fields, input.value.trim() ? { [kind]: input.value } : { show: kind });
      changed();
    };
    host.append(make("label.field", label, input));
  }
  return host;
}

/** Return the fields of practice questions: their kind and numbers. @param {Fields} fields @param {() => void} changed */
function practiceFor(fields, changed) {
  const { name = "", numbers } = practiceOf(fields) ?? {};
  const select = selectOf(OFFERED.practice, name);
  const input = make("input", { value: numbers, required: true, pattern: "\\d+(-\\d+)?" });
  const choose = () => {
    if (!input.validity.valid) return;
    fields.lesson = `${select.value}-${input.value}`;
    delete fields.steps;
    changed();
  };
  select.onchange = input.oninput = choose;
  input.onchange = () => input.reportValidity();
  return [
    make("label.field", KINDS.practice[0], select),
    make("label.field", "Its number, or several: 17-19", input),
    makeButton("Try another", () => ((input.value = nextNumbers(input.value)), choose())),
  ];
}

/** Return the fields of a comparison: a scenario, and the runs to play it in. @param {Fields} fields @param {() => void} changed */
function comparisonFor(fields, changed) {
  const [, name, runs] = COMPARED.exec(fields.compare ?? FIRST_COMPARED) ?? [];
  const select = selectOf(
    OFFERED.scenario.filter(({ group }) => group === OFFERED.scenario[0].group),
    name,
  );
  const input = make("input", { value: runs, required: true, pattern: "[\\w, \\-]+" });
  input.onchange = () => input.reportValidity();
  select.onchange = input.oninput = () => {
    if (!input.validity.valid) return;
    delete fields.show;
    fields.compare = `scenario=${select.value}&runs=${input.value.match(/[\w-]+/g) ?? ""}`;
    changed();
  };
  const runsLabel = "Replication modes or systems, such as async, semi-sync, kafka";
  return [make("label.field", "Scenario", select), make("label.field", runsLabel, input)];
}

/** @param {Offer[]} offers @param {string} chosen */
function selectOf(offers, chosen) {
  const select = make("select");
  const listed = offers.some(({ id }) => id === chosen) ? offers : [{ id: chosen, title: chosen }, ...offers];
  for (const group of new Set(listed.map((each) => each.group))) {
    const options = listed
      .filter((each) => each.group === group)
      .map(({ id, title }) => new Option(title, id));
    select.append(...(group ? [make("optgroup", { label: group }, ...options)] : options));
  }
  select.value = chosen;
  return select;
}

/** Return the choice of system for an item of *Try this*. @param {Fields} fields @param {() => void} changed */
function systemFor(fields, changed) {
  const systems = offerOf(fields)?.systems ?? [];
  if (systems.length < 2 && !fields.system) return "";
  const select = selectOf(systems, fields.system ?? systems[0].id);
  select.onchange = () => {
    fields.system = select.value;
    changed();
  };
  return make("label.field", "System", select);
}

/** Return a checkbox for each row of the table of modes. @param {Fields} fields @param {() => void} changed */
function votesFor(fields, changed) {
  const rows = offerOf(fields)?.rows ?? [];
  if (rows.length === 0) return "";
  const boxes = rows.map(({ id }) =>
    make("input", { type: "checkbox", value: id, checked: fields.votes?.includes(id) ?? false }),
  );
  const labels = rows.map(({ title }, place) => make("label.check", boxes[place], title));
  const group = make("fieldset", make("legend", "Rows to vote on"), ...labels);
  group.addEventListener("change", () => {
    fields.votes = boxes.filter((box) => box.checked).map((box) => box.value);
    if (fields.votes.length === 0) delete fields.votes;
    changed();
  });
  return group;
}

/** Return a checkbox for each step of a lesson or question. @param {Fields} fields @param {(step?: string) => void} changed */
function stepsFor(fields, changed) {
  const steps = offerOf(fields)?.steps;
  if (!steps) return "";
  const boxes = steps.map(({ id }) =>
    make("input", { type: "checkbox", value: id, checked: fields.steps?.includes(id) ?? true }),
  );
  /** @param {HTMLInputElement} pressed */
  const tick = (pressed) => {
    const ticked = boxes.filter((box) => box.checked).map((box) => box.value);
    if (ticked.length === 0) return void (pressed.checked = true); // No steps would mean all of them.
    if (ticked.length < boxes.length) fields.steps = ticked;
    else delete fields.steps;
    changed(pressed.checked ? pressed.value : undefined);
  };
  const rows = steps.map(({ title, minutes, has_vote: hasVote }, place) => {
    const own = boxes[place];
    own.onchange = () => tick(own);
    const keepOnly = () => (boxes.forEach((box) => (box.checked = box === own)), tick(own));
    const facts = make("span.hint", `${minutes} min${hasVote ? " · vote" : ""}`);
    return make(
      "div.step-choice",
      make("label.check", own, make("span", title, " ", facts)),
      makeButton("Only", keepOnly, { className: "as-link", ariaLabel: `Only this step: ${title}` }),
    );
  });
  return make("fieldset", make("legend", "Steps"), ...rows);
}
