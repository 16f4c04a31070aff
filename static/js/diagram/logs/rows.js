/**
 * The logs as the rows of a table, aligned by index: where an entry is missing or differs, its column shows it at once. The
 * line above them says what the clients were told.
 */
import { counted } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { operationWords, skinOf } from "../../core/vocabulary.js";
import { ANSWERS_HEIGHT, rowCount } from "../layout/row-sizes.js";
import { clamp, Keyed, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { alignedName, alignLogs, hasLoss, isLossPast, namesTerms } from "./aligned.js";
import { drawAnswer, drawCell, makeAnswer, makeCell } from "./cells.js";
import { earlierMode } from "../wording.js";
import { survivorOf } from "./entries.js";
import { RowDetails } from "./row-details.js";
import { Beside, drawTerm } from "./whole-logs.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Aligned as Column } from "./aligned.js" */
/** @import { AnswerFigure, CellFigure } from "./cells.js" */
/** @typedef {Record<"root" | "body" | "cross" | "letter", SVGElement>} BadgeFigure */
/** @typedef {{ root: SVGElement, focus: SVGElement, index: SVGElement, answers: Keyed<AnswerFigure>, cells: Keyed<CellFigure> }} ColumnFigure */

/** @typedef {{ state: ClusterState, layout: Layout, columns: Column[], xs: number[] }} Drawn what was drawn last */

/** The widest that a column gets where there are few of them. */
const PITCH_MAX = 130;
const WHOLE_PITCH_MAX = 64;
/** Below this width, only every fifth column has its index. */
const INDEXED_FROM = 14;

// --- what the logs hold ------------------------------------------------------------------------------

/** Return the first and last position of each run of columns with a lost write. @param {Column[]} columns */
export function lossesOf(columns) {
  /** @type {[number, number][]} */
  const runs = [];
  columns.forEach((column, position) => {
    if (!hasLoss(column)) return;
    const newest = runs.at(-1);
    if (newest?.[1] === position - 1 && !columns[position - 1].isApart) newest[1] = position;
    else runs.push([position, position]);
  });
  return runs;
}

/** Say what happened to the lost writes: `x=6 got an OK, but B doesn’t have it`. @param {ClusterState} state @param {Column[]} columns */
export function lossWords(state, columns) {
  const [leader] = state.leaders;
  const lost = columns.flatMap(({ writes }) => writes.filter(({ isLost }) => isLost));
  // After a rebuild, the frame holds only the writes that took their places.
  const isReplaced = columns
    .filter(hasLoss)
    .every(({ cells }) => Object.values(cells).every(({ entry, gone, isLost }) => entry && !gone && !isLost));
  const several = counted(lost.length, isReplaced ? "other write" : "write");
  const [what, them] = lost.length === 1 ? [lost[0].label, "it"] : [several, "them"];
  const told = lost.every(({ isTold }) => isTold) ? `${what} got an OK` : `OK was sent for ${what}`;
  const mode = earlierMode(
    state,
    lost.map(({ operation }) => state.operations[operation]),
  );
  return `${told}${mode}, but ${leader === null ? "no live node has" : `${leader} doesn’t have`} ${them}`;
}

// --- where they stand --------------------------------------------------------------------------------

/** Return the left edge of the first column, the distance between two, and a cell's size. @param {Layout} layout */
export function gridOf(layout) {
  const { isNarrow, rowPitch, columns, subjects, aside } = layout;
  const width = layout.width - aside - layout.detailsWidth - layout.positionsWidth;
  const gap = aside && width < 20 * columns ? 1 : isNarrow || aside ? 3 : 6;
  const badge = isNarrow ? 34 : 46;
  const apart = isNarrow ? 8 : 16; // Extra space where entries are left out.
  const pitch = Math.min(
    (width - (isNarrow ? 12 : 24) - badge - apart + gap) / columns,
    (aside ? WHOLE_PITCH_MAX : PITCH_MAX) + (subjects?.keyWidth ?? 0),
  );
  const spare = width - badge - apart + gap - columns * pitch;
  // In a close-up, the cells stand below the middle of the nodes, as far as the words beside them allow.
  const centred = layout.look.isCloseUp ? (layout.width + gap - columns * pitch) / 2 - badge : 0;
  const x = Math.round(badge + Math.max(spare / 2, Math.min(centred, spare - 12)));
  const height = rowPitch - (rowPitch < 24 ? 3 : rowPitch < 32 ? 4 : 6);
  return { x, pitch, apart, width: Math.floor(pitch - gap), height };
}

/** Return the left edge of each column. @param {Layout} layout @param {Column[]} columns */
export function edgesOf(layout, columns) {
  const { x, pitch, apart } = gridOf(layout);
  const space = isApart(columns) ? apart : 0;
  return columns.map((_, position) => Math.round(x + position * pitch + (position > 0 ? space : 0)));
}

/** Return where the details beside the rows end. They keep their place when a gap opens after the first column. @param {Layout} layout */
export function detailsEnd(layout) {
  const { x, pitch, apart, width } = gridOf(layout);
  return Math.round(x + (layout.columns - 1) * pitch + apart + width + layout.detailsWidth);
}

/** Return whether entries between the first two columns are left out. @param {Column[]} columns */
const isApart = ([first]) => first.isApart;

/** Return the top of a row's cells. @param {Layout} layout @param {number} row */
const rowY = ({ rowsHead, rowPitch }, row) => rowsHead + row * rowPitch;

/** Return whether the indexes stand beside the answers, instead of above them. @param {Layout} layout */
const isTight = ({ rowsHead }) => rowsHead < ANSWERS_HEIGHT;

/** Return the centre of the answers. @param {Layout} layout */
const answerY = (layout) => layout.rowsHead - (isTight(layout) ? 10.5 : 15);

// --- drawing -----------------------------------------------------------------------------------------

export class Rows {
  /** @type {Drawn | null} */
  #drawn = null;

  /** @param {Element} layer @param {boolean} areGiven true for a run that starts from given logs */
  constructor(layer, areGiven) {
    this.root = shape("g", { class: "rows" }, layer);
    this.title = shape("text", { class: "title", "aria-hidden": "true" }, this.root);
    this.apart = shape("path", { class: "apart" }, this.root);
    /** @type {Keyed<BadgeFigure>} */
    this.badges = new Keyed(() => makeBadge(this.root));
    this.survival = shape("rect", { class: "survival", rx: 8 }, this.root);
    const columns = shape("g", {}, this.root);
    /** @type {Keyed<ColumnFigure>} */
    this.columns = new Keyed(() => makeColumn(columns));
    /** @type {Keyed<{ root: SVGElement }>} */
    this.frames = new Keyed(() => ({ root: shape("rect", { class: "loss", rx: 8 }, this.root) }));
    this.note = shape("text", { class: "note" }, this.root);
    this.beside = areGiven ? new Beside(this.root) : null;
    this.details = new RowDetails(this.root);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Spot | null} spot what a text speaks of */
  draw(state, layout, spot) {
    const grid = gridOf(layout);
    const nodes = Object.keys(state.nodes);
    const columns = alignLogs(state, layout.columns, spot, layout.look);
    const xs = edgesOf(layout, columns);
    const areMixed = namesTerms(state, columns, layout.look);
    this.#drawn = { state, layout, columns, xs };
    const isBlank = nodes.every((node) => lastIndex(replicaOf(state, node)) === 0);
    set(this.root, {
      class: layout.aside ? "rows whole" : isBlank ? "rows unwritten" : "rows",
      transform: `translate(0,${layout.logY})`,
    });
    const middle = grid.x - (layout.isNarrow ? 19 : 28);
    write(this.title, layout.aside ? "index" : "Logs");
    set(this.title, { x: middle, y: layout.aside ? ANSWERS_HEIGHT - 8 : answerY(layout) + 4 });
    show(this.apart, isApart(columns));
    set(this.apart, {
      d: `M${xs[1] - grid.apart / 2 - (grid.pitch - grid.width) / 2},${layout.rowsHead}V${rowY(layout, rowCount(layout))}`,
    });
    this.badges.update(nodes, String, (figure, node) => {
      drawBadge(figure, node, state, clamp(8, grid.height / 2 - 1, 17));
      const y = rowY(layout, nodes.indexOf(node)) + grid.height / 2;
      set(figure.root, { transform: `translate(${middle},${y})` });
    });
    this.columns.update(
      columns,
      ({ index }) => String(index),
      (figure, column) => {
        set(figure.root, { transform: `translate(${xs[columns.indexOf(column)]},0)` });
        // Offsets count from 0.
        drawColumn(
          figure,
          skinOf(state)?.fetches ? { ...column, index: column.index - 1 } : column,
          layout,
          areMixed,
        );
      },
    );
    this.#drawFates(this.#drawn);
    this.beside?.draw(this.#drawn, grid, lossesOf(columns).length > 0);
    this.details.draw(state, layout, detailsEnd(layout), rowY(layout, 0) + grid.height / 2);
  }

  /** Frame the lost writes and the one that survived, and say what happened to the newest of them. @param {Drawn} drawn */
  #drawFates({ state, layout, columns, xs }) {
    const runs = lossesOf(columns);
    this.frames.update(
      runs,
      ([first]) => String(first),
      ({ root }, run) => set(root, { ...frameOf(run, layout, xs) }),
    );
    const { look } = layout;
    const place = columns.findIndex(({ writes }) => writes.some(({ hasSurvived }) => hasSurvived));
    const survivor = place < 0 ? undefined : survivorOf(state, look);
    const hasNote = survivor !== undefined || runs.length > 0;
    this.root.toggleAttribute("data-loss-is-past", isLossPast(state, look));
    show(this.survival, survivor !== undefined);
    show(this.note, hasNote && layout.rowsFoot > 0);
    this.note.toggleAttribute("data-tells-fate", hasNote);
    if (!hasNote) return;
    const [longest] = runs.toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]));
    const { x, width, y, height } = frameOf(survivor ? [place, place] : longest, layout, xs);
    set(this.survival, { x, y, width, height });
    const words = survivor
      ? `✓ ${operationWords(survivor)} got an OK, and survived: ${survivor.survived_on} has it`
      : lossWords(state, columns);
    const size = layout.isNarrow || (isTight(layout) && !look.isCloseUp) ? 12 : 14;
    const half = textWidth(words, `600 ${size}px ${SANS}`) / 2;
    write(this.note, words);
    set(this.note, {
      class: survivor ? "note survived" : "note",
      x: clamp(half + 4, x + width / 2, layout.width - half - 4),
      y: y + height + size + (isTight(layout) ? 2 : 6),
      "font-size": size,
    });
  }

  /** The indexes of the columns. */
  get indexes() {
    return this.#drawn?.columns.map(({ index }) => index);
  }

  /** Return the box of an entry's cell, filled or empty, or of the lost writes; null if it isn't drawn. @param {Spot} spot @returns {Box | null} */
  boxOf(spot) {
    if (this.#drawn === null) return null;
    const { state, layout, columns, xs } = this.#drawn;
    const nodes = Object.keys(state.nodes);
    if ("lost" in spot) {
      const runs = lossesOf(columns);
      if (runs.length === 0) return null;
      const frame = frameOf([runs[0][0], runs[runs.length - 1][1]], layout, xs);
      return { ...frame, y: layout.logY + frame.y };
    }
    if (!("node" in spot)) return null;
    const { width, height } = gridOf(layout);
    const y = layout.logY + rowY(layout, nodes.indexOf(spot.node));
    if (spot.index === undefined) return { x: xs[0], y, width: xs[xs.length - 1] + width - xs[0], height };
    const position = columns.findIndex(({ index }) => index === spot.index);
    return position < 0 ? null : { x: xs[position], y, width, height };
  }
}

