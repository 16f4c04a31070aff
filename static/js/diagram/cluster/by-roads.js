/** Links between two listeners. They carry nothing, so they're shown only if something is wrong with them. */
import { pathOf } from "../layout/paths.js";
import { nextTo } from "../layout/placer.js";
import { Keyed, set } from "../svg.js";
import { drawCut, isWalled, makeLink, troubleBetween } from "./lanes.js";
import { speakersOf } from "./speakers.js";

/** @import { Space } from "../layout/space.js" */
/** @import { LinkFigure } from "./lanes.js" */
/** @import { Layout } from "../layout/layout.js" */

export class ByRoads {
  /** @param {Element} layer */
  constructor(layer) {
    /** @type {Keyed<LinkFigure>} */
    this.figures = new Keyed(() => makeLink(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const nodes = Object.keys(layout.nodes);
    const speakers = new Set(speakersOf(state).map(({ node }) => node));
    const listeners = nodes.filter((node) => !speakers.has(node));
    const pairs = listeners.flatMap((a, position) => listeners.slice(position + 1).map((b) => [a, b]));
    this.figures.update(
      pairs.filter(
        (pair) =>
          !layout.look.isGradual &&
          !isWalled(state, pair[0], pair[1]) &&
          troubleBetween(state, layout.look, pair[0], pair[1]).tag !== "",
      ),
      (pair) => pair.join("-"),
      (figure, [a, b]) => {
        const lean = layout.radius * 0.6;
        const room = layout.column - 2 * lean;
        const { isCut, namesEnds, tag } = troubleBetween(state, layout.look, a, b, room);
        const [from, to] = [layout.nodes[a].x, layout.nodes[b].x];
        const sag = layout.hasLabelsInside ? 11 : 5; // It passes above labels that stand below the circles.
        const [top, y] = [layout.y + layout.radius * 0.86, layout.y + layout.radius + sag];
        const corners = [
          [from + lean, top],
          [from + lean + 10, y],
          [to - lean - 10, y],
          [to - lean, top],
        ];
        const d = pathOf(corners.map(([x, y]) => ({ x, y })));
        // The label stands between two neighbours, so a longer link has to name its ends.
        const words = to - from > 1.5 * layout.column && !namesEnds ? `${a}–${b} ${tag}` : tag;
        set(figure.root, {
          class: `link quiet${isCut ? " broken" : ""}`,
          "data-id": `${a}-${b}`,
          "aria-label": `Link ${a} and ${b}, ${words}`,
        });
        set(figure.line, { d });
        set(figure.hit, { d });
        const x = to - layout.column / 2;
        const lift = isCut && !layout.hasLabelsInside ? 3 : 0; // Clear of the labels below the circles.
        drawCut(figure, isCut, x, y - lift, space);
        space.offer(figure.tag, {
          kind: "fault",
          wordings: [words],
          anchors: nextTo({ x, y: y - lift }, ["above", "below"], 9),
        });
      },
    );
  }
}
