/**
 * The diagram's layout: where everything stands, and the paths that messages take.
 *
 * The picture fills the box that it's given: `scale` turns its units into CSS pixels. Nodes form one row, by region and letter, with
 * their logs below and the clients above. Whoever addresses all others, a leader or a candidate, has a lane
 * past the whole row, with a drop to each node. A message's place is its address: its lane names the speaker,
 * its column the other node. Lanes lie on both sides of the row, so that two of them never cross. But where each log
 * is a stack below its node, all lanes lie above the row, and `stack-sizes.js` shares out the height.
 */
import { DEFAULT_LOOK } from "../look.js";
import {
  divideRows,
  isCloseUp,
  NARROW_BELOW,
  ROW_PITCH,
  rowCount,
  rowPitchFor,
  rowsOf,
} from "./row-sizes.js";
import {
  LABELS_BELOW_FROM,
  LABELS_INSIDE_FROM,
  leastStackedHeight,
  sizeStacks,
  STACK_HEAD_HEIGHT,
} from "./stack-sizes.js";
import { clamp, SCALE_MIN, scaleToFit } from "../svg.js";

export { ANSWERS_HEIGHT, COLUMNS, COLUMNS_MIN, rowCount } from "./row-sizes.js";

/**
 * @typedef {object} Layout
 * @property {import("../look.js").Look} look
 * @property {number} width
 * @property {number} height
 * @property {Part} part what lies inside the box
 * @property {boolean} isNarrow on a phone
 * @property {boolean} isCompact with little height: text and boxes are smaller
 * @property {number} scale CSS pixels per unit
 * @property {number} column width of a node's column
 * @property {number} radius of a node's circle
 * @property {boolean} hasLabelsInside whether role and term fit inside the circle
 * @property {boolean} hasLabels whether there's room for them at all
 * @property {number} roleHeight room for the role alone, between a circle and a lane below it
 * @property {number} y centre of the circles
 * @property {number} lanes how many there is room for
 * @property {number} box size of the box that a node has on each lane
 * @property {Side} above measures of the lanes above the row
 * @property {Side} below measures of those below it, which are used rarely and get less space
 * @property {number} tray height of the queues above the circles; 0 if no node has one
 * @property {number | null} sharesY top of the lines that say what a node is busy with, if there's room
 * @property {number} busY the height at which the first client's link turns towards its node
 * @property {number} busPitch from one client's link to the next
 * @property {number} logY top of the logs; for stacks, of their first entries
 * @property {number} bottom the end of a node's column: below its log, or above the logs drawn as rows
 * @property {boolean} isStacked whether each log is a stack below its node, and messages travel on the lanes themselves
 * @property {Chip} chip the size of an entry in a stack, and of a write that travels
 * @property {number} laneStep from one lane to the next, if they all lie above the row; 0 if each keeps to its side of a split
 * @property {number} columns entries shown of each log
 * @property {number} aside width beside rows that show whole logs; 0 for others
 * @property {number} detailsWidth width beside other rows, for their lag and values; 0 if they have none
 * @property {number} positionsWidth width after that, for a real system's positions
 * @property {number} rowsHead height above the first row, for the indexes and the clients' answers
 * @property {number} rowsFoot height below the last row, for a note
 * @property {number} rowPitch from one node's row to the next, for logs drawn as rows; 0 if they aren't
 * @property {number} [sidesY] top of a partition's sides, if each client stands on its own side
 * @property {number} foot height of the regions' names and round trips, below `bottom`; 0 without regions
 * @property {SubjectCast} [subjects]
 * @property {number} cardsY top of the cards with the nodes' values
 * @property {number} cardHeight
 * @property {number} insideY top of the opened entry
 * @property {number} insideHeight
 * @property {number} metersY top of the meters, which every part of the picture shows
 * @property {number} meterPitch
 * @property {Record<string, Point>} nodes from left to right
 * @property {Record<string, Point & { width: number, height: number }>} clients centres
 * @property {Layout["clients"]} others centres of the other actors
 */

/** @typedef {{ width: number, height: number, pitch: number, size: number }} Chip with the distance between two in a stack, and the size of its type */
/**
 * The measures of the lanes on one side of the row.
 * @typedef {object} Side
 * @property {number} drop from a circle's edge to the first lane
 * @property {number} ride between a lane and the messages beside it
 * @property {number} hub height of the speaker's count of votes or copies; 0 if there's none
 */
/**
 * @typedef {object} Size
 * @property {number} radius the least for a node's circle
 * @property {number} box
 * @property {number} client height of a client's box
 * @property {number} meter from one meter to the next; a card of values is a third higher
 * @property {number} approach from there to the lanes
 * @property {Side} above
 * @property {Side} below
 * @property {boolean} [isLargest]
 * @property {boolean} [isBrief] true for the last resort
 */

