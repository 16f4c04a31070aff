/**
 * Keeps messages from covering each other, or a label. Copies of one message travel as one until there's room between
 * them, answers queue, and whatever still doesn't fit becomes a dot. At rest, each stands where it can be read.
 */
import { centred, overlaps } from "../layout/box.js";
import { lengthOf, pointOn } from "../layout/paths.js";
import { clamp, textWidth } from "../svg.js";
import { isAnswer } from "./routes.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Token } from "./messages.js" */

export const DOT_SIZE = 9;
/** How far the cross of a lost message reaches beyond it. */
const CROSS_REACH = 10;
const GAP = 3;
const CHIPS_MAX = 3;
/** Around the words of a chip in a full lane. */
const CHIP_PADDING = 20;
/** The most answers that queue: one from each other node. More would be pushed out of the picture. */
const QUEUE_MAX = 8;
/** Between two places that a message at rest tries, and the furthest that it goes along its path. */
const SHIFT = { step: 4, most: 400 };

/** @param {Token} token */
export const textOf = ({ words, address, count, layout }) =>
  words + (count > 1 ? (layout?.look.isPlain ? "" : ` ×${count}`) : address);

/** @param {Token} token */
const isLost = ({ message }) => message?.dropped_us !== null;

/** Return whether a message has left the lane that it shared with its copies. @param {Token} token */
const hasTurnedOff = ({ at, path }) => at.x === path?.at(-1)?.x;

/** Return a message's box, with its cross. @param {Token} token */
export function extentOf(token, at = token.at) {
  const box = centred(at, token.width * token.size, token.height * token.size);
  return isLost(token) ? { ...box, width: box.width + CROSS_REACH } : box;
}

/** Return a message's centre at a part of its path. Along the picture's edge, it mustn't be cut off. @param {Token} token @param {number} part */
export function pointAt(token, part) {
  const { x, y } = pointOn(/** @type {Point[]} */ (token.path), part);
  const half = (token.width * token.size) / 2;
  return {
    x: clamp(half, x, (token.layout?.width ?? Infinity) - half - (isLost(token) ? CROSS_REACH : 0)),
    y,
  };
}

/**
 * Decide which messages keep their words, and where they stand.
 * @param {Token[]} tokens
 * @param {Space} space
 * @param {{ isMoving: boolean, isStill: boolean }} time `isStill` if each message has a number instead of motion
 * @param {Box[]} taken the places of other shards' messages, to which it adds its own
 */
