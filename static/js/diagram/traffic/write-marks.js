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

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */
/** @typedef {{ node: string, isLost: boolean, wordings: string[], depth: number }} Mark `depth` is the number of sheets behind it */

/** A pile gets a further sheet for each doubling, up to this many. */
const SHEETS_MAX = 5;
const SHEET_PITCH = 4;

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
    this.figures = new Keyed(() => {
      const root = shape("g", { role: "img" }, layer);
      const sheets = Array.from({ length: SHEETS_MAX + 1 }, () =>
        shape("rect", { class: "box" }, root),
      ).reverse();
      return { root, sheets, words: shape("text", {}, root), answer: makeAnswer(root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const size = Math.max(12, print.legibleSize);
    const [height, answerWidth] = [size + 9, 2.4 * size];
    const isShort = state.traffic?.demand?.short.includes("write");
    this.figures.update(
      Object.keys(layout.nodes).flatMap((node) => marksOf(state, node)),
      ({ node, isLost }) => `${node} ${isLost}`,
      ({ root, sheets, words, answer }, mark) => {
        const before = mark.isLost ? answerWidth + 3 : 0;
        const column = columnOf(layout, mark.node);
        const widthOf = (/** @type {string} */ text) => textWidth(text, `600 ${size}px ${SANS}`) + 16;
        // Beside the column, the sheets pile up. Below it, there's only room for them to fan out.
        const forms = mark.wordings.flatMap((text, rank) =>
          [SHEET_PITCH + 2, 0].map((rise) => ({
            text,
            rise,
            width: before + widthOf(text) + mark.depth * SHEET_PITCH,
            height: height + mark.depth * rise,
            cost: 3 * rank + (rise === 0 ? 1 : 0),
          })),
        );
        const foot = { ...column, y: column.y + column.height, height: 0 };
        const anchors = [
          ...nextTo(foot, ["aboveRight", "aboveLeft"], 12),
          ...nextTo(foot, ["below"], 4, 0.5),
        ];
        const place = space.find(forms, anchors, Infinity);
        set(root, {
          class: mark.isLost ? "write-mark cell lost" : `write-mark unconfirmed${isShort ? " short" : ""}`,
          "data-node": mark.node,
          "aria-label": `At ${mark.node}, ${mark.wordings[0]}`,
        });
        for (const each of [words, answer.root, ...sheets]) show(each, false);
        if (place === null) return;
        space.register("writes", padded(place, 1));
        const box = {
          x: place.x + before,
          y: place.y + place.height - height,
          width: widthOf(place.text),
          height,
        };
        sheets.slice(0, mark.depth + 1).forEach((sheet, depth) => {
          show(sheet, true);
          set(sheet, {
            ...box,
            x: box.x + depth * SHEET_PITCH,
            y: box.y - depth * place.rise,
            rx: mark.isLost ? 5 : height / 2,
          });
        });
        show(words, true);
        write(words, place.text);
        set(words, { x: box.x + box.width / 2, y: box.y + height / 2 + size * 0.36, "font-size": size });
        show(answer.root, mark.isLost);
        drawAnswer(
          answer,
          { isLost: true },
          { x: place.x + answerWidth / 2, y: box.y + height / 2 },
          size,
          answerWidth,
        );
      },
    );
  }
}
