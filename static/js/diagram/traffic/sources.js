/** Decides who stands above the nodes: clients in boxes of their own, and one bar for all who send traffic. */
import { KINDS } from "../../core/traffic.js";
import { askedBy } from "../reads/reading.js";
import { clientsShown } from "../wording.js";
import { hasFlow, showsWork } from "./rates.js";

/** @import { Look } from "../look.js" */
/**
 * @typedef {object} BarCast
 * @property {string[]} members the clients without a box, whose requests begin at the bar
 * @property {string[]} senders those that send traffic
 * @property {("write" | "read")[]} kinds one for each meter
 */

/** Return the requests of a kind that a client is set to send each second. @param {ClusterState} state @param {string} client @param {"write" | "read"} kind */
export const rateOf = ({ clients }, client, kind) =>
  Number((1e6 / (clients[client].load[kind] ?? Infinity)).toPrecision(3));

/** Return the clients with a box, from left to right, and the bar if there's one. @param {ClusterState} state @param {Look} look @returns {{ clients: string[], bar?: BarCast }} */
export function sourcesOf(state, look) {
  const [all, shown] = [Object.keys(state.clients), clientsShown(state, look)];
  const senders = all.filter((client) => KINDS.some((kind) => rateOf(state, client, kind) > 0));
  // The dials stay while somebody turns them down, and at zero if the nodes have a capacity.
  const hasBar =
    senders.length > 0
      ? hasFlow(state) || showsWork(state, look.logs) || (look.hasDials && Boolean(state.traffic))
      : look.hasDials && showsWork(state, look.logs);
  if (!hasBar || look.isSketch || look.isCompact) return { clients: shown };
  const clients = shown.filter((client) => {
    // A finished request from before the traffic doesn't count, such as the one that set the cluster up.
    const hasAsked = askedBy(state, client).some(
      ({ called_us, outcome }) => called_us >= (state.traffic?.since_us ?? 0) || outcome === "pending",
    );
    return senders.includes(client) ? hasAsked && look.isCloseUp : hasAsked || look.shows.includes("clients");
  });
  const kinds = KINDS.filter(
    (kind) => look.hasDials || senders.some((each) => rateOf(state, each, kind) > 0),
  );
  return { clients, bar: { members: all.filter((client) => !clients.includes(client)), senders, kinds } };
}
