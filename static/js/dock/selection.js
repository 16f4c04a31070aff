/** The chosen row of a list. Pointing at a row marks its subject in the picture, and pressing it goes to its moment. */
import { make, makeButton, setText } from "../core/dom.js";
import { seconds } from "../core/vocabulary.js";
import { lightSubject } from "../diagram/emphasis/spotlight.js";

export class RowSelection {
  /** @type {{ key: number, lit: Lit, isTooOld: boolean } | null} */
  #chosen = null;
  /** The moment that a press went to, and the one that it left. @type {{ run: number, toUs: number | null, fromUs: number | null } | null} */
  #visit = null;
  #body = make("div");
  #note = make("p.hint");
  #actions = make("div.row-actions");
  #drawn = "";

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const close = () => {
      const row = this.element.parentElement?.querySelector(".rows [tabindex='0']");
      if (row instanceof HTMLElement) row.focus({ preventScroll: true });
      this.clear();
    };
    /** The details of the chosen row. */
    this.element = make(
      "section.row-detail",
      { hidden: true, tabIndex: 0, ariaLabel: "Details" },
      makeButton("×", close, { className: "tab", ariaLabel: "Close the details" }),
      this.#actions,
      this.#body,
      this.#note,
    );
  }

  get key() {
    return this.#chosen?.lit === this.page.highlighted ? this.#chosen.key : null;
  }

  /** The moment that the list shows, or null for now. A press doesn't move it, or the later rows would vanish. */
  get #viewUs() {
    const { run, viewUs } = this.page.store;
    if (this.#visit?.run !== run || this.#visit.toUs !== viewUs) this.#visit = null;
    return this.#visit ? this.#visit.fromUs : viewUs;
  }

  get listUs() {
    return this.#viewUs ?? this.page.store.nowUs;
  }

  /** @param {Lit | null} lit null once the pointer has left */
  point(lit) {
    lightSubject(this.page.store, lit ?? this.page.highlighted);
  }

  /** Choose a row, or let go of it at the second press. @param {number} key @param {Lit} lit @param {number | undefined} atUs */
  press(key, lit, atUs) {
    if (key === this.key) return this.clear();
    const { page } = this;
    const fromUs = this.#viewUs;
    const isTooOld = atUs === undefined || atUs < page.store.earliestUs;
    if (!isTooOld) {
      page.pause();
      page.seek(atUs);
      this.#visit = { run: page.store.run, toUs: page.store.viewUs, fromUs };
    }
    this.#chosen = { key, lit, isTooOld };
    page.highlight(lit);
  }

  /** Let go of the row, and return to the moment from before the first press. */
  clear() {
    this.page.seek(this.#viewUs);
    this.page.highlight(null);
  }

  /** Show the chosen row's details, or none. @param {string[]} lines @param {() => HTMLElement[]} [makeActions] */
  describe(lines, makeActions = () => []) {
    const { newest, shownUs } = this.page.store;
    this.element.hidden = lines.length === 0;
    let note = "";
    if (this.#chosen?.isTooOld) note = "The timeline doesn’t reach back to that moment.";
    else if (shownUs !== this.listUs)
      note = `The picture is at ${seconds(newest, shownUs)}, and this list at ${seconds(newest, this.listUs)}.`;
    setText(this.#note, note);
    if (this.#body.textContent !== lines.join(""))
      this.#body.replaceChildren(...lines.map((line) => make("p", line)));
    // The buttons stay while the lines change, so that they keep the focus.
    const drawn = `${this.key} ${lines.length > 0}`;
    if (drawn !== this.#drawn) this.#actions.replaceChildren(...makeActions());
    this.#drawn = drawn;
  }
}
