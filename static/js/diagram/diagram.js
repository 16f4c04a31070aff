// @ts-check
/**
 * The diagram: a function of (state, time), drawn in two layers. The lower one changes with the state; the
 * upper one holds everything that moves with time (messages, election rings), so that a frame repaints only
 * that. The diagram knows nothing about the socket, the panels or the rules of replication.
 */
import { lastIndex, replicaOf } from "../core/state.js";
import { needsSkins, skinOf } from "../core/vocabulary.js";
import { Clients } from "./clients.js";
import { ByRoads, Lanes, speakersOf } from "./lanes.js";
import { layOut, leastHeight, leastWidth } from "./layout.js";
import { Logs } from "./logs.js";
import { Messages } from "./messages.js";
import { isLimited, Nodes } from "./nodes.js";
import { Sides } from "./sides.js";
import { Keyed, print, set, shape } from "./svg.js";
import { clientsShown } from "./wording.js";

/** @typedef {import("./layout.js").Layout} Layout */
/** @typedef {import("./layout.js").LogStyle} LogStyle */
/** @typedef {{ of(state: ClusterState): ClusterState, choose(target: Target): unknown }} Preview */
/** @typedef {{ root: SVGElement, ring: SVGElement, node: string, replica: Replica | null, left: string }} RingFigure */

/** Matches if the visitor has turned animations off. */
export const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/** With more messages in flight, the logs are drawn a frame after them: together they'd make one long frame. */
const CROWDED_FROM = 40;

/** Stands in for the logs where they aren't drawn. */
const NO_LOGS = { draw() {}, boxOf: () => null };

export class Diagram {
  /** @type {ClusterState | null} */
  #state = null;
  /** @type {string | null} */
  #selected = null;
  /** @type {Layout | null} */
  #layout = null;
  #size = { width: 0, height: 0 };
  #cast = "";
  #isStale = true;
  #isExcerpt = false;
  #areLogsDue = false;
  /** @type {Preview | null} */
  #preview = null;
  /** The caption shown. @type {MomentState | null} */
  cue = null;
  /** True while another frame is sure to follow, so that moving parts can be drawn in cheaper ways. */
  isPlaying = false;
  #areRingsResting = false;
  /** @type {((state: ClusterState, layout: Layout, timeUs: number) => void) | null} */
  drawGauge = null;
  /** @type {((state: ClusterState) => void) | null} */
  drawShardsGauge = null;
  /** True if messages wait at fixed places, because nothing moves and no key moment is shown. */
  #isStill = false;
  /** Draws captions; loaded for the first one. @type {import("./caption.js").Caption | null} */
  #caption = null;
  /** @type {Spot | null} */
  #emphasised = null;
  /** Loaded when a text first points at something. @type {import("./spots.js").Pointer | null} */
  #pointer = null;
  /** Draws traffic that's too fast to follow; loaded for the first client that has any. @type {import("./flows.js").Flows | null} */
  #flows = null;
  /** @type {import("./work.js").Work | null} */
  #work = null;
  /** The picture of all shards, while it's shown instead. @type {import("./shards/overview.js").Overview | null} */
  #overview = null;
  /** Draws what only real systems have; loaded for the first one. @type {{ actors: import("../systems/skin/skin.js").Actors, positions: import("../systems/skin/skin.js").Positions } | null} */
  #extras = null;
  /** Loaded for the first run that has regions. @type {typeof import("./regions.js") & { figures: import("./regions.js").Regions } | null} */
  #regions = null;
  /** @type {(state: ClusterState) => void} */
  #drawRegions = () => {};
  /** @type {LogStyle} */
  #logStyle = "columns";
  /** Entries shown of each log, for logs drawn as rows. @type {number | undefined} */
  #columns = undefined;
  /** What to fit into the box; with null, the style sheet decides. @type {import("./layout.js").Part | null} */
  part = null;
  #sizes = new ResizeObserver(([entry]) => this.resize(entry.contentRect));
  #onStillness = () => this.#refresh();

