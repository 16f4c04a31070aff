/** Shows an item's practice questions in the editor, one at a time, with their answers. */
import { byId, make, makeButton } from "../core/dom.js";
import { words } from "../core/word-marks.js";
import { post, reasonOf, textOf } from "./draft.js";
import { Figure } from "./figure.js";

/** @import { Fields } from "./draft.js" */

/** @type {Record<string, string | undefined>} */
const { practiceNumberMax, practiceSetMax } = byId("main").dataset;
/** The figure that each preview has now. @type {WeakMap<HTMLElement, Figure>} */
const figures = new WeakMap();

/** Return the first and last number of `ok-wait-17-19`, `17-19` or `17`. @param {string} text */
function rangeOf(text) {
  const [first = 1, last = first] = (text.match(/\d+/g) ?? []).map(Number);
  return { first, count: Math.max(1, Math.min(last - first + 1, Number(practiceSetMax))) };
}

/** Return as many numbers as these, which follow them. After the last come the first. @param {string} numbers */
export function nextNumbers(numbers) {
  const { first, count } = rangeOf(numbers);
  const next = first + 2 * count - 1 <= Number(practiceNumberMax) ? first + count : 1;
  return count > 1 ? `${next}-${next + count - 1}` : `${next}`;
}

/** @param {HTMLElement} host @param {Fields} fields */
export function drawPractice(host, { lesson, steps }) {
  const { first, count } = rangeOf(lesson);
  /** @type {string[]} */
  const chosen = steps ?? Array.from({ length: count }, (_, place) => `q${first + place}`);
  // Leaving a field redraws this, and the button below mustn't move away in the middle of a click.
  host.style.minHeight = `${host.offsetHeight}px`;
  const shown = make("div");
  /** @param {string} step */
  const show = (step) => {
    figures.get(host)?.picture.close();
    tabs.forEach((tab, place) => (tab.ariaPressed = String(chosen[place] === step)));
    void drawQuestion(host, shown, { lesson, steps: [step] }).then(() => (host.style.minHeight = ""));
  };
  const tabs = chosen.map((step) =>
    makeButton(step.replace("q", "Question "), () => show(step), { className: "tab" }),
  );
  host.replaceChildren(tabs.length > 1 ? make("div.ways", {}, ...tabs) : "", shown);
  show(chosen[0]);
}

/** @param {HTMLElement} host @param {HTMLElement} shown @param {Fields} fields an item of one question */
async function drawQuestion(host, shown, fields) {
  const says = make("p.hint", "Running the simulator to find its answer…");
  shown.replaceChildren(says);
  try {
    const { slides } = await post("teach/preview.json", textOf({ head: {}, entries: [{ fields }] }));
    const { picture, question } = slides.find(({ kind }) => kind === "ask") ?? {};
    const answer = slides.find((each) => each.answer)?.answer;
    if (!says.isConnected || !question || !answer) return; // Another question has been chosen.
    const options = question.options.map((text, place) =>
      make("li", {}, ...words(text), answer.right.includes(place + 1) ? make("b.right", " ✓ Right") : ""),
    );
    const root = make("figure.sheet-picture", { "data-picture": JSON.stringify(picture), "data-asked": "" });
    shown.replaceChildren(
      make("p", {}, ...words(question.premise)),
      root,
      make("p", make("b", {}, ...words(question.ask))),
      make("ol", {}, ...options),
      make("p.hint", {}, ...words(answer.why[answer.right[0] - 1])),
    );
    const figure = new Figure(root, { isWhole: true });
    figures.set(host, figure);
    await figure.show();
  } catch (problem) {
    says.textContent = reasonOf(problem);
  }
}