const MARGIN = 10;
const CLIENT_WIDTH = 156;
/** A client's box with a face, and the least width at which that stands beside both lines. */
const FACE_WIDTH = 196;
export const FACE_FROM = 140;
/** Clients shrink to this width before other actors get a row of their own. */
const CLIENT_WIDTH_MIN = 110;
const CLIENT_WIDTH_ON_SIDE_MIN = 90;
const CLIENT_GAP = 16;
/** Space below the logs for the name of a partition's side. */
export const SIDE_NAME_HEIGHT = 14;
/** A line of a card that has timestamps: one for its value's, and one below it for the value before. */
export const STAMP_HEIGHT = 17;
/** Between a lane's box and its hub. */
const HUB_GAP = 4;
/** From the path of a message to the edge of its words. */
const WORDS_REACH = 6;
const LABELS_HEIGHT = 36;
const LABELS_GAP = 16;
const ROLE_HEIGHT = 19;
export const TRAY_HEIGHT = 38;
/** The label on a tray that refuses requests. */
export const LID_HEIGHT = 18;
const SHARES_HEIGHT = 34;
const RADIUS_MAX = 64;
/** The radius and the widths that a picture needs before it's enlarged. */
const ROOMY = { radius: 54, column: 124, width: 660, cell: 32, stacksWidth: 760, stacksHeight: 300 };
/** The height that lanes, circles and stacks must have left, for all else to have each of the larger `SIZES`. */
const STACKS_FROM = [310, 250, 210];
/** A write that waits on its lane in a picture without stacks. */
const SMALL_CHIP = { width: 40, height: 20, pitch: 24, size: 12 };
const COLUMN_MAX = 290;
/** The least widths in large print: of a node's column, of one with a queue, and of a client with its gap. */
const PRINT_MIN = { column: 42, tray: 64, client: 74 };
const INSIDE_HEIGHT_MIN = 52;
/** Above and below the picture. */
const EDGE = 5;

/** @param {number} drop @param {number} ride @param {number} hub @returns {Side} */
const sideWith = (drop, ride, hub) => ({ drop, ride, hub });
/**
 * The sizes to choose from, largest first. Where several diagrams share the window, there's no room for hubs:
 * the boxes can still be counted.
 * @type {Size[]}
 */
const SIZES = [
  {
    radius: 39,
    box: 22,
    client: 42,
    meter: 36,
    approach: 26,
    above: sideWith(40, 24, 38),
    below: sideWith(32, 16, 22),
    isLargest: true,
  },
  {
    radius: 26,
    box: 18,
    client: 38,
    meter: 30,
    approach: 25,
    above: sideWith(32, 18, 22),
    below: sideWith(30, 16, 22),
  },
  {
    radius: 26,
    box: 18,
    client: 36,
    meter: 26,
    approach: 25,
    above: sideWith(32, 16, 0),
    below: sideWith(26, 13, 0),
  },
  {
    radius: 22,
    box: 16,
    client: 34,
    meter: 22,
    approach: 25,
    above: sideWith(28, 12, 0),
    below: sideWith(24, 11, 0),
    isBrief: true,
  },
];
/** The offsets at which four lanes above the row reach a circle, as multiples of the usual one. */
const STACKED_PORTS = [0, 0.8, -0.7, 1.2];

/**
 * Everything that needs a place on the diagram.
 * @typedef {object} Cast
 * @property {string[]} nodes letters in order
 * @property {string[]} clients digits in order
 * @property {string[]} [others] actors that are neither: a person, a controller, watchers, a store, a proxy
 * @property {number} lanes how many lanes there have to be room for
 * @property {string[][] | null} [sides] the nodes and clients on each side of a partition
 * @property {import("./region-row.js").Row} [row] the nodes' places, if there are regions
 * @property {boolean} [hasTrays] whether a node has a limited capacity
 * @property {number} [positions] how many of a real system's positions each log has
 * @property {boolean} [hasOwnLanes] true if no two speakers share a side of a partition
 * @property {SubjectCast} [subjects]
 * @property {import("../look.js").Look} [look]
 * @property {Part} [part]
 * @property {boolean} [lacksClients] true if the clients and other actors lie outside the box
 * @property {LogStyle} [logs]
 * @property {number} [aside] as in the layout
 * @property {number} [columns] entries to show of each log; a stack may show fewer
 * @property {boolean} [hasLongLabels] true if those need wide columns
 */
/** @typedef {{ meters: number, hasCards: boolean, hasStamps: boolean, hasInside: boolean, hasFaces: boolean, hasIndex: boolean, keyWidth: number }} SubjectCast the room that `subjects/` needs */
/** @typedef {"columns" | "rows" | "none"} LogStyle a stack below each node, all logs as rows below the picture, or neither */
/** @typedef {"all" | "nodes" | "rows"} Part what to fit into the box: everything, only the nodes with their lanes, or only the logs as rows */

