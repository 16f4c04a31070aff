/**
 * The logs as rows, aligned by index: where an entry is missing or differs, its column shows it at once. The
 * line above them says what the clients were told.
 */
import { counted } from "../core/phrases.js";
import { lastIndex, replicaOf } from "../core/state.js";
import { operationWords, skinOf } from "../core/vocabulary.js";
import { ANSWERS_HEIGHT, COLUMNS, rowCount } from "./layout.js";
import { entryWords, hasTicks, isReadable, isRecycled, makeTick, survivorOf, termColour } from "./entries.js";
import { DEFAULT_LOOK, hiddenBy } from "./look.js";
import { RowDetails } from "./row-details.js";
import { clamp, fitLabel, Keyed, MONO, offerWhole, SANS, set, shape, show, textWidth, write } from "./svg.js";

/** @import { Layout } from "./layout.js" */
/** @import { Box } from "./spots.js" */
/** @typedef {Record<"root" | "body" | "cross" | "letter", SVGElement>} BadgeFigure */
/** @typedef {Record<"root" | "pill" | "words" | "strike", SVGElement>} AnswerFigure */
/** @typedef {Record<"root" | "box" | "label" | "term" | "gone" | "applied" | "tick", SVGElement>} CellFigure */
/** @typedef {{ root: SVGElement, focus: SVGElement, index: SVGElement, answers: Keyed<AnswerFigure>, cells: Keyed<CellFigure> }} ColumnFigure */

/**
 * The entry that one node's log has at an index.
 * @typedef {object} Cell
 * @property {Entry | null} entry
 * @property {string} leads the label for an empty entry that begins a term: `B leads`
 * @property {string | null} gone the entry that it had there and dropped
 * @property {number} [goneTerm] that entry's term
 * @property {boolean} isLost whether `entry`, or else `gone`, was acknowledged and is lost
 * @property {boolean} isRecycled whether `entry` has left the log, and only its effect remains
 * @property {boolean} isStalled whether its node has stopped replicating before it
 * @property {boolean} isFlushed
 * @property {boolean} isApplied
 * @property {boolean} isCommitted as far as this node knows
 */

/**
 * A client's write and its answer. After a failover, one index can have had two.
 * @typedef {{ operation: number, label: string, isTold: boolean, isLost: boolean, hasSurvived: boolean }} Write
 */

/**
 * @typedef {object} Column
 * @property {number} index
 * @property {boolean} isApart whether the entries after it are left out for lack of room
 * @property {Write[]} writes those that a client has an OK for, lost ones first
 * @property {Record<string, Cell>} cells by node
 */

/** @typedef {typeof import("./whole-logs.js")} WholeLogs */
/** @typedef {{ state: ClusterState, layout: Layout, columns: Column[], xs: number[] }} Drawn what was drawn last */

/** The widest that a column gets where there are few of them. */
const PITCH_MAX = 130;
const WHOLE_PITCH_MAX = 64;
/** From this width, a cell has room for a word such as “missing”. */
const NAMED_FROM = 72;
/** Below this width, only every fifth column has its index. */
const INDEXED_FROM = 14;

// --- what the logs hold ------------------------------------------------------------------------------

/**
 * Return the newest indexes that have something to show, oldest first.
 * @param {ClusterState} state @param {number} count the most to return @param {Layout["look"]} look
 */
export function filledIndexes(state, count, look) {
  const nodes = Object.keys(state.nodes);
  const lost = Object.values(state.operations).flatMap(({ lost, index }) => (lost && index) || []);
  const hidesBookkeeping = hiddenBy(look).includes("bookkeeping") && !look.spot;
  const indexes = [];
  for (let index = Math.max(endOf(state), ...lost); index > 0 && indexes.length < count; index--) {
    const cells =
      hidesBookkeeping && !lost.includes(index) ? nodes.map((node) => cellOf(state, node, index)) : [];
    const hasWrite = cells.some(({ entry, gone }) => gone || (entry && !isBookkeeping(entry)));
    if (hasWrite || cells.every(({ entry }) => !entry)) indexes.unshift(index);
  }
  return indexes;
}

/** @param {Entry} entry */
const isBookkeeping = ({ kind }) => kind === "noop" || kind === "members";

/** Return the last index of the longest log. @param {ClusterState} state */
const endOf = (state) =>
  Math.max(0, ...Object.keys(state.nodes).map((node) => lastIndex(replicaOf(state, node))));

/**
 * Return the columns of the newest entries. The entry that a text speaks of, or else the first that was lost,
 * stays in view: if it's older, it takes the first place.
 * @param {ClusterState} state @param {number} count how many columns there are
 * @param {Spot | null} [spot] what the text speaks of @returns {Column[]}
 */
