/**
 * The caption of a key moment: a bubble in the strip between the clients and the lanes, next to what it tells
 * about. It never covers a text, or a line that messages travel on.
 */
import { aroundData } from "../core/phrases.js";
import { dialectOf } from "../core/vocabulary.js";
import { linkOf, tagAt } from "./clients.js";
import { clientPath, hubAt, isClient, laneY, measuresOf, portOf, sideOf } from "./layout.js";
import { speakersOf, tagBoxes } from "./lanes.js";
import { clamp, fitLabel, MONO, SANS, set, shape, show, textWidth, write } from "./svg.js";
import { sentenceOf } from "./wording.js";

/** @import { Layout } from "./layout.js" */
/** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
/** @typedef {Box & { lines: string[], size: number, tail: string }} Bubble */

const LINES_MAX = 3;
/** Font sizes and numbers of lines, from the best to the last resort. */
const SIZES = [1, 2, 3].map((count) => ({ size: 16, count }));
const SIZES_COMPACT = [14, 12].flatMap((size) => [1, 2, 3].map((count) => ({ size, count })));
const PADDING = { x: 12, y: 5 };
const TAIL = 7;
/** Between the bubble and a client's box, or the edge of the picture. */
const GAP = 6;
/** Space to leave beside a line for the messages on it: for short words, at least. */
const ROOM_BESIDE = 26;
const ROOM_BESIDE_MAX = 56;
const ROOM_ABOVE = 9;
/** The widest key or value in a caption, in pixels. With a wider one, a phone has no room for the bubble. */
const DATA_WIDTH_MAX = 200;

/** @param {string} text */
const withShortData = (text) =>
  aroundData(text)
    .map((part, place) => (place % 2 === 0 ? part : fitLabel(part, DATA_WIDTH_MAX, `600 14px ${SANS}`)))
    .join("");

export class Caption {
  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "bubble", "aria-hidden": "true" }, layer); // The page reads it out.
    this.box = shape("path", { class: "box" }, this.root);
    this.tail = shape("path", {}, this.root);
    this.lines = Array.from({ length: LINES_MAX }, () => shape("text", {}, this.root));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {MomentState | null} cue */
  draw(state, layout, cue) {
    cue &&= { ...cue, text: withShortData(sentenceOf(cue, layout.look)) };
    const bubble = cue === null ? null : place(state, layout, cue);
    show(this.root, bubble !== null);
    if (cue === null || bubble === null) return;
    const { left, right, top, bottom, lines, size, tail } = bubble;
    set(this.root, { class: `bubble ${cue.tone}` });
    set(this.box, { d: outline(bubble) });
    set(this.tail, { d: tail });
    const pitch = (bottom - top - 2 * PADDING.y) / lines.length;
    this.lines.forEach((line, position) => {
      show(line, position < lines.length);
      write(line, lines[position] ?? "");
      const y = top + PADDING.y + pitch * (position + 0.5) + size * 0.35;
      set(line, { x: (left + right) / 2, y: y.toFixed(1), "font-size": size });
    });
  }
}

/**
 * Find the place for a caption: as near as possible to what it tells about, on as few lines as possible.
 * @param {ClusterState} state @param {Layout} layout @param {MomentState} cue @returns {Bubble | null}
 */
export function place(state, layout, { text, place: about }) {
  const at = targetOf(state, layout, about);
  // The strip above the lanes, or else the one beside the clients.
  const end = Math.round(Math.min(...ceilings(state, layout)) - TAIL - 2);
  const ends = [end, Math.min(end, Math.round(layout.busY - ROOM_ABOVE))];
  // A caption may cover a line on which nothing travels, if that's the only way to stand by its subject.
  /** @type {Bubble | undefined} */
  let distant;
  for (const taken of [obstacles(state, layout, true), obstacles(state, layout, false)])
    for (const bottom of ends)
      for (const { size, count } of layout.isCompact ? SIZES_COMPACT : SIZES) {
        const { lines, width } = wrap(text, count, `600 ${size}px ${SANS}`);
        const top = bottom - Math.round(lines.length * size * 1.28) - 2 * PADDING.y;
        const wide = width + 2 * PADDING.x;
        const inTheWay = taken.filter((box) => box.top < bottom && box.bottom > top);
        const left = nearest(gaps(inTheWay, layout.width), wide, at.x);
        if (top < 2 || left === undefined) continue;
        const box = { left, right: left + wide, top, bottom };
        const hasTail = at.isOne && !pointsAtOtherClient(layout, about.find(isClient), at.x, box);
        const bubble = { ...box, lines, size, tail: hasTail ? tailTo(at.x, box) : "" };
        if (!at.isOne || bubble.tail !== "") return bubble;
        distant ??= bubble;
      }
  return distant ?? placeBelow(layout, text, at.x);
}