  /**
   * @param {HTMLElement} host the container: its size is the space available
   * @param {{ choose(target: Target, at: Point, element: Element): void, redraw(): void }} listener
   */
  constructor(host, listener) {
    this.host = host;
    this.listener = listener;
    this.below = this.#canvas("still");
    this.above = this.#canvas("moving");
    addDefinitions(this.below);
    const layer = (/** @type {SVGElement} */ svg, /** @type {string} */ name) =>
      shape("g", { class: name }, svg);
    this.glow = layer(this.below, "glow");
    this.regionLayer = layer(this.below, "regions");
    this.sides = new Sides(layer(this.below, "network-sides"));
    const links = (this.linkLayer = layer(this.below, "links"));
    this.flowLayer = layer(this.below, "flows");
    const boxes = layer(this.below, "clients");
    this.logLayer = layer(this.below, "logs");
    /** @type {Logs | import("./rows.js").Rows} */
    /** @type {{ draw(state: ClusterState, layout: Layout, spot: Spot | null): void, boxOf(spot: Spot): import("./spots.js").Box | null }} */
    this.logs = new Logs(this.logLayer);
    this.nodes = new Nodes(layer(this.below, "nodes"));
    /** @type {Keyed<RingFigure>} */
    this.rings = new Keyed(makeRing(layer(this.above, "rings")));
    this.messages = new Messages(layer(this.above, "messages"), (node) => this.#focusNode(node));
    this.clients = new Clients(links, boxes);
    this.byRoads = new ByRoads(links);
    this.lanes = new Lanes(links, layer(this.above, "hubs"));
    this.#listen(listener);
  }

  /** @param {string} name */
  #canvas(name) {
    return shape("svg", { class: name }, this.host);
  }

