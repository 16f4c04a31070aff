/** The table of modes on a slide. */
import { ModeTable } from "../../diagram/charts/mode-table.js";
import { lanesOf } from "./recordings.js";

const HEIGHT_MIN = 330;

/**
 * @param {HTMLElement} sheet @param {SlideRecording} recording @param {TableState} table
 * @param {import("./picture.js").Showing} showing @returns {import("./picture.js").Scene}
 */
export function tableScene(sheet, recording, table, { redraw }) {
  const [view, lanesAt] = [new ModeTable(table, { redraw, isLargePrint: true }), lanesOf(recording)];
  sheet.append(view.root);
  return {
    heightFor: () => HEIGHT_MIN,
    layOut: () => view.layOut(),
    draw(timeUs, isMoving) {
      view.draw(table, lanesAt(timeUs), timeUs, isMoving);
      return null;
    },
    sentenceAt: () => "",
    close: () => view.close(),
  };
}
