/** The values that each node has for a step's keys, on a card below it. */
import { spelled, timestamp } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { STAMP_HEIGHT } from "../layout/bands.js";
import { fitLabel, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { makeIcon, placeIcon } from "./icons.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {[key: string, value: string | null][]} Values */

const STAMP_SIZE = 13;
/** A narrower card has room for its value, but not for the key. */
const KEY_FROM = 56;

/** @param {ClusterState} state @param {string} node @param {string[]} keys @returns {Values} */
const valuesOf = (state, node, keys) =>
  keys.map((key) => [spelled(key), replicaOf(state, node).store[key]?.value ?? null]);

/** Return the keys that get cards: those that a text is about, or the last one that was computed. @param {ClusterState} state @param {Layout["look"]} look */
export const keysOf = ({ computed }, { values }) =>
  values.length > 0 || !computed ? values : [computed.key];

export class Cards {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makeCard(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {unknown} _logs @param {Space} space */
  draw(state, { look, nodes, column, tops, heights, subjects }, _logs, space) {
    const line = subjects?.hasStamps ? STAMP_HEIGHT : 0;
    // Without logs, the cards are all that there is to see, so they don't wait for a text to name a key.
    const keys = line > 0 && look.values.length === 0 ? newestKey(state) : keysOf(state, look);
    const row = keys.length > 0 ? Object.keys(nodes) : [];
    const [width, height] = [Math.min(column - (column > 100 ? 26 : 6), 170), heights.cards - 2 * line];
    const stampsOf = (/** @type {string} */ node) =>
      keys.map((key) => replicaOf(state, node).store[key]?.stamp);
    const contentOf = (/** @type {string} */ node) =>
      String([valuesOf(state, node, keys), stampsOf(node).map((stamp) => stamp?.operation)]);
    this.figures.update(row, String, (figure, node) => {
      const values = valuesOf(state, node, keys);
      const before = row[row.indexOf(node) - 1];
      const differs = before !== undefined && contentOf(before) !== contentOf(node);
      const words = values.map(([key, value]) => (value === null ? `no ${key}` : `${key} ${spelled(value)}`));
      const stamp = keys.length === 1 ? stampsOf(node)[0] : undefined;
      const { tone, notes } = historyOf(state, stamp);
      const more = [stamp && `with the timestamp ${timeOf(stamp)}`, notes[0], differs && `unlike ${before}`];
      set(figure.root, {
        class: `value-card ${state.nodes[node].state} ${tone}`,
        transform: `translate(${nodes[node].x},${tops.cards + height / 2})`,
        "aria-label": [`${node} has ${words.join(" and ")}`, ...more.filter(Boolean)].join(", "),
      });
      space.register("card", {
        x: nodes[node].x - width / 2,
        y: tops.cards,
        width,
        height: heights.cards,
      });
      drawCard(figure, values, width, height);
      set(figure.box, { height: height + line });
      write(
        figure.time,
        stamp
          ? fitting([`timestamp ${timeOf(stamp)}`, timeOf(stamp), timeOf(stamp).split(/\s/)[0]], width - 4)
          : "",
      );
      set(figure.time, { y: height / 2 + line - 7 });
      write(figure.note, fitting(notes, column - 4));
      set(figure.note, { y: height / 2 + 2 * line - 2 });
      show(figure.unlike, differs && column - width >= 20);
      set(figure.unlike, { transform: `translate(${before ? (nodes[before].x - nodes[node].x) / 2 : 0},0)` });
    });
  }
}

/** @param {ClusterState} state */
const newestKey = ({ operations }) =>
  Object.values(operations)
    .slice(-1)
    .map(({ key }) => key);

/** @param {{ time_ms: number }} stamp */
const timeOf = ({ time_ms }) => timestamp(time_ms * 1000, 3);

/** Return the first text that fits on a line of a card, or none. @param {string[]} texts @param {number} width */
const fitting = (texts, width) =>
  texts.find((text) => textWidth(text, `600 ${STAMP_SIZE}px ${SANS}`) <= width) ?? "";

/**
 * Say what became of a node's last value, longest version first, if it was lost or a read has repaired it.
 * @param {ClusterState} state @param {StoredValue["stamp"]} stamp
 */
function historyOf({ operations }, stamp) {
  const before = stamp?.before;
  const old = before ? spelled(before.value) : "empty";
  if (before && operations[before.operation]?.lost)
    return {
      tone: "dropped",
      notes: [`✗ dropped ${old} (${timeOf(before)})`, `✗ dropped ${old}`, "✗ dropped", "✗"],
    };
  if (stamp?.is_repair) return { tone: "repaired", notes: [`✓ repaired, was ${old}`, "✓ repaired", "✓"] };
  return { tone: "", notes: [] };
}

/** @param {Element} layer */
export function makeCard(layer) {
  const root = shape("g", { role: "img" }, layer);
  return {
    root,
    box: shape("rect", { class: "box", rx: 8 }, root),
    icon: makeIcon(root, "data"),
    key: shape("text", { class: "name" }, root),
    value: shape("text", { class: "value" }, root),
    time: shape("text", { class: "time", "font-size": STAMP_SIZE }, root),
    note: shape("text", { class: "note", "font-size": STAMP_SIZE }, root),
    unlike: shape("path", { class: "unlike", d: "M-7,-3h14M-7,3h14M4,-9L-4,9" }, root),
  };
}

/** Draw a card around its origin. One value is shown large after its key; several share the line. @param {ReturnType<typeof makeCard>} figure @param {Values} values @param {number} width @param {number} height */
export function drawCard({ box, icon, key, value }, values, width, height) {
  const texts = values.map(([, each]) => (each === null ? "–" : spelled(each)));
  const isOne = values.length === 1;
  const name = isOne && width >= KEY_FROM ? values[0][0] : "";
  const shown = isOne ? texts[0] : values.map(([each], place) => `${each}=${texts[place]}`).join(" ");
  const nameSize = height > 34 && width > 110 ? 15 : 12;
  const nameWidth = name === "" ? 0 : textWidth(name, `500 ${nameSize}px ${SANS}`) + 6;
  const widthAt = (/** @type {number} */ px) => textWidth(shown, `700 ${px}px ${MONO}`);
  const size = [26, 20, 16].find((px) => px < height - 6 && nameWidth + widthAt(px) <= width - 12) ?? 12;
  const text = fitLabel(shown, width - nameWidth - 8, `700 ${size}px ${MONO}`);
  const wide = nameWidth + textWidth(text, `700 ${size}px ${MONO}`);
  const iconWidth = wide + height * 0.6 + 18 <= width ? height * 0.6 + 6 : 0;
  const left = -(wide + iconWidth) / 2;
  set(box, { x: -width / 2, y: -height / 2, width, height });
  show(icon, iconWidth > 0);
  placeIcon(icon, left + height * 0.3, 0, height * 0.6);
  write(key, name);
  set(key, { x: left + iconWidth, y: size * 0.36 - (size - nameSize) / 5, "font-size": nameSize });
  write(value, text);
  set(value, { x: left + iconWidth + nameWidth, y: size * 0.36, "font-size": size });
}