export function makeRoom(tokens, space, { isMoving, isStill }, taken = []) {
  if (!isStill) join(isMoving ? tokens : tokens.filter((token) => !hasTurnedOff(token)));
  if (isMoving) queue(tokens);
  const isClear = (/** @type {Box} */ box) => !taken.some((each) => overlaps(each, box));
  const fixed = [
    ...space.placed,
    ...space.marks.filter(({ kind }) => ["unsent", "tally", "cut"].includes(kind ?? "")),
  ];
  const isOnLabel = (/** @type {Box} */ box) => fixed.some((each) => overlaps(each, box));
  const worded = tokens.filter(({ isDot, count }) => !isDot && count > 0);
  // A full lane has room for each write once, and that chip stands for all its copies.
  const chips = worded.filter(({ isChip }) => isChip);
  const isFull = chips.length > CHIPS_MAX;
  const hasManyWrites = new Set(chips.map(({ words }) => words)).size >= CHIPS_MAX;
  for (const chip of chips) {
    // The count keeps changing under traffic, so in motion only the subject's width depends on it.
    const isNarrow = isMoving
      ? chip.layout?.look.isGradual && (hasManyWrites || !chip.isSubject)
      : hasManyWrites;
    if (isNarrow) narrow(chip);
  }
  const ordered = isMoving ? worded.sort(byLayer) : inRestingOrder(worded);
  for (const token of ordered) {
    const isMark = token.isChip || token.isWhole;
    if (!isMoving) {
      const top = Number(token.layout?.tops.circles) + GAP;
      const isAbove = (/** @type {Box} */ box) => isClear(box) && box.y + box.height <= top;
      // Below its node's circle, a write would seem to have arrived.
      const mayRest = token.isChip ? isAbove : isClear;
      const isTwin = (/** @type {Token} */ other) =>
        !isStill &&
        other.words === token.words &&
        other.message?.last_index === token.message?.last_index &&
        (isFull || overlaps(extentOf(other), extentOf(token)));
      if (
        token.isChip &&
        ordered.slice(0, ordered.indexOf(token)).some((other) => other.count > 0 && isTwin(other))
      )
        token.count = 0;
      else if (!settle(token, (box) => mayRest(box) && space.isFree(box, 0))) {
        // A write matters more than a label, and a numbered one keeps its words wherever it stands.
        token.isDot = !(isMark && settle(token, isAbove)) && !(isStill && token.isChip);
      }
    } else if (isMark) {
      // Chips keep their shape, and overlap like a deck of cards.
      token.isCovered = !isClear(centred(token.at, token.wordsWidth, token.height / 2));
      // Crosses would pile up, and a hollow chip would cover one that does arrive.
      if (token.isCovered && (isLost(token) || token.isInVain)) token.count = 0;
    } else token.isDot = !isClear(extentOf(token)) || isOnLabel(extentOf(token));
    if (!token.isDot && token.count > 0) taken.push(extentOf(token));
  }
  // Dots pass behind words. Without motion, one would never come out again, so only lost ones hide.
  for (const token of tokens.filter((each) => each.isDot && (!isStill || isLost(each)))) {
    const box = centred(token.at, DOT_SIZE);
    const isStray =
      !isMoving &&
      !isStill &&
      (token.isChip || (isLost(token) && token.layout?.look.isGradual) || !space.isFree(box, 0));
    if (isStray || !isClear(box) || isOnLabel(box)) token.count = 0;
    else if (isLost(token)) taken.push(box);
  }
}

/** Make a chip no wider than its write's words. @param {Token} token */
function narrow(token) {
  if (token.address) token.wordsWidth -= textWidth(token.address, token.font);
  token.address = "";
  token.width = Math.min(token.width, token.wordsWidth + CHIP_PADDING);
}

/**
 * Return the order in which messages take their places at rest. Copies that crowd the end of their lane go oldest
 * first, so that each queues behind the one before it. If they can't all fit, the newest matter more.
 * @param {Token[]} tokens
 */
function inRestingOrder(tokens) {
  const indexOf = (/** @type {Token} */ { message }) => message?.last_index ?? 0;
  const sorted = tokens.toSorted(byImportance);
  const copies = sorted.filter((each) => each.isChip && indexOf(each) > 0 && !isLost(each));
  const writes = copies.filter((each) => each === copies.find((other) => indexOf(other) === indexOf(each)));
  if (writes.length < 2) return sorted;
  const [{ path }] = writes;
  const [start, end] = [Number(path?.[0].x), Number(path?.at(-1)?.x)];
  const widthAhead = (/** @type {number} */ place) =>
    writes.slice(place + 1).reduce((sum, each) => sum + each.width + SHIFT.step, 0);
  const isCrowded = writes.some(({ at }, place) => widthAhead(place) > Math.abs(end - at.x));
  if (!isCrowded || widthAhead(0) > Math.abs(end - start)) return sorted;
  return [
    ...copies.sort((a, b) => indexOf(a) - indexOf(b)),
    ...sorted.filter((each) => !copies.includes(each)),
  ];
}

/** Return who gets room first. @param {Token} token */
function rankOf({ isChip, isWhole, isUnawaited, message }) {
  if (isChip || isWhole) return 0;
  if (isUnawaited) return 3; // A story hides it, so it mustn't push a copy away.
  // A client's message is soon gone, while a slow copy can be read before and after.
  return message?.operation === null ? 2 : 1;
}

/** Sort messages to a dead node last. @param {Token} a @param {Token} b */
const byProspect = (a, b) => Number(a.isInVain ?? false) - Number(b.isInVain ?? false);

