/** The screen that a phone shows in each phase of a lecture. */
import { address } from "../../core/connection.js";
import { make } from "../../core/dom.js";
import { words } from "../../core/word-marks.js";
import { percentages } from "../../wall/vote.js";
import { runList } from "../runs.js";
import { pictureInWords } from "./tables.js";

/**
 * @typedef {import("./answers.js").Answers} Answers
 * @typedef {NonNullable<PhoneDocument["vote"]>} Vote
 * @typedef {{ key: string, look: string, parts: () => Node[] }} Screen It's drawn again only when its key changes,
 *   so a reconnection doesn't move a finger's target or interrupt a screen reader.
 */

const heading = (/** @type {string} */ text) => make("h1", { tabIndex: -1 }, ...words(text));
const line = (/** @type {string} */ text) => make("p", ...words(text));
const card = (/** @type {string} */ label, /** @type {string[]} */ texts, className = "said") =>
  make("section", { className }, make("h2", label), ...texts.map(line));
/** Links open in a new tab, so that the phone stays in the lecture. */
const runLink = (/** @type {string} */ link, /** @type {string} */ text, className = "") =>
  make("a", { className, href: address(link.replace(/^\//, "")), target: "_blank" }, ...words(text));

/** @param {string} title @param {Node[]} parts @returns {Screen} */
const resting = (title, ...parts) => ({
  key: [title, ...parts.map((part) => part.textContent)].join(),
  look: "resting",
  parts: () => [make("div.wall-sign"), heading(title), ...parts],
});

/** Return the screen of a phone that was turned away. @param {string} says */
export const closedScreen = (says) =>
  resting(
    "You’re not in the lecture",
    line(says),
    make("a.onward", { href: "" }, "Try again"),
    make("a", { href: address("join") }, "Type another code"),
  );

/** @param {PhoneDocument} doc @param {Answers} answers @param {boolean} isTest @returns {Screen} */
export function screenOf({ phase, vote, runs = [] }, answers, isTest) {
  if (isTest)
    return resting(
      "Your phone got through",
      line("Students on this network can join. You can close this page."),
    );
  if (phase === "ended") {
    const says = `This lecture has ended.${runs.length ? " Its runs are here whenever you want them." : ""}`;
    return resting("That’s it for today", line(says), make("div.shown-runs", ...runList(runs)));
  }
  if (!vote || phase === "waiting")
    return resting(
      "You’re in",
      line("The next question will appear here. Until then, look at the projector."),
    );
  if (phase === "open")
    return { key: `${vote.id} ${vote.round}`, look: "asking", parts: () => question(vote, answers) };
  const { option, note } = ownAnswer(vote, answers);
  if (phase === "told" && vote.right)
    return { key: `told ${vote.id} ${option} ${note}`, look: "", parts: () => result(vote, option, note) };
  const shares = percentages(vote.counts ?? []) ?? [];
  const same = option && vote.counts?.[option - 1] ? `${shares[option - 1]}% said the same.` : "";
  return resting(
    "Look at the projector",
    ...(option ? [card("Your answer", [vote.options[option - 1]])] : []),
    line(note || same || `The vote has closed.${vote.picture ? " Now the run decides." : ""}`),
    ...(vote.counts ? [split(vote, shares)] : []),
  );
}

/** Return the line under an open question: what has become of this phone's answer. @param {Vote} vote @param {Answers} answers @param {boolean} isLost */
export function receipt({ id, round }, answers, isLost) {
  const reply = answers.find({ vote: id, round });
  if (reply?.unsent) return isLost ? "Not sent yet." : "Sending…";
  if (reply?.says) return reply.says;
  if (reply?.counted) return `Got it: ${reply.counted}. You can still change your answer.`;
  const before = answers.find({ vote: id, round: round - 1 })?.counted;
  return round === 1
    ? ""
    : `${before ? `You said ${before} before.` : "This is the second vote."} Talk first, then answer.`;
}

/** Return the answer that a closed vote is explained for, and a note if it isn't in the split. @param {Vote} vote @param {Answers} answers */
function ownAnswer({ id, round }, answers) {
  const { counted, unsent, refused } = answers.find({ vote: id, round }) ?? {};
  const missed = unsent ?? refused;
  if (counted) {
    const isChanged = missed !== undefined && missed !== counted;
    return {
      option: counted,
      note: isChanged ? "Your change came too late, so your earlier answer counts." : "",
    };
  }
  if (missed)
    return {
      option: missed,
      note: "Your answer arrived after the vote had closed, so it isn’t in the split.",
    };
  const option = answers.find({ vote: id, round: round - 1 })?.counted;
  return { option, note: option ? "That was your answer in the first vote." : "" };
}

/** @param {Vote} vote @param {Answers} answers */
function question(vote, answers) {
  const choices = vote.options.map((text, place) => {
    const onchange = () => answers.choose({ vote: vote.id, round: vote.round }, place + 1);
    const input = make("input", { type: "radio", name: "answer", value: place + 1, onchange });
    return make("label", input, make("b", `${place + 1}`), " ", make("span", ...words(text)));
  });
  return [
    make("p", { id: "premise", hidden: !vote.premise }, ...words(vote.premise)),
    make("h1", { id: "question", tabIndex: -1 }, ...words(vote.question)),
    ...(vote.picture?.kind === "cluster" ? [pictureInWords(vote.picture.recording)] : []),
    make("div.answers", { role: "radiogroup", "aria-labelledby": "question" }, ...choices),
  ];
}

/** Return the split, for those who can't see the wall. @param {Vote} vote @param {number[]} shares */
function split({ options, before }, shares) {
  const earlier = percentages(before ?? []) ?? [];
  const rows = options.map((text, place) => {
    const share = `${shares[place]}%${before ? `, was ${earlier[place]}%` : ""}`;
    const row = make("li", make("span", ...words(text)), " ", make("b", share));
    row.style.setProperty("--share", `${shares[place]}%`);
    return row;
  });
  return make("details", make("summary", "Show the split here"), make("ul.shares", ...rows));
}

/** @param {Vote} vote @param {number | undefined} option @param {string} note */
function result({ question, options, right = [], happened, why = [], link }, option, note) {
  const onward = link ? [runLink(link, "Explore this run yourself", "onward")] : [];
  // A decision has no right answer.
  if (right.length === 0) {
    const own = option ? [card("You said", [options[option - 1]])] : [];
    const lines = [option ? why[option - 1] : "", note].filter(Boolean).map(line);
    return [heading("Compare the costs on the projector"), ...own, ...lines, ...onward];
  }
  const isRight = option !== undefined && right.includes(option);
  const texts = right.map((number) => options[number - 1]);
  const reason = (option && why[option - 1]) || why[right[0] - 1];
  const against = options.map(
    (text, place) => why[place] && `Why not “${text.replace(/\.$/, "")}”? ${why[place]}`,
  );
  const said = new Set([question, ...texts]);
  const unsaid = (/** @type {string | null | undefined} */ text) =>
    text && !said.has(text) && said.add(text) ? [line(text)] : [];
  return [
    heading(!option ? "The result" : isRight ? "You got it." : "Not quite."),
    card(link ? "What happened" : "The right answer", texts, "said right"),
    ...unsaid(happened), // Below a wrong answer, it would read as that answer's result.
    ...(option && !isRight ? [card("You said", [options[option - 1]])] : []),
    ...[...(reason ? [reason] : against), note].flatMap(unsaid),
    ...onward,
  ];
}
