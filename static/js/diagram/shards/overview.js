/**
 * All shards in one picture: the clients, a column for each machine, and a row for each shard. Every row is a
 * leader and its followers seen from afar, and the crown is the only thing that moves.
 */
import { assignment, capital, counted } from "../../core/phrases.js";
import { difference, writesAmong } from "../../core/state.js";
import { perSecond } from "../../core/traffic.js";
import { countedAs, operationWords, wordsOf } from "../../core/vocabulary.js";
import { Clients } from "../cluster/clients.js";
import { cross, CROWN, isLimited } from "../cluster/nodes.js";
import { Regions } from "../cluster/regions.js";
import { divideBar } from "../layout/client-row.js";
import { rowOf } from "../layout/region-row.js";
import {
  askForHeight,
  clamp,
  fit,
  fitLabel,
  keepLegible,
  Keyed,
  makeGrip,
  MONO,
  SANS,
  SCALE_MIN,
  scaleToFit,
  set,
  shape,
  show,
  textWidth,
  write,
} from "../svg.js";
import { sourcesOf } from "../traffic/sources.js";
import { denseGridOf } from "./dense.js";
import { Wires } from "./wires.js";
import {
  conditionOf,
  headline,
  holdersOf,
  isStopped,
  leadCount,
  rangeOf,
  refusalWords,
  restWords,
  rolesOf,
} from "./words.js";

/** @import { Setup } from "../stage.js" */
/** @typedef {ReturnType<typeof gridOf>} Grid */
/** @typedef {ReturnType<typeof makeRow>} RowFigure */

const HEADLINE_HEIGHT = 30;
/** The clients' boxes, and their wires to the machines. */
const CLIENTS_HEIGHT = 72;
/** The headline, and the smallest machines with their words. */
const HEAD_MIN = HEADLINE_HEIGHT + 80;
const ROW_MIN = 34;
/** For places where the page can't make room, such as above a question on a phone. */
const ROW_SQUEEZED = 20;
/** Enough for a name and the range below it. */
const ROW_TIGHT = 27;
const ROW_MAX = 70;
/** A column this wide has room for words below its machine. */
const WORDS_FROM = 88;
/** In narrower columns, one `100%` would run into the next. */
const PERCENT_FROM = 36;
/** From this height, a row has room for a request above its replicas. */
const PILL_ABOVE_FROM = 56;
/** In large print, narrower columns need the dense grid. */
const PRINT_COLUMN_MIN = 40;
const PILL_FONT = `600 12px ${MONO}`;
/** @type {Record<Operation["outcome"], string>} */
const OUTCOMES = { pending: "…", ok: "OK", failed: "refused", unknown: "no answer" };

