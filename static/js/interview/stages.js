/** The bar above an interview: its title, its stages, and the clock. */
import { make, makeButton } from "../core/dom.js";

/** @typedef {{ id: string, name: string }} Stage */

export class StageBar {
  /**
   * @param {HTMLElement} host an empty `.stage-bar`
   * @param {{ title: string | Node, stages: Stage[], open: (id: string) => unknown, tools?: HTMLElement[] }} parts
   *   `tools` stand at the right, such as a clock's element
   */
  constructor(host, { title, stages, open, tools = [] }) {
    this.stages = stages;
    this.buttons = stages.map(({ id, name }) =>
      makeButton(name, () => open(id), { className: "", "data-stage": id }),
    );
    // A phone has no room for a row of stages.
    this.menu = make(
      "select",
      { "aria-label": "Stage" },
      ...stages.map(({ id, name }, place) =>
        make(
          "option",
          { value: id },
          stages.length > 3 ? `${name} · ${place + 1} of ${stages.length}` : name,
        ),
      ),
    );
    this.menu.addEventListener("change", () => open(this.menu.value));
    const list = make("nav", { "aria-label": "Stages" }, ...this.buttons, this.menu);
    Object.assign(host, { role: "region", ariaLabel: "Progress" });
    host.replaceChildren(make("b", title), list, ...tools);
  }

  /**
   * Mark the current stage and those that are done.
   * @param {string} current @param {string[]} [done] @param {string[]} [closed] stages that can't be opened yet
   */
  show(current, done = [], closed = []) {
    this.menu.value = current;
    this.stages.forEach(({ id, name }, place) => {
      const button = this.buttons[place];
      button.ariaCurrent = id === current ? "step" : null;
      button.toggleAttribute("data-done", done.includes(id));
      button.ariaLabel = done.includes(id) ? `${name}, done` : name;
      button.disabled = this.menu.options[place].disabled = closed.includes(id);
    });
  }
}
