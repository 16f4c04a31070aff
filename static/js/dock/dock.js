/**
 * The dock that *Inspect* opens: views of the run in four tabs. One view is
 * open at a time. Only that one is drawn, at most once a frame.
 */
import { byId, isShortcut, make } from "../core/dom.js";
import { programOf } from "../core/state.js";
import { skinOf } from "../core/vocabulary.js";
import { lightSubject } from "../diagram/emphasis/spotlight.js";
import { explanation } from "../panels/explanations/why.js";
import { ChartsTab } from "./charts.js";
import { Feed } from "./feed.js";
import { Ledger } from "./ledger.js";
import { LogsTab } from "./logs.js";
import { NarrationTab } from "./narration.js";
import { RequestsTab } from "./requests.js";
import { DockSize } from "./size.js";

/**
 * @typedef {object} DockTab
 * @property {HTMLElement} element
 * @property {(moment: { timeUs: number, atMs: number }) => unknown} frame
 * @property {(subject?: string) => void} [enter]
 * @property {() => void} [leave]
 */

/** The tabs that are drawn from single events. */
const FED = ["narration", "charts"];
const NOT_FOR_PROGRAMS = ["logs"];
/** The tab and subject of each name that isn't a tab. Earlier releases stored these. @type {Record<string, string[] | undefined>} */
const HOMES = {
  promises: ["requests", "promises"],
  ledger: ["requests"],
  operations: ["requests"],
  events: ["narration", "all"],
  load: ["charts"],
};

export class Dock {
  /** The tab that's open, or was last. */
  #name = "narration";
  /** The view that's drawn: that tab, or an explanation in its place. @type {DockTab | null} */
  #shown = null;
  /** The place to return to after an explanation. @type {{ wasOpen: boolean, origin: Element | null } | null} */
  #before = null;
  #isAsked = false;
  /** The name that the open tab was asked for by. */
  #askedAs = "";
  /** The system or program that the tabs were made for. @type {string | undefined} */
  #system;
  /** @type {Map<string, DockTab>} */
  #made = new Map();

  /** @param {Page} page @param {(tab: string | null) => void} remember is told the open tab, or null */
  constructor(page, remember) {
    this.page = page;
    this.remember = remember;
    this.instruments = byId("instruments");
    this.host = byId("dock");
    this.tabs = /** @type {HTMLElement[]} */ ([...byId("dock-tabs").querySelectorAll("[data-tab]")]);
    this.#system = this.#currentSystem;
    this.feed = new Feed(page);
    this.ledger = new Ledger(page, () => this.change());
    this.size = new DockSize(this.host);
    this.body = make("div.dock-body");
    this.host.append(this.size.handle, this.body);
    byId("dock-tabs").addEventListener("keydown", (event) => this.#keyInTabs(event));
    byId("close-inspect").addEventListener("click", () => this.close());
    document.addEventListener("column:settings", () => this.#isOpen && this.close());
    document.addEventListener("keydown", (event) => this.#keyAnywhere(event));
    new ResizeObserver(() => this.change()).observe(this.body);
  }

  get #currentSystem() {
    const { newest } = this.page.store;
    return programOf(newest) || (skinOf(newest) && newest?.run?.system);
  }

  /** The tabs that have something to show for this run. */
  get #offered() {
    const lacking = programOf(this.page.store.newest) ? NOT_FOR_PROGRAMS : [];
    return this.tabs.filter(({ dataset }) => !lacking.includes(dataset.tab ?? ""));
  }

  get #isOpen() {
    return !this.instruments.hidden;
  }

