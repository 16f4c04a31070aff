/** The runs of a comparison, side by side: each with its name, its diagram, and what it has cost and lost. */
import { make, setText } from "../../core/dom.js";
import { duration, number } from "../../core/phrases.js";
import { captionOf } from "./cluster.js";
import { Fitter, plainLook } from "./fitter.js";
import { statesOf } from "./recordings.js";

/** @typedef {ClusterState & { lanes: Record<string, ClusterState>, figures: Record<string, Figures> }} Comparison */

/** Each figure's title, its words, and when it's bad news. @type {[string, (figures: Figures) => string, ((figures: Figures) => boolean)?][]} */
const SHOWN = [
  ["Writes told OK", ({ acknowledged }) => number(acknowledged)],
  ["Told OK, then lost", ({ lost }) => number(lost), ({ lost }) => lost > 0],
  ["Stale reads", ({ stale_reads }) => number(stale_reads), ({ stale_reads }) => stale_reads > 0],
  ["Median write", ({ write_median_us }) => (write_median_us === null ? "–" : duration(write_median_us))],
];
/** A run's name and its figures. Runs need the wall's width more than they need their diagrams. */
const HEIGHT_MIN = 130;

export class ComparisonScene {
  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} _picture @param {import("./picture.js").Showing} showing */
  static of(sheet, recording, _picture, showing) {
    return new ComparisonScene(sheet, recording, showing);
  }

  /** @param {HTMLElement} sheet @param {SlideRecording} recording @param {import("./picture.js").Showing} showing */
  constructor(sheet, recording, showing) {
    this.stateAt = /** @type {(timeUs: number) => Comparison} */ (statesOf(recording));
    const [last, first] = [this.stateAt(Infinity), this.stateAt(-Infinity)];
    sheet.classList.add("side-by-side");
    this.lanes = Object.keys(last.lanes).map((name) => {
      const root = sheet.appendChild(make("section", make("h3", last.figures[name].title)));
      const fitter = new Fitter(root, { ...plainLook(true), isFilm: true }, { paint: showing.redraw });
      const values = SHOWN.map(() => make("dd"));
      root.append(make("dl", ...SHOWN.flatMap(([title], place) => [make("dt", title), values[place]])));
      return { name, fitter, values, states: [last.lanes[name], first.lanes[name]] };
    });
  }

  heightFor() {
    return HEIGHT_MIN;
  }

  layOut() {
    for (const { fitter, states } of this.lanes) fitter.layOut(states);
  }

  /** @param {number} timeUs */
  draw(timeUs, isMoving = false) {
    const { lanes, figures, moment } = this.stateAt(timeUs);
    for (const { name, fitter, values } of this.lanes) {
      fitter.draw(lanes[name], timeUs, { isMoving });
      SHOWN.forEach(([, say, isBad], place) => {
        setText(values[place], say(figures[name]));
        values[place].classList.toggle("bad", Boolean(isBad?.(figures[name])));
      });
    }
    return captionOf({ moment }, timeUs);
  }

  /** @param {number} timeUs */
  sentenceAt(timeUs) {
    return captionOf(this.stateAt(timeUs), timeUs)?.text ?? "";
  }

  close() {
    for (const { fitter } of this.lanes) fitter.stage.close();
  }
}
