/** A disk that fills: one square for each entry that it has room for. */
import { lastIndex, replicaOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { Keyed, set, shape, write } from "../svg.js";
import { leaseMeters } from "./lease.js";
import { barOf, drawMeter, makeMeter } from "./meter.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {DiskUse & { node: string, held: number, holder: string }} Disk `holder`'s slot keeps the newest `held` entries */

const DISKS_MAX = 2;
/** A larger disk is drawn as a plain bar. */
const SQUARES_MAX = 20;
const TIGHT_SHARE = 0.8;

/** Return the disks to draw: those that can run out of room come first. @param {ClusterState} state @returns {Disk[]} */
export function disksOf(state) {
  const disks = Object.keys(state.nodes).flatMap((node) => {
    const use = dialectOf(state).disk?.(state, node);
    if (!use) return [];
    const replica = replicaOf(state, node);
    const [[holder, index] = ["", null]] = Object.entries(replica.retention?.slots ?? {}).sort(
      ([, a], [, b]) => (a ?? Infinity) - (b ?? Infinity) || 0,
    );
    return {
      ...use,
      node,
      holder: index === null ? "" : holder, // A lost slot keeps nothing.
      held: index === null ? 0 : Math.min(use.used, lastIndex(replica) - index),
    };
  });
  return disks.sort((a, b) => b.size - a.size).slice(0, DISKS_MAX);
}

export class Disks {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makeDisk(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const hidesSlots = layout.look.shows.includes("usage");
    const disks = disksOf(state).map((disk) => (hidesSlots ? { ...disk, held: 0, holder: "" } : disk));
    const first = leaseMeters(state);
    this.figures.update(
      disks,
      ({ node }) => node,
      (figure, disk) => drawDisk(figure, layout, first + disks.indexOf(disk), disk),
    );
  }
}

/** @param {Element} layer */
export function makeDisk(layer) {
  const meter = makeMeter(layer, "disk");
  const squares = new Keyed(() => {
    const root = shape("g", {}, meter.root);
    return {
      root,
      box: shape("rect", { rx: 3 }, root),
      letter: shape("text", { y: 4.5, "font-size": 12 }, root),
    };
  });
  return { ...meter, squares };
}

/** @param {ReturnType<typeof makeDisk>} figure @param {import("./meter.js").MeterPlace} layout @param {number} row @param {Disk} disk */
export function drawDisk(figure, layout, row, { node, used, size, held, holder }) {
  const isFull = size > 0 && used >= size;
  const amount = size > 0 ? `${used} of ${size}` : `${used} MB`;
  drawMeter(figure, layout, row, {
    look: `disk${isFull ? " over" : size > 0 && used / size >= TIGHT_SHARE ? " low" : ""}`,
    name: `${node}’s disk`,
    reading: isFull ? "full" : size < 1000 ? amount : `${Math.floor((100 * used) / size)}%`,
    says: `${node}’s disk: ${isFull ? "full, " : ""}${amount}${held > 0 ? `, ${held} kept for ${holder}` : holder && `, with a slot for ${holder}`}`,
  });
  const { x, width, height } = barOf(layout);
  // Without a limit, the bar stands for a little more than is used.
  const whole = size || Math.max(SQUARES_MAX, Math.ceil(used * 1.25));
  const pitch = (width - 3) / whole;
  // A slot that keeps nothing yet shows in the square that it would keep next.
  const next = holder && held === 0 ? "slot" : "free";
  const kindOf = (/** @type {number} */ place) =>
    place > used ? "free" : place === used ? next : place >= used - held ? "kept" : "used";
  const edges =
    whole > SQUARES_MAX
      ? [0, used - held, Math.min(used, whole), ...(next === "slot" && used < whole ? [used + 1] : [])]
      : [...Array(whole + 1).keys()];
  figure.squares.update([...edges.keys()].slice(1), String, ({ root, box, letter }, place) => {
    const [from, to] = [edges[place - 1], edges[place]];
    const wide = Math.max(0, (to - from) * pitch - 3);
    set(root, {
      class: `square ${kindOf(from)}`,
      transform: `translate(${(x + 3 + from * pitch).toFixed(1)},0)`,
    });
    set(box, { y: 3 - height / 2, width: wide.toFixed(1), height: height - 6 });
    write(letter, ["kept", "slot"].includes(kindOf(from)) && wide >= 10 * holder.length ? holder : "");
    set(letter, { x: (wide / 2).toFixed(1) });
  });
}
