/**
 * The caption of a key moment: a bubble beside whoever acts, which points at them. It takes the room that the marks and
 * labels have left, so it never moves them. If it's too far away for a tail, or the page has the sentence instead, as
 * on a phone, a small bubble without words marks whoever acts.
 */
import { aroundData } from "../../core/phrases.js";
import { centred, centreOf, padded } from "../layout/box.js";
import { circleOf } from "../layout/layout.js";
import { CROSSING, nextTo } from "../layout/placer.js";
import { laneY } from "../layout/wires.js";
import { clamp, fitLabel, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { sentenceOf } from "../wording.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Box & { lines: string[], size: number, tip: Point | null }} Bubble `tip` is the end of its tail */

const LINES_MAX = 4;
/** Font sizes and numbers of lines, from the best to the last resort. */
const FORMS = [16, 14, 13, 12].flatMap((size) => [1, 2, 3, 4].map((count) => ({ size, count })));
/** From a circle to the end of its halo. */
const HALO = 10;
/** A small bubble, with the tip of its tail at the origin. */
const MARK = "M0,0L4,-6Q0,-6 0,-11v-6q0,-5 5,-5h16q5,0 5,5v6q0,5 -5,5h-11z";
const PADDING = { x: 12, y: 5 };
const TAIL = 7;
/** A longer tail would be a hairline, and seem to point at whatever it passes. */
const TAIL_MAX = 64;
/** Between two places that are tried above the lanes. */
const STEP = 12;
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
    this.box = shape("rect", { class: "box", rx: 8 }, this.root);
    this.tail = shape("path", {}, this.root);
    this.lines = Array.from({ length: LINES_MAX }, () => shape("text", {}, this.root));
    this.mark = shape("g", { "aria-hidden": "true" }, layer);
    shape("path", { d: MARK }, this.mark);
    shape("path", { class: "dots", d: "M7,-14h0M13,-14h0M19,-14h0" }, this.mark);
    this.host = layer.closest(".diagram");
  }

  /** @param {Space} space @param {Layout} layout @param {MomentState | null} cue */
  draw(space, layout, cue) {
    cue &&= { ...cue, text: withShortData(sentenceOf(cue, layout.look)) };
    const bubble = cue === null ? null : place(space, layout, cue);
    show(this.root, bubble !== null);
    this.host?.toggleAttribute("data-captioned", bubble !== null);
    const own = actorBox(layout, cue?.actor ?? "");
    show(this.mark, own !== null && (!bubble?.tip || layout.isNarrow));
    if (own) {
      const corner =
        (cue?.actor ?? "") in layout.nodes
          ? shoulderOf(own, 1)
          : { x: own.x + own.width - 14, y: Math.max(23, own.y + 14) };
      set(this.mark, {
        class: `speech ${cue?.tone}`,
        transform: `translate(${Math.min(corner.x, layout.width - 27)},${corner.y})`,
      });
    }
    if (cue === null || bubble === null) return;
    const { x, y: top, width, height, lines, size } = bubble;
    set(this.root, { class: `bubble ${cue.tone}` });
    set(this.box, { x, y: top, width, height });
    set(this.tail, { d: tailOf(bubble) });
    const pitch = (height - 2 * PADDING.y) / lines.length;
    this.lines.forEach((line, position) => {
      show(line, position < lines.length);
      write(line, position < lines.length - 1 ? `${lines[position]} ` : (lines[position] ?? ""));
      const y = top + PADDING.y + pitch * (position + 0.5) + size * 0.35;
      set(line, { x: x + width / 2, y: y.toFixed(1), "font-size": size });
    });
  }
}

/** Return the box around whoever acts; null if they aren't in the picture. @param {Layout} layout @param {string} actor */
function actorBox(layout, actor) {
  if (actor in layout.nodes) return padded(circleOf(layout, actor), HALO);
  const box = layout.clients[actor] ?? layout.others[actor];
  return box?.y > 0 ? centred(box, box.width + 4, box.height) : null;
}

/** Return the point on a circle's upper right, or left. @param {Box} halo @param {number} way */
function shoulderOf(halo, way) {
  const [{ x, y }, reach] = [centreOf(halo), (halo.width / 2 - HALO + 2) * Math.SQRT1_2];
  return { x: x + way * reach, y: y - reach };
}

