/**
 * The caption of a key moment: a bubble beside whoever acts, which points at them. Where the circles stand too close
 * for that, it stands above the lanes, and has a longer tail. It never covers a text, or a line that messages travel on.
 * If the page has the sentence instead, as on a phone, a small bubble without words marks whoever acts.
 */
import { aroundData } from "../../core/phrases.js";
import { dialectOf } from "../../core/vocabulary.js";
import { linkOf, tagAt } from "../cluster/clients.js";
import { clientPath, hubAt, isClient, laneY, measuresOf, sideOf } from "../layout/layout.js";
import { speakersOf, tagBoxes } from "../cluster/lanes.js";
import { clamp, fitLabel, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { sentenceOf } from "../wording.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
/** @typedef {Box & { lines: string[], size: number, tip: Point | null }} Bubble `tip` is the end of its tail */

const LINES_MAX = 4;
/** Font sizes and numbers of lines, from the best to the last resort. */
const SIZES = [1, 2, 3].map((count) => ({ size: 16, count }));
const SIZES_COMPACT = [14, 12].flatMap((size) => [1, 2, 3].map((count) => ({ size, count })));
const SIZES_BESIDE = [16, 14, 13].flatMap((size) => [1, 2, 3, 4].map((count) => ({ size, count })));
/** From a circle to the end of its halo, and to the end of the agent on its right. */
const REACH = { halo: 10, agent: 40 };
/** A small bubble, with the tip of its tail at the origin. */
const MARK = "M0,0L4,-6Q0,-6 0,-11v-6q0,-5 5,-5h16q5,0 5,5v6q0,5 -5,5h-11z";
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
    this.mark = shape("g", { "aria-hidden": "true" }, layer);
    shape("path", { d: MARK }, this.mark);
    shape("path", { class: "dots", d: "M7,-14h0M13,-14h0M19,-14h0" }, this.mark);
    this.host = layer.closest(".diagram");
  }

  /** @param {ClusterState} state @param {Layout} layout @param {MomentState | null} cue */
  draw(state, layout, cue) {
    cue &&= { ...cue, text: withShortData(sentenceOf(cue, layout.look)) };
    const bubble = cue === null ? null : place(state, layout, cue);
    show(this.root, bubble !== null);
    this.host?.toggleAttribute("data-captioned", bubble !== null);
    const circle = layout.nodes[cue?.actor ?? ""];
    show(this.mark, circle !== undefined && (bubble === null || layout.isNarrow));
    if (circle) {
      const reach = layout.radius * 0.72;
      const x = Math.min(circle.x + reach, layout.width - 27);
      set(this.mark, { class: `speech ${cue?.tone}`, transform: `translate(${x},${circle.y - reach})` });
    }
    if (cue === null || bubble === null) return;
    const { left, right, top, bottom, lines, size } = bubble;
    set(this.root, { class: `bubble ${cue.tone}` });
    set(this.box, { d: outline(bubble) });
    set(this.tail, { d: tailOf(bubble) });
    const pitch = (bottom - top - 2 * PADDING.y) / lines.length;
    this.lines.forEach((line, position) => {
      show(line, position < lines.length);
      write(line, position < lines.length - 1 ? `${lines[position]} ` : (lines[position] ?? ""));
      const y = top + PADDING.y + pitch * (position + 0.5) + size * 0.35;
      set(line, { x: (left + right) / 2, y: y.toFixed(1), "font-size": size });
    });
  }
}

/** Return the box around whoever acts; null if they aren't in the picture. @param {ClusterState} state @param {Layout} layout @param {string | null} actor @returns {Box | null} */
function actorBox(state, { nodes, clients, others, radius }, actor) {
  const [circle, box] = [nodes[actor ?? ""], clients[actor ?? ""] ?? others[actor ?? ""]];
  if (box && box.y < 0) return null;
  if (box) return around(box, box.width / 2 + 2, box.height / 2);
  if (!circle) return null;
  const right = circle.x + radius + (state.leader_key ? REACH.agent : REACH.halo);
  return { ...around(circle, radius + REACH.halo, radius + REACH.halo), right };
}

