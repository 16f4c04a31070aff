/** The keys that jump to a page: its number and Enter, Home and End. */
import { announce } from "../core/announcer.js";
import { make, setText } from "../core/dom.js";

/** How long a number waits for Enter. */
const SHOWN_MS = 5000;
const DIGITS_MAX = 4;

export class PageNumber {
  #presses;
  #digits = "";
  #label = document.body.appendChild(make("p.page-number", { hidden: true, "aria-hidden": true }));
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {import("./presses.js").Presses<any>} presses */
  constructor(presses) {
    this.#presses = presses;
  }

  get isTyping() {
    return this.#digits !== "";
  }

  /** Act on a key, and return whether it was one of ours. @param {string} key */
  take(key) {
    const { shown, outline, isOnPage } = this.#presses.position;
    const digits = this.#digits;
    if (key === "Shift") return false; // A French keyboard needs it for each digit.
    this.#show("");
    // On a question or a live cluster, a digit picks an option or a run.
    if (outline.length === 0 || shown.ended || shown.slide.kind === "ask" || shown.live) return false;
    if (isOnPage && (key === "Home" || key === "End"))
      return this.#presses.jump(key === "Home" ? "first" : "last");
    if (/^\d$/.test(key)) this.#show((digits + key).slice(0, DIGITS_MAX));
    else if (digits === "") return false;
    else if (key === "Backspace") this.#show(digits.slice(0, -1));
    else if (key !== "Enter") return key === "Escape";
    else if (!this.#presses.jump(Number(digits))) this.#show("", `This lecture has no page ${digits}.`);
    return true;
  }

  /** @param {string} digits */
  #show(digits, says = digits && `Go to page ${digits}: press Enter`) {
    this.#digits = digits;
    this.#label.hidden = says === "";
    setText(this.#label, says);
    clearTimeout(this.#timer);
    if (says === "") return;
    announce(says);
    this.#timer = setTimeout(() => this.#show(""), SHOWN_MS);
  }
}
