/** A person's answer beside the model answer's outline, with the checklist that they tick themselves. */
import { make } from "../core/dom.js";
import { answerScorer } from "../learner/progress.js";
import { told } from "../lessons/questions.js";
import { keepNote, keptNote } from "../learner/notes.js";
import { mentions, sentencesOf, touching } from "./overlap.js";

const TYPED = "p:not(.nothing)";

/**
 * Build the comparison for one answer. Every tick is saved as progress.
 * @param {ModelAnswer} question @param {HTMLElement} own the person's answer
 * @param {string} [key] under which the ticks survive a reload
 * @returns {{ element: HTMLElement, checklist: HTMLElement, finish(): void }} `finish` saves a score of zero if nothing was ever ticked
 */
export function comparison({ id, sentences, rubric, terms, synonyms, language, english }, own, key) {
  const locale = { language: language ?? "", english };
  // The checklist has letters, because the outline has the numbers.
  const letter = (/** @type {number} */ place) =>
    make("span.point-letter", { "aria-hidden": "true" }, (place + 10).toString(36));
  const spans = sentences.map(({ id: name, say, covers }) => {
    const span = told(make("p", { id: `said-${name}` }), say, locale);
    span.append(...rubric.flatMap((point, place) => (covers.includes(point.id) ? [letter(place)] : [])));
    return span;
  });
  const listenedFor = termList(terms, own.querySelector(TYPED)?.textContent ?? "");
  const touched = markOwn(own, rubric, synonyms, letter);
  let ticked = key === undefined ? undefined : keptNote(key)?.split(" ");
  const rows = rubric.map((point, place) => {
    const covering = spans.filter((_, at) => sentences[at].covers.includes(point.id));
    const box = make("input", { type: "checkbox", value: point.id, checked: ticked?.includes(point.id) });
    const mark = touched[place];
    // Where the answer is out of sight, and for a screen reader, the sentence is repeated below its point.
    const quote =
      mark &&
      make("p.touched", { id: `touched-${point.id}` }, `You wrote: “${mark.firstChild?.textContent}”`);
    const described = [quote ?? [], covering].flat();
    if (described.length > 0) box.setAttribute("aria-describedby", described.map(({ id }) => id).join(" "));
    const text = told(make("span"), point.text, locale);
    const row = make("label", box, text, described.length > 0 ? letter(place) : "");
    const light = (/** @type {(HTMLElement | undefined)[]} */ lit) => () =>
      [...spans, ...touched].forEach((span) => span?.classList.toggle("lit", lit.includes(span)));
    for (const kind of ["pointerenter", "focusin"]) row.addEventListener(kind, light([mark, ...covering]));
    for (const kind of ["pointerleave", "focusout"]) row.addEventListener(kind, light([]));
    return quote ? [row, quote] : [row];
  });
  const score = make("p.talk-text", { role: "status" });
  const checklist = make(
    "fieldset.checklist",
    { hidden: rubric.length === 0 },
    make("legend", "Tick what you said"),
    score,
    ...grouped(rubric, rows),
  );
  const store = answerScorer(
    id,
    rubric.map((point) => point.id),
  );
  const save = () => {
    ticked = [...checklist.querySelectorAll("input")].flatMap((box) => (box.checked ? [box.value] : []));
    if (key !== undefined) keepNote(key, ticked.join(" "));
    const fate = store(ticked) ? "saved" : "but this browser can’t save it";
    score.textContent = `${ticked.length} of ${rubric.length}, ${fate}.`;
  };
  checklist.addEventListener("change", save);
  const model = make("div.whiteboard.model-answer");
  const outline = sentences.flatMap(({ heading }, at) =>
    heading ? [told(make("h4.outline-point"), heading, locale), spans[at]] : [spans[at]],
  );
  if (spans.length > 0)
    model.append(
      make("div.strong-answer.outline", make("h3", "An answer you could give tomorrow"), ...outline),
    );
  if (model.querySelector(".point-letter"))
    model.append(make("p.hint", "The letters show where it covers each point of the checklist."));
  if (terms.length > 0) model.append(listenedFor);
  return {
    element: make("div.comparison", own, model, checklist),
    checklist,
    finish: () => void (ticked === undefined && rubric.length > 0 && save()),
  };
}

/** List the terms that an interviewer listens for, and mark those that were typed. @param {ModelAnswer["terms"]} terms @param {string} typed */
function termList(terms, typed) {
  const items = terms.map((names) => {
    const item = make("li", names[0]);
    item.toggleAttribute("data-said", mentions(typed, names));
    return item;
  });
  return make("div.listened-for", make("h3", "An interviewer listens for"), make("ul", ...items));
}

/**
 * Put the rows under two headings, if the checklist tells the core of the answer from the rest.
 * @param {ModelAnswer["rubric"]} rubric @param {HTMLElement[][]} rows each point's
 */
function grouped(rubric, rows) {
  const core = rows.filter((_, place) => rubric[place].core).flat();
  const rest = rows.filter((_, place) => !rubric[place].core).flat();
  if (core.length === 0 || rest.length === 0) return rows.flat();
  return [
    make("p.point-group", "The answer itself"),
    ...core,
    make("p.point-group", "What makes it stronger"),
    ...rest,
  ];
}

/**
 * Mark the typed sentences that seem to touch a point, and return each point's mark.
 * @param {HTMLElement} own @param {ModelAnswer["rubric"]} rubric @param {string[][]} synonyms
 * @param {(place: number) => HTMLElement} letter
 * @returns {(HTMLElement | undefined)[]}
 */
function markOwn(own, rubric, synonyms, letter) {
  const typed = own.querySelector(TYPED);
  const said = sentencesOf(typed?.textContent ?? "");
  const found = touching(said, rubric, synonyms);
  if (typed === null || found.every((at) => at < 0)) return [];
  const marks = said.map((sentence) => make("mark", sentence.trimEnd()));
  found.forEach((at, place) => marks[at]?.append(letter(place)));
  typed.replaceChildren(
    ...said.flatMap((sentence, at) =>
      found.includes(at) ? [marks[at], sentence.slice(sentence.trimEnd().length)] : sentence,
    ),
  );
  own.append(
    make("small.hint", "A mark only shows that you used a point’s terms, not whether you’re right."),
  );
  return found.map((at) => marks[at]);
}