/** Return the heights that don't depend on how the logs are drawn. @param {Cast} cast @param {Size} size @param {boolean} hasOthersRow */
function commonHeightsOf({ clients, subjects }, { client, meter }, hasOthersRow) {
  const boxes = (hasOthersRow ? client + EDGE : 0) + client + 5 * Math.max(0, clients.length - 2);
  const inside = subjects?.hasInside ? Math.max(INSIDE_HEIGHT_MIN, meter * 2) : 0;
  const cards = subjects?.hasCards
    ? Math.round((meter * 4) / 3) + (subjects.hasStamps ? 2 * STAMP_HEIGHT : 0)
    : 0;
  return { boxes, inside, meters: (subjects?.meters ?? 0) * meter + inside, cards };
}

/**
 * Return the height that a picture without stacks needs above and below its circles, and for its logs.
 * @param {Cast} cast @param {Size} size @param {number} lanes @param {boolean} hasOthersRow
 */
function heightsOf(cast, size, lanes, hasOthersRow) {
  const { hasTrays, logs, part = "all" } = cast;
  const { box, approach, above, below } = size;
  const { cards, inside, meters, ...common } = commonHeightsOf(cast, size, hasOthersRow);
  const boxes = common.boxes + approach;
  const over =
    laneHeight(box, above) + (lanes > 2 ? outerStep(box, above) : 0) + (hasTrays ? TRAY_HEIGHT : 0);
  // Without a hub, the messages reach furthest, and the logs come right after them.
  const inner = Math.max(laneHeight(box, below), below.drop + below.ride + WORDS_REACH);
  const lane = inner + (lanes > 3 ? outerStep(box, below) : 0);
  const rows = rowsOf(cast, size);
  const log = logs === "rows" && part !== "nodes" ? rows.head + rowCount(cast) * rows.pitch + rows.foot : 0;
  const under = Math.max(lanes > 1 ? lane : 0, LABELS_HEIGHT + (hasTrays ? SHARES_HEIGHT : 0));
  const foot = cards + SIDE_NAME_HEIGHT + (cast.row?.foot ?? 0);
  const cluster = (hasClients(cast) ? boxes : headroom(cast)) + over + under + foot;
  const sum = 2 * EDGE + log + meters + (part === "rows" ? 0 : cluster);
  return { boxes, over, under, cards, inside, meters, log, sum };
}

/** @param {Cast} cast */
const isStacked = ({ logs = "columns", part = "all" }) => logs === "columns" && part === "all";

/** Return the room below stacks for the names of a partition's sides. A box too low for the clients has none to spare. @param {Cast} cast */
const sideNameHeight = ({ lacksClients, sides }) => (lacksClients && !sides ? 4 : SIDE_NAME_HEIGHT);

/** Return the height of all but the lanes, circles and stacks. @param {Cast} cast @param {Size} size @param {boolean} hasOthersRow */
function heightAroundStacks(cast, size, hasOthersRow) {
  const { boxes, cards, meters } = commonHeightsOf(cast, size, hasOthersRow);
  const work = cast.hasTrays ? TRAY_HEIGHT + SHARES_HEIGHT : 0;
  const foot = sideNameHeight(cast) + (cast.row?.foot ?? 0);
  return 2 * EDGE + (hasClients(cast) ? boxes : headroom(cast)) + work + cards + foot + meters;
}

/** @param {Cast} cast */
const hasClients = ({ part = "all", lacksClients }) => part === "all" && !lacksClients;

/** Return the height that roles need if they don't fit inside their circles, and a lane has their place below. @param {number} width @param {Cast} cast */
function roleHeightOf(width, { look, lanes, row, nodes }) {
  const column = (width - 2 * MARGIN) / (row?.span ?? nodes.length);
  return look?.dropsDetails && lanes > 1 && column >= LABELS_BELOW_FROM ? ROLE_HEIGHT : 0;
}

/** Return as much of a picture as is readable in a box. The clients go first, and then the logs, unless they're given. @param {import("../svg.js").Extent} room @param {Cast} cast @returns {Cast} */
export function fittingCast({ width, height }, cast) {
  const fits = (/** @type {Cast} */ each) => leastHeight(width, each) * SCALE_MIN <= height;
  return (
    [cast, { ...cast, lacksClients: true }].find(fits) ?? { ...cast, part: cast.aside ? "rows" : "nodes" }
  );
}

/** Return whether the actors need a row of their own, above the clients. @param {number} width @param {Cast} cast */
const needsOthersRow = (width, cast) =>
  Boolean(cast.others?.length) && (boxesWidth(cast) > width || cast.row?.hasGuests === true);

