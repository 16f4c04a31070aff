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

/** Put *Restore the scene* beside a task, whose notes name it, and otherwise into the menu. @param {HTMLElement} step */
export function drawTools(step) {
  const [menu, restore] = [byId("lesson-tools"), byId("restore")];
  const place = step.querySelector(".task-tools") ?? menu;
  if (restore.parentElement !== place) place.insertBefore(restore, place === menu ? menu.firstChild : null);
  byId("open-tools").hidden = [...menu.children].every((each) => getComputedStyle(each).display === "none");
}
