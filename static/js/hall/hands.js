/** The line in which a speaker without a console types a show of hands. It's empty again once they're counted. */
import { byId, setText } from "../core/dom.js";

const NOT_NUMBERS = "Type whole numbers up to 9999, with spaces between them.";
const NO_SERVER = "The server isn’t responding. Try again, or press Esc to go on without the hands.";

export class HandsField {
  #root = byId("hands");
  #field = /** @type {HTMLInputElement} */ (byId("hands-field"));

  /** @param {(counts: number[]) => Promise<import("../core/hall.js").HallAnswer | null> | undefined} count */
  constructor(count) {
    this.count = count;
    // It's no form, because a deck may sandbox its frames without `allow-forms`.
    byId("hands-add").onclick = () => this.send();
    this.#field.addEventListener("keydown", ({ key }) => {
      if (key === "Enter") void this.send();
      if (key === "Escape") this.close();
    });
  }

  get isOpen() {
    return !this.#root.hidden;
  }

  /** @param {number} options how many the question has */
  open(options) {
    setText(byId("hands-label"), `Hands for 1 to ${options}, with spaces between`);
    this.#root.hidden = false;
    this.#field.focus();
  }

  close() {
    this.#field.blur();
    this.#root.hidden = true;
    this.#field.value = "";
    setText(byId("hands-says"), "");
  }

  /** Send the numbers, if there are any, and close. Return false if they're refused: they stay, to be corrected. */
  async send() {
    const typed = this.#field.value.match(/[^\s,]+/g) ?? [];
    let says = typed.every((each) => /^\d{1,4}$/.test(each)) ? "" : NOT_NUMBERS;
    if (says === "" && typed.length > 0) {
      const answer = await this.count(typed.map(Number));
      says = answer?.ok ? "" : (answer?.error?.says ?? NO_SERVER);
    }
    if (says === "") this.close();
    setText(byId("hands-says"), says);
    return says === "";
  }
}
