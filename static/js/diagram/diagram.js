/**
 * The diagram of one shard: a function of (state, time), drawn in two layers. The lower one changes with the
 * state; the upper one holds everything that moves with time (messages, election rings), so that a frame repaints
 * only that. It knows nothing about the socket, the panels or the rules of replication. Only `Stage` makes one.
 */
import { lastIndex, replicaOf } from "../core/state.js";
import { dialectOf, skinOf, wordsOf } from "../core/vocabulary.js";
import { ByRoads } from "./cluster/by-roads.js";
import { ClientLinks, Clients } from "./cluster/clients.js";
import { isWalled, Lanes } from "./cluster/lanes.js";
import { Nodes } from "./cluster/nodes.js";
import { ReadValues } from "./cluster/read-values.js";
import { Regions } from "./cluster/regions.js";
import { Rings } from "./cluster/rings.js";
import { Sides } from "./cluster/sides.js";
import { speakersOf } from "./cluster/speakers.js";
import { Caption } from "./emphasis/caption.js";
import { Pointer } from "./emphasis/spots.js";
import { fittingCast, layOut, leastHeight, leastWidth } from "./layout/layout.js";
import { nextTo } from "./layout/placer.js";
import { rowOf, standInRegions } from "./layout/region-row.js";
import { COLUMNS_MIN } from "./layout/row-sizes.js";
import { Space } from "./layout/space.js";
import { Rows } from "./logs/rows.js";
import { Stacks } from "./logs/stacks.js";
import { castOfWhole } from "./logs/whole-logs.js";
import { hiddenBy, isSpare } from "./look.js";
import { throughStacks } from "./messages/chips.js";
import { Messages } from "./messages/messages.js";
import { Unsent } from "./messages/unsent.js";
import { Answers } from "./reads/answers.js";
import { hasReads } from "./reads/reading.js";
import { shownOf } from "./shown.js";
import { Actors } from "./skin/actors.js";
import { Positions } from "./skin/positions.js";
import { Subjects } from "./subjects/subjects.js";
import { addDefinitions, askForHeight, keepLegible, set, shape } from "./svg.js";
import { Flows } from "./traffic/flows.js";
import { Piles } from "./traffic/piles.js";
import { showsWork } from "./traffic/rates.js";
import { sourcesOf } from "./traffic/sources.js";
import { Work } from "./traffic/work.js";

/** @import { Box } from "./layout/box.js" */
/** @import { Layout, LogStyle } from "./layout/layout.js" */
/** @import { Gauge } from "./gauges/gauges.js" */
/** @import { Look } from "./look.js" */
/** @import { Setup, View } from "./stage.js" */
/** @typedef {{ draw(state: ClusterState, layout: Layout, spot: Spot | null, space: Space): void, boxOf(spot: Spot): Box | null, indexes?: number[], besideOf?: Stacks["besideOf"], isCovered?: Stacks["isCovered"] }} LogDrawer only stacks have the last two */

/** With more messages in flight, a playing picture takes a new state only in every other frame. */
const CROWDED_FROM = 40;

/** The most nodes whose logs are stacks, unless a lesson asks for them or rows don't fit. */
const STACKS_MAX = 5;

/** In a lower box, a compact picture is a strip without its clients. */
const COMPACT_CLIENTS_FROM = 140;

/** Stands in for the logs where they aren't drawn. */
const NO_LOGS = { draw() {}, boxOf: () => null };

