/** The controls for a real system: its settings, its own view of the cluster, and the evidence. */
import { byId, make } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { skinOf } from "../../core/vocabulary.js";
import { restartWith } from "../controls/restart.js";
import { drawStatusView } from "../../diagram/skin/status-view.js";
import { loadPresets, makeEvidence, toolsOf } from "./menu.js";
import { Parameters } from "./parameters.js";

/** Return the panel once the systems have loaded. @param {Page} page */
export const loadPanel = async (page) => new SystemPanel(page, await loadPresets(page));

class SystemPanel {
  /** @type {Preset | undefined} */
  #preset;
  /** @type {Parameters | null} */
  #parameters = null;
  /** @type {HTMLElement[]} */
  #groups = [];
  #view = make("div.group.status-view");
  #indexChoice;

  /** @param {Page} page @param {Preset[]} presets */
  constructor(page, presets) {
    this.page = page;
    this.presets = presets;
    this.#indexChoice = makeIndexChoice(page);
  }

  change() {
    const { page } = this;
    const { state } = page.store;
    if (state === null) return;
    const skin = skinOf(state);
    const preset = this.presets.find(({ name }) => skin && name === state.run.system);
    if (preset !== this.#preset) this.#build(preset, state);
    if (!skin) return;
    this.#parameters?.change();
    const mode = String(state.settings["search-index"] ?? "off");
    if (this.#indexChoice.select.dataset.mode !== mode)
      this.#indexChoice.select.value = this.#indexChoice.select.dataset.mode = mode;
    drawStatusView(this.#view, skin.view(state));
  }

  /** @param {Preset | undefined} preset @param {ClusterState} state */
  #build(preset, state) {
    for (const group of this.#groups) group.remove();
    byId("main-parameters").replaceChildren();
    this.#preset = preset;
    document.body.toggleAttribute("data-preset", preset !== undefined);
    document.body.dataset.lacks = skinOf(state)?.lacks?.join(" ") ?? "";
    if (preset === undefined) return;
    this.#parameters = new Parameters(this.page, preset);
    this.#groups = [this.#parameters.element, this.#view, makeSources(preset)];
    byId("background-load").before(this.#parameters.element, this.#view);
    (document.getElementById("advanced") ?? byId("settings")).append(this.#groups[2]);
    if (!skinOf(state)?.feedsIndex) return;
    this.#groups.push(this.#indexChoice.group);
    this.#view.before(this.#indexChoice.group);
  }
}

/** Return the control that starts a new cluster with or without a search index. @param {Page} page */
function makeIndexChoice(page) {
  const modes = { off: "none", "dual-writes": "dual writes", log: "reads the log" };
  const options = Object.entries(modes).map(([value, words]) => make("option", { value }, words));
  const select = make("select", { id: "search-index" }, ...options);
  select.addEventListener("change", () => restartWith(page, { "search-index": select.value }));
  const group = make(
    "div.group.parameters",
    { "data-commands": "set search-index" },
    make(
      "div.parameter",
      make("label", { htmlFor: select.id }, "Search index"),
      make("div", select),
      make("small", "A copy that can’t lead. Changing this starts a new cluster."),
    ),
  );
  return { group, select };
}

/** Return what the last comparison with real servers found. @param {Preset} preset */
function evidenceOf(preset) {
  if (!preset.compared) return "This preset hasn’t been compared with a real server.";
  const { date, cases, defaults, second_tries: retried, not_driven: left, tools } = preset.compared;
  const day = new Date(date).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  const sentences = [
    `On ${day}, ${cases} scenarios had the same outcome here and on real servers.`,
    ...toolsOf(preset).map(({ name }) =>
      tools?.[name]
        ? `${tools[name].cases} of them ran with ${capital(name)} ${tools[name].version}.`
        : `${capital(name)} wasn’t part of that comparison.`,
    ),
    retried?.length && `${retried.length} needed a second try.`,
    left && `${left} more can’t be played on real servers.`,
    defaults && `${defaults} defaults were read from the real programs.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** @param {Preset} preset */
function makeSources(preset) {
  const { title, compared, not_modelled: missing, sources } = preset;
  const list = (/** @type {string[]} */ items) => make("ul", ...items.map((item) => make("li", item)));
  return make(
    "div.group.sources",
    makeEvidence(
      preset,
      compared ? `Checked against ${title} ${compared.version}` : `Follows ${title}’s documentation`,
    ),
    make(
      "details",
      make("summary", "What isn’t modelled, and sources"),
      make("p", evidenceOf(preset)),
      make("h3", "Not modelled"),
      list(missing),
      make("h3", "Sources"),
      list(sources),
    ),
  );
}
