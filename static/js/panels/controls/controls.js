/**
 * The controls of a cluster: the setup row, the verbs, and the drawer behind *More settings*. Every action is a
 * command, and everything shown is read back from the run.
 */
import { byId } from "../../core/dom.js";
import { programOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { Details } from "./details.js";
import { offer } from "./fields.js";
import { NodeCount } from "./node-count.js";
import { Operations } from "./operations.js";
import { Verbs } from "./verbs.js";

export class Controls {
  /** The parts of the state that the controls show, as last drawn. @type {unknown[]} */
  #drawn = [];
  /** How many controls wait for an answer. */
  #unanswered = 0;
  /** The drawer's controls; null while they load. @type {import("./settings.js").Settings | null | undefined} */
  #settings;
  /** A real system's controls; null while they load. @type {{ change(): void } | null | undefined} */
  #system;
  /** A program's controls; null while they load. @type {import("./program.js").ProgramPanel | null | undefined} */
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
      page.need(import("../../links/opening.js"), async ({ whenReady }) => {
        await whenReady(page);
        history.replaceState(null, "", location.pathname + location.search); // A reload mustn't ask again.
        byId("own-logs").click();
      });
    document
      .getElementById("system")
      ?.addEventListener("click", () =>
        page.need(import("../system/menu.js"), ({ chooseSystem }) => chooseSystem(page, byId("system"))),
      );
  }

  #offerDrawer() {
    const [button, drawer] = [byId("more-settings"), byId("settings")];
    button.addEventListener("click", () => void this.showSettings(Boolean(drawer.hidden)));
    for (const element of [button, drawer])
      element.addEventListener("keydown", ({ key, target }) => {
        const isTyping = target instanceof HTMLInputElement && target.type !== "radio";
        if (key !== "Escape" || isTyping) return;
        void this.showSettings(false);
        button.focus();
      });
    const reveal = async () => {
      if (location.hash !== "#switches") return;
      await this.showSettings(true);
      byId("switches").toggleAttribute("open", true);
      byId("switches").scrollIntoView({ block: "start" });
      byId("switches").querySelector("summary")?.focus({ preventScroll: true });
    };
    addEventListener("hashchange", reveal);
    document.getElementById("modified")?.addEventListener("click", (event) => {
      event.preventDefault();
      history.replaceState(null, "", "#switches");
      void reveal();
    });
    void reveal();
  }

  /** Open or close the drawer. It opens only once its controls work. @param {boolean} isOpen */
  async showSettings(isOpen) {
    if (isOpen && this.#settings === undefined) {
      this.#settings = null;
      const module = await import("./settings.js").catch(() => undefined);
      this.#settings = module && new module.Settings(this.page, (...texts) => void this.#set(...texts));
      if (!module) return this.page.say("Couldn’t load the settings. Try reloading the page.", "bad");
    }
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
    if (programOf(state) && this.#program === undefined) this.#loadProgram();
    this.#system?.change();
    const { settings, nodes, clients, links, groups, leaders, operations, verdicts } = state;
    const shown = [settings, nodes, clients, links, groups, leaders, operations, verdicts, state.regions];
    // The repairs of a search index come with the skins, which may load after the run has been paused.
    const parts = [...shown, run, showsAll, page.selected, dialectOf(state).actorRepairs];
    if (parts.every((part, place) => part === this.#drawn[place])) return;
    this.#drawn = parts;
    drawChoices(page, state);
    this.#program?.draw(state);
    this.operations.draw();
    this.verbs.draw(state);
    this.nodeCount.draw();
    this.details?.draw();
    if (!byId("settings").hidden) this.#settings?.draw(state);
  }

  #loadProgram() {
    this.#program = null;
    this.page.need(import("./program.js"), ({ ProgramPanel }) => {
      this.#program = new ProgramPanel(this.page);
      this.redraw();
    });
  }

  async #loadSystem() {
    this.#system = null;
    this.#system = await (await import("../system/panel.js")).loadPanel(this.page);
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

/** Mark the switch that the home page has spoken of, until it's first used. */
function pointAtReplication() {
  const choice = /** @type {HTMLElement} */ (document.querySelector("[data-setting=replication]"));
  choice.toggleAttribute("data-pointed", true);
  choice.addEventListener("change", () => choice.removeAttribute("data-pointed"), { once: true });
  history.replaceState(null, "", location.pathname + location.search);
}
