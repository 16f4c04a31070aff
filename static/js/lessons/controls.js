/**
 * Applies a step's limits to the controls: what it keeps for later is hidden, and what its task forbids is
 * locked. The verbs, the setup row and the menus ask `page.offers` and `page.allows` themselves. In the drawer,
 * a control or a group lists examples of what it sends in `data-commands`.
 */
import { block, byId, LOCKED } from "../core/dom.js";

/** Return whether a step allows a command, by the same rule as the server. @param {LessonOffers | null} offers @param {string} text */
export function isOffered(offers, text) {
  if (offers === null) return true;
  const words = text.toLowerCase().split(/\s+/);
  const begins = (/** @type {string} */ entry) =>
    entry
      .toLowerCase()
      .split(/\s+/)
      .every((word, place) => words[place] === word);
  return !offers.lock.some(begins) && (offers.only === null || offers.only.some(begins));
}

export class Limits {
  /** The limits in force, to tell when they change. */
  #applied = "[null,null,false]";

  /** @param {Page} page @param {import("../panels/controls/controls.js").Controls} controls */
  constructor(page, controls) {
    this.page = page;
    this.controls = controls;
    // The drawer's sections are filled when they're first opened.
    new MutationObserver((changes) => {
      if (changes.some(({ addedNodes }) => [...addedNodes].some((node) => node instanceof Element)))
        this.#limitDrawer();
    }).observe(byId("settings"), { childList: true, subtree: true });
  }

  /** @param {LessonState} lesson */
  apply({ offers, rules, place, playing }) {
    const isNamed = offers?.only?.some((entry) => entry.startsWith("load")) && isOffered(rules, "load reads");
    this.page.stage.set({ hasDials: isNamed || place === "explore" });
    const asked = JSON.stringify([offers, rules, playing !== null]);
    if (asked === this.#applied) return;
    this.#applied = asked;
    this.page.offers = (text) => isOffered(offers, text);
    this.page.allows = (text) => isOffered(rules, text);
    document.body.toggleAttribute("data-bare", offers?.only?.length === 0);
    const hasSettings = this.#limitDrawer() || offers?.only?.some((entry) => entry.startsWith("set "));
    byId("more-settings").hidden = !hasSettings;
    if (!hasSettings) this.controls.showSettings(false);
    this.controls.redraw();
  }

  /** Hide or lock the drawer's controls, and return whether any are left. */
  #limitDrawer() {
    const { offers, allows } = this.page;
    const parts = [...byId("settings").querySelectorAll("[data-commands]")];
    for (const part of parts) {
      const commands = part.getAttribute("data-commands")?.split(";") ?? [];
      part.toggleAttribute("data-kept", !commands.some(offers));
      // A locked group says so once, for everything in it.
      block(part, commands.some(allows) || part.parentElement?.closest("[data-locked]") ? "" : LOCKED);
    }
    for (const section of byId("settings").querySelectorAll("details"))
      if (section.closest("[data-locked]")) section.open = false;
    // Lists and sliders change without a click, which is all that `block` stops.
    for (const field of byId("settings").querySelectorAll("select, input[type=range]")) {
      const isLocked = field.parentElement?.closest("[data-locked]") !== null;
      if (isLocked !== field.classList.contains("locked")) field.toggleAttribute("disabled", isLocked);
      field.classList.toggle("locked", isLocked);
    }
    return parts.some((part) => !part.hasAttribute("data-kept"));
  }
}
