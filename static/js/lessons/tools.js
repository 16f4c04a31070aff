/** The menu in a lesson's head, with the actions that aren't part of a step. */
import { byId, placeBeside } from "../core/dom.js";

export function offerTools() {
  const menu = byId("lesson-tools");
  menu.addEventListener("toggle", () => placeBeside(menu, byId("open-tools")));
  menu.addEventListener("click", ({ target }) => {
    // *Start over* asks first.
    if (target instanceof HTMLButtonElement && target.id !== "again") menu.hidePopover();
  });
}

/**
 * Put *Restore the scene* beside a task, whose notes name it, and otherwise into the menu. After a wrong turn it's
 * a large button, because the cluster may have no other left to press.
 * @param {HTMLElement} step @param {LessonState} lesson
 */
export function drawTools(step, { goal, nudge }) {
  const [menu, restore] = [byId("lesson-tools"), byId("restore")];
  const place = step.querySelector(".task-tools") ?? menu;
  if (restore.parentElement !== place) place.insertBefore(restore, place === menu ? menu.firstChild : null);
  const isStuck =
    goal?.reached === false && (nudge !== null || goal.late || goal.clauses.some((each) => each.broken));
  restore.className = isStuck ? "button primary" : "as-link";
  byId("open-tools").hidden = [...menu.children].every((each) => getComputedStyle(each).display === "none");
}
