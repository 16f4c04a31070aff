/** Sizes the table in which each log is a row: the heights of its rows, and the widths of its columns and details. */
import { clamp } from "../svg.js";

/** @import { Cast } from "./layout.js" */

/** A picture is narrow below this width. */
export const NARROW_BELOW = 620;

/** Logs as rows: the lines with the indexes and the clients' answers above them, and the one with a note below them. */
export const ANSWERS_HEIGHT = 40;
const ROWS_NOTE_HEIGHT = 26;
/** Entries shown of each log, unless a page needs fewer. */
export const COLUMNS = 8;
export const COLUMNS_MIN = 3;
export const ROW_PITCH = { least: 24, most: 40 };
/** Tight rows, in which indexes and answers share a line. */
const TIGHT_ROWS = { head: 22, pitch: 20, foot: 18 };
/** If there are many, they're lower still, and their note gives way. */
const CROWDED_ROWS = { from: 5, head: 20, pitch: 18, foot: 0 };
/** The widths beside rows with details: for lag and values, and for each of a real system's positions. */
const DETAILS_WIDTH = { narrow: 96, wide: 170 };
const POSITIONS_WIDTH = { one: 170, several: 330, from: 860 };
/** The least widths of their columns, and the width of the badges and margins. */
const COLUMN_MIN = { narrow: 74, wide: 88, long: 108 };
const AROUND_ROWS = 60;

/** Return how many rows the logs have. A search index gets one too. @param {{ nodes: object, subjects?: Cast["subjects"] }} cast */
export const rowCount = ({ nodes, subjects }) => Object.keys(nodes).length + (subjects?.hasIndex ? 1 : 0);

/** Return the distance between two rows: smaller if there are many. @param {number} count */
export const rowPitchFor = (count) => Math.floor(clamp(ROW_PITCH.least, 160 / count, ROW_PITCH.most));

/** Return whether the logs are rows with details. Given logs have their votes in that place. @param {Cast} cast */
const hasRowDetails = ({ logs, look, aside }) => logs === "rows" && look?.hasRowDetails === true && !aside;

/** Return the least heights of logs as rows. @param {Cast} cast @param {boolean} isLow true in a low box */
export function rowsOf(cast, isLow, canBeTight = cast.look?.hasTightRows) {
  if (!isLow || !canBeTight || cast.aside)
    return { head: ANSWERS_HEIGHT, pitch: ROW_PITCH.least, foot: ROWS_NOTE_HEIGHT };
  return rowCount(cast) >= CROWDED_ROWS.from ? CROWDED_ROWS : TIGHT_ROWS;
}

/**
 * Divide the width of rows between their columns and their details.
 * @param {number} width in CSS pixels, so that a picture keeps its columns when it's reduced @param {Cast} cast
 * @param {number} drawnWidth the picture's own width, which is less than its box's if it's enlarged
 */
export function divideRows(width, cast, drawnWidth) {
  const { columns = COLUMNS, positions = 0 } = cast;
  const kind = width < NARROW_BELOW ? "narrow" : "wide";
  const usable = Math.min(width, drawnWidth) - AROUND_ROWS;
  // In a low row, a key's tag covers the label unless there is room beside it.
  const canFitKeys = cast.logs === "rows" && !cast.aside && (kind === "wide" || cast.look?.isLargePrint);
  const hasKeys = canFitKeys && Boolean(cast.subjects?.keyWidth);
  if (!hasRowDetails(cast)) {
    const fitting = hasKeys ? Math.floor(usable / COLUMN_MIN.long) : columns;
    return { columns: Math.min(Math.max(COLUMNS_MIN, fitting), columns), detailsWidth: 0, positionsWidth: 0 };
  }
  const hasPositions = positions > 0 && width >= POSITIONS_WIDTH.from;
  const positionsWidth = hasPositions ? POSITIONS_WIDTH[positions > 1 ? "several" : "one"] : 0;
  const detailsWidth = DETAILS_WIDTH[hasPositions && cast.look?.isCloseUp ? "narrow" : kind];
  const room = usable - detailsWidth - positionsWidth;
  const fitting = Math.floor(room / COLUMN_MIN[hasKeys ? "long" : kind]);
  return { columns: clamp(COLUMNS_MIN, fitting, columns), detailsWidth, positionsWidth };
}
