/** A question's options on the wall, and how the hall voted on them. */
import { make } from "../core/dom.js";
import { words } from "../core/word-marks.js";

/**
 * @typedef {object} Votes
 * @property {number[]} [counts] for each option
 * @property {number[]} [before] the same for the first round, if this is the second
 * @property {number | null} [picked] the number of the option that the speaker entered for the hall
 */

const FINGERS = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** Draw a slide's numbered options, with the right ones marked once it has an answer. @param {HTMLElement} list @param {Slide | null} slide */
export function drawOptions(list, slide) {
  const { question, answer, chosen } = slide ?? {};
  const options = question?.options ?? [];
  // If all options are right, they're steps to put in order.
  const isOrder = answer?.right.length === options.length && !question?.is_vote;
  const items = options.map((text, index) => {
    const position = answer?.right.indexOf(index + 1) ?? -1;
    const mark = position >= 0 ? "right" : chosen === index + 1 ? "chosen" : answer ? "other" : "";
    const isTicked = mark === "right" && !isOrder;
    const number = isTicked ? { role: "img", "aria-label": `${index + 1}, right:` } : {};
    return make(
      "li",
      { "data-mark": mark },
      make("b.wall-option-number", { ...number }, isTicked ? "✓" : String(index + 1)),
      make("span.wall-option-text", ...words(text)),
      make("span.wall-share", isOrder ? ordinal(position + 1) : ""),
    );
  });
  list.replaceChildren(...items);
  list.toggleAttribute("data-vote", question?.is_vote === true);
}

export const ordinal = (/** @type {number} */ place) => `${place}${["st", "nd", "rd"][place - 1] ?? "th"}`;

/** Return whole percentages that add up to 100: the largest remainders are rounded up. @param {number[]} counts */
export function percentages(counts) {
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (total === 0) return null;
  const exact = counts.map((count) => (100 * count) / total);
  const shares = exact.map(Math.floor);
  const missing = 100 - shares.reduce((sum, share) => sum + share, 0);
  const byRemainder = [...exact.keys()].sort((a, b) => (exact[b] % 1) - (exact[a] % 1));
  for (const index of byRemainder.slice(0, missing)) shares[index] += 1;
  return shares;
}

/** @param {HTMLElement} list @param {Votes} votes */
export function drawShares(list, { counts, before, picked }) {
  if (!list.hasAttribute("data-vote")) return;
  const [now, earlier] = [percentages(counts ?? []), percentages(before ?? [])];
  list.querySelectorAll("li").forEach((item, index) => {
    const was = earlier ? [" ", make("small", `was ${earlier[index]}%`)] : [];
    const picks = index + 1 === picked ? [make("small.wall-pick", "your pick")] : [];
    item.lastElementChild?.replaceChildren(...(now ? [`${now[index]}%`, ...was] : picks));
    item.toggleAttribute("data-picked", index + 1 === picked);
    item.style.setProperty("--share", `${now?.[index] ?? 0}%`);
  });
}

/** Return what the hall reads under an open question. @param {WallDocument} hall @param {boolean} isConnected @returns {(Node | string)[]} */
export function invitation({ vote, here, slide }, isConnected) {
  if (vote === null) return [];
  const count = slide.question?.options.length ?? 0;
  const fingers = `Hold up one ${count === 2 ? "or" : "to"} ${FINGERS[count - 1] ?? count} fingers.`;
  const again = vote.round > 1 ? [make("b", "Convince your neighbour, then vote again."), " "] : [];
  if (!isConnected || globalThis.site || here + vote.answered === 0) return [...again, fingers];
  if (vote.hands) return [...again, `No phone? ${fingers}`];
  // Phones that have locked since they answered aren't here.
  return [...again, make("b", String(vote.answered)), ` of ${Math.max(here, vote.answered)} answered`];
}