/**
 * Return whether a sideways tail would pass above a client's line, and point at another client.
 * @param {Layout} layout @param {string | undefined} client @param {number} x the line's @param {Box} box
 */
function pointsAtOtherClient({ clients, busY }, client, x, { left, right, top, bottom }) {
  const own = clients[client ?? ""];
  if (!own || (x > left && x < right) || (top + bottom) / 2 >= busY) return false;
  return Object.values(clients).some((other) => (other.x - own.x) * (other.x - x) < 0);
}

/** Find a place below the logs, for when several candidates fill the strip. @param {Layout} layout @param {string} text @param {number} x @returns {Bubble | null} */
function placeBelow(layout, text, x) {
  const size = 16;
  const { lines, width } = wrap(text, 1, `600 ${size}px ${SANS}`);
  const wide = width + 2 * PADDING.x;
  const bottom = layout.height - GAP;
  const top = bottom - Math.round(size * 1.28) - 2 * PADDING.y;
  if (top < layout.bottom + layout.foot + GAP || wide > layout.width - 2 * GAP) return null;
  const left = clamp(GAP, x - wide / 2, layout.width - GAP - wide);
  return { left, right: left + wide, top, bottom, lines, size, tail: "" };
}

/** Return the left edge of a box whose centre is as near to `x` as the gaps allow. @param {{ left: number, right: number }[]} free @param {number} width @param {number} x */
function nearest(free, width, x) {
  const edges = free
    .filter(({ left, right }) => right - left >= width)
    .map(({ left, right }) => clamp(left, x - width / 2, right - width));
  const away = (/** @type {number} */ left) => Math.abs(left + width / 2 - x);
  return edges.sort((a, b) => away(a) - away(b))[0];
}

/**
 * Return what a caption points at: a client's line, a speaker's hub or a node.
 * @param {ClusterState} state @param {Layout} layout @param {string[]} about @returns {{ x: number, isOne: boolean }}
 */
function targetOf(state, layout, about) {
  const client = about.find(isClient);
  if (client !== undefined && layout.clients[client]) {
    const node = about.find((each) => layout.nodes[each]) ?? linkOf(state, layout, client)?.node;
    const path = node === undefined ? [layout.clients[client]] : clientPath(layout, client, node);
    return { x: path[Math.max(0, path.length - 2)].x, isOne: true };
  }
  // A vote is told at the candidate, which comes last.
  const order = (/** @type {{ node: string }} */ { node }) => about.indexOf(node);
  const [speaker] = speakersOf(state)
    .filter((each) => order(each) >= 0)
    .sort((a, b) => order(b) - order(a));
  if (speaker !== undefined)
    return { x: layout.nodes[speaker.node].x + portOf(layout, speaker.lane), isOne: true };
  const xs = about.flatMap((node) => layout.nodes[node]?.x ?? []);
  const x = xs.length > 0 ? xs.reduce((sum, each) => sum + each, 0) / xs.length : layout.width / 2;
  return { x, isOne: xs.length === 1 };
}

/** Return the top of everything that belongs to each lane above the row. @param {ClusterState} state @param {Layout} layout */
function ceilings(state, layout) {
  const speakers = speakersOf(state).filter(({ lane }) => lane < 4 && sideOf(lane) < 0);
  const mayCount = !dialectOf(state).hasEquals || state.leaders[0] === null; // Equal leaders wait for nobody.
  return [{ lane: 0 }, ...speakers].map(({ lane }) => {
    const { hub, ride } = measuresOf(layout, lane);
    const top =
      hub > 0 && mayCount ? hubAt(layout, Object.keys(layout.nodes)[0], lane).y - hub / 2 : Infinity;
    return Math.min(top, laneY(layout, lane) - ride - ROOM_ABOVE);
  });
}

