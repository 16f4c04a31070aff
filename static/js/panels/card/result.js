/** The card's result: what happened, the way out, the setting that prevents it, and ways to see it again. */
import { announceElement } from "../../core/announcer.js";
import { makeCopyButton } from "../../core/clipboard.js";
import { address } from "../../core/connection.js";
import { block, byId, makeButton, setText } from "../../core/dom.js";
import { offerDrag } from "../pictures/own-drag.js";
import { makeOfferButton, take } from "./offers.js";

/** The results whose way out depends on what has been done since. */
export const OUTAGES = ["waiting", "unanswered", "refused", "no_leader"];
/** The results that speak of the present, so they aren't an end. */
const ONGOING = ["waiting", "no_leader", "rivals"];
/** The server usually answers sooner, and then nobody could read that it's at work. */
const PATIENCE_MS = 1500;

/** @typedef {{ says: string, label?: string | null, repair?: OfferState, is_trade_off?: boolean, isComing?: boolean }} Cure */

export class Result {
  root = byId("result");
  /** @type {ResultState | null} */
  #shown = null;
  #run = 0;
  #link = "";
  /** The last command when the server was last asked, and how often it was. */
  #asked = { command: /** @type {string | null} */ (null), count: 0 };
  /** The server's answer; null until it has come. @type {Cure | null} */
  #cure = null;

  /** @param {Page} page @param {import("./next-item.js").NextItem} next */
  constructor(page, next) {
    this.page = page;
    const again = () => this.#shown && page.connection.retry?.(this.#shown.id).then(page.report);
    const replay = async () => {
      const fromUs = this.#shown?.from_us ?? 0;
      if (await page.jump(() => fromUs)) page.play();
    };
    this.again = makeButton("", again, { className: "button primary", id: "try-again" });
    this.next = next.makeButton();
    this.timeOut = makeButton("Let it time out", () => page.play(), { id: "time-out" });
    this.replay = makeButton("Replay", replay);
    this.copy = makeCopyButton("Copy link", () => this.#link);
    this.drag = makeButton("", () => this.#shown && offerDrag(page).take(this.#shown));
    this.drag.id = "drag-result";
    const details = byId("result-details");
    this.drag.addEventListener("click", () => (details.ariaExpanded = "false")); // On a phone, they cover the ring.
    this.repair = makeOfferButton((offer) => take(page, offer));
    Object.assign(this.repair.root, { id: "way-out", className: "button primary" });
    const mainButtons = [this.repair.root, this.next.root, this.again];
    details.before(...mainButtons, this.timeOut, this.drag, this.replay, this.copy);
    details.addEventListener("click", () => (details.ariaExpanded = String(details.ariaExpanded !== "true")));
  }

  change() {
    const { whole, run } = this.page.store;
    const result = whole?.result;
    if (!result) return;
    const shown = run === this.#run ? this.#shown : null;
    if (result.id !== shown?.id || result.at_us !== shown.at_us) this.#begin(result, run);
    else if (result.says !== shown.says) this.#tell(result);
    else if (whole.command !== this.#asked.command && (OUTAGES.includes(shown.kind) || this.#cure?.repair))
      void this.#askForCure(shown);
    this.#drawOffers();
  }

  /** @param {ResultState} result @param {number} run */
  #begin(result, run) {
    [this.#run, this.#cure] = [run, null];
    byId("result-details").ariaExpanded = "false";
    this.drag.hidden = !result.handle;
    setText(this.drag, `Drag the ${result.handle}`);
    for (const link of this.root.querySelectorAll("a")) link.hidden = link.dataset.lesson !== result.lesson;
    this.#tell(result);
  }

  /** Show a result's words, which may change while it stays. @param {ResultState} result */
  #tell(result) {
    this.#shown = result;
    this.root.dataset.kind = result.kind;
    setText(byId("result-title"), result.title);
    setText(byId("result-says"), result.says);
    for (const id of ["result-title", "result-says"]) announceElement(byId(id));
    void this.#askForLink(result);
    if (result.is_broken) void this.#askForCure(result);
    else this.#cure = { says: "" };
  }

  /** Show one main button: the repair, or else the setting that helps, or else what to try next. */
  #drawOffers() {
    const { kind, recipe } = /** @type {ResultState} */ (this.#shown);
    const awaited = this.page.store.repair;
    /** @type {Cure | null} */
    const cure = awaited ? { says: "Time waits for you.", repair: awaited } : this.#cure;
    const label = cure?.label;
    this.root.toggleAttribute("data-held", awaited !== null);
    setText(byId("cure-says"), cure?.says ?? "");
    this.repair.show(cure?.repair ?? null);
    setText(this.again, label ? `Try it again with ${label}` : "");
    this.again.hidden = !label;
    const isAdvised = Boolean(label) && !cure?.is_trade_off;
    this.again.classList.toggle("primary", isAdvised && !cure?.repair);
    const isEnd = cure !== null && !cure.isComing && !cure.repair && !isAdvised && !ONGOING.includes(kind);
    this.next.show(isEnd, recipe);
    this.timeOut.hidden = awaited === null;
    this.replay.hidden = this.copy.hidden = awaited !== null;
  }

  /** @param {ResultState} result */
  async #askForCure(result) {
    const { store, connection } = this.page;
    const { count } = (this.#asked = { command: store.whole?.command ?? null, count: this.#asked.count + 1 });
    /** @param {Cure} cure */
    const show = (cure) => {
      if (result !== this.#shown || count !== this.#asked.count) return;
      this.#cure = cure;
      this.#drawOffers();
    };
    // Time may be about to stop for a repair, which would take these words' place.
    if (result.kind === "waiting" && !this.#cure) await new Promise((go) => setTimeout(go, PATIENCE_MS));
    const busy = { says: "Replaying your commands with other settings…", isComing: true };
    const timer = setTimeout(() => this.#cure ?? show(busy), PATIENCE_MS);
    const cure = await connection.cure?.(result.id);
    clearTimeout(timer);
    if (!cure || "error" in cure)
      show({
        says: cure?.error?.says ?? "The server is too busy to try other settings. Reload to ask again.",
      });
    else show({ ...cure, repair: store.viewUs === null ? cure.repair : undefined });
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
