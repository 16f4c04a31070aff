/** Lays one figure out in a box. The result is plain data: strokes and labels, in the picture's units. */
import { duration } from "../../core/phrases.js";
import { clamp } from "../svg.js";
import { around, beside, Labels, LINE_HEIGHT } from "./labels.js";
import { isVote } from "./leadership.js";
import { scaleOf } from "./scale.js";
import { CROSSING } from "../layout/placer.js";

/** @import { Figure, Item } from "./figure.js" */
/** @import { Box } from "../layout/box.js" */
/** @import { Line } from "../layout/placer.js" */
/** @import { Measure } from "./labels.js" */
/** @typedef {{ shape: Item["shape"] | "life" | "down" | "cut" | "break", tone: string, line: Line, item?: Item }} Stroke */
/** @typedef {{ size: number, isDownward: boolean, isEven: boolean, isPrinted?: boolean, measure: Measure }} Style `size` is that of a label */

export const CRASH_RADIUS = 9;
/** The room for each kind of handle: its ring in `css/diagram/own-drag.css`, and a gap. */
export const RING_ROOM = { crash: 17, split: 17, read: 11 };
const LANE_GAP_MAX = 105;
const NARROW = 520;
const BREAKS_MAX = 2;
/** How far a band reaches beyond its outer lifelines, and how far an unsent copy lies beside its own. */
const BAND_MARGIN = 10;
const UNSENT_OFFSET = 14;

export class Panel {
  /** @type {Stroke[]} */
  strokes = [];
  /** How many labels had no room. */
  missing = 0;

  /** @param {Figure} figure @param {Box} box @param {Style} style @param {Item[] | ((start: number, end: number) => import("./scale.js").Scale)} [timed] the items of all figures that share its time axis, or what makes that axis */
  constructor(figure, box, style, timed = figure.items) {
    this.figure = figure;
    this.box = box;
    this.style = style;
    const { size, isDownward, isEven, measure } = style;
    const row = size * LINE_HEIGHT;
    const names = figure.parties.map(({ name }) => name);
    const margin = Math.min(box.width / 4, Math.max(0, ...names.map((name) => measure(name, size))) + 8);
    const [right, bottom, count] = [box.x + box.width, box.y + box.height, figure.parties.length];
    /** The ends of the lifelines, along the time axis. */
    this.start = isDownward ? box.y + 2.5 * row : box.x + margin;
    this.end = isDownward ? bottom : right;
    const side = isDownward ? box.width / (2 * count) : row + 11;
    const [first, last] = isDownward ? [box.x + side, right - side] : [box.y + row + 3 + side, bottom - side];
    this.gap = Math.min(LANE_GAP_MAX, (last - first) / Math.max(1, count - 1));
    /** The outer lifelines, across the time axis. */
    this.first = (first + last - this.gap * (count - 1)) / 2;
    this.last = first + last - this.first;
    this.top = isDownward ? box.y : box.y + this.first - first;
    const lead = isDownward ? row : box.width / 28;
    const [{ handle = undefined } = {}] = figure.items;
    const state = figure.parties.find(({ has }) => has)?.has;
    // The first event leaves room for its ring, and for the state that the lanes start with.
    const stateLength = state ? (isDownward ? row : measure(state, Math.min(size, 12))) + 4 : 0;
    const ring = handle ? RING_ROOM[handle] : 0;
    const [from, to] = [this.start + Math.max(lead, stateLength + ring), this.end - 1.7 * lead];
    this.scale = Array.isArray(timed) ? scaleOf(timed, from, to, isEven) : timed(from, to);
    this.labels = new Labels({ ...box, y: this.top, height: box.height - 2 * (this.top - box.y) }, measure);
    this.#addLifelines();
    this.#addCuts();
    for (const item of figure.items) this.#add(this.#shapeOf(item), item.tone, this.#lineOf(item), item);
    for (const { handle, lane, fromUs } of figure.items)
      if (handle) this.keepClear(this.pointOf({ lane, us: fromUs }), RING_ROOM[handle]);
  }

  /** Return where a handle goes. That of a split has no lane, and goes on the cut. @param {import("./dragged.js").Stop} stop */
  pointOf({ lane, us }) {
    const cut = this.strokes.findLast(({ shape }) => shape === "cut")?.line[0];
    const middle = cut?.[this.style.isDownward ? "x" : "y"] ?? (this.first + this.last) / 2;
    return this.point(this.along(us), lane ? this.across(lane) : middle);
  }

