/** A system's own marks on the logs: its positions, the high watermark, and errant transactions. */
import { lastIndex, replicaOf } from "../../core/state.js";
import { skinOf } from "../../core/vocabulary.js";
import { centred } from "../layout/box.js";
import { detailsEnd } from "../logs/rows.js";
import { hiddenBy } from "../look.js";
import { clamp, fit, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { drawCascade, makeCascade } from "./streams.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Box & { index: number }} Slot a cell that's drawn, filled or empty */
/** @typedef {{ index: number, positions: LogPosition[] }} Pointer */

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

  /** @param {ClusterState} state @param {Layout} layout @param {import("../diagram.js").Diagram["logs"]} logs @param {Space} space */
  draw(state, layout, logs, space) {
    const skin = skinOf(state);
    const { spot } = layout.look;
    const subject = spot && "node" in spot && spot.index ? spot.node : state.leaders[0];
    const hasCircles = layout.part !== "rows";
    // An offset counts the entries before it, so it points past the last of them.
    const drop = skin?.fetches ? layout.chip.pitch / 2 : 0;
    const hidesPositions = hiddenBy(layout.look).includes("positions");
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
      // Beside a cell that says "missing", a position would claim that the node has the lost write.
      const uncovered = slots.filter(({ index }) => !logs.isCovered?.(node, index));
      const pointers =
        skin && logs.besideOf && !hidesPositions ? pointersOf(skin.positions(state, node), uncovered) : [];
      figure.pointers.update(
        pointers,
        ({ index }) => String(index),
        ({ root }, pointer) =>
          offerPointer(
            root,
            pointer,
            logs.besideOf?.(node, pointer.index).map((at) => ({ ...at, y: at.y + drop })) ?? [],
            space,
            layout.look.isGradual,
          ),
      );
      const row = skin && layout.positionsWidth > 0 ? logs.boxOf({ node }) : null;
      show(figure.beside.root, row !== null);
      if (skin && row) drawBeside(figure.beside, skin, state, node, layout, row);
      drawWatermark(figure.watermark, skin?.fetches ? slots : [], replica.commit_index, layout.isStacked);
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
      // A slide has no room between its stacks, so the name is a legend below them.
      const isLegend = layout.look.hasFixedNodes;
      if (skin?.fetches && edge && node === subject && hidesPositions && logs.besideOf)
        space.offer(figure.name, {
          kind: "position",
          wordings: isLegend ? ["—— high watermark"] : ["← high watermark", "← watermark"],
          anchors: isLegend
            ? [{ x: layout.width - 20, y: layout.tops.sideNames + 3, dx: -1, dy: 1, cost: 0 }]
            : logs.besideOf(node, edge.index).map((at) => ({ ...at, y: at.y + drop })),
        });
      drawCascade(figure.cascade, (hasCircles && skin?.cascade?.(state, node)) || null, node, layout);
      const errant = (hasCircles && replica.errant?.map(({ label }) => label).join(" ")) || "";
      show(figure.errant, errant !== "");
      if (errant !== "") drawErrant(figure, errant, node, layout, space);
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
    pointers: new Keyed(() => ({ root: shape("text", { "font-size": 11 }, root) })),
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
 * Write a log's name and its positions beside its row of the table.
 * @param {ReturnType<typeof makeBeside>} figure @param {Dialect} skin @param {ClusterState} state @param {string} node
 * @param {Layout} layout @param {Box} row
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

/** Group a stack's positions by the entry that they point at, if it's in view. @param {LogPosition[]} all @param {Slot[]} slots @returns {Pointer[]} */
const pointersOf = (all, slots) =>
  slots
    .map(({ index }) => ({ index, positions: all.filter((each) => each.index === index) }))
    .filter(({ positions }) => positions.length > 0);

/**
 * Name the positions that have reached an entry: `← write, flush 3`. Without room for all, the last one stays.
 * @param {SVGElement} text @param {Pointer} pointer
 * @param {import("../layout/placer.js").Anchor[]} anchors @param {Space} space @param {boolean} isGradual
 */
function offerPointer(text, { index, positions }, anchors, space, isGradual) {
  const { name, short = name, value = String(index), isReadable } = positions[positions.length - 1];
  const names = [
    positions.map((each) => each.name),
    positions.map((each) => each.short ?? each.name),
    [name],
    [short],
  ];
  const versions = [...names.map((each) => `← ${each.join(", ")} ${value}`), `← ${short}`];
  set(text, { class: isReadable ? "pointer readable" : "pointer" });
  // A lesson numbers its rows, so there the name is the news.
  versions.push(isGradual ? short : `← ${value}`);
  // A read's answer leaves from the middle of its entry, and turns upwards.
  const lower = anchors.map((at) => ({ ...at, y: at.y + 1.5, dy: 1, cost: at.cost + 1 }));
  space.offer(text, { kind: "position", wordings: versions, anchors: [...anchors, ...lower] });
}

/**
 * Draw a line behind the last entry that readers can see.
 * @param {SVGElement} line @param {Slot[]} slots @param {number} index @param {boolean} isStacked
 */
function drawWatermark(line, slots, index, isStacked) {
  const slot = slots.find((each) => each.index === index || each.index === index + 1);
  show(line, slot !== undefined);
  if (slot === undefined) return;
  const { x, y, width, height } = slot;
  const isPast = slot.index === index;
  const across = `M${x - 5},${y + (isPast ? height + 2 : -2)}h${width + 10}`;
  set(line, { d: isStacked ? across : `M${x + (isPast ? width + 1.5 : -1.5)},${y}v${height}` });
}

/**
 * Pin a node's errant transactions to its circle: they're in no log that the others have.
 * @param {ReturnType<typeof makeMarks>} figure @param {string} labels @param {string} node @param {Layout} layout @param {Space} space
 */
function drawErrant({ errant, errantBox, errantWords }, labels, node, layout, space) {
  const font = `600 11px ${MONO}`;
  const words = fit(`errant ${labels}`, clamp(30, layout.column - 24, 160), font);
  const width = textWidth(words, font) + 12;
  const { x, y } = layout.nodes[node];
  set(errant, { transform: `translate(${x},${y - layout.radius + 4})` });
  space.register("errant", centred({ x, y: y - layout.radius + 4 }, width, 20));
  set(errantBox, { x: -width / 2, width });
  write(errantWords, words);
}
