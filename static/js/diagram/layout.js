// @ts-check
/**
 * The diagram's layout: where everything stands, and the paths that messages take.
 *
 * One unit is at least one CSS pixel, and more on a big screen. Nodes form one row in letter order, with
 * their logs below and the clients above. Whoever addresses all others, a leader or a candidate, has a lane
 * past the whole row, with a drop to each node. A message's place is its address: its lane names the speaker,
 * its column the other node. Lanes lie on both sides of the row, so that two of them never cross.
 */
import { clamp } from "./svg.js";

/**
 * @typedef {object} Layout
 * @property {number} width
 * @property {number} height
 * @property {boolean} isNarrow on a phone
 * @property {boolean} isCompact with little height: text and boxes are smaller
 * @property {number} zoom CSS pixels per unit
 * @property {number} column width of a node's column
 * @property {number} radius of a node's circle
 * @property {boolean} hasLabelsInside whether role and term fit inside the circle
 * @property {boolean} hasLabels whether there's room for them at all
 * @property {number} y centre of the circles
 * @property {number} lanes how many there is room for
 * @property {number} box size of the box that a node has on each lane
 * @property {Side} above measures of the lanes above the row
 * @property {Side} below measures of those below it, which are used rarely and get less space
 * @property {number} tray height of the queues above the circles; 0 if no node has one
 * @property {number | null} sharesY top of the lines that say what a node is busy with, if there's room
 * @property {number} busY the height at which the first client's link turns towards its node
 * @property {number} busPitch from one client's link to the next
 * @property {number} logY top of the logs
 * @property {number} bottom the end of a node's column: below its log, or above the logs drawn as rows
 * @property {number} positions rows for a real system's positions below each log
 * @property {number} cellRows rows of cells in one log
 * @property {number} columns entries shown of each log, for logs drawn as rows
 * @property {number} rowPitch from one node's row to the next, for logs drawn as rows; 0 if they aren't
 * @property {number} [sidesY] top of a partition's sides, if each client stands on its own side
 * @property {Record<string, Point>} nodes
 * @property {Record<string, Point & { width: number, height: number }>} clients centres
 * @property {Layout["clients"]} others centres of the other actors
 */

/**
 * The measures of the lanes on one side of the row.
 * @typedef {object} Side
 * @property {number} drop from a circle's edge to the first lane
 * @property {number} ride between a lane and the messages beside it
 * @property {number} hub height of the speaker's count of votes or copies; 0 if there's none
 */
/** @typedef {{ box: number, client: number, approach: number, above: Side, below: Side }} Size */

const MARGIN = 10;
const CLIENT_WIDTH = 156;
/** Clients shrink to this width before other actors get a row of their own. */
const CLIENT_WIDTH_MIN = 110;
const CLIENT_WIDTH_ON_SIDE_MIN = 90;
const CLIENT_GAP = 16;
export const CELL_HEIGHT = 32;
/** A row of cells, with its applied bar and a gap. */
export const CELL_PITCH = CELL_HEIGHT + 11;
export const POSITION_PITCH = 21;
/** Height of a log without its cells: heading, terms, a note, the store and the discarded entries. */
const LOG_LINES_HEIGHT = 90;
/** Space below the logs for the name of a partition's side. */
export const SIDE_NAME_HEIGHT = 14;
/** Between a lane's box and its hub. */
const HUB_GAP = 4;
/** Role and term fit inside circles from this radius, and below them in columns from this width. */
const LABELS_INSIDE_FROM = 39;
const LABELS_BELOW_FROM = 64;
const LABELS_HEIGHT = 32;
const LABELS_GAP = 8;
export const TRAY_HEIGHT = 38;
const SHARES_HEIGHT = 34;
const RADIUS_MAX = 64;
/** Between whatever is below the circles and the logs. */
const LOG_GAP = 10;
const RADIUS_MIN = 26;
/** Space for a caption above the lanes, on a page that makes room. Others have enough beside the clients. */
const CAPTION_HEIGHT = 56;

/** Logs as rows: the lines with the indexes and the clients' answers above them, and the one with a note below them. */
export const ANSWERS_HEIGHT = 40;
const ROWS_NOTE_HEIGHT = 26;
/** Entries shown of each log, unless a page needs fewer. */
export const COLUMNS = 8;
const ROW_PITCH = { least: 24, most: 40 };

