/** Loads the libraries and style sheets that only an export needs. */
import { make } from "../core/dom.js";

export const NOT_LOADED = "Couldn’t load everything for this file. Check your connection, and try again.";
const [LIBRARIES, SHEETS] = [new URL("../../vendor", import.meta.url), new URL("../../css", import.meta.url)];

/** A browser remembers that a module has failed, so a new attempt needs another address. */
let failures = 0;

/** @param {string} name its path in `static/vendor` @returns {Promise<any>} */
export function loadLibrary(name) {
  return import(`${LIBRARIES}/${name}.js${failures > 0 ? `?attempt=${failures}` : ""}`).catch(() => {
    failures += 1;
    throw new Error(NOT_LOADED);
  });
}

/** Add a style sheet, unless it's there. @param {string} name its path in `static/css` @param {ParentNode} parent */
export async function loadSheet(name, parent) {
  const href = `${SHEETS}/${name}`;
  if ([...parent.querySelectorAll("link")].some((each) => each.href === href)) return;
  const link = parent.appendChild(make("link", { rel: "stylesheet", href }));
  await new Promise((resolve, reject) => {
    link.onload = resolve;
    link.onerror = () => {
      link.remove();
      reject(new Error(NOT_LOADED));
    };
  });
}
