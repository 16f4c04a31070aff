/** Fits a run's last story to a box, by taking the fullest version in which every label has a place. */
import { wordsOf } from "../../core/vocabulary.js";
import { figureOf } from "./figure.js";
import { LINE_HEIGHT } from "./labels.js";
import { Panel } from "./panel.js";
import { storiesOf } from "./story.js";

/** @typedef {{ state: ClusterState, look: import("../look.js").Look, size: import("../svg.js").Extent, measure: import("./labels.js").Measure, isOpen?: boolean, lacksPast?: boolean }} Setting `isOpen` unfolds the failovers */

export const MARGIN = 10;
const NOTE_SIZE = 12;
/** Below this width, time may run downwards. */
const DOWNWARD_BELOW = 480;
/**
 * The area that each arrow or mark needs, and the cost of each one too many. A playground's figure drops messages
 * sooner, because no text beside it asks for them, but it holds on to its operations.
 */
const CROWDING = { usual: { itemArea: 5200, itemCost: 1 / 3 }, own: { itemArea: 19000, itemCost: 0.8 } };
const OWN_OPERATION_COST = 5;

/** @param {Setting} setting */
export const labelSize = ({ size, look }) => (size.width < 600 || look.isLargePrint ? 12 : 14);

/** Return the room for a figure, above its note. @param {Setting["size"]} size */
export const boxOf = ({ width, height }) => ({
  x: MARGIN,
  y: 4,
  width: width - 2 * MARGIN,
  height: height - NOTE_SIZE * LINE_HEIGHT - 8,
});

/** @param {import("./model.js").SpaceTime} model @param {number} untilUs @param {Setting} setting */
export function layOut(model, untilUs, setting) {
  const { state, look, size, measure } = setting;
  const box = boxOf(size);
  /** @type {{ panel: Panel, cost: number }[]} */
  const tried = [];
  let [shortenings, count] = [0, Infinity];
  /** @type {import("./story.js").Story | undefined} */
  let fullest;
  for (const story of storiesOf(model, untilUs, look, setting.isOpen)) {
    const figure = figureOf(model, story, state, look);
    if (setting.lacksPast && figure.items.length === 0)
      figure.note = "The earlier events haven’t loaded yet.";
    if (figure.items.length === count) continue;
    count = figure.items.length;
    // Leaving out an operation or a story's beginning is worse than a few labels that lie on a line.
    let loss = shortenings++ + { "": 0, details: 0, operations: 3, earlier: 12 }[story.lacks];
    fullest ??= story;
    if (look.isOwnRun)
      loss += OWN_OPERATION_COST * Math.max(0, fullest.courses.length - story.courses.length);
    if (tried.some(({ cost }) => cost <= loss)) break;
    const { itemArea, itemCost } = look.isOwnRun ? CROWDING.own : CROWDING.usual;
    const crowding = itemCost * Math.max(0, count - (box.width * box.height) / itemArea);
    // A drag always runs to the right, so a figure with handles avoids running down.
    const turning = figure.items.some(({ handle }) => handle) ? 6 : 3;
    for (const isDownward of size.width < DOWNWARD_BELOW && !look.hasFixedNodes ? [false, true] : [false])
      for (const isEven of [false, true]) {
        const panel = new Panel(figure, box, {
          size: labelSize(setting),
          isDownward,
          isEven,
          isPrinted: look.isLargePrint,
          measure,
        });
        panel.writeHeadings("");
        panel.writeLabels();
        const { missing, labels, strokes } = panel;
        const isSteep = (/** @type {Panel["strokes"][0]} */ { shape, item }) =>
          shape === "arrow" && item && panel.along(item.toUs) - panel.along(item.fromUs) < 10;
        const unplaced = look.callouts.length - labels.placed.filter(({ number }) => number).length;
        const flaws = 30 * (missing + unplaced) + labels.crossings + strokes.filter(isSteep).length / 3;
        tried.push({
          panel,
          cost: loss + crowding + flaws + (isEven ? 0.5 : 0) + (isDownward ? turning : 0),
        });
        if (flaws === 0) break;
      }
  }
  const [{ panel }] = tried.sort((a, b) => a.cost - b.cost);
  if (look.callouts.length === 0)
    writeNote(panel, state.shards?.length > 1 ? `This is ${wordsOf(state).shard} ${model.shard}.` : "");
  return panel;
}

/** Say below a figure how to read it, with as many sentences as fit. @param {Panel} panel @param {string} scope */
function writeNote({ figure, style, scale, box, top, labels, missing }, scope) {
  const sentences = [
    `${scope} ${missing > 0 ? "Some labels have no room." : figure.note}`.trim(),
    `Time runs ${style.isDownward ? "down" : "to the right"}${style.isEven ? ", not to scale" : ""}.`,
    scale.breaks.length > 0 ? "A break (//) skips a wait." : "",
    "Each arrow is a message.",
  ].filter(Boolean);
  const width = () => style.measure(sentences.join(" "), NOTE_SIZE);
  while (sentences.length > 1 && width() > box.width) sentences.pop();
  if (width() > box.width) sentences[0] = `${scope} Only a part is shown.`.trim();
  const place = {
    x: box.x,
    y: 2 * box.y + box.height - top + 1,
    width: width(),
    height: NOTE_SIZE * LINE_HEIGHT,
  };
  labels.placed.push({ ...place, lines: [sentences.join(" ")], size: NOTE_SIZE, tone: "note", atUs: 0 });
}
