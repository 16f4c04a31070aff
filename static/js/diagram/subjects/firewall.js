/** A cut link as a brick wall, for a lesson in which a firewall has cut it. */
import { speakersOf } from "../cluster/speakers.js";
import { centred } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { rowCount } from "../layout/row-sizes.js";
import { landingY, laneY, portOf } from "../layout/wires.js";
import { clamp, Keyed, SANS, set, shape, textWidth } from "../svg.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */

/** Create a wall of 48 by 24 units around its origin. @param {Element} parent */
export function makeWall(parent) {
  const root = shape("g", { class: "bricks" }, parent);
  shape("rect", { x: -24, y: -12, width: 48, height: 24, rx: 2 }, root);
  shape("path", { d: "M-24,-4h48M-24,4h48M-8,-12v8M8,-12v8M-16,-4v8M0,-4v8M16,-4v8M-8,4v8M8,4v8" }, root);
  return root;
}

export class Firewalls {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(
      () => {
        const root = shape("g", { class: "firewall", role: "img" }, layer);
        return { root, wall: makeWall(root), words: shape("text", { "font-size": 13 }, root) };
      },
      { keepsSpares: false },
    );
  }

  /** @param {ClusterState} state @param {Layout} layout @param {unknown} _logs @param {Space} space */
  draw(state, layout, _logs, space) {
    const nodes = Object.keys(layout.nodes);
    const blocked = (layout.look.shows.includes("firewall") ? speakersOf(state) : []).flatMap((speaker) =>
      nodes.filter((node) => state.links[`${speaker.node}>${node}`]?.cut).map((node) => ({ speaker, node })),
    );
    const isBelowRows = layout.part === "rows";
    this.figures.update(
      blocked.slice(0, isBelowRows ? 1 : Infinity),
      ({ speaker, node }) => `${speaker.node}>${node}`,
      ({ root, wall, words }, { speaker: { node: from, lane }, node }) => {
        const says = `A firewall blocks the link from ${from} to ${node}`;
        const [top, end] = [laneY(layout, lane), landingY(layout, lane)];
        const scale = isBelowRows ? 0.7 : clamp(0.7, Math.abs(end - top) / 36, 1.2);
        const text = isBelowRows ? `firewall between ${from} and ${node}` : "firewall";
        const wide = textWidth(text, `600 13px ${SANS}`);
        // If only the logs are shown, it stands on the line below them.
        const at = isBelowRows
          ? [
              (layout.width + wide) / 2,
              layout.logY + layout.rowsHead + rowCount(layout) * layout.rowPitch + 10,
            ]
          : [layout.nodes[node].x + portOf(layout, lane), (top + end) / 2 + 2];
        set(root, { transform: `translate(${at})`, "aria-label": says });
        set(wall, { transform: `scale(${scale.toFixed(2)})` });
        const origin = { x: at[0], y: at[1] };
        const box = space.register("firewall", centred(origin, 48 * scale, 24 * scale));
        space.offer(words, {
          kind: "subject",
          wordings: [text],
          size: 13,
          anchors: nextTo(box, ["left", "right", "above"], 6),
          origin,
        });
      },
    );
  }
}
