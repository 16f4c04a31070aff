/**
 * The logs as stacks, each directly below its node. Equal indexes share a row, so one row shows who has a write, and
 * whether it was lost or has survived. Only the subject, the write that the picture follows, is in full colour.
 */
import { counted } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { skinOf } from "../../core/vocabulary.js";
import { hasWriters } from "../cluster/nodes.js";
import { centred } from "../layout/box.js";
import { columnOf, INDEX_WIDTH } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { hiddenBy } from "../look.js";
import { clamp, fitLabel, Keyed, SANS, set, shape, show, write } from "../svg.js";
import { alignedName, hasLoss, isBookkeeping, isLossPast, namesTerms } from "./aligned.js";
import { drawAnswer, drawCell, makeAnswer, makeCell } from "./cells.js";
import { lagsOf, lagWords } from "./lag.js";
import {
  ANSWER_WIDTH,
  answerPlace,
  bandOf,
  boxIn,
  CONFIRMATION_PITCH,
  confirmationPlace,
  foldOf,
  roomBeside,
  shownIn,
} from "./stack-rows.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Aligned } from "./aligned.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Shown } from "./stack-rows.js" */

/** The rows have made room once a write has come this part of its way. */
const SLIDE_PART = 0.4;
/** The width of "x=2 lost", which may stand in any gap that it fits. */
const SHORT_NOTE_WIDTH = 52;
const WORDS_FONT = `600 11px ${SANS}`;

