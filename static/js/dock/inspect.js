/** The *Inspect* button, which opens the dock. */
import { byId } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { Dock } from "./dock.js";

/** True on the pages that open Inspect again after a reload. A lesson decides for itself. */
const isRemembered = ["play", "real"].includes(document.body.dataset.page ?? "");
const KEY = `inspect-${document.body.dataset.page}`;

export class Inspect {
  /** @type {Dock | null} */
  #dock = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("inspect").addEventListener("click", () => this.dock.toggle());
    byId("dock-tabs").addEventListener("click", ({ target }) => {
      const name = target instanceof HTMLElement && target.dataset.tab;
      if (name) this.dock.open(name);
    });
    const tab = isRemembered && kept.get(KEY);
    if (tab) this.dock.open(tab);
  }

  get dock() {
    return (this.#dock ??= new Dock(this.page, remember));
  }

  change() {
    this.#dock?.change();
  }
}

/** @param {string | null} tab the open tab, or null if Inspect is closed */
function remember(tab) {
  kept.set(KEY, isRemembered ? tab : null);
}
