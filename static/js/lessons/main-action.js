/**
 * Keeps a step's next press in one place, at the right end of the footer, and says when more words follow.
 * The button stays in its block, so its place in the reading order doesn't change: `foot.css` moves it.
 * Add a new kind of main button to `ACTIONS`.
 */
import { byId, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { unreadLabel, unreadPx } from "./unread.js";

const ACTIONS = ".answer-buttons > .primary, .run-it.primary, .check, #claim";
const OPTIONS = ".option, .tries li";
/** A little padding may be hidden without anything being missed. */
const SLACK_PX = 6;
/** How far the button for more reaches above the footer. */
const MORE_PX = 22;

/** Follow the panel from now on. */
export function placeMainAction() {
  const body = byId("lesson-body");
  let frame = 0;
  const offerMoreSoon = () => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(offerMore);
  };
  const watcher = new MutationObserver(() => {
    markMain();
    offerMoreSoon();
  });
  const attributeFilter = ["hidden", "class", "disabled", "aria-disabled", "data-asking"];
  watcher.observe(byId("lesson"), { subtree: true, childList: true, attributeFilter });
  watcher.observe(document.body, { attributes: true });
  for (const name of ["scroll", "resize"]) addEventListener(name, offerMoreSoon, { capture: true });
  const sizes = new ResizeObserver(offerMoreSoon);
  // On a phone, a chart that arrives above the words moves them.
  for (const part of [body, ...body.children, ...byId("main").children]) sizes.observe(part);
  byId("more-below").addEventListener("click", showMore);
  body.addEventListener("change", ({ target }) => {
    const question = target instanceof Element ? target.closest(".question") : null;
    if (question instanceof HTMLElement) showRest(question);
  });
  markMain();
}

/**
 * After a choice, show the question's remaining options, or else the next prediction that its run needs. A
 * prediction can be changed until it runs, so nobody runs one without having seen every option.
 * @param {HTMLElement} question
 */
function showRest(question) {
  const open = `.predict[data-run="${CSS.escape(question.dataset.run ?? "")}"]:not(:has(:checked))`;
  const next = question.closest(".step")?.querySelector(open);
  const last = hiddenOptions(question).at(-1) ?? (next && hiddenOptions(next).at(-1));
  last?.scrollIntoView({ block: "end" });
}

/** Give `data-main` to the step's own button that comes next. Without one, the footer's way on has the place. */
function markMain() {
  const actions = [...byId("lesson-body").querySelectorAll(ACTIONS)].filter((each) => each.checkVisibility());
  const ready = actions.find((each) => !each.matches(":disabled, [aria-disabled=true]"));
  const main = ready ?? (byId("go-on").matches(".primary") ? undefined : actions[0]);
  for (const each of document.querySelectorAll("[data-main]"))
    if (each !== main) each.removeAttribute("data-main");
  main?.toggleAttribute("data-main", true);
  byId("lesson").toggleAttribute("data-has-main", main !== undefined);
}

/** Return the parts that the footer hides, in whole or in part. @param {Element} root @param {string} selector @param {number} marginPx how far above the footer they must end */
function below(root, selector, marginPx) {
  const edge = byId("lesson-foot").getBoundingClientRect().top - marginPx;
  return [...root.querySelectorAll(selector)].filter(
    (each) => each.checkVisibility() && !isOnStage(each) && each.getBoundingClientRect().bottom > edge,
  );
}

/** Return whether a part lies over the picture, although it's among the words. @param {Element} part */
const isOnStage = (part) => part.getBoundingClientRect().left >= byId("lesson").getBoundingClientRect().right;

const hiddenWords = () =>
  below(
    byId("lesson-body"),
    "p, li, .option, .checklist label, textarea, button:not([data-main])",
    -SLACK_PX,
  );

/** Return the options that are behind the footer, or behind the button above it. @param {Element} root */
const hiddenOptions = (root) => below(root, OPTIONS, hiddenWords().length > 0 ? MORE_PX : 0);

/** Return the hidden options of the question that's in sight. A later question is only more words. */
function optionsToCome() {
  const question = hiddenOptions(byId("lesson-body"))[0]?.closest(".question, .tries");
  if (!question || below(question, ".ask, .tries-ask", 0).length > 0) return [];
  return hiddenOptions(question);
}

function offerMore() {
  const button = byId("more-below");
  const options = optionsToCome();
  const label = unreadLabel() ?? byId("go-on").dataset.onward;
  if (label) setText(byId("go-on"), label);
  const isHidden = unreadPx() > 0 || (options.length === 0 && hiddenWords().length === 0);
  if (button.hidden !== isHidden) button.hidden = isHidden;
  // An option of which only the lower edge is hidden has been seen.
  const edge = byId("lesson-foot").getBoundingClientRect().top - MORE_PX + SLACK_PX;
  const unseen = options.filter((each) => each.getBoundingClientRect().bottom > edge).length;
  setText(button, unseen > 0 ? `${counted(unseen, "more option")} ↓` : "More ↓");
}

function showMore() {
  const last = optionsToCome().at(-1);
  if (last) last.scrollIntoView({ block: "end" });
  else hiddenWords()[0]?.scrollIntoView({ block: "center" });
}