/** Return the width of all clients and actors in one row. @param {Cast} cast */
const boxesWidth = ({ clients, others = [] }) =>
  clients.length * (CLIENT_WIDTH_MIN + CLIENT_GAP) + others.length * (CLIENT_WIDTH + CLIENT_GAP) + 2 * MARGIN;

/** Return the height of a picture's most compact form. In a lower box, it's reduced. @param {number} width @param {Cast} cast */
export function leastHeight(width, cast) {
  const { lanes, part = "all" } = cast;
  const last = SIZES[SIZES.length - 1];
  if (isStacked(cast))
    return heightAroundStacks(cast, last, needsOthersRow(width, cast)) + leastStackedHeight(cast);
  const { sum } = heightsOf(
    cast,
    last,
    part === "all" ? Math.max(2, lanes) : lanes,
    needsOthersRow(width, cast),
  );
  return sum + (part === "rows" ? 0 : 2 * last.radius + roleHeightOf(width / SCALE_MIN, cast));
}

/** Return the least width at which the labels of large print stay apart. @param {Cast} cast */
export function leastWidth({ nodes, clients, row, hasTrays, part = "all" }) {
  if (part === "rows") return 0;
  const isWhole = part === "all";
  const column = Math.max(
    hasTrays ? PRINT_MIN.tray : PRINT_MIN.column,
    isWhole && row?.hasGuests ? PRINT_MIN.client : 0,
  );
  const columns = (row?.span ?? nodes.length) * column;
  return 2 * MARGIN + Math.max(columns, isWhole ? clients.length * PRINT_MIN.client : 0);
}

/** Return the width that a picture needs before it's enlarged. @param {Cast} cast */
const roomyWidth = (cast) =>
  Math.max(
    isStacked(cast) && cast.nodes.length > 2 ? ROOMY.stacksWidth : ROOMY.width,
    cast.part === "rows" ? 0 : (cast.row?.span ?? cast.nodes.length) * ROOMY.column,
    cast.others?.length ? boxesWidth(cast) : 0,
    cast.aside ? cast.aside + Number(cast.columns) * ROOMY.cell : 0,
  );

/** Scale a picture to its box, and divide its width between the nodes. @param {import("../svg.js").Extent} room @param {Cast} cast @param {number} roomyHeight */
function frameOf(room, cast, roomyHeight) {
  const roomy = { width: roomyWidth(cast), height: roomyHeight };
  const scale = scaleToFit(room, roomy, leastHeight(room.width, cast));
  const [width, height] = [room.width / scale, room.height / scale];
  const isNarrow = width < NARROW_BELOW;
  const column = Math.min(
    (width - 2 * MARGIN) / Math.max(1, cast.row?.span ?? cast.nodes.length),
    COLUMN_MAX,
  );
  const widest = Math.min(
    column * (column < 70 ? 0.42 : isNarrow ? 0.33 : 0.37),
    cast.row ? Math.min(column / 2 - 6, RADIUS_MAX) : RADIUS_MAX,
  );
  return { scale, width, height, isNarrow, column, widest };
}

/**
 * Choose the scale and the sizes for a picture without stacks. They leave room for a second lane and for the names of a partition's sides,
 * so that nothing shrinks when the network splits.
 * @param {import("../svg.js").Extent} room in CSS pixels @param {Cast} cast
 */
