/** A diagram that's small enough to stand beside three others. It shares the large diagram's styles. */
import { cross, CROWN } from "../diagram/cluster/nodes.js";
import {
  addDefinitions,
  clamp,
  Keyed,
  scaleToFit,
  MONO,
  print,
  SANS,
  set,
  shape,
  textWidth,
  write,
} from "../diagram/svg.js";
import { frameAt, reducedMotion } from "./film.js";

const BOX_HEIGHT = 42;
const CELL_PITCH = 22;
const CELL_WIDTH_MAX = 76;
/** The gap above a log's entries, and the word below them. */
const AROUND_LOG = 26;
const MARGIN = 12;
/** In more space than this, the picture is enlarged. */
const NATURAL = { width: 400, height: 250 };
/** In large print, a circle needs these radii for its role and its term. */
const LABELS_FROM = { role: 27, term: 42 };
const MARKS = { lost: "told OK, lost", errant: "errant", removed: "removed" };

export class Sketch {
  /** @type {FilmSketch | null} */
  #drawn = null;
  /** The centre of each node, and the bottom of each box, by address. @type {Record<string, Point>} */
  #places = {};
  #size = { width: 0, height: 0 };
  #radius = 0;
  #column = 0;
  /** The most entries that a log has in this film. */
  #slots = 0;

  /** @param {HTMLElement} host @param {() => void} redraw */
  constructor(host, redraw) {
    this.host = host;
    const svg = (this.svg = shape("svg", { "aria-hidden": "true" }, host));
    addDefinitions(svg);
    this.still = shape("g", {}, svg);
    /** @type {Keyed<Record<"pill" | "label", SVGElement>>} */
    this.messages = new Keyed(() => {
      const root = shape("g", {}, svg);
      const pill = shape("rect", { class: "pill", y: -12, height: 24, rx: 12 }, root);
      return { root, pill, label: text(root, "", "", 0, 4, 12) };
    });
    new ResizeObserver(([entry]) => {
      this.resize(entry.contentRect);
      redraw();
    }).observe(host);
  }

  /** @param {import("../diagram/svg.js").Extent} size the host's */
  resize({ width, height }) {
    const scale = scaleToFit({ width, height }, NATURAL) || 1;
    this.#size = { width: width / scale, height: height / scale };
    set(this.svg, { viewBox: `0 0 ${width / scale} ${height / scale}` });
    this.#drawn = null;
  }

