/** The list of the kinds of practice question, with how far the learner has got in each. */
import { setText } from "../core/dom.js";
import { MASTERY_STREAK, masteryOf } from "../learner/mastery.js";
import { load } from "../learner/progress.js";
import { whenShown } from "./index.js";

whenShown(() => {
  const progress = load();
  for (const [place, entry] of document.querySelectorAll("[data-practice]").entries()) {
    const { answered, streak, isMastered, says, needs } = masteryOf(
      progress,
      entry.getAttribute("data-practice") ?? "",
      entry.getAttribute("data-hard-case") ?? "",
    );
    entry.setAttribute("data-state", isMastered ? "done" : answered > 0 ? "begun" : "");
    setText(entry.querySelector(".stop"), isMastered ? "✓" : String(place + 1));
    setText(
      entry.querySelector(".entry-progress"),
      answered > 0 ? [says, needs].filter(Boolean).join(". ") : "",
    );
    for (const [count, bar] of entry.querySelectorAll(".meter i").entries())
      bar.classList.toggle("done", isMastered || count < Math.min(streak, MASTERY_STREAK - 1));
  }
});