  /** Open a tab, or close the dock if that tab is open. Without a name, open or close the dock. @param {string} [name] */
  toggle(name) {
    if (this.#isOpen && (name === undefined || (name === this.#askedAs && this.#before === null)))
      this.close();
    else this.open(name ?? this.#name);
  }

  /** @param {string} wanted */
  open(wanted) {
    const [name, subject] = HOMES[wanted] ?? [wanted];
    this.#askedAs = wanted;
    this.#name = this.#offered.some((tab) => tab.dataset.tab === name) ? name : "narration";
    const tab = this.#made.get(this.#name) ?? this.#make(this.#name);
    this.#made.set(this.#name, tab);
    this.#before = null;
    this.#show(tab);
    this.remember(this.#name);
    tab.enter?.(subject);
  }

  close() {
    const hadFocus = [this.host, this.instruments].some((part) => part.contains(document.activeElement));
    this.#before = null;
    this.#show(null);
    this.remember(null);
    // Without the selected row in view, nothing would explain why the rest is dimmed.
    this.page.highlight(null);
    if (hadFocus) byId("inspect").focus({ preventScroll: true });
  }

  /** Explain an event or a write, in place of the open tab. @param {number | null} sequence @param {number} [operation] */
  async explain(sequence, operation) {
    const before = this.#before ?? { wasOpen: this.#isOpen, origin: document.activeElement };
    const view = await explanation(this.page, () => this.#goBack(), sequence, operation);
    if (view === null) return;
    this.#before = before;
    this.#show(view);
    view.enter?.();
  }

  /** Leave an explanation for what was shown before it, or else close the dock. */
  #goBack() {
    const { wasOpen = false, origin = null } = this.#before ?? {};
    const hadFocus = this.host.contains(document.activeElement);
    if (wasOpen) this.open(this.#name);
    else this.close();
    if (!hadFocus || !(origin instanceof HTMLElement)) return;
    const tab = this.tabs.find((each) => each.ariaSelected === "true");
    (origin.checkVisibility() ? origin : tab)?.focus({ preventScroll: true });
  }

  /** @param {DockTab | null} view */
  #show(view) {
    const isOpen = view !== null;
    if (isOpen) document.dispatchEvent(new CustomEvent("column:inspect"));
    if (view !== this.#shown) {
      this.#shown?.leave?.();
      lightSubject(this.page.store, this.page.highlighted);
      this.#shown = view;
      this.body.replaceChildren(view?.element ?? "");
    }
    this.host.hidden = view === null;
    const { stage } = this.page;
    stage.set({ hasNumbers: view !== null && !stage.look.isPlain });
    this.instruments.hidden = !isOpen;
    // Somebody who only asked *Why?* has no use for the other views.
    byId("dock-tabs").hidden = this.#before?.wasOpen === false;
    byId("inspect").ariaExpanded = String(isOpen);
    this.size.fit();
    this.#markTabs(view === null || this.#before !== null ? null : this.#name);
    this.change();
  }

  /** Redraw after the run, the moment shown or the highlight has changed. */
  change() {
    if (this.host.hidden || this.#isAsked) return;
    this.#isAsked = true;
    requestAnimationFrame((atMs) => this.#frame(atMs));
  }

  /** @param {number} atMs */
  #frame(atMs) {
    this.#isAsked = false;
    const { page } = this;
    if (this.#shown === null || page.store.newest === null) return;
    if (this.#currentSystem !== this.#system) {
      this.#system = this.#currentSystem;
      this.#made.clear();
      if (this.#before === null) return this.open(this.#name);
    }
    const isUpToDate =
      !FED.includes(this.#name) || document.body.dataset.charts?.startsWith("load") || this.feed.update();
    const timeUs = page.store.viewUs === null ? page.clock.read(atMs) : page.store.shownUs;
    this.#shown.frame({ timeUs, atMs });
    if (page.isPlaying || !isUpToDate) this.change();
  }

  /** @param {string} name @returns {DockTab} */
  #make(name) {
    const { page, feed } = this;
    const redraw = () => this.change();
    if (name === "requests") return new RequestsTab(page, this.ledger, redraw);
    if (name === "logs") return new LogsTab(page, this.ledger);
    if (name === "charts") return new ChartsTab(page, feed, redraw);
    return new NarrationTab(page, feed, redraw);
  }

  // --- tabs ------------------------------------------------------------------------------------------

  /** @param {string | null} shown */
  #markTabs(shown) {
    byId("verdicts").ariaExpanded = String(shown === "requests");
    this.host.setAttribute("aria-labelledby", shown === null ? "inspect" : `tab-${shown}`);
    for (const tab of this.tabs) {
      tab.hidden = !this.#offered.includes(tab);
      tab.ariaSelected = String(tab.dataset.tab === shown);
      tab.tabIndex = tab.dataset.tab === this.#name ? 0 : -1;
    }
  }

  /** @param {KeyboardEvent} event */
  #keyInTabs(event) {
    const tabs = /** @type {HTMLElement[]} */ ([...byId("dock-tabs").querySelectorAll(":not([hidden])")]);
    const position = tabs.findIndex((tab) => tab === event.target);
    const next = { ArrowRight: position + 1, ArrowLeft: position - 1, Home: 0, End: tabs.length - 1 }[
      event.key
    ];
    if (position < 0 || next === undefined || isShortcut(event)) return;
    event.preventDefault();
    event.stopPropagation();
    const tab = tabs[(next + tabs.length) % tabs.length];
    tab.focus();
    if (tab.dataset.tab) this.open(tab.dataset.tab);
  }

  /** @param {KeyboardEvent} event */
  #keyAnywhere(event) {
    if (event.key !== "Escape" || !this.#isOpen) return;
    if (
      document.querySelector("dialog[open], [popover]:popover-open") ||
      (event.target instanceof HTMLInputElement && event.target.value !== "")
    )
      return;
    this.#goBack();
  }
}
