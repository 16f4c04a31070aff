/** The regions: a named box around the nodes and clients of each, and the round trips between them below. */
import { duration, EXACT, isolated } from "../../core/phrases.js";
import { NAME_HEIGHT, ROUND_TRIP_PITCH, roundTripUs } from "../layout/region-row.js";
import { fit, Keyed, makeGrip, offerWhole, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { clientName, clientsShown } from "../wording.js";

/** @import { Frame } from "../layout/region-row.js" */
/** @typedef {ReturnType<typeof makeRegion>} RegionFigure */

const NAME_FONT = `700 13px ${SANS}`;
const SMALL_FONT = `600 11px ${SANS}`;
const PADDING = 9;
/** From a box to the edge of its columns. */
const INSET = 3;

export class Regions {
  /** @param {Element} layer */
  constructor(layer) {
    this.layer = layer;
    const trips = shape("g", { "aria-hidden": "true" }, layer); // Each region's own name has them.
    this.roundTrips = new Keyed(() => makeRoundTrip(trips));
    this.boxes = new Keyed(() => makeRegion(layer));
  }

  /** @param {ClusterState} state @param {Frame | undefined} frame none if the regions are gone @param {import("../look.js").Look} look */
  draw(state, frame, look) {
    const regions = state.regions ?? [];
    show(this.layer, frame !== undefined);
    if (frame === undefined) return;
    /** Return the edges of the region at a place in the list. @param {number} place */
    const edges = (place) => {
      const { from, to } = frame.row.blocks[place];
      return [frame.left + from * frame.column + INSET, frame.left + to * frame.column - INSET];
    };
    this.boxes.update(regions.keys(), String, (figure, place) => {
      const [left, right] = edges(place);
      drawRegion(figure, regions[place], state, { left, right, top: frame.topOf(place), y: frame.bottom });
      set(figure.grip, { "aria-label": describe(regions[place], state, look) });
    });
    this.roundTrips.update(
      frame.row.roundTrips,
      ({ one, other }) => `${one}-${other}`,
      (figure, { one, other, line, us }) => {
        const [from, to] = [one, other].map((place) => (edges(place)[0] + edges(place)[1]) / 2);
        const aside = line === 0 ? 6 : 0; // Neighbours' lines end side by side.
        drawRoundTrip(figure, from + aside, to - aside, frame.bottom + NAME_HEIGHT, line, us);
      },
    );
  }
}

/** @param {Element} layer */
function makeRegion(layer) {
  const root = shape("g", {}, layer);
  const parts = { area: shape("rect", { class: "area", rx: 14 }, root), name: shape("text", {}, root) };
  return { root, ...parts, grip: makeGrip("rect", root, "region"), buttons: [root, root].map(makeButton) };
}

/** @param {Element} region */
function makeButton(region) {
  const root = shape("g", { class: "region-button" }, region);
  const parts = { box: shape("rect", { class: "box", rx: 6 }, root), label: shape("text", {}, root) };
  const grip = makeGrip("rect", root, "region");
  grip.removeAttribute("aria-haspopup");
  return { root, ...parts, grip };
}

/** Return what's wrong with a region: in words, and as a sign for a narrow box. @param {RegionState} region */
function troubleOf({ state, is_cut_off }) {
  if (state === "dark") return { words: "dark", sign: "✕" };
  if (is_cut_off) return { words: "cut off", sign: "//" };
  return state === "paused" ? { words: "paused", sign: "||" } : null;
}

/** @param {RegionFigure} figure @param {RegionState} region @param {ClusterState} state @param {{ left: number, right: number, top: number, y: number }} box `y` is the top of its name */
function drawRegion(figure, region, state, { left, right, top, y }) {
  const width = right - left;
  set(figure.root, { class: `region ${region.state}${region.is_cut_off ? " cut-off" : ""}` });
  set(figure.area, { x: left, y: top, width, height: y + NAME_HEIGHT - top });
  const trouble = troubleOf(region);
  const name = isolated(region.name);
  const whole = trouble ? `${name} · ${trouble.words}` : name;
  const room = width - 4;
  const isTight = textWidth(whole, NAME_FONT) > room - 8;
  const sign = trouble ? ` ${trouble.sign}` : "";
  const short = () => fit(name, room - textWidth(sign, SMALL_FONT), SMALL_FONT) + sign;
  const words = !isTight || textWidth(whole, SMALL_FONT) <= room ? whole : short();
  const wordsWidth = textWidth(words, isTight ? SMALL_FONT : NAME_FONT);
  const padding = Math.min(PADDING, (width - wordsWidth) / 2);
  write(figure.name, words);
  set(figure.name, { class: "name", x: left + padding, y: y + 17, "font-size": isTight ? 11 : 13 });
  set(figure.grip, {
    x: left,
    y,
    width,
    height: NAME_HEIGHT,
    rx: 9,
    "data-id": region.name,
  });
  offerWhole(figure.grip, words, whole);
  const hasNodes = region.members.some((member) => member in state.nodes);
  drawButtons(figure, region, hasNodes ? left + padding + wordsWidth : right, right - padding, y);
}

/** Draw the buttons that fit beside a region's name. The menu behind the name has them all. @param {RegionFigure} figure @param {RegionState} region @param {number} left @param {number} right @param {number} y */
function drawButtons(figure, region, left, right, y) {
  const both = [region.is_cut_off ? "Reconnect" : "Cut off", region.state === "dark" ? "Restart" : "Kill"];
  const widthOf = (/** @type {string} */ verb) => Math.ceil(textWidth(verb, SMALL_FONT)) + 14;
  const roomFor = (/** @type {string[]} */ verbs) => verbs.reduce((sum, verb) => sum + widthOf(verb) + 4, 0);
  const one = both[region.is_cut_off && region.state !== "dark" ? 0 : 1];
  const shown = [both, [one]].find((verbs) => roomFor(verbs) <= right - left) ?? [];
  const strip = { height: NAME_HEIGHT, rx: 9, "data-id": region.name };
  let x = right - roomFor(shown) + 4;
  figure.buttons.forEach(({ root, box, label, grip }, place) => {
    const [verb, width] = [both[place], widthOf(both[place])];
    show(root, shown.includes(verb));
    if (!shown.includes(verb)) return;
    set(box, { x, y: y + 2, width, height: NAME_HEIGHT - 7 });
    write(label, verb);
    set(label, { x: x + width / 2, y: y + 15.5 });
    set(grip, { ...strip, x, y: y - 1, width, "data-action": verb, "aria-label": `${verb} ${region.name}` });
    x += width + 4;
  });
}

/** Return a region's accessible name. @param {RegionState} region @param {ClusterState} state @param {import("../look.js").Look} look */
function describe(region, state, look) {
  const conditions = [region.state === "up" ? [] : region.state, region.is_cut_off ? "cut off" : []].flat();
  const members = region.members.flatMap((member) => {
    if (clientsShown(state, look).includes(member)) return clientName(state, look, member);
    if (member in state.nodes) return state.leaders.includes(member) ? `${member} (leads)` : member;
    return state.others.includes(member) ? member : [];
  });
  const trips = (state.regions ?? []).flatMap((other) => {
    const us = roundTripUs(state, region, other);
    return us === null ? [] : `. Round trip to ${other.name}: ${duration(us, EXACT)}`;
  });
  return `${[`Region ${region.name}`, ...conditions].join(", ")}: ${members.join(", ") || "empty"}${trips.join("")}`;
}

/** @param {Element} layer */
function makeRoundTrip(layer) {
  const root = shape("g", { class: "round-trip" }, layer);
  return { root, line: shape("path", {}, root), label: shape("text", {}, root) };
}

/** Join two boxes with a bracket that has the time in a gap. @param {ReturnType<typeof makeRoundTrip>} figure @param {number} from @param {number} to @param {number} top @param {number} line @param {number} us */
function drawRoundTrip(figure, from, to, top, line, us) {
  const y = top + (line + 1) * ROUND_TRIP_PITCH - 6;
  const long = `${duration(us, EXACT)} round trip`;
  const words = textWidth(long, SMALL_FONT) + 20 <= to - from ? long : duration(us, EXACT);
  const arm = Math.max(0, (to - from - textWidth(words, SMALL_FONT)) / 2 - 5);
  const end = arm > 0 ? y : top + 4;
  set(figure.line, { d: `M${from},${top}V${end}h${arm}M${to},${top}V${end}h${-arm}` });
  write(figure.label, words);
  set(figure.label, { x: (from + to) / 2, y: y + 4 });
}
