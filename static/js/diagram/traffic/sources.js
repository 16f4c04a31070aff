/** The boxes in the clients' row. Under traffic, a client's writes and its reads each get one, which may be a dial. */
import { KINDS } from "../../core/traffic.js";
import { askedBy } from "../reads/reading.js";
import { clientsShown } from "../wording.js";
import { showsWork } from "./rates.js";

/** @import { Look } from "../look.js" */
/** @typedef {{ id: string, client: string, kind?: "write" | "read" }} Source without a kind, it's the client's own box */

/** Return the requests of a kind that a client is set to send each second. @param {ClusterState} state @param {string} client @param {"write" | "read"} kind */
export const rateOf = ({ clients }, client, kind) =>
  Number((1e6 / (clients[client].load[kind] ?? Infinity)).toPrecision(3));

/** Return the clients that send a kind of traffic. A dial stays at zero, with whoever sent some last. @param {ClusterState} state @param {"write" | "read"} kind @param {boolean} hasDials */
function sendersOf(state, kind, hasDials) {
  const clients = Object.keys(state.clients);
  const sending = clients.filter((client) => state.clients[client].load[kind] !== null);
  if (sending.length > 0 || !hasDials) return sending;
  return [
    clients.findLast((client) => state.clients[client].load_commands[kind]) ?? clients[clients.length - 1],
  ];
}

/** Return the boxes from left to right. A client's first one has its address as its id. @param {ClusterState} state @param {Look} look @returns {Source[]} */
export function sourcesOf(state, look) {
  const shown = clientsShown(state, look);
  // A region has room for one box for each of its clients.
  if (!showsWork(state, look.logs) || state.regions) return shown.map((client) => ({ id: client, client }));
  return Object.keys(state.clients).flatMap((client) => {
    const kinds = KINDS.filter((kind) => sendersOf(state, kind, look.hasDials).includes(client));
    const hasOwn =
      kinds.length === 0 ? shown.includes(client) : look.isCloseUp && askedBy(state, client).length > 0;
    return [...(hasOwn ? [undefined] : []), ...kinds].map((kind, place) => ({
      id: place === 0 ? client : `${client}:${kind}`,
      client,
      kind,
    }));
  });
}
