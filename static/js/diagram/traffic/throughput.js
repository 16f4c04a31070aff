/** The figures about the whole cluster: how many of its writes and reads get through, and how many reads were stale. */
import { number } from "../../core/phrases.js";
import { KINDS, samplesOf } from "../../core/traffic.js";
import { padded } from "../layout/box.js";
import { MARGIN } from "../layout/client-row.js";
import { bandOf } from "../logs/stack-rows.js";
import { print, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

const BAR_HEIGHT = 4;

export class Throughput {
  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "throughput" }, layer);
    this.rows = KINDS.map((kind) => {
      const root = shape("g", {}, this.root);
      // In a narrow picture, the reads flow behind the words.
      const [back, ...bars] = ["backing", "offered", "served"].map((name) =>
        shape("rect", { class: name, rx: 2 }, root),
      );
      return { kind, root, back, bars, words: shape("text", { class: "through" }, root) };
    });
    this.stale = shape("text", { class: "stale", "font-size": 11 }, this.root);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const { logs, look, width, tops, isNarrow } = layout;
    const [demand, sample] = [state.traffic?.demand, samplesOf(state).at(-1)];
    const isShown = logs === "work" && !look.isSketch && demand && sample;
    show(this.root, Boolean(isShown));
    if (!isShown) return;
    const rows = this.rows.filter(({ kind }) => demand.shares[kind]);
    const size = Math.max(isNarrow ? 11 : 13, print.legibleSize);
    const pitch = size + BAR_HEIGHT + 4;
    const endings = rows.map(({ kind }) => endingOf(sample[kind], demand.short.includes(kind)));
    const forms = [endings, rows.map(() => "/s")].map((each, rank) => {
      const texts = rows.map(({ kind }, place) => demand.shares[kind] + each[place]);
      const widest = Math.max(0, ...texts.map((text) => textWidth(text, `600 ${size}px ${SANS}`)));
      return { texts, width: widest, height: rows.length * pitch - 2, cost: 3 * rank };
    });
    const x = Math.min(width - MARGIN, bandOf(layout).x + Math.max(bandOf(layout).width, width * 0.8));
    const corner = (/** @type {number} */ y, cost = 0, right = x) => ({ x: right, y, dx: -1, dy: 1, cost });
    // Below the clients it would hide the reads, so fewer words beside them are better.
    const anchors = [corner(tops.clients), corner(tops.clients, 1, width), corner(tops.wires + 4, 7, width)];
    const box = space.find(forms.slice(isNarrow ? 1 : 0), anchors, Infinity);
    for (const row of this.rows) show(row.root, box !== null && rows.includes(row));
    if (box !== null) {
      space.register("throughput", box);
      rows.forEach(({ kind, root, back, bars, words }, place) => {
        const { started, answered, stored } = sample[kind];
        const y = box.y + place * pitch;
        set(root, { class: `${kind}s${demand.short.includes(kind) ? " short" : ""}` });
        set(back, padded({ x: box.x, y, width: box.width, height: pitch - 3 }, 1));
        write(words, box.texts[place]);
        set(words, { x: box.x + box.width / 2, y: y + size - 2, "font-size": size });
        [1, Math.min(1, (answered + stored) / started || 0)].forEach((part, bar) =>
          set(bars[bar], {
            x: box.x,
            y: y + size + 2,
            width: Math.round(box.width * part),
            height: BAR_HEIGHT,
          }),
        );
      });
    }
    const percent = Math.ceil((100 * sample.stale) / sample.read.answered);
    space.offer(this.stale, {
      kind: "count",
      wordings:
        sample.read.answered > 0 && (!look.isGradual || percent > 0)
          ? [`${percent}% of reads are stale`, `${percent}% stale`]
          : [],
      anchors: [
        ...(box ? [corner(box.y + box.height + 3, 0, box.x + box.width)] : []),
        corner(tops.sideNames + 3, 1),
      ],
    });
  }
}

/**
 * Return the words after "6 of 6 writes". After a failover, all new writes get through while older ones still time out.
 * @param {OutcomeRates} rates @param {boolean} isShort
 */
function endingOf({ started, answered, unanswered, waiting, waiting_us }, isShort) {
  if (isShort && unanswered > 0 && answered + unanswered > started + 1 && answered > 0)
    return "/s, older ones time out";
  return isShort && waiting_us >= 1e6 ? `/s, ${number(waiting)} waiting` : "/s get through";
}