export class Overview {
  /** @type {Grid | null} */
  #grid = null;
  /** @type {{ state: ClusterState, setup: Setup } | null} */
  #drawn = null;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.root = shape("svg", { class: "overview", role: "group", "aria-label": "All shards" }, host);
    this.headline = shape("text", { class: "headline", x: 14, y: 18 }, this.root);
    this.heading = shape("text", { class: "range", x: 8 }, this.root);
    this.rest = shape("text", { class: "leads" }, this.root);
    this.regions = new Regions(shape("g", {}, this.root));
    this.ring = shape("rect", { class: "emphasis", rx: 10 }, this.root); // A request may reach across it.
    const [wires, clients, machines, rows] = [0, 1, 2, 3].map(() => shape("g", {}, this.root));
    this.wires = new Wires(wires);
    this.clients = new Clients(clients);
    this.machines = new Keyed(() => makeMachine(machines));
    this.rows = new Keyed(() => makeRow(rows));
  }

  /** Return whether anything new was drawn. @param {ClusterState} state all shards @param {Setup} setup */
  draw(state, setup) {
    const { look, size } = setup;
    const { spot } = look;
    if (size.width * size.height === 0 || (state === this.#drawn?.state && setup === this.#drawn.setup))
      return false;
    this.#drawn = { state, setup };
    let grid = gridOf(state, setup);
    const isLow = size.height < overviewHeight(state, false);
    if (look.isLargePrint && (isLow || grid.column < PRINT_COLUMN_MIN || state.shards.length === 1))
      grid = denseGridOf(state, size, spot);
    this.#grid = grid;
    const { width, height, shards } = grid;
    keepLegible(this.host, Math.min(size.width / width, size.height / grid.fullHeight));
    askForHeight(this.host, squeezedHeight(state), squeezedHeight(state));
    this.host.classList.remove("without-clients");
    set(this.root, { viewBox: `0 0 ${width} ${grid.fullHeight}` });
    this.root.classList.toggle("dense", grid.isDense);
    write(
      this.heading,
      grid.isDense && grid.isNarrow && grid.hasFigures ? capital(wordsOf(state).shards) : "",
    );
    set(this.heading, { y: grid.top - 5 });
    write(this.rest, restWords(state, shards));
    set(this.rest, { x: width / 2, y: height + (grid.frame?.row.foot ?? 0) + 12 });
    this.regions.draw(state, grid.frame, look);
    this.root.classList.toggle("narrow", grid.isNarrow);
    set(this.headline, { class: state.resharding ? "headline" : "headline idle" });
    const [news, font] = [headline(state, look.isLargePrint), `14px ${SANS}`];
    // Narrow columns have no room to say what their nodes refuse.
    const more = grid.column < WORDS_FROM ? [news, ...refusalWords(state)].join(" ") : news;
    const words = fit(more, width - 28, font) === more ? more : fit(news, width - 28, font);
    write(this.headline, grid.hasHeadline ? words : "");
    this.clients.draw(state, { ...grid, look: { ...look, hasDials: false } });
    this.wires.draw(state, grid);
    this.machines.update(Object.keys(state.nodes), String, (figure, node) =>
      drawMachine(figure, node, state, grid),
    );
    const asked = Object.values(state.operations)
      .filter(({ background }) => !background)
      .reverse();
    // In dense rows, a request may cover replicas. The newest one is worth that.
    if (grid.isDense) asked.splice(1);
    this.rows.update(shards, String, (figure, shard) => {
      drawRow(figure, shard, state, grid);
      drawBar(figure, shard, state, grid);
      drawPill(
        figure,
        asked.find((operation) => operation.shard === shard),
        holdersOf(state, shard),
        grid.x[state.leaders[shard] ?? ""],
        grid,
      );
    });
    const box = spot && this.#boxOf(spot);
    show(this.ring, box !== null);
    if (box !== null) set(this.ring, box);
    return true;
  }

  /** Return where the emphasised spot is in the window, or null. */
  anchor() {
    return this.ring.hasAttribute("display") ? null : this.ring.getBoundingClientRect();
  }

  /** @param {Spot} spot */
  #boxOf(spot) {
    const { x, top, row, column, width, height, centre, radius, shards } = /** @type {Grid} */ (this.#grid);
    if ("shard" in spot)
      return { x: 5, y: top + shards.indexOf(spot.shard) * row, width: width - 10, height: row };
    if (!("node" in spot) || !(spot.node in x)) return null;
    const y = centre - radius - 6;
    return { x: x[spot.node] - column / 2, y, width: column, height: height - 4 - y };
  }
}

/** Return the least height at which no row is squeezed. @param {ClusterState} state @param {boolean} hasClients */
export function overviewHeight(state, hasClients) {
  const foot = state.regions ? rowOf(state, []).foot : 0;
  return HEAD_MIN + (hasClients ? CLIENTS_HEIGHT : 0) + ROW_TIGHT * state.shards.length + foot;
}

/** Return the height of the most compact form. @param {ClusterState} state */
const squeezedHeight = (state) =>
  overviewHeight(state, false) - (ROW_TIGHT - ROW_SQUEEZED) * state.shards.length;

/** @param {ClusterState} state @param {Setup} setup an excerpt leaves out the clients */
function gridOf(state, { look, size, isExcerpt }) {
  const [nodes, count] = [Object.keys(state.nodes), state.shards.length];
  const { clients, bar } = sourcesOf(state, { ...look, hasDials: false });
  const places = state.regions && rowOf(state, []);
  const { span = nodes.length, foot = 0 } = places ?? {};
  const least = squeezedHeight(state);
  const hasClients = !isExcerpt && size.height >= SCALE_MIN * (least + CLIENTS_HEIGHT);
  const above = HEADLINE_HEIGHT + (hasClients ? CLIENTS_HEIGHT : 0);
  const roomy = { width: 760, height: above + 110 + ROW_MIN * count + foot };
  const scale = scaleToFit(size, roomy, least + above - HEADLINE_HEIGHT);
  // A picture that's narrower than its box is centred.
  const width = Math.min(size.width / scale, Math.max(roomy.width, 246 + 160 * span));
  const room = size.height / scale - above - foot;
  const isNarrow = width < 640;
  const left = isNarrow ? (look.isLargePrint ? 130 : 108) : 240;
  const column = Math.min(190, (width - left - 6) / span);
  const radius = clamp(12, 0.38 * column, clamp(16, (room - ROW_MIN * count) / 4, 38));
  const centre = above + radius;
  const top = centre + radius + (column < WORDS_FROM ? 24 : 42);
  const row = clamp(ROW_SQUEEZED, (room + above - top - 6) / count, ROW_MAX);
  const step = Math.min(190, (width - 10) / clients.length);
  const box = { y: HEADLINE_HEIGHT + 21, width: step - 10, height: 42 };
  /** @type {Pick<import("../layout/client-row.js").Boxes, "clients" | "bar">} */
  let boxes = { clients: {} };
  if (hasClients && bar) boxes = divideBar({ ...box, x: width / 2, width: width - 10 }, clients, bar);
  else if (hasClients)
    clients.forEach((id, place) => (boxes.clients[id] = { ...box, x: 5 + (place + 0.5) * step }));
  return {
    width,
    isNarrow,
    isDense: false,
    hasHeadline: true,
    hasFigures: true,
    /** The shards that have a row. */
    shards: [...state.shards.keys()],
    column,
    radius,
    centre,
    top,
    row,
    height: top + count * row + 6,
    fullHeight: top + count * row + 6 + foot,
    ...boxes,
    /** True if a row has its bar below its name. */
    hasTwoLines: isNarrow && row >= ROW_MIN,
    dot: Math.min(14, 0.3 * Math.min(row, column)),
    x: Object.fromEntries(
      nodes.map((node, place) => [node, left + (places?.centres[node] ?? place + 0.5) * column]),
    ),
    frame: places && { row: places, left, column, bottom: top + count * row, topOf: () => above - 5 },
  };
}

// --- machines ------------------------------------------------------------------------------------

/** @param {Element} layer */
function makeMachine(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    post: shape("path", { class: "post" }, root),
    border: shape("path", { class: "wire cut", "stroke-width": 2 }, root),
    body: shape("circle", { class: "body" }, root),
    writes: shape("path", { class: "level writes" }, root),
    reads: shape("path", { class: "level" }, root),
    cross: shape("path", { class: "cross" }, root),
    crown: shape("path", { class: "crown", d: CROWN }, root),
    letter: shape("text", { class: "letter" }, root),
    leads: shape("text", { class: "leads" }, root),
    condition: shape("text", { class: "condition" }, root),
    grip: makeGrip("circle", root, "node"),
  };
}