/**
 * The sizes to choose from, largest first. Where several diagrams share the window, there's no room for hubs:
 * the boxes can still be counted.
 * @type {Size[]}
 */
const SIZES = [
  {
    box: 22,
    client: 44,
    approach: 40,
    above: { drop: 50, ride: 25, hub: 40 },
    below: { drop: 36, ride: 18, hub: 22 },
  },
  {
    box: 18,
    client: 38,
    approach: 25,
    above: { drop: 32, ride: 18, hub: 22 },
    below: { drop: 36, ride: 18, hub: 22 },
  },
  {
    box: 18,
    client: 36,
    approach: 23,
    above: { drop: 32, ride: 16, hub: 0 },
    below: { drop: 26, ride: 13, hub: 0 },
  },
];
/** Corners of a message's path are rounded by this much. */
const BEND = 14;

/**
 * Everything that needs a place on the diagram.
 * @typedef {object} Cast
 * @property {string[]} nodes letters in order
 * @property {string[]} clients digits in order
 * @property {string[]} [others] actors that are neither: a person, a controller, watchers, a store, a proxy
 * @property {number} lanes how many lanes there have to be room for
 * @property {boolean} isSplit whether a partition's sides have to be named
 * @property {string[][] | null} [sides] the nodes and clients on each side of it
 * @property {boolean} [hasTrays] whether a node has a limited capacity
 * @property {number} [positions] rows wanted below each log, if there's room
 * @property {LogStyle} [logs]
 * @property {number} [columns] entries to show of each log, for logs drawn as rows
 */
/** @typedef {"columns" | "rows" | "none"} LogStyle a log below each node, all logs as rows below the picture, or neither */

/**
 * @param {number} roomWidth in CSS pixels
 * @param {number} roomHeight in CSS pixels; the picture may need more, see `Layout.height`
 * @param {Cast} cast
 * @param {boolean} canGrow whether the page makes room for a picture that needs more height, as on a phone
 * @returns {Layout}
 */
