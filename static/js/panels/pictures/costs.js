/** Keeps *What clients got* beside the playground's picture while traffic runs. */
import { byId } from "../../core/dom.js";
import { CostFigure } from "../../diagram/charts/cost-figure.js";

/** A new bar is about a pixel wide, so drawing more often would only cost frames. */
const DRAW_EVERY_MS = 200;

export class Costs {
  #isDue = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.root = byId("costs");
    this.figure = new CostFigure((atUs) => void page.jump(() => atUs));
    byId("costs-key").after(this.figure.root);
  }

  change() {
    const { newest } = this.page.store;
    const isShown = Object.values(newest?.clients ?? {}).some(({ load }) => load.write || load.read);
    if (this.root.hidden === isShown) this.root.hidden = !isShown;
    if (!isShown || this.#isDue) return;
    this.#isDue = true;
    setTimeout(() => this.#draw(), DRAW_EVERY_MS);
  }

  /** Like the timeline, it shows the whole run while the picture is in the past. */
  #draw() {
    const { newest, nowUs } = this.page.store;
    this.#isDue = false;
    byId("every-mode").hidden = !newest?.costs?.has_modes;
    if (newest) this.figure.draw(newest, nowUs);
  }
}
