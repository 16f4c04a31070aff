/** Lines up the boxes above the nodes: the clients from the left, and the other actors on the right. Under traffic, the clients share a bar. */
import { hasClients } from "./bands.js";

/** @import { Cast, NodeLayout } from "./layout.js" */
/** @typedef {Record<string, Point & { width: number, height: number }>} Centres */
/** @import { BarCast } from "../traffic/sources.js" */
/** @typedef {BarCast & { box: Centres[string], title: Centres[string] & { face: number }, meters: Record<string, import("./box.js").Box> }} Bar `face` is the width of the title's icon */
/** @typedef {{ clients: Centres, others: Centres, sidesY?: number, bar?: Bar }} Boxes `sidesY` is the top of a partition's sides, if each client stands on its own */

/** Beside the picture. */
export const MARGIN = 10;
/** The least width at which a face stands beside both lines of a client's box. */
export const FACE_FROM = 140;
const WIDTH = { usual: 156, withFace: 196, forReads: 112, least: 80, leastOnSide: 90 };
const GAP = 16;
/** The widths in the clients' bar. Its title gives way first. */
const BAR = { title: 130, meter: 330, meterLeast: 150 };
/** The boxes may spread this far, even above a shorter row of nodes. */
const ROW_WIDTH_MIN = 660;

/** Return the least width of all boxes in one row. A split brings in a second client, so that one always counts. @param {Cast} cast */
export const boxesWidth = ({ clients, others = [], bar }) =>
  (bar ? 2 * (BAR.meterLeast + GAP) + WIDTH.usual : Math.max(2, clients.length) * (WIDTH.least + GAP)) +
  others.length * (WIDTH.usual + GAP) +
  2 * MARGIN;

/** Return whether the actors need a row of their own, above the clients. @param {number} width @param {Cast} cast */
export const needsOthersRow = (width, cast) =>
  Boolean(cast.others?.length) && (boxesWidth(cast) > width || cast.row?.hasGuests === true);

/** Return the most that a client's box needs. @param {NodeLayout} layout */
export const clientWidth = ({ subjects, hasReads, logs }) =>
  (subjects?.hasFaces || (hasReads && logs === "work") ? WIDTH.withFace : WIDTH.usual) +
  (hasReads && logs !== "work" ? WIDTH.forReads : 0);

/** Return how far left of a node's centre the clients' links arrive. @param {NodeLayout} layout */
export const clientPort = ({ radius }) => Math.round(radius * 0.7);

/**
 * Return a row of boxes, with the first as near to `x` as the row's `start` and `end` allow.
 * @param {string[]} names @param {number} x @param {number} end @param {number} top @param {number} height
 * @returns {Centres}
 */
export function lineUp(names, x, end, top, height, start = MARGIN, widest = WIDTH.usual) {
  const room = end - start - (names.length - 1) * GAP;
  const width = Math.floor(Math.min(widest, room / names.length));
  const pitch = width + GAP;
  // A box that's wider than usual grows to the right.
  const first = Math.max(
    start + width / 2,
    Math.min(x + Math.max(0, width - WIDTH.usual) / 2, end - width / 2 - (names.length - 1) * pitch),
  );
  return Object.fromEntries(
    names.map((name, place) => [
      name,
      { x: Math.round(first + place * pitch), y: top + height / 2, width, height },
    ]),
  );
}

/** @param {NodeLayout} layout @param {Cast} cast @returns {Boxes} */
export function placeBoxes(layout, cast) {
  const { width, column, tops, heights } = layout;
  const { nodes, clients, others = [], sides, row } = cast;
  if (cast.bar) return placeWithBar(layout, cast, cast.bar);
  const wanted = (clientWidth(layout) + GAP) * (clients.length + others.length);
  const edge = Math.min(
    width - MARGIN,
    (width +
      Math.max(((row ?? cast.shards)?.span ?? nodes.length) * column + layout.inset, ROW_WIDTH_MIN, wanted)) /
      2,
  );
  const end = edge - (heights.others > 0 ? 0 : others.length * (WIDTH.usual + GAP));
  const port =
    (layout.nodes[nodes[0]]?.x ?? 0) -
    (cast.shards && layout.inset ? layout.inset + column / 2 - WIDTH.usual / 2 : clientPort(layout));
  const apart =
    sides && !row && others.length === 0 && hasClients(cast) ? onSides(layout, clients, sides) : null;
  return {
    clients: apart ?? lineUp(clients, port, end, tops.clients, heights.clients, MARGIN, clientWidth(layout)),
    others: lineUp(others, width, edge, tops.others, heights.clients),
    sidesY: apart ? tops.clients - 5 : undefined,
  };
}

