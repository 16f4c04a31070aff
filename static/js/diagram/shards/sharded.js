/** All shards in one picture, with their data. It draws into the diagram's two layers, with the diagram's own figures. */
import { ofShard } from "../../core/state.js";
import { skinOf } from "../../core/vocabulary.js";
import { Clients } from "../cluster/clients.js";
import { Nodes } from "../cluster/nodes.js";
import { Sides } from "../cluster/sides.js";
import { hasShardRows } from "../layout/bands.js";
import { padded } from "../layout/box.js";
import { circleOf, columnOf, layOut } from "../layout/layout.js";
import { withTouchingLabels } from "../emphasis/spots.js";
import { Space } from "../layout/space.js";
import { askedBy } from "../reads/reading.js";
import { Actors } from "../skin/actors.js";
import { keepLegible, Keyed, set, shape, show } from "../svg.js";
import { Flows } from "../traffic/flows.js";
import { Work } from "../traffic/work.js";
import { areaOf, canShowData, castOfShards, isLegible, machinesOf, newestRequest } from "./arrangement.js";
import { ShardGroup } from "./group.js";
import { ShardMap } from "./map.js";
import { ShardRow } from "./row.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Look } from "../look.js" */
/** @import { Setup, View } from "../stage.js" */

/** The marks that one shard's own picture has room for, but not this one. */
const HIDDEN = ["term", "commit", "replay", "bookkeeping", "positions"];

/** Return one shard, in which only the whole cluster's newest write and newest request stand out. @param {ClusterState} state @param {number} shard @returns {ClusterState} */
function partOf(state, shard) {
  const [own, asked] = [ofShard(state, shard), newestRequest(state)];
  const older = askedBy(own).filter(({ id }) => id !== asked?.id);
  return {
    ...own,
    operations: {
      ...own.operations,
      ...Object.fromEntries(older.map((each) => [each.id, { ...each, background: true }])),
    },
  };
}

export class ShardedDiagram {
  /** Null unless it's shown. @type {Layout | null} */
  layout = null;
  /** @type {Space | null} */
  space = null;
  /** @type {(View & { setup: Setup }) | null} */
  #drawn = null;
  #cast = "";
  /** The arrangement that the figures were made for. */
  #kind = "";
  /** @type {ReturnType<typeof makeFigures> | null} */
  #figures = null;
  #isResting = false;

  /** @param {HTMLElement} host @param {SVGElement[]} layers the lower one, and the one that moves */
  constructor(host, layers) {
    this.host = host;
    this.layers = layers;
    this.roots = layers.map((svg) => shape("g", { class: "sharded" }, svg));
  }