export class Diagram {
  /** The layout that was drawn last. @type {Layout | null} */
  layout = null;
  /** Its marks and labels. @type {Space | null} */
  space = null;
  /** The view whose state is drawn, and how. @type {View & { setup: Setup, isStill: boolean } | null} */
  #drawn = null;
  /** @type {MomentState | null} */
  #cue = null;
  #cast = "";
  #isResting = false;
  /** @type {import("./layout/region-row.js").Frame | undefined} */
  #regionFrame;
  /** The inputs that `logs` was made for. */
  #logKind = "";

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    const below = (this.below = shape(
      "svg",
      { class: "still", role: "group", "aria-label": "Clients, nodes and logs" },
      host,
    ));
    const above = (this.above = shape(
      "svg",
      { class: "moving", role: "group", "aria-label": "Messages and timers" },
      host,
    ));
    addDefinitions(below);
    const layer = (/** @type {SVGElement} */ svg, name = "") => shape("g", name ? { class: name } : {}, svg);
    const [glow, regions, sides, links, clients, logs, nodes, piles, actors, positions] = [
      ..."glow regions network-sides links clients logs nodes".split(" "),
      ...["", "", ""],
    ].map((name) => layer(below, name));
    const [subjects, meters] = [below, above].map((svg) => layer(svg, "subjects"));
    this.logLayer = logs;
    /** @type {LogDrawer} */
    this.logs = NO_LOGS;
    const circles = (this.nodes = new Nodes(nodes));
    this.flows = new Flows(layer(above, "flows"));
    this.rings = new Rings(layer(above, "rings"));
    this.readValues = new ReadValues(layer(above, "read-values"));
    this.messages = new Messages(layer(above, "messages"), (node) =>
      circles.element(node)?.focus({ preventScroll: true }),
    );
    this.clients = new Clients(clients);
    this.links = new ClientLinks(links);
    this.lanes = new Lanes(links, layer(above, "hubs"));
    this.unsent = new Unsent(layer(above, "send-queues"));
    this.answers = new Answers(layer(below, "read-answers"));
    this.topic = shape("text", { class: "topic-name" }, below);
    this.sides = new Sides(sides);
    this.byRoads = new ByRoads(links);
    this.caption = new Caption(above);
    this.pointer = new Pointer(glow);
    this.piles = new Piles(piles);
    this.subjects = new Subjects(subjects, meters);
    this.regions = new Regions(regions);
    this.actors = new Actors(links, actors);
    this.positions = new Positions(positions);
  }

  /** Return where a spot is in the window, or null. @param {Spot} spot */
  anchor(spot) {
    const box = this.pointer.boxOf(spot);
    if (!box || this.layout === null) return null;
    const { left, top } = this.below.getBoundingClientRect();
    const { scale } = this.layout;
    return new DOMRect(left + box.x * scale, top + box.y * scale, box.width * scale, box.height * scale);
  }

  /** Return whether a new picture is finished. @param {View} view @param {Setup} setup @param {boolean} isCalm true if animations are off @param {Gauge} [gauge] */
  draw(view, setup, isCalm, gauge) {
    const { state, timeUs, selected, cue = null, isPlaying = false, isMoving = isPlaying } = view;
    keepLegible(this.host, this.layout?.scale ?? 1);
    // Large print has no room for the numbers that stand for motion. It shows stills instead.
    const isNumbered = isCalm && cue === null && !setup.look.isLargePrint;
    const isStill = isNumbered || state.settings.delivery === "by-hand";
    const before = this.#drawn;
    const isStale = setup !== before?.setup || isStill !== before.isStill;
    const isOther = isStale || state !== before.state || Boolean(view.hold) !== Boolean(before.hold);
    const isNew = setup.size.width > 0 && setup.size.height > 0 && (isOther || selected !== before.selected);
    // Drawing every new state of a crowd would make each frame late. So the frame after one only moves the messages.
    const isDue = isNew && !(this.#isResting && isPlaying && !isStale);
    if (isDue) this.#drawState((this.#drawn = { ...view, setup, isStill }), isStale, gauge);
    this.#isResting = isDue && Object.keys(state.messages).length >= CROWDED_FROM;
    if (this.space && this.layout && (isDue || cue !== this.#cue))
      this.caption.draw(this.space, this.layout, cue);
    this.#cue = cue;
    this.#stacks?.move(timeUs, isStill || !isMoving);
    this.messages.move(timeUs, isPlaying, isMoving);
    if (!isStill) this.flows.move(timeUs);
    this.subjects.move(timeUs);
    this.unsent.move(timeUs, isCalm, view.hold);
    this.rings.move(view, isCalm);
    return isDue;
  }

  /** @param {View & { setup: Setup, isStill: boolean }} view @param {boolean} isStale @param {Gauge} [gauge] */
  #drawState({ state: given, selected = null, setup, isStill, hold }, isStale, gauge) {
    const { look } = setup;
    const state = shownOf(given, look);
    const layout = this.#layoutFor(state, setup, isStale);
    const space = (this.space = new Space(layout));
    this.#chooseLogs(layout.logs, state.given !== undefined);
    this.host.classList.toggle("tall", Object.keys(state.nodes).length > 4); // For a page that can spare more height.
    this.host.classList.toggle("skinned", skinOf(state) !== undefined);
    this.regions.draw(state, this.#regionFrame, look);
    this.nodes.draw(state, layout, selected, space);
    const { sides, byRoads, links, clients, lanes, readValues, actors, rings, flows, piles, logs } = this;
    for (const figures of [sides, byRoads, links, clients, lanes, readValues, actors, rings, flows, piles])
      figures.draw(state, layout, space);
    this.unsent.draw(state, layout, space, Boolean(hold));
    logs.draw(state, layout, look.spot, space);
    for (const figures of [this.answers, this.positions, this.subjects])
      figures.draw(state, layout, logs, space);
    const isTopic =
      dialectOf(state).fetches &&
      skinOf(state) &&
      layout.isStacked &&
      state.shards.length < 2 &&
      !look.isCompact &&
      !isSpare(state, look);
    const anchors = nextTo({ x: layout.width / 2, y: layout.tops.sideNames }, ["below"], 3);
    set(this.topic, { "font-size": 11 }); // While drawing, so that large print applies.
    space.offer(this.topic, {
      kind: "note",
      wordings: isTopic ? [`a topic with one ${wordsOf(state).shard}`] : [],
      anchors,
    });
    gauge?.reserve?.(state, layout, space);
    // The bands below the nodes arrange their own words.
    const y = layout.tops.regionNames + 3;
    if (layout.part !== "rows")
      space.register("foot", { x: 0, y, width: layout.width, height: layout.height - y });
    space.placeLabels();
    // A caption would hide a passing answer. The labels are below it, so they can keep their places.
    for (const path of this.answers.paths) space.reserve(path, true);
    this.pointer.draw(state, layout, this, look.spot);
    const shown = layout.isStacked && this.#stacks?.shown;
    this.messages.draw(
      state,
      layout,
      isStill,
      space,
      this.subjects,
      shown ? throughStacks.bind(null, shown) : undefined,
    );
  }

  get #stacks() {
    return this.logs instanceof Stacks ? this.logs : undefined;
  }

  /** @param {LogStyle} logs @param {boolean} areGiven */
  #chooseLogs(logs, areGiven) {
    const kind = `${logs} ${areGiven}`;
    if (kind === this.#logKind) return;
    this.#logKind = kind;
    this.logLayer.replaceChildren();
    if (logs === "rows") this.logs = new Rows(this.logLayer, areGiven);
    else if (logs === "columns") this.logs = new Stacks(this.logLayer);
    else if (logs === "work") this.logs = new Work(this.logLayer);
    else this.logs = NO_LOGS;
  }

  /** @param {ClusterState} state @param {Look} look @param {number} width @param {number} boxWidth the actors that get a box depend on it */
  leastSize(state, look, width, boxWidth) {
    const cast = {
      ...this.#castOf(shownOf(state, look), look, boxWidth),
      logs: logsOf(state, look),
      part: look.part ?? "all",
      look,
    };
    return { width: leastWidth(cast), height: leastHeight(width, cast) };
  }

  /** @param {ClusterState} state @param {Look} look @param {number} width */
  #castOf(state, look, width, isExcerpt = false) {
    const { clients, bar } = sourcesOf(state, look);
    const row = state.regions && rowOf(state, bar ? [] : clients);
    return {
      nodes: Object.keys(row?.centres ?? state.nodes),
      row,
      clients,
      bar,
      hasReads: hasReads(state, look),
      others: this.actors.castOf(state, width),
      subjects: this.subjects.castOf(state, look, isExcerpt),
      positions: hiddenBy(look).includes("positions") ? 0 : skinOf(state)?.positionCount,
      lanes: Math.max(0, ...speakersOf(state).map(({ lane }) => lane)) + 1,
      sides: state.groups,
      hasOwnLanes: hasOwnLanes(state),
      lacksClients: look.lacksClients,
    };
  }

  /** @param {ClusterState} state @param {Setup} setup @param {boolean} isStale @returns {Layout} */
  #layoutFor(state, setup, isStale) {
    const { look, size, isExcerpt } = setup;
    const logs = logsOf(state, look, setup.rowsMax);
    const columns = logs === "work" ? undefined : look.entries;
    const replicas = Object.keys(state.nodes).map((id) => replicaOf(state, id));
    const hasRows = logs === "rows" && replicas.some((each) => lastIndex(each) + each.discarded.length > 0);
    // Equal rows would hide what a function is about: the nodes' values.
    const areLogsIdle =
      look.shows.includes("slowness") || (!state.search_index && areShortAndLevel(replicas));
    const isAboutNodes = state.computed || (look.isAsking && areLogsIdle);
    // Stacks belong to their nodes, so their excerpt leaves out only the clients.
    const isStacked = ["columns", "work"].includes(logs) && look.part === null && !state.computed;
    const part = look.part ?? (!isExcerpt || isStacked ? "all" : hasRows && !isAboutNodes ? "rows" : "nodes");
    const given = state.given && logs === "rows" && castOfWhole(state, size.width, look);
    const cast = {
      ...this.#castOf(state, look, size.width, isExcerpt && !isStacked),
      part,
      logs,
      columns,
      ...given,
    };
    // The clients hold the evidence of a read, and the rates of traffic. A search index stands among them.
    const needsClients =
      isStacked &&
      (look.shows.includes("clients") ||
        cast.hasReads ||
        logs === "work" ||
        cast.bar !== undefined ||
        cast.subjects.hasIndex);
    this.host.classList.toggle("needs-clients", needsClients);
    cast.lacksClients ||= look.isCompact
      ? size.height < COMPACT_CLIENTS_FROM
      : isExcerpt && isStacked && !needsClients;
    const key = JSON.stringify(cast);
    if (this.layout && !isStale && key === this.#cast) return this.layout;
    this.#cast = key;
    const whole = { ...cast, look };
    const fitting = look.dropsDetails ? fittingCast(size, whole) : whole;
    const layout = layOut(size, fitting);
    keepLegible(this.host, layout.scale);
    const least = { part: /** @type {Layout["part"]} */ (given ? "rows" : "nodes") };
    askForHeight(
      this.host,
      leastHeight(size.width, whole),
      Math.min(
        ...[{ lacksClients: true }, least].map((less) => leastHeight(size.width, { ...whole, ...less })),
      ),
    );
    this.host.classList.toggle("without-clients", fitting !== whole || cast.lacksClients);
    this.host.toggleAttribute("data-stacked", layout.isStacked);
    this.#regionFrame = cast.row && standInRegions(layout, cast.row);
    for (const svg of [this.below, this.above])
      set(svg, { viewBox: `0 0 ${layout.width} ${layout.height}`, "data-part": layout.part });
    return (this.layout = layout);
  }
}

