/** The *Inspect* button. What it opens, the dock, loads on first use. */
import { byId } from "../core/dom.js";
import { kept } from "../core/kept.js";

/** @import { Dock } from "./dock.js" */

/** True on the pages that open Inspect again after a reload. A lesson decides for itself. */
const isRemembered = ["play", "real"].includes(document.body.dataset.page ?? "");
const KEY = `inspect-${document.body.dataset.page}`;

export class Inspect {
  /** @type {Dock | null} */
  #dock = null;

  /**
   * @param {Page} page
   * @param {object} [options]
   * @param {boolean} [options.hasViews] without views, it has only the tools for moving through time
   * @param {() => unknown} [options.loadTools] loads what makes those tools work; Inspect opens after that
   */
  constructor(page, { hasViews = true, loadTools = () => {} } = {}) {
    this.page = page;
    this.loadTools = loadTools;
    if (!hasViews) byId("dock-tabs").replaceChildren();
    byId("dock-tabs").hidden = !hasViews;
    byId("inspect").addEventListener("click", () => this.use((dock) => dock.toggle()));
    byId("dock-tabs").addEventListener("click", ({ target }) => {
      const name = target instanceof HTMLElement && target.dataset.tab;
      if (name) this.use((dock) => dock.open(name));
    });
    const tab = isRemembered && kept.get(KEY);
    if (tab) this.use((dock) => dock.open(tab));
  }

  /** Do something with the dock once it has loaded. @param {(dock: Dock) => unknown} act */
  use(act) {
    void Promise.all([import("./dock.js"), this.loadTools()]).then(
      ([{ Dock }]) => act((this.#dock ??= new Dock(this.page, remember))),
      () => this.page.say("Couldn’t load Inspect. Check your connection, then reload the page.", "bad"),
    );
  }

  change() {
    this.#dock?.change();
  }
}

/** @param {string | null} tab the open tab, or null if Inspect is closed */
function remember(tab) {
  kept.set(KEY, isRemembered ? tab : null);
}
