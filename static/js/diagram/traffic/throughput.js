/** Two figures about the whole cluster: how much of its traffic gets through, and how many reads were stale. */
import { roundedRate } from "../../core/traffic.js";
import { padded } from "../layout/box.js";
import { MARGIN } from "../layout/client-row.js";
import { laneY } from "../layout/wires.js";
import { bandOf } from "../logs/stack-rows.js";
import { set, shape, show } from "../svg.js";
import { throughputOf } from "./rates.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

const BAR_HEIGHT = 7;

export class Throughput {
  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", {}, layer);
    // In a narrow picture, the reads flow behind the words.
    this.back = shape("rect", { class: "backing", rx: 4 }, this.root);
    this.bars = ["offered", "served"].map((name) =>
      shape("rect", { class: name, height: BAR_HEIGHT, rx: BAR_HEIGHT / 2 }, this.root),
    );
    this.share = shape("text", { class: "through" }, this.root);
    this.stale = shape("text", { class: "stale", "font-size": 11 }, this.root);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const { logs, look, width, tops, isNarrow } = layout;
    const through = logs === "work" && !look.isSketch ? throughputOf(state) : null;
    show(this.root, through !== null);
    if (through === null) return;
    const { offered, served, sample, isSettled } = through;
    // Just after a change, the measured rate is still catching up, which is no shortfall.
    const isShort = served < offered && (isSettled || sample.write.refused + sample.read.refused > 0);
    set(this.root, { class: isShort ? "throughput short" : "throughput" });
    const share = `${roundedRate(served)} of ${roundedRate(offered)}`;
    const size = isNarrow ? 11 : 14;
    const x = Math.min(width - MARGIN, bandOf(layout).x + Math.max(bandOf(layout).width, width * 0.8));
    const rows = [tops.clients, tops.clients + 29, tops.wires + 2, tops.wires + 15, tops.wires + 30];
    const corner = (/** @type {number} */ y, /** @type {number} */ rank) => ({
      x,
      y,
      dx: -1,
      dy: 1,
      cost: rank / 2,
    });
    const wordings = [`${share} a second get through`, `${share}/s get through`, `${share} served`];
    set(this.share, { "font-size": size });
    space.offer(this.share, {
      kind: "gauge",
      wordings: isNarrow ? [wordings[1]] : wordings,
      size,
      // Below the clients it would hide the reads, so fewer words beside them are better.
      anchors: [
        corner(rows[0], 0),
        { ...corner(rows[0], 1), x: width - MARGIN / 2 },
        corner(rows[2] + 2, 14),
      ],
      finish: (label) => {
        show(this.back, label !== null);
        if (label) set(this.back, padded(label, 2));
        const bar = label && { ...label, y: label.y + label.height + 3, height: BAR_HEIGHT };
        const hasRoom = bar !== null && bar.y + 2 * BAR_HEIGHT < laneY(layout, 0) && space.isFree(bar);
        for (const each of this.bars) show(each, hasRoom);
        if (!hasRoom) return;
        space.register("bar", bar);
        [1, served / offered].forEach((part, place) =>
          set(this.bars[place], { x: bar.x, y: bar.y, width: Math.round(bar.width * part) }),
        );
      },
    });
    const percent = Math.ceil((100 * sample.stale) / sample.read.answered);
    space.offer(this.stale, {
      kind: "count",
      wordings:
        sample.read.answered > 0 && (!look.isGradual || percent > 0)
          ? [`${percent}% of reads are stale`, `${percent}% stale`]
          : [],
      anchors: [rows[1], rows[3] + 2, rows[4], tops.sideNames + 3].map(corner),
    });
  }
}