export function layOut(roomWidth, roomHeight, cast, canGrow = false) {
  const { nodes, clients, others = [], lanes, isSplit, logs = "columns", columns = COLUMNS } = cast;
  const [tray, shares] = cast.hasTrays ? [TRAY_HEIGHT, SHARES_HEIGHT] : [0, 0];
  const isNarrow = roomWidth < 620;
  const hasRows = logs === "rows";
  const hasColumns = logs === "columns";
  // Columns need the most width. Without them, the picture can be larger.
  const zoom = clamp(1, Math.min(roomWidth / (hasColumns ? 1080 : 800), roomHeight / 600), 1.7);
  const [width, height] = [roomWidth / zoom, roomHeight / zoom];
  const column = Math.min((width - 2 * MARGIN) / Math.max(1, nodes.length), 330);
  const widest = Math.min(column * (column < 70 ? 0.42 : isNarrow ? 0.33 : 0.35), RADIUS_MAX);
  const edge = isNarrow ? 6 : 8;
  const crowd = 6 * Math.max(0, clients.length - 1);
  const stripOf = (/** @type {Size} */ { box, above }) =>
    canGrow ? CAPTION_HEIGHT + (lanes > 2 ? outerStep(box, above) : 0) : 0;
  const isRowFull =
    clients.length * (CLIENT_WIDTH_MIN + CLIENT_GAP) + others.length * CLIENT_WIDTH > width - 2 * MARGIN;
  const othersRow = others.length > 0 && isRowFull ? SIZES[0].client + edge : 0;
  // A page that grows makes room for things when they're needed. So does a real system, for its positions.
  const isThrifty = canGrow || cast.positions !== undefined;
  const namesHeight = isThrifty && !isSplit ? 0 : SIDE_NAME_HEIGHT;
  let rowPitch = hasRows ? rowPitchFor(nodes.length) : 0;
  const rowsHeight = () => ANSWERS_HEIGHT + nodes.length * rowPitch + ROWS_NOTE_HEIGHT;
  let logHeight = namesHeight + (hasRows ? rowsHeight() : hasColumns ? LOG_LINES_HEIGHT + CELL_PITCH : 0);

  const heightOf = (/** @type {Size} */ size) => {
    const above =
      2 * edge + size.client + size.approach + crowd + stripOf(size) + laneHeight(size, size.above);
    const isLater = isThrifty && lanes < 2;
    const below = isLater
      ? gapBelow(widest, column) + shares
      : Math.max(laneHeight(size, size.below), LABELS_HEIGHT + shares);
    return othersRow + above + tray + below + LOG_GAP + logHeight;
  };
  const least = Math.min(RADIUS_MIN, widest);
  // Positions may make the picture compact, but must not push the roles out of the circles.
  const labelled = Math.min(LABELS_INSIDE_FROM, widest);
  const wanted = hasColumns && column >= LABELS_BELOW_FROM ? (cast.positions ?? 0) : 0;
  const positions =
    canGrow || heightOf(SIZES[1]) + wanted * POSITION_PITCH + 2 * labelled <= height ? wanted : 0;
  logHeight += positions * POSITION_PITCH;
  const size =
    SIZES.slice(isNarrow ? 1 : 0).find(
      (each) => canGrow || heightOf(each) + 2 * (isThrifty ? labelled : least) <= height,
    ) ?? SIZES[SIZES.length - 1];
  if (hasRows && !canGrow) {
    const lack = Math.max(0, heightOf(size) + 2 * least - height);
    rowPitch = Math.max(ROW_PITCH.least, Math.floor(rowPitch - lack / nodes.length));
    logHeight = namesHeight + rowsHeight();
  }
  // Labels that don't fit inside the circles need the space that was saved below them.
  if (!canGrow && isThrifty && lanes < 2 && heightOf(size) + 2 * labelled > height)
    logHeight += gapBelow(least, column) - gapBelow(widest, column);
  const room = (height - heightOf(size)) / 2;
  const hasTwoRows =
    hasColumns &&
    positions === 0 &&
    column < 170 &&
    !isNarrow &&
    room - CELL_PITCH / 2 >= Math.min(widest, LABELS_INSIDE_FROM);
  if (hasTwoRows) logHeight += CELL_PITCH;
  const radius = Math.floor(canGrow ? widest : clamp(least, (height - heightOf(size)) / 2, widest));
  const needed = Math.ceil(heightOf(size) + 2 * radius);
  const whole = canGrow && isNarrow ? needed : Math.max(height, needed);

  // Spare height goes to the clients' links, to the drops and above everything.
  const slack = whole - needed;
  const above = { ...size.above, drop: size.above.drop + tray + Math.min(18, slack * 0.1) };
  const strip = stripOf(size);
  const approach = size.approach + crowd + strip + Math.min(80, slack * 0.8);
  const top = edge + othersRow + Math.min(40, slack * 0.1);
  // What's left then keeps the heads of a lower lane's arrows apart.
  const left =
    slack - (above.drop - size.above.drop - tray) - Math.min(80, slack * 0.8) - Math.min(40, slack * 0.1);
  const lower = { ...size.below, drop: size.below.drop + Math.floor(clamp(0, left, 14)) };
  const y = Math.round(top + size.client + approach + laneHeight(size, above) + radius);
  // The logs move down while somebody speaks from below the row.
  const below = lanes > 1 ? laneHeight(size, lower) : gapBelow(radius, column) + shares;
  const columnEnd = y + radius + below + LOG_GAP + (lanes > 3 ? outerStep(size.box, size.below) : 0);
  const logY = Math.round(columnEnd + (hasRows ? namesHeight : 0));

  /** @type {Layout} */
  const layout = {
    width,
    height: whole,
    isNarrow,
    isCompact: size !== SIZES[0],
    zoom,
    column,
    radius,
    hasLabelsInside: radius >= LABELS_INSIDE_FROM,
    hasLabels: radius >= LABELS_INSIDE_FROM || (column >= LABELS_BELOW_FROM && lanes < 2),
    y,
    lanes,
    box: size.box,
    above,
    below: lower,
    tray,
    sharesY: lanes > 1 ? null : y + radius + gapBelow(radius, column) + 6,
    busY: top + size.client + 18,
    busPitch: Math.min(9, (approach - strip - 30) / Math.max(1, clients.length)),
    logY,
    bottom: hasRows ? logY - 4 : Math.min(logY + logHeight, whole - 2),
    positions,
    cellRows: hasTwoRows ? 2 : 1,
    columns,
    rowPitch,
    nodes: {},
    clients: {},
    others: {},
  };
  nodes.forEach((id, position) => {
    layout.nodes[id] = { x: Math.round(width / 2 + (position - (nodes.length - 1) / 2) * column), y };
  });
  // Clients line up above the first leader, and other actors on the right or, without room, in a row above.
  const end = width - MARGIN - (othersRow ? 0 : others.length * (CLIENT_WIDTH + CLIENT_GAP));
  const port = (Object.values(layout.nodes)[0]?.x ?? 0) - asideOf(layout);
  layout.clients = lineUp(clients, port, end, top, size.client);
  layout.others = lineUp(others, width, width - MARGIN, top - othersRow, size.client);
  if (cast.sides && others.length === 0) takeSides(layout, cast.sides, top, size.client);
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
    Object.assign(moved, lineUp(own, first - asideOf(layout), last + half, top, height, first - half));
  }
  if (Object.keys(clients).every((name) => moved[name]?.width >= CLIENT_WIDTH_ON_SIDE_MIN))
    Object.assign(layout, { clients: moved, sidesY: top - 5 });
}

