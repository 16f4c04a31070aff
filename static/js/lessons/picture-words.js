/**
 * A lesson's picture for those who can't see it. The diagram comes after the lesson's words, so each question
 * and task gets a description ahead of its options, and the panel's menu gets a button for the tables.
 */
import { byId, makeButton, setText } from "../core/dom.js";
import { describe } from "../diagram/description.js";

/** A cluster that keeps running is described again at most this often. */
const REFRESH_MS = 400;

/** @param {Page} page */
export function offerPictureInWords(page) {
  const properties = { className: "as-link", id: "lesson-tables", "aria-pressed": "false" };
  const tables = makeButton("Tables", () => page.open("table"), properties);
  byId("explore").after(tables);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const update = () => {
    timer = undefined;
    if (document.body.hasAttribute("data-film")) return;
    for (const each of document.querySelectorAll(".step:not([hidden]) [data-picture]"))
      setText(each, describe(page.stage.host));
  };
  const follow = () => (timer ??= setTimeout(update, REFRESH_MS));
  page.stage.host.addEventListener("drawn", follow);
  const followStep = () => {
    tables.hidden = !page.stage.host.closest(".stage")?.checkVisibility();
    follow();
  };
  document.addEventListener("lesson:changed", followStep);
  followStep();
}
