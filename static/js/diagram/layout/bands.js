/**
 * Shares out a picture's height. From top to bottom, it's a list of bands, and each figure draws only in its own.
 * The largest form whose bands fit is chosen, and then grows into the height that's left.
 */
import { hiddenBy } from "../look.js";
import { clamp } from "../svg.js";
import { ROW_PITCH, rowCount, rowPitchFor, rowsOf } from "./row-sizes.js";

/** @import { Cast } from "./layout.js" */
/** @typedef {{ column: number, radiusMax: number, isNarrow: boolean, hasOthersRow: boolean }} Frame what the width decides */
/** @typedef {ReturnType<typeof fitted>} Form */

/** Role and term fit inside circles from this radius, and below them in columns from this width. */
export const LABELS_INSIDE_FROM = 39;
export const LABELS_BELOW_FROM = 64;
/** A line of a card that has timestamps: one for its value's, and one below it for the value before. */
export const STAMP_HEIGHT = 17;
/** Above and below the picture. */
const EDGE = 5;
/** The most entries in a stack, unless a step asks for more. */
const COUNT_MAX = 5;
/** The line above a column, for its earlier entries or its queue. */
const HEAD_HEIGHT = 15;
/** Below a column of work, so that the marks of waiting and lost writes fit there. */
const SPILLS_HEIGHT = 7;
/** Below a circle: for its value, for a role that doesn't fit inside, and for the status below that. */
const LABELS_HEIGHT = { value: 9, role: 24, status: 36 };
/** Between a role and the card or the quorum's frame below it. */
const CARD_GAP = 4;
/** The map of the shards, above their groups. */
const MAP_HEIGHT = 36;
/** A node that holds several shards has no role of its own to show. */
const MACHINE_RADIUS = 25;
const SHARD_PITCH = { belowWork: 19, least: 28, most: 68 };
const SIDE_NAME_HEIGHT = 14;
const INSIDE_HEIGHT_MIN = 52;
/** Without clients, their links need no room above the lanes. */
const CLIENT_LINKS_HEIGHT = 14;

/** The forms to choose from, largest first. `count` is the entries in a stack. All have room for two lanes. */
const FORMS = [
  { radius: 52, count: 4, pitch: 36, wires: 92, client: 42, meter: 36, box: 22 },
  { radius: 46, count: 4, pitch: 32, wires: 80, client: 42, meter: 36, box: 22 },
  { radius: 41, count: 4, pitch: 28, wires: 70, client: 38, meter: 30, box: 18 },
  { radius: 41, count: 3, pitch: 29, wires: 70, client: 38, meter: 30, box: 18 },
  { radius: 39, count: 3, pitch: 25, wires: 62, client: 36, meter: 26, box: 18 },
  { radius: 28, count: 3, pitch: 25, wires: 62, client: 36, meter: 26, box: 18 },
  { radius: 22, count: 3, pitch: 24, wires: 58, client: 36, meter: 26, box: 18 },
  { radius: 22, count: 3, pitch: 22, wires: 50, client: 34, meter: 22, box: 16 },
  { radius: 22, count: 2, pitch: 24, wires: 50, client: 34, meter: 22, box: 16 },
];
/** For a low box and a step about many entries. Its circles have no labels. */
const DENSE = { radius: 17, count: 3, pitch: 19, wires: 48, client: 34, meter: 22, box: 16 };
/** For `isCompact`, largest first. The last ones are a strip: the nodes and one row. */
const COMPACT = [
  { radius: 30, count: 2, pitch: 32, wires: 52, client: 36 },
  { radius: 25, count: 2, pitch: 28, wires: 46, client: 34 },
  { radius: 20, count: 2, pitch: 24, wires: 42, client: 32 },
  { radius: 17, count: 2, pitch: 22, wires: 36, client: 30 },
  { radius: 18, count: 1, pitch: 26, wires: 38, client: 30 },
  { radius: 16, count: 1, pitch: 24, wires: 36, client: 30 },
  { radius: 14, count: 1, pitch: 22, wires: 34, client: 30 },
].map((form) => ({ ...form, meter: 22, box: 16 }));

