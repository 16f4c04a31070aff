/** Helpers that the playground's controls share. */
import { block, byId, LOCKED } from "../../core/dom.js";

/** @param {string} id */
export const field = (id) => /** @type {HTMLInputElement} */ (byId(id));
/** @param {string} id */
export const list = (id) => /** @type {HTMLSelectElement} */ (document.getElementById(id));

/** Return the ways to choose the node for a read, besides naming one. @param {Record<string, string>} words @returns {Record<string, string>} */
export const readRoutes = ({ leader, node }) => ({
  leader: `the ${leader}`,
  any: `any ${node}`,
  "round-robin": `each ${node} in turn`,
  "least-busy": `the least busy ${node}`,
  "best-of-two": "the better of two",
  nearest: `the nearest ${node}`,
  sticky: `always the same ${node}`,
});

/** The same in the textbook's words. */
export const READ_ROUTES = readRoutes({ leader: "leader", node: "node" });

/** @param {string} id a field, or a group of them @param {(value: string) => void} action */
export function onChange(id, action) {
  byId(id).addEventListener("change", ({ target }) => action(/** @type {HTMLInputElement} */ (target).value));
}

/** Update a list's options without disturbing it while it's open. @param {HTMLSelectElement} select @param {string[][]} options @param {string} value */
export function fill(select, options, value) {
  const isKnown = options.some(([candidate]) => candidate === value);
  const all = isKnown ? options : [[value, value], ...options];
  if (
    [...select.options].map((option) => option.value + option.text).join() !==
    all.map((option) => option.join("")).join()
  ) {
    select.replaceChildren(...all.map(([candidate, words]) => new Option(words, candidate)));
  }
  if (select.value !== value) select.value = value;
}

/** Return the options for a setting's usual values, and its current one. @param {number[]} usual @param {number} current @param {(value: number) => string} words */
export const numberOptions = (usual, current, words) =>
  [...new Set([...usual, current])].sort((a, b) => a - b).map((value) => [String(value), words(value)]);

/**
 * Hide a control if a lesson keeps its command for later, and lock it if a challenge forbids it.
 * @param {Page} page @param {HTMLElement} control @param {string} command
 * @param {string} [why] another reason why it can't work now
 */
export function offer(page, control, command, why = "") {
  control.toggleAttribute("data-kept", !page.offers(command));
  block(control, page.allows(command) ? whyBusy(page) || why : LOCKED);
}

/** Return why a lesson takes no command right now, or "". @param {Page} page */
export const whyBusy = ({ store }) =>
  store.lesson?.playing ? "Wait until the experiment has finished." : "";