/** Return the frame around some columns. @param {[number, number]} run @param {Layout} layout @param {number[]} xs @returns {Box} */
function frameOf([first, last], layout, xs) {
  const { width, height } = gridOf(layout);
  const spread = layout.isNarrow || isTight(layout) ? 2 : 4;
  const y = isTight(layout) ? 0 : 11; // Below the indexes.
  return {
    x: xs[first] - spread,
    y,
    width: xs[last] - xs[first] + width + 2 * spread,
    height: rowY(layout, rowCount(layout) - 1) + height + spread - y,
  };
}

/** @param {Element} layer @returns {BadgeFigure} */
function makeBadge(layer) {
  // The node itself is in the picture above, with its name for screen readers.
  const root = shape("g", { "data-kind": "node", "aria-hidden": "true" }, layer);
  return {
    root,
    body: shape("circle", { class: "body" }, root),
    cross: shape("path", { class: "cross" }, root),
    letter: shape("text", { class: "letter" }, root),
  };
}

/** @param {BadgeFigure} figure @param {string} node @param {ClusterState} state @param {number} radius */
function drawBadge(figure, node, state, radius) {
  const isDead = state.nodes[node].state === "dead";
  set(figure.root, { class: `badge ${isDead ? "dead" : replicaOf(state, node).role}`, "data-id": node });
  set(figure.body, { r: radius });
  show(figure.cross, isDead);
  const arm = (radius * 0.72).toFixed(1);
  set(figure.cross, { d: `M-${arm},-${arm}L${arm},${arm}M${arm},-${arm}L-${arm},${arm}` });
  write(figure.letter, node);
  set(figure.letter, {
    y: Math.max(4, radius * 0.36).toFixed(1),
    "font-size": Math.max(11, Math.round(radius)),
  });
}