/** With fixed nodes, all forms share these, and the top of their circles. Given logs may have lower rows. */
const FIXED = { form: { radius: 41, wires: 70, client: 36 }, top: 126, givenPitch: 22 };

/** Return whether each node has a column below it, for its log or its work. @param {Cast} cast */
export const hasColumns = ({ logs = "columns", part = "all" }) =>
  logs === "work" || (logs === "columns" && part === "all");

/** @param {Cast} cast */
export const hasClients = ({ part = "all", lacksClients }) => part === "all" && !lacksClients;

/** Return whether the line below a role is worth a row of entries: a real system's status, or a lesson's terms. @param {Cast} cast */
const needsStatus = ({ positions, look }) =>
  Boolean(positions) || (look !== undefined && !look.isCloseUp && !hiddenBy(look).includes("term"));

/** Return the room above the lanes of a picture without clients, for large labels or a stopwatch. @param {Cast} cast */
const headroom = ({ look }) =>
  (look?.isLargePrint ? 26 : 8) + (["wait", "leaderless"].includes(look?.gauge ?? "") ? 22 : 0);

/** Return whether nodes hold several shards, each in a row of its own. @param {Pick<Cast, "shards">} cast */
export const hasShardRows = ({ shards }) => shards?.isGrouped === false;

/** Return what shards change in a form. Groups have the map in place of the clients' links, and rows need no lanes. @param {(typeof FORMS)[number]} form @param {Cast} cast @param {NonNullable<Cast["shards"]>} shards */
function withShards(form, { logs }, { isGrouped }) {
  if (isGrouped) return { wires: form.wires - 14 };
  if (logs === "work") return { wires: form.wires - 20, shardPitch: SHARD_PITCH.belowWork };
  return { wires: 20, count: 0, shardPitch: SHARD_PITCH.least + 2 * (form.meter - 22) };
}

/** Fit a form to a cast and a column's width. @param {(typeof FORMS)[number]} form @param {Cast} cast @param {Frame} frame */
function fitted(form, cast, { column, radiusMax }) {
  // Once its labels fit inside, a circle leaves the rest of its column to captions.
  const modest = Math.max(LABELS_INSIDE_FROM + 2, column * (hasColumns(cast) ? 0.17 : 0.24));
  const radius = Math.floor(Math.min(form.radius, radiusMax, hasShardRows(cast) ? MACHINE_RADIUS : modest));
  const isCompact = COMPACT.includes(form);
  const hasRoleBelow =
    form !== DENSE && !isCompact && radius < LABELS_INSIDE_FROM && column >= LABELS_BELOW_FROM;
  // Under traffic, the lowest form needs the status's line for an actor's row above the clients' bar.
  const hasRoomForStatus =
    cast.logs === "work" ? needsStatus(cast) && form.count > 2 : form.radius > 30 || needsStatus(cast);
  return {
    ...form,
    radius,
    hasRoleBelow,
    hasStatusBelow: hasRoleBelow && !cast.shards && hasRoomForStatus,
    count: hasColumns(cast) ? Math.min(form.count, cast.columns ?? COUNT_MAX) : 0,
    wires: form.wires - (hasClients(cast) ? 0 : CLIENT_LINKS_HEIGHT - headroom(cast)),
    /** From a circle to the first lane. */
    drop: Math.max(21, Math.round(form.wires * 0.42)),
    rows: { ...rowsOf(cast, form.radius < FORMS[0].radius) },
    shardPitch: 0,
    sideNames: SIDE_NAME_HEIGHT,
    ...(cast.shards && withShards(form, cast, cast.shards)),
    ...(isCompact && {
      wires: form.wires - (hasClients(cast) ? 0 : 16),
      drop: hasClients(cast) ? 17 : 13,
      sideNames: 0,
    }),
  };
}

