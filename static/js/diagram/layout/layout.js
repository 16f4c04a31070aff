/**
 * The diagram's layout: where its nodes, cells and clients stand, as plain data.
 *
 * The picture fills the box that it's given: `scale` turns its units into CSS pixels. Nodes form one row, by region and
 * letter, with the clients and wires above them and their logs below. Circles and cells depend only on the box, the
 * membership and the scene. No write, crash, election or split moves them.
 *
 * `bands.js` shares out the height, `client-row.js` lines up the boxes, `wires.js` routes the wires between them, and
 * `space.js` fits the labels into what's left.
 */
import { DEFAULT_LOOK } from "../look.js";
import { SCALE_MIN, scaleToFit } from "../svg.js";
import { divideHeight, hasColumns, hasShardRows, heightRange, LABELS_INSIDE_FROM } from "./bands.js";
import { centred } from "./box.js";
import { boxesWidth, MARGIN, needsOthersRow, placeBoxes } from "./client-row.js";
import { divideRows, NARROW_BELOW } from "./row-sizes.js";

/** @import { Extent } from "../svg.js" */
/**
 * Everything that needs a place on the diagram.
 * @typedef {object} Cast
 * @property {string[]} nodes letters in order
 * @property {string[]} clients those that have a box
 * @property {import("../traffic/sources.js").BarCast} [bar] stands for the rest, under traffic
 * @property {boolean} [hasReads] true if those need room for what they've read
 * @property {string[]} [others] actors that are neither: a person, a controller, watchers, a store, a proxy
 * @property {number} lanes how many share the room above the circles
 * @property {boolean} [hasOwnLanes] true if no two speakers share a side of a partition
 * @property {string[][] | null} [sides] the nodes and clients on each side of a partition
 * @property {import("./region-row.js").Row} [row] the nodes' places, if there are regions
 * @property {{ count: number, isGrouped: boolean, centres: Record<string, number>, span: number }} [shards] with the nodes' places, in columns; `isGrouped` if each shard has nodes of its own
 * @property {number} [positions] how many of a real system's positions each log has
 * @property {SubjectCast} [subjects]
 * @property {import("../look.js").Look} [look]
 * @property {Part} [part]
 * @property {boolean} [lacksClients] true if the clients and other actors lie outside the box
 * @property {LogStyle} [logs]
 * @property {number} [aside] the width beside rows that show whole logs
 * @property {number} [columns] entries to show of each log; a stack may show fewer
 */
/** @typedef {{ meters: number, hasCards: boolean, hasStamps: boolean, hasInside: boolean, hasFaces: boolean, hasIndex: boolean, keyWidth: number }} SubjectCast the room that `subjects/` needs */
/** @typedef {"columns" | "work" | "rows" | "none"} LogStyle a stack or its work below each node, all logs as rows below the picture, or nothing */
/** @typedef {"all" | "nodes" | "rows"} Part what to fit into the box: everything, only the nodes with their lanes, or only the logs as rows */
/** @typedef {ReturnType<typeof placeNodes>} NodeLayout */
/** @typedef {NodeLayout & import("./client-row.js").Boxes} Layout */

const COLUMN_MAX = 290;
/** The map of the shards, beside their rows. */
const MAP_WIDTH = { narrow: 84, wide: 150 };
/** The entries' numbers, on the left of the stacks. */
export const INDEX_WIDTH = 22;
/** Narrower columns can't spare that width. */
const NUMBERED_FROM = 100;
/** Narrower stacks have no gap for an OK, so a lesson widens the margin beside the first one. */
const [TIGHT_BELOW, ANSWER_INSET] = [70, 14];
/** Enough for `city=Oslo` in the largest type, and for `status=shipped` in a small one. */
const CELL_WIDTH = 108;
/** On a slide, a column of work leaves room for the large words beside it. */
const SLIDE_WORK_WIDTH = 72;
/** The widths that a picture needs before it's enlarged. */
const ROOMY = { column: 124, width: 660, cell: 32, shardRow: 320, withColumns: 760, compact: 330 };
/** The least widths in large print: of a node's column, of one with its work, and of a client with its gap. */
const PRINT_MIN = { column: 42, work: 48, client: 74 };