// --- one column --------------------------------------------------------------------------------------

/** @param {Element} layer @returns {ColumnFigure} */
function makeColumn(layer) {
  const root = shape("g", { class: "column" }, layer);
  return {
    root,
    focus: shape("rect", { class: "focus", rx: 8 }, root),
    index: shape("text", { class: "index", "aria-hidden": "true" }, root),
    answers: new Keyed(() => makeAnswer(root)),
    cells: new Keyed(() => makeCell(root)),
  };
}

/** @param {ColumnFigure} figure @param {Column} column @param {Layout} layout @param {boolean} areMixed whether to name the terms */
function drawColumn(figure, column, layout, areMixed) {
  const { index, writes, cells } = column;
  const nodes = Object.keys(cells);
  const { width, height } = gridOf(layout);
  const isEmpty = writes.length === 0 && nodes.every((node) => cells[node].entry === null);
  set(figure.root, {
    class: writes.some(({ hasSurvived }) => hasSurvived) ? "column survived" : "column",
    "data-operation": writes[0]?.operation ?? "",
    role: "img",
    "aria-hidden": String(isEmpty),
    "aria-label": isEmpty ? "" : alignedName(column, areMixed, layout.look),
    tabindex: isEmpty ? -1 : 0,
  });
  set(figure.focus, { x: -3, y: 0, width: width + 6, height: rowY(layout, nodes.length - 1) + height + 3 });
  const isCrowded = width < INDEXED_FROM && index > 1 && index % 5 > 0;
  const isPair = writes.length > 1;
  const size = Math.max(11, (layout.isNarrow || isTight(layout) ? 12 : 14) - (isPair ? 2 : 0));
  const wide = size * (isPair ? 1.9 : 2.4);
  const indexWidth = textWidth(String(index), `11px ${SANS}`);
  const isCovered = isTight(layout) && writes.length * wide + 2 * (indexWidth + 4) > width;
  write(figure.index, (isEmpty && !layout.aside) || isCrowded || isCovered ? "" : String(index));
  if (isTight(layout)) set(figure.index, { x: indexWidth / 2 + 2, y: answerY(layout) + 4 });
  // Given entries have no answers between their index and their cells.
  else set(figure.index, { x: width / 2, y: layout.aside && writes.length === 0 ? ANSWERS_HEIGHT - 8 : 8 });
  figure.answers.update(
    writes.slice(0, 2),
    ({ operation }) => String(operation),
    (answer, each) => {
      const aside = isPair ? (each === writes[0] ? -1 : 1) * Math.min(size, width / 4) : 0;
      drawAnswer(answer, each, { x: width / 2 + aside, y: answerY(layout) }, size, wide);
    },
  );
  figure.cells.update(nodes, String, (cell, node) => {
    set(cell.root, { transform: `translate(0,${rowY(layout, nodes.indexOf(node))})`, "data-log": node });
    if (layout.aside) drawTerm(cell, cells[node], { width, height });
    else drawCell(cell, cells[node], { width, height }, layout, hasLoss(column), areMixed);
  });
}
