/**
 * The explanations that a learner hasn't met yet. The main button shows them before it leaves a step.
 * A block that holds its conclusion back has the button's words in `data-asking`, and shows it on `lesson:conclude`.
 */
import { byId } from "../core/dom.js";
import { wordsTop } from "./reveal.js";

const EXPLANATIONS =
  ".prose:not(.to-article), .outcome p, .strong-answer p, .drag-why, .try-says, .run-says, .whiteboard-points";
const LINE_PX = 28;

/** Return the open step, unless the page has its own rules for the main button. */
const openStep = () => document.querySelector("#lesson:has([data-onward]) .step:not([hidden])");

const withheld = () => openStep()?.querySelector("[data-asking]:not([hidden])");

const footTop = () => byId("lesson-foot").getBoundingClientRect().top;

/** @param {Element} part */
const hiddenPxOf = (part) => part.getBoundingClientRect().bottom - footTop() - 2;

/** Return the explanations of a finished step that reach behind the footer. */
function unreadParts() {
  const step = byId("go-on").matches(".primary") ? openStep() : null;
  const parts = [...(step?.querySelectorAll(EXPLANATIONS) ?? [])];
  return parts.filter((each) => each.clientHeight > 0 && hiddenPxOf(each) > 0);
}

/** Return how far they reach. */
export const unreadPx = () => Math.max(0, ...unreadParts().map(hiddenPxOf));

/** How much was hidden when the host was last asked to scroll. If that hasn't changed, the host can't. */
let askedAtPx = 0;

/** Return the main button's words, if it has something to show. */
export const unreadLabel = () => (unreadPx() > 0 ? "Read on ↓" : withheld()?.getAttribute("data-asking"));

/** Show the next screenful or conclusion. Returns false if there's none. */
export function showUnread() {
  const hiddenPx = unreadPx();
  if (hiddenPx > 0) {
    const screenfulPx = Math.max(LINE_PX, footTop() - wordsTop() - 2 * LINE_PX);
    // On a phone, it's the page that scrolls.
    for (const scroller of [byId("lesson-body"), window]) {
      scroller.scrollBy(0, Math.min(hiddenPx + LINE_PX, screenfulPx));
      if (unreadPx() < hiddenPx) return true;
    }
    // In a narrow frame that reaches below the window, only the host's page has anything left to scroll.
    if (hiddenPx !== askedAtPx) {
      askedAtPx = hiddenPx;
      unreadParts()[0].scrollIntoView({ block: "center", behavior: "instant" });
      return true;
    }
  }
  askedAtPx = 0;
  return withheld()?.dispatchEvent(new Event("lesson:conclude")) ?? false;
}