/** Stretch the bar over all nodes, so that each has straight lanes. @param {NodeLayout} layout @param {Cast} cast @param {BarCast} bar @returns {Boxes} */
function placeWithBar(layout, { clients, others = [] }, bar) {
  const { width, column, tops, heights } = layout;
  const xs = Object.values(layout.nodes).map(({ x }) => x);
  const own = clients.length * clientWidth(layout);
  const wanted = Math.max(ROW_WIDTH_MIN, own + BAR.title + bar.kinds.length * (BAR.meter + GAP));
  const beside =
    heights.others > 0 || others.length === 0 ? 0 : others.length * (WIDTH.usual + GAP) - GAP / 2;
  const end = Math.min(width - MARGIN - beside, Math.max((width + wanted) / 2, Math.max(...xs) + column / 2));
  const start = Math.max(MARGIN, Math.min(end - wanted, Math.min(...xs) - column / 2 - layout.inset));
  const box = {
    x: (start + end) / 2,
    y: tops.clients + heights.clients / 2,
    width: end - start,
    height: heights.clients,
  };
  return {
    ...divideBar(box, clients, bar, clientWidth(layout), layout.subjects?.hasFaces),
    others: lineUp(others, width, end + beside, tops.others, heights.clients),
  };
}

/**
 * Share out the bar's width, from the left: the clients that have boxes, its title, and its meters.
 * @param {Centres[string]} box @param {string[]} clients @param {BarCast} cast @returns {{ clients: Centres, bar: Bar }}
 */
export function divideBar(box, clients, cast, widest = WIDTH.usual, hasFaces = false) {
  const { y, width, height } = box;
  const [left, count] = [box.x - width / 2, cast.kinds.length];
  const spare = width - count * (BAR.meterLeast + GAP);
  const boxWidth = Math.floor(
    Math.min(widest, Math.max(spare / clients.length, width / (clients.length + count + 1))),
  );
  const own = clients.length * boxWidth;
  // Beside a box, the title would take the room that the meters need for whole sentences.
  const hasTitle = spare - own >= BAR.title + (clients.length > 0 ? BAR.title : 0);
  const titleWidth = hasTitle ? BAR.title : 0;
  const pitch = (width - own - titleWidth - 4) / count;
  const meters = cast.kinds.map((kind, place) => [
    kind,
    {
      x: left + own + titleWidth + 2 + place * pitch + GAP / 2,
      y: y - height / 2,
      width: pitch - GAP,
      height,
    },
  ]);
  const face = hasFaces && hasTitle && cast.senders.length === 1 ? height - 6 : 0;
  return {
    clients: Object.fromEntries([
      ...cast.members.map((name) => [name, box]),
      ...clients.map((name, place) => [
        name,
        { x: left + (place + 0.5) * boxWidth, y, width: boxWidth, height },
      ]),
    ]),
    bar: {
      ...cast,
      box,
      title: { x: left + own + titleWidth / 2, y, width: titleWidth, height, face },
      meters: Object.fromEntries(meters),
    },
  };
}

/** Return each client's place above the nodes that it can reach; null unless all have room. @param {NodeLayout} layout @param {string[]} clients @param {string[][]} sides */
function onSides(layout, clients, sides) {
  const { nodes, column, tops, heights } = layout;
  /** @type {Centres} */
  const places = {};
  for (const side of sides) {
    const xs = side.flatMap((name) => nodes[name]?.x ?? []);
    const [first, last, half] = [Math.min(...xs), Math.max(...xs), column / 2 - MARGIN];
    if (xs.length === 0 || last - first > column * (xs.length - 0.5)) return null; // Its nodes aren't neighbours.
    const own = clients.filter((client) => side.includes(client));
    const port = first - clientPort(layout);
    Object.assign(
      places,
      lineUp(own, port, last + half, tops.clients, heights.clients, first - half, clientWidth(layout)),
    );
  }
  return clients.every((name) => places[name]?.width >= WIDTH.leastOnSide) ? places : null;
}