  /** Take the picture down. */
  clear() {
    if (this.#figures !== null) for (const root of this.roots) root.replaceChildren();
    this.layout = this.#figures = this.#drawn = null;
    this.host.removeAttribute("data-sharded");
  }

  /** Return whether a new picture is finished. Without room for one, `layout` is null. @param {View} view @param {Setup} setup @param {boolean} isCalm */
  draw(view, setup, isCalm) {
    const { state, timeUs, isPlaying = false, isMoving = isPlaying } = view;
    const before = this.#drawn;
    const isStale = setup !== before?.setup;
    const isNew =
      isStale ||
      state !== before.state ||
      view.selected !== before.selected ||
      Boolean(view.hold) !== Boolean(before.hold);
    // Under traffic, every frame has a new state. So the frame after one only moves the dots.
    const isDue = isNew && !(this.#isResting && isPlaying && !isStale);
    if (isDue) {
      const layout = this.#layoutFor(state, setup, isStale);
      if (layout === null) this.clear();
      else
        this.#drawState(
          view,
          layout,
          (isCalm && !layout.look.isLargePrint) || state.settings.delivery === "by-hand",
        );
      this.#drawn = { ...view, setup };
    }
    this.#isResting = isDue && this.layout?.logs === "work";
    if (this.#figures === null) return false;
    const { parts, flows, map } = this.#figures;
    for (const each of isCalm ? [] : [flows, map]) each.move(timeUs);
    /** The shards share the wires to their clients. @type {import("../layout/box.js").Box[]} */
    const taken = [];
    for (const part of parts) {
      part.move(view, isCalm);
      part.messages.move(timeUs, isPlaying, isMoving, taken);
    }
    return isDue;
  }

  /** Return where the emphasised spot is in the window, or null. */
  anchor() {
    const ring = this.#figures?.ring;
    return ring && !ring.hasAttribute("display") ? ring.getBoundingClientRect() : null;
  }

  /** @param {ClusterState} state @param {Setup} setup @param {boolean} isStale */
  #layoutFor(state, { look: given, size }, isStale) {
    if (!canShowData(state) || size.width * size.height === 0) return null;
    /** @type {Look} */
    const look = {
      ...given,
      logs: given.logs === "columns" ? "columns" : "auto",
      hides: [...given.hides, ...HIDDEN],
    };
    const cast = castOfShards(state, look);
    const key = JSON.stringify(cast);
    if (!isStale && key === this.#cast) return this.layout;
    this.#cast = key;
    const layout = layOut(size, { ...cast, look });
    return isLegible(layout) ? layout : null;
  }

  /** @param {View} view @param {Layout} layout @param {boolean} isStill */
  #drawState(view, layout, isStill) {
    const { state, selected = null } = view;
    const { host } = this;
    const kind = `${hasShardRows(layout)} ${layout.logs} ${state.shards.length}`;
    if (kind !== this.#kind) this.clear();
    [this.#kind, this.layout] = [kind, layout];
    const figures = (this.#figures ??= makeFigures(this.roots, layout, state.shards.length));
    const space = (this.space = new Space(layout));
    keepLegible(host, layout.scale);
    set(host, { "data-arrangement": hasShardRows(layout) ? "rows" : "groups" });
    host.toggleAttribute("data-sharded", true);
    host.classList.toggle("skinned", skinOf(state) !== undefined);
    host.classList.remove("without-clients");
    for (const svg of this.layers)
      set(svg, { viewBox: `0 0 ${layout.width} ${layout.height}`, "data-part": "all" });

    const machines = machinesOf(state);
    figures.map.draw(state, layout, space);
    this.roots[0].classList.toggle("moving-keys", figures.map.coversRows);
    for (const each of figures.common) each.draw(machines, layout, space);
    if (hasShardRows(layout)) drawMachines(figures, machines, layout, selected, space);
    const finishers = figures.parts.map((part, shard) => {
      const own = partOf(state, shard);
      const nodes = Object.fromEntries(Object.entries(layout.nodes).filter(([node]) => node in own.nodes));
      return part.draw(
        own,
        {
          ...layout,
          nodes: hasShardRows(layout) ? layout.nodes : nodes,
          look: { ...layout.look, spot: null },
        },
        space,
        view,
      );
    });
    space.placeLabels();
    for (const drawMessages of finishers) drawMessages(isStill);
    const box = layout.look.spot && boxOfSpot(state, layout, layout.look.spot, space);
    show(figures.ring, box !== null);
    if (box) set(figures.ring, box);
  }
}

/** @param {ClusterState} state @param {Layout} layout @param {Spot} spot @param {Space} space */
function boxOfSpot(state, layout, spot, space) {
  if ("shard" in spot) return spot.shard < state.shards.length ? areaOf(state, layout, spot.shard) : null;
  if (!("node" in spot) || !(spot.node in layout.nodes)) return null;
  const box = (layout.logs === "work" ? columnOf : circleOf)(layout, spot.node);
  return padded(withTouchingLabels(box, space.placed), 4);
}

/** @param {SVGElement[]} roots @param {Layout} layout @param {number} count of the shards */
function makeFigures([below, above], layout, count) {
  const layer = (/** @type {Element} */ parent, name = "") => shape("g", name ? { class: name } : {}, parent);
  const [areas, sides, links, logs, nodes, shards, clients] = [
    "",
    "network-sides",
    "links",
    "logs",
    "nodes",
    "",
    "clients",
  ].map((name) => layer(below, name));
  const [flows, map, messages] = ["flows", "", ""].map((name) => layer(above, name));
  const hasWork = layout.logs === "work";
  return {
    map: new ShardMap(map, areas),
    common: [new Sides(sides), new Clients(clients), new Actors(links, clients)],
    parts: Array.from({ length: count }, (_, shard) =>
      hasShardRows(layout)
        ? new ShardRow(shards, messages, shard)
        : new ShardGroup(shards, flows, messages, hasWork),
    ),
    nodes: new Nodes(nodes),
    work: new Work(logs),
    flows: new Flows(flows),
    backs: new Keyed(() => ({ root: shape("rect", { class: "machine-back", rx: 12 }, logs) })),
    ring: shape("rect", { class: "emphasis", rx: 10 }, map),
  };
}

/** Draw the nodes that hold several shards. @param {ReturnType<typeof makeFigures>} figures @param {ClusterState} machines @param {Layout} layout @param {string | null} selected @param {Space} space */
function drawMachines({ nodes, work, flows, backs }, machines, layout, selected, space) {
  const { look, column, tops, y } = layout;
  nodes.draw(
    machines,
    { ...layout, look: { ...look, shows: ["machines"], isGradual: true, isCloseUp: false } },
    selected,
    space,
  );
  if (layout.logs === "work") {
    work.draw(machines, layout, null, space);
    return flows.draw(machines, layout, space);
  }
  const width = column - (column < 120 ? 4 : 10);
  backs.update(Object.keys(layout.nodes), String, ({ root }, node) =>
    set(root, { x: layout.nodes[node].x - width / 2, y, width, height: tops.sideNames + 4 - y }),
  );
}
