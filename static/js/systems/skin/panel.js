// @ts-check
/** The controls for a real system: its settings, its own view of the cluster, and the evidence. */
import { byId, make } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { skinOf } from "../../core/store.js";
import { drawStatusView } from "../status-view.js";
import { loadPresets, makeEvidence, toolsOf } from "./menu.js";
import { Parameters } from "./parameters.js";
import "./skin.js";

/** Return the panel once the systems have loaded. @param {Page} page */
export const loadPanel = async (page) => new SystemPanel(page, await loadPresets(page));

export class SystemPanel {
  /** @type {Preset | undefined} */
  #preset;
  /** @type {Parameters | null} */
  #parameters = null;
  /** @type {HTMLElement[]} */
  #groups = [];
  #view = make("div", { className: "group status-view" });

  /** @param {Page} page @param {Preset[]} presets */
  constructor(page, presets) {
    this.page = page;
    this.presets = presets;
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
    byId("cluster-hints").before(this.#parameters.element, this.#view);
    byId("settings").append(this.#groups[2]);
  }
}

/** @param {Preset} preset */
function makeSources(preset) {
  const { title, compared, not_modelled: missing, sources } = preset;
  const list = (/** @type {string[]} */ items) =>
    make("ul", {}, ...items.map((item) => make("li", {}, item)));
  const date = new Date(compared?.date ?? 0).toLocaleDateString("en-GB", {
    dateStyle: "long",
    timeZone: "UTC",
  });
  return make(
    "div",
    { className: "group sources" },
    makeEvidence(
      preset,
      compared ? `Checked against ${title} ${compared.version}` : `Follows ${title}’s documentation`,
    ),
    make(
      "details",
      {},
      make("summary", {}, "What isn’t modelled, and sources"),
      make(
        "p",
        {},
        compared
          ? `On ${date}, ${compared.cases} scenarios had the same outcome here and on real servers.`
          : "This preset hasn’t been compared with a real server.",
        ...toolsOf(preset).map(({ name }) => ` ${capital(name)} follows its documentation.`),
      ),
      make("h3", {}, "Not modelled"),
      list(missing),
      make("h3", {}, "Sources"),
      list(sources),
    ),
  );
}
