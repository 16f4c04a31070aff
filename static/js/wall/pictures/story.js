// @ts-check
/** A story of /systems: the same failure on each system, side by side, with its verdict. */
import { make } from "../../core/dom.js";
import { frameAt, showLabel } from "../../systems/film.js";
import { Sketch } from "../../systems/sketch.js";
import { sizeOf } from "./print.js";

/** A system's name, its sketch and its verdict. */
const HEIGHT_MIN = 290;

export class StoryScene {
  /** @param {HTMLElement} sheet @param {Film} film @param {import("./picture.js").Showing} showing */
  constructor(sheet, film, { redraw }) {
    sheet.classList.add("side-by-side");
    this.takes = film.panels.map((panel) => {
      const host = make("div", { className: "diagram sketch", role: "img" });
      const verdict = make("p", { className: "take-verdict" });
      sheet.append(make("section", {}, make("h3", {}, panel.title), host, verdict));
      return { panel, verdict, sketch: new Sketch(host, redraw) };
    });
  }

  heightFor() {
    return HEIGHT_MIN;
  }

  async layOut() {
    for (const { sketch } of this.takes) sketch.resize(sizeOf(sketch.host));
  }

  /** @param {number} timeUs */
  draw(timeUs) {
    for (const { panel, verdict, sketch } of this.takes) {
      sketch.draw(panel, timeUs);
      showLabel(verdict, frameAt(panel, timeUs).verdict);
    }
    return null; // The slide's title names the moment.
  }

  close() {}
}
