/** The picture to redraw, on a slide or on paper. */
import { make } from "../../core/dom.js";
import { Stage } from "../../diagram/stage.js";
import { WHITEBOARD_HEIGHT } from "../../diagram/whiteboard/whiteboard.js";
import { statesOf } from "./recordings.js";

/** @param {HTMLElement} sheet @param {SlideRecording} recording @param {SlidePicture} picture @returns {import("./picture.js").Scene} */
export function whiteboardScene(sheet, recording, { callouts = [], callouts_shown: shown }) {
  const host = make("div.diagram");
  sheet.append(make("div.stage", host));
  const stage = new Stage(host, { isLargePrint: true, whiteboard: { callouts, shown } });
  return {
    heightFor: () => WHITEBOARD_HEIGHT,
    layOut: () => stage.measure(),
    draw(timeUs) {
      stage.draw({ state: statesOf(recording)(timeUs), timeUs });
      return null;
    },
    sentenceAt: () => "",
    close: () => stage.close(),
  };
}
