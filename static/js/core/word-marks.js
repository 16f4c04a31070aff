/**
 * Makes a lesson's words the legend of its diagram: `leader` wears the crown, `OK` is the pill that a client
 * gets, `x=6` is its cell. Pointing at such a word picks out what it means.
 */
import { make } from "./dom.js";

/** @type {[RegExp, string][]} */
const MARKS = [
  [/^leader$/i, "leader"],
  [/^followers?$/i, "follower"],
  [/^OK$/, "ok"],
  [/^lost$/i, "lost"],
  [/^\w+=\S+$/, "entry"],
];

/** Give a `code` element the mark of what it names, if it names something. @param {HTMLElement} code */
export function mark(code) {
  const text = code.textContent ?? "";
  const found = MARKS.find(([pattern]) => pattern.test(text));
  if (found) code.dataset.means = found[1];
  return code;
}

/** Keep each number on the same line as its unit or its shard. @param {string} text */
export const unbroken = (text) => text.replace(/(\d\**(?= m?s\b)|\b[Ss]hard(?= \d)) /g, "$1\u00a0");

/** Do for a page's own text what `words` does. @param {HTMLElement} root */
export function markAll(root) {
  for (const code of root.querySelectorAll("code")) mark(code);
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode());) {
    const text = node.nodeValue ?? "";
    // A command may be copied, so it keeps its plain spaces. A measured time is also set as code.
    if (/^[\d.,]+ m?s$/.test(text) || !node.parentElement?.closest("code, script"))
      node.nodeValue = unbroken(text);
  }
}

/** Turn plain text into nodes, with `backticks` set as code and *stars* as emphasis. @param {string} text @returns {(Node | string)[]} */
export function words(text) {
  return text
    .replace(/\b(0[*`]*\s)`lost`/, "$1lost") // That's good news, so it mustn't be red.
    .split(/`([^`]*)`/)
    .flatMap((part, place) => (place % 2 === 0 ? emphasised(part) : mark(make("code", unbroken(part)))));
}

/** @param {string} text @returns {(Node | string)[]} */
function emphasised(text) {
  return unbroken(text)
    .split(/\B\*+\b([^*]+)\*+/)
    .map((part, place) => (place % 2 === 0 ? part : make("em", part)));
}

/** Pick out on the diagram what a word means while somebody points at it. @param {Page} page @param {HTMLElement} root */
export function offerPointing(page, root) {
  // `pointerover` would also come when the words move below a pointer that rests.
  root.addEventListener("pointermove", (event) => {
    const word = event.target instanceof Element ? event.target.closest("[data-means]") : null;
    const means = word?.getAttribute("data-means") ?? "";
    const operation = Object.values(page.store.state?.operations ?? {}).find(
      ({ key, value }) => means === "entry" && `${key}=${value}` === word?.textContent,
    );
    page.stage.set({ pointed: operation?.id ?? (means || null) });
  });
  root.addEventListener("pointerleave", () => page.stage.set({ pointed: null }));
}