/** @param {ReturnType<typeof makeMachine>} figure @param {string} name @param {ClusterState} state @param {Grid} grid */
function drawMachine(figure, name, state, { x, centre, radius, column, top, height, isDense }) {
  const node = state.nodes[name];
  const isWorking = node.state === "up" && isLimited(state, name);
  const [writes, busy] = isWorking ? [node.write_percent, node.busy_percent] : [0, 0];
  const isStrained = isWorking && node.strained;
  const sideOf = (/** @type {string} */ each) =>
    (state.groups?.findIndex((group) => group.includes(each)) ?? -1) + 1;
  const side = sideOf(name);
  const first = Object.keys(state.nodes).find((each) => sideOf(each) === side);
  const hasRoom = column >= WORDS_FROM;
  const share = busy >= 100 && column < PERCENT_FROM ? `${busy}` : `${busy}%`;
  const work = hasRoom ? `${isStrained ? "▲ " : ""}${share} busy` : share;
  const condition = conditionOf(node) || (side > 0 ? `${first}’s side` : isWorking ? work : "");
  const leads = leadCount(state, name);
  set(figure.root, {
    class: `host ${node.state}${leads > 0 ? " leading" : ""}${isWorking ? " limited" : ""}${isStrained ? " strained" : ""}`,
    transform: `translate(${x[name]},${centre})`,
  });
  set(figure.post, { d: `M0,${top - centre}V${height - centre - 6}` });
  // Dense columns may have no room to name their sides.
  const next = Object.keys(x).find((each) => x[each] > x[name] && x[each] < x[name] + 1.5 * column);
  const hasBorder = isDense && next !== undefined && sideOf(next) !== side;
  set(figure.border, { d: hasBorder ? `M${column / 2},${-radius}V${height - centre - 4}` : "" });
  set(figure.body, { r: radius });
  drawLevel(figure.writes, radius - 1, 0, writes);
  drawLevel(figure.reads, radius - 1, writes, busy);
  show(figure.cross, node.state === "dead");
  set(figure.cross, { d: cross(0.68 * radius) });
  const letterSize = Math.max(14, 0.72 * radius);
  write(figure.letter, name);
  const hasCrown = leads > 0 && radius >= 20;
  show(figure.crown, hasCrown);
  set(figure.crown, { transform: `translate(0,${-0.3 * radius}) scale(${radius / 48})` });
  set(figure.letter, { y: (hasCrown ? 0.62 : 0.36) * letterSize, "font-size": letterSize });
  const fitted = fit(condition, isDense ? column - 3 : column, `600 11px ${SANS}`);
  write(figure.condition, isDense && fitted !== condition ? "" : fitted);
  set(figure.condition, { y: radius + (isDense ? 14 : 18) });
  const holds = node.replicas.slice(0, state.shards.length).some(Boolean);
  const role =
    leads > 0 ? `leads ${countedAs(state, leads, "shard")}` : holds ? wordsOf(state).follower : "spare";
  const refusal = isWorking && hasRoom ? state.traffic?.refusals[name] : undefined;
  show(figure.leads, !isDense);
  write(
    figure.leads,
    refusal ? `refuses ${perSecond(refusal.rate)}` : column < WORDS_FROM || node.state === "dead" ? "" : role,
  );
  set(figure.leads, { y: radius + (condition === "" ? 18 : 35) });
  const label = [`${capital(wordsOf(state).node)} ${name}`, condition, role].filter(Boolean).join(", ");
  set(figure.grip, { r: radius, "data-id": name, "aria-label": label });
}