/** Return what a caption must not cover: the clients, the lines to their nodes, and the links' labels. @param {ClusterState} state @param {Layout} layout @param {boolean} withIdle whether to count lines without a message @returns {Box[]} */
function obstacles(state, layout, withIdle) {
  const boxes = Object.values({ ...layout.clients, ...layout.others }).map(({ x, y, width, height }) => ({
    left: x - width / 2 - GAP,
    right: x + width / 2 + GAP,
    top: y - height / 2,
    bottom: y + height / 2,
  }));
  boxes.push(...tagBoxes(state, layout));
  /** @type {Map<string, number>} the space beside each way from a client to a node */
  const ways = new Map();
  for (const client in layout.clients) {
    const link = linkOf(state, layout, client);
    if (link === null) continue;
    if (withIdle) ways.set(`${client}${link.node}`, ROOM_BESIDE);
    const { x, y, width } = tagAt(layout, client, link.tag);
    const half = width / 2 + GAP;
    if (width > 0) boxes.push({ left: x - half, right: x + half, top: y - 10, bottom: y + 4 });
  }
  for (const { source, target, label } of Object.values(state.messages)) {
    if (!isClient(source) && !isClient(target)) continue;
    const way = isClient(source) ? `${source}${target}` : `${target}${source}`;
    const room = clamp(ROOM_BESIDE, textWidth(label, `600 13px ${MONO}`) / 2 + 12, ROOM_BESIDE_MAX);
    ways.set(way, Math.max(room, ways.get(way) ?? 0));
  }
  for (const [[client, node], room] of ways) {
    if (!layout.clients[client] || !layout.nodes[node]) continue;
    const path = clientPath(layout, client, node);
    path.slice(1).forEach((to, position) => {
      const from = path[position];
      const aside = from.y === to.y ? 0 : room;
      // At the edge of the picture, a message moves inwards so that it isn't cut off.
      boxes.push({
        left: Math.min(from.x, to.x, layout.width - aside) - aside,
        right: Math.max(from.x, to.x, aside) + aside,
        top: Math.min(from.y, to.y) - (position > 0 ? ROOM_ABOVE : 0),
        bottom: Math.max(from.y, to.y) + ROOM_ABOVE,
      });
    });
  }
  return boxes;
}

/** Return the free stretches between boxes, from left to right. @param {Box[]} boxes @param {number} width of the picture */
function gaps(boxes, width) {
  const free = [];
  let left = GAP;
  for (const box of boxes.sort((a, b) => a.left - b.left)) {
    if (box.left > left) free.push({ left, right: box.left });
    left = Math.max(left, box.right);
  }
  return [...free, { left, right: width - GAP }];
}

/**
 * Break a text into lines of about the same length.
 * @param {string} text @param {number} count how many lines at most @param {string} font
 * @returns {{ lines: string[], width: number }}
 */
export function wrap(text, count, font) {
  const words = text.split(/ (?![^\u2068]*\u2069)/); // Right-to-left text stays on one line.
  const whole = textWidth(text, font);
  for (let room = whole / count; ; room += 4) {
    const lines = [words[0]];
    for (const word of words.slice(1)) {
      const longer = `${lines[lines.length - 1]} ${word}`;
      if (textWidth(longer, font) <= room) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    if (lines.length <= count)
      return { lines, width: Math.max(...lines.map((line) => textWidth(line, font))) };
  }
}

/** @param {Box} box */
function outline({ left, right, top, bottom }) {
  const r = 8;
  const [across, down] = [right - left - 2 * r, bottom - top - 2 * r];
  const turn = (/** @type {number} */ x, /** @type {number} */ y) => `a${r},${r} 0 0 1 ${x},${y}`;
  return `M${left + r},${top}h${across}${turn(r, r)}v${down}${turn(-r, r)}h${-across}${turn(-r, -r)}v${-down}${turn(r, -r)}z`;
}

/** Return the bubble's tail: down to what's below it, or sideways to a line beside it. @param {number} x @param {Box} box */
function tailTo(x, { left, right, top, bottom }) {
  const inset = 8 + TAIL;
  if (x > left && x < right)
    return `M${clamp(left + inset, x, right - inset) - TAIL},${bottom - 1}h${2 * TAIL}l${-TAIL},${TAIL + 1}z`;
  if (x < left - ROOM_BESIDE_MAX - 1 || x > right + ROOM_BESIDE_MAX + 1) return "";
  const [edge, way] = x <= left ? [left + 1, -1] : [right - 1, 1];
  return `M${edge},${(top + bottom) / 2 - TAIL}v${2 * TAIL}l${way * (TAIL + 1)},${-TAIL}z`;
}