function measure(room, cast) {
  const { logs, part = "all" } = cast;
  const hasOthersRow = needsOthersRow(room.width, cast);
  const heightOf = (/** @type {Size} */ size, lanes = cast.lanes) =>
    heightsOf(cast, size, lanes, hasOthersRow).sum;
  // The largest size gives way to the next one while there's a second lane.
  const steadyHeightOf = (/** @type {Size} */ size) =>
    part === "all"
      ? Math.max(heightOf(size, 1), heightOf(size === SIZES[0] ? SIZES[1] : size, 2))
      : heightOf(size);
  const circles = part === "rows" ? 0 : 2;
  const leastPitch = rowsOf(cast, SIZES[0]).pitch;
  const mostPitch = leastPitch < ROW_PITCH.least ? ROW_PITCH.least : rowPitchFor(rowCount(cast));
  const hasRows = logs === "rows" && part !== "nodes";
  const rowsGrowth = hasRows ? rowCount(cast) * (mostPitch - leastPitch) : 0;
  const frame = frameOf(room, cast, steadyHeightOf(SIZES[0]) + circles * ROOMY.radius + rowsGrowth);
  const { width, height, isNarrow, widest } = frame;
  const last = SIZES[SIZES.length - 1];
  const sizes = SIZES.slice(isNarrow ? 1 : 0);
  const leastRadius = (/** @type {Size} */ size) =>
    Math.min(widest, isCloseUp(cast) ? ROOMY.radius : size.radius);
  const steady = sizes.find((each) => steadyHeightOf(each) + circles * leastRadius(each) <= height) ?? last;
  // Only a third lane can make the circles smaller, and only if no size has room for it.
  const crowded = heightOf(SIZES[2]) + circles * SIZES[2].radius <= height ? SIZES[2] : last;
  const free = height + 0.01 - Math.max(steadyHeightOf(steady), heightOf(steady.isBrief ? last : crowded));
  // Tight rows get their height back before the circles grow.
  const tightness = hasRows ? rowCount(cast) * (ROW_PITCH.least - rowsOf(cast, steady).pitch) : 0;
  const growth = Math.max(
    clamp(0, free - circles * last.radius - (circles && roleHeightOf(width, cast)), tightness),
    clamp(
      0,
      free - circles * Math.min(widest, isCloseUp(cast) ? ROOMY.radius : LABELS_INSIDE_FROM),
      rowsGrowth,
    ),
  );
  const steadyRadius = Math.floor(circles ? Math.min(widest, (free - growth) / 2) : widest);
  // Roles take their room from the details, and only then from the circles.
  const roleHeight = steadyRadius < LABELS_INSIDE_FROM ? roleHeightOf(width, cast) : 0;
  const leftForCircles = roleHeight ? height + 0.01 - heightOf(last) - growth - roleHeight : Infinity;
  const radius = Math.min(steadyRadius, Math.floor(leftForCircles / 2));
  const taken = circles * radius + roleHeight + growth;
  const fits = (/** @type {Size} */ each) => heightOf(each) + taken <= height + 0.01;
  const size = sizes.slice(sizes.indexOf(steady)).find(fits) ?? last;
  const rowPitch = logs === "rows" ? rowsOf(cast, size).pitch + Math.floor(growth / rowCount(cast)) : 0;
  return { frame, size, radius, roleHeight, rowPitch, hasOthersRow };
}

/** Share out the height of a picture whose logs are rows, or left out. @param {import("../svg.js").Extent} room @param {Cast} cast */
function arrangeRows(room, cast) {
  const { clients, lanes, part = "all" } = cast;
  const { frame, size, radius, roleHeight, rowPitch, hasOthersRow } = measure(room, cast);
  const { width, height, column } = frame;
  const heights = heightsOf(cast, size, lanes, hasOthersRow);
  const [tray, shares] = cast.hasTrays ? [TRAY_HEIGHT, SHARES_HEIGHT] : [0, 0];
  const foot = cast.row?.foot ?? 0;
  const under = lanes > 1 ? heights.under + roleHeight : gapBelow(radius, column) + shares;
  const rows = rowsOf(cast, size);
  const rowsGrowth = rowPitch && part !== "nodes" ? rowCount(cast) * (rowPitch - rows.pitch) : 0;
  let spare = height - heights.sum - rowsGrowth;
  if (part !== "rows") spare -= 2 * radius + under - heights.under;
  /** Return a share of the spare height, up to a limit. @param {number} most */
  const spend = (most, share = 1) => {
    const spent = part === "rows" ? 0 : Math.floor(clamp(0, spare * share, most));
    spare -= spent;
    return spent;
  };
  // Spare height goes to the captions and to the links.
  const strip = hasClients(cast) && frame.isNarrow ? spend(40) : 0; // A phone has no room beside the clients.
  const drop = spend(16, 0.3);
  const approach = strip + (hasClients(cast) ? spend(44, 0.5) : 0);
  const lowerDrop = lanes > 1 ? spend(14, 0.5) : 0;

  // The rest centres the picture. A part that isn't wanted lies outside the box.
  const toCircles = heights.boxes + approach + heights.over + drop + radius;
  const toCards = toCircles + radius + under + lowerDrop;
  const toLogs = toCards + heights.cards + SIDE_NAME_HEIGHT + foot;
  const outside = hasClients(cast) ? 0 : part === "rows" ? toLogs : heights.boxes - headroom(cast);
  const start = Math.round(EDGE + spare / 2 - outside);
  const y = start + toCircles;
  const bottom = start + toLogs + 2 - foot;
  const metersY = bottom + foot - (part === "rows" || foot ? 2 : 5);
  const top = start + (hasOthersRow ? size.client + EDGE : 0);
  const measures = {
    ...frame,
    radius,
    roleHeight,
    rowPitch,
    isStacked: false,
    chip: SMALL_CHIP,
    laneStep: 0,
    hasLabels: radius >= LABELS_INSIDE_FROM || (column >= LABELS_BELOW_FROM && lanes < 2),
    y,
    above: { ...size.above, drop: size.above.drop + tray + drop },
    below: { ...size.below, drop: size.below.drop + roleHeight + lowerDrop },
    sharesY: lanes > 1 ? null : y + radius + gapBelow(radius, column) + 2,
    busY: top + size.client + 18,
    busPitch: clamp(3, (start + heights.boxes + approach - top - size.client - 22) / clients.length, 9),
    logY: start + toLogs + heights.meters,
    bottom,
    cardsY: start + toCards,
    metersY,
    ...divideRows(room.width, cast, width),
    rowsHead: rows.head,
    rowsFoot: rows.foot,
  };
  return { measures, size, start, top };
}

