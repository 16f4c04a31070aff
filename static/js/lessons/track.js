/** The offer to go through one write step by step. It appears once the learner has finished its step. */
import { reveal } from "./reveal.js";

/** @param {HTMLElement} root @param {string} _lesson @param {Page} page */
export function startTrack(root, _lesson, page) {
  const step = /** @type {HTMLElement} */ (root.closest("[data-step]")).dataset.step ?? "";
  const show = () => {
    const wasHidden = root.hidden;
    root.hidden = page.store.lesson?.done.includes(step) !== true;
    if (wasHidden) reveal(root);
  };
  document.addEventListener("lesson:changed", show);
  show();
  root
    .querySelector("button")
    ?.addEventListener("click", () => void makeWrite(page, root.dataset.command ?? ""));
}

/** Make the write in the step's scene, started anew so that no other write is in the way, and show its track. @param {Page} page @param {string} command */
async function makeWrite(page, command) {
  const { store } = page;
  if (!page.report(await page.connection.lesson({ action: "restore" }))) return;
  if (!(await page.send(command))) return;
  const id = Math.max(...Object.keys(store.newest?.operations ?? {}).map(Number));
  if (!store.isPlaying) page.play();
  while (store.newest?.operations[id]?.outcome === "pending") await new Promise(requestAnimationFrame);
  page.track(id);
}