/** Sort the most important first, and then the newest. @param {Token} a @param {Token} b */
const byImportance = (a, b) =>
  byProspect(a, b) ||
  Number(b.isSubject) - Number(a.isSubject) ||
  rankOf(a) - rankOf(b) ||
  Number(b.message?.id) - Number(a.message?.id);

/** Sort chips from the top of their deck: the last in the page lies on top. @param {Token} a @param {Token} b */
function byLayer(a, b) {
  if (byProspect(a, b) !== 0) return byProspect(a, b);
  if (rankOf(a) > 0 || rankOf(b) > 0) return rankOf(a) - rankOf(b);
  return a.root.compareDocumentPosition(b.root) & Node.DOCUMENT_POSITION_PRECEDING ? -1 : 1;
}

/** Move a message along its path to the nearest place with room, and return whether there's one. @param {Token} token @param {(box: Box) => boolean} hasRoom */
function settle(token, hasRoom) {
  const length = Math.max(1, lengthOf(/** @type {Point[]} */ (token.path)));
  for (let shift = 0; shift <= Math.min(length, SHIFT.most); shift += SHIFT.step)
    for (const way of [-1, 1]) {
      const at = pointAt(token, clamp(0, token.part + (way * shift) / length, 1));
      const leavesOthers = token.count > 1 && at.y > token.at.y + token.height / 2; // Only one copy turns off there.
      if (leavesOthers || !hasRoom(extentOf(token, at))) continue;
      token.at = at;
      return true;
    }
  return false;
}

/** Draw a crowd as dots of one size, which are cheap to move. @param {Token[]} tokens */
export function thin(tokens) {
  for (const token of tokens) {
    token.isDot = true;
    token.size = 1;
  }
}

/** Let copies of one message travel as one until there's room between them. @param {Token[]} tokens */
function join(tokens) {
  /** @type {Map<string, Token[]>} */
  const ways = new Map();
  for (const token of tokens) {
    if (token.way === "") continue;
    const same = ways.get(token.way);
    if (same) same.push(token);
    else ways.set(token.way, [token]);
  }
  for (const copies of ways.values()) {
    copies.sort((a, b) => a.at.x - b.at.x);
    let lead = copies[0];
    for (const token of copies.slice(1)) {
      const isClose = Math.abs(lead.at.y - token.at.y) < token.height;
      if (!isClose || token.at.x - lead.at.x > (lead.width + token.width) / 2 + GAP) {
        lead = token;
        continue;
      }
      const count = lead.count + 1;
      lead.at = {
        x: (lead.at.x * lead.count + token.at.x) / count,
        y: (lead.at.y * lead.count + token.at.y) / count,
      };
      lead.size = Math.max(lead.size, token.size);
      lead.count = count;
      lead.width = textWidth(textOf(lead), lead.font) + 14;
      token.count = 0;
    }
  }
}

/** Let answers to one speaker queue on its lane, the first one nearest to it. @param {Token[]} tokens */
function queue(tokens) {
  /** @type {Map<string, Token[]>} */
  const ways = new Map();
  for (const token of tokens) {
    const { message, path } = token;
    if (token.isDot || message === null || path === null || !isAnswer(message) || message.dropped_us !== null)
      continue;
    if (token.isWhole || Math.abs(token.at.y - path[path.length - 1].y) > 1) continue; // It isn't on the lane.
    const way = `${message.target} ${Math.sign(path[0].x - path[path.length - 1].x)}`;
    const same = ways.get(way);
    if (same) same.push(token);
    else ways.set(way, [token]);
  }
  for (const answers of ways.values()) {
    if (answers.length > QUEUE_MAX) continue;
    const home = /** @type {Point[]} */ (answers[0].path).at(-1)?.x ?? 0;
    answers.sort((a, b) => Math.abs(a.at.x - home) - Math.abs(b.at.x - home));
    let [ahead] = answers;
    for (const own of answers.slice(1)) {
      const least = Math.abs(ahead.at.x - home) + (ahead.width * ahead.size + own.width * own.size) / 2 + GAP;
      if (Math.abs(own.at.x - home) < least)
        own.at = { x: home + Math.sign(own.at.x - home) * least, y: own.at.y };
      ahead = own;
    }
  }
}
