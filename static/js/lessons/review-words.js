/** Works out which due quiz questions can be asked, and what the review box says about them. */
import { counted } from "../core/phrases.js";

/** Sort due questions into those that can be asked, those that have to wait, and those that no longer exist. @param {string[]} names @param {Quizzes | null} found null if the server didn't answer */
export function sortDue(names, found) {
  const ready = names.filter((name) => found !== null && name in found.quizzes);
  const others = names.filter((name) => !ready.includes(name));
  const waiting = others.filter((name) => found === null || found.unreadable.includes(name.split("#")[0]));
  return { ready, waiting, gone: others.filter((name) => !waiting.includes(name)) };
}

/** @param {number} count */
const areDue = (count) => `${counted(count, "question")} ${count === 1 ? "is" : "are"} due for review`;

/** Say how many questions can be asked now or, if none can, when the next ones are due. @param {number} ready @param {{ inDays: number, count: number } | null} next */
export function dueWords(ready, next) {
  if (ready > 0) return `${areDue(ready)}.`;
  if (next === null) return "";
  return `${areDue(next.count)} ${["later today", "tomorrow"][next.inDays] ?? `in ${next.inDays} days`}.`;
}

/** @param {number} count @param {Quizzes | null} found */
export function waitingWords(count, found) {
  if (count === 0) return "";
  if (found === null)
    return `${areDue(count)}, but the server isn’t responding. Reload the page when it’s back.`;
  const whose = count === 1 ? "its lesson" : "their lessons";
  return `${counted(count, "question")} will have to wait, because ${whose} can’t be shown right now.`;
}

/** @param {number} count @param {number} successors how many steps are listed below */
export function goneWords(count, successors) {
  const says = `${counted(count, "question")} that you answered ${count === 1 ? "is" : "are"} no longer in the lessons, so we can’t ask ${count === 1 ? "it" : "them"} again.`;
  return successors === 0 ? says : `${says} You can go over the same ground here:`;
}