/** Such logs decide no question, so the roles and links matter more. @param {ReturnType<typeof replicaOf>[]} replicas */
const areShortAndLevel = (replicas) =>
  replicas.every(({ log }) => log.every(({ kind }) => kind === "noop")) ||
  replicas.every(
    (each) =>
      lastIndex(each) < COLUMNS_MIN &&
      lastIndex(each) === lastIndex(replicas[0]) &&
      each.term === replicas[0].term,
  );

/**
 * Return how to draw the logs, if the nodes have any. With `auto`, stacks give way to the table once they
 * couldn't show enough: with many nodes, and beside a search index. A node with a capacity shows its work instead.
 * @param {ClusterState} state @param {Look} look @param {number} [rowsMax] the most that fit as rows @returns {LogStyle}
 */
export function logsOf(state, { logs }, rowsMax = Infinity) {
  if (showsWork(state, logs)) return "work";
  if (logs === "none" || dialectOf(state).hasEquals) return "none";
  if (state.given) return "rows";
  const nodes = Object.keys(state.nodes);
  if (nodes.length > rowsMax) return "columns";
  if (logs !== "auto") return logs;
  return nodes.length > STACKS_MAX || state.search_index ? "rows" : "columns";
}

/** Return whether several speakers each have a side of a partition, whose nodes are neighbours. @param {ClusterState} state */
function hasOwnLanes(state) {
  const speakers = speakersOf(state);
  const row = Object.keys(state.nodes);
  const borders = row.slice(1).filter((node, place) => isWalled(state, row[place], node));
  const sides = state.groups?.filter((group) => group.some((member) => member in state.nodes)) ?? [];
  return (
    speakers.length > 1 &&
    !state.regions &&
    borders.length === sides.length - 1 &&
    speakers.every((a) => speakers.every((b) => a === b || isWalled(state, a.node, b.node)))
  );
}
