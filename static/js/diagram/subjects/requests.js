/** The word "write" or "read" beside each client's arrow. */
import { nextTo } from "../layout/placer.js";
import { clientPath } from "../layout/wires.js";
import { Keyed, shape } from "../svg.js";

/** @import { Space } from "../layout/space.js" */

export class Requests {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => ({ root: shape("text", { class: "request-kind" }, layer) }));
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout @param {unknown} _logs @param {Space} space */
  draw({ clients, operations }, layout, _logs, space) {
    const named = layout.look.shows.includes("requests") ? Object.keys(layout.clients) : [];
    const requests = named.flatMap((client) => operations[clients[client]?.last ?? ""] ?? []);
    this.figures.update(
      requests.filter(({ target }) => target in layout.nodes),
      ({ client }) => client,
      ({ root }, { client, target, kind }) => {
        const [{ y, height }, path] = [layout.clients[client], clientPath(layout, client, target)];
        const anchors = [10, 24].flatMap((down) =>
          nextTo({ x: path[path.length - 1].x, y: y + height / 2 + down }, ["right", "left"], 8),
        );
        space.offer(root, { kind: "subject", wordings: [kind], size: 12, anchors });
      },
    );
  }
}
