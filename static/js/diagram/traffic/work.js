/**
 * Machines at work. A circle fills with the time it spends: on writes at the bottom, on reads above. Requests
 * wait in a tray over it, and a lid on the tray says why more are refused.
 */
import { number } from "../../core/phrases.js";
import { perSecond, reasonWords, trayScale } from "../../core/traffic.js";
import { landingY, LID_HEIGHT, TRAY_HEIGHT } from "../layout/layout.js";
import { isLimited } from "../cluster/nodes.js";
import { clamp, fit, Keyed, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {ReturnType<typeof makeWork>} WorkFigure */

const PLACES_IN_A_ROW = 10;
const LID_FONT = `700 11px ${SANS}`;
/** The space that the numbers beside a tray need. */
const NUMBER_WIDTH = 46;

export class Work {
  /** @param {Element} layer @param {import("../cluster/nodes.js").Nodes} nodes */
  constructor(layer, nodes) {
    this.nodes = nodes;
    /** @type {Keyed<WorkFigure>} */
    this.figures = new Keyed(() => makeWork(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const longest = Math.max(...Object.values(state.nodes).map((node) => node.requests_waiting));
    const scale = trayScale(Number(state.settings.queue), longest);
    const hasReads = Object.values(state.clients).some(({ load }) => load.read !== null);
    this.figures.update(
      this.nodes.figures.used,
      ([name]) => name,
      (figure, [name, { readLevel, writeLevel }]) => {
        const node = state.nodes[name];
        const isAlive = node.state !== "dead";
        const isWorking = isAlive && isLimited(state, name);
        const [writes, busy] = isWorking ? [node.write_percent, node.busy_percent] : [0, 0];
        drawLevel(writeLevel, layout.radius - 2, 0, writes);
        drawLevel(readLevel, layout.radius - 2, writes, busy);
        set(figure.root, { transform: `translate(${layout.nodes[name].x},0)`, "data-node": name });
        drawShares(figure, writes, busy - writes, hasReads, layout);
        show(figure.tray, isWorking);
        const half = isWorking
          ? drawTray(figure, node.requests_waiting, scale, layout.width - layout.nodes[name].x, layout)
          : 0;
        drawLid(figure, isAlive ? state.traffic?.refusals[name] : undefined, half, layout);
      },
    );
  }
}

/** @param {Element} layer */
function makeWork(layer) {
  const root = shape("g", { class: "work", "aria-hidden": "true" }, layer);
  const [tray, lid] = ["tray", "lid"].map((name) => shape("g", { class: name }, root));
  return {
    root,
    tray,
    free: shape("path", { class: "free" }, tray),
    taken: shape("path", { class: "taken" }, tray),
    count: shape("text", { class: "length" }, tray),
    waiting: shape("text", {}, tray),
    scale: shape("text", {}, tray),
    lid,
    box: shape("rect", { y: -LID_HEIGHT, height: LID_HEIGHT, rx: 5 }, lid),
    reason: shape("text", { class: "reason", y: -5 }, lid),
    rate: shape("text", { class: "rate", y: -5 }, lid),
    reads: shape("text", { class: "spent reads" }, root),
    writes: shape("text", { class: "spent writes" }, root),
  };
}

/** Fill a circle between two heights, in percent. @param {Element} level @param {number} radius @param {number} from @param {number} to */
export function drawLevel(level, radius, from, to) {
  show(level, to > from);
  const [low, high] = [from, to].map((percent) => {
    const y = radius * (1 - Math.min(percent, 100) / 50);
    return `${Math.sqrt(radius ** 2 - y ** 2).toFixed(2)},${y.toFixed(2)}`;
  });
  const arc = `A${radius},${radius} 0 0 0`;
  set(level, { d: `M${low}${arc} ${high}L-${high}${arc} -${low}Z` });
}

/** Name the parts of the fill below the circle, in the same order. @param {WorkFigure} figure @param {number} writes @param {number} reads @param {boolean} hasReads whether any client reads in the background @param {Layout} layout */
function drawShares(figure, writes, reads, hasReads, { sharesY, column }) {
  for (const [line, kind] of /** @type {const} */ (["reads", "writes"]).entries()) {
    show(figure[kind], sharesY !== null && writes + reads > 0 && (hasReads || kind === "writes"));
    const percent = kind === "reads" ? reads : writes;
    write(
      figure[kind],
      column < 70 ? `${percent} ${kind[0]}` : `${percent}% ${column < 130 ? "" : "on "}${kind}`,
    );
    set(figure[kind], {
      y: (sharesY ?? 0) + 12 + (hasReads ? 15 * line : 8),
      "font-size": column < 100 ? 11 : 14,
    });
  }
}

/** Draw the queue, filled from the machine's side, and return half its width. @param {WorkFigure} figure @param {number} waiting @param {ReturnType<typeof trayScale>} scale @param {number} reach to the picture's right edge @param {Layout} layout */
function drawTray(figure, waiting, { each, places }, reach, layout) {
  const rows = Math.ceil(places / PLACES_IN_A_ROW);
  const across = Math.min(9, (layout.column - 6) / PLACES_IN_A_ROW);
  const down = (TRAY_HEIGHT - 5) / rows;
  const half = (Math.min(places, PLACES_IN_A_ROW) * across) / 2;
  const top = landingY(layout, 0) + 2;
  const cells = Array.from({ length: places }, (_, place) => {
    const x = (place % PLACES_IN_A_ROW) * across - half + 0.75;
    const y = top + (rows - 1 - Math.floor(place / PLACES_IN_A_ROW)) * down;
    return `M${x},${y}h${across - 1.5}v${down - 1.5}h${1.5 - across}z`;
  });
  const taken = Math.ceil(waiting / each);
  set(figure.taken, { d: cells.slice(0, taken).join("") });
  set(figure.free, { d: cells.slice(taken).join("") });
  const room = Math.min(reach, layout.column - half) - half;
  const words = [number(waiting), "waiting", each > 1 ? `■ = ${each}` : ""];
  [figure.count, figure.waiting, figure.scale].forEach((text, line) => {
    show(text, waiting > 1 && room > NUMBER_WIDTH);
    write(text, words[line]);
    set(text, { x: half + 5, y: top + 12 + 12 * line });
  });
  return half;
}

/** @param {WorkFigure} figure @param {RefusalState | undefined} refusal @param {number} trayHalf @param {Layout} layout */
function drawLid({ lid, box, reason, rate }, refusal, trayHalf, layout) {
  show(lid, refusal !== undefined);
  if (refusal === undefined) return;
  const room = layout.column - 8;
  const versions = reasonWords(refusal);
  const words =
    versions.find((each) => textWidth(each, LID_FONT) <= room) ??
    fit(versions[versions.length - 1], room, LID_FONT);
  const half = clamp(trayHalf, textWidth(words, LID_FONT) / 2 + 6, layout.column / 2 - 1);
  set(lid, { transform: `translate(0,${landingY(layout, 0)})` });
  set(box, { x: -half, width: 2 * half });
  write(reason, words);
  const beside = layout.column / 2 - half;
  show(rate, beside > NUMBER_WIDTH);
  write(
    rate,
    beside > 2.2 * NUMBER_WIDTH ? `${perSecond(refusal.rate)} refused` : `✗ ${perSecond(refusal.rate)}`,
  );
  set(rate, { x: half + 5 });
}
