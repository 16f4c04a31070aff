/** The list in *More settings*: what differs from this system's defaults, or else what a search has found. */
import { request } from "../../core/connection.js";
import { byId, make, makeButton, setText } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { CALM } from "../../core/store.js";
import { loadPresets, toolsInUse } from "../system/menu.js";
import { field, fill, list } from "./fields.js";
import { firstRunOf, restartWith } from "./restart.js";
import { isFromRecipe, recipeOf, setCommand, settingsOf } from "./setting-values.js";

/** @import { SettingNow } from "./setting-values.js" */

/** Packet loss belongs to the links, but people know it as a setting. */
const LOSS = {
  name: "loss",
  node: "",
  usual: "0%",
  says: "The share of messages that the worst link drops.",
  choices: [],
  isFixed: false,
};

export class SettingList {
  #search = field("find-setting");
  /** @type {Preset[]} */
  #presets = [];
  /** @type {SettingRow[]} */
  #table = [];
  /** @type {Record<string, RecipeRow>} */
  #recipes = {};
  #drawn = "";
  /** The settings that the person has changed. @type {SettingNow[]} */
  #own = [];
  #loading;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.#search.addEventListener("input", () => {
      byId("advanced").toggleAttribute("open", this.#search.value.trim() !== "");
      this.draw();
    });
    byId("settings").addEventListener("change", ({ target }) => target === list("scope") && this.draw());
    this.#loading = this.#load().catch(() =>
      setText(byId("setting-count"), "Couldn’t load the defaults. Reload the page to try again."),
    );
  }

  async #load() {
    const [presets, response] = await Promise.all([loadPresets(this.page), request("language.json")]);
    const { settings, recipes } = await response.json();
    [this.#presets, this.#table, this.#recipes] = [presets, settings, recipes];
    this.draw();
  }

  draw() {
    const state = this.page.store.whole;
    const preset = this.#presets.find(({ name }) => name === state?.run.system);
    if (!state || !preset) return;
    const words = this.#search.value
      .toLowerCase()
      .split(/[\s_.-]+/)
      .filter(Boolean);
    const loss = Math.max(0, ...Object.values(state.links).map((link) => link.loss_percent));
    const ownSettings = Object.values(state.nodes).map(({ settings }) => settings);
    const restore = state.traffic?.restore ?? [];
    const recipe = recipeOf(state, this.page.store.start.scenario, this.#recipes);
    const scope = list("scope")?.value in state.nodes ? list("scope").value : "";
    const drawn = JSON.stringify([
      words,
      scope,
      preset.name,
      state.settings,
      ownSettings,
      loss,
      restore,
      recipe,
    ]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    const isSearch = words.length > 0;
    const matches = (/** @type {string} */ text) => words.every((word) => text.toLowerCase().includes(word));
    const all = (node = "") => [
      ...settingsOf(state, preset, this.#table, node),
      { ...LOSS, value: `${loss}%` },
    ];
    const changes = all().filter(({ value, usual }) => value !== usual);
    // A recipe or heavy traffic brings a dozen settings with it, which would bury a person's own.
    const isBrought = (/** @type {SettingNow} */ each) =>
      recipe
        ? isFromRecipe(each, recipe, state)
        : !each.node && restore.some((line) => line.startsWith(`set ${each.name} `));
    this.#own = changes.filter((each) => !isBrought(each));
    const brought = isSearch ? [] : changes.filter(isBrought);
    const found = all(scope)
      .filter(({ name, says }) => matches(`${name} ${says}`))
      .sort((a, b) => Number(matches(b.name)) - Number(matches(a.name)));
    const own = isSearch ? found : this.#own;
    const focused = byId("setting-list").querySelector("li :focus");
    byId("own-settings").replaceChildren(...own.map((each) => this.#makeRow(each, isSearch, scope)));
    byId("traffic-settings").replaceChildren(...brought.map((each) => this.#makeRow(each, false)));
    if (focused) (document.getElementById(focused.id) ?? byId("setting-count")).focus();
    const reason = recipe ? `by “${recipe.title}”` : "for the traffic";
    setText(byId("traffic-count"), `${counted(brought.length, "setting")} changed ${reason}`);
    byId("for-traffic").hidden = brought.length === 0;
    const count = own.length === 0 ? "No settings" : counted(own.length, "setting");
    const changed = brought.length > 0 ? "changed by hand" : "changed from the defaults";
    setText(byId("setting-count"), `${count} ${isSearch ? "found" : changed}`);
    for (const group of byId("settings").querySelectorAll(".group:not(#setting-list), #plain-controls > *"))
      group.classList.toggle("unmatched", !matches(group.textContent ?? ""));
  }

  /**
   * Start a new cluster with other values for some settings. It keeps the person's own choices, but not those of a
   * scenario or a link.
   * @param {Record<string, SettingValue>} changes
   */
  async restart(changes) {
    await this.#loading; // Only the defaults tell which settings are the person's own.
    this.draw();
    const { newest, whole, start } = this.page.store;
    const own =
      start.scenario === CALM ? this.#own.filter(({ name, node }) => !node && name !== LOSS.name) : [];
    const isGeneral = (/** @type {string} */ name) => !(name in (whole?.run.configuration?.all.values ?? {}));
    const kept = own.map(({ name, value }) => [name, isGeneral(name) ? whole?.settings[name] : value]);
    const { scenario, settings } = firstRunOf(newest);
    const tools = await toolsInUse(this.page);
    return this.page.restart({
      scenario,
      settings: { ...settings, ...tools, ...Object.fromEntries(kept), ...changes },
    });
  }

  /** @param {SettingNow} setting @param {boolean} isExplained @param {string} [scope] the node that's being configured */
  #makeRow(setting, isExplained, scope = "") {
    const { name, node, value, usual, says, choices, isFixed } = setting;
    const title = `${name}${node ? ` on ${node}` : scope && " (whole cluster)"}`;
    const input =
      choices.length > 0 ? make("select") : make("input", { value, spellcheck: false, maxLength: 200 });
    if (input instanceof HTMLSelectElement)
      fill(
        input,
        choices.map((each) => [each, each || "empty"]),
        value,
      );
    input.id = `setting-${name}-${node}`;
    input.addEventListener("change", async () => {
      if (!(await this.#set(setting, input.value.trim()))) input.value = value;
    });
    const words = `Back to ${usual || "empty"}`;
    const back = makeButton(words, () => this.#set(setting, usual), {
      className: "as-link",
      hidden: value === usual,
      ariaLabel: `${words}: ${title}`,
    });
    const hint = [isExplained && says, isFixed && "Changing it starts a new cluster."]
      .filter(Boolean)
      .join(" ");
    return make(
      "li",
      make("label", { htmlFor: input.id, title: says }, title),
      input,
      back,
      make("p.hint", hint),
    );
  }

  /** @param {SettingNow} setting @param {string} value */
  #set(setting, value) {
    const { name, usual, isFixed } = setting;
    if (name === LOSS.name) return this.page.send(`loss all ${value}`);
    if (!isFixed) return this.page.send(setCommand(setting, value));
    const typed = /^\d+$/.test(value) ? Number(value) : value;
    if (this.page.store.start.scenario === CALM && !programOf(this.page.store.whole))
      return this.restart({ [name]: typed });
    const isDropped = value === usual && name in this.page.store.start.settings;
    return restartWith(this.page, { [name]: isDropped ? undefined : typed });
  }
}
