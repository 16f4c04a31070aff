/** Offers the next thing to do after a question: the drill, the plan or another question. */
import { address } from "../../core/connection.js";
import { byId } from "../../core/dom.js";
import { load } from "../../learner/progress.js";
import { isOver, nextInDrill, sitting } from "../sitting.js";
import { hasPlan } from "../status.js";

/** Return the main button's words, and its address unless that's the same as for a lesson. @param {HTMLElement} root the question's element */
export function wayOut({ dataset }) {
  if (document.getElementById("counts"))
    return { words: "Back to the homework", href: address(dataset.folder ?? "") };
  if (sitting !== null) return { words: isOver(sitting) ? "Finish" : "Next question", href: nextInDrill };
  if (!("onward" in dataset) && hasPlan(load()))
    return { words: "Back to your plan", href: byId("to-plan").getAttribute("href") };
  return { words: dataset.press?.replace(" →", "") ?? (dataset.next ? "Next question" : "Finish") };
}
