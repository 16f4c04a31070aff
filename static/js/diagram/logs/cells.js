/**
 * A log's cells, and the clients' answers beside them. The stacks and the table both draw these.
 *
 * A cell doesn't rely on colour. A dashed outline means that the entry is only in memory, and a solid one that it's
 * flushed. Stripes mean not applied, and a tick committed. A write that was lost has its OK struck out.
 */
import { COLUMNS } from "../layout/row-sizes.js";
import { hiddenBy } from "../look.js";
import {
  fit,
  fitLabel,
  fitSize,
  MONO,
  offerWhole,
  SANS,
  set,
  shape,
  show,
  textWidth,
  write,
} from "../svg.js";
import { isBookkeeping } from "./aligned.js";
import { makeTick, termColour } from "./entries.js";

/** @import { Cell, Write } from "./aligned.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Record<"root" | "pill" | "words" | "strike", SVGElement>} AnswerFigure */
/** @typedef {Record<"root" | "box" | "label" | "term" | "gone" | "tick", SVGElement>} CellFigure */

/** From this width, a cell has room for a word such as “missing”. */
const NAMED_FROM = 50;
/** From this width, a label stays clear of the term in the corner. */
const ROOMY_FROM = 110;

/** @param {Element} layer @returns {AnswerFigure} */
export function makeAnswer(layer) {
  const root = shape("g", { "aria-hidden": "true" }, layer);
  const figure = {
    root,
    pill: shape("rect", { class: "pill" }, root),
    words: shape("text", {}, root),
    strike: shape("path", { class: "strike" }, root),
  };
  write(figure.words, "OK");
  return figure;
}

/** @param {AnswerFigure} figure @param {Pick<Write, "isLost"> & Partial<Write>} write @param {Point} at its centre @param {number} size of its type @param {number} width */
export function drawAnswer({ root, pill, words, strike }, { isLost, operation }, { x, y }, size, width) {
  set(root, {
    class: isLost ? "answer lost" : "answer",
    transform: `translate(${x},${y})`,
    "data-operation": operation ?? "",
  });
  set(pill, { x: -width / 2, y: -size * 0.75, width, height: size * 1.5, rx: size * 0.75 });
  set(words, { y: (size * 0.36).toFixed(1), "font-size": size });
  show(strike, isLost);
  set(strike, { d: `M${-size * 0.85},0h${size * 1.7}` });
}

/** @param {Element} layer @returns {CellFigure} */
export function makeCell(layer) {
  const root = shape("g", { "aria-hidden": "true" }, layer);
  return {
    root,
    box: shape("rect", { class: "box" }, root),
    label: shape("text", { class: "label" }, root),
    term: shape("text", { class: "of-term", x: 4 }, root),
    gone: shape("text", { class: "gone" }, root),
    tick: makeTick(root),
  };
}

/**
 * @param {CellFigure} figure @param {Cell} cell
 * @param {import("../svg.js").Extent & { covered?: number }} extent with the width on its left that an OK covers
 * @param {Layout} layout
 * @param {boolean} isInLoss whether a write is lost that some node had here @param {boolean} areMixed whether to name the term
 * @param {{ isSubject?: boolean, isDue?: boolean }} [subject] whether it holds the write that the picture follows, or waits for it
 */