/**
 * Share out the height of a picture with stacks. Nothing here depends on the speakers, the sides or the entries, so
 * nothing moves during a run.
 * @param {import("../svg.js").Extent} room @param {Cast} cast @returns {ReturnType<typeof arrangeRows>}
 */
function arrangeStacks(room, cast) {
  const hasOthersRow = needsOthersRow(room.width, cast);
  const around = (/** @type {Size} */ each) => heightAroundStacks(cast, each, hasOthersRow);
  const frame = frameOf(room, cast, around(SIZES[0]) + ROOMY.stacksHeight);
  const free = (/** @type {Size} */ each) => frame.height - around(each);
  const size = SIZES.find((each, place) => free(each) >= STACKS_FROM[place]) ?? SIZES[SIZES.length - 1];
  const { radius, chip, count, lanesHeight, drop, labels, hasLabels, spare } = sizeStacks(
    frame,
    cast,
    free(size),
  );
  const { boxes, cards } = commonHeightsOf(cast, size, hasOthersRow);
  const [tray, shares] = cast.hasTrays ? [TRAY_HEIGHT, SHARES_HEIGHT] : [0, 0];
  // On a phone, the words below a picture keep changing its box. It would move each time if it were centred.
  const lanesTop = Math.round(
    EDGE + (frame.isNarrow ? 0 : spare / 2) + (hasClients(cast) ? boxes : headroom(cast)),
  );
  const start = lanesTop - boxes - (hasClients(cast) ? 0 : lanesTop);
  const top = start + (hasOthersRow ? size.client + EDGE : 0);
  const y = lanesTop + lanesHeight + tray + radius;
  const cardsY = y + radius + labels + shares;
  const logY = cardsY + cards + STACK_HEAD_HEIGHT;
  const bottom = logY + count * chip.pitch + sideNameHeight(cast) + 2;
  const side = sideWith(drop + tray, 0, 0);
  const measures = {
    ...frame,
    radius,
    roleHeight: labels >= ROLE_HEIGHT && radius < LABELS_INSIDE_FROM ? ROLE_HEIGHT : 0,
    rowPitch: 0,
    isStacked: true,
    chip,
    laneStep: cast.hasOwnLanes
      ? 0
      : Math.min(24, (lanesHeight - drop - 10) / Math.max(1, Math.min(4, cast.lanes) - 1)),
    hasLabels,
    y,
    above: side,
    below: side,
    sharesY: y + radius + labels + 2,
    busY: top + size.client + 12,
    busPitch: 4,
    logY,
    bottom,
    cardsY,
    metersY: bottom + (cast.row?.foot ?? 0) - 2,
    columns: count,
    detailsWidth: 0,
    positionsWidth: 0,
    rowsHead: 0,
    rowsFoot: 0,
  };
  return { measures, size, start, top };
}

/**
 * Lay the picture out so that it fills a box.
 * @param {import("../svg.js").Extent} room in CSS pixels @param {Cast} cast @returns {Layout}
 */
export function layOut(room, cast) {
  const { nodes, clients, others = [], lanes, part = "all" } = cast;
  const { measures, size, start, top } = (isStacked(cast) ? arrangeStacks : arrangeRows)(room, cast);
  const { width, column, radius, y, metersY } = measures;
  const hasOthersRow = top > start;
  const span = cast.row?.span ?? nodes.length;
  const { cards, meters, inside } = commonHeightsOf(cast, size, hasOthersRow);
  /** @type {Layout} */
  const layout = {
    ...measures,
    look: cast.look ?? DEFAULT_LOOK,
    part,
    isCompact: !size.isLargest,
    hasLabelsInside: radius >= LABELS_INSIDE_FROM,
    lanes,
    box: size.box,
    tray: cast.hasTrays ? TRAY_HEIGHT : 0,
    subjects: cast.subjects,
    cardHeight: cards,
    insideY: metersY + meters - inside,
    insideHeight: inside,
    meterPitch: size.meter,
    foot: cast.row?.foot ?? 0,
    aside: cast.aside ?? 0,
    nodes: Object.fromEntries(
      nodes.map((id, place) => [
        id,
        { x: Math.round(width / 2 + ((cast.row?.centres[id] ?? place + 0.5) - span / 2) * column), y },
      ]),
    ),
    clients: {},
    others: {},
  };
  // Clients line up above the first leader, and other actors on the right or, without room, in a row above.
  const edge = Math.min(
    width - MARGIN,
    width / 2 + Math.max(span * column, ROOMY.width, 180 * (clients.length + others.length)) / 2,
  );
  const end = edge - (hasOthersRow ? 0 : others.length * (CLIENT_WIDTH + CLIENT_GAP));
  const port = (layout.nodes[nodes[0]]?.x ?? 0) - asideOf(layout);
  layout.clients = lineUp(clients, port, end, top, size.client, MARGIN, clientWidth(layout));
  layout.others = lineUp(others, width, edge, start, size.client);
  if (cast.sides && !cast.row && others.length === 0 && hasClients(cast))
    takeSides(layout, cast.sides, top, size.client);
  return layout;
}