/** @param {Point} centre @param {number} across @param {number} down @returns {Box} */
const around = ({ x, y }, across, down) => ({
  left: x - across,
  right: x + across,
  top: y - down,
  bottom: y + down,
});

/** @param {Box} a @param {Box} b */
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Return a text's lines, and the size of its bubble. @param {string} text @param {{ size: number, count: number }} form */
function measured(text, { size, count }) {
  const { lines, width } = wrap(text, count, `600 ${size}px ${SANS}`);
  return {
    lines,
    size,
    width: width + 2 * PADDING.x,
    height: Math.round(lines.length * size * 1.28) + 2 * PADDING.y,
  };
}

/**
 * Find the place for a caption: as near as possible to whoever acts, on as few lines as possible.
 * @param {ClusterState} state @param {Layout} layout @param {MomentState} cue @returns {Bubble | null}
 */
export function place(state, layout, { text, place: about, actor = about[0] }) {
  const own = actorBox(state, layout, actor);
  const xs = about.flatMap((node) => layout.nodes[node]?.x ?? []);
  const x = xs.length > 0 ? xs.reduce((sum, each) => sum + each, 0) / xs.length : layout.width / 2;
  if (own === null) return placeAbove(state, layout, text, x);
  const circle = layout.nodes[actor ?? ""];
  const beside = placeBeside(state, layout, text, own, circle !== undefined);
  if (beside) return beside;
  const above = placeAbove(state, layout, text, circle ? circle.x + layout.radius : own.right);
  if (above === null) return null;
  // The tail ends at the nearer shoulder of a circle, clear of its drop, or at the nearer lower corner of a box.
  const way = above.right - 2 * TAIL > (own.left + own.right) / 2 ? 1 : -1;
  const reach = (layout.radius + 3) * 0.7;
  const corner = { x: way > 0 ? own.right - 12 : own.left + 12, y: own.bottom };
  if (circle) return { ...above, tip: { x: circle.x + way * reach, y: circle.y - reach } };
  return above.top >= own.bottom
    ? { ...above, tip: corner }
    : (placeBelow(state, layout, text, own) ?? above);
}

/** Find a place just below a client whose neighbours leave none beside it. @param {ClusterState} state @param {Layout} layout @param {string} text @param {Box} own @returns {Bubble | null} */
function placeBelow(state, layout, text, own) {
  const { width, height, ...words } = measured(text, { size: 14, count: 1 });
  const top = own.bottom + TAIL;
  const inTheWay = obstacles(state, layout, false).filter(
    (box) => box.top < top + height && box.bottom > top,
  );
  const left = nearest(gaps(inTheWay, layout.width), width, own.right);
  if (left === undefined || top + height > laneY(layout, 0) - 6) return null;
  const tip = { x: clamp(own.left + 12, left + width / 2, own.right - 12), y: own.bottom };
  return { left, right: left + width, top, bottom: top + height, ...words, tip };
}

/** @param {ClusterState} state @param {Layout} layout @param {string} text @param {Box} own the actor's @param {boolean} isNode @returns {Bubble | null} */
function placeBeside(state, layout, text, own, isNode) {
  const circles = Object.keys(layout.nodes).flatMap((node) => actorBox(state, layout, node) ?? []);
  const taken = [...circles, ...obstacles(state, layout, false)];
  const middle = (own.top + own.bottom) / 2;
  // It stays clear of the messages on the lanes, and of the labels below the circles.
  const top = isNode ? laneY(layout, 0) + Math.max(layout.chip.height / 2 + 2, layout.above.ride) : 2;
  const bottom = isNode ? own.bottom - (layout.hasLabelsInside ? 0 : 4) : stripEnd(state, layout);
  for (const form of SIZES_BESIDE) {
    const { width, height, ...words } = measured(text, form);
    if (height > bottom - top) continue;
    const y = Math.round(clamp(top, middle - height / 2, bottom - height));
    for (const way of [1, -1]) {
      const edge = way > 0 ? own.right + TAIL + 2 : own.left - TAIL - 2;
      const box = {
        left: Math.min(edge, edge + way * width),
        right: Math.max(edge, edge + way * width),
        top: y,
        bottom: y + height,
      };
      if (box.left < 2 || box.right > layout.width - 2 || taken.some((each) => overlap(each, box))) continue;
      return { ...box, ...words, tip: { x: way > 0 ? own.right : own.left, y: middle } };
    }
  }
  return null;
}