export function drawCell(figure, cell, extent, layout, isInLoss, areMixed, subject = {}) {
  const { width, height, covered = 0 } = extent;
  const { entry, gone, isLost, isFlushed, isStriped, isCommitted } = cell;
  const leads = layout.look.isBare ? "" : cell.leads;
  const leadsSize = width >= 72 ? 12 : 11;
  const isNamed =
    entry?.kind === "noop" && leads !== "" && textWidth(leads, `${leadsSize}px ${SANS}`) <= width - 6;
  // Among many entries, a new leader's empty one would hide that it lacks a lost write.
  const isInTheWay =
    !isNamed ||
    layout.isStacked ||
    layout.columns === COLUMNS ||
    layout.detailsWidth > 0 ||
    (gone !== null && height < 28);
  const isHidden = entry !== null && isBookkeeping(entry) && hiddenBy(layout.look).includes("bookkeeping");
  const coversEvidence = isInLoss || (layout.isStacked && gone !== null);
  // Above a later write, an empty cell would be a hole, and a log has none.
  const mayGo = !cell.isFollowed || layout.look.isBare;
  const isEmpty =
    entry === null || (mayGo && (isHidden || (coversEvidence && entry.kind === "noop" && isInTheWay)));
  const look = isEmpty
    ? `cell ${gone === null ? "empty" : "dropped"}${isInLoss ? " lost" : ""}`
    : `cell ${entry.kind} term-${termColour(entry.term)} ${isFlushed ? "flushed" : "received"}${isLost ? " lost" : ""}${isStriped ? " unreadable" : ""}${cell.isRecycled ? " recycled" : ""}`;
  set(figure.root, {
    class: `${look}${cell.isStalled ? " stalled" : ""}${subject.isSubject ? " subject" : ""}${subject.isDue ? " due" : ""}`,
    "data-operation": entry?.operation ?? "",
  });
  set(figure.box, { width, height, rx: 6 });
  const isLow = height < 28;
  // A replaced entry stands above the one that replaced it.
  const isReplaced = !isEmpty && gone !== null && !isLow;
  const sizeMax = layout.isStacked && !isReplaced ? layout.chip.size : layout.isNarrow || isLow ? 12 : 14;
  const hasTerm = !isEmpty && areMixed && !(layout.isNarrow && (isLow || gone !== null));
  show(figure.term, hasTerm);
  write(figure.term, hasTerm ? `t${entry.term}` : "");
  set(figure.term, { y: isLow ? height / 2 + 3 : 10 });
  const { keyWidth = 0 } = layout.subjects ?? {};
  const key = entry?.operation && width >= 2 * keyWidth ? keyWidth : 0; // Its tag stands at the cell's end.
  const centred = width - key - Math.max(covered + 3, isLow ? (hasTerm ? 34 : 6) : 8);
  // A label that's too long for the middle of a low cell moves away from its term.
  const label = isNamed ? leads : (entry?.label ?? "");
  const shift =
    isLow && hasTerm && textWidth(label, `${sizeMax}px ${isNamed ? SANS : MONO}`) > centred ? 7 : 0;
  const room = centred + 2 * shift;
  const size = isNamed ? sizeMax : fitSize(isEmpty ? (gone ?? "") : label, room, sizeMax);
  const font = `${size}px ${MONO}`;
  // A label's shortest form may use the cell's padding, but not the OK's place.
  const fitted = (/** @type {string} */ label) =>
    fit(fitLabel(label, room, font), covered ? room : Infinity, font);
  const [long, short] = isInLoss ? ["missing", "–"] : subject.isDue ? ["not yet", "…"] : ["", ""];
  if (!isEmpty) write(figure.label, isNamed ? leads : fitted(entry.label));
  else write(figure.label, gone === null ? (width - covered >= NAMED_FROM ? long : short) : fitted(gone));
  const whole = isEmpty ? (gone ?? "") : isNamed ? "" : entry.label;
  offerWhole(figure.root, fitted(whole), whole);
  // A low cell has a replaced entry on its left, or a lost write's OK would seem to be the newer entry's.
  const labelWidth = textWidth(label, font);
  const beside =
    !isEmpty && isLow && isInLoss && gone !== null ? fitBeside(gone, label, room - labelWidth - 6) : "";
  const isBeside = beside !== "";
  const goneWidth = textWidth(beside, `11px ${MONO}`) + 6;
  const middle = (width - key + covered) / 2 + shift;
  set(figure.label, {
    x: isBeside ? middle + goneWidth / 2 : middle,
    y: height / 2 + size * 0.36 + (isReplaced || (hasTerm && !isLow && width < ROOMY_FROM) ? 4 : 0),
    "font-size": (isNamed && !isEmpty) || (isEmpty && gone === null && width < 72) ? leadsSize : size,
  });
  show(figure.gone, isReplaced || isBeside);
  if (isBeside) write(figure.gone, beside);
  else
    write(figure.gone, isReplaced ? fitLabel(gone, width - (layout.isNarrow ? 10 : 34), `11px ${MONO}`) : "");
  set(
    figure.gone,
    isBeside ? { x: middle - (labelWidth + 6) / 2, y: height / 2 + 4 } : { x: width / 2, y: 10 },
  );
  show(figure.tick, !isEmpty && isCommitted);
  set(figure.tick, { transform: `translate(${width - 5},3) scale(0.8)` });
}

/** Return a replaced entry's label if it fits, or else its value if the newer entry shows the same key. @param {string} gone @param {string} label @param {number} room */
function fitBeside(gone, label, room) {
  const keyEnd = gone.indexOf("=") + 1;
  const forms = label.startsWith(gone.slice(0, keyEnd)) ? [gone, gone.slice(keyEnd)] : [gone];
  return forms.find((form) => textWidth(form, `11px ${MONO}`) <= room) ?? "";
}
