/**
 * A lesson embedded in another site. It tells the host page its preferred height and the steps completed.
 * The host may be anyone, so messages contain nothing that isn't already on screen.
 */

import { byId, make, upTo } from "../core/dom.js";

/** The cluster's least height when it is next to the lesson. */
const HEIGHT_MIN = 640;
/** With less of the frame in sight, the footer would cover all that there is to read. */
const SEEN_PX_MIN = 320;

/** @param {string} lesson */
export function tellParent(lesson) {
  for (const link of document.querySelectorAll("a[href]:not([href^='?'], [href^='#'])")) {
    // No other page of ours may be framed, so links open in a new tab.
    link.setAttribute("target", "_blank");
    link.setAttribute("rel", "noopener");
  }
  if (window.parent === window) return;
  keepFootInSight();
  // If the host asked for a step that has moved, it still listens for the names that it asked for.
  /** @type {{ lesson: string, step: string, successor: string } | null} */
  const alias = JSON.parse(document.body.dataset.alias ?? "null");
  const named = (/** @type {string} */ step) => (step === alias?.successor ? alias.step : step);
  const steps = [...document.querySelectorAll(".step")].map((step) =>
    named(/** @type {HTMLElement} */ (step).dataset.step ?? ""),
  );
  let height = 0;
  /** @type {string[]} */
  let done = [];
  const say = (/** @type {object} */ what) =>
    window.parent.postMessage({ from: "follow-the-leader", lesson: alias?.lesson ?? lesson, ...what }, "*");
  const measure = () => {
    const now = neededHeight();
    if (now === height) return;
    height = now;
    say({ event: "height", height });
  };
  const watcher = new ResizeObserver(measure);
  for (const part of [document.body, ...document.querySelectorAll("#lesson > *, #lesson-body > *")])
    watcher.observe(part);
  document.addEventListener("lesson:changed", (event) => {
    const state = /** @type {CustomEvent<LessonState>} */ (event).detail;
    const before = done;
    done = state.done.map(named);
    const fresh = done.filter((step) => !before.includes(step));
    for (const step of fresh)
      say({ event: "completed", step, done: steps.filter((each) => done.includes(each)), steps });
  });
  measure();
}

/**
 * Raise the footer to the part of the frame that's in the host's window. In a narrow frame, also raise it to
 * just below the words.
 */
function keepFootInSight() {
  const frame = make("div", { "aria-hidden": "true" });
  frame.style.cssText = "position: fixed; inset: 0; pointer-events: none";
  document.body.append(frame);
  let seenBottomPx = innerHeight;
  const lift = () => {
    const wordsBottomPx = upTo("narrow").matches ? byId("lesson").getBoundingClientRect().bottom : Infinity;
    const bottomPx = Math.min(Math.max(seenBottomPx, SEEN_PX_MIN), wordsBottomPx || Infinity);
    const restPx = upTo("narrow").matches ? innerHeight : byId("lesson").getBoundingClientRect().bottom;
    document.body.style.setProperty("--lift", `${Math.max(0, Math.round(restPx - bottomPx))}px`);
  };
  // An observer without a root measures against the host's window, even from another site.
  const threshold = Array.from({ length: 201 }, (_, step) => step / 200);
  new IntersectionObserver(
    (entries) => {
      const { isIntersecting, intersectionRect } = entries[entries.length - 1];
      seenBottomPx = isIntersecting ? intersectionRect.bottom : Infinity;
      lift();
    },
    { threshold },
  ).observe(frame);
  const sizes = new ResizeObserver(lift);
  for (const part of [frame, byId("lesson")]) sizes.observe(part);
  addEventListener("scroll", lift);
}

/** Return the height at which nothing scrolls. It must not depend on the frame's height, or both would keep growing. */
function neededHeight() {
  if (upTo("narrow").matches) return Math.ceil(document.body.getBoundingClientRect().height);
  const height = (/** @type {string} */ selector) =>
    /** @type {HTMLElement | null} */ (document.querySelector(selector))?.offsetHeight ?? 0;
  const body = /** @type {HTMLElement} */ (document.getElementById("lesson-body"));
  const parts = [...body.children].filter((part) => part.checkVisibility());
  const content = parts.reduce(
    (sum, part) => sum + part.getBoundingClientRect().height + parseFloat(getComputedStyle(part).marginTop),
    40,
  );
  const lesson = height(".lesson-head") + height("#away") + content + height(".lesson-foot");
  return Math.ceil(
    Math.max(HEIGHT_MIN, lesson) + height(".panes") + height(".stage-bar") + height(".credit"),
  );
}
