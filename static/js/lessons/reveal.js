/** Scrolls to what has just appeared in a step. If that doesn't all fit, its beginning wins: the reason is there. */

const GAP_PX = 8;
/** @type {Set<Element>} */
const waiting = new Set();

/** Bring an element into view in the next frame, when everything else has taken its room. @param {Element} element */
export function reveal(element) {
  requestAnimationFrame(scroll);
  waiting.add(element);
}

document.addEventListener("lesson:played", () => requestAnimationFrame(scroll));

/** Return the height of what stays above the words on a phone. */
function coveredPx() {
  const covers = [...document.querySelectorAll(".stage-bar, main :is(.stage, .verbs, .dock)")].filter(
    (each) => getComputedStyle(each).position === "sticky" && getComputedStyle(each).top !== "auto",
  );
  return covers.reduce((sum, each) => sum + each.clientHeight, GAP_PX);
}

/** Return the highest place in the window where words can be read. */
export const wordsTop = () =>
  Math.max(coveredPx(), document.querySelector(".lesson-body")?.getBoundingClientRect().top ?? 0);

function scroll() {
  if (document.body.matches("[data-plain][data-film]")) return; // A phone hides the words meanwhile.
  const shown = /** @type {HTMLElement[]} */ ([...waiting].filter((each) => each.checkVisibility()));
  waiting.clear();
  for (const element of shown.sort((a, b) => b.getBoundingClientRect().top - a.getBoundingClientRect().top)) {
    element.style.scrollMarginTop = `${coveredPx()}px`;
    element.scrollIntoView({ block: "nearest" });
    if (element.getBoundingClientRect().top < wordsTop() - 1) element.scrollIntoView({ block: "start" });
  }
}