  /** @param {FilmPanel} panel @param {number} timeUs */
  draw(panel, timeUs) {
    if (this.#size.width === 0) return;
    const { sketch } = frameAt(panel, timeUs);
    if (sketch !== this.#drawn) this.#drawStill(sketch, panel);
    const flights = panel.flights.filter(
      ({ source, target, from_us, until_us }) =>
        from_us < timeUs && timeUs < until_us && source in this.#places && target in this.#places,
    );
    this.messages.update(
      flights,
      (flight) => String(panel.flights.indexOf(flight)),
      ({ root, pill, label }, flight) => {
        const flown = (timeUs - flight.from_us) / (flight.until_us - flight.from_us);
        const part = reducedMotion.matches ? 0.5 : Math.min(flown, flight.is_dropped ? 0.5 : 1);
        const { x, y } = along(this.#route(flight.source, flight.target), part);
        const width = textWidth(flight.label, `600 12px ${MONO}`) + 18;
        const look = `message ${flight.kind}${flight.is_dropped && flown > 0.5 ? " dropped" : ""}`;
        set(root, {
          class: look,
          transform: `translate(${clamp(width / 2, x, this.#size.width - width / 2)},${y})`,
        });
        set(pill, { x: -width / 2, width });
        write(label, flight.label);
      },
    );
  }

  /**
   * @param {FilmSketch} sketch
   * @param {FilmPanel} panel
   */
  #drawStill(sketch, { frames }) {
    // Most films need no more than this, so the sketches in a row are level.
    const usual = sketch.boxes.length > 0 ? 2 : 3;
    this.#slots = Math.max(
      usual,
      ...frames.flatMap((each) => each.sketch.nodes.map(({ cells }) => cells.length)),
    );
    this.#drawn = sketch;
    this.host.ariaLabel = sketch.says;
    this.still.replaceChildren();
    const { nodes, boxes, links } = sketch;
    const { width, height } = this.#size;
    const top = boxes.length > 0 ? BOX_HEIGHT + (height < NATURAL.height - 40 ? 18 : 30) : 8;
    const room = height - top - AROUND_LOG - this.#slots * CELL_PITCH;
    const edge = nodes.length > 2 ? 0.18 : print.leastSize > 0 ? 0.25 : 0.23;
    this.#column = (width * (1 - 2 * edge)) / (nodes.length - 1);
    this.#radius = Math.min(46, this.#column * 0.33, room / 2);
    const y = top + room / 2;
    this.#places = Object.fromEntries(
      nodes.map(({ name }, number) => [name, { x: width * edge + number * this.#column, y }]),
    );
    const across = Math.max(2, boxes.length);
    const margin = width / across < NATURAL.width / 4 ? 2 : MARGIN;
    const boxWidth = Math.min(150, (width - 2 * margin + 6) / across - 6);
    boxes.forEach((box, number) => {
      const isClient = /^\d/.test(box.address);
      this.#drawBox(box, isClient ? margin + number * (boxWidth + 6) : width - margin - boxWidth, boxWidth);
    });
    for (const node of nodes) this.#drawLog(node);
    for (const link of links) this.#drawLink(link);
    for (const node of nodes) this.#drawNode(node);
  }

  /**
   * Return the four points of the Bézier curve between two addresses.
   * @param {string} source @param {string} target @returns {Point[]}
   */
  #route(source, target) {
    const [from, to] = [this.#places[source], this.#places[target]];
    if (from.y > to.y) return this.#route(target, source).reverse();
    const reach = this.#radius + 7;
    if (from.y < to.y) {
      const y = to.y - reach;
      return [from, { x: from.x, y }, { x: to.x, y: from.y }, { x: to.x, y }];
    }
    const side = Math.sign(to.x - from.x) * reach;
    const isOverNode = Math.abs(to.x - from.x) > this.#column * 1.5;
    const end = isOverNode ? { out: 0.7, up: 0.7 } : { out: 1, up: 0 };
    const bend = isOverNode ? { out: 1.9, up: 1.35 } : { out: 1.2, up: 0 };
    /** @param {Point} point @param {number} way @param {typeof end} offset */
    const beside = ({ x, y }, way, { out, up }) => ({ x: x + way * out, y: y - reach * up });
    return [
      beside(from, side, end),
      beside(from, side, bend),
      beside(to, -side, bend),
      beside(to, -side, end),
    ];
  }

  /** @param {FilmBox} box @param {number} left @param {number} width */
  #drawBox({ address, name, says, node }, left, width) {
    const x = left + width / 2;
    const below = Object.values(this.#places).find((place) => Math.abs(place.x - x) < width * 0.4);
    this.#places[address] = { x: below?.x ?? x, y: BOX_HEIGHT + 2 };
    if (node !== null) shape("path", { class: "wire", d: curve(this.#route(address, node)) }, this.still);
    const root = shape("g", { class: "client", "data-mood": says.mood }, this.still);
    shape("rect", { class: "box", x: left, y: 2, width, height: BOX_HEIGHT, rx: 9 }, root);
    condense(text(root, name, "name", x, says.text === "" ? 28 : 20, 13), width - 6, 13);
    condense(text(root, says.text, "last", x, 36, 12), width - 6, 12);
  }

  /** @param {FilmLink} link */
  #drawLink({ source, target, look }) {
    const route = this.#route(source, target);
    const root = shape("g", { class: `wire wire-${look}` }, this.still);
    shape("path", { d: curve(route) }, root);
    if (look === "silent") return;
    const { x, y } = along(route, look === "cut" ? 0.5 : 1);
    const angle = look === "cut" ? 0 : (Math.atan2(y - route[2].y, x - route[2].x) * 180) / Math.PI;
    const d = look === "cut" ? "M-7,8l6,-16M1,8l6,-16" : "M0,0l-8,-4v8z";
    shape("path", { class: "wire-sign", d, transform: `translate(${x},${y}) rotate(${angle})` }, root);
  }

  /** @param {FilmNode} node */
  #drawNode({ name, look, role, term }) {
    const { x, y } = this.#places[name];
    const r = this.#radius;
    if (print.leastSize > 0 && r < LABELS_FROM.role) role = "";
    if (print.leastSize > 0 && r < LABELS_FROM.term) term = "";
    const root = shape("g", { class: `node ${look}`, transform: `translate(${x},${y})` }, this.still);
    shape("circle", { class: "body", r }, root);
    if (look === "dead") {
      shape("path", { class: "cross", d: cross(r * 0.6), "stroke-width": 6 }, root);
      text(root, name, "letter", 0, 8, 22);
      return;
    }
    const lift = term === "" ? 0 : -r * 0.13;
    if (look === "leader") {
      shape("circle", { class: "halo", r: r + 5 }, root);
      const transform = `translate(0,${lift - r * 0.44}) scale(${r / 64})`;
      shape("path", { class: "crown", d: CROWN, transform }, root);
    }
    text(root, name, "letter", 0, lift + r * (role === "" ? 0.36 : 0.08), r * (role === "" ? 0.75 : 0.52));
    text(root, role, "role", 0, lift + r * 0.43, clamp(11, r * 0.29, 13));
    text(root, term, "term", 0, lift + r * 0.72, 11);
  }

  /** @param {FilmNode} node */
  #drawLog({ name, look, log, cells }) {
    const { x, y } = this.#places[name];
    const width = Math.min(CELL_WIDTH_MAX, this.#column - 14);
    const root = shape("g", { class: `log ${look}`, transform: `translate(${x},${y})` }, this.still);
    const top = this.#radius + 8;
    const bottom = top + this.#slots * CELL_PITCH;
    shape("rect", { class: "back", x: -width / 2 - 3, width: width + 6, height: bottom, rx: 7 }, root);
    for (const [slot, { term, mark, label, is_readable }] of cells.entries()) {
      const applied = is_readable || look === "dead" || mark !== "" ? "" : "unreadable";
      const group = shape("g", { class: `cell term-${term} ${mark} ${applied}` }, root);
      const box = { x: -width / 2, y: top + slot * CELL_PITCH, width, height: CELL_PITCH - 3 };
      shape("rect", { class: "box", ...box, rx: 5 }, group);
      condense(text(group, label, "label", 0, box.y + 14, 12), width - 2, 12);
    }
    const mark = cells.findLast((cell) => cell.mark !== "")?.mark;
    const overhang = mark ? Math.max(0, textWidth(MARKS[mark], `700 12px ${SANS}`) / 2 - x) : 0;
    if (mark) text(root, MARKS[mark], `sketch-mark ${mark}`, overhang, bottom + 13, 11.5);
    else text(root, log, "sketch-log", 0, bottom + 13, 12);
  }
}

/** @param {Element} parent @param {string} words @param {string} look @param {number} x @param {number} y @param {number} size */
function text(parent, words, look, x, y, size) {
  const element = shape("text", { class: look, x, y, "font-size": size }, parent);
  element.append(words);
  return element;
}

/** Return a route as a path. @param {Point[]} route */
const curve = ([start, ...rest]) => `M${start.x},${start.y}C${rest.map(({ x, y }) => `${x},${y}`).join(" ")}`;

/**
 * Return a point on a route, by de Casteljau's algorithm.
 * @param {Point[]} route @param {number} part from 0 to 1 @returns {Point}
 */
function along(route, part) {
  if (route.length === 1) return route[0];
  const between = route.slice(1).map(({ x, y }, number) => ({
    x: route[number].x * (1 - part) + x * part,
    y: route[number].y * (1 - part) + y * part,
  }));
  return along(between, part);
}

/** Narrow a text's letters to fit: on a wall they mustn't get smaller. @param {Element} words @param {number} room @param {number} size */
function condense(words, room, size) {
  if (textWidth(words.textContent ?? "", `600 ${size}px ${SANS}`) > room)
    set(words, { textLength: room, lengthAdjust: "spacingAndGlyphs" });
}
