/** One run in every mode, as rows of what clients got. */
import { CostRows } from "../../diagram/charts/cost-rows.js";

const HEIGHT_MIN = 260;

/** @param {SlideRecording} recording @returns {[ModeRow[], number, number]} */
export const rowsOf = ({ rows = [], from_us = 0, beats }) => [rows, from_us, beats[0].at_us];

/** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @returns {import("./picture.js").Scene} */
export function modesScene(sheet, recording, picture) {
  const rows = new CostRows();
  rows.root.classList.add("on-slide");
  sheet.append(rows.root);
  return {
    heightFor: () => HEIGHT_MIN,
    layOut: () => rows.draw(...rowsOf(recording), { shown: picture.rows }),
    draw: () => null,
    sentenceAt: () => "",
    close() {},
  };
}