// --- shards --------------------------------------------------------------------------------------

/** @param {Element} layer */
function makeRow(layer) {
  const root = shape("g", {}, layer);
  const band = shape("rect", { class: "band", rx: 10 }, root);
  const tie = shape("path", { class: "tie" }, root);
  const [replicas, crown, pill] = ["replicas", "crowned", "pill"].map((name) =>
    shape("g", { class: name }, root),
  );
  const figure = {
    root,
    band,
    tie,
    crown,
    pill,
    replicas: new Keyed(() => makeReplica(replicas)),
    disc: shape("circle", {}, crown),
    points: shape("path", { d: CROWN }, crown),
    box: shape("rect", {}, pill),
    request: shape("text", { y: 4 }, pill),
    name: shape("text", { class: "name" }, root),
    range: shape("text", { class: "range", x: 14, y: 14 }, root),
    bar: shape("rect", { class: "amount", rx: 3 }, root),
    part: shape("rect", { class: "part", rx: 3 }, root),
    value: shape("text", { class: "value" }, root),
    grip: makeGrip("rect", root, "shard"),
  };
  figure.grip.removeAttribute("aria-haspopup");
  return figure;
}

/** @param {Element} layer */
function makeReplica(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    body: shape("circle", {}, root),
    sign: shape("path", {}, root),
    doubt: shape("text", { y: 4.5 }, root),
    lag: shape("text", { class: "lag" }, root),
  };
}

