/** A system's own marks on the logs: a bar for each position, the high watermark, and errant transactions. */
import { CELL_PITCH, POSITION_PITCH } from "../layout.js";
import { detailsEnd } from "../rows.js";
import { clamp, fit, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { skinOf } from "../../core/vocabulary.js";
import { drawCascade, makeCascade } from "./streams.js";

/** @import { Layout } from "../layout.js" */
/** @typedef {import("../spots.js").Box & { index: number }} Slot a cell that's drawn, filled or empty */

/** More cells than any log shows. */
const CELLS_MAX = 24;
/** With less room than this after the high watermark, its name stands before it. */
const NAME_WIDTH = 140;
const POSITION_GAP = 12;

export class Positions {
  /** @param {Element} layer */
  constructor(layer) {
    layer.setAttribute("aria-hidden", "true"); // The table gives the same facts in order.
    this.figures = new Keyed(() => makeMarks(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {import("../diagram.js").Diagram["logs"]} logs */
  draw(state, layout, logs) {
    const skin = skinOf(state);
    const { spot } = layout.look;
    const subject = spot && "node" in spot && spot.index ? spot.node : state.leaders[0];
    const hasCircles = layout.part !== "rows";
    this.figures.update(skin ? Object.keys(state.nodes) : [], String, (figure, node) => {
      const replica = replicaOf(state, node);
      const slots = Array.from(
        { length: 2 * CELLS_MAX },
        (_, place) => lastIndex(replica) - CELLS_MAX + place,
      ).flatMap((index) => {
        const box = logs.boxOf({ node, index });
        return box ? { ...box, index } : [];
      });
      set(figure.root, { class: `marks ${state.nodes[node].state}` });
      const positions = layout.positions > 0 && slots.length > 0 ? (skin?.positions(state, node) ?? []) : [];
      figure.bars.update(
        positions,
        ({ name }) => name,
        (bar, position) => drawBar(bar, position, positions.indexOf(position), slots),
      );
      const row = skin && layout.positionsWidth > 0 ? logs.boxOf({ node }) : null;
      show(figure.beside.root, row !== null);
      if (skin && row) drawBeside(figure.beside, skin, state, node, layout, row);
      drawWatermark(figure.watermark, skin?.fetches ? slots : [], replica.commit_index);
      const edge = slots.find(({ index }) => index === replica.commit_index);
      const isNamed = skin?.fetches && layout.rowPitch > 0 && layout.rowsFoot > 0 && node === subject;
      const room = edge ? Math.max(...slots.map(({ x }) => x)) - edge.x : 0;
      const isFlipped = room < NAME_WIDTH;
      // It stands below the last row, so it says whose it is.
      const name = `${node}’s high watermark`;
      write(figure.name, !isNamed || !edge ? "" : isFlipped ? `${name} ↑` : `↑ ${name}`);
      figure.name.classList.toggle("flipped", isFlipped);
      const bottom = layout.logY + layout.rowsHead + Object.keys(state.nodes).length * layout.rowPitch;
      if (edge) set(figure.name, { x: edge.x + edge.width + (isFlipped ? 4 : -4), y: bottom + 12 });
      figure.offsets.update(
        skin?.fetches && layout.rowPitch === 0 ? slots : [],
        ({ index }) => String(index),
        ({ root }, { index, x, y, width }) => {
          write(root, String(index - 1));
          set(root, { x: x + width - 6, y: y + 9.5 });
        },
      );
      drawCascade(figure.cascade, (hasCircles && skin?.cascade?.(state, node)) || null, node, layout);
      const errant = (hasCircles && replica.errant?.map(({ label }) => label).join(" ")) || "";
      show(figure.errant, errant !== "");
      if (errant !== "") drawErrant(figure, errant, node, layout);
    });
  }
}

/** @param {Element} layer */
function makeMarks(layer) {
  const root = shape("g", {}, layer);
  const errant = shape("g", { class: "errant" }, root);
  return {
    root,
    cascade: makeCascade(root),
    errant,
    errantBox: shape("rect", { rx: 5, y: -10, height: 20 }, errant),
    errantWords: shape("text", { y: 4 }, errant),
    watermark: shape("path", { class: "watermark" }, root),
    name: shape("text", { class: "watermark-name" }, root),
    offsets: new Keyed(() => ({ root: shape("text", { class: "offset" }, root) })),
    bars: new Keyed(() => makeBar(root)),
    beside: makeBeside(root),
  };
}

/** @param {Element} layer */
function makeBeside(layer) {
  const root = shape("g", {}, layer);
  const positions = new Keyed(() => {
    const own = shape("g", {}, root);
    return {
      root: own,
      name: shape("text", { class: "name" }, own),
      value: shape("text", { class: "value" }, own),
    };
  });
  return { root, logName: shape("text", { class: "name-of-log" }, root), positions };
}

/**
 * Write a log's name and its positions beside its row, where there's no room for bars.
 * @param {ReturnType<typeof makeBeside>} figure @param {Dialect} skin @param {ClusterState} state @param {string} node
 * @param {Layout} layout @param {import("../spots.js").Box} row
 */
function drawBeside(figure, skin, state, node, layout, { y, height }) {
  const x = detailsEnd(layout) + POSITION_GAP;
  set(figure.root, { transform: `translate(${x},${y + height / 2 + 4})` });
  // The rows' title already says "Logs".
  const nameOf = (/** @type {string} */ each) => skin.logName(state, each).replace(/^log$/, "");
  const names = Object.keys(state.nodes).map(nameOf);
  const start = Math.max(...names.map((name) => textWidth(name, `600 11px ${SANS}`))) + POSITION_GAP;
  write(figure.logName, nameOf(node));
  const pitch = (layout.positionsWidth - start) / skin.positionCount;
  const positions = skin.positions(state, node);
  figure.positions.update(
    positions,
    ({ name }) => name,
    (words, position) => {
      const { name, short = name, index, value = String(index), isReadable } = position;
      set(words.root, {
        class: isReadable ? "position readable" : "position",
        transform: `translate(${start + positions.indexOf(position) * pitch},0)`,
      });
      const nameWidth = writeNamed(words, name, short, value, pitch - POSITION_GAP + 4);
      set(words.value, { x: nameWidth + 4 + textWidth(words.value.textContent ?? "", `11px ${MONO}`) });
    },
  );
}

/**
 * Write a position's value, and as much of its name as fits beside it. Return the name's width.
 * @param {Record<"name" | "value", SVGElement>} figure @param {string} name @param {string} short @param {string} value @param {number} width
 */
function writeNamed(figure, name, short, value, width) {
  const shown = fit(value, width * 0.65, `11px ${MONO}`);
  const room = width - textWidth(shown, `11px ${MONO}`) - 6;
  const font = `11px ${SANS}`;
  const fitted = textWidth(name, font) <= room ? name : fit(short, room, font);
  write(figure.name, fitted);
  write(figure.value, shown);
  return textWidth(fitted, font);
}

/** @param {Element} layer */
function makeBar(layer) {
  const root = shape("g", {}, layer);
  const bar = (/** @type {string} */ name) => shape("rect", { class: name, y: 4, height: 5, rx: 2.5 }, root);
  return {
    root,
    whole: bar("whole"),
    part: bar("part"),
    name: shape("text", { class: "name" }, root),
    value: shape("text", { class: "value" }, root),
  };
}

/**
 * Draw a bar that ends below the last entry of its position.
 * @param {ReturnType<typeof makeBar>} bar @param {LogPosition} position @param {number} row @param {Slot[]} slots
 */
function drawBar(bar, { name, short = name, index, value = String(index), isReadable }, row, slots) {
  const [{ x, y }] = slots;
  const reach = (/** @type {Slot | undefined} */ slot) => (slot ? slot.x + slot.width - x : 0);
  const width = reach(slots.at(-1));
  set(bar.root, {
    class: isReadable ? "position readable" : "position",
    transform: `translate(${x},${y + CELL_PITCH + 15 + row * POSITION_PITCH})`,
  });
  set(bar.whole, { width });
  set(bar.part, { width: reach(slots.findLast((slot) => slot.index <= index)) });
  writeNamed(bar, name, short, value, width);
  set(bar.value, { x: width });
}

/**
 * Draw a line behind the last entry that readers can see.
 * @param {SVGElement} line @param {Slot[]} slots @param {number} index
 */
function drawWatermark(line, slots, index) {
  const slot = slots.find((each) => each.index === index || each.index === index + 1);
  show(line, slot !== undefined);
  if (slot)
    set(line, {
      d: `M${slot.x + (slot.index === index ? slot.width + 1.5 : -1.5)},${slot.y}v${slot.height}`,
    });
}

/**
 * Pin a node's errant transactions to its circle: they're in no log that the others have.
 * @param {ReturnType<typeof makeMarks>} figure @param {string} labels @param {string} node @param {Layout} layout
 */
function drawErrant({ errant, errantBox, errantWords }, labels, node, layout) {
  const font = `600 11px ${MONO}`;
  const words = fit(`errant ${labels}`, clamp(30, layout.column - 24, 160), font);
  const width = textWidth(words, font) + 12;
  const { x, y } = layout.nodes[node];
  set(errant, { transform: `translate(${x},${y - layout.radius + 4})` });
  set(errantBox, { x: -width / 2, width });
  write(errantWords, words);
}
