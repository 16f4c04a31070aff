/** Writes the notes of a file's slides. The console repeats a note on every slide of its step, but a file has it once. */
import { make } from "../core/dom.js";
import { words } from "../core/word-marks.js";
import { writeProse } from "../wall/prose.js";

/**
 * Return each slide's notes. A step's go with its question, or else with its first slide.
 * @param {Slide[]} slides those of one part that the file has @param {string} partNotes
 */
export function notesOf(slides, partNotes) {
  /** @param {Slide} slide @param {SlideNote} note */
  const keyOf = ({ id }, note) => JSON.stringify([id.split("/")[0], note]);
  /** @type {Map<string, Slide>} */
  const owners = new Map();
  for (const slide of [...slides.filter(({ kind }) => kind === "ask"), ...slides])
    for (const note of slide.speaker?.notes ?? [])
      if (!owners.has(keyOf(slide, note))) owners.set(keyOf(slide, note), slide);
  return slides.map((slide, place) => {
    const { notes = [], right = [] } = slide.speaker ?? {};
    const named = (/** @type {number} */ number) => `${number}: ${slide.question?.options[number - 1]}`;
    return [
      { label: "Right answer", lines: slide.kind === "ask" ? right.map(named) : [] },
      { label: "For this part", lines: place === 0 ? partNotes.trim().split(/\s*\n\s*/) : [] },
      ...notes.filter((note) => owners.get(keyOf(slide, note)) === slide),
    ]
      .map(({ label, lines }) => [label, ...lines.map((line) => make("p", ...words(line)).textContent)])
      .concat([["Links", ...linksOf(slide)]])
      .filter(([, first]) => first)
      .map((lines) => lines.join("\n"))
      .join("\n\n");
  });
}

/** Return a slide's links with their addresses. The slide itself has only their words. @param {Slide} slide */
function linksOf({ html }) {
  const prose = make("div");
  writeProse(prose, html, ["a", "href"]);
  const links = [...prose.querySelectorAll("a[href^=http], a[href^=mailto]")];
  return links.map((link) => `${link.textContent}: ${link.getAttribute("href")}`);
}
