/**
 * The diagram of one shard: a function of (state, time), drawn in two layers. The lower one changes with the
 * state; the upper one holds everything that moves with time (messages, election rings), so that a frame repaints
 * only that. It knows nothing about the socket, the panels or the rules of replication. Only `Stage` makes one.
 */
import { lastIndex, replicaOf, withoutLosses } from "../core/state.js";
import { dialectOf, skinOf } from "../core/vocabulary.js";
import { filledIndexes } from "./logs/aligned.js";
import { Clients } from "./cluster/clients.js";
import { isWalled, Lanes, speakersOf } from "./cluster/lanes.js";
import { COLUMNS, COLUMNS_MIN, fittingCast, layOut, leastHeight, leastWidth } from "./layout/layout.js";
import { hiddenBy } from "./look.js";
import { Messages } from "./messages/messages.js";
import { hasWriters, isLimited, Nodes } from "./cluster/nodes.js";
import { ReadValues } from "./cluster/read-values.js";
import { Stacks } from "./logs/stacks.js";
import { askForHeight, keepLegible, Keyed, set, shape } from "./svg.js";
import { clientsShown } from "./wording.js";
import { ByRoads } from "./cluster/by-roads.js";
import { Regions } from "./cluster/regions.js";
import { Sides } from "./cluster/sides.js";
import { Caption } from "./emphasis/caption.js";
import { Pointer } from "./emphasis/spots.js";
import { Rows } from "./logs/rows.js";
import { castOfWhole } from "./logs/whole-logs.js";
import { throughStacks } from "./messages/chips.js";
import { Unsent } from "./messages/unsent.js";
import { Actors } from "./skin/actors.js";
import { Positions } from "./skin/positions.js";
import { Subjects } from "./subjects/subjects.js";
import { Flows } from "./traffic/flows.js";
import { Work } from "./traffic/work.js";
import { rowOf, standInRegions } from "./layout/region-row.js";

/** @import { Layout, LogStyle } from "./layout/layout.js" */
/** @import { Look } from "./look.js" */
/** @import { Setup, View } from "./stage.js" */
/** @typedef {{ draw(state: ClusterState, layout: Layout, spot: Spot | null): void, boxOf(spot: Spot): import("./emphasis/spots.js").Box | null, indexes?: number[], besideOf?: Stacks["besideOf"] }} LogDrawer only rows have `indexes`, and only stacks `besideOf` */
/** @typedef {{ root: SVGElement, ring: SVGElement, node: string, replica: Replica | null, left: string }} RingFigure */

/** With more messages in flight, the logs are drawn a frame after them: together they'd make one long frame. */
const CROWDED_FROM = 40;

/** The most nodes whose logs are stacks, unless a lesson asks for them or rows don't fit. */
const STACKS_MAX = 5;
const EXCERPT_ENTRIES_MAX = 3;

/** The most letters that fit into a narrow cell of a row. */
const SHORT_LABEL_MAX = 6;

/** Stands in for the logs where they aren't drawn. */
const NO_LOGS = { draw() {}, boxOf: () => null };

export class Diagram {
  /** The layout that was drawn last. @type {Layout | null} */
  layout = null;
  /** The view whose state is drawn, and how. @type {View & { setup: Setup, isStill: boolean } | null} */
  #drawn = null;
  /** @type {MomentState | null} */
  #cue = null;
  #cast = "";
  #areLogsDue = false;
  #areRingsResting = false;
  /** @type {import("./layout/region-row.js").Frame | undefined} */
  #regionFrame;
  /** The inputs that `logs` was made for. */
  #logKind = "";