/** @param {RowFigure} figure @param {number} shard @param {ClusterState} state @param {Grid} grid */
function drawRow(figure, shard, state, grid) {
  const { x, top, row, width, dot, isNarrow, isDense, hasTwoLines, shards } = grid;
  const [leader, holders] = [state.leaders[shard], holdersOf(state, shard)];
  const { is_hot, first_key } = state.shards[shard];
  set(figure.root, {
    class: `shard${isStopped(state, shard) ? " stopped" : ""}${is_hot ? " hot" : ""}`,
    transform: `translate(0,${top + (shards.indexOf(shard) + 0.5) * row})`,
  });
  const area = { x: 5, y: 1 - row / 2, width: width - 10, height: row - 2 };
  set(figure.band, area);
  const title = `${capital(wordsOf(state).shard)} ${shard}`;
  set(figure.grip, {
    ...area,
    "data-id": shard,
    "aria-label": `${title}: ${rolesOf(state, shard)}${is_hot ? ", hot" : ""}`,
  });
  const isNumbered = isDense && isNarrow;
  const hasRange = first_key !== null && !isNarrow && !isDense;
  write(figure.name, state.shards.length === 1 ? "" : isNumbered ? String(shard) : title);
  set(figure.name, { x: isNumbered ? 8 : 14, y: hasTwoLines ? -3 : hasRange ? -1 : 4.5 });
  write(figure.range, hasRange ? fit(rangeOf(state, shard), 70, `11px ${SANS}`) : "");
  set(figure.tie, { d: `M${x[holders[0]]},0H${x[holders[holders.length - 1]]}` });
  const newest = (leader !== null && state.nodes[leader].replicas[shard]?.log) || [];
  figure.replicas.update(holders, String, ({ root, body, sign, doubt, lag }, name) => {
    const { state: condition, replicas } = state.nodes[name];
    const { role, voter, log } = /** @type {Replica} */ (replicas[shard]);
    const isDead = condition === "dead";
    set(root, {
      class: `replica ${isDead ? "dead" : role}${voter ? "" : " learner"}`,
      transform: `translate(${x[name]},0)`,
    });
    set(body, { r: dot });
    set(sign, { d: isDead ? cross(0.72 * dot) : condition === "paused" ? "M-3,-4V4M3,-4V4" : "" });
    write(
      doubt,
      condition !== "up" || name === leader ? "" : { candidate: "?", leader: "!", follower: "" }[role],
    );
    const behind = writesAmong(newest, difference(newest, log).missing);
    write(lag, behind > 0 && !isDense ? `${behind} behind` : "");
    set(lag, { y: dot + 15 });
  });
  // Without a leader, the crown fades where it was, and glides on from there.
  set(figure.crown, { opacity: leader === null ? 0 : 1 });
  if (leader !== null) set(figure.crown, { transform: `translate(${x[leader]},0)` });
  set(figure.disc, { r: 1.42 * dot });
  set(figure.points, { transform: `scale(${dot / 17}) translate(0,7)` });
}

/** Show a shard's requests, with its busiest key's part; without traffic, its keys, with those that moved there. @param {RowFigure} figure @param {number} shard @param {ClusterState} state @param {Grid} grid */
function drawBar(
  { bar, part, value },
  shard,
  { shards, leaders, resharding, clients },
  { isNarrow, isDense, hasTwoLines, hasFigures },
) {
  const hasLoad = Object.values(clients).some(({ load }) => load.write !== null || load.read !== null);
  const field = hasLoad && resharding?.is_done !== false ? "rate" : "keys";
  const { [field]: amount, top_rate, arrived, is_hot, hot_key } = shards[shard];
  const marked = field === "keys" ? Math.min(arrived, amount) : hot_key === undefined ? 0 : top_rate;
  const scale = (hasTwoLines ? 26 : isNarrow ? 0 : 50) / Math.max(10, ...shards.map((each) => each[field]));
  const height = isDense ? 10 : 14;
  const place = hasTwoLines
    ? { x: 14, y: 5, height: 8 }
    : { x: !isNarrow ? 100 : isDense ? 30 : 74, y: -height / 2, height };
  show(value, hasFigures);
  set(bar, { ...place, width: amount * scale });
  set(part, { ...place, width: marked * scale, class: `part ${field}` });
  const rate = `${perSecond(amount)}${is_hot ? (isNarrow ? " ▲" : " ▲ hot") : ""}`;
  const keys = marked > 0 && !isNarrow ? `${marked} moved here` : counted(amount, "key");
  const hasKeys = shards.some((each) => each.keys > 0);
  write(value, leaders[shard] === null ? "no leader" : field === "rate" ? rate : hasKeys ? keys : "");
  set(value, { x: place.x + amount * scale + (amount * scale > 0 ? 6 : 0), y: hasTwoLines ? 13 : 4.5 });
}

