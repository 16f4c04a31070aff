/** The order and the room that regions give to the row of nodes, and where their clients stand. */
import { clientWidth, lineUp } from "./client-row.js";

/** @import { Layout } from "./layout.js" */
/** @typedef {{ from: number, to: number, clients: string[], others: string[] }} Block a region's columns, and who stands above them */
/** @typedef {{ one: number, other: number, line: number, us: number }} RoundTrip between two regions, by their places in the list */
/**
 * @typedef {object} Row
 * @property {Record<string, number>} centres of the nodes from left to right, in columns
 * @property {number} span the width of the row, in columns
 * @property {Block[]} blocks one for each region, and a last one for whatever stands in none
 * @property {RoundTrip[]} roundTrips those that are drawn
 * @property {number} foot the height of the names and the round trips
 * @property {boolean} hasGuests whether a client or another actor stands in a region
 */
/** @typedef {{ row: Row, left: number, column: number, bottom: number, topOf(place: number): number }} Frame where a row is in a picture */

export const NAME_HEIGHT = 26;
export const ROUND_TRIP_PITCH = 17;
/** Shorter round trips are those of one building, and aren't worth a label. */
const ROUND_TRIP_FROM_US = 2000;
/** The columns that a region without nodes takes, and each of its clients. */
const EMPTY_SPAN = 0.8;
const CLIENT_SPAN = 0.9;

/** Return the time to another region and back, or null if none was set or it's too short to matter. @param {ClusterState} state @param {RegionState} one @param {RegionState} other */
export function roundTripUs({ settings }, one, other) {
  const [there, back] = [
    one.latencies.find(({ region }) => region === other.name)?.latency_us,
    other.latencies.find(({ region }) => region === one.name)?.latency_us,
  ];
  if (there === undefined && back === undefined) return null;
  const us = (there ?? Number(settings.latency)) + (back ?? Number(settings.latency));
  return us > ROUND_TRIP_FROM_US ? us : null;
}

/** Return the round trips between neighbours, and on a second line the longer ones that don't overlap. @param {ClusterState} state @param {RegionState[]} regions */
function roundTripsOf(state, regions) {
  const all = regions.flatMap((region, one) =>
    regions.flatMap((each, other) => {
      const us = other > one ? roundTripUs(state, region, each) : null;
      return us === null ? [] : { one, other, us, line: 0 };
    }),
  );
  const drawn = all.filter(({ one, other }) => other - one === 1);
  const line = Math.min(1, drawn.length);
  for (const trip of all.sort((a, b) => b.other - b.one - (a.other - a.one))) {
    const isTaken = drawn.some(
      (each) => each.line === line && each.one < trip.other && each.other > trip.one,
    );
    if (trip.other - trip.one > 1 && !isTaken) drawn.push({ ...trip, line });
  }
  return drawn;
}

/** Return the row of a cluster that has regions. @param {ClusterState} state @param {string[]} clients those to make room for @returns {Row} */
export function rowOf(state, clients) {
  const regions = state.regions ?? [];
  const placeOf = (/** @type {string} */ address) => {
    const place = regions.findIndex(({ members }) => members.includes(address));
    return place < 0 ? regions.length : place;
  };
  const hasGuests = [...clients, ...state.others].some((address) => placeOf(address) < regions.length);
  /** @type {Row["centres"]} */
  const centres = {};
  let span = 0;
  const blocks = [...regions, null].map((region, place) => {
    const [nodes, own, others] = [Object.keys(state.nodes), hasGuests ? clients : [], state.others].map(
      (addresses) => addresses.filter((address) => placeOf(address) === place),
    );
    const from = span;
    span += Math.max(nodes.length, own.length * CLIENT_SPAN, region ? EMPTY_SPAN : 0);
    nodes.forEach((node, position) => (centres[node] = (from + span - nodes.length + 1) / 2 + position));
    return { from, to: span, clients: own, others };
  });
  const roundTrips = roundTripsOf(state, regions);
  const lines = Math.max(0, ...roundTrips.map(({ line }) => line + 1));
  return { centres, span, blocks, roundTrips, foot: NAME_HEIGHT + lines * ROUND_TRIP_PITCH, hasGuests };
}

/** Move clients and other actors into their regions, and return where the boxes go. @param {Layout} layout @param {Row} row @returns {Frame} */
export function standInRegions(layout, row) {
  const { span, blocks, hasGuests } = row;
  const { column, clients, others } = layout;
  const left = (layout.width + layout.inset - span * column) / 2;
  const { y, height } = Object.values(clients)[0];
  const aboveNodes = layout.tops.circles - 19;
  const tops = blocks.map((block, place) => {
    if (!hasGuests) return aboveNodes;
    const margin = Math.min(11, 3 + column / 25);
    const [start, end] = [left + block.from * column + margin, left + block.to * column - margin];
    Object.assign(
      clients,
      lineUp(block.clients, start, end, y - height / 2 + 3, height, start, clientWidth(layout)),
    );
    const actor = place < blocks.length - 1 ? others[block.others[0]] : undefined;
    // An actor's box keeps its width, because it lists the nodes. Only a group shares a region.
    if (actor && block.others.length > 1)
      Object.assign(others, lineUp(block.others, start, end, actor.y - height / 2, height, start));
    else if (actor)
      actor.x = Math.max(actor.width / 2, Math.min((start + end) / 2, layout.width - actor.width / 2));
    const top = (actor?.y ?? y) - height / 2 - 4;
    return top < 0 ? aboveNodes : top; // An excerpt leaves the clients out.
  });
  return { row, left, column, bottom: layout.tops.regionNames + 2, topOf: (place) => tops[place] };
}
