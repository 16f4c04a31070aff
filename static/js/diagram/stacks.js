/**
 * The logs as stacks, each directly below its node. Equal indexes share a row, so one row shows who has a write, and
 * whether it was lost or has survived. Only the subject, the write that the picture follows, is in full colour.
 */
import { counted } from "../core/phrases.js";
import { lastIndex, replicaOf } from "../core/state.js";
import { skinOf } from "../core/vocabulary.js";
import { alignedName, alignLogs, hasLoss, isBookkeeping, isLossPast, namesTerms } from "./aligned.js";
import { drawAnswer, drawCell, makeAnswer, makeCell } from "./cells.js";
import { lagsOf, lagWords } from "./lag.js";
import { tallyOf } from "./lanes.js";
import { hiddenBy } from "./look.js";
import { clamp, fitLabel, Keyed, SANS, set, shape, show, textWidth, write } from "./svg.js";

/** @import { Aligned } from "./aligned.js" */
/** @import { Layout } from "./layout.js" */
/** @import { Box } from "./spots.js" */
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
const ANSWER_WIDTH = { wide: 34, narrow: 24 };
/** From one confirmation to the next: with a tick, and with only a letter. */
const CONFIRMATION_PITCH = { wide: 36, narrow: 17 };
/** The rows have made room once a write has come this part of its way. */
const SLIDE_PART = 0.4;
const INDEX_WIDTH = 22;
const WORDS_FONT = `600 11px ${SANS}`;

/** Return the write that a text points at, or else the newest that somebody asked for. @param {ClusterState} state @param {Spot | null} spot */
function subjectOf(state, spot) {
  const writes = Object.values(state.operations).filter(({ kind }) => kind !== "read");
  if (spot && "index" in spot) return writes.findLast(({ index }) => index === (spot.last ?? spot.index));
  return writes.findLast(({ background, lost }) => (spot && "lost" in spot ? lost : !background));
}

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
  const { columns: count, look } = layout;
  const subject = subjectOf(state, spot);
  const coming = Object.values(state.messages).find(
    (each) => each.operation === subject?.id && isForLog(state, each) && subject.index === null,
  );
  const isArriving = coming?.dropped_us === null && state.nodes[coming.target].state === "up";
  const index = isArriving ? lastIndex(replicaOf(state, coming.target)) + 1 : (subject?.index ?? undefined);
  // Without a spot, the first lost write stays in view. Under traffic, an old subject would only take a row away.
  const hasNews = Object.values(state.operations).some(({ lost }) => lost) && !isLossPast(state, look);
  const hasTraffic = Object.values(state.clients).some(({ load }) => load.write !== null);
  const kept =
    (spot && "index" in spot) || hasNews || hasTraffic ? spot : { node: "", index: index ?? Infinity };
  const rows = alignLogs(state, count, kept, look, isArriving ? index : 0);
  const isFull = isArriving && index === rows[count - 1].index;
  const hasMoved = isFull && alignLogs(state, count, kept, look)[count - 1].index !== index;
  const confirmations = confirmationsOf(state, subject, look);
  return { state, layout, rows, subject, index, request: hasMoved ? coming : undefined, confirmations };
}

