/** The overview's wires from clients to machines. The more requests one carries, the wider it is. */
import { Keyed, set, shape } from "../svg.js";

/** @typedef {{ client: string, node: string, kind: string, rate: number }} Wire */

const WIDTH_MIN = 2;
const WIDTH_MAX = 12;

/** Return a client's wires: to the nodes that it sends traffic, or else to the leaders that it knows. @param {ClusterState} state @param {string} client */
function wiresOf(state, client) {
  const { knows, last } = state.clients[client];
  /** @type {Map<string, Wire>} */
  const wires = new Map();
  // Writes are sorted after reads, so a wire with both has the colour of writes.
  for (const { source, target: node, kind, rate } of state.traffic?.flows ?? [])
    if (source === client) wires.set(node, { client, node, kind, rate: rate + (wires.get(node)?.rate ?? 0) });
  for (const node of last === null || wires.size > 0 ? [] : knows.slice(0, state.shards.length))
    if (node !== null) wires.set(node, { client, node, kind: "idle", rate: 0 });
  return [...wires.values()].filter(({ node }) => node in state.nodes);
}

export class Wires {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => ({ root: shape("path", {}, layer) }));
  }

  /** @param {ClusterState} state @param {import("./overview.js").Grid} grid */
  draw(state, { clients, bar, x, centre, radius }) {
    const names = Object.keys(clients);
    const wires = names.flatMap((client) => wiresOf(state, client));
    const most = Math.max(50, ...wires.map(({ rate }) => rate));
    this.figures.update(
      wires,
      ({ client, node }) => `${client} ${node}`,
      ({ root }, { client, node, kind, rate }) => {
        const box = clients[client];
        const [from, to] = [box.y + box.height / 2, centre - radius];
        // Each client has a line of its own, and its own place on a machine.
        const part = (names.indexOf(client) + 1) / (names.length + 1);
        const isCut = state.links[`${client}>${node}`]?.cut;
        const port = x[node] + (part - 0.5) * radius;
        set(root, {
          class: `wire ${isCut ? "cut" : kind}`,
          d: `M${box === bar?.box ? port : box.x},${from}V${to - part * (to - from)}H${port}V${to + 4}`,
          "stroke-width": Math.max(
            WIDTH_MIN,
            isCut ? 0 : (Math.min(WIDTH_MAX, radius / 2) * rate) / most,
          ).toFixed(1),
        });
      },
    );
  }
}