export function columnsOf(state, count, spot = null, look = DEFAULT_LOOK) {
  const writes = Object.values(state.operations).filter(
    ({ kind, index, outcome, lost }) => kind !== "read" && index !== null && (outcome === "ok" || lost),
  );
  const lost = writes.filter((operation) => operation.lost).map(({ index }) => Number(index));
  const indexes = filledIndexes(state, count, look);
  for (let last = Math.max(endOf(state), ...lost); indexes.length < count;) indexes.push(++last);
  const [first] = indexes;
  const survivor = survivorOf(state, look);
  const kept = spot !== null && "node" in spot && spot.index ? spot.index : Math.min(first, ...lost);
  return indexes.with(0, Math.min(kept, first)).map((index) => {
    return {
      index,
      isApart: index < first,
      writes: writes
        .filter((operation) => operation.index === index)
        .map((operation) => ({
          operation: operation.id,
          label: operationWords(operation),
          isTold: operation.outcome === "ok",
          isLost: operation.lost,
          hasSurvived: operation === survivor,
        }))
        .sort((a, b) => Number(b.isLost) - Number(a.isLost)),
      cells: Object.fromEntries(Object.keys(state.nodes).map((node) => [node, cellOf(state, node, index)])),
    };
  });
}

/** @param {ClusterState} state @param {string} node @param {number} index @returns {Cell} */
function cellOf(state, node, index) {
  const { log, discarded, flushed_index, commit_index } = replicaOf(state, node);
  const entry = log[index - (log[0]?.index ?? 1)] ?? null;
  const gone = discarded.findLast((each) => each.index === index && each.kind !== "noop");
  const shown = entry ?? gone;
  const isCopiedBack = Boolean(entry?.operation) && entry?.operation === gone?.operation;
  const operation = shown?.operation ? state.operations[shown.operation] : undefined;
  const author = Object.keys(state.nodes).find(
    (each) => replicaOf(state, each).role === "leader" && replicaOf(state, each).term === entry?.term,
  );
  return {
    entry,
    leads: author === undefined ? "new leader" : `${author} leads`,
    gone: isCopiedBack ? null : (gone?.label ?? null),
    goneTerm: gone?.term,
    isLost: operation?.lost === true && operation.index === index && operation.term === shown?.term,
    isRecycled: entry !== null && isRecycled(replicaOf(state, node), index),
    isStalled: index >= stoppedAt(replicaOf(state, node)),
    isFlushed: index <= flushed_index,
    isApplied: entry !== null && isReadable(replicaOf(state, node), entry),
    isCommitted: entry !== null && index <= commit_index && hasTicks(state),
  };
}

/** Return the first entry that a replica will never apply: an error has stopped its receiver or its applier. @param {Replica} replica */
export function stoppedAt(replica) {
  if (!replica.stopped || replica.rebuilding) return Infinity; // A rebuild starts with a snapshot.
  return 1 + (["purged", "diverged"].includes(replica.stopped) ? lastIndex(replica) : replica.applied_index);
}

/** @param {Column} column */
const hasLoss = ({ writes }) => writes.some(({ isLost }) => isLost);

/** Return whether the columns show entries of several terms, which then have to be told apart. @param {Column[]} columns */
function hasTerms(columns) {
  const shown = columns.flatMap((column) =>
    Object.values(column.cells).flatMap(({ entry }) =>
      entry === null || (entry.kind === "noop" && hasLoss(column)) ? [] : entry.term,
    ),
  );
  return new Set(shown).size > 1;
}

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
export function lossWords({ leaders: [leader] }, columns) {
  const lost = columns.flatMap(({ writes }) => writes.filter(({ isLost }) => isLost));
  // After a rebuild, the frame holds only the writes that took their places.
  const isReplaced = columns
    .filter(hasLoss)
    .every(({ cells }) => Object.values(cells).every(({ entry, gone, isLost }) => entry && !gone && !isLost));
  const several = counted(lost.length, isReplaced ? "other write" : "write");
  const [what, them] = lost.length === 1 ? [lost[0].label, "it"] : [several, "them"];
  const told = lost.every(({ isTold }) => isTold) ? `${what} got an OK` : `OK was sent for ${what}`;
  return `${told}, but ${leader === null ? "no live node has" : `${leader} doesn’t have`} ${them}`;
}

