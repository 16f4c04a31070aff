/** The header's search button and Ctrl+K, which open the palette. */
import { latinKey } from "../core/dom.js";
import { showPalette } from "./palette.js";

/** The cluster that takes commands, if the page has one. @type {CommandTarget | undefined} */
let target;

/** Set up the button and the key. Calling it again changes nothing but the cluster. @param {CommandTarget} [cluster] */
export function offerPalette(cluster) {
  target ??= cluster;
  document.getElementById("open-palette")?.addEventListener("click", openPalette);
  document.addEventListener("keydown", pressKey);
}

/** @param {KeyboardEvent} event */
function pressKey(event) {
  if (!(event.ctrlKey || event.metaKey) || latinKey(event).toLowerCase() !== "k") return;
  if (target === undefined && !document.getElementById("open-palette")) return;
  event.preventDefault();
  openPalette();
}

export const openPalette = () => showPalette(target);