/**
 * Move each client above the nodes that it can reach, if there's room for all of them.
 * @param {Layout} layout @param {string[][]} sides @param {number} top @param {number} height
 */
function takeSides(layout, sides, top, height) {
  const { nodes, clients, column } = layout;
  /** @type {Layout["clients"]} */
  const moved = {};
  for (const side of sides) {
    const xs = side.flatMap((name) => nodes[name]?.x ?? []);
    const [first, last, half] = [Math.min(...xs), Math.max(...xs), column / 2 - MARGIN];
    if (xs.length === 0 || last - first > column * (xs.length - 0.5)) return; // Its nodes aren't neighbours.
    const own = side.filter(isClient);
    Object.assign(
      moved,
      lineUp(own, first - asideOf(layout), last + half, top, height, first - half, clientWidth(layout)),
    );
  }
  if (Object.keys(clients).every((name) => moved[name]?.width >= CLIENT_WIDTH_ON_SIDE_MIN))
    Object.assign(layout, { clients: moved, sidesY: top - 5 });
}

/** Return the most that a client's box needs. @param {Layout} layout */
export const clientWidth = ({ subjects }) => (subjects?.hasFaces ? FACE_WIDTH : CLIENT_WIDTH);

/** Return the room above an excerpt's lanes, for their labels and messages, or for a stopwatch. A phone has no more to spare. @param {Cast} cast */
const headroom = ({ look }) =>
  (look?.isLargePrint ? 26 : 0) + (["wait", "leaderless"].includes(look?.gauge ?? "") ? 22 : 0);

/** Return the height of one side's lane, from a circle's edge to the end of its hub. @param {number} box @param {Side} side */
const laneHeight = (box, { drop, hub }) => drop + box / 2 + (hub > 0 ? hub + HUB_GAP : 0);

/** Return the height below a circle without a lane there: more if its labels don't fit inside. @param {number} radius @param {number} column */
const gapBelow = (radius, column) =>
  radius < LABELS_INSIDE_FROM && column >= LABELS_BELOW_FROM ? LABELS_HEIGHT : LABELS_GAP;

/**
 * Return a row of boxes, with the first as near to `x` as the row's `start` and `end` allow.
 * @param {string[]} names @param {number} x @param {number} end @param {number} top @param {number} height
 */
export function lineUp(names, x, end, top, height, start = MARGIN, widest = CLIENT_WIDTH) {
  const room = end - start - (names.length - 1) * CLIENT_GAP;
  const width = Math.floor(Math.min(widest, room / names.length));
  const pitch = width + CLIENT_GAP;
  const first = Math.max(start + width / 2, Math.min(x, end - width / 2 - (names.length - 1) * pitch));
  return Object.fromEntries(
    names.map((name, position) => [
      name,
      { x: Math.round(first + position * pitch), y: top + height / 2, width, height },
    ]),
  );
}

// --- lanes ---------------------------------------------------------------------------------------

/** Return -1 for a lane above the row, and 1 for one below it. They alternate, unless stacks stand below. @param {Layout} layout @param {number} lane */
export const sideOf = ({ isStacked }, lane) => (isStacked || lane % 2 === 0 ? -1 : 1);

/** Return whether a lane is the outer one on its side. @param {number} lane */
const isOuter = (lane) => lane % 4 > 1;

/** Return the measures of a lane's side. @param {Layout} layout @param {number} lane */
export const measuresOf = (layout, lane) => (sideOf(layout, lane) < 0 ? layout.above : layout.below);

/** Return the distance between the two lanes on one side. @param {number} box @param {Side} side */
const outerStep = (box, { hub }) => box + HUB_GAP + hub + 12;

/** Return the height of a lane's line. @param {Layout} layout @param {number} lane */
export function laneY(layout, lane) {
  const measures = measuresOf(layout, lane);
  const outer = isOuter(lane) ? outerStep(layout.box, measures) : 0;
  const outward = layout.radius + measures.drop + (layout.isStacked ? lane * layout.laneStep : outer);
  return layout.y + sideOf(layout, lane) * outward;
}

