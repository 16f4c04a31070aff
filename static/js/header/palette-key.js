/** The header's search button and Ctrl+K. They open the palette, which loads on first use. */
import { byId, isShortcut, make } from "../core/dom.js";

const MISSING = "Couldn’t load the search. Check your connection, then reload the page.";
const MISSING_MS = 7000;

/** The cluster that takes commands, if the page has one. @type {CommandTarget | undefined} */
let target;
let isLoading = false;

/** Set up the button and the key. Calling it again changes nothing but the cluster. @param {CommandTarget} [cluster] */
export function offerPalette(cluster) {
  target ??= cluster;
  document.getElementById("open-palette")?.addEventListener("click", openPalette);
  document.addEventListener("keydown", pressKey);
}

/** @param {KeyboardEvent} event */
function pressKey(event) {
  if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "k") return;
  if (target === undefined && !document.getElementById("open-palette")) return;
  event.preventDefault();
  void openPalette();
}

/** Open the palette, with everything typed while it was loading. */
export async function openPalette() {
  if (isLoading) return;
  isLoading = true;
  let typed = "";
  const keep = (/** @type {KeyboardEvent} */ event) => {
    if (event.key.length !== 1 || isShortcut(event)) return;
    typed += event.key;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener("keydown", keep, { capture: true });
  const module = await import("./palette.js").catch(() => null);
  removeEventListener("keydown", keep, { capture: true });
  isLoading = false;
  if (module !== null) return module.showPalette(target, typed);
  const toast = make("div", { "data-tone": "bad" }, make("p", MISSING));
  byId("toasts").replaceChildren(toast);
  setTimeout(() => toast.remove(), MISSING_MS);
}
