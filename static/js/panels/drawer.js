// @ts-check
/**
 * The drawer below the transport bar shows one panel at a time without covering the diagram. Esc or *Close*
 * closes it and returns the focus to where it was.
 */
import { byId, loadStyles, make, makeButton } from "../core/dom.js";
import { light } from "../diagram/spotlight.js";

await loadStyles(new URL("../../css/drawer.css", import.meta.url));

const REFRESH_MS = 500;

/**
 * @typedef {object} Drawer
 * @property {string} name
 * @property {HTMLElement} element
 * @property {HTMLElement} title
 * @property {HTMLElement} body
 * @property {() => void} close
 */

/** @type {Drawer | null} */
let opened = null;

/** Return the name of the open panel, or null. */
export const shownName = () => opened?.name ?? null;

/** Close the drawer. */
export const closeDrawer = () => opened?.close();

/**
 * Open the drawer, replacing the current panel.
 * @param {Page} page @param {string} name @param {string} words the region's accessible name
 * @param {{ refresh(): void, origin(): Element | null, closed?(): void }} what `refresh` is called after changes of
 *   the run, at most every 500 ms; `origin` returns the element that gets the focus back
 * @returns {Drawer}
 */
export function openDrawer(page, name, words, what) {
  closeDrawer();
  // Hide the dock meanwhile.
  const dock = byId("dock");
  const coversDock = !dock.hidden;
  dock.hidden = true;
  const title = make("h2", { id: "drawer-title" }, words);
  const head = make("div", { className: "drawer-head" }, title, makeButton("Close", closeDrawer));
  const body = make("div", { className: "drawer-body" });
  const element = make(
    "section",
    { className: `drawer ${name}`, "aria-labelledby": "drawer-title" },
    head,
    body,
  );
  dock.after(element);

  const moment = () => `${page.store.run} ${page.store.sequence} ${page.store.viewUs}`;
  let shown = moment();
  const timer = setInterval(() => {
    if (moment() === shown) return;
    shown = moment();
    what.refresh();
  }, REFRESH_MS);
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Escape" || document.querySelector("dialog[open], [popover]:popover-open")) return;
    drawer.close();
  };
  const drawer = {
    name,
    element,
    title,
    body,
    close() {
      if (opened !== drawer) return;
      opened = null;
      clearInterval(timer);
      document.removeEventListener("keydown", onKey);
      const hadFocus = element.contains(document.activeElement);
      element.remove();
      dock.hidden = !coversDock;
      light(null, []);
      what.closed?.();
      const origin = what.origin();
      if (hadFocus && origin instanceof HTMLElement) origin.focus({ preventScroll: true });
    },
  };
  document.addEventListener("keydown", onKey);
  opened = drawer;
  if (element.getBoundingClientRect().bottom > innerHeight) element.scrollIntoView({ block: "end" });
  return drawer;
}
