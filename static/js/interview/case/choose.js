/** Choose: one decision at a time, with a reason, while the design takes shape on the whiteboard. */
import { make } from "../../core/dom.js";
import { redesign } from "./attempt.js";
import { interviewer, knownFacts, paragraph, quietButton, section, talkEnd, words } from "./parts.js";

/** @import { Interview } from "./interview.js" */

/** @param {Interview} interview @returns {import("./interview.js").Screen} */
export function choose(interview) {
  const { design, choice } = interview.attempt;
  const hasBegun = Object.keys(design).length > 0;
  return {
    wish: { part: "design", design },
    turn: `choice ${choice}`,
    talk: () => decision(interview),
    reveals: revealed(interview),
    caption: words(hasBegun ? (interview.run.store.case?.caption ?? "") : "Nothing is decided yet."),
    board: [decided(interview), knownFacts(interview)],
    isPictureFirst: true,
  };
}

/** Return how much to show. A choice that's still open is run with its default, which the picture mustn't give away. @param {Interview} interview */
function revealed({ case: { choices }, attempt: { design } }) {
  const open = choices.filter(({ id }) => !(id in design));
  if (open.some((choice) => choice.is_placement)) return "regions";
  return open.length === choices.length ? "nodes" : open.length > 0 ? "links" : "cluster";
}

/** @param {Interview} interview */
function decision(interview) {
  const { choices } = interview.case;
  const { choice: place, design, asked } = interview.attempt;
  const { id, ask, unasked, needs, options } = choices[place];
  const reason = interview.answer(`why-${id}`, {
    done: () => (place + 1 < choices.length ? interview.update({ choice: place + 1 }) : interview.goOn()),
    placeholder: "One sentence is enough.",
    submit: "Go on",
    pass: "No reason",
    rows: 2,
  });
  reason.field.ariaLabel = "Why?";
  const why = make("div.reason", { hidden: !(id in design) });
  why.append(paragraph("talk-says long", "Why?"), reason.element);
  const labels = options.map((option) => {
    const input = make("input", { type: "radio", name: id, checked: design[id] === option.id });
    input.value = option.id;
    input.addEventListener("change", () => {
      why.hidden = false;
      why.scrollIntoView({ block: "nearest" });
      interview.update(redesign(interview.attempt, { ...interview.attempt.design, [id]: option.id }));
    });
    return make("label", input, make("span", ...words(option.text)));
  });
  const group = { className: "design-options", role: "radiogroup", "aria-label": ask.replaceAll("`", "") };
  const back = quietButton("← Change my last choice", () => interview.update({ choice: place - 1 }));
  const footer = talkEnd(paragraph("talk-text", `${place + 1} of ${choices.length}`));
  if (place > 0) footer.prepend(back);
  return [
    ...interviewer(needs !== null && unasked && !asked.includes(needs) ? unasked : ask),
    make("div", group, ...labels),
    why,
    footer,
  ];
}

/** Return the earlier choices with their reasons. @param {Interview} interview */
function decided(interview) {
  const rows = interview.case.choices.slice(0, interview.attempt.choice).flatMap((choice) => {
    const { text, voice } = interview.said(`why-${choice.id}`);
    const reason = text ? `“${text}”` : voice?.player ? "recorded" : "no reason written down";
    return [make("dt", ...words(pickText(interview, choice))), make("dd", reason)];
  });
  return rows.length === 0 ? "" : section("decided", "What you’ve said", make("dl", ...rows));
}

/** Return the words of the option that's run for a choice. @param {Interview} interview @param {CaseChoice} choice */
export const pickText = ({ design }, { id, options }) =>
  options.find((option) => option.id === design[id])?.text ?? "";

/** Return a note on the choices that were made for the candidate, if they skipped any. @param {Interview} interview */
export function filledIn(interview) {
  const skipped = interview.case.choices.filter(({ id }) => !(id in interview.attempt.design));
  if (skipped.length === 0) return "";
  const which = skipped.length === 1 ? "a choice" : "some choices";
  const picks = skipped.map((choice) => `${pickText(interview, choice)}.`).join(" ");
  return paragraph("filled-in", `You skipped ${which}, so we filled in from a design that holds: ${picks}`);
}