/** Return the height of each band, from top to bottom. @param {Form} form @param {Cast} cast @param {Frame} frame */
function bandsOf(form, cast, { hasOthersRow }) {
  const { subjects, logs, row } = cast;
  const { meter, rows } = form;
  return {
    others: hasOthersRow ? form.client + EDGE : 0,
    clients: form.client,
    map: cast.shards?.isGrouped ? MAP_HEIGHT : 0,
    wires: form.wires,
    circles: 2 * form.radius,
    labels:
      form.pitch === DENSE.pitch || cast.look?.isCompact
        ? 2
        : LABELS_HEIGHT[form.hasStatusBelow ? "status" : form.hasRoleBelow ? "role" : "value"] +
          (subjects?.hasCards && (form.hasRoleBelow || subjects.hasStamps) ? CARD_GAP : 0),
    cards: subjects?.hasCards ? Math.round((meter * 4) / 3) + (subjects.hasStamps ? 2 * STAMP_HEIGHT : 0) : 0,
    heads:
      hasColumns(cast) && !cast.look?.isCompact && (logs === "work" || !hasShardRows(cast)) ? HEAD_HEIGHT : 4,
    columns: form.count * form.pitch,
    spills: logs !== "work" ? 0 : hasShardRows(cast) ? HEAD_HEIGHT : SPILLS_HEIGHT,
    shardRows: (cast.shards?.count ?? 0) * form.shardPitch,
    sideNames: form.sideNames,
    regionNames: row?.foot ?? 0,
    meters: (subjects?.meters ?? 0) * meter,
    inside: subjects?.hasInside ? Math.max(INSIDE_HEIGHT_MIN, meter * 2) : 0,
    table: logs === "rows" ? rows.head + rowCount(cast) * rows.pitch + rows.foot : 0,
  };
}

/**
 * Put the bands below each other. Those that the cast's part leaves out lie outside the box, for screen readers.
 * @param {Form} form
 * @param {Cast} cast
 * @param {Frame} frame
 * @param {number} [margin] above the first band that's shown
 */
function stackBands(form, cast, frame, margin = 0) {
  const heights = bandsOf(form, cast, frame);
  const names = /** @type {(keyof typeof heights)[]} */ (Object.keys(heights));
  const first = cast.part === "rows" ? "meters" : hasClients(cast) ? "others" : "wires";
  const tops = { ...heights };
  let y = -names.slice(0, names.indexOf(first)).reduce((sum, name) => sum + heights[name], 0);
  for (const name of names) {
    if (name === first) y += EDGE + margin;
    tops[name] = y;
    y += heights[name];
  }
  return { form, heights, tops, height: (cast.part === "nodes" ? tops.table : y) + EDGE };
}

/** Return the height of a picture's smallest form, and the one from which it's enlarged. @param {Cast} cast @param {boolean} hasOthersRow */
export function heightRange(cast, hasOthersRow) {
  const frame = { column: Infinity, radiusMax: Infinity, isNarrow: false, hasOthersRow };
  if (cast.look?.isCompact) {
    const [roomy, ...rest] = COMPACT.map((each) => stackBands(fitted(each, cast, frame), cast, frame).height);
    return { least: rest[rest.length - 1], roomy };
  }
  const small = fitted(FORMS[FORMS.length - 1], cast, frame);
  const large = fitted(FORMS[hasColumns(cast) ? 2 : 0], { ...cast, columns: COUNT_MAX }, frame);
  if (cast.shards && large.count === 0) large.shardPitch = SHARD_PITCH.most;
  else if (hasColumns(cast)) large.count = Math.max(large.count, (cast.columns ?? 0) - 1);
  large.rows.pitch = rowPitchFor(rowCount(cast));
  return { least: stackBands(small, cast, frame).height, roomy: stackBands(large, cast, frame).height + 16 };
}

