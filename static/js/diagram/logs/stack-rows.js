/** The rows that the stacks show of a state, and where their cells, OKs and confirmations stand. */
import { lastIndex, replicaOf } from "../../core/state.js";
import { skinOf } from "../../core/vocabulary.js";
import { tallyOf } from "../cluster/speakers.js";
import { clamp } from "../svg.js";
import { alignLogs, hasLoss, isLossPast } from "./aligned.js";
import { askedBy, readingOf } from "../reads/reading.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Aligned } from "./aligned.js" */
/** @import { Layout } from "../layout/layout.js" */
/**
 * @typedef {object} Shown what the stacks show of a state
 * @property {ClusterState} state
 * @property {Layout} layout
 * @property {Aligned[]} rows
 * @property {Operation | undefined} subject
 * @property {number | undefined} index the subject's, or the one that it's about to get
 * @property {MessageState | undefined} request the subject on its way to a leader, if the rows have moved up for it
 * @property {{ leader: string, marks: [string, boolean][] } | null} confirmations each follower that counts towards the subject's OK, and whether it has confirmed
 */

export const WRITES = ["write", "cas", "delete"];
export const ANSWER_WIDTH = { wide: 34, narrow: 24 };
/** Up to this width between two stacks, an OK is narrow, and stands close to its own. */
const NARROW_GAP_MAX = 70;
/** From one confirmation to the next: with a tick, and with only a letter. */
export const CONFIRMATION_PITCH = { wide: 36, narrow: 17 };

/** Return the newest write that somebody asked for. It keeps its colour while a text points at another. @param {ClusterState} state */
export const subjectOf = ({ operations }) =>
  Object.values(operations).findLast(({ kind, background }) => kind !== "read" && !background);

/** Return whether a message is a write that a leader will put into its log. @param {ClusterState} state @param {MessageState} message */
export const isForLog = (state, { kind, target }) =>
  WRITES.includes(kind) && target in state.nodes && replicaOf(state, target).role === "leader";

/** @param {ClusterState} state @param {Operation | undefined} subject @param {Layout["look"]} look @returns {Shown["confirmations"]} */
function confirmationsOf(state, subject, { isGradual, topics }) {
  const replication = subject?.replication ?? state.settings.replication;
  if (!subject || replication === "async" || replication === "nobody") return null;
  // Until a lesson has explained them, they only show what the OK is waiting for.
  if (isGradual && !topics.includes("majority") && subject.outcome !== "pending") return null;
  for (const leader in state.nodes) {
    const tally = state.nodes[leader].state === "dead" ? null : tallyOf(state, leader);
    if (tally?.operation !== subject.id) continue;
    const counting = replicaOf(state, leader).semi_sync?.nodes;
    const counts = (/** @type {string} */ node) =>
      counting?.includes(node) ?? skinOf(state)?.isAwaited(state, node) ?? true;
    const followers = Object.keys(tally.marks).filter((node) => node !== leader && counts(node));
    return { leader, marks: followers.map((node) => [node, tally.marks[node] === "counted"]) };
  }
  return null;
}

/** Choose the rows: the newest entries, with room for a write on its way. @param {ClusterState} state @param {Layout} layout @param {Spot | null} spot @returns {Shown} */
export function shownIn(state, layout, spot) {
  const { columns: count } = layout;
  // Two rows have no room for an entry without a write.
  const look = count > 2 ? layout.look : { ...layout.look, hides: [...layout.look.hides, "bookkeeping"] };
  // In a lesson, orange is the newest write, so one that traffic has overtaken loses it.
  const isOvertaken =
    look.isGradual && Object.values(state.operations).findLast(({ kind }) => kind !== "read")?.background;
  const subject = isOvertaken ? undefined : subjectOf(state);
  const coming = Object.values(state.messages).find(
    (each) => each.operation === subject?.id && isForLog(state, each) && subject.index === null,
  );
  const isArriving = coming?.dropped_us === null && state.nodes[coming.target].state === "up";
  const index = isArriving ? lastIndex(replicaOf(state, coming.target)) + 1 : (subject?.index ?? undefined);
  // Without a spot, the first lost write stays in view. Under traffic, an old subject would only take a row away.
  const hasNews = Object.values(state.operations).some(({ lost }) => lost) && !isLossPast(state, look);
  const hasTraffic = Object.values(state.clients).some(({ load }) => load.write !== null);
  // So does the entry that answered the newest read.
  const newest = askedBy(state).at(-1);
  const source = (newest && readingOf(state, newest.client)?.answer?.version) || Infinity;
  const kept =
    (spot && "index" in spot) || hasNews || hasTraffic || count === 1
      ? spot
      : { node: "", index: Math.min(index ?? Infinity, source) };
  const rows = alignLogs(state, count, kept, look, isArriving ? index : 0);
  const isFull = isArriving && index === rows[count - 1].index;
  const hasMoved = isFull && alignLogs(state, count, kept, look)[count - 1].index !== index;
  const confirmations = confirmationsOf(state, subject, look);
  return { state, layout, rows, subject, index, request: hasMoved ? coming : undefined, confirmations };
}

