/**
 * The dock that *Inspect* opens: views of the run in tabs, beside the tools for moving through time. One view is
 * open at a time. Only that one is drawn, at most once a frame.
 */
import { byId, isShortcut, make } from "../core/dom.js";
import { programOf } from "../core/state.js";
import { skinOf } from "../core/vocabulary.js";
import { explanation } from "../panels/explanations/why.js";
import { ChartsTab } from "./charts.js";
import { EventsTab } from "./events.js";
import { PromisesTab } from "./evidence.js";
import { Feed } from "./feed.js";
import { LedgerTab } from "./ledger.js";
import { LogsTab } from "./logs.js";
import { OperationsTab } from "./operations.js";
import { DockSize } from "./size.js";

/**
 * @typedef {object} DockTab
 * @property {HTMLElement} element
 * @property {HTMLElement} [says] describes the selection
 * @property {(moment: { timeUs: number, atMs: number }) => unknown} frame
 * @property {(subject?: string) => void} [enter]
 * @property {() => void} [leave]
 */

/** The tabs that are drawn from single events. */
const FED = ["narration", "operations", "logs", "charts", "events"];
const NOT_FOR_PROGRAMS = ["logs"];
/** How many tabs come before *More*. */
const FIRST_COUNT = 3;

export class Dock {
  /** The tab that's open, or was last. */
  #name = "narration";
  /** The view that's drawn: that tab, or an explanation in its place. @type {DockTab | null} */
  #shown = null;
  /** The place to return to after an explanation. @type {{ wasOpen: boolean, origin: Element | null } | null} */
  #before = null;
  #isAsked = false;
  /** True from a press on *More* until the dock closes. */
  #showsAllTabs = false;
  /** The run that was drawn last. */
  #run = -1;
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
    this.size = new DockSize(this.host);
    this.body = make("div.dock-body");
    this.host.append(this.size.handle, this.body);
    byId("dock-tabs").addEventListener("keydown", (event) => this.#keyInTabs(event));
    this.more = document.getElementById("more-tabs");
    this.more?.addEventListener("click", () => {
      this.#showsAllTabs = true;
      this.#markTabs(this.#before === null ? this.#name : null);
      this.tabs[FIRST_COUNT].focus();
    });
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
    if (this.#isOpen && (name === undefined || (name === this.#name && this.#before === null))) this.close();
    else this.open(name ?? this.#name);
  }

  /** @param {string} name @param {string} [subject] what the tab should show */
  open(name, subject) {
    if (this.tabs.length === 0) return this.#show(null, true);
    this.#name = this.#offered.some((tab) => tab.dataset.tab === name) ? name : "narration";
    const tab = this.#made.get(this.#name) ?? this.#make(this.#name);
    this.#made.set(this.#name, tab);
    this.#before = null;
    this.#show(tab, true);
    this.remember(this.#name);
    tab.enter?.(subject);
    // In a narrow bar, the chip that opened the tab has made way.
    if (document.activeElement?.checkVisibility() === false) byId(`tab-${this.#name}`).focus();
  }

  close() {
    const hadFocus = [this.host, this.instruments].some((part) => part.contains(document.activeElement));
    this.#before = null;
    this.#showsAllTabs = false;
    this.#show(null, false);
    this.remember(null);
    // Without the selected row in view, nothing would explain why the rest is dimmed.
    if (this.page.highlighted) this.page.highlight(null);
    if (hadFocus) byId("inspect").focus({ preventScroll: true });
  }

  /** Explain an event or a write, in place of the open tab. @param {number | null} sequence @param {number} [operation] */
  async explain(sequence, operation) {
    const before = this.#before ?? { wasOpen: this.#isOpen, origin: document.activeElement };
    const view = await explanation(this.page, () => this.#goBack(), sequence, operation);
    if (view === null) return;
    this.#before = before;
    this.#show(view, true);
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

  /** @param {DockTab | null} view @param {boolean} isOpen */
  #show(view, isOpen) {
    if (view !== this.#shown) {
      this.#shown?.leave?.();
      this.#shown = view;
      this.body.replaceChildren(view?.element ?? "");
    }
    this.host.hidden = view === null;
    const { stage } = this.page; // A comparison has none of its own.
    stage?.set({ hasNumbers: view !== null && !stage.look.isPlain });
    this.instruments.hidden = !isOpen;
    // Somebody who only asked *Why?* has no use for the other views.
    byId("dock-tabs").hidden = this.tabs.length === 0 || this.#before?.wasOpen === false;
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
    if (page.store.run !== this.#run) {
      this.#run = page.store.run;
      // Descriptions of a selection don't apply to another run or branch.
      for (const { says } of this.#made.values()) says?.replaceChildren();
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
    switch (name) {
      case "operations":
        return new OperationsTab(page, feed, redraw);
      case "logs":
        return new LogsTab(page, redraw);
      case "charts":
        return new ChartsTab(page, feed, redraw);
      case "promises":
        return new PromisesTab(page, redraw);
      case "ledger":
        return new LedgerTab(page, redraw);
      default:
        return new EventsTab(page, feed, redraw, name === "narration");
    }
  }

  // --- tabs ------------------------------------------------------------------------------------------

  /** @param {string | null} shown */
  #markTabs(shown) {
    byId("verdicts").ariaExpanded = String(shown === "promises");
    this.host.setAttribute("aria-labelledby", shown === null ? "inspect" : `tab-${shown}`);
    if (this.more) this.more.hidden = this.#showsAllTabs;
    for (const [place, tab] of this.tabs.entries()) {
      const isListed = this.#showsAllTabs || place < FIRST_COUNT || tab.dataset.tab === this.#name;
      tab.hidden = !isListed || !this.#offered.includes(tab);
      tab.ariaSelected = String(tab.dataset.tab === shown);
      tab.tabIndex = tab.dataset.tab === this.#name ? 0 : -1;
      // The tab list may be too narrow for all its tabs.
      if (tab.dataset.tab === shown) tab.scrollIntoView({ block: "nearest", inline: "nearest" });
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