export class Stacks {
  /** @type {Shown | null} */
  shown = null;

  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "stacks" }, layer);
    const trays = shape("g", {}, this.root);
    this.logs = new Keyed(() => makeLog(trays));
    this.moving = shape("g", {}, this.root);
    this.rows = new Keyed(() => makeRow(this.moving));
    this.apart = shape("path", { class: "apart" }, this.root);
    this.folded = shape("text", { "font-size": 11 }, this.root);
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

  /** @param {ClusterState} state @param {Layout} layout @param {Spot | null} spot what a text speaks of @param {Space} space */
  draw(state, layout, spot, space) {
    const shown = (this.shown = shownIn(state, layout, spot));
    const { rows } = shown;
    const areMixed = namesTerms(state, rows, layout.look);
    this.root.toggleAttribute("data-loss-is-past", isLossPast(state, layout.look));
    this.logs.update(Object.keys(state.nodes), String, (figure, node) => drawLog(figure, node, shown, space));
    this.#drawConfirmations(shown, space);
    this.rows.update(
      rows,
      ({ index }) => String(index),
      (figure, row) => this.#drawRow(figure, row, shown, areMixed, space),
    );
    this.#drawFold(shown, space);
  }

  /** Draw a line where rows are left out, and count them on it. @param {Shown} shown @param {Space} space */
  #drawFold({ state, layout, rows }, space) {
    const { x, width } = bandOf(layout);
    const y = layout.logY + (layout.chip.pitch + layout.chip.height) / 2;
    show(this.apart, rows[0].isApart);
    set(this.apart, { d: `M${x},${y}h${width}` });
    const { count, lost } = foldOf(state, rows);
    const words = lost > 0 ? `${lost} more lost` : `${count} more`;
    set(this.folded, { class: lost > 0 ? "folded lost" : "folded" });
    space.offer(this.folded, {
      kind: "count",
      wordings: count > 0 && !layout.look.isCompact ? [words, `+${lost || count}`] : [],
      anchors: Object.keys(layout.nodes).flatMap((node, place) =>
        this.besideOf(node, rows[0].index).map((at) => ({ ...at, y, cost: at.cost + place / 2 })),
      ),
    });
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

  /** @param {ReturnType<typeof makeRow>} figure @param {Aligned} row @param {Shown} shown @param {boolean} areMixed @param {Space} space */
  #drawRow(figure, row, { state, layout, rows, subject }, areMixed, space) {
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
    const isNumbered = !hasWriters(state, layout.look) && !layout.look.shows.includes("writes");
    const hasIndex = !isBlank && isNumbered && answerX - answerWidth / 2 >= band.x + INDEX_WIDTH - 2;
    write(figure.index, hasIndex ? String(skinOf(state)?.fetches ? index - 1 : index) : ""); // Offsets count from 0.
    set(figure.index, { x: band.x + INDEX_WIDTH / 2, y: chip.height / 2 + 4 });
    if (hasIndex) space.register("index", { x: band.x, y, width: INDEX_WIDTH, height: chip.height });
    const [leader] = state.leaders;
    const holds = (/** @type {string} */ node) => subject && cells[node]?.entry?.operation === subject.id;
    const isDue = leader !== null && holds(leader) && !hasLoss(row);
    const nodeOf = (/** @type {number} */ id) => state.operations[id].node ?? "";
    figure.cells.update(Object.keys(cells), String, (cell, node) => {
      set(cell.root, {
        transform: `translate(${nodes[node].x - chip.width / 2},0)`,
        "data-log": node,
      });
      const follows = {
        isSubject: holds(node),
        isDue: isDue && !cells[node].entry && !cells[node].isStalled && !replicaOf(state, node).is_stranded,
      };
      const hasAnswer = writes.some(({ operation }) => nodeOf(operation) === node);
      const covered = hasAnswer ? answerPlace(layout, node).overlap : 0;
      drawCell(cell, cells[node], { ...chip, covered }, layout, hasLoss(row), areMixed, follows);
    });
    // An OK stands beside the node that gave it. One node gives only one for an index.
    figure.answers.update(
      writes.filter(({ operation }) => nodeOf(operation) in nodes),
      ({ operation }) => nodeOf(operation),
      (answer, each) => {
        const { x, width } = answerPlace(layout, nodeOf(each.operation));
        space.register("answer", centred({ x, y: y + chip.height / 2 }, width, 18));
        drawAnswer(answer, each, { x, y: chip.height / 2 }, width < ANSWER_WIDTH.wide ? 11 : 12, width);
      },
    );
    // A write's fate stands beside the node that decided it.
    const told = writes.find(({ isLost, hasSurvived }) => isLost || hasSurvived);
    const { node = null, survived_on = null } = told ? state.operations[told.operation] : {};
    const isReplaced = cells[node ?? ""]?.entry?.kind === "write" && !cells[node ?? ""].isLost;
    // A red band behind another write of the same row would say that it's lost too.
    if (fate === "lost" && node !== null && node in nodes && writes.some(({ isLost }) => !isLost)) {
      const { x, width } = answerPlace(layout, node);
      const left = Math.min(x - width / 2, nodes[node].x - chip.width / 2) - 4;
      const right = Math.max(x + width / 2, isReplaced ? 0 : nodes[node].x + chip.width / 2) + 4;
      set(figure.band, { x: left, width: right - left });
    }
    // Without room there, a survivor's tick stands at the start of its row.
    const first = fate === "survived" ? this.boxOf({ node: Object.keys(nodes)[0], index }) : null;
    const label = fitLabel(told?.label ?? "", 70, WORDS_FONT);
    // The placer only keeps a label off the next column's cells, and not off the column.
    const lossRoom =
      node && node in nodes ? Math.max(roomBeside(layout, node) - 12, SHORT_NOTE_WIDTH) : Infinity;
    space.offer(figure.note, {
      kind: "fate",
      // Beside the entry that replaced the write, a bare "lost" would seem to mean that entry.
      wordings: fate === "lost" ? [`${label} is lost`, isReplaced ? `${label} lost` : "lost"] : [fate, "✓"],
      anchors: [
        ...this.besideOf((fate === "lost" ? node : survived_on) ?? "", index),
        ...(first ? nextTo(first, ["left"], 4, 2) : []),
      ],
      widthMax:
        first && survived_on ? Math.max(roomBeside(layout, survived_on), first.x - band.x - 8) : lossRoom,
      origin: { x: 0, y },
    });
  }

  /** @param {Shown} shown @param {Space} space */
  #drawConfirmations(shown, space) {
    const { confirmations, index, subject } = shown;
    const isShown = confirmations && this.boxOf({ node: confirmations.leader, index: Number(index) });
    if (shown.layout.look.isCompact)
      return this.#drawWait(
        isShown && confirmations.marks.length > 0 && subject?.acknowledged_us === null ? [confirmations] : [],
        shown,
      );
    this.confirmations.update(
      // After the OK, nobody waits for the rest.
      isShown
        ? confirmations.marks.filter(([, isCounted]) => isCounted || subject?.acknowledged_us === null)
        : [],
      ([node]) => node,
      ({ root, pill, words }, [node, isCounted]) => {
        const { x, y, width } = /** @type {Point & { width: number }} */ (confirmationPlace(shown, node));
        set(root, {
          class: isCounted ? "confirmation counted" : "confirmation",
          transform: `translate(${x},${y})`,
          "data-operation": subject?.id ?? "",
          "aria-label": `${node} ${isCounted ? "has confirmed" : "hasn’t confirmed yet"}`,
        });
        set(pill, { x: -width / 2, y: -8, width, height: 16 });
        write(words, width > CONFIRMATION_PITCH.narrow ? `${node} ${isCounted ? "✓" : "?"}` : node);
        space.register("confirmation", centred({ x, y }, width, 16));
      },
    );
  }

  /** In a compact picture, one mark keeps the OK's place. It names a follower if only that one is missing. @param {NonNullable<Shown["confirmations"]>[]} waits @param {Shown} shown */
  #drawWait(waits, shown) {
    this.confirmations.update(
      waits,
      ({ leader }) => leader,
      ({ root, pill, words }, { marks }) => {
        const { x, y, width } = /** @type {Point & { width: number }} */ (
          confirmationPlace(shown, marks[0][0])
        );
        const { outcome, waits_for } = /** @type {Operation} */ (shown.subject);
        const silent = marks.filter(([, isCounted]) => !isCounted).map(([node]) => node);
        const missing = outcome === "pending" ? (waits_for?.nodes ?? []) : silent;
        set(root, { class: "confirmation", transform: `translate(${x},${y})`, "aria-label": "No OK yet" });
        set(pill, { x: -width / 2, y: -9, width, height: 18 });
        write(words, missing.length === 1 ? `${missing[0]}?` : "?");
      },
    );
  }

  /** Return anchors on the right of an entry, as far as the next stack; none if it isn't drawn. @param {string} node @param {number} index */
  besideOf(node, index) {
    const cell = this.boxOf({ node, index });
    if (cell === null || this.shown === null) return [];
    const room = roomBeside(this.shown.layout, node);
    const gap = room < 48 ? 4 : 10; // A word in a narrow gap mustn't touch the next stack.
    const length = Math.floor(room / 12);
    return Array.from({ length }, (_, step) => nextTo(cell, ["right"], gap + 12 * step, step / 10)).flat();
  }

  /** Return whether a cell stands for a write that its node lacks, instead of the empty entry that its node has there. @param {string} node @param {number} index */
  isCovered(node, index) {
    const row = this.shown?.rows.find((each) => each.index === index);
    if (!this.shown || row?.cells[node].entry?.kind !== "noop" || row.cells[node].isFollowed) return false;
    const hasWrite = Object.values(row.cells).some(({ entry, gone }) => gone || entry?.operation);
    const isHidden = hiddenBy(this.shown.layout.look).includes("bookkeeping");
    return hasLoss(row) || row.cells[node].gone !== null || (isHidden && hasWrite);
  }

  get indexes() {
    return this.shown?.rows.map(({ index }) => index);
  }

  /** @param {Spot} spot */
  boxOf(spot) {
    return this.shown && boxIn(this.shown, spot);
  }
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
  return {
    root,
    back: shape("rect", { class: "back", rx: 12 }, root),
    head: shape("text", { "font-size": 11 }, root),
  };
}