  /** @param {{ choose(target: Target, at: Point, element: Element): void, redraw(): void }} listener */
  #listen(listener) {
    this.#sizes.observe(this.host);
    stillness.addEventListener("change", this.#onStillness);
    const choose = (/** @type {Event} */ event, /** @type {Point | null} */ point) => {
      const found = event.target instanceof Element ? event.target.closest("[data-kind]") : null;
      const element = found?.querySelector(".grip, .link") ?? found;
      if (element === null) return;
      event.preventDefault();
      if (this.#preview) return void this.#preview.choose(targetOf(element));
      element.dispatchEvent(new Event("chosen", { bubbles: true }));
      const box = element.getBoundingClientRect();
      listener.choose(
        targetOf(element),
        point ?? { x: box.left + box.width / 2, y: box.top + box.height / 2 },
        element,
      );
    };
    const pointed = (/** @type {MouseEvent} */ event) =>
      choose(event, { x: event.clientX, y: event.clientY });
    this.host.addEventListener("click", pointed);
    this.host.addEventListener("contextmenu", pointed);
    this.host.addEventListener("keydown", (event) => {
      if (event.key === "Enter" || event.key === " " || event.key === "ContextMenu") {
        event.stopPropagation();
        choose(event, null);
      }
    });
  }

  /** Take the host's size. The diagram notices it by itself, but only in the next frame. @param {import("./svg.js").Extent} size */
  resize({ width, height }) {
    this.#size = { width: Math.floor(width), height: Math.floor(height) };
    this.#refresh();
  }

  /** Load all parts that are otherwise loaded on demand, so that the first drawing is complete. */
  async loadParts() {
    await Promise.all([this.#loadPointer(), this.#loadRegions(), this.#loadFlows()]);
    await this.#loadSkins();
  }

  close() {
    this.#sizes.disconnect();
    stillness.removeEventListener("change", this.#onStillness);
  }

  /** @param {string} node */
  #focusNode(node) {
    const element = this.nodes.element(node);
    if (element instanceof SVGElement) element.focus({ preventScroll: true });
  }

  /** The layout that was drawn last. */
  get layout() {
    return this.#layout;
  }

  /** Show the network as it would be, and hand clicks to whoever is choosing; null ends that. @param {Preview | null} preview */
  preview(preview) {
    this.#preview = preview;
    this.host.classList.toggle("previewing", preview !== null);
    this.#refresh();
  }

  get #hasRoom() {
    return this.#size.width > 0 && this.#size.height > 0;
  }

  /** The cue that the picture has a caption for. */
  get told() {
    return this.#hasRoom && !this.#overview ? (this.#caption?.told ?? null) : null;
  }

  /**
   * Return where something is in the window, like `getBoundingClientRect()`; null if it isn't in the picture.
   * Ask again whenever the host dispatches `drawn`: it may have moved, or appeared. An entry of a long log is
   * sure to be shown only while it's emphasised.
   * @param {Spot} spot
   */
  anchor(spot) {
    if (this.#overview !== null) return this.#overview.anchor();
    void this.#loadPointer();
    const box = this.#pointer?.boxOf(spot) ?? null;
    if (box === null || this.#layout === null) return null;
    const { left, top } = this.below.getBoundingClientRect();
    const { scale } = this.#layout;
    return new DOMRect(left + box.x * scale, top + box.y * scale, box.width * scale, box.height * scale);
  }

  /** Draw a ring around what a text speaks of, and keep it in view; null removes the ring. @param {Spot | null} spot */
  emphasise(spot) {
    this.#emphasised = spot;
    void this.#loadPointer();
    this.#refresh();
  }

  async #loadPointer() {
    if (this.#pointer !== null) return;
    const { Pointer } = await import("./spots.js");
    this.#pointer ??= new Pointer(this.glow);
    this.#refresh();
  }

  /** @param {import("./shards/overview.js").Overview | null} overview */
  showOverview(overview) {
    if (overview === this.#overview) return;
    this.#overview = overview;
    this.#refresh();
  }

  /** Draw all shards, once their picture has loaded. @param {ClusterState} state */
  drawOverview(state) {
    this.drawShardsGauge?.(state);
    if (!this.#hasRoom || (state === this.#state && !this.#isStale)) return;
    [this.#state, this.#isStale] = [state, false];
    this.#overview?.draw(this.#preview?.of(state) ?? state, this.#size, this.#emphasised);
    this.host.dispatchEvent(new Event("drawn"));
  }

  /** Draw everything again. */
  #refresh() {
    this.#isStale = true;
    this.listener.redraw();
  }

  /** Draw the logs as columns below the nodes, as rows that can be compared, or not at all. @param {LogStyle} style @param {number} [columns] entries to show in a row */
  async showLogs(style, columns) {
    if (style === this.#logStyle && columns === this.#columns) return;
    this.#logStyle = style;
    this.#columns = columns;
    const Drawer = style === "rows" ? (await import("./rows.js")).Rows : Logs;
    if (style !== this.#logStyle) return; // Changed again in the meantime.
    this.logLayer.replaceChildren();
    this.logs = style === "none" ? NO_LOGS : new Drawer(this.logLayer);
    this.#refresh();
  }

  /**
   * @param {ClusterState} state @param {string | null} selected @param {number} timeUs
   * @param {MomentState | null} [cue] the part of a key moment to tell about
   */
  draw(state, selected, timeUs, cue = null) {
    if (this.#extras === null && needsSkins(state)) return void this.#loadSkins();
    if (this.#regions === null && state.regions) return void this.#loadRegions();
    // Large print has no room for the numbers that stand for motion. It shows stills instead.
    const isNumbered = stillness.matches && cue === null && print.leastSize === 0;
    const isStill = isNumbered || state.settings.delivery === "by-hand";
    this.#isStale ||= isStill !== this.#isStill;
    this.#isStill = isStill;
    const isOther = state !== this.#state || this.#isStale;
    // While states keep coming, they take turns with the logs. Otherwise one late frame would make the next longer.
    const canWait = this.#areLogsDue && this.isPlaying && !this.#isStale;
    if (this.#hasRoom && (isOther || selected !== this.#selected) && !canWait)
      this.#drawState(state, selected);
    else if (this.#areLogsDue && this.#state && this.#layout) this.#drawLogs(this.#state, this.#layout);
    if (isOther || cue !== this.cue) this.#tell(state, cue);
    this.messages.move(timeUs, this.isPlaying);
    if (!this.#isStill) this.#flows?.move(timeUs);
    this.#turnRings(timeUs);
    if (this.#layout) this.drawGauge?.(state, this.#layout, timeUs);
  }

  async #loadRegions() {
    const module = await import("./regions.js");
    this.#regions ??= { ...module, figures: new module.Regions(this.regionLayer) };
    this.#refresh();
  }

  async #loadSkins() {
    const { Actors, Positions } = await import("../systems/skin/skin.js");
    this.#extras ??= {
      actors: new Actors(this.linkLayer, shape("g", {}, this.below)),
      positions: new Positions(shape("g", {}, this.below)),
    };
    this.#refresh();
  }

  /** @param {ClusterState} state @param {string | null} selected */
  #drawState(state, selected) {
    const network = this.#preview?.of(state) ?? state;
    const before = this.#layout;
    const layout = this.#layoutFor(network);
    this.#state = state;
    this.#selected = selected;
    this.#isStale = false;
    this.#drawRegions(state);
    this.sides.draw(network, layout);
    this.clients.draw(network, layout);
    this.byRoads.draw(network, layout);
    this.lanes.draw(network, layout);
    this.nodes.draw(state, layout, selected);
    this.host.classList.toggle("skinned", skinOf(state) !== undefined);
    this.#extras?.actors.draw(network, layout);
    this.rings.update(
      Object.keys(state.nodes).filter((node) => hasRing(state, node)),
      (node) => node,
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
    this.#drawFlows(state, layout);
    this.messages.draw(state, layout, this.#isStill, this.lanes.hubsShown(layout));
    const isCrowded = layout === before && Object.keys(state.messages).length >= CROWDED_FROM;
    if (!isCrowded || this.#areLogsDue) return this.#drawLogs(state, layout);
    this.#areLogsDue = true;
    this.listener.redraw();
  }

  /** Finish the picture with the logs and what points at them. @param {ClusterState} state @param {Layout} layout */
  #drawLogs(state, layout) {
    this.#areLogsDue = false;
    this.logs.draw(state, layout, this.#emphasised);
    this.#extras?.positions.draw(state, layout, this.logs);
    this.#pointer?.draw(state, layout, this, this.#emphasised);
    this.host.dispatchEvent(new Event("drawn"));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  #drawFlows(state, layout) {
    this.#work?.draw(state, layout);
    if (this.#flows !== null) return this.#flows.draw(state, layout);
    if (state.traffic || layout.tray > 0) void this.#loadFlows();
  }

  async #loadFlows() {
    const [{ Flows }, { Work }] = await Promise.all([import("./flows.js"), import("./work.js")]);
    this.#flows ??= new Flows(this.flowLayer);
    this.#work ??= new Work(shape("g", {}, this.below), this.nodes);
    this.#refresh();
  }

  /** @param {ClusterState} state @param {MomentState | null} cue */
  #tell(state, cue) {
    this.cue = cue;
    if (this.#layout !== null) this.#caption?.draw(state, this.#layout, cue);
    if (cue === null || this.#caption !== null) return;
    void import("./caption.js").then(
      ({ Caption }) => {
        this.#caption ??= new Caption(this.above);
        this.#refresh();
      },
      () => {}, // Without the server, the narrator still says what happens.
    );
  }

  /**
   * Return the least height at which a part is drawn without being reduced.
   * @param {ClusterState} state @param {number} width @param {{ logs: LogStyle, part: import("./layout.js").Part }} form
   */
  leastHeight(state, width, form) {
    return leastHeight(width, { ...this.#castOf(state), ...form });
  }

  /** Return the least width at which a part's labels stay apart. @param {ClusterState} state @param {import("./layout.js").Part} part */
  leastWidth(state, part) {
    return leastWidth({ ...this.#castOf(state), part });
  }

  /** @param {ClusterState} state */
  #castOf(state) {
    const row = state.regions && this.#regions?.rowOf(state, clientsShown(state));
    return {
      nodes: Object.keys(row?.centres ?? state.nodes),
      row,
      clients: clientsShown(state),
      others: this.#extras?.actors.castOf(state, this.#size.width),
      positions: skinOf(state)?.positionCount,
      lanes: Math.max(0, ...speakersOf(state).map(({ lane }) => lane)) + 1,
      hasTrays: Object.keys(state.nodes).some((node) => isLimited(state, node)),
      part: this.part ?? this.#partOf(state),
      sides: state.groups,
      logs: /** @type {LogStyle} */ (
        this.logs === NO_LOGS ? "none" : this.logs instanceof Logs ? "columns" : "rows"
      ),
      columns: this.#columns,
    };
  }

  /** @param {ClusterState} state @returns {Layout} */
  #layoutFor(state) {
    const cast = this.#castOf(state);
    const key = JSON.stringify(cast);
    if (this.#layout && !this.#isStale && key === this.#cast) return this.#layout;
    this.#cast = key;
    const layout = layOut(this.#size, cast);
    const frame = cast.row && this.#regions?.standInRegions(layout, cast.row);
    this.#drawRegions = (shown) => this.#regions?.figures.draw(shown, frame);
    for (const svg of [this.below, this.above])
      set(svg, { viewBox: `0 0 ${layout.width} ${layout.height}`, "data-part": cast.part });
    return (this.#layout = layout);
  }

  /** Return what to show. A box that's too small for everything sets `--excerpt` in its style. @param {ClusterState} state @returns {import("./layout.js").Part} */
  #partOf(state) {
    if (this.#isStale) this.#isExcerpt = getComputedStyle(this.host).getPropertyValue("--excerpt") !== "";
    if (!this.#isExcerpt) return "all";
    const hasEntries = Object.keys(state.nodes).some((node) => lastIndex(replicaOf(state, node)) > 0);
    return this.#logStyle === "rows" && hasEntries ? "rows" : "nodes";
  }

  /** @param {number} timeUs */
  #turnRings(timeUs) {
    // Rings span the picture, so they cost more to paint than all else. They're slow enough for every other frame.
    this.#areRingsResting = this.isPlaying && !this.#areRingsResting;
    for (const figure of this.rings.used.values()) {
      if (this.#areRingsResting && figure.left !== "") continue;
      const replica = figure.replica;
      if (replica?.election_at_us == null || replica.election_set_us == null) continue;
      const part =
        (replica.election_at_us - timeUs) / Math.max(1, replica.election_at_us - replica.election_set_us);
      // Half a percent is about two pixels. Finer steps would repaint with no visible change.
      const left = (Math.round(Math.max(0, Math.min(1, part)) * 200) / 2).toFixed(stillness.matches ? 0 : 1);
      if (left === figure.left) continue;
      figure.left = left;
      figure.ring.setAttribute("stroke-dasharray", `${left} 200`);
      set(figure.ring, { class: Number(left) < 25 ? "ring soon" : "ring" });
    }
  }
}

/** @param {Element} element @returns {Target} */
function targetOf(element) {
  const id = element.getAttribute("data-id") ?? "";
  switch (element.getAttribute("data-kind")) {
    case "link":
      return { kind: "link", source: id.split("-")[0], target: id.split("-")[1] };
    case "message":
      return { kind: "message", id: Number(id) };
    case "shard":
      return { kind: "shard", id: Number(id) };
    case "client":
      return { kind: "client", id };
    case "region":
      return { kind: "region", id, action: element.getAttribute("data-action") };
    case "actor":
      return { kind: "actor", id };
    default:
      return { kind: "node", id };
  }
}

/** Add the paused node's stripes. @param {Element} svg */
function addDefinitions(svg) {
  const definitions = shape("defs", {}, svg);
  const stripes = shape(
    "pattern",
    { id: "stripes", width: 8, height: 8, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    definitions,
  );
  shape("rect", { width: 3, height: 8, class: "stripe" }, stripes);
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
