/** Offers the next thing to do after a question: the drill, the plan or another question. */
import { address } from "../../core/connection.js";
import { byId } from "../../core/dom.js";
import { load } from "../../learner/progress.js";
import { dateOf } from "../dates.js";
import { nextInDrill, sitting } from "../sitting.js";

/** Return the main button's words, and its address unless that's the same as for a lesson. @param {HTMLElement} root the question's element */
export function wayOut({ dataset }) {
  if (document.getElementById("counts"))
    return { words: "Back to the homework", href: address(dataset.folder ?? "") };
  const hasPlan = !("onward" in dataset) && (load().plans.interview?.date ?? "") >= dateOf(Date.now());
  const isDrillOver =
    sitting === null || sitting.getAll("asked").length === sitting.getAll("question").length;
  if (hasPlan && isDrillOver)
    return { words: "Back to your plan", href: byId("to-plan").getAttribute("href") };
  if (sitting !== null) return { words: "Next question", href: nextInDrill };
  return { words: dataset.press?.replace(" →", "") ?? (dataset.next ? "Next question" : "Finish") };
}
