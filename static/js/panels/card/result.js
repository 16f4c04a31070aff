/** The card's result: what happened, the way out, the setting that prevents it, and ways to see it again. */
import { announceElement } from "../../core/announcer.js";
import { makeCopyButton } from "../../core/clipboard.js";
import { address } from "../../core/connection.js";
import { block, byId, makeButton, setText } from "../../core/dom.js";
import { offerDrag } from "../pictures/own-drag.js";
import { makeOfferButton, take } from "./offers.js";

/** The results whose way out depends on what has been done since. */
const OUTAGES = ["waiting", "unanswered", "refused", "no_leader"];

export class Result {
  root = byId("result");
  /** @type {ResultState | null} */
  #shown = null;
  #run = 0;
  #link = "";
  /** The last command when the server was last asked, and how often it was. */
  #asked = { command: /** @type {string | null} */ (null), count: 0 };

  /** @param {Page} page @param {(recipe: string) => unknown} startRecipe */
  constructor(page, startRecipe) {
    this.page = page;
    const again = async () => {
      const { id, recipe } = /** @type {ResultState} */ (this.#shown);
      if (recipe === null) await page.connection.retry?.(id).then(page.report);
      else startRecipe(recipe);
    };
    const replay = async () => {
      const fromUs = this.#shown?.from_us ?? 0;
      if (await page.jump(() => fromUs)) page.play();
    };
    this.again = makeButton("", again, { className: "button primary", id: "try-again" });
    this.copy = makeCopyButton("Copy link", () => this.#link);
    this.drag = makeButton("", () => this.#shown && offerDrag(page).take(this.#shown));
    this.drag.id = "drag-result";
    const details = byId("result-details");
    this.repair = makeOfferButton((offer) => take(page, offer));
    Object.assign(this.repair.root, { id: "way-out", className: "button primary" });
    details.before(this.repair.root, this.again, this.drag, makeButton("Replay", replay), this.copy);
    details.addEventListener("click", () => (details.ariaExpanded = String(details.ariaExpanded !== "true")));
  }

  change() {
    const { whole, run } = this.page.store;
    const result = whole?.result;
    if (!result) return;
    const shown = run === this.#run ? this.#shown : null;
    if (result.id === shown?.id && result.at_us === shown.at_us && result.says === shown.says) {
      const mayBeRepaired = OUTAGES.includes(shown.kind) || !this.repair.root.hidden;
      if (mayBeRepaired && whole.command !== this.#asked.command) void this.#askForCure(shown);
      return;
    }
    this.#offerRepair(null);
    [this.#shown, this.#run] = [result, run];
    this.root.dataset.kind = result.kind;
    byId("result-details").ariaExpanded = "false";
    this.drag.hidden = !result.handle;
    setText(this.drag, `Drag the ${result.handle}`);
    setText(byId("result-title"), result.title);
    setText(byId("result-says"), result.says);
    for (const id of ["result-title", "result-says"]) announceElement(byId(id));
    for (const link of this.root.querySelectorAll("a")) link.hidden = link.dataset.lesson !== result.lesson;
    const offer = document.querySelector(`[data-recipe="${result.recipe}"] b`)?.textContent;
    this.#offer(
      result.is_broken ? "Replaying your commands with other settings…" : "",
      offer && `Try “${offer}”`,
    );
    void this.#askForLink(result);
    if (result.is_broken) void this.#askForCure(result);
  }

  /** @param {string} says @param {string | null | undefined} label of the main button, if there is one */
  #offer(says, label) {
    setText(byId("cure-says"), says);
    setText(this.again, label ?? "");
    this.again.hidden = !label;
    byId("cure-says").classList.toggle("final", !label);
  }

  /** @param {OfferState | null} repair */
  #offerRepair(repair) {
    this.repair.show(repair);
    this.again.classList.toggle("primary", repair === null);
  }

  /** @param {ResultState} result */
  async #askForCure(result) {
    const { store, connection } = this.page;
    const { count } = (this.#asked = { command: store.whole?.command ?? null, count: this.#asked.count + 1 });
    this.#offerRepair(null);
    const cure = await connection.cure?.(result.id);
    if (result !== this.#shown || count !== this.#asked.count) return;
    // The repair is for the run as it is now.
    if (cure && "repair" in cure && store.viewUs === null) this.#offerRepair(cure.repair ?? null);
    if (!cure || "error" in cure)
      this.#offer(
        cure?.error?.says ?? "The server is too busy to try other settings. Reload to ask again.",
        null,
      );
    else this.#offer(cure.says, cure.label && `Try it again with ${cure.label}`);
  }

  /** Get the link ahead of the press, because browsers only let a page copy during one. @param {ResultState} result */
  async #askForLink(result) {
    block(this.copy, "The link isn’t ready yet.");
    const { link, says, error } = await this.page.connection.share(result.at_us);
    if (result !== this.#shown) return;
    this.#link = address(`play?${link}`);
    block(this.copy, link === undefined ? (says ?? error?.says ?? "") : "");
  }
}