  /** Keep the labels off a round symbol. @param {Point} centre @param {number} radius */
  keepClear({ x, y }, radius) {
    this.labels.marks.push({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
  }

  /** @param {number} along the time axis @param {number} across @returns {Point} */
  point(along, across) {
    return this.style.isDownward ? { x: across, y: along } : { x: along, y: across };
  }

  /** @param {number} us */
  along(us) {
    return clamp(this.start, this.scale.at(us), this.end);
  }

  /** @param {string} lane */
  across(lane) {
    return this.first + this.gap * this.figure.parties.findIndex(({ id }) => id === lane);
  }

  /** @param {number} fromUs @param {number} toUs @param {number} across @returns {Line} */
  #stretch(fromUs, toUs, across) {
    const end = toUs > this.figure.story.untilUs ? this.end : this.along(toUs);
    return [this.point(fromUs > 0 ? this.along(fromUs) : this.start, across), this.point(end, across)];
  }

  /** @param {Stroke["shape"]} shape @param {string} tone @param {Line} line @param {Item} [item] */
  #add(shape, tone, line, item) {
    this.strokes.push({ shape, tone, line, item });
    if (shape === "failover") this.keepClear({ x: line[0].x, y: line[1].y }, 12);
    if (item?.lanes) return; // Labels may lie on a band, but not on the toggle at its corner.
    const radius = { crash: CRASH_RADIUS, mark: 4, dropped: 5, arrow: 3 }[String(shape)];
    if (radius) this.keepClear(line[1], radius);
    // A line through the length of a label strikes it out. One across it only hides behind a letter.
    const isStruck = line[0].y === line[1].y && !item?.target;
    this.labels.lines.push([line, isStruck ? 3 * CROSSING : item?.target ? CROSSING : 3]);
  }

