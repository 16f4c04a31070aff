/** Replication that has stopped for good: a stop sign on the node, and a barrier in its log's row. */
import { counted } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { centred } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { stoppedAt } from "../logs/aligned.js";
import { clamp, Keyed, set, shape } from "../svg.js";
import { placeIcon } from "./icons.js";
import { drawStretch, makeStretch, stretchOf } from "./stretch.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */

/** Say where and why a replica has stopped, the longest version first. @param {Replica} replica */
export function stoppedWords(replica) {
  const { log, stopped } = replica;
  const index = stoppedAt(replica);
  const entry = log[index - (log[0]?.index ?? 1)];
  if (stopped === "purged")
    return [`stopped: it needs entry ${index}, which is gone`, `stopped: entry ${index} is gone`, "stopped"];
  if (entry === undefined) return [`stopped: ${stopped}`, "stopped"];
  const [at, stuck] = [`stopped at ${entry.label}`, counted(lastIndex(replica) - index + 1, "write")];
  return [`${at} (${stopped}): ${stuck} can’t be applied`, `${at}: ${stuck} stuck`, at, "stopped"];
}

/** Create a stop sign, the size of an icon. @param {Element} parent */
export function makeSign(parent) {
  const root = shape("g", { class: "stop-sign" }, parent);
  shape("path", { d: "M7.4,1h9.2L23,7.4v9.2L16.6,23H7.4L1,16.6V7.4z" }, root);
  shape("rect", { x: 5.5, y: 10, width: 13, height: 4, rx: 1 }, root);
  return root;
}

export class Stopped {
  /** @param {Element} onNodes @param {Element} onLogs */
  constructor(onNodes, onLogs) {
    this.signs = new Keyed(() => {
      const root = shape("g", { class: "halted", role: "img" }, onNodes);
      return { root, sign: makeSign(root), words: shape("text", { "font-size": 12 }, root) };
    });
    this.barriers = new Keyed(() => makeStretch(onLogs, makeSign));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {import("../diagram.js").LogDrawer} logs @param {Space} space */
  draw(state, { nodes, radius, hasLabelsInside, isStacked }, logs, space) {
    const stopped = Object.keys(state.nodes).filter((node) => stoppedAt(replicaOf(state, node)) < Infinity);
    const running = stopped.filter((node) => state.nodes[node].state !== "dead");
    this.signs.update(running, String, ({ root, sign, words }, node) => {
      const size = clamp(20, radius * 0.66, 36);
      // On the left, because a node's agent stands on its right.
      const [x, y] = [nodes[node].x - radius * 0.86, nodes[node].y + radius * (hasLabelsInside ? 0.66 : 0.4)];
      set(root, { "aria-label": `${node} has ${stoppedWords(replicaOf(state, node))[0]}` });
      placeIcon(sign, x, y, size);
      const anchors = nextTo(space.register("badge", centred({ x, y }, size)), ["left"]);
      space.offer(words, { kind: "subject", wordings: ["stopped"], size: 12, anchors });
    });
    // In a stack, a barrier would hide the entries that are stuck.
    const barriers = (isStacked ? [] : stopped).flatMap((node) => {
      const box = stretchOf(logs, node, stoppedAt(replicaOf(state, node)), Infinity);
      return box ? { node, box } : [];
    });
    this.barriers.update(
      barriers,
      ({ node }) => node,
      (figure, { node, box }) =>
        drawStretch(figure, box, "barrier", node, stoppedWords(replicaOf(state, node))),
    );
  }
}
