/**
 * The wires, which all lie between the clients and the circles. Whoever addresses all others, a leader or a candidate,
 * has a lane past the whole row, with a drop to each node. Each client has a link to the node that it asks.
 */
import { clamp } from "../svg.js";
import { centreOf } from "./box.js";
import { clientPort } from "./client-row.js";

/** @import { Box } from "./box.js" */
/** @import { Layout } from "./layout.js" */

/** The offsets at which the lanes reach a circle, as multiples of the usual one. Further speakers share these lanes. */
const PORTS = [0, 0.8, -0.7, 1.2];
/** From a circle to the end of a wire. */
const CLEARANCE = 7;

/** Return whether an address is a client's: digits, not a letter. @param {string} address */
export const isClient = (address) => address >= "0" && address <= "9";

/** Return the height of a lane's line. @param {Layout} layout @param {number} lane */
export const laneY = ({ tops, drop, laneStep }, lane) =>
  tops.circles - drop - (lane % PORTS.length) * laneStep;

/** Return how far right of a node's centre a lane's drop is. @param {Layout} layout @param {number} lane */
export const portOf = ({ column, radius, laneStep }, lane) =>
  laneStep > 0 ? Math.min(radius * 0.6, column * 0.3) * PORTS[lane % PORTS.length] : 0;

/** Return the height at which a wire ends that comes down beside a circle's centre. @param {Layout} layout @param {number} port */
export const rimY = ({ y, radius }, port) =>
  y - Math.sqrt(Math.max(0, (radius + CLEARANCE) ** 2 - port ** 2));

/** Return where a lane's drop ends. @param {Layout} layout @param {number} lane */
export const landingY = (layout, lane) => rimY(layout, portOf(layout, lane));

/** Return the height at which a link from the boxes turns towards its node. @param {Layout} layout @param {number} place of its box */
export const busY = ({ tops, heights }, place) =>
  tops.clients + heights.clients + (heights.map > 0 ? 16 : 12) + 4 * place;

/** Return the path along a speaker's lane to another node. @param {Layout} layout @param {number} lane @param {string} speaker @param {string} node @returns {Point[]} */
export function lanePath(layout, lane, speaker, node) {
  const [from, to] = [speaker, node].map((each) => layout.nodes[each].x + portOf(layout, lane));
  const y = laneY(layout, lane);
  return [
    { x: from, y },
    { x: to, y },
    { x: to, y: landingY(layout, lane) - 8 },
  ];
}

/** Return the path from a client to a node: down, across at a height of its own, and to the circle's left shoulder. @param {Layout} layout @param {string} client @param {string} node @returns {Point[]} */
export function clientPath(layout, client, node) {
  const from = layout.clients[client];
  const centre = layout.nodes[node].x;
  const place = placeOf(layout, client);
  const x = centre - clientPort(layout) - place * Math.min(9, layout.column * 0.06);
  const port = Math.min(centre - x, (layout.radius + CLEARANCE) * 0.88);
  const end = { x: centre - port, y: rimY(layout, port) };
  const path = pathDown(layout, from, x, place);
  if (centre - x > port + 1) path.push({ x, y: end.y - 16 });
  return [...path, end];
}

/** Return the lane of the traffic's reads: from the circle's right shoulder up to their client. @param {Layout} layout @param {string} client @param {string} node @returns {Point[]} */
export function readLane(layout, client, node) {
  const [box, centre] = [layout.bar?.box ?? layout.clients[client], layout.nodes[node].x];
  // An actor may shorten the bar. The lane stays straight for as long as it can reach the circle.
  const port = clamp(12, box.x + box.width / 2 - 12 - centre, clientPort(layout));
  const x = centre + port;
  const down = pathDown(layout, box, x, 2);
  return [...down, { x, y: rimY(layout, port) }].reverse();
}

/** Return the lane of the traffic's writes: from their client down to the circle's left shoulder. @param {Layout} layout @param {string} client @param {string} node */
export const writeLane = (layout, client, node) =>
  clientPath(layout.bar ? { ...layout, clients: { [client]: layout.bar.box } } : layout, client, node);

/** Return a client's place among the links that run side by side. The bar has the first. @param {Layout} layout @param {string} client */
function placeOf({ clients, bar }, client) {
  const boxes = new Set([...(bar ? [bar.box] : []), ...Object.values(clients)]);
  return [...boxes].indexOf(clients[client]);
}

/** Return the way from a box to above a point: straight down if it can, or else with a step across. @param {Layout} layout @param {Layout["clients"][string]} box @param {number} x @param {number} place @returns {Point[]} */
function pathDown(layout, box, x, place) {
  const [y, reach] = [box.y + box.height / 2 + 3, box.width / 2 - 12];
  if (Math.abs(box.x - x) <= reach) return [{ x, y }];
  const start = box === layout.bar?.box ? box.x + Math.sign(x - box.x) * (reach - 40 + 14 * place) : box.x;
  const across = busY(layout, place);
  return [
    { x: start, y },
    { x: start, y: across },
    { x, y: across },
  ];
}

/**
 * Return the path of a read's answer: out of an entry in a stack, or else out of the circle, and up to its client.
 * It enters the client's box from the right if no other box is in the way.
 * @param {Layout} layout @param {string} client @param {string} node @param {Box | null} [cell]
 * @returns {Point[]}
 */
export function answerPath(layout, client, node, cell = null) {
  const { radius, chip, column, clients, others } = layout;
  const [to, centre] = [clients[client], layout.nodes[node]];
  if (to === layout.bar?.box && cell === null) return readLane(layout, client, node);
  const place = placeOf(layout, client);
  const x = centre.x + Math.min(column / 2, Math.max(radius, chip.width / 2) + 18 + 6 * place);
  const start =
    cell && layout.isStacked
      ? { x: cell.x + cell.width + 3, y: centreOf(cell).y }
      : { x: centre.x + radius + 2, y: centre.y };
  const out = [start, { x, y: start.y }];
  const [right, bottom] = [to.x + to.width / 2, to.y + to.height / 2 + 2];
  if (Math.abs(x - to.x) < to.width / 2 - 10) return [...out, { x, y: bottom }];
  const isBlocked = Object.values({ ...clients, ...others }).some(
    (box) => box.y === to.y && box.x > to.x && box.x - box.width / 2 < x + 8,
  );
  if (x > right + 20 && !isBlocked && !layout.bar && to.y > 0)
    return [...out, { x, y: to.y }, { x: right + 2, y: to.y }];
  const [port, y] = [right - Math.min(50, to.width / 3), busY(layout, place + 1)];
  return [...out, { x, y }, { x: port, y }, { x: port, y: bottom }];
}