/** Return the forms whose circles have one place and size, largest first. @param {Cast} cast @param {Frame} frame */
function fixedForms(cast, frame) {
  const forms = FORMS.slice(1).map((each) => fitted({ ...each, ...FIXED.form }, cast, frame));
  const wires = forms[0].wires + FIXED.top - stackBands(forms[0], cast, frame).tops.circles;
  const tight = { ...forms[forms.length - 1], rows: { ...rowsOf(cast, true, true) } };
  if (cast.aside) tight.rows.pitch = FIXED.givenPitch;
  return [...forms, tight].map((each) => ({ ...each, wires, drop: Math.min(each.drop, wires - 24) }));
}

/** Return a fixed form without the lines that its picture leaves empty. @param {Form} form @param {Cast} cast @returns {Form} */
function withoutEmptyLines(form, cast) {
  // A column of work has what it refuses below its foot.
  if (cast.logs === "work") return form;
  const hasFoot = Boolean(cast.sides) || (hasColumns(cast) && Boolean(cast.positions));
  return {
    ...form,
    hasStatusBelow: form.hasStatusBelow && needsStatus(cast),
    sideNames: hasFoot ? form.sideNames : 0,
  };
}

/** Choose the largest form that fits. Spare height goes to the logs, and then above the lanes, for captions. @param {number} height @param {Cast} cast @param {Frame} frame */
export function divideHeight(height, cast, frame) {
  const spareOf = (/** @type {Form} */ each) => height + 0.01 - stackBands(each, cast, frame).height;
  if (cast.look?.isCompact) {
    const compact = COMPACT.map((each) => fitted(each, cast, frame));
    return stackBands(compact.find((each) => spareOf(each) >= 0) ?? compact[compact.length - 1], cast, frame);
  }
  const forms = FORMS.slice(frame.isNarrow ? 1 : 0).map((each) => fitted(each, cast, frame));
  // The entries that a step asks for matter more than their size.
  const count = hasColumns(cast) && !cast.shards ? (cast.columns ?? 0) : 0;
  const withCount = (/** @type {Form} */ each) => ({ ...each, count: Math.max(each.count, count) });
  const fixed = cast.look?.hasFixedNodes && cast.part !== "rows" ? fixedForms(cast, frame) : [];
  const lowest = fixed.slice(-4).flatMap((each) => [each, withoutEmptyLines(each, cast)]);
  const still = [...fixed.map(withCount), ...lowest].find((each) => spareOf(each) >= 0);
  const full = forms.map(withCount);
  if (count >= DENSE.count) full.push(fitted(DENSE, cast, frame));
  const form =
    still ?? [...full, ...forms.slice(-2)].find((each) => spareOf(each) >= 0) ?? forms[forms.length - 1];
  /** Return how many times a height still fits, up to a limit. @param {number} step @param {number} most */
  const affordable = (step, most) => clamp(0, Math.floor(spareOf(form) / step), most);
  if (cast.shards && form.count === 0)
    form.shardPitch += affordable(cast.shards.count, SHARD_PITCH.most - form.shardPitch);
  else if (hasColumns(cast)) form.count += affordable(form.pitch, (cast.columns ?? COUNT_MAX) - form.count);
  const fillsSlide = cast.look?.hasFixedNodes && cast.part === "rows";
  const roomyPitch = fillsSlide ? ROW_PITCH.most : rowPitchFor(rowCount(cast));
  const pitchMax = form.rows.pitch < ROW_PITCH.least ? ROW_PITCH.least : roomyPitch;
  form.rows.pitch += affordable(rowCount(cast), pitchMax - form.rows.pitch);
  if (still) return stackBands(form, cast, frame);
  form.wires += affordable(1, hasClients(cast) ? 36 : 10);
  // On a phone, a lesson's steps have boxes of several heights. A centred picture would move with each.
  return stackBands(form, cast, frame, frame.isNarrow ? 0 : affordable(2, Infinity));
}