/** Return whether a person has written again since their last lost write. @param {ClusterState} state */
function hasMovedOn({ operations }) {
  const writes = Object.values(operations).filter(({ kind, index }) => kind !== "read" && index !== null);
  const lost = writes.findLast((each) => each.lost);
  const newest = writes.findLast(({ background }) => !background);
  return Boolean(lost && newest && newest.client === lost.client && Number(newest.term) > Number(lost.term));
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

  /** @param {Element} layer @param {WholeLogs} [whole] draws the rows of a run that starts from given logs */
  constructor(layer, whole) {
    this.whole = whole;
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
    this.beside = whole && new whole.Beside(this.root);
    this.details = new RowDetails(this.root);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Spot | null} spot what a text speaks of */
  draw(state, layout, spot) {
    const grid = gridOf(layout);
    const nodes = Object.keys(state.nodes);
    const columns = columnsOf(state, layout.columns, spot, layout.look);
    const xs = edgesOf(layout, columns);
    const areMixed =
      (layout.aside > 0 || hasTerms(columns)) &&
      state.run.has_terms !== false &&
      !hiddenBy(layout.look).includes("bookkeeping");
    this.#drawn = { state, layout, columns, xs };
    const isBlank = nodes.every((node) => lastIndex(replicaOf(state, node)) === 0);
    set(this.root, {
      class: layout.aside ? "rows whole" : isBlank ? "rows unwritten" : "rows",
      transform: `translate(0,${layout.logY})`,
    });
    this.root.toggleAttribute("data-partial", columns[1].index > 2);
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
          this.whole,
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
    // A lesson's text may still be about a loss after later writes.
    const isPast = survivor !== undefined || ((look.isCloseUp || look.isBare) && hasMovedOn(state));
    this.root.toggleAttribute("data-loss-is-past", isPast);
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

/** @param {ColumnFigure} figure @param {Column} column @param {Layout} layout @param {boolean} areMixed whether to name the terms @param {WholeLogs} [whole] */
function drawColumn(figure, column, layout, areMixed, whole) {
  const { index, writes, cells } = column;
  const nodes = Object.keys(cells);
  const { width, height } = gridOf(layout);
  const isEmpty = writes.length === 0 && nodes.every((node) => cells[node].entry === null);
  set(figure.root, {
    class: writes.some(({ hasSurvived }) => hasSurvived) ? "column survived" : "column",
    "data-operation": writes[0]?.operation ?? "",
    role: "img",
    "aria-hidden": String(isEmpty),
    "aria-label": isEmpty ? "" : columnName(column, areMixed, layout.look),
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
      set(answer.root, {
        class: each.isLost ? "answer lost" : "answer",
        transform: `translate(${width / 2 + aside},${answerY(layout)})`,
        "data-operation": each.operation,
      });
      set(answer.pill, { x: -wide / 2, y: -size * 0.75, width: wide, height: size * 1.5, rx: size * 0.75 });
      set(answer.words, { y: (size * 0.36).toFixed(1), "font-size": size });
      show(answer.strike, each.isLost);
      set(answer.strike, { d: `M${-size * 0.85},0h${size * 1.7}` });
    },
  );
  figure.cells.update(nodes, String, (cell, node) => {
    set(cell.root, { transform: `translate(0,${rowY(layout, nodes.indexOf(node))})`, "data-log": node });
    if (whole) whole.drawTerm(cell, cells[node], { width, height });
    else drawCell(cell, cells[node], layout, hasLoss(column), areMixed);
  });
}

/** Describe a column for a screen reader, with every label in full: `Entry 6: x=6 on A; nothing on B and C`. @param {Column} column @param {boolean} hasTerms @param {Layout["look"]} look */
function columnName({ index, writes, cells }, hasTerms, look) {
  /** @type {Map<string, string[]>} */
  const holders = new Map();
  const hasApplied = look.hasRowDetails && !look.isAsked && !hiddenBy(look).includes("replay");
  for (const [node, { entry, gone, isLost, isRecycled, isFlushed, isApplied }] of Object.entries(cells)) {
    const has = entry && `${entryWords(entry)}${hasTerms ? ` of term ${entry.term}` : ""}`;
    const notes = [
      isRecycled && "recycled",
      entry && look.hasRowDetails && !isFlushed && "not on disk",
      entry && hasApplied && !isApplied && "not applied",
      isLost && "lost",
    ].filter(Boolean);
    const what = has ?? (gone === null ? "nothing" : `${gone} dropped`);
    const words = notes.length > 0 ? `${what}, ${notes.join(", ")},` : what;
    holders.set(words, [...(holders.get(words) ?? []), node]);
  }
  const held = [...holders].map(
    ([words, nodes]) => `${words} on ${nodes.join(", ").replace(/, (?=\w+$)/, " and ")}`,
  );
  const told = writes.map(
    (each) =>
      `${each.label} got its OK${each.isLost ? " and is lost" : each.hasSurvived ? " and survived" : ""}`,
  );
  return [`Entry ${index}: ${held.join("; ")}`, ...told].join(". ");
}

/** @param {Element} layer @returns {AnswerFigure} */
function makeAnswer(layer) {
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

/** @param {Element} layer @returns {CellFigure} */
function makeCell(layer) {
  const root = shape("g", { "aria-hidden": "true" }, layer);
  return {
    root,
    box: shape("rect", { class: "box" }, root),
    label: shape("text", { class: "label" }, root),
    term: shape("text", { class: "of-term", x: 4 }, root),
    gone: shape("text", { class: "gone" }, root),
    applied: shape("rect", { class: "applied", height: 3, rx: 1.5 }, root),
    tick: makeTick(root),
  };
}

/**
 * @param {CellFigure} figure @param {Cell} cell @param {Layout} layout
 * @param {boolean} isInLoss whether a write is lost that some node had here @param {boolean} areMixed
 */
function drawCell(figure, cell, layout, isInLoss, areMixed) {
  const { entry, gone, isLost, isFlushed, isApplied, isCommitted } = cell;
  const { width, height } = gridOf(layout);
  const leads = layout.look.isBare ? "" : cell.leads;
  const leadsSize = width >= NAMED_FROM ? 12 : 11;
  const isNamed =
    entry?.kind === "noop" && leads !== "" && textWidth(leads, `${leadsSize}px ${SANS}`) <= width - 6;
  // Among many entries, a new leader's empty one would hide the hole that a lost write has left.
  const isInTheWay =
    !isNamed || layout.columns === COLUMNS || layout.detailsWidth > 0 || (gone !== null && height < 28);
  const isHidden = entry !== null && isBookkeeping(entry) && hiddenBy(layout.look).includes("bookkeeping");
  const isEmpty = entry === null || isHidden || (isInLoss && entry.kind === "noop" && isInTheWay);
  const look = isEmpty
    ? `cell ${gone === null ? "empty" : "dropped"}${isInLoss ? " lost" : ""}`
    : `cell ${entry.kind} term-${termColour(entry.term)} ${isFlushed ? "flushed" : "received"}${isLost ? " lost" : ""}${isApplied ? "" : " unreadable"}${cell.isRecycled ? " recycled" : ""}`;
  set(figure.root, {
    class: cell.isStalled ? `${look} stalled` : look,
    "data-operation": entry?.operation ?? "",
  });
  set(figure.box, { width, height, rx: 6 });
  const isLow = height < 28;
  const size = layout.isNarrow || isLow ? 12 : 14;
  const hasTerm = !isEmpty && areMixed && !(layout.isNarrow && (isLow || gone !== null));
  show(figure.term, hasTerm);
  write(figure.term, hasTerm ? `t${entry.term}` : "");
  set(figure.term, { y: isLow ? height / 2 + 3 : 10 });
  const { keyWidth = 0 } = layout.subjects ?? {};
  const key = entry?.operation && width >= 2 * keyWidth ? keyWidth : 0; // Its tag stands at the cell's end.
  const centred = width - key - (isLow ? (hasTerm ? 34 : 14) : 8);
  // A label that's too long for the middle of a low cell moves away from its term.
  const label = isNamed ? leads : (entry?.label ?? "");
  const shift = isLow && hasTerm && textWidth(label, `${size}px ${isNamed ? SANS : MONO}`) > centred ? 7 : 0;
  const room = centred + 2 * shift;
  const fitted = (/** @type {string} */ label) => fitLabel(label, room, `${size}px ${MONO}`);
  // A replaced entry stands above the one that replaced it.
  const isReplaced = !isEmpty && gone !== null && !isLow;
  write(
    figure.label,
    isEmpty
      ? fitted(gone ?? (isInLoss ? (width >= NAMED_FROM ? "missing" : "–") : ""))
      : isNamed
        ? leads
        : fitted(entry.label),
  );
  const whole = isEmpty ? (gone ?? "") : isNamed ? "" : entry.label;
  offerWhole(figure.root, fitted(whole), whole);
  set(figure.label, {
    x: (width - key) / 2 + shift,
    y: height / 2 + size * 0.36 + (isReplaced || (hasTerm && !isLow && width < PITCH_MAX - 20) ? 4 : 0),
    "font-size": isNamed && !isEmpty ? leadsSize : size,
  });
  show(figure.gone, isReplaced);
  write(figure.gone, isReplaced ? fitLabel(gone, width - (layout.isNarrow ? 10 : 34), `11px ${MONO}`) : "");
  set(figure.gone, { x: width / 2, y: 10 });
  show(figure.applied, !isEmpty && isApplied);
  set(figure.applied, { x: 5, y: height - 2, width: width - 10 });
  show(figure.tick, !isEmpty && isCommitted);
  set(figure.tick, { transform: `translate(${width - 5},3) scale(0.8)` });
}
