/** The kinds of item in a running order, and the form fields that each needs. */
import { byId, make, makeButton } from "../core/dom.js";
import { FIRST, ownPickerFor } from "./own-items.js";
import { drawPractice, nextNumbers } from "./practice-preview.js";
import { drawStep } from "./step-preview.js";

/** @import { Fields } from "./draft.js" */
/** @typedef {{id: string, title: string, group?: string, numbers?: string, terms?: string, systems?: Offer[], rows?: Offer[], steps?: {id: string, title: string, terms: string, has_vote: boolean}[]}} Offer */

/** This server's materials, by kind. @type {Record<string, Offer[]>} */
export const OFFERED = JSON.parse(byId("main").dataset.offered ?? "{}");

const COMPARED = /^scenario=([\w-]+)&runs=([\w,-]+)$/;
const FIRST_COMPARED = "scenario=ok-before-copies&runs=async,quorum,sync";

/** Each kind's name and, if its value is typed, that field's label and whether it may stay empty. @type {Record<string, [string, string?, boolean?]>} */
export const KINDS = {
  lesson: ["Lesson"],
  question: ["Interview question"],
  practice: ["Practice question"],
  slide: ["Your own slide"],
  poll: ["Your own poll"],
  try: ["Item of Try this"],
  scenario: ["Scenario"],
  scenario_file: ["Scenario file", "The text of your file"],
  link: ["Shared run", "Its link, from Share in the playground"],
  compare: ["Comparison", "What to compare (optional)", true],
  story: ["Real systems, side by side"],
  playground: ["Live playground", "A link to start from (optional)", true],
  join: [globalThis.site ? "Title slide" : "Join slide for phones"],
  end: ["Closing sentence", "The sentence (optional)", true],
  pdf: ["PDF"],
};

/** Return the kind and numbers of practice questions. In a file, they're a lesson such as `ok-wait-17`. @param {Fields} fields */
function practiceOf({ lesson = "" }) {
  const [, name, numbers] = /^([a-z-]+)-(\d[\d-]*)$/.exec(lesson) ?? [];
  return OFFERED.practice?.some(({ id }) => id === name) ? { name, numbers } : null;
}

/** @param {Fields} fields @returns {string} */
export const kindOf = (fields) =>
  practiceOf(fields) ? "practice" : (fields.show ?? Object.keys(KINDS).find((kind) => kind in fields));

/** @param {Fields} fields */
const offerOf = (fields) => OFFERED[kindOf(fields)]?.find(({ id }) => id === fields[kindOf(fields)]);

/** Return an item's kind and how much of it is shown. @param {Fields} fields */
export function summaryOf(fields) {
  const all = offerOf(fields)?.steps?.length;
  const steps = all && fields.steps ? `${fields.steps.length} of ${all} steps` : "";
  return [KINDS[kindOf(fields)][0], practiceOf(fields)?.numbers, steps, fields.notes && "notes"]
    .filter(Boolean)
    .join(" · ");
}

/** Return a new item of a kind. @param {string} kind @returns {Fields} */
export function firstOf(kind) {
  const offer = OFFERED[kind]?.[0];
  if (offer?.numbers) return { lesson: `${offer.id}-${parseInt(offer.numbers)}` };
  return FIRST[kind] ?? (OFFERED[kind] ? { [kind]: offer?.id } : { show: kind });
}

/**
 * Return the form fields that say what an item shows. They write to `fields`, and then call `changed`.
 * @param {Fields} fields @param {() => void} changed
 */
export function pickerFor(fields, changed) {
  const kind = kindOf(fields);
  if (kind in FIRST) return ownPickerFor(kind, fields, changed);
  const host = make("div.picker");
  const label = KINDS[kind][1];
  if (kind === "practice") {
    host.append(...practiceFor(fields, changed));
  } else if (OFFERED[kind]) {
    const steps = make("div");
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
    host.append(make("label.field", "Which one", select), steps);
  } else if (kind === "compare" && COMPARED.test(fields.compare ?? FIRST_COMPARED)) {
    host.append(...comparisonFor(fields, changed));
  } else if (label) {
    const isRequired = !KINDS[kind][2];
    const input = make(kind === "scenario_file" ? "textarea" : "input", {
      value: fields[kind] ?? "",
      required: isRequired,
    });
    input.addEventListener("input", () => {
      delete fields.show;
      delete fields[kind];
      Object.assign(fields, input.value.trim() || isRequired ? { [kind]: input.value } : { show: kind });
    });
    input.addEventListener("change", changed);
    host.append(make("label.field", label, input));
  }
  return host;
}

/** Return the fields of practice questions: their kind and numbers. @param {Fields} fields @param {() => void} changed */
function practiceFor(fields, changed) {
  const { name = "", numbers } = practiceOf(fields) ?? {};
  const select = selectOf(OFFERED.practice, name);
  const input = make("input", { value: numbers, required: true, pattern: "\\d+(-\\d+)?" });
  const preview = make("div.step-preview.practice-preview");
  const show = () => drawPractice(preview, fields);
  const choose = () => {
    if (!input.reportValidity()) return;
    fields.lesson = `${select.value}-${input.value}`;
    delete fields.steps;
    changed();
    if (preview.hasChildNodes()) show();
  };
  select.onchange = input.onchange = choose;
  const tryAnother = () => {
    input.value = nextNumbers(input.value);
    const wasOpen = preview.hasChildNodes();
    choose();
    if (!wasOpen) show();
  };
  return [
    make("label.field", "Which kind", select),
    make("label.field", "Its number, or several: 17-19", input),
    make("div.ways", makeButton("Show", show), makeButton("Try another", tryAnother)),
    preview,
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
  select.onchange = input.onchange = () => {
    if (!input.reportValidity()) return;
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

/** Return a checkbox for each step of a lesson or question. @param {Fields} fields @param {() => void} changed */
function stepsFor(fields, changed) {
  const steps = offerOf(fields)?.steps;
  if (!steps) return "";
  const boxes = steps.map(({ id }) =>
    make("input", { type: "checkbox", value: id, checked: fields.steps?.includes(id) ?? true }),
  );
  const preview = make("div.step-preview");
  const rows = steps.map(({ id, title, has_vote: hasVote }, place) => {
    const show = () => drawStep(preview, { ...fields, steps: [id] }, title);
    boxes[place].onchange = () => boxes[place].checked && show();
    const keepOnly = () => {
      for (const box of boxes) box.checked = box.value === id;
      boxes[place].dispatchEvent(new Event("change", { bubbles: true }));
    };
    return make(
      "div.step-choice",
      make(
        "label.check",
        boxes[place],
        make("span", title, " ", hasVote ? make("span.has-vote", "vote") : ""),
      ),
      makeButton("Only this step", keepOnly, { ariaLabel: `Only this step: ${title}` }),
      makeButton("Show", () => show().then(() => preview.scrollIntoView({ block: "nearest" })), {
        ariaLabel: `Show: ${title}`,
      }),
    );
  });
  const group = make("fieldset", make("legend", "Steps"), ...rows, preview);
  group.addEventListener("change", () => {
    const ticked = boxes.filter((box) => box.checked).map((box) => box.value);
    boxes[0].setCustomValidity(ticked.length > 0 ? "" : "Tick at least one step.");
    if (ticked.length === 0) return;
    if (ticked.length < boxes.length) fields.steps = ticked;
    else delete fields.steps;
    changed();
  });
  return group;
}
