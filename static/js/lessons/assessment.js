/** A form of a homework's check. It never has the right answers, and gives no feedback: that would teach. */
import { announce } from "../core/announcer.js";
import { make } from "../core/dom.js";
import { words } from "../core/word-marks.js";

/** @typedef {Record<string, string>} AssessmentAnswers The chosen option of each question, by their ids. */

const INSTRUCTION =
  "You’ll see the answers after the second check. If you aren’t sure, choose what seems most likely, and don’t look anything up.";

/**
 * Create the form. If `onSubmit` fails, the form shows its message and keeps the answers.
 * @param {AssessmentForm} form
 * @param {{
 *   draft?: AssessmentAnswers,
 *   onChange?: (answers: AssessmentAnswers) => void,
 *   onSubmit: (answers: AssessmentAnswers) => unknown,
 * }} host
 */
export function assessmentForm({ introduction, questions }, { draft = {}, onChange, onSubmit }) {
  const groups = questions.map((each, place) =>
    questionGroup(each, `Question ${place + 1} of ${questions.length}`, draft[each.id]),
  );
  const problem = make("p.problem", { hidden: true });
  const root = make(
    "form.assessment",
    { autocomplete: "off" },
    make("p", introduction),
    make("p", INSTRUCTION),
    ...groups,
    problem,
    make("button.button.primary", { type: "submit" }, "Hand in"),
  );
  const answers = () => /** @type {AssessmentAnswers} */ (Object.fromEntries(new FormData(root)));
  let isSending = false;

  root.addEventListener("change", ({ target }) => {
    markMissing(/** @type {HTMLElement} */ (/** @type {Element} */ (target).closest("fieldset")), false);
    onChange?.(answers());
  });
  // Enter on an option would hand in the form, and that can't be undone.
  root.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
  });
  root.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (isSending) return;
    const missing = groups.filter((each) => each.querySelector(":checked") === null);
    if (missing.length > 0) return askFor(missing);
    [isSending, problem.hidden] = [true, true];
    try {
      await onSubmit(answers());
    } catch (error) {
      const says = error instanceof Error ? error.message : String(error);
      Object.assign(problem, { textContent: says, hidden: false });
      announce(says);
    } finally {
      isSending = false;
    }
  });
  return root;
}

/** @param {AssessmentQuestion} question @param {string} title @param {string | undefined} chosen */
function questionGroup({ id, premise, ask, options }, title, chosen) {
  // A screen reader that tabs from group to group reads only the legend, so the situation is part of it.
  const legend = make(
    "legend",
    make("span.position", title),
    " ",
    make("span", {}, ...words(premise)),
    " ",
    make("b", {}, ...words(ask)),
  );
  const labels = options.map(({ id: value, text }) =>
    make(
      "label",
      make("input", { type: "radio", name: id, value, checked: value === chosen }),
      make("span", {}, ...words(text)),
    ),
  );
  return make("fieldset", legend, ...labels, make("p.problem", { hidden: true }, "Choose an answer."));
}

/** Mark the questions without an answer, and go to the first. @param {HTMLElement[]} groups */
function askFor(groups) {
  for (const each of groups) markMissing(each, true);
  groups[0].querySelector("input")?.focus({ preventScroll: true });
  groups[0].scrollIntoView({ block: "center" });
  announce(
    groups.length === 1 ? "One question has no answer." : `${groups.length} questions have no answer.`,
  );
}

/** @param {HTMLElement} group @param {boolean} isMissing */
function markMissing(group, isMissing) {
  group.querySelector(".problem")?.toggleAttribute("hidden", !isMissing);
}
