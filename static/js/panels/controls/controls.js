/**
 * The controls of a cluster: the setup row, the verbs, and the drawer behind *More settings*. Every action is a
 * command, and everything shown is read back from the run.
 */
import { byId, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { whenReady } from "../../links/opening.js";
import { chooseSystem } from "../system/menu.js";
import { loadPanel } from "../system/panel.js";
import { Details } from "./details.js";
import { offer } from "./fields.js";
import { drawKeepWriting } from "./keep-writing.js";
import { NodeCount } from "./node-count.js";
import { Operations } from "./operations.js";
import { ProgramPanel } from "./program.js";
import { Settings } from "./settings.js";
import { drawShardCount } from "./shard-count.js";
import { Verbs } from "./verbs.js";

/** Outside lessons, the settings and Inspect take turns in one column. */
const SHARES_COLUMN = ["play", "real"].includes(document.body.dataset.page ?? "");

export class Controls {
  /** The parts of the state that the controls show, as last drawn. @type {unknown[]} */
  #drawn = [];
  /** How many controls wait for an answer. */
  #unanswered = 0;
  /** The drawer's controls, once it has been opened. @type {Settings | undefined} */
  #settings;
  /** A real system's controls; null while its description loads. @type {{ change(): void } | null | undefined} */
  #system;
  /** @type {ProgramPanel | undefined} */
  #program;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.operations = new Operations(page);
    this.verbs = new Verbs(page);
    this.details = document.getElementById("all-marks") && new Details(page);
    this.nodeCount = new NodeCount(page);
    byId("setup").addEventListener("change", ({ target }) => {
      if (target instanceof HTMLInputElement && target.closest("[data-setting]"))
        void this.#set(`set ${target.name} ${target.value}`);
    });
    this.#offerDrawer();
    if (location.hash === "#replication") pointAtReplication();
    if (location.hash === "#given-logs")
      void whenReady(page).then(() => {
        history.replaceState(null, "", location.pathname + location.search); // A reload mustn't ask again.
        byId("own-logs").click();
      });
    document.getElementById("system")?.addEventListener("click", () => chooseSystem(page, byId("system")));
  }

  #offerDrawer() {
    const [button, drawer] = [byId("more-settings"), byId("settings")];
    button.addEventListener("click", () => this.showSettings(Boolean(drawer.hidden)));
    for (const element of [button, drawer])
      element.addEventListener("keydown", ({ key, target }) => {
        const isTyping = target instanceof HTMLInputElement && target.type !== "radio";
        if (key !== "Escape" || isTyping) return;
        this.showSettings(false);
        button.focus();
      });
    if (SHARES_COLUMN)
      document.addEventListener("column:inspect", () => drawer.hidden || this.showSettings(false));
    const reveal = () => {
      if (location.hash !== "#switches") return;
      this.showSettings(true);
      for (const id of ["advanced", "switches"]) document.getElementById(id)?.toggleAttribute("open", true);
      byId("switches").scrollIntoView({ block: "start" });
      byId("switches").querySelector("summary")?.focus({ preventScroll: true });
    };
    addEventListener("hashchange", reveal);
    document.getElementById("modified")?.addEventListener("click", (event) => {
      event.preventDefault();
      history.replaceState(null, "", "#switches");
      reveal();
    });
    reveal();
  }

  /** Open or close the drawer. @param {boolean} isOpen */
  showSettings(isOpen) {
    if (isOpen && SHARES_COLUMN) document.dispatchEvent(new CustomEvent("column:settings"));
    if (isOpen) this.#settings ??= new Settings(this.page, (...texts) => this.#set(...texts));
    byId("settings").hidden = !isOpen;
    byId("more-settings").ariaExpanded = String(isOpen);
    byId("main").classList.toggle("with-settings", isOpen);
    this.redraw();
  }

  /**
   * Send commands for a control. It keeps the visitor's choice until they're answered, and then shows the
   * actual value: the answer arrives after the change.
   * @param {string[]} texts
   */
  async #set(...texts) {
    this.#unanswered++;
    await this.page.send(...texts);
    this.#unanswered--;
    this.redraw();
  }

  /** Redraw everything after the available commands have changed. */
  redraw() {
    this.#drawn = [];
    this.change();
  }

  change() {
    const { page } = this;
    const { state, run, showsAll } = page.store;
    if (state === null || this.#unanswered > 0) return;
    if (state.run.words && this.#system === undefined) void this.#loadSystem();
    if (programOf(state)) this.#program ??= new ProgramPanel(page);
    this.#system?.change();
    const { settings, nodes, clients, links, groups, leaders, operations, verdicts } = state;
    const shown = [settings, nodes, clients, links, groups, leaders, operations, verdicts, state.regions];
    const parts = [...shown, run, showsAll, page.selected];
    if (parts.every((part, place) => part === this.#drawn[place])) return;
    this.#drawn = parts;
    drawChoices(page, state);
    drawReads(state);
    drawShardCount(page, page.store.whole ?? state);
    drawKeepWriting(page, page.store.whole ?? state);
    this.#program?.draw(state);
    this.operations.draw();
    this.verbs.draw(state);
    this.nodeCount.draw();
    this.details?.draw();
    if (!byId("settings").hidden) this.#settings?.draw(state);
  }

  async #loadSystem() {
    this.#system = null;
    this.#system = await loadPanel(this.page);
    this.redraw();
  }
}

/** Show the replication and the failover that are in force. @param {Page} page @param {ClusterState} state */
function drawChoices(page, { settings }) {
  for (const name of ["replication", "failover"]) {
    const group = byId(`${name}-choice`);
    const radios = [...group.querySelectorAll("input")];
    for (const radio of radios) {
      radio.checked = radio.value === settings[name];
      offer(page, radio, `set ${name} ${radio.value}`);
    }
    group.hidden = radios.every((radio) => radio.hasAttribute("data-kept"));
  }
}

/** Show where reads go. The drawer has further routes, and then neither choice is marked. @param {ClusterState} state */
function drawReads(state) {
  const group = document.getElementById("reads-choice");
  if (group === null) return;
  group.hidden = programOf(state) !== "";
  for (const radio of group.querySelectorAll("input")) radio.checked = radio.value === state.settings.reads;
  setText(byId("reads-leader"), capital(wordsOf(state).leader));
  setText(byId("reads-all"), `All ${wordsOf(state).nodes}`);
}

/** Mark the switch that the home page has spoken of, until it's first used. */
function pointAtReplication() {
  const choice = /** @type {HTMLElement} */ (document.querySelector("[data-setting=replication]"));
  choice.toggleAttribute("data-pointed", true);
  choice.addEventListener("change", () => choice.removeAttribute("data-pointed"), { once: true });
  history.replaceState(null, "", location.pathname + location.search);
}
