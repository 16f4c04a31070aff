/**
 * Decides how all shards share one picture. Shards on separate nodes stand side by side as groups. Otherwise each has
 * a row across the nodes. With little room, its entries give way to a count, and then the whole picture to the overview.
 */
import { ofShard } from "../../core/state.js";
import { speakersOf } from "../cluster/speakers.js";
import { hasShardRows } from "../layout/bands.js";
import { padded } from "../layout/box.js";
import { askedBy, hasReads } from "../reads/reading.js";
import { SCALE_MIN } from "../svg.js";
import { showsWork } from "../traffic/rates.js";
import { sourcesOf } from "../traffic/sources.js";
import { holdersOf } from "./words.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Cast } from "../layout/layout.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Look } from "../look.js" */

/** Between two groups, in columns. */
const GROUP_GAP = 0.22;
/** The least width of a node's column. */
const COLUMN_MIN = { stack: 62, work: 36, row: 62 };
const SHARDS_MAX = 6;

/** Return a state whose nodes are machines without roles, for the figures that all shards share. @param {ClusterState} state @returns {ClusterState} */
export function machinesOf(state) {
  const any = /** @type {Replica} */ (
    Object.values(state.nodes)
      .flatMap(({ replicas }) => replicas)
      .find(Boolean)
  );
  /** @type {Replica} */
  const blank = { ...any, role: "follower", lane: null, log: [], voter: true, handing_over_to: null };
  const nodes = Object.entries(state.nodes).map(([name, node]) => [name, { ...node, replicas: [blank] }]);
  // The rows say who's in sync.
  const actors = Object.entries(state.actors).map(([name, actor]) => [
    name,
    actor.status.by_shard && actor.state !== "dead"
      ? { ...actor, status: { says: "chooses the leaders" } }
      : actor,
  ]);
  return {
    ...state,
    nodes: Object.fromEntries(nodes),
    actors: Object.fromEntries(actors),
    leaders: [null],
  };
}

/** @param {ClusterState} state @param {Look} look @returns {Cast} */
export function castOfShards(state, look) {
  const groups = state.shards.map((_, shard) => holdersOf(state, shard));
  const all = Object.keys(state.nodes);
  const isGrouped =
    groups.flat().length === all.length &&
    new Set(groups.flat()).size === all.length &&
    groups.every(({ length }) => length > 0);
  const nodes = isGrouped ? groups.flat() : all;
  const gapBefore = (/** @type {string} */ node) =>
    isGrouped ? GROUP_GAP * (0.5 + groups.findIndex((group) => group.includes(node))) : 0;
  const centres = Object.fromEntries(nodes.map((node, place) => [node, place + 0.5 + gapBefore(node)]));
  const speakers = isGrouped ? groups.flatMap((_, shard) => speakersOf(ofShard(state, shard))) : [];
  return {
    nodes,
    ...sourcesOf(state, look),
    hasReads: hasReads(state, look),
    others: state.others,
    lanes: Math.max(0, ...speakers.map(({ lane }) => lane)) + 1,
    logs: showsWork(state, look.logs) ? "work" : "columns",
    shards: {
      count: groups.length,
      isGrouped,
      centres,
      span: nodes.length + (isGrouped ? GROUP_GAP * groups.length : 0),
    },
  };
}

/** Return whether a run's shards can have this picture at all, given enough room. @param {ClusterState} state */
export const canShowData = ({ shards, regions }) =>
  shards.length > 1 && shards.length <= SHARDS_MAX && !regions;

/** Return whether a layout of shards is legible. @param {Layout} layout */
export function isLegible({ scale, column, logs, shards, look }) {
  const kind = logs === "work" ? "work" : shards?.isGrouped ? "stack" : "row";
  return scale >= (look.isLargePrint ? 1 : SCALE_MIN) && column >= COLUMN_MIN[kind];
}

/** Return the box of a shard's part of the map: above its group, or before its row. @param {ClusterState} state @param {Layout} layout @param {number} shard @returns {Box} */
export function segmentOf(state, layout, shard) {
  const { nodes, column, tops, heights, inset, shardPitch } = layout;
  if (hasShardRows(layout)) {
    const x = Object.values(nodes)[0].x - column / 2 - inset;
    return { x, y: tops.shardRows + shard * shardPitch, width: inset - 6, height: shardPitch };
  }
  const own = holdersOf(state, shard);
  const x = nodes[own[0]].x - (column * (1 + GROUP_GAP)) / 2;
  return { x, y: tops.map + 9, width: column * (own.length + GROUP_GAP), height: heights.map - 9 };
}

/** Return the box of all that belongs to a shard. @param {ClusterState} state @param {Layout} layout @param {number} shard @returns {Box} */
export function areaOf(state, layout, shard) {
  const segment = segmentOf(state, layout, shard);
  if (!hasShardRows(layout))
    return padded({ ...segment, height: layout.tops.regionNames + 3 - segment.y }, -2, 0);
  return { ...segment, width: layout.inset + Object.keys(layout.nodes).length * layout.column };
}

/** Return the request that the picture follows. After a change of the rule, an older key's way would no longer hold. @param {ClusterState} state */
export function newestRequest(state) {
  const asked = askedBy(state).at(-1);
  const isCurrent =
    asked?.routing?.shards === state.shards.length && asked.routing.sharding === state.settings.sharding;
  return isCurrent || asked?.outcome === "pending" ? asked : undefined;
}
