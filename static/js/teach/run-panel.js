/** A lecturer's own run as an item of a lecture. */
import { make } from "../core/dom.js";

/** @import { Fields } from "./draft.js" */

/** Return the item for a playground's link. Throws an error whose message is for the visitor. @param {string} link @returns {Promise<Fields>} */
export const runItem = async (link) => ({ link });

/**
 * Return the fields of a run. They write to `fields`, and then call `changed`.
 * @param {Fields} fields @param {{changed(): void, showSlide(place: number | string): void}} editor
 * @returns {HTMLElement}
 */
export function runPanel(fields, { changed }) {
  const name = "link" in fields ? "link" : "scenario_file";
  const input = make("textarea.markdown", { value: fields[name] });
  input.oninput = () => ((fields[name] = input.value), changed());
  return make("label.field", "Your run", input);
}