/** Return how far right of a node's centre a lane's drop is: an outer lane's drops pass the inner lane's boxes. @param {Layout} layout @param {number} lane */
export function portOf({ column, radius, isStacked, laneStep }, lane) {
  const most = Math.min(radius * 0.6, column * 0.3);
  if (isStacked) return laneStep > 0 ? most * STACKED_PORTS[lane % 4] : 0;
  return isOuter(lane) ? most : 0;
}

/** Return where a lane's drop ends: just outside the circle, at its tray, or below its role. @param {Layout} layout @param {number} lane */
export function landingY(layout, lane) {
  const reach = layout.radius + 7;
  if (layout.tray > 0 && sideOf(layout, lane) < 0) return layout.y - reach - layout.tray;
  if (layout.roleHeight > 0 && sideOf(layout, lane) > 0) return layout.y + reach + layout.roleHeight;
  return layout.y + sideOf(layout, lane) * Math.sqrt(reach ** 2 - portOf(layout, lane) ** 2);
}

/** Return the width of a lane's hubs. @param {Layout} layout @param {number} lane */
export const hubWidth = (layout, lane) =>
  Math.min(measuresOf(layout, lane).hub > 30 ? 76 : 62, layout.column - 4);

/** Return the centre of a speaker's hub. @param {Layout} layout @param {string} speaker @param {number} lane @returns {Point} */
export function hubAt(layout, speaker, lane) {
  const { hub } = measuresOf(layout, lane);
  return {
    x: layout.nodes[speaker].x + portOf(layout, lane),
    y: laneY(layout, lane) + sideOf(layout, lane) * (layout.box / 2 + HUB_GAP + hub / 2),
  };
}

/**
 * Return the path from a speaker along its lane to another node. Questions ride on the outer side of the
 * line, and answers on the inner side. Above stacks, and without words, both travel on the line itself.
 * @param {Layout} layout @param {number} lane @param {string} speaker @param {string} node @param {boolean} isAnswer
 * @returns {Point[]}
 */
export function lanePath(layout, lane, speaker, node, isAnswer, isOnLine = layout.isStacked) {
  const port = portOf(layout, lane);
  const from = layout.nodes[speaker].x + port;
  const to = layout.nodes[node].x + port;
  const side = Math.sign(to - from) || 1;
  const { ride } = measuresOf(layout, lane);
  const y = laneY(layout, lane) + (isOnLine ? 0 : sideOf(layout, lane) * (isAnswer ? -ride : ride));
  const path = [
    { x: from + (isOnLine ? 0 : side * (isAnswer ? 18 : hubWidth(layout, lane) / 2 - 6)), y },
    { x: to, y },
    { x: to, y: landingY(layout, lane) + sideOf(layout, lane) * 8 },
  ];
  return isAnswer ? path.reverse() : path;
}

// --- clients -------------------------------------------------------------------------------------

/** How far left of a node's centre the clients' links pass its hub. @param {Layout} layout */
function asideOf({ column, tray, sidesY, foot, isStacked, radius }) {
  if (isStacked && tray === 0) return Math.round(radius * 0.7); // There's no hub to pass.
  // On the border of a side or a region, a link would look cut.
  const margin = sidesY === undefined && !foot ? 2 : column * 0.16;
  return tray > 0 ? Math.min(36, column * 0.36) : Math.min(56, column * 0.5 - margin);
}

/**
 * Return the path from a client to a node: down, across at a height of its own, and past the hub on its left.
 * @param {Layout} layout @param {string} client @param {string} node
 * @returns {Point[]}
 */
export function clientPath(layout, client, node) {
  const from = layout.clients[client];
  const { x: centre, y } = layout.nodes[node];
  const position = Object.keys(layout.clients).indexOf(client);
  // Links go straight into a tray, side by side.
  const pitch =
    layout.tray > 0
      ? asideOf(layout) / Object.keys(layout.clients).length
      : -Math.min(9, layout.column * 0.06);
  const x = centre - asideOf(layout) + position * pitch;
  const reach = layout.radius + 7;
  const port = Math.min(centre - x, layout.tray > 0 ? Infinity : reach * 0.88);
  const end = {
    x: centre - port,
    y: layout.tray > 0 ? landingY(layout, 0) : y - Math.sqrt(reach ** 2 - port ** 2),
  };
  const busY = layout.busY + position * layout.busPitch;
  const isBelow = Math.abs(from.x - x) <= (layout.isStacked ? from.width / 2 - 12 : 1);
  const path = [{ x: isBelow ? x : from.x, y: from.y + from.height / 2 + 3 }];
  if (!isBelow) path.push({ x: from.x, y: busY }, { x, y: busY });
  if (centre - x > port + 1) path.push({ x, y: end.y - 16 });
  return [...path, end];
}

/** Return whether an address is a client's: digits, not a letter. @param {string} address */
export const isClient = (address) => address >= "0" && address <= "9";
