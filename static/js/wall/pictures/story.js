/** A story of /systems: the same failure on each system, side by side, with its verdict. */
import { make, setText } from "../../core/dom.js";
import { inPrint } from "../../diagram/svg.js";
import { frameAt, showLabel } from "../../systems/film.js";
import { Sketch } from "../../systems/sketch.js";
import { sizeOf } from "./print.js";

/** A system's name, its sketch and its verdict. With more height, it has a note too. */
const HEIGHT_MIN = 242;

export class StoryScene {
  /** @param {HTMLElement} sheet @param {Film} film @param {import("./picture.js").Showing} showing */
  constructor(sheet, film, { redraw }) {
    sheet.classList.add("side-by-side");
    this.takes = film.panels.map((panel) => {
      const host = make("div.diagram.sketch", { role: "img" });
      const verdict = make("p.take-verdict");
      const note = make("p.take-note");
      const root = sheet.appendChild(make("section", make("h3", panel.title), host));
      // The vocabulary shows one system at a time, and has its notes on the slide.
      if (film.panels.length > 1) root.append(verdict, note);
      const shares = panel.frames.flatMap(({ sketch }) => [2 + sketch.nodes.length, 2 * sketch.boxes.length]);
      root.style.flexGrow = String(Math.max(...shares));
      return { panel, verdict, note, sketch: new Sketch(host, redraw) };
    });
  }

  heightFor() {
    return HEIGHT_MIN;
  }

  layOut() {
    for (const { sketch } of this.takes) sketch.resize(sizeOf(sketch.host));
  }

  /** @param {number} timeUs */
  draw(timeUs) {
    for (const { panel, verdict, note, sketch } of this.takes) {
      inPrint(true, () => sketch.draw(panel, timeUs));
      const frame = frameAt(panel, timeUs);
      showLabel(verdict, frame.verdict);
      setText(note, frame.note);
    }
    return null; // The slide's title names the moment.
  }

  /** @param {number} timeUs */
  sentenceAt(timeUs) {
    return this.takes.map(({ panel }) => frameAt(panel, timeUs).note).join();
  }

  close() {}
}