/** Return the width of the row of nodes, in columns. @param {Cast} cast */
function spanOf({ row, shards, nodes, subjects, logs, look }) {
  // A search index keeps its column on slides without logs, or the nodes would move when the logs appear.
  const hasIndexColumn = subjects?.hasIndex && (logs === "columns" || look?.hasFixedNodes);
  return Math.max(1, (row ?? shards)?.span ?? nodes.length) + (hasIndexColumn ? 1 : 0);
}

/** Return the width on the left of the nodes, for the shards' map or a lesson's numbers and OKs. @param {Cast} cast @param {number} width */
function insetOf(cast, width) {
  if (hasShardRows(cast)) return MAP_WIDTH[width < NARROW_BELOW ? "narrow" : "wide"];
  const column = (width - 2 * MARGIN) / spanOf(cast);
  const isNumbered =
    (cast.logs === "columns" || cast.look?.hasFixedNodes) && cast.look?.isGradual && !cast.shards;
  if (isNumbered && column < TIGHT_BELOW) return ANSWER_INSET;
  return isNumbered && column >= NUMBERED_FROM + (cast.subjects?.keyWidth ?? 0) ? INDEX_WIDTH + 4 : 0;
}

/** Return the height of a picture's most compact form. In a lower box, it's reduced. @param {number} width @param {Cast} cast */
export const leastHeight = (width, cast) => heightRange(cast, needsOthersRow(width, cast)).least;

/** Return the least width at which the labels of large print stay apart. @param {Cast} cast */
export function leastWidth(cast) {
  const { clients, bar, row, logs, part = "all" } = cast;
  if (part === "rows") return 0;
  const client = part === "all" ? PRINT_MIN.client : 0;
  const column = Math.max(logs === "work" ? PRINT_MIN.work : PRINT_MIN.column, row?.hasGuests ? client : 0);
  return (
    2 * MARGIN + Math.max(spanOf(cast) * column, (clients.length + 2 * (bar?.kinds.length ?? 0)) * client)
  );
}

/** Return as much of a picture as is readable in a box. The clients go first, and then the logs, unless they're given. @param {Extent} room @param {Cast} cast @returns {Cast} */
export function fittingCast({ width, height }, cast) {
  const fits = (/** @type {Cast} */ each) => leastHeight(width, each) * SCALE_MIN <= height;
  return (
    [cast, { ...cast, lacksClients: true }].find(fits) ?? { ...cast, part: cast.aside ? "rows" : "nodes" }
  );
}

/** Scale a picture to its box, and divide its width between the nodes. @param {Extent} room @param {Cast} cast */
function frameOf(room, cast) {
  const hasOthersRow = needsOthersRow(room.width, cast);
  const { least, roomy } = heightRange(cast, hasOthersRow);
  const roomyWidth = Math.max(
    hasColumns(cast) && cast.nodes.length > 2 ? ROOMY.withColumns : ROOMY.width,
    cast.part === "rows" ? 0 : spanOf(cast) * (hasShardRows(cast) ? ROOMY.shardRow : ROOMY.column),
    cast.others?.length ? boxesWidth(cast) : 0,
    cast.aside ? cast.aside + Number(cast.columns) * ROOMY.cell : 0,
  );
  const scale = scaleToFit(
    room,
    { width: cast.look?.isCompact ? ROOMY.compact : roomyWidth, height: roomy },
    least,
  );
  const [width, height] = [room.width / scale, room.height / scale];
  const isNarrow = width < NARROW_BELOW;
  const inset = insetOf(cast, width);
  const column = Math.min((width - inset - 2 * MARGIN) / spanOf(cast), COLUMN_MAX);
  const share = column < TIGHT_BELOW ? 0.42 : isNarrow ? 0.33 : 0.37;
  const radiusMax = Math.min(column * share, cast.row ? column / 2 - 6 : Infinity);
  return { scale, width, height, isNarrow, inset, column, radiusMax, hasOthersRow };
}