  /** @param {HTMLElement} host @param {() => void} redraw asks for another frame */
  constructor(host, redraw) {
    this.host = host;
    this.redraw = redraw;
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
    const [glow, regions, sides, links, flows, clients, logs, nodes, work, actors, positions] = [
      ..."glow regions network-sides links flows clients logs nodes".split(" "),
      ...["", "", ""],
    ].map((name) => layer(below, name));
    const [subjects, meters] = [below, above].map((svg) => layer(svg, "subjects"));
    this.logLayer = logs;
    /** @type {LogDrawer} */
    this.logs = NO_LOGS;
    const circles = (this.nodes = new Nodes(nodes));
    /** @type {Keyed<RingFigure>} */
    this.rings = new Keyed(makeRing(layer(above, "rings")));
    this.readValues = new ReadValues(layer(above, "read-values"));
    this.messages = new Messages(layer(above, "messages"), (node) =>
      circles.element(node)?.focus({ preventScroll: true }),
    );
    this.clients = new Clients(links, clients);
    this.lanes = new Lanes(links, layer(above, "hubs"));
    this.unsent = new Unsent(layer(above, "send-queues"));
    this.sides = new Sides(sides);
    this.byRoads = new ByRoads(links);
    this.caption = new Caption(above);
    this.pointer = new Pointer(glow);
    this.flows = new Flows(flows);
    this.work = new Work(work, circles);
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

  /** Return whether a new picture is finished. @param {View} view @param {Setup} setup @param {boolean} isCalm true if animations are off */
  draw(view, setup, isCalm) {
    const { state, timeUs, selected, cue = null, isPlaying = false } = view;
    keepLegible(this.host, this.layout?.scale ?? 1);
    // Large print has no room for the numbers that stand for motion. It shows stills instead.
    const isNumbered = isCalm && cue === null && !setup.look.isLargePrint;
    const isStill = isNumbered || state.settings.delivery === "by-hand";
    const before = this.#drawn;
    const isStale = setup !== before?.setup || isStill !== before.isStill;
    const isOther = isStale || state !== before.state;
    // While states keep coming, they take turns with the logs. Otherwise one late frame would make the next longer.
    const canWait = this.#areLogsDue && isPlaying && !isStale;
    const hasRoom = setup.size.width > 0 && setup.size.height > 0;
    const isFinished =
      hasRoom && (isOther || selected !== before.selected) && !canWait
        ? this.#drawState((this.#drawn = { ...view, setup, isStill }), isStale)
        : this.#areLogsDue && this.#drawLogs();
    if (this.layout && (isOther || cue !== this.#cue)) this.caption.draw(state, this.layout, cue);
    this.#cue = cue;
    this.#stacks?.move(timeUs, isStill);
    this.messages.move(timeUs, isPlaying);
    if (!isStill) this.flows.move(timeUs);
    this.subjects.move(timeUs);
    this.unsent.move(timeUs, isCalm, view.hold);
    this.#turnRings(view, isCalm);
    return isFinished;
  }

  /** @param {View & { setup: Setup, isStill: boolean }} view @param {boolean} isStale */
  #drawState({ state: given, selected = null, setup, isStill }, isStale) {
    const { layout: before } = this;
    const state = shownOf(given, setup.look);
    this.#chooseLogs(logsIn(state, setup), state.given !== undefined);
    const layout = this.#layoutFor(state, setup, isStale);
    this.regions.draw(state, this.#regionFrame, setup.look);
    for (const figures of [this.sides, this.byRoads, this.clients, this.lanes]) figures.draw(state, layout);
    this.nodes.draw(state, layout, selected);
    this.readValues.draw(state, layout);
    // For a page that can spare more height: five nodes have five rows, and two candidates have two lanes.
    const roles = Object.values(state.nodes).map((node) => node.state !== "dead" && node.replicas[0]?.role);
    this.host.classList.toggle(
      "tall",
      roles.length > 4 || roles.filter((role) => role === "candidate").length > 1,
    );
    this.host.classList.toggle("skinned", skinOf(state) !== undefined);
    this.actors.draw(state, layout);
    this.rings.update(
      Object.keys(state.nodes).filter((node) => hasRing(state, node)),
      String,
      (figure, node) => {
        figure.replica = replicaOf(state, node);
        figure.left = "";
        set(figure.root, {
          "data-ring": node,
          transform: `translate(${layout.nodes[node].x},${layout.nodes[node].y})`,
        });
        set(figure.ring, { r: layout.radius + 5.5 });
      },
    );
    for (const figures of [this.work, this.flows, this.unsent]) figures.draw(state, layout);
    const covers = [...this.lanes.hubsShown(layout), ...this.unsent.boxes];
    const stacks = layout.isStacked ? this.#stacks : undefined;
    if (stacks) this.#drawLogs(); // Chips travel into their rows.
    const intoStacks = stacks?.shown ? throughStacks.bind(null, stacks.shown) : undefined;
    this.messages.draw(state, layout, isStill, covers, this.subjects, intoStacks);
    if (stacks) return true;
    const isCrowded = layout === before && Object.keys(state.messages).length >= CROWDED_FROM;
    if (!isCrowded || this.#areLogsDue) return this.#drawLogs();
    this.#areLogsDue = true;
    this.redraw();
    return false;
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
    else this.logs = NO_LOGS;
  }

  /** Finish the picture with the logs and what points at them. */
  #drawLogs() {
    const { layout } = this;
    if (this.#drawn === null || layout === null) return false;
    const state = shownOf(this.#drawn.state, layout.look);
    this.#areLogsDue = false;
    this.logs.draw(state, layout, layout.look.spot);
    this.positions.draw(state, layout, this.logs);
    this.subjects.draw(state, layout, this.logs);
    this.pointer.draw(state, layout, this, layout.look.spot);
    return true;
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
    const clients = clientsShown(state, look);
    const row = state.regions && rowOf(state, clients);
    return {
      nodes: Object.keys(row?.centres ?? state.nodes),
      row,
      clients,
      others: this.actors.castOf(state, width),
      subjects: this.subjects.castOf(state, look, isExcerpt),
      hasLongLabels: (look.hasRowDetails || look.logs === "columns") && hasLongLabels(state),
      positions: hiddenBy(look).includes("positions") ? 0 : skinOf(state)?.positionCount,
      lanes: Math.max(0, ...speakersOf(state).map(({ lane }) => lane)) + 1,
      hasTrays: Object.keys(state.nodes).some((node) => isLimited(state, node)),
      sides: state.groups,
      hasOwnLanes: hasOwnLanes(state),
      lacksClients: look.lacksClients,
    };
  }

  /** @param {ClusterState} state @param {Setup} setup @param {boolean} isStale @returns {Layout} */
  #layoutFor(state, setup, isStale) {
    const { look, size, isExcerpt } = setup;
    const logs = logsIn(state, setup);
    const columns = look.isCloseUp && logs === "rows" ? columnsNeeded(state, look) : look.entries;
    const replicas = Object.keys(state.nodes).map((id) => replicaOf(state, id));
    const hasRows = logs === "rows" && replicas.some((each) => lastIndex(each) + each.discarded.length > 0);
    // Equal rows would hide what a function is about: the nodes' values.
    const areLogsIdle =
      look.shows.includes("slowness") || (!state.search_index && areShortAndLevel(replicas));
    const isAboutNodes = state.computed || (look.isAsking && areLogsIdle);
    // Stacks belong to their nodes, so their excerpt leaves out only the clients.
    const isStacked = logs === "columns" && look.part === null && !state.computed;
    const part = look.part ?? (!isExcerpt || isStacked ? "all" : hasRows && !isAboutNodes ? "rows" : "nodes");
    const given = state.given && logs === "rows" && castOfWhole(state, size.width);
    const cast = { ...this.#castOf(state, look, size.width, isExcerpt), part, logs, columns, ...given };
    cast.lacksClients ||= isExcerpt && isStacked;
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

  /** @param {View} view @param {boolean} isCalm */
  #turnRings({ timeUs, isPlaying = false }, isCalm) {
    // Rings span the picture, so they cost more to paint than all else. They're slow enough for every other frame.
    this.#areRingsResting = isPlaying && !this.#areRingsResting;
    for (const figure of this.rings.used.values()) {
      if (this.#areRingsResting && figure.left !== "") continue;
      const replica = figure.replica;
      if (replica?.election_at_us == null || replica.election_set_us == null) continue;
      const part =
        (replica.election_at_us - timeUs) / Math.max(1, replica.election_at_us - replica.election_set_us);
      // Half a percent is about two pixels. Finer steps would repaint with no visible change.
      const left = (Math.round(Math.max(0, Math.min(1, part)) * 200) / 2).toFixed(isCalm ? 0 : 1);
      if (left === figure.left) continue;
      figure.left = left;
      figure.ring.setAttribute("stroke-dasharray", `${left} 200`);
      set(figure.ring, { class: Number(left) < 25 ? "ring soon" : "ring" });
    }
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
 * couldn't show enough: with many nodes, under traffic, and beside a search index.
 * @param {ClusterState} state @param {Look} look @param {number} [rowsMax] the most that fit as rows @returns {LogStyle}
 */
export function logsOf(state, { logs }, rowsMax = Infinity) {
  if (logs === "none" || dialectOf(state).hasEquals) return "none";
  if (state.given) return "rows";
  const nodes = Object.keys(state.nodes);
  if (nodes.length > rowsMax) return "columns";
  if (logs !== "auto") return logs;
  const isBusy = state.traffic || nodes.some((node) => isLimited(state, node));
  return nodes.length > STACKS_MAX || isBusy || state.search_index ? "rows" : "columns";
}

/** Return how to draw the logs in a box. An excerpt is too low for a step that needs many entries in a stack. @param {ClusterState} state @param {Setup} setup */
function logsIn(state, { look, isExcerpt, rowsMax }) {
  const logs = logsOf(state, look, rowsMax);
  const isTooLow = isExcerpt && look.part === null && (look.entries ?? 0) > EXCERPT_ENTRIES_MAX;
  return logs === "columns" && isTooLow ? "rows" : logs;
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

/** Return how many columns the rows need. They grow by several at a time, so that they seldom move. @param {ClusterState} state @param {Look} look */
function columnsNeeded(state, look) {
  const filled = Math.max(1, filledIndexes(state, COLUMNS, look).length);
  return Math.min(COLUMNS, Math.ceil(filled / COLUMNS_MIN) * COLUMNS_MIN);
}

/** Return whether one of the newest entries has a label that needs a wide cell. @param {ClusterState} state */
const hasLongLabels = (state) =>
  Object.keys(state.nodes).some((node) =>
    replicaOf(state, node)
      .log.slice(-COLUMNS)
      .some(({ label }) => label.length > SHORT_LABEL_MAX),
  );

/** Return a state without the losses that a look holds back. @param {ClusterState} state @param {Look} look */
function shownOf(state, look) {
  const losses = look.losses === "shown" && (look.isAsking || look.isAsked) ? "delayed" : look.losses;
  if (hasWriters(state, look)) return asEquals(state);
  if (losses === "shown" || (losses === "delayed" && dialectOf(state).hasEquals)) return state;
  const leaders = Object.values(state.nodes).filter(
    ({ state, replicas }) => state === "up" && replicas[0]?.role === "leader",
  );
  return losses === "hidden" || leaders.length > 1 ? withoutLosses(state) : state;
}

/** Return a state in which each node has only its own writes: no lanes, empty entries or outcomes. @param {ClusterState} state @returns {ClusterState} */
function asEquals(state) {
  const nodes = Object.entries(state.nodes).map(([id, node]) => {
    const replica = replicaOf(state, id);
    const log = replica.log.filter(({ key }) => key).map((entry, place) => ({ ...entry, index: place + 1 }));
    return [id, { ...node, replicas: [{ ...replica, log, lane: null }] }];
  });
  return { ...state, nodes: Object.fromEntries(nodes), operations: {}, messages: {} };
}

/** Add the stripes of a paused node and of an entry that can't be read yet. @param {Element} svg */
function addDefinitions(svg) {
  const definitions = shape("defs", {}, svg);
  const stripes = shape(
    "pattern",
    { id: "stripes", width: 8, height: 8, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    definitions,
  );
  shape("rect", { width: 3, height: 8, class: "stripe" }, stripes);
  const filled = /** @type {SVGElement} */ (definitions.appendChild(stripes.cloneNode(true)));
  filled.id = "subject-stripes";
  filled.prepend(shape("rect", { width: 8, height: 8, class: "subject-fill" }));
}

// --- rings ---------------------------------------------------------------------------------------

/** @param {Element} layer @returns {() => RingFigure} */
const makeRing = (layer) => () => {
  const root = shape("g", {}, layer);
  // With a path length of 100, the dash is the percentage left. It starts at twelve o'clock.
  return {
    root,
    ring: shape("circle", { class: "ring", pathLength: 100, transform: "rotate(-90)" }, root),
    node: "",
    replica: null,
    left: "",
  };
};

/** @param {ClusterState} state @param {string} node */
function hasRing(state, node) {
  // A candidate's timer starts again at once. A full ring would deny that it has just run out.
  const isAsking = (/** @type {MessageState} */ { kind, source, dropped_us }) =>
    kind === "vote-request" && source === node && dropped_us === null;
  const { election_at_us, role } = replicaOf(state, node);
  if (role === "candidate" && Object.values(state.messages).some(isAsking)) return false;
  return state.nodes[node].state === "up" && election_at_us !== null;
}