/** Return the distance between two rows: smaller if there are many. @param {number} count */
const rowPitchFor = (count) => Math.floor(clamp(ROW_PITCH.least, 160 / count, ROW_PITCH.most));

/** Return the height of one side's lane, from a circle's edge to the end of its hub. @param {Size} size @param {Side} side */
const laneHeight = ({ box }, { drop, hub }) => drop + box / 2 + (hub > 0 ? hub + HUB_GAP : 0);

/** Return the height below a circle without a lane there: more if its labels don't fit inside. @param {number} radius @param {number} column */
const gapBelow = (radius, column) =>
  radius < LABELS_INSIDE_FROM && column >= LABELS_BELOW_FROM ? LABELS_HEIGHT : LABELS_GAP;

/**
 * Return a row of boxes, with the first as near to `x` as the row's `start` and `end` allow.
 * @param {string[]} names @param {number} x @param {number} end @param {number} top @param {number} height
 */
function lineUp(names, x, end, top, height, start = MARGIN) {
  const room = end - start - (names.length - 1) * CLIENT_GAP;
  const width = Math.floor(Math.min(CLIENT_WIDTH, room / names.length));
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

/** Lanes alternate between the space above the row (-1) and the space below it (1). @param {number} lane */
export const sideOf = (lane) => (lane % 2 === 0 ? -1 : 1);

/** Return whether a lane is the outer one on its side. @param {number} lane */
const isOuter = (lane) => lane % 4 > 1;

/** Return the measures of a lane's side. @param {Layout} layout @param {number} lane */
export const measuresOf = ({ above, below }, lane) => (sideOf(lane) < 0 ? above : below);

/** Return the distance between the two lanes on one side. @param {number} box @param {Side} side */
const outerStep = (box, { hub }) => box + HUB_GAP + hub + 12;

/** Return the height of a lane's line. @param {Layout} layout @param {number} lane */
export function laneY(layout, lane) {
  const measures = measuresOf(layout, lane);
  const outward = layout.radius + measures.drop + (isOuter(lane) ? outerStep(layout.box, measures) : 0);
  return layout.y + sideOf(lane) * outward;
}

/** Return how far right of a node's centre a lane's drop is: an outer lane's drops pass the inner lane's boxes. @param {Layout} layout @param {number} lane */
export const portOf = ({ column, radius }, lane) =>
  isOuter(lane) ? Math.min(radius * 0.6, column * 0.3) : 0;

/** Return where a lane's drop ends: just outside the circle, or at its tray. @param {Layout} layout @param {number} lane */
export function landingY(layout, lane) {
  const reach = layout.radius + 7;
  if (layout.tray > 0 && sideOf(lane) < 0) return layout.y - reach - layout.tray;
  return layout.y + sideOf(lane) * Math.sqrt(reach ** 2 - portOf(layout, lane) ** 2);
}

/** Return the width of a lane's hubs. @param {Layout} layout @param {number} lane */
export const hubWidth = (layout, lane) =>
  Math.min(measuresOf(layout, lane).hub > 30 ? 76 : 62, layout.column - 4);

/** Return the centre of a speaker's hub. @param {Layout} layout @param {string} speaker @param {number} lane @returns {Point} */
export function hubAt(layout, speaker, lane) {
  const { hub } = measuresOf(layout, lane);
  return {
    x: layout.nodes[speaker].x + portOf(layout, lane),
    y: laneY(layout, lane) + sideOf(lane) * (layout.box / 2 + HUB_GAP + hub / 2),
  };
}

/**
 * Return the path from a speaker along its lane to another node. Questions ride on the outer side of the
 * line, answers on the inner side.
 * @param {Layout} layout @param {number} lane @param {string} speaker @param {string} node @param {boolean} isAnswer
 * @returns {Point[]}
 */
export function lanePath(layout, lane, speaker, node, isAnswer) {
  const port = portOf(layout, lane);
  const from = layout.nodes[speaker].x + port;
  const to = layout.nodes[node].x + port;
  const side = Math.sign(to - from) || 1;
  const { ride } = measuresOf(layout, lane);
  const y = laneY(layout, lane) + sideOf(lane) * (isAnswer ? -ride : ride);
  const path = [
    { x: from + side * (isAnswer ? 18 : hubWidth(layout, lane) / 2 - 6), y },
    { x: to, y },
    { x: to, y: landingY(layout, lane) + sideOf(lane) * 8 },
  ];
  return isAnswer ? path.reverse() : path;
}

// --- clients -------------------------------------------------------------------------------------

/** How far left of a node's centre the clients' links pass its hub. @param {Layout} layout */
function asideOf({ column, tray, sidesY }) {
  // On a partition's border, a link would look cut.
  const margin = sidesY === undefined ? 2 : column * 0.16;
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
  const path = [{ x: from.x, y: from.y + from.height / 2 + 3 }];
  if (Math.abs(from.x - x) > 1) path.push({ x: from.x, y: busY }, { x, y: busY });
  if (centre - x > port + 1) path.push({ x, y: end.y - 16 });
  return [...path, end];
}

/** Return whether an address is a client's: digits, not a letter. @param {string} address */
export const isClient = (address) => address >= "0" && address <= "9";

// --- paths ---------------------------------------------------------------------------------------

/** @param {Point} a @param {Point} b @param {number} part @returns {Point} */
const between = (a, b, part) => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });

