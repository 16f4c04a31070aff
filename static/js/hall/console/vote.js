/** The current question: its right answer, the counts, advice, and fields for hands. */
import { byId, make, setText } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { words } from "../../core/word-marks.js";
import { ordinal, percentages } from "../../wall/vote.js";
import { label } from "./now.js";
import { redraw } from "./redraw.js";

/** A site of plain files has no phones. */
const [HANDS_ADVICE, NO_HANDS] = globalThis.site
  ? ["Type the hands you see. A guess is fine.", "Done with hands"]
  : ["Type the hands you see. A guess is fine. They’re added to the phones.", "Phones only"];

/** @param {ConsoleDocument} doc @param {import("./privacy.js").Privacy} privacy @param {HallAct} act */
export function drawVote({ slide, vote, phase, live, ended, here, can }, privacy, act) {
  const options = slide.question?.options ?? [];
  byId("vote").hidden = (options.length === 0 && slide.kind !== "ask") || live !== null || ended;
  const isTold = slide.answer !== null;
  const isCovered = privacy.isCovered && !isTold;
  const showsCounts = vote !== null && (!isCovered || phase !== "open");
  const takesHands = Boolean(vote?.hands) && can.includes("hands");
  const right = isCovered ? [] : (slide.answer?.right ?? slide.speaker?.right ?? []);
  const isOrder = right.length > 1 && right.length === options.length && !slide.question?.is_vote;

  byId("vote").classList.toggle("public", isTold);
  setText(
    byId("audience"),
    isTold
      ? "On the projector now"
      : isCovered
        ? "Hidden, in case the class can see this"
        : "Only you see this",
  );
  setText(byId("answered"), vote ? turnout(vote, here) : "");
  const rows = byId("options");
  redraw(rows, [options, takesHands, vote?.id, vote?.round], () =>
    options.map((text, place) => row(text, place + 1, takesHands)),
  );
  rows.oninput = () => act("hands", { counts: [...rows.querySelectorAll("input")].map(handsIn) });

  const counts = (showsCounts && vote.counts) || [];
  const shares = percentages(counts) ?? [];
  for (const [place, each] of [...rows.querySelectorAll("li")].entries()) {
    const mark = isOrder
      ? `happens ${ordinal(right.indexOf(place + 1) + 1)}`
      : right.includes(place + 1)
        ? "right"
        : "";
    const before = showsCounts && vote.before ? `was ${vote.before[place]}` : "";
    setText(each.querySelector("em"), mark);
    setText(each.querySelector("small"), vote?.picked === place + 1 ? "the class’s answer" : before);
    setText(each.querySelector("output"), String(counts[place] ?? ""));
    each.style.setProperty("--share", `${shares[place] ?? 0}%`);
    const field = each.querySelector("input");
    if (field && !rows.contains(document.activeElement))
      field.value = String(vote?.hand_counts?.[place] || "");
  }
  const advice = isCovered || slide.kind !== "ask" ? "" : (vote?.advice ?? "");
  setText(byId("advice"), advice || (takesHands ? HANDS_ADVICE : ""));
  for (const action of ["again", "hands", "skip"]) byId(action).hidden = !can.some((each) => each === action);
  label("hands", vote?.hands ? NO_HANDS : "Add hands");
}

/** Say how many have answered. @param {ConsoleVote} vote @param {number} here */
function turnout({ round, phones, answered }, here) {
  const byPhone = phones.reduce((sum, count) => sum + count, 0);
  const all = Math.max(here, byPhone);
  const parts = [
    round > 1 && "second vote",
    all > 0 ? `${byPhone} of ${counted(all, "phone")}` : "no phones",
    answered > byPhone && counted(answered - byPhone, "hand"),
  ];
  return parts.filter(Boolean).join(" · ");
}

/** @param {string} text @param {number} number @param {boolean} takesHands */
const row = (text, number, takesHands) =>
  make(
    "li",
    make("b", `${number}`),
    make("span", { title: text.replaceAll("`", "") }, ...words(text)),
    make("em"),
    make("small"),
    takesHands
      ? make("input", {
          inputMode: "numeric",
          maxLength: 4,
          placeholder: "0",
          "aria-label": `Hands for ${number}`,
        })
      : "",
    make("output", { "aria-live": "off" }),
  );

/** Return the number in a field, after removing anything that isn't a digit. @param {HTMLInputElement} field */
function handsIn(field) {
  if (/\D/.test(field.value)) field.value = field.value.replace(/\D/g, "");
  return Number(field.value);
}