/** Return the size of an entry in a stack, and of a write that travels. @param {Cast} cast @param {number} column @param {number} pitch */
function chipOf(cast, column, pitch) {
  if (!hasColumns(cast)) return { width: 40, height: 20, pitch: 24, size: 12 };
  if (hasShardRows(cast) && cast.logs !== "work")
    return { width: column < 200 ? 54 : 58, height: pitch < 44 ? 18 : 22, pitch, size: 13 };
  if (cast.look?.isCompact)
    return {
      width: Math.floor(Math.min(CELL_WIDTH, Math.max(52, column - 32))),
      height: pitch - 4,
      pitch,
      size: pitch < 28 ? 12 : 14,
    };
  const gap = column < TIGHT_BELOW ? 6 : column < 100 ? 20 : column < 120 || !cast.look?.isCloseUp ? 30 : 42; // An OK stands there.
  const { keyWidth = 0 } = cast.subjects ?? {};
  const most = cast.logs === "work" && cast.look?.hasFixedNodes ? SLIDE_WORK_WIDTH : CELL_WIDTH + keyWidth;
  const width = Math.floor(Math.min(most, column - (keyWidth ? Math.min(gap, 20) : gap)));
  const size = width < 72 || pitch < 24 ? 12 : pitch < 28 ? 13 : pitch < 32 ? 14 : 16;
  return { width, height: pitch - (pitch < 32 ? 4 : 6), pitch, size };
}

/** Lay out all but the boxes of the clients and actors. @param {Extent} room @param {Cast} cast */
function placeNodes(room, cast) {
  const {
    nodes,
    lanes,
    row,
    logs = "columns",
    look = DEFAULT_LOOK,
    part = "all",
    subjects,
    aside = 0,
  } = cast;
  const frame = frameOf(room, cast);
  const { width, height, scale, isNarrow, inset, column } = frame;
  const { form, tops, heights } = divideHeight(height, cast, frame);
  const { radius, drop, rows } = form;
  const y = tops.circles + radius;
  const table = divideRows(room.width, cast, width);
  const xOf = (/** @type {string} */ node) =>
    Math.round(
      (width + inset) / 2 +
        (((row ?? cast.shards)?.centres[node] ?? nodes.indexOf(node) + 0.5) - spanOf(cast) / 2) * column,
    );
  return {
    ...{ look, part, logs, subjects, width, height, scale, isNarrow },
    /** The top and the height of each band. */
    ...{ tops, heights },
    /** The width of a node's column, and the radius and the centre of its circle. */
    ...{ column, radius, y },
    /** The centres, from left to right. */
    nodes: Object.fromEntries(nodes.map((node) => [node, { x: xOf(node), y }])),
    hasLabelsInside: radius >= LABELS_INSIDE_FROM,
    hasRole: radius >= LABELS_INSIDE_FROM || form.hasRoleBelow,
    hasStatus: radius >= LABELS_INSIDE_FROM || form.hasStatusBelow,
    /** The number of lanes, the distance from a circle to the first, and the size of a vote on one. */
    ...{ lanes, drop, box: form.box },
    /** From one lane to the next; 0 if each keeps to its side of a split. */
    laneStep: cast.hasOwnLanes
      ? 0
      : Math.min(26, (form.wires - drop - 10) / Math.max(1, Math.min(4, lanes) - 1)),
    /** True if each node has a column below it. */
    isStacked: hasColumns(cast),
    chip: chipOf(cast, column, form.count > 0 ? form.pitch : form.shardPitch),
    /** The top of the first entries, or of the table. */
    logY: hasColumns(cast) ? tops.columns : tops.table,
    ...table,
    /** The entries shown of each log. */
    columns: hasColumns(cast) ? form.count : table.columns,
    ...{ aside, rowsHead: rows.head, rowsFoot: rows.foot, rowPitch: logs === "rows" ? rows.pitch : 0 },
    hasReads: cast.hasReads === true,
    sides: cast.sides ?? [],
    /** The shards, the height of their rows, and the width of their map on the left. */
    ...{ shards: cast.shards, shardPitch: form.shardPitch, inset },
    meterPitch: form.meter,
  };
}

/** Lay the picture out so that it fills a box. @param {Extent} room in CSS pixels @param {Cast} cast @returns {Layout} */
export function layOut(room, cast) {
  const layout = placeNodes(room, cast);
  return { ...layout, ...placeBoxes(layout, cast) };
}

/** Return the box around a node's circle. @param {NodeLayout} layout @param {string} node */
export const circleOf = ({ nodes, radius }, node) => centred(nodes[node], 2 * radius);

/** Return the box below a node's circle, for its log or its work. @param {NodeLayout} layout @param {string} node */
export const columnOf = ({ nodes, chip, tops, heights }, node) => ({
  x: nodes[node].x - chip.width / 2,
  y: tops.columns,
  width: chip.width,
  height: heights.columns - (chip.pitch - chip.height),
});