export class Stacks {
  /** @type {Shown | null} */
  shown = null;
  /** How far the marks on the right of a cell reach, by node and index. @type {Map<string, number>} */
  #taken = new Map();

  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "stacks" }, layer);
    const trays = shape("g", {}, this.root);
    this.logs = new Keyed(() => makeLog(trays));
    this.moving = shape("g", {}, this.root);
    this.rows = new Keyed(() => makeRow(this.moving));
    this.apart = shape("path", { class: "apart" }, this.root);
    const marks = shape("g", {}, this.root);
    this.confirmations = new Keyed(() => {
      const root = shape("g", { role: "img" }, marks);
      return {
        root,
        pill: shape("rect", { rx: 8 }, root),
        words: shape("text", { y: 4, "font-size": 11 }, root),
      };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Spot | null} spot what a text speaks of */
  draw(state, layout, spot) {
    const shown = (this.shown = shownIn(state, layout, spot));
    const { rows } = shown;
    const areMixed = namesTerms(state, rows, layout.look);
    this.#taken.clear();
    this.root.toggleAttribute("data-loss-is-past", isLossPast(state, layout.look));
    this.root.toggleAttribute("data-partial", rows[1].index > 2);
    this.logs.update(Object.keys(state.nodes), String, (figure, node) => drawLog(figure, node, shown));
    this.#drawConfirmations(shown);
    this.rows.update(
      rows,
      ({ index }) => String(index),
      (figure, row) => this.#drawRow(figure, row, shown, areMixed),
    );
    const { x, width } = bandOf(layout);
    show(this.apart, rows[0].isApart);
    set(this.apart, { d: `M${x},${layout.logY + (layout.chip.pitch + layout.chip.height) / 2}h${width}` });
  }

  /** Slide the rows up while a write needs a new one. @param {number} timeUs @param {boolean} isStill */
  move(timeUs, isStill) {
    const { request, layout } = this.shown ?? {};
    let y = 0;
    if (request && layout && !isStill) {
      const part = (timeUs - request.sent_us) / Math.max(1, request.arrives_us - request.sent_us);
      y = Math.round(layout.chip.pitch * clamp(0, 1 - part / SLIDE_PART, 1));
    }
    set(this.moving, { transform: `translate(0,${y})` });
  }

  /** @param {ReturnType<typeof makeRow>} figure @param {Aligned} row @param {Shown} shown @param {boolean} areMixed */
  #drawRow(figure, row, { state, layout, rows, subject }, areMixed) {
    const { chip, nodes } = layout;
    const { index, writes, cells } = row;
    const y = layout.logY + rows.indexOf(row) * chip.pitch;
    const isBlank = writes.length === 0 && Object.values(cells).every(({ entry, gone }) => !entry && !gone);
    const fate = hasLoss(row) ? "lost" : writes.some(({ hasSurvived }) => hasSurvived) ? "survived" : "";
    set(figure.root, {
      class: `stack-row ${isBlank ? "blank" : fate}`,
      transform: `translate(0,${y})`,
      "data-operation": writes[0]?.operation ?? "",
      "aria-hidden": String(isBlank),
      "aria-label": isBlank ? "" : alignedName(row, areMixed, layout.look),
      tabindex: isBlank ? -1 : 0,
    });
    figure.root.toggleAttribute("data-terms", areMixed);
    const band = bandOf(layout);
    set(figure.band, { ...band, y: (chip.height - chip.pitch) / 2, height: chip.pitch });
    const { x: answerX, width: answerWidth } = answerPlace(layout, Object.keys(nodes)[0]);
    const hasIndex = !isBlank && answerX - answerWidth / 2 > band.x + INDEX_WIDTH;
    write(figure.index, hasIndex ? String(skinOf(state)?.fetches ? index - 1 : index) : ""); // Offsets count from 0.
    set(figure.index, { x: band.x + INDEX_WIDTH / 2, y: chip.height / 2 + 4 });
    const [leader] = state.leaders;
    const holds = (/** @type {string} */ node) => subject && cells[node]?.entry?.operation === subject.id;
    const isDue = leader !== null && state.nodes[leader].state !== "dead" && holds(leader) && !hasLoss(row);
    figure.cells.update(Object.keys(cells), String, (cell, node) => {
      set(cell.root, {
        transform: `translate(${nodes[node].x - chip.width / 2},0)`,
        "data-log": node,
      });
      const follows = {
        isSubject: holds(node),
        isDue: isDue && !cells[node].entry && !cells[node].isStalled,
      };
      drawCell(cell, cells[node], chip, layout, hasLoss(row), areMixed, follows);
    });
    // An OK stands beside the node that gave it. One node gives only one for an index.
    const nodeOf = (/** @type {number} */ id) => state.operations[id].node ?? "";
    figure.answers.update(
      writes.filter(({ operation }) => nodeOf(operation) in nodes),
      ({ operation }) => nodeOf(operation),
      (answer, each) => {
        const { x, width } = answerPlace(layout, nodeOf(each.operation));
        drawAnswer(answer, each, { x, y: chip.height / 2 }, width < ANSWER_WIDTH.wide ? 11 : 12, width);
      },
    );
    this.#drawNote(figure.note, row, fate, state, layout);
  }

  /** Name a write's fate beside the node that decided it, if there's room. @param {SVGElement} note @param {Aligned} row @param {string} fate @param {ClusterState} state @param {Layout} layout */
  #drawNote(note, { index, writes }, fate, state, { chip }) {
    const told = writes.find(({ isLost, hasSurvived }) => isLost || hasSurvived);
    const { node = null, survived_on = null } = told ? state.operations[told.operation] : {};
    const beside = fate === "lost" ? node : survived_on;
    const place = beside ? this.besideOf(beside, index) : null;
    const room = place?.room ?? 0;
    const versions =
      fate === "lost" ? [`${fitLabel(told?.label ?? "", 70, WORDS_FONT)} is lost`, "lost"] : [fate];
    const words = versions.find((each) => textWidth(each, WORDS_FONT) <= room) ?? "";
    write(note, words);
    if (!place || words === "") return;
    set(note, { x: place.x, y: chip.height / 2 + 4 });
    this.#taken.set(`${beside} ${index}`, place.x + textWidth(words, WORDS_FONT));
  }

  /** @param {Shown} shown */
  #drawConfirmations({ confirmations, index, subject }) {
    const isShown = confirmations && this.boxOf({ node: confirmations.leader, index: Number(index) });
    this.confirmations.update(
      // After the OK, nobody waits for the rest.
      isShown
        ? confirmations.marks.filter(([, isCounted]) => isCounted || subject?.acknowledged_us === null)
        : [],
      ([node]) => node,
      ({ root, pill, words }, [node, isCounted]) => {
        const { x, y, width } = /** @type {Point & { width: number }} */ (this.confirmationAt(node));
        set(root, {
          class: isCounted ? "confirmation counted" : "confirmation",
          transform: `translate(${x},${y})`,
          "data-operation": subject?.id ?? "",
          "aria-label": `${node} ${isCounted ? "has confirmed" : "hasn’t confirmed yet"}`,
        });
        set(pill, { x: -width / 2, y: -8, width, height: 16 });
        write(words, width > CONFIRMATION_PITCH.narrow ? `${node} ${isCounted ? "✓" : "?"}` : node);
        this.#taken.set(`${confirmations?.leader} ${index}`, x + width / 2);
      },
    );
  }

  /** Return the place of a follower's confirmation: beside the leader's entry, or else on its lower edge. @param {string} node */
  confirmationAt(node) {
    const { confirmations, index = 0, layout } = this.shown ?? {};
    const cell = confirmations && this.boxOf({ node: confirmations.leader, index });
    const place = confirmations?.marks.findIndex(([each]) => each === node) ?? -1;
    if (!cell || !layout || place < 0) return null;
    const { length } = confirmations.marks;
    const room = roomBeside(layout, confirmations.leader);
    const pitch = CONFIRMATION_PITCH[length * CONFIRMATION_PITCH.wide <= room ? "wide" : "narrow"];
    const width = pitch === CONFIRMATION_PITCH.wide ? pitch - 4 : pitch - 1;
    if (length * pitch <= room)
      return { x: cell.x + cell.width + 3 + (place + 0.5) * pitch, y: cell.y + cell.height / 2, width };
    return {
      x: cell.x + cell.width / 2 + (place - (length - 1) / 2) * pitch,
      y: cell.y + cell.height + 5,
      width,
    };
  }

  /** Return where words can begin on the right of an entry, and their room; null if it isn't drawn. @param {string} node @param {number} index */
  besideOf(node, index) {
    const cell = this.boxOf({ node, index });
    if (cell === null || this.shown === null) return null;
    const edge = cell.x + cell.width;
    const x = Math.max(edge, this.#taken.get(`${node} ${index}`) ?? 0) + 12;
    return { x, y: cell.y + cell.height / 2, room: edge + roomBeside(this.shown.layout, node) - x };
  }

  /** Return the box of an entry's cell, filled or empty, or of the lost writes; null if it isn't drawn. @param {Spot} spot @returns {Box | null} */
  boxOf(spot) {
    if (this.shown === null) return null;
    const { layout, rows } = this.shown;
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
}

/** Return the width between a node's stack and the next one, or the picture's edge. @param {Layout} layout @param {string} node */
function roomBeside({ nodes, chip, width }, node) {
  const { x } = nodes[node];
  const others = Object.values(nodes).flatMap((other) => (other.x > x ? other.x - chip.width / 2 - 6 : []));
  return Math.min(width - 2, ...others) - x - chip.width / 2;
}

/** Return the place of a node's OKs: on the left of its stack or, without room, on its edge. @param {Layout} layout @param {string} node */
export function answerPlace({ nodes, chip, column }, node) {
  const gap = column - chip.width;
  const width = ANSWER_WIDTH[gap > 70 ? "wide" : "narrow"];
  const left = nodes[node].x - chip.width / 2;
  return {
    x: Math.max(width / 2 + 1, left - Math.min(gap - 1, width + (gap > 70 ? 12 : 3)) + width / 2),
    width,
  };
}

/** Return the left edge and the width of a row. @param {Layout} layout */
function bandOf({ nodes, column, width }) {
  const xs = Object.values(nodes).map(({ x }) => x);
  const x = Math.max(1, Math.min(...xs) - column / 2 - 8);
  return { x, width: Math.min(width - 1, Math.max(...xs) + column / 2 + 8) - x };
}

/** @param {Element} layer */
function makeRow(layer) {
  const root = shape("g", { role: "img" }, layer);
  const band = shape("rect", { class: "band", rx: 8 }, root);
  const [cells, answers] = [shape("g", {}, root), shape("g", {}, root)];
  const text = (/** @type {string} */ name) => shape("text", { class: name, "aria-hidden": "true" }, root);
  return {
    root,
    band,
    index: text("index"),
    note: text("note"),
    cells: new Keyed(() => makeCell(cells)),
    answers: new Keyed(() => makeAnswer(answers)),
  };
}

/** @param {Element} layer */
function makeLog(layer) {
  const root = shape("g", { role: "img" }, layer);
  const [back, head] = [
    shape("rect", { class: "back", rx: 12 }, root),
    shape("text", { "font-size": 11 }, root),
  ];
  return {
    root,
    back,
    head,
    title: shape("tspan", { class: "title" }, head),
    lag: shape("tspan", { class: "lag" }, head),
  };
}

/** Draw the back of a stack, and count what its rows don't show. @param {ReturnType<typeof makeLog>} figure @param {string} node @param {Shown} shown */
function drawLog(figure, node, { state, layout, rows }) {
  const { chip, look, logY, column } = layout;
  const { x, y } = layout.nodes[node];
  const replica = replicaOf(state, node);
  const width = Math.min(chip.width + 14, column - 2);
  set(figure.back, { x: x - width / 2, y, width, height: logY + rows.length * chip.pitch + 2 - y });
  const end = lastIndex(replica);
  const drawn = rows.filter(({ index }) => index <= end).map(({ index }) => index);
  const skipped = hiddenBy(look).includes("bookkeeping") ? replica.log.filter(isBookkeeping) : [];
  const count = end - drawn.length - skipped.filter(({ index }) => !drawn.includes(index)).length;
  const earlier = count > 0 ? `${count} ${rows[0].isApart ? "more" : "earlier"}` : "";
  // The rows show a small lag by themselves.
  const lags = look.isBare ? [] : lagsOf(state, node, look.isPlain);
  const lag = lagWords(lags.filter(({ count, what }) => count >= rows.length || what === "not applied"));
  const fits = (/** @type {string[]} */ words) => textWidth(words.join(""), WORDS_FONT) <= column - 4;
  const heads = [
    [earlier && lag ? `${earlier}, ` : earlier, lag],
    ["", lag],
    [earlier, ""],
    [count > 0 ? `+${count}` : "", ""],
  ];
  const [title, late] = heads.find(fits) ?? ["", ""];
  write(figure.title, title);
  write(figure.lag, late);
  set(figure.head, { x, y: logY - 5 });
  const name = `${node}’s ${skinOf(state)?.logName(state, node) ?? "log"}`;
  set(figure.root, {
    class: `log ${state.nodes[node].state === "dead" ? "dead" : replica.role}`,
    "data-log": node,
    "aria-label": [`${name}: ${counted(count + drawn.length, "entry")}`, lagWords(lags)]
      .filter(Boolean)
      .join(", "),
  });
}
