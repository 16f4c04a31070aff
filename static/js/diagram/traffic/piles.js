/** The writes that a follower has yet to receive or apply, as a pile beside its column. */
import { number } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { columnOf } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { clamp, Keyed, set, shape } from "../svg.js";
import { servedBy } from "./rates.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

/** Fewer writes are just on their way. */
const PILED_FROM = 4;
/** A pile of this many writes is half as high as the column. It grows ever more slowly, so it always has room. */
const HALF_HEIGHT_AT = 30;
const SHEET_PITCH = 4;

export class Piles {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", { class: "pile", "aria-hidden": "true" }, layer); // The node's name has its lag.
      return { root, sheets: shape("path", {}, root), words: shape("text", { "font-size": 11 }, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const { look, logs, chip } = layout;
    const isWanted =
      logs === "work" ||
      (layout.isStacked && Object.values(state.clients).some(({ load }) => load.write) && !look.isBare);
    const piles = Object.keys(isWanted ? layout.nodes : {}).flatMap((node) => {
      const isFollowing = state.nodes[node].state !== "dead" && replicaOf(state, node).role !== "leader";
      // A replaced leader has the marks of its lost writes there.
      const isTaken =
        logs !== "work" && Object.values(state.operations).some((each) => each.lost && each.node === node);
      const count = isFollowing && !isTaken ? backlogOf(state, node) : 0;
      return count >= PILED_FROM ? { node, count } : [];
    });
    this.figures.update(
      piles,
      ({ node }) => node,
      ({ root, sheets, words }, { node, count }) => {
        const column = columnOf(layout, node);
        const width = clamp(3, (layout.column - chip.width) / 2 - 6, 26);
        const length = Math.ceil((column.height / SHEET_PITCH) * (count / (count + HALF_HEIGHT_AT)));
        const [x, bottom] = [column.x - width - Math.min(10, width / 3), column.y + column.height];
        set(root, { "data-node": node });
        set(sheets, {
          d: Array.from(
            { length },
            (_, place) => `M${x},${bottom - 1.5 - place * SHEET_PITCH}h${width}`,
          ).join(""),
        });
        const box = space.register("pile", {
          x,
          y: bottom - length * SHEET_PITCH,
          width,
          height: length * SHEET_PITCH,
        });
        const anchors = [
          ...nextTo({ x, y: bottom - 7 }, ["left"]),
          ...nextTo(column, ["below", "above"], 2, 1),
          ...nextTo(box, ["above"], 2, 1),
        ];
        const wordings = [`${number(count)} behind`, number(count)];
        if (isCatchingUp(state, node, count)) wordings.unshift(`${number(count)} to catch up`);
        // A stack's head has the number.
        space.offer(words, { kind: "lag", wordings: logs === "work" ? wordings : [], anchors });
      },
    );
  }
}

/**
 * Return whether a backlog is why a follower does more writes than its leader. Under a second's worth is just lag.
 * @param {ClusterState} state @param {string} node @param {number} backlog
 */
function isCatchingUp(state, node, backlog) {
  const [own, leader] = [node, state.leaders[0] ?? node].map((each) => servedBy(state, each).write);
  return own >= leader + 1 && backlog > leader;
}

/** Return how many of the entries that the leader has applied a follower hasn't. @param {ClusterState} state @param {string} node */
const backlogOf = (state, node) =>
  replicaOf(state, state.leaders[0] ?? node).applied_index - replicaOf(state, node).applied_index;
