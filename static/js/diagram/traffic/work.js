/**
 * A node's work, in the column that otherwise holds its log. The column fills against the node's capacity: writes at
 * the bottom, and reads above them. The queue lies on top, and what the node refuses spills over its edge.
 */
import { counted, number } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { KINDS, perSecond, reasonWords, roundedRate } from "../../core/traffic.js";
import { nextTo } from "../layout/placer.js";
import { drawBack } from "../logs/stacks.js";
import { clamp, Keyed, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { capacityOf, fullRateOf, servedBy } from "./rates.js";
import { WriteMarks } from "./write-marks.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */
/** @typedef {ReturnType<typeof makeWork>} WorkFigure */

/** A queue is drawn with up to this many places, each of which may stand for several requests. */
const PLACES_MAX = 10;
/** From this height, a share has its figure inside. */
const NAMED_FROM = 13;
const CROSSES_MAX = 6;
/** The room that the capacity's label needs beside a column. */
const LIMIT_WIDTH = 75;

export class Work {
  /** @param {Element} layer */
  constructor(layer) {
    const columns = shape("g", {}, layer);
    this.figures = new Keyed(() => makeWork(columns));
    this.marks = new WriteMarks(layer);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {unknown} _spot @param {Space} space */
  draw(state, layout, _spot, space) {
    const nodes = Object.keys(layout.nodes);
    const fullRate = fullRateOf(state);
    this.figures.update(nodes, String, (figure, node) => {
      const column = drawBack(figure.back, layout, node, space);
      const [capacity, served] = [capacityOf(state, node), servedBy(state, node)];
      const isDead = state.nodes[node].state === "dead";
      const refusal = isDead ? undefined : state.traffic?.refusals[node];
      // All columns have one scale, so a weaker node's is shorter.
      const height = (column.height * (capacity || fullRate)) / fullRate;
      const tank = { ...column, y: column.y + column.height - height, height };
      const says = `${node}’s work: ${shareWords(served.write, "write")} and ${shareWords(served.read, "read")} a second`;
      set(figure.root, {
        class: `log work ${isDead ? "dead" : replicaOf(state, node).role}${capacity ? "" : " unlimited"}`,
        "data-log": node,
        "aria-label":
          says +
          (capacity ? `, of ${capacity}` : "") +
          (refusal ? `. ${reasonWords(refusal)[0]}: ${perSecond(refusal.rate)} refused` : ""),
      });
      set(figure.tank, tank);
      drawShares(figure, served, tank, column.height / fullRate, space);
      const isFull =
        capacity > 0 && (served.write + served.read >= 0.98 * capacity || refusal?.reason === "queue full");
      show(figure.brim, isFull);
      if (isFull) space.register("brim", { ...tank, y: tank.y - 2, height: 2 });
      set(figure.brim, { d: `M${tank.x - 4},${tank.y}h${tank.width + 8}` });
      drawQueue(
        figure,
        isDead ? 0 : state.nodes[node].requests_waiting,
        Number(state.settings.queue),
        tank,
        layout,
        space,
      );
      drawSpill(figure, refusal, fullRate, tank, layout, space);
      const isRepeated = !nodes.includes(Object.keys(layout.shards?.centres ?? layout.nodes)[0]); // By a later shard.
      const isNamed =
        capacity > 0 && !isRepeated && node === nodes.find((each) => capacityOf(state, each) === capacity);
      const isCramped = tank.x < LIMIT_WIDTH;
      // A shard's frame runs through that narrow margin.
      const beside =
        isCramped && layout.shards ? [] : nextTo({ ...tank, height: 8 }, ["left"], 10, isCramped ? 2 : 0);
      space.offer(figure.limit, {
        kind: "position",
        wordings: isNamed ? [`max ${perSecond(capacity)}`, perSecond(capacity)] : [],
        anchors: [...beside, ...nextTo(tank, ["above"], 2.2, 1)],
      });
    });
    this.marks.draw(state, layout, space);
  }

  /** No entry is drawn. */
  boxOf() {
    return null;
  }
}

/** @param {number} rate @param {string} kind */
const shareWords = (rate, kind) => counted(roundedRate(rate), kind);

/** @param {Element} layer */
function makeWork(layer) {
  const root = shape("g", { role: "img" }, layer);
  const [back, tank] = [
    shape("rect", { class: "back", rx: 12 }, root),
    shape("rect", { class: "tank", rx: 3 }, root),
  ];
  const levels = KINDS.map((kind) => shape("rect", { class: `level ${kind}s` }, root));
  const queue = shape("g", { class: "tray" }, root);
  const [free, taken] = ["free", "taken"].map((name) => shape("path", { class: name }, queue));
  const [brim, spill] = ["brim", "spill"].map((name) => shape("path", { class: name }, root));
  const [limit, waiting, refused, ...shares] = ["limit", "waiting", "refused", "", ""].map((name) =>
    shape("text", { class: name, "font-size": name === "limit" || name === "waiting" ? 11 : 12 }, root),
  );
  return { root, back, tank, levels, queue, free, taken, brim, spill, limit, waiting, refused, shares };
}

/** @param {WorkFigure} figure @param {ReturnType<typeof servedBy>} served @param {Box} tank @param {number} unit the height of one request a second @param {Space} space */
function drawShares({ levels, shares }, served, tank, unit, space) {
  let y = tank.y + tank.height;
  KINDS.forEach((kind, place) => {
    const rate = roundedRate(served[kind]); // Equal figures have equal heights.
    const height = Math.min(rate * unit, Math.max(0, y - tank.y));
    y -= height;
    const level = { ...tank, y, height };
    show(levels[place], height > 0);
    set(levels[place], level);
    // Without its unit, a rate looks like the number of writes that the node holds.
    const words = shareWords(rate, kind);
    const wordings = rate === 0 ? [] : [`${words}/s`, words, perSecond(rate), number(rate)];
    const isInside = height >= NAMED_FROM;
    set(shares[place], { class: `spent ${kind}s${isInside ? " within" : ""}` });
    // The topmost share may have its figure in the empty part above it.
    const isAbove = !isInside && y - tank.y >= NAMED_FROM + 2 && (kind === "read" || served.read === 0);
    if (!isInside && !isAbove) {
      const anchors = [
        ...nextTo(level, ["right", "aboveRight"], 10),
        ...(place === 0 ? nextTo(tank, ["below"], 4, 1) : []),
      ];
      return space.offer(shares[place], { kind: "count", wordings: wordings.slice(0, 2), size: 12, anchors });
    }
    write(
      shares[place],
      wordings.find((each) => textWidth(each, `600 12px ${SANS}`) <= tank.width - 4) ?? "",
    );
    set(shares[place], { x: tank.x + tank.width / 2, y: isAbove ? y - 3 : y + height / 2 + 4.3 });
  });
}

/** @param {WorkFigure} figure @param {number} waiting @param {number} limit 0 for none @param {Box} tank @param {Layout} layout @param {Space} space */
function drawQueue(figure, waiting, limit, tank, { column }, space) {
  const isShown = waiting > 1; // A single request only waits for the one before it.
  const box = { ...tank, y: tank.y - 12, height: 9 };
  show(figure.queue, isShown);
  const anchors = nextTo(box, ["right", "left"], 10);
  // A queue with a limit shows how full it is.
  const words = limit > 0 ? "queue" : `${number(waiting)} waiting`;
  const widthMax = limit > 0 ? column - tank.width - 20 : Infinity;
  space.offer(figure.waiting, { kind: "wait", wordings: isShown ? [words] : [], anchors, widthMax });
  if (!isShown) return;
  space.register("queue", box);
  const places = Math.min(limit || PLACES_MAX, PLACES_MAX);
  // Without a limit, each place stands for twice as many as the one before.
  const taken = Math.ceil(limit > 0 ? (places * waiting) / limit : Math.log2(waiting));
  const pitch = box.width / places;
  const cells = Array.from(
    { length: places },
    (_, place) =>
      `M${(box.x + place * pitch + 1).toFixed(1)},${box.y}h${pitch - 2}v${box.height}h${2 - pitch}z`,
  );
  set(figure.taken, { d: cells.slice(0, taken).join("") });
  set(figure.free, { d: cells.slice(taken).join("") });
}

/** Draw more crosses the more a node refuses. @param {WorkFigure} figure @param {RefusalState | undefined} refusal @param {number} fullRate @param {Box} tank @param {Layout} layout @param {Space} space */
function drawSpill({ spill, refused }, refusal, fullRate, tank, layout, space) {
  show(spill, refusal !== undefined);
  if (refusal === undefined) return write(refused, "");
  const length = clamp(1, Math.ceil((CROSSES_MAX * refusal.rate) / fullRate), CROSSES_MAX);
  const [x, spread] = [tank.x + tank.width + 5, clamp(0, (layout.column - tank.width) / 2 - 12, 16)];
  const pitch = Math.min(10, tank.height / (CROSSES_MAX + 2));
  const crosses = Array.from(
    { length },
    (_, place) =>
      `M${(x + spread * Math.sqrt(place / CROSSES_MAX)).toFixed(1)},${(tank.y + place * pitch).toFixed(1)}l6,6m0,-6l-6,6`,
  );
  set(spill, { d: crosses.join("") });
  const box = space.register("spill", { x, y: tank.y, width: spread + 6, height: CROSSES_MAX * pitch });
  const anchors = [...nextTo(box, ["right"]), ...nextTo(tank, ["below"], 4, 1)];
  // A full queue is plain to see. Any other reason needs words. The clients' meters have the figures.
  // Below a full column, "refused" alone would seem to be about the requests inside it.
  const rest = ["more are refused", "more refused"].filter(
    (each) => textWidth(each, `600 12px ${SANS}`) <= layout.column,
  );
  const wordings = refusal.reason === "queue full" ? rest : reasonWords(refusal);
  space.offer(refused, { kind: "fate", wordings: [...wordings, "refused"], size: 12, anchors });
}