/** Find a place in the strip above the lanes, or else beside the clients. @param {ClusterState} state @param {Layout} layout @param {string} text @param {number} x @returns {Bubble | null} */
function placeAbove(state, layout, text, x) {
  const end = stripEnd(state, layout);
  const ends = [end, Math.min(end, Math.round(layout.busY - ROOM_ABOVE))];
  // A caption may cover a line on which nothing travels, if there's no other place.
  for (const taken of [obstacles(state, layout, true), obstacles(state, layout, false)])
    for (const bottom of ends)
      for (const form of layout.isCompact ? SIZES_COMPACT : [...SIZES, ...SIZES_COMPACT]) {
        const { width, height, ...words } = measured(text, form);
        const top = bottom - height;
        const inTheWay = taken.filter((box) => box.top < bottom && box.bottom > top);
        const left = nearest(gaps(inTheWay, layout.width), width, x);
        if (top < 2 || left === undefined) continue;
        const box = { left, right: left + width, top, bottom };
        return { ...box, ...words, tip: null };
      }
  return null;
}

/** Return the lower edge of the strip above the lanes. @param {ClusterState} state @param {Layout} layout */
const stripEnd = (state, layout) => Math.round(Math.min(...ceilings(state, layout)) - TAIL - 2);

/** Return the left edge of a box whose centre is as near to `x` as the gaps allow. @param {{ left: number, right: number }[]} free @param {number} width @param {number} x */
function nearest(free, width, x) {
  const edges = free
    .filter(({ left, right }) => right - left >= width)
    .map(({ left, right }) => clamp(left, x - width / 2, right - width));
  const away = (/** @type {number} */ left) => Math.abs(left + width / 2 - x);
  return edges.sort((a, b) => away(a) - away(b))[0];
}

/** Return the top of everything that belongs to each lane above the row. @param {ClusterState} state @param {Layout} layout */
function ceilings(state, layout) {
  const speakers = speakersOf(state).filter(({ lane }) => lane < 4 && sideOf(layout, lane) < 0);
  const mayCount = !dialectOf(state).hasEquals || state.leaders[0] === null; // Equal leaders wait for nobody.
  return [{ lane: 0 }, ...speakers].map(({ lane }) => {
    const { hub, ride } = measuresOf(layout, lane);
    const top =
      hub > 0 && mayCount ? hubAt(layout, Object.keys(layout.nodes)[0], lane).y - hub / 2 : Infinity;
    return Math.min(
      top,
      laneY(layout, lane) - (layout.isStacked ? layout.chip.height / 2 - 4 : ride + ROOM_ABOVE),
    );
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
    const half = Math.max(textWidth(label, `600 13px ${MONO}`) / 2 + 12, layout.chip.width / 2 + 2);
    const room = clamp(ROOM_BESIDE, half, ROOM_BESIDE_MAX);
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

/** Return the path of a bubble's tail, which starts at the edge that faces its tip. @param {Bubble} bubble */
function tailOf({ left, right, top, bottom, tip }) {
  if (tip === null) return "";
  const end = `L${tip.x.toFixed(1)},${tip.y.toFixed(1)}z`;
  if (tip.y > top && tip.y < bottom)
    return `M${tip.x < left ? left + 1 : right - 1},${clamp(top + 12, tip.y, bottom - 12) - TAIL}v${2 * TAIL}${end}`;
  const x = clamp(left + 2 * TAIL, tip.x + TAIL, right - 2 * TAIL);
  return `M${x - TAIL},${tip.y < bottom ? top + 1 : bottom - 1}h${2 * TAIL}${end}`;
}
