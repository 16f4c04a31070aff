/**
 * The writes that are in trouble under traffic, beside the column of the node that took them: a pile of the OKs that
 * still wait, and the mark of a lost entry for those that were lost.
 */
import { counted, number } from "../../core/phrases.js";
import { awaitedWords } from "../../core/vocabulary.js";
import { padded } from "../layout/box.js";
import { columnOf } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { drawAnswer, makeAnswer } from "../logs/cells.js";
import { Keyed, print, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */
/** @typedef {{ node: string, isLost: boolean, wordings: string[], depth: number }} Mark `depth` is the number of sheets behind it */

/** A pile gets a further sheet for each doubling, up to this many. */
const SHEETS_MAX = 5;
const [SHEET_PITCH, SHEET_RISE] = [4, 6];

/** @param {ClusterState} state @param {string} node @returns {Mark[]} */
function marksOf(state, node) {
  const [lost, waiting] = [state.traffic?.lost[node], state.traffic?.unconfirmed[node]];
  const marks = [];
  if (lost)
    marks.push({
      node,
      isLost: true,
      wordings: [`${counted(lost, "write")} lost`, `${number(lost)} lost`],
      depth: 0,
    });
  if (waiting && state.nodes[node].state !== "dead") {
    const [whom, count] = [awaitedWords(state, waiting, true), counted(waiting.count, "OK")];
    const verb = waiting.count === 1 ? "waits" : "wait";
    const depth = Math.min(SHEETS_MAX, Math.floor(Math.log2(waiting.count)));
    marks.push({
      node,
      isLost: false,
      wordings: [
        `${count} ${verb} for ${whom}`,
        `${number(waiting.count)} ${verb} for ${whom}`,
        `${count} ${verb}`,
      ],
      depth,
    });
  }
  return marks;
}

export class WriteMarks {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makeMark(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const pile = `unconfirmed${state.traffic?.demand?.short.includes("write") ? " short" : ""}`;
    this.figures.update(
      Object.keys(layout.nodes).flatMap((node) => marksOf(state, node)),
      ({ node, isLost }) => `${node} ${isLost}`,
      (figure, mark) => {
        set(figure.root, {
          class: `write-mark ${mark.isLost ? "cell lost" : pile}`,
          "data-node": mark.node,
          "aria-label": `At ${mark.node}, ${mark.wordings[0]}`,
        });
        drawMark(figure, mark, columnOf(layout, mark.node), space);
      },
    );
  }
}

/** @param {Element} layer */
function makeMark(layer) {
  const root = shape("g", { role: "img" }, layer);
  const tie = shape("path", { class: "tie" }, root);
  const sheets = Array.from({ length: SHEETS_MAX + 1 }, () => shape("rect", { class: "box" }, root));
  return { root, tie, sheets: sheets.reverse(), words: shape("text", {}, root), answer: makeAnswer(root) };
}

/** @param {ReturnType<typeof makeMark>} figure @param {Mark} mark @param {Box} column @param {Space} space */
function drawMark({ tie, sheets, words, answer }, { isLost, wordings, depth }, column, space) {
  const size = Math.max(12, print.legibleSize);
  const [height, answerWidth] = [size + 9, isLost ? 2.4 * size : 0];
  // Beside the column, the sheets pile up. Below it, there's only room for them to fan out.
  const forms = wordings.flatMap((text, rank) => {
    const inner = textWidth(text, `600 ${size}px ${SANS}`) + 16;
    const width = answerWidth + inner + depth * SHEET_PITCH;
    return [
      { text, inner, width, rise: SHEET_RISE, height: height + depth * SHEET_RISE, cost: 3 * rank },
      { text, inner, width, rise: 0, height, cost: 3 * rank + 1 },
    ];
  });
  const foot = { ...column, y: column.y + column.height, height: 0 };
  const anchors = [...nextTo(foot, ["aboveRight", "aboveLeft"], 12), ...nextTo(foot, ["below"], 4, 0.5)];
  const least = forms[forms.length - 1];
  // It matters more than whatever it covers in a crowded picture.
  const place = space.find(forms, anchors, Infinity) ?? {
    ...least,
    x: Math.max(0, foot.x + (foot.width - least.width) / 2),
    y: foot.y + 2,
  };
  space.register("writes", padded(place, 1));
  const box = { x: place.x + answerWidth, y: place.y + place.height - height, width: place.inner, height };
  const middle = box.y + height / 2;
  const edge = place.x > column.x ? column.x + column.width : column.x;
  set(tie, { d: middle < foot.y ? `M${edge},${middle}H${box.x}` : "" });
  sheets.forEach((sheet, behind) => {
    show(sheet, behind <= depth);
    const at = { x: box.x + behind * SHEET_PITCH, y: box.y - behind * place.rise };
    set(sheet, { ...box, ...at, rx: isLost ? 5 : height / 2 });
  });
  write(words, place.text);
  set(words, { x: box.x + box.width / 2, y: middle + size * 0.36, "font-size": size });
  show(answer.root, isLost);
  if (isLost) drawAnswer(answer, { isLost }, { x: box.x - answerWidth / 2, y: middle }, size, answerWidth);
}
