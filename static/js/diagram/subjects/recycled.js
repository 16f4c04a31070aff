/** The old end of a log, where entries were recycled or came as a snapshot. Only the data has them now. */
import { lastIndex, replicaOf } from "../../core/state.js";
import { Keyed } from "../svg.js";
import { makeIcon } from "./icons.js";
import { drawStretch, makeStretch, stretchOf } from "./stretch.js";

/** Return the words for the old end of a log, the longest first. @param {Replica} replica */
export function recycledWords({ log, recycled_index: index = 0, snapshot_index }) {
  if (index === snapshot_index)
    return [
      `snapshot up to entry ${index}`,
      `snapshot to ${index}`,
      `snapshot ${index}`,
      "snapshot",
      `${index}`,
    ];
  const upTo = `up to ${log[index - (log[0]?.index ?? 1)]?.label ?? `entry ${index}`}`;
  return [
    `recycled ${upTo}, but still in the data`,
    `${upTo}: only in the data`,
    `recycled ${upTo}`,
    "recycled",
  ];
}

/**
 * Return the words for a log that ends before the first column. Its row would look as if it had no data.
 * @param {Replica} replica @param {number} first the first column's index
 */
export function endWords(replica, first) {
  const last = lastIndex(replica);
  const hasMarks = replica.stopped || replica.discarded.some(({ index }) => index >= first);
  // A leader's empty entries may have no column, and they're no data.
  const isEmpty = replica.log.length === last && !replica.log.some(({ key }) => key);
  return isEmpty || last >= first || hasMarks ? null : [`ends earlier, at entry ${last}`, `ends at ${last}`];
}

export class Recycled {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makeStretch(layer, (root) => makeIcon(root, "data")), {
      keepsSpares: false,
    });
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout @param {import("../diagram.js").LogDrawer} logs */
  draw(state, { isStacked }, logs) {
    // In the columns of a loss, each row says what it's missing.
    const hasLoss = Object.values(state.operations).some(
      ({ lost, index }) => lost && logs.indexes?.includes(index ?? 0),
    );
    const ends = Object.keys(state.nodes).flatMap((node) => {
      const replica = replicaOf(state, node);
      const early = hasLoss || isStacked ? null : endWords(replica, logs.indexes?.[0] ?? 0);
      const box = stretchOf(logs, node, 1, early ? Infinity : (replica.recycled_index ?? 0));
      return box ? { node, replica, box, early } : [];
    });
    this.figures.update(
      ends,
      ({ node }) => node,
      (figure, { node, replica, box, early }) => {
        const look = replica.recycled_index === replica.snapshot_index ? "snapshot" : "old-end";
        drawStretch(figure, box, early ? "ended" : look, node, early ?? recycledWords(replica));
      },
    );
  }
}
