/** The form fields of a lecturer's own slide or poll. */
import { byId, make } from "../core/dom.js";

/** @import { Fields } from "./draft.js" */

/** What a new item of each kind starts as. @type {Record<string, Fields>} */
export const FIRST = {
  slide: { slide: "# A new slide\n\n- Your first point\n- Your second point" },
  poll: { poll: "What do you think?", options: ["Yes", "No"] },
};
/** The pictures in this server's lessons folders. @type {string[]} */
const IMAGES = JSON.parse(byId("main").dataset.images ?? "[]");
const TEXT_CHARACTERS_MAX = 6000;
const MARKDOWN =
  "# Title, - list, `code`, ``` code block, | table |, and --- after an empty line for the next slide. " +
  "For a picture, put its file into pictures/ in your lessons folder, and write ![what it shows](pictures/name.png).";

/** Return the fields of a slide or a poll. @param {string} kind @param {Fields} fields @param {() => void} changed */
export const ownPickerFor = (kind, fields, changed) =>
  make("div.picker", { oninput: () => changed() }, ...(kind === "slide" ? slideFields : pollFields)(fields));

/** Return a text area that edits a field. @param {Fields} fields @param {string} name */
function textFor(fields, name) {
  const input = make("textarea", { value: fields[name] ?? "", rows: 1, maxLength: TEXT_CHARACTERS_MAX });
  input.oninput = () => (fields[name] = input.value);
  return input;
}

/** @param {Fields} fields */
function slideFields(fields) {
  const text = Object.assign(textFor(fields, "slide"), { className: "markdown", rows: 6 });
  const parts = [make("label.field", "The slide, in Markdown", text), make("p.hint", MARKDOWN)];
  if (IMAGES.length === 0) return parts;
  const select = make("select", ...IMAGES.map((name) => new Option(name)));
  const onclick = () => {
    const path = /[\s()]/.test(select.value) ? `<${select.value}>` : select.value;
    const before = `${text.value.trimEnd()}\n\n![`.trimStart();
    text.value = `${before}](${path})`;
    text.focus();
    text.setSelectionRange(before.length, before.length); // Its alternative text goes here.
    text.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const button = make("button.button", { type: "button", onclick }, "Insert it");
  return [...parts, make("div.row.bottom", make("label.field", "A picture", select), button)];
}

/** @param {Fields} fields */
function pollFields(fields) {
  const options = make("textarea", {
    value: fields.options?.join("\n") ?? "",
    maxLength: TEXT_CHARACTERS_MAX,
  });
  const answer = make("select");
  const why = make("label.field", "Why it’s right (optional)", textFor(fields, "why"));
  const offerAnswers = () => {
    const texts = [...new Set([...(fields.options ?? []), fields.answer ?? []].flat())];
    answer.replaceChildren(
      new Option("None: it asks for opinions", ""),
      ...texts.map((text) => new Option(text, text)),
    );
    answer.value = fields.answer ?? "";
    why.hidden = !fields.answer && !fields.why;
  };
  options.oninput = () => {
    /** @type {string[]} */
    const before = fields.options ?? [];
    const now = options.value.split("\n").flatMap((line) => line.trim().replace(/\s+/g, " ") || []);
    // The right option stays right while it's being reworded.
    const isReworded = now.length === before.length && !now.includes(fields.answer);
    if (fields.answer && isReworded) fields.answer = now[before.indexOf(fields.answer)] ?? fields.answer;
    fields.options = now;
    offerAnswers();
  };
  answer.oninput = () => {
    fields.answer = answer.value || undefined;
    why.hidden = !fields.answer && !fields.why;
  };
  offerAnswers();
  return [
    make("label.field", "The question", textFor(fields, "poll")),
    make("label.field", "The options, one on each line", options),
    make("label.field", "The right answer", answer),
    why,
  ];
}
