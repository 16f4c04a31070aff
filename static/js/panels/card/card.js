/** The card beside the diagram: what to try, the step that's next, and then what happened. */
import { byId, setText } from "../../core/dom.js";
import { kept } from "../../core/kept.js";
import { programOf } from "../../core/state.js";
import { isGuided } from "../../core/traffic.js";
import { whenReady } from "../../links/opening.js";
import { editLogs } from "../controls/logs-dialog.js";
import { chooseScenario, Progress } from "../controls/scenarios.js";
import { GivenCard } from "./given-logs.js";
import { NextItem } from "./next-item.js";
import { startRecipe } from "./offers.js";
import { LoadCard } from "./overload.js";
import { PreviewCard } from "./preview.js";
import { OUTAGES, Result } from "./result.js";

const CLOSED = "card-closed";

/** Return what tells a result from others, also after an undo. @param {ResultState | null | undefined} result */
const keyOf = (result) => (result ? `${result.id}@${result.at_us}` : "");

const listItems = () =>
  /** @type {HTMLElement[]} */ ([...document.querySelectorAll("#tries [data-recipe], #own-logs")]);

export class Card {
  #items = listItems();
  /** It makes room when a system has an item of its own. */
  #lastItem = /** @type {HTMLElement} */ (this.#items.findLast(({ hidden }) => !hidden));
  #next = new NextItem(this.#items, (id) => this.#start(id));
  #afterScript = this.#next.makeButton();
  /** The parts that have been needed so far. @type {Record<string, { root: HTMLElement, change(): void }>} */
  #parts = {};
  /** The newest result; null until the run has arrived. @type {string | null} */
  #newest = null;
  #dismissed = "";
  #wasHeld = false;
  /** The run whose preview was last shown. */
  #previewed = 0;
  #isPreviewDismissed = false;
  #system = "";
  #aim = { run: 0, options: "" };
  /** @type {Element | null} */
  #pointed = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const press = (/** @type {string} */ id, /** @type {() => unknown} */ action) =>
      byId(id).addEventListener("click", action);
    byId("script-next").append(this.#afterScript.root);
    const edit = () => editLogs(page);
    for (const item of this.#items)
      item.addEventListener("click", item.id === "own-logs" ? edit : () => this.#start(item.dataset.recipe));
    press("repeat-recipe", () => this.#start(page.store.whole?.recipe?.id));
    for (const id of ["end-recipe", "end-script"]) press(id, () => page.startOver());
    press("dismiss-result", () => this.#dismiss());
    const unlisted = () => this.#items.filter(({ hidden }) => hidden);
    for (const id of ["scenarios", "other-scenarios"]) press(id, () => this.#showMenu(unlisted(), byId(id)));
    press("more-tries", () => this.#showMenu(listItems().slice(2), byId("more-tries")));
    press("close-card", () => this.#setOpen(false, byId("open-card")));
    press("open-card", () => this.#setOpen(true, byId("close-card")));
    this.#setOpen(kept.get(CLOSED) !== "yes");
    const linked = location.hash.slice(1);
    if (this.#items.some(({ dataset }) => dataset.recipe === linked))
      void whenReady(page).then(() => {
        history.replaceState(null, "", location.pathname + location.search); // A reload mustn't start again.
        this.#setOpen(true);
        return startRecipe(page, linked, { replaces: true });
      });
  }

  #dismiss() {
    const { store } = this.page;
    this.#dismissed = keyOf(store.whole?.result);
    this.#isPreviewDismissed = true;
    if (store.repair) this.page.play(); // Nothing would say why time stands still.
    this.change();
  }

  /** @param {boolean} isOpen @param {HTMLElement} [focused] */
  #setOpen(isOpen, focused) {
    [byId("card").hidden, byId("open-card").hidden] = [!isOpen, isOpen];
    if (!isOpen && this.page.store.repair) this.page.play();
    kept.set(CLOSED, isOpen ? "" : "yes");
    focused?.focus();
  }

  /** Set up a recipe. */
  #start(recipe = "") {
    return startRecipe(this.page, recipe);
  }

  /** @param {HTMLElement[]} items @param {HTMLElement} button */
  #showMenu(items, button) {
    chooseScenario(this.page, items, button);
  }

  change() {
    const { whole, newest, script, preview, run } = this.page.store;
    if (whole === null || newest === null) return;
    const key = keyOf(newest.result);
    if (this.#newest !== null && key !== this.#newest) {
      this.#dismissed = "";
      if (newest.result?.is_broken) this.#setOpen(true);
    }
    this.#newest = key;
    // Only the card says why time stands still, so a hold brings it back.
    const isHeld = this.page.store.repair !== null;
    if (isHeld && !this.#wasHeld) {
      this.#dismissed = "";
      this.#setOpen(true);
    }
    this.#wasHeld = isHeld;
    if (preview !== null && run !== this.#previewed) {
      [this.#previewed, this.#isPreviewDismissed] = [run, false];
      this.#setOpen(true);
    }
    const hasPreview = preview !== null && !this.#isPreviewDismissed;
    const hadFocus = byId("card").contains(document.activeElement);
    const recipe = whole.recipe ?? null;
    const isOld = hasPreview && (whole.result?.at_us ?? 0) < preview.from_us;
    // A near miss would only distract from the traffic's next step.
    const demand = whole.traffic?.demand;
    const isAside = isGuided(whole) && !whole.result?.is_broken;
    const hasResult =
      recipe === null && !isOld && !isAside && !["", this.#dismissed].includes(keyOf(whole.result));
    // The traffic's own words explain an outage. Any other broken promise needs the whole card.
    const isDisplaced = hasResult && whole.result?.is_broken && !OUTAGES.includes(whole.result.kind);
    const hasTraffic = (Boolean(demand) || isGuided(whole)) && !isDisplaced;
    const hasLoad = recipe === null && (hasTraffic || Boolean(whole.wait && !hasResult));
    this.#next.observe(whole);
    setText(byId("dismiss-result"), demand ? "Back to the traffic" : "Try something else");
    // A script without expectations only gives commands, so it has nothing left to tell once they're given.
    const isTelling = script?.lines.some(({ text, done }) => !done || text.startsWith("expect ")) ?? false;
    this.#show("result", hasResult, () => new Result(this.page, this.#next));
    // A link's result or recipe says more than its preview. Only a preview compares two runs.
    this.#show(
      "preview",
      hasPreview && (!(hasResult || recipe || demand?.story || whole.wait) || "label" in preview),
      () => new PreviewCard(this.page, () => this.#dismiss()),
    );
    this.#show("load", hasLoad, () => new LoadCard(this.page, this.#next));
    if (hasLoad) {
      // Nothing may push the traffic's next step out of sight.
      const { root } = this.#parts.load;
      const first = this.#parts.preview?.root.hidden === false ? "preview" : "result";
      const next = byId(isGuided(whole) || !hasResult ? first : "tries");
      if (root.nextElementSibling !== next) next.before(root);
    }
    this.#show("given", "given" in whole, () => new GivenCard(this.page));
    this.#show(
      "script",
      isTelling && !hasPreview && !demand?.story,
      () => new Progress(this.page),
      script !== null,
    );
    const hasEnded = !hasResult && !hasLoad && Boolean(script?.lines.every(({ done }) => done));
    this.#afterScript.show(hasEnded);
    const progress = hasEnded ? "ended" : this.page.isPlaying ? "playing" : "paused";
    if (byId("script").dataset.progress !== progress) byId("script").dataset.progress = progress;
    this.#drawRecipe(recipe);
    this.#takeAim(newest.recipe?.aim ?? null);
    const isBusy = recipe !== null || Object.values(this.#parts).some((part) => !part.root.hidden);
    setHidden(byId("tries"), isBusy);
    this.#drawItems(programOf(whole) || whole.run.system);
    // The button that had the focus may have gone with its section.
    if (hadFocus && !document.activeElement?.checkVisibility())
      /** @type {HTMLElement | null} */ (byId("card").querySelector("section:not([hidden]) h2"))?.focus();
  }

  /**
   * Show or hide a part, and create it when it's first needed.
   * @param {string} name
   * @param {boolean} isShown
   * @param {() => { root: HTMLElement, change(): void }} create
   */
  #show(name, isShown, create, isNeeded = isShown) {
    if (isNeeded) this.#parts[name] ??= create();
    const part = this.#parts[name];
    if (!part) return;
    if (!part.root.isConnected) byId("script").before(part.root);
    setHidden(part.root, !isShown);
    if (isNeeded) part.change();
  }

  /** @param {string} system */
  #drawItems(system) {
    if (system === this.#system) return;
    this.#system = system;
    for (const item of this.#items.filter(({ dataset }) => dataset.firstIn)) {
      item.hidden = item.dataset.firstIn !== system;
      (item.hidden ? this.#lastItem : byId("tries-title")).after(item);
    }
    this.#lastItem.hidden = this.#items.some(({ dataset }) => dataset.firstIn === system);
    for (const item of this.#items) {
      for (const line of /** @type {HTMLCollectionOf<HTMLElement>} */ (item.children)) {
        if (line.className === "switches") line.hidden = systemsOf(item).includes(system);
        else setText(line, wordedFor(line, system));
      }
    }
  }

  /** @param {RecipeState | null} recipe */
  #drawRecipe(recipe) {
    setHidden(byId("recipe"), recipe === null);
    document.body.toggleAttribute("data-guided", recipe !== null || this.page.store.repair !== null);
    const button = recipe?.press ? document.querySelector(`[data-verb=${recipe.press}]`) : null;
    if (button !== this.#pointed) {
      this.#pointed?.removeAttribute("data-pointed");
      (this.#pointed = button)?.setAttribute("data-pointed", "");
    }
    if (recipe === null) return;
    // Only a step for which time waits gives an order.
    const isHeld = recipe.holds && !this.page.isPlaying;
    const label = button?.textContent?.trim();
    setText(byId("recipe-title"), recipe.title);
    setText(byId("recipe-says"), recipe.says);
    setText(byId("recipe-press"), label ? `${isHeld ? "Press" : "Next:"} ${label}.` : "");
    setText(
      byId("recipe-count"),
      `Step ${recipe.step} of ${recipe.steps}${isHeld ? " · time waits for you" : ""}`,
    );
    setHidden(byId("recipe-count"), recipe.is_missed);
    setHidden(byId("repeat-recipe"), !recipe.is_missed);
  }

  /** Choose the client and the node of the next press. @param {Record<string, string> | null} aim */
  #takeAim(aim) {
    const [before, { run }] = [this.#aim, this.page.store];
    this.#aim = { run, options: JSON.stringify(aim) };
    if (before.run === run && before.options === this.#aim.options) return;
    // Later writes mustn't go to an old leader. Reading from the same node again shows it catching up.
    const detail =
      aim ?? (before.options.includes('"write"') ? { verb: "write", client: "1", node: "" } : null);
    if (detail) document.dispatchEvent(new CustomEvent("verbs:aim", { detail }));
  }
}

/** @param {HTMLElement | undefined} item */
const systemsOf = (item) => item?.dataset.systems?.split(" ") ?? [];

/** Hide or show an element, but only if that's a change: this runs for every frame. @param {HTMLElement} element @param {boolean} isHidden */
function setHidden(element, isHidden) {
  if (element.hidden !== isHidden) element.hidden = isHidden;
}

/** Return a line of the card as the server has worded it for a system. @param {HTMLElement} line @param {string} system */
function wordedFor({ dataset, textContent }, system) {
  dataset.textbook ??= textContent ?? "";
  return JSON.parse(dataset.bySystem ?? "{}")[system] ?? dataset.textbook;
}