/** Draw the back of a node's column, and return the column's box. @param {SVGElement} back @param {Layout} layout @param {string} node @param {Space} space */
export function drawBack(back, layout, node, space) {
  const { x, y } = layout.nodes[node];
  const width = Math.min(layout.chip.width + 14, layout.column - 2);
  set(back, { x: x - width / 2, y, width, height: layout.tops.sideNames + 2 - y });
  return space.register("column", columnOf(layout, node));
}

/** Draw the back of a stack, and count what its rows don't show. @param {ReturnType<typeof makeLog>} figure @param {string} node @param {Shown} shown @param {Space} space */
function drawLog(figure, node, { state, layout, rows }, space) {
  const { look } = layout;
  const replica = replicaOf(state, node);
  const column = drawBack(figure.back, layout, node, space);
  const end = Math.min(lastIndex(replica), rows[rows.length - 1].index);
  const drawn = rows.filter(({ index }) => index <= end).map(({ index }) => index);
  const skipsAll = hiddenBy(look).includes("bookkeeping") || rows.length <= 2;
  const skipped = replica.log.filter(
    (each) => isBookkeeping(each) && (skipsAll || each.index > (drawn.at(-1) ?? end)),
  );
  const count =
    end - drawn.length - skipped.filter(({ index }) => index <= end && !drawn.includes(index)).length;
  // A fold counts its own entries.
  const top = Math.min(end, rows[0].index - 1);
  const above = rows[0].isApart ? top - skipped.filter(({ index }) => index <= top).length : count;
  // Above recycled entries, a count would suggest that the node still has them.
  const isCounted = above > 0 && !look.isCompact && !rows[0].cells[node]?.isRecycled;
  const earlier = isCounted ? `${above} earlier` : "";
  // The rows show a small lag by themselves.
  const lags = look.isBare || look.marks?.includes("lag") === false ? [] : lagsOf(state, node, look.isPlain);
  const lag = lagWords(lags.filter(({ count, what }) => count >= rows.length || what === "not applied"));
  const isRinged = look.spot && "node" in look.spot && look.spot.node === node && !look.spot.index;
  set(figure.head, { class: lag ? "lag" : "title" });
  space.offer(figure.head, {
    kind: "lag",
    wordings: lag ? [lag, ...lags.map((each) => lagWords([each]))] : [earlier, earlier && `+${above}`],
    widthMax: layout.column - 4,
    anchors:
      isRinged && !lag ? [] : [...nextTo(column, ["above"], 1.5), ...nextTo(column, ["aboveRight"], 2, 1)],
  });
  const name = `${node}’s ${skinOf(state)?.logName(state, node) ?? "log"}`;
  set(figure.root, {
    class: `log ${state.nodes[node].state === "dead" ? "dead" : replica.role}`,
    "data-log": node,
    "aria-label": [`${name}: ${counted(count + drawn.length, "entry")}`, lagWords(lags)]
      .filter(Boolean)
      .join(", "),
  });
}
