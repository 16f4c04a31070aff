/** The overview's grid for large print, when the usual one doesn't fit. It leaves out words, and then rows, but never shrinks. */
import { NAME_HEIGHT, rowOf } from "../layout/region-row.js";
import { clamp } from "../svg.js";
import { holdersOf, isStopped } from "./words.js";

const HEADLINE_HEIGHT = 28;
/** The line below the machines, and the one below the rows. */
const LINE_HEIGHT = 17;
const RADIUS = { least: 8, usual: 13, most: 24 };
/** A single row has room for a request above it. */
const ROW = { least: 14, most: 34, single: 72 };
/** From these widths, a row has its figure beside its number, and then its whole name and a bar. */
const FIGURES_FROM = 400;
const NAMES_FROM = 640;

/** Return the height that shows every row. @param {ClusterState} state */
export const denseHeight = ({ shards, regions }) =>
  HEADLINE_HEIGHT +
  2 * RADIUS.usual +
  LINE_HEIGHT +
  6 +
  ROW.least * shards.length +
  (regions ? NAME_HEIGHT : 0);

/**
 * @param {ClusterState} state @param {import("../svg.js").Extent} size @param {Spot | null} spot its shard always has a row
 * @returns {import("./overview.js").Grid}
 */
export function denseGridOf(state, { width, height }, spot) {
  const [nodes, count] = [Object.keys(state.nodes), state.shards.length];
  const places = state.regions && { ...rowOf(state, []), roundTrips: [], foot: NAME_HEIGHT };
  const { span = nodes.length, foot = 0 } = places ?? {};
  const hasFigures = width >= FIGURES_FROM && count > 1;
  const isNarrow = width < NAMES_FROM || count === 1;
  const margin = count === 1 ? 4 : !hasFigures ? 26 : isNarrow ? 100 : 240;
  const column = Math.min(120, (width - margin - 4) / span);
  const left = count === 1 ? (width - span * column) / 2 : margin;
  const spare = height - denseHeight(state);
  const hasHeadline = hasFigures && spare >= 0;
  const largest = clamp(RADIUS.usual, RADIUS.usual + spare / 8, RADIUS.most);
  const radius = clamp(RADIUS.least, 0.44 * column, largest);
  const head = (hasHeadline ? HEADLINE_HEIGHT : 6) + 2 * radius + LINE_HEIGHT + 2;
  const room = height - head - foot - 4;
  const fitting = room >= ROW.least * count ? count : Math.floor((room - LINE_HEIGHT) / ROW.least);
  const shards = mostTelling(state, Math.max(1, fitting), spot);
  const rest = shards.length < count ? LINE_HEIGHT : 0;
  const row = clamp(ROW.least, (room - rest) / shards.length, count === 1 ? ROW.single : ROW.most);
  const top = head + Math.max(0, room - rest - shards.length * row) / 2;
  const centre = top - LINE_HEIGHT - 2 - radius;
  const bottom = top + shards.length * row;
  return {
    width,
    height: bottom + 4,
    fullHeight: height,
    isDense: true,
    isNarrow,
    hasHeadline,
    hasFigures,
    hasTwoLines: false,
    shards,
    column,
    radius,
    centre,
    top,
    row,
    clients: {},
    dot: Math.min(12, 0.35 * row, 0.3 * column),
    x: Object.fromEntries(
      nodes.map((node, place) => [node, left + (places?.centres[node] ?? place + 0.5) * column]),
    ),
    frame: places && { row: places, left, column, bottom, topOf: () => centre - radius - 4 },
  };
}

/** Return this many shards in their order, preferring those in trouble. @param {ClusterState} state @param {number} count @param {Spot | null} spot */
function mostTelling(state, count, spot) {
  const weightOf = (/** @type {number} */ shard) =>
    8 * Number(spot !== null && "shard" in spot && spot.shard === shard) +
    4 * Number(isStopped(state, shard)) +
    2 * Number(state.shards[shard].is_hot) +
    Number(holdersOf(state, shard).some((node) => state.nodes[node].state !== "up"));
  return [...state.shards.keys()]
    .sort((a, b) => weightOf(b) - weightOf(a))
    .slice(0, count)
    .sort((a, b) => a - b);
}