/** Return how many indexes are left out below the first row, and how many writes were lost there. @param {ClusterState} state @param {Aligned[]} rows */
export function foldOf({ operations }, [first, next]) {
  if (!first.isApart || !next) return { count: 0, lost: 0 };
  const lost = Object.values(operations).filter(
    ({ lost, index }) => lost && Number(index) > first.index && Number(index) < next.index,
  );
  return { count: next.index - first.index - 1, lost: lost.length };
}

/** Return the box of an entry's cell, filled or empty, or of the lost writes; null if it isn't drawn. @param {Shown} shown @param {Spot} spot @returns {Box | null} */
export function boxIn({ layout, rows }, spot) {
  const { width, height, pitch } = layout.chip;
  if ("lost" in spot) {
    const [first, last] = [rows.findIndex(hasLoss), rows.findLastIndex(hasLoss)];
    const y = layout.logY + first * pitch;
    return first < 0 ? null : { ...bandOf(layout), y, height: (last - first) * pitch + height };
  }
  if (!("node" in spot) || !layout.nodes[spot.node]) return null;
  const place = rows.findIndex(({ index }) => index === spot.index);
  const x = layout.nodes[spot.node].x - width / 2;
  return place < 0 ? null : { x, y: layout.logY + place * pitch, width, height };
}

/** Return the place of a follower's confirmation: beside the leader's entry, or else on its lower edge. @param {Shown} shown @param {string} node */
export function confirmationPlace(shown, node) {
  const { confirmations, index = 0, layout, state } = shown;
  const cell = confirmations && boxIn(shown, { node: confirmations.leader, index });
  const place = confirmations?.marks.findIndex(([each]) => each === node) ?? -1;
  if (!cell || place < 0) return null;
  if (layout.look.isCompact)
    return { ...answerPlace(layout, confirmations.leader), y: cell.y + cell.height / 2 };
  const { length } = confirmations.marks;
  // They leave room for this leader's OK, and for one that another leader gave in the same row.
  const writes = shown.rows.find((row) => row.index === index)?.writes ?? [];
  const gaps = [
    confirmations.leader,
    ...writes.map(({ operation }) => state.operations[operation].node ?? ""),
  ]
    .flatMap((each) => (each in layout.nodes ? answerPlace(layout, each) : []))
    .filter(({ x }) => x > cell.x + cell.width)
    .map(({ x, width }) => x - width / 2 - cell.x - cell.width - 3);
  const room = Math.min(roomBeside(layout, confirmations.leader), ...gaps);
  const pitch = CONFIRMATION_PITCH[length * CONFIRMATION_PITCH.wide <= room ? "wide" : "narrow"];
  const width = pitch === CONFIRMATION_PITCH.wide ? pitch - 4 : pitch - 1;
  if (length * pitch <= room)
    return { x: cell.x + cell.width + 3 + (place + 0.5) * pitch, y: cell.y + cell.height / 2, width };
  const half = (length * pitch) / 2;
  return {
    x: clamp(half, cell.x + cell.width / 2, layout.width - half) + (place - (length - 1) / 2) * pitch,
    y: Math.min(cell.y + cell.height + 8, layout.height - 9),
    width,
  };
}

/** Return the width between a node's stack and the next one, or the picture's edge. @param {Layout} layout @param {string} node */
export function roomBeside({ nodes, chip, width }, node) {
  const { x } = nodes[node];
  const others = Object.values(nodes).flatMap((other) => (other.x > x ? other.x - chip.width / 2 - 6 : []));
  return Math.min(width - 2, ...others) - x - chip.width / 2;
}

/** Return the place of a node's OKs: on the left of its stack or, without room, on its edge, which they cover by `overlap`. @param {Layout} layout @param {string} node */
export function answerPlace({ nodes, chip, column, sides }, node) {
  const gap = column - chip.width;
  const isWide = gap > NARROW_GAP_MAX;
  const width = ANSWER_WIDTH[isWide ? "wide" : "narrow"];
  const left = nodes[node].x - chip.width / 2;
  const names = Object.keys(nodes);
  const place = names.indexOf(node);
  const side = sides.find((each) => each.includes(node)) ?? names;
  // Across the border of a split, the OK would seem to be the other side's, and on the right, the next node's.
  const between = side.includes(names[place - 1]) ? gap - 1 : Math.max(gap / 2 - 5, 3);
  const room = place === 0 ? Math.max(gap - 1, width) : between;
  const start = Math.max(1, left - Math.min(room, width + (isWide ? 12 : 3)));
  return { x: start + width / 2, width, overlap: Math.max(0, start + width - left) };
}

/** Return the left edge and the width of a row. @param {Layout} layout */
export function bandOf({ nodes, column, width, shards, inset }) {
  const reach = column / 2 + (shards ? 2 : 8);
  const xs = Object.values(nodes).map(({ x }) => x);
  const x = Math.max(1, Math.min(...xs) - reach - (shards ? 0 : inset));
  return { x, width: Math.min(width - 1, Math.max(...xs) + reach) - x };
}