/** @param {Point} a @param {Point} b */
const distance = (a, b) => Math.hypot(b.x - a.x, b.y - a.y);

/** Return the point at `part` (0 to 1) of a path with rounded corners. @param {Point[]} path @param {number} part @returns {Point} */
export function pointOn(path, part) {
  const lengths = path.slice(1).map((point, position) => distance(path[position], point));
  let left = part * lengths.reduce((sum, each) => sum + each, 0);
  let leg = 0;
  while (leg < lengths.length - 1 && left > lengths[leg]) left -= lengths[leg++];
  const ahead = lengths[leg] - left;
  if (ahead < BEND && leg < lengths.length - 1)
    return onBend(path[leg], path[leg + 1], path[leg + 2], 0.5 - ahead / (2 * BEND));
  if (left < BEND && leg > 0) return onBend(path[leg - 1], path[leg], path[leg + 1], 0.5 + left / (2 * BEND));
  return between(path[leg], path[leg + 1], lengths[leg] > 0 ? left / lengths[leg] : 0);
}

/** @param {Point} before @param {Point} corner @param {Point} after @param {number} part @returns {Point} */
function onBend(before, corner, after, part) {
  const start = between(corner, before, Math.min(1, BEND / (distance(corner, before) || 1)));
  const end = between(corner, after, Math.min(1, BEND / (distance(corner, after) || 1)));
  return between(between(start, corner, part), between(corner, end, part), part);
}

/** Return a path as SVG path data, with its corners rounded. @param {Point[]} path */
export function pathOf(path) {
  const at = (/** @type {Point} */ { x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`;
  let data = `M${at(path[0])}`;
  for (let corner = 1; corner < path.length - 1; corner++) {
    const [before, point, after] = path.slice(corner - 1, corner + 2);
    const into = between(point, before, Math.min(0.5, 10 / (distance(point, before) || 1)));
    const out = between(point, after, Math.min(0.5, 10 / (distance(point, after) || 1)));
    data += `L${at(into)}Q${at(point)} ${at(out)}`;
  }
  return `${data}L${at(path[path.length - 1])}`;
}