  #addLifelines() {
    const votes = this.figure.story.flights.filter(isVote);
    for (const { id, isNode, spans } of this.figure.parties) {
      const across = this.across(id);
      for (const { from_us, to_us, role, condition } of spans) {
        const line = this.#stretch(from_us, to_us, across);
        // A candidate's colour needs a drawn vote to explain it.
        const asks = votes.some(
          ({ source, sent_us }) => source === id && sent_us >= from_us && sent_us < to_us,
        );
        const tone = role === "candidate" && !asks ? "follower" : role;
        if (condition === "up") this.#add("life", isNode ? tone : "plain", line);
        else this.#add("down", "muted", line);
      }
      // Many breaks on every lifeline would hide the messages.
      const isMarked =
        this.scale.breaks.length <= BREAKS_MAX || across < this.first + 1 || across > this.last - 1;
      for (const { place } of isMarked ? this.scale.breaks : [])
        this.#add("break", "muted", [this.point(place + 2, across - 6), this.point(place - 2, across + 6)]);
    }
  }

  /** Draw a line between two neighbouring nodes for as long as no node on one side can reach the other side. */
  #addCuts() {
    const { networks } = this.figure.story;
    const nodes = this.figure.parties.filter(({ isNode }) => isNode).map(({ id }) => id);
    for (const [number, { at_us, cuts }] of networks.entries())
      for (let place = 1; place < nodes.length; place++) {
        const links = nodes
          .slice(0, place)
          .flatMap((a) => nodes.slice(place).flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
        if (!links.every((link) => cuts.includes(link))) continue;
        const line = this.#stretch(
          at_us,
          networks[number + 1]?.at_us ?? Infinity,
          this.across(nodes[place]) - this.gap / 2,
        );
        this.#add("cut", "bad", line);
      }
  }

  /**
   * Return an item's shape. A message that's on its way to a dead node is already crossed out.
   * @param {Item} item
   */
  #shapeOf({ shape, target, toUs }) {
    const { parties, story } = this.figure;
    const isDead = parties.find(({ id }) => id === target)?.spans.at(-1)?.condition === "dead";
    return isDead && toUs > story.untilUs ? "dropped" : shape;
  }

  /** @param {Item} item @returns {Line} */
  #lineOf({ shape, lane, target = lane, fromUs, toUs, flight, lanes }) {
    const [from, source] = [this.along(fromUs), this.across(lane)];
    const to = this.along(toUs);
    let across = this.across(target);
    if (shape === "network") return [this.point(from, this.first - 4), this.point(from, this.last + 4)];
    if (shape === "unsent")
      return [this.point(from, source + UNSENT_OFFSET), this.point(to, source + UNSENT_OFFSET)];
    if (lanes) {
      const places = this.figure.parties.flatMap(({ id, isNode }) =>
        isNode && lanes.includes(id) ? this.across(id) : [],
      );
      const [first, last] =
        places.length > 0 ? [Math.min(...places), Math.max(...places)] : [this.first, this.last];
      return [this.point(from, first - BAND_MARGIN), this.point(to, last + BAND_MARGIN)];
    }
    // It ends at a cut or short of its target's line, unless that's dead.
    const { untilUs, networks } = this.figure.story;
    const isNearingCut =
      shape === "arrow" && toUs > untilUs && networks.at(-1)?.cuts.includes(`${lane}>${target}`);
    if (isNearingCut || (shape === "dropped" && flight?.reason !== "dead")) {
      const [along, other] = this.style.isDownward
        ? /** @type {const} */ (["y", "x"])
        : /** @type {const} */ (["x", "y"]);
      const cut = this.strokes.find(
        ({ shape, line: [a, b] }) =>
          shape === "cut" &&
          a[along] <= to &&
          to <= b[along] &&
          (a[other] - source) * (a[other] - across) < 0,
      );
      across = cut?.line[0][other] ?? across - (Math.sign(across - source) * this.gap) / 3;
    }
    return [this.point(from, source), this.point(to, across)];
  }

  /** Place a label that the figure can't do without. @type {Labels["place"]} */
  require({ text, tone, number }, ...rest) {
    // On a phone, a callout's words would stand beside the wrong arrow. The page lists them right below.
    const isBare = number && this.box.width < NARROW && !this.style.isPrinted;
    const isPlaced = this.labels.place({ text: isBare ? "" : text, tone, number }, ...rest);
    if (!isPlaced) this.missing++;
    return isPlaced;
  }

  /** Write the title, the outcome and the parties' names. @param {string} title */
  writeHeadings(title) {
    const { figure, box, style } = this;
    const size = box.width < NARROW ? style.size : style.size + 2;
    const corner = (/** @type {number} */ dx) => [
      { x: box.x + (dx < 0 ? box.width : 0), y: this.top, dx, dy: 1, cost: 0 },
    ];
    const lastUs = Math.max(...figure.items.map(({ fromUs }) => fromUs), figure.story.subject?.to_us ?? 0);
    if (title) this.require({ text: title, tone: "plain" }, size, 0, corner(1));
    if (figure.headline.text)
      this.require(figure.headline, size, Math.min(lastUs, figure.story.untilUs), corner(title ? -1 : 1));
    for (const { id, name } of figure.parties) {
      const [dx, dy] = style.isDownward ? [0, -1] : [-1, 0];
      const anchors = [
        { ...this.point(this.start - (style.isDownward ? 2 : 6), this.across(id)), dx, dy, cost: 0 },
      ];
      this.require({ text: name, tone: "plain" }, style.size, 0, anchors);
    }
  }

  /** Return the places for a label at the start of a lifeline, the upper one first. @param {string} lane */
  #atStart(lane) {
    return around(this.point(this.start + 2, this.across(lane)), 4)
      .filter(({ dx, dy }) => (this.style.isDownward ? dy === 0 || dx !== 0 : dx === 1 && dy !== 0))
      .reverse();
  }

  /** Label a band between two of its lifelines, or else beside it. @param {Item} item @param {Line} corners */
  #labelBand(item, [a, b]) {
    const anchors = [0.5, 0.3, 0.7, 0.15, 0.85].flatMap((x, far) =>
      [0.5, 0.75, 0.25, 5 / 6, 1 / 6].flatMap((y, off) => {
        const point = { x: a.x + x * (b.x - a.x), y: a.y + BAND_MARGIN + y * (b.y - a.y - 2 * BAND_MARGIN) };
        return [
          { ...point, dx: 0, dy: 0, cost: (far + off) / 4 },
          ...(off ? [] : around(point, 12, 4 + far)),
        ];
      }),
    );
    // A failover's label tells how long it took.
    const isKnownLater = item.shape === "failover" && item.toUs < Infinity;
    this.require(item, this.style.size, isKnownLater ? item.toUs : item.fromUs, anchors);
  }

  /** Label the bands and the marks, then the arrows, which have more places to choose from, then the breaks. */
  writeLabels() {
    const { size, isDownward } = this.style;
    const told = this.strokes.flatMap(({ item, line }) => (item ? { ...item, line } : []));
    const outside = (/** @type {number} */ place) => [
      ...around(this.point(place, this.last), 7),
      ...around(this.point(place, this.first), 7, 1),
    ];
    for (const { id, has } of this.figure.parties.filter((each) => each.has))
      this.require({ text: has, tone: "muted" }, Math.min(size, 12), 0, this.#atStart(id).reverse());
    for (const item of told.filter(({ lanes }) => lanes)) this.#labelBand(item, item.line);
    const isOnBand = (/** @type {number} */ x, /** @type {number} */ y) =>
      told.some(
        ({ shape, line: [a, b] }) => shape === "failover" && a.x < x && x < b.x + 40 && a.y < y && y < b.y,
      );
    const marks = told
      .filter(({ target, lanes }) => !target && !lanes)
      .sort((a, b) => b.text.length - a.text.length);
    for (const item of marks) {
      const [a, b] = item.line;
      const reach = item.handle ? RING_ROOM[item.handle] : CRASH_RADIUS;
      let anchors = around(
        { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
        item.shape === "crash" ? reach + 1 : 6,
      );
      anchors.push(...around(b, 8 + size * LINE_HEIGHT, 6));
      // Several crashes of one instant leave no room between their symbols.
      if (item.shape === "crash")
        anchors.push(
          ...[1, -1].map((dx) => ({ x: b.x + dx * (reach + 3), y: b.y - 2, dx, dy: -1, cost: 6 - dx })),
        );
      if (item.shape === "network") anchors = [...around(a, 2), ...around(b, 2), ...beside(item.line, 2)];
      if (item.toUs === Infinity) anchors.push(...around(a, 6, -2).filter(({ dx }) => dx === 1));
      if (item.shape === "wait") anchors.push(...beside(item.line, 0.5));
      if (item.shape === "unsent")
        anchors.push(...around(b, 7, -1).filter(({ dx, dy }) => (isDownward ? dx : dy) > 0));
      for (const each of anchors) if (isOnBand(each.x + 9 * each.dx, each.y + 9 * each.dy)) each.cost += 1.5;
      this.require(item, size, item.shape === "unsent" ? item.toUs : item.fromUs, anchors);
    }
    // The arrows of a broadcast, and the answers to it, share one label.
    /** @type {Map<string, typeof told>} */
    const groups = new Map();
    for (const item of told.filter(({ target }) => target)) {
      const { text, lane, target, fromUs, flight } = item;
      const isAnswer = flight?.operation === null && flight.asked?.source === target;
      const name = isAnswer ? `${text} ${target} ${flight.asked?.sent_us}` : `${text} ${lane} ${fromUs}`;
      groups.set(name, [...(groups.get(name) ?? []), item]);
    }
    const calloutsFirst = [...groups.values()].sort(([a], [b]) => (b.number ?? 0) - (a.number ?? 0));
    for (const group of calloutsFirst) {
      const anchors = group.map(({ line, lane, target = "", flight }) => {
        const all = beside(line, (0.5 * this.gap) / Math.abs(this.across(target) - this.across(lane)));
        if (!flight?.operation || isDownward) return all;
        // As in a textbook, what a client asks and hears stands outside of its line.
        const end = line[["ok", "refused"].includes(flight.kind) ? 1 : 0];
        const near = [...around(end, 5, -1.5), ...around(end, RING_ROOM.read + 1, -1)];
        return [...all, ...near.filter(({ y }) => y < this.first || y > this.last)];
      });
      const isFarApart = this.along(group[group.length - 1].toUs) - this.along(group[0].toUs) > 8 * size;
      this.require(group[0], size, group[0].fromUs, isFarApart ? anchors[0] : anchors.flat());
      if (isFarApart)
        this.labels.place(
          group[0],
          size,
          group[group.length - 1].fromUs,
          anchors[group.length - 1],
          CROSSING,
        );
    }
    // A role is named where it begins. A later one has a mark of its own.
    for (const { id, role, spans } of this.figure.parties.filter((each) => each.role)) {
      const tone = spans[0].condition === "up" ? spans[0].role : "muted";
      this.labels.place({ text: role, tone }, Math.min(size, 12), 0, this.#atStart(id), CROSSING);
    }
    for (const { gapUs, endUs, place } of told.some(({ number }) => number) ? [] : this.scale.breaks)
      this.labels.place(
        { text: `+${duration(gapUs)}`, tone: "muted" },
        Math.min(size, 12),
        endUs,
        outside(place),
        CROSSING,
      );
  }
}
