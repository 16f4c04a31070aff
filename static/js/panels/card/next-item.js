/** The main button of a card that has come to its end: it starts an item of *Try this* that's new to the visitor. */
import { makeButton, setText } from "../../core/dom.js";

export class NextItem {
  /** The items whose point the visitor has seen since the page opened, oldest first. @type {Set<HTMLElement>} */
  #seen = new Set();

  /** @param {HTMLElement[]} items @param {(recipe: string) => unknown} start */
  constructor(items, start) {
    this.items = items.filter(({ dataset }) => dataset.recipe);
    this.start = start;
  }

  /** Note the item that a run follows or, without one, whose result it has had. @param {ClusterState} state */
  observe({ recipe, traffic, result }) {
    const title = recipe?.title ?? traffic?.demand?.story;
    const item = this.items.find((each) =>
      title ? each.querySelector("b")?.textContent === title : result && each.dataset.result === result.kind,
    );
    if (item) this.#seen.add(item);
  }

  /** Create a button. `show` aims it at an item, by default the next new one, or hides it. */
  makeButton() {
    let recipe = "";
    const root = makeButton("", () => this.start(recipe), { className: "button primary", hidden: true });
    /** @param {boolean} isShown @param {string | null} [wanted] */
    const show = (isShown, wanted) => {
      const item = this.items.find(({ dataset }) => dataset.recipe === wanted) ?? this.#next();
      recipe = item.dataset.recipe ?? "";
      setText(root, `Try “${item.querySelector("b")?.textContent}”`);
      if (root.hidden === isShown) root.hidden = !isShown;
    };
    return { root, show };
  }

  #next() {
    const listed = this.items.filter(({ hidden }) => !hidden);
    const place = listed.indexOf([...this.#seen].at(-1) ?? listed[0]);
    const inTurn = [...listed.slice(place + 1), ...listed.slice(0, place + 1)];
    return inTurn.find((each) => !this.#seen.has(each)) ?? inTurn[0];
  }
}