/** Show the newest operation that somebody sent to a shard, beside its node if there's room. @param {RowFigure} figure @param {Operation | undefined} operation @param {string[]} holders @param {number} crownX @param {Grid} grid */
function drawPill(figure, operation, holders, crownX, grid) {
  const { pill, box, request, replicas } = figure;
  const { x, dot, row, width, isNarrow, isDense } = grid;
  const at = operation && x[operation.node ?? operation.target];
  show(pill, at !== undefined);
  if (operation === undefined || at === undefined) return;
  const { kind, key, result, outcome, lost } = operation;
  const isRead = kind === "read" && outcome === "ok";
  const what = fitLabel(
    isRead ? `read ${assignment(key, result)}` : operationWords(operation),
    isNarrow ? 104 : 130,
    PILL_FONT,
  );
  const words = isRead ? what : `${what} ${lost ? "lost" : OUTCOMES[outcome]}`;
  const half = textWidth(words, PILL_FONT) / 2 + 9;
  const reach = 1.42 * dot + 5 + half;
  const taken = holders.map((node) => x[node]);
  const places = [at, ...taken]
    .flatMap((each) => [each + reach, each - reach])
    .filter((place) => place - half > x[Object.keys(x)[0]] - 2 * dot && place + half < width);
  const free = places.filter((place) => taken.every((each) => Math.abs(each - place) > half + dot));
  // Between narrow columns, it would cover a replica or stand below the wrong machine.
  const isAbove = (isNarrow || free.length === 0) && row >= PILL_ABOVE_FROM;
  if (!isAbove && !isDense && free.length === 0) return drawPillByName(figure, operation, grid);
  const besideCrown = places.find((place) => Math.abs(crownX - place) > half + dot);
  const centre = isAbove
    ? clamp(half + 2, at, width - half - 6)
    : (free[0] ?? besideCrown ?? places[0] ?? clamp(half + 26, at, width - half));
  for (const [node, { doubt }] of replicas.used)
    if (!isAbove && Math.abs(x[node] - centre) < half + 4) write(doubt, "");
  set(pill, {
    class: `pill ${lost ? "lost" : outcome}`,
    transform: `translate(${centre},${isAbove ? -1.42 * dot - (isDense ? 13 : 8) : 0})`,
  });
  const height = isDense ? Math.min(22, row + 2) : 22;
  set(box, { x: -half, y: -height / 2, width: 2 * half, height, rx: height / 2 });
  write(request, words);
}

/** Show an operation in place of its row's count of keys, because it would hide a replica. A rate or a missing leader matters more. @param {RowFigure} figure @param {Operation} operation @param {Grid} grid */
function drawPillByName(
  { root, pill, box, request, name, bar, part, value },
  operation,
  { isNarrow, hasTwoLines },
) {
  if (root.matches(".stopped") || part.matches(".rate")) return show(pill, false);
  const { kind, key, result, outcome, lost, shard } = operation;
  const isNumbered = isNarrow && !hasTwoLines;
  const [left, right] = isNarrow ? [isNumbered ? 32 : 10, 108] : [96, 236];
  const isRead = kind === "read" && outcome === "ok";
  const end = isRead ? "" : ` ${lost ? "lost" : OUTCOMES[outcome]}`;
  const what = isRead ? `read ${assignment(key, result)}` : operationWords(operation);
  const room = right - left - 8 - textWidth(end, PILL_FONT);
  const words = room < textWidth("x=1", PILL_FONT) ? end.trim() : fitLabel(what, room, PILL_FONT) + end;
  const half = textWidth(words, PILL_FONT) / 2 + 4;
  if (isNumbered) write(name, String(shard));
  for (const each of [bar, part]) set(each, { width: 0 });
  write(value, "");
  set(pill, {
    class: `pill ${lost ? "lost" : outcome}`,
    transform: `translate(${left + half},${hasTwoLines ? 9 : 0})`,
  });
  set(box, { x: -half, y: -8, width: 2 * half, height: 16, rx: 8 });
  write(request, words);
}

/** Fill a circle between two heights, in percent. @param {Element} level @param {number} radius @param {number} from @param {number} to */
function drawLevel(level, radius, from, to) {
  show(level, to > from);
  const [low, high] = [from, to].map((percent) => {
    const y = radius * (1 - Math.min(percent, 100) / 50);
    return `${Math.sqrt(radius ** 2 - y ** 2).toFixed(2)},${y.toFixed(2)}`;
  });
  const arc = `A${radius},${radius} 0 0 0`;
  set(level, { d: `M${low}${arc} ${high}L-${high}${arc} -${low}Z` });
}