/**
 * Find the place for a caption: as near as possible to whoever acts, in large type and on few lines.
 * @param {Space} space @param {Layout} layout @param {MomentState} cue @returns {Bubble | null}
 */
export function place(space, layout, { text, place: about, actor = about[0] }) {
  const forms = FORMS.map(({ size, count }, rank) => {
    const { lines, width } = wrap(text, count, `600 ${size}px ${SANS}`);
    const height = Math.round(lines.length * size * 1.28) + 2 * PADDING.y;
    return { lines, size, width: width + 2 * PADDING.x, height, cost: rank / 8 };
  });
  const own = actorBox(layout, actor ?? "");
  const isNode = (actor ?? "") in layout.nodes;
  const xs = about.flatMap((node) => layout.nodes[node]?.x ?? []);
  const middle = xs.length > 0 ? (Math.min(...xs) + Math.max(...xs)) / 2 : layout.width / 2;
  const target = own ? centreOf(own).x : middle;
  const anchors = [];
  // Further out, it passes a node's agent. Further down, it passes the chips on the lane.
  for (const down of [0, 8, -8])
    for (const gap of [TAIL + 2, 36])
      if (own)
        anchors.push(
          ...nextTo({ ...own, y: own.y + down }, ["right", "left"], gap, (gap + Math.abs(down)) / 50),
        );
  const aboveLanes = laneY(layout, Math.min(layout.lanes, 4) - 1) - layout.chip.height / 2 - 1;
  for (let x = target % STEP; x < layout.width; x += STEP) {
    const cost = 1.5 + Math.abs(x - target) / 200;
    anchors.push(
      { x, y: aboveLanes, dx: 0, dy: -1, cost },
      { x, y: Math.max(2, layout.tops.clients), dx: 0, dy: 1, cost: cost + 0.5 },
    );
    // Past the end of the lanes, there's room for more lines below a client.
    if (own && !isNode) anchors.push({ x, y: own.y + own.height + TAIL, dx: 0, dy: 1, cost: cost + 0.75 });
  }
  const bubble = space.find(forms, anchors, CROSSING);
  return bubble && { ...bubble, tip: own && tipOf(bubble, own, isNode) };
}

/** Return the end of a bubble's tail; null if that's too far. @param {Box} bubble @param {Box} own the actor's @param {boolean} isNode */
function tipOf(bubble, own, isNode) {
  /** Return the point of a box that's nearest to another. @param {Box} box @param {Point} to */
  const nearest = ({ x, y, width, height }, to) => ({
    x: clamp(x, to.x, x + width),
    y: clamp(y, to.y, y + height),
  });
  const centre = centreOf(own);
  const isAbove = isNode && bubble.y + bubble.height < centre.y - TAIL;
  const tip = isAbove
    ? shoulderOf(own, bubble.x + bubble.width - 2 * TAIL > centre.x ? 1 : -1)
    : nearest(own, nearest(bubble, centre));
  const start = nearest(bubble, tip);
  const isSlanted = start.y !== tip.y && Math.abs(start.x - tip.x) > Math.abs(start.y - tip.y);
  return isSlanted || Math.hypot(start.x - tip.x, start.y - tip.y) > TAIL_MAX ? null : tip;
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

/** Return the path of a bubble's tail, which starts at the edge that faces its tip. @param {Bubble} bubble */
function tailOf({ x: left, y: top, width, height, tip }) {
  if (tip === null) return "";
  const [right, bottom] = [left + width, top + height];
  const end = `L${tip.x.toFixed(1)},${tip.y.toFixed(1)}z`;
  if (tip.y > top && tip.y < bottom)
    return `M${tip.x < left ? left + 1 : right - 1},${clamp(top + 12, tip.y, bottom - 12) - TAIL}v${2 * TAIL}${end}`;
  const x = clamp(left + 2 * TAIL, tip.x + TAIL, right - 2 * TAIL);
  return `M${x - TAIL},${tip.y < bottom ? top + 1 : bottom - 1}h${2 * TAIL}${end}`;
}
