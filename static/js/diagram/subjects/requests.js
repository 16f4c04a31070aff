/** The word "write" or "read" beside each client's arrow. */
import { clientPath } from "../layout/layout.js";
import { Keyed, set, shape, write } from "../svg.js";

export class Requests {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => ({ root: shape("text", { class: "request-kind" }, layer) }));
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout */
  draw({ clients, operations }, layout) {
    const named = layout.look.shows.includes("requests") ? Object.keys(layout.clients) : [];
    const requests = named.flatMap((client) => operations[clients[client]?.last ?? ""] ?? []);
    this.figures.update(
      requests.filter(({ target }) => target in layout.nodes),
      ({ client }) => client,
      ({ root }, { client, target, kind }) => {
        const [{ y, height }, path] = [layout.clients[client], clientPath(layout, client, target)];
        write(root, kind);
        set(root, { x: path[path.length - 1].x + 8, y: y + height / 2 + 14 });
      },
    );
  }
}
