/**
 * The rows of a run that starts from given logs, as an exercise prints them: whole, with a term in each cell.
 * Beside each row stand its node's vote and the leader's next index for it.
 */
import { lastIndex, replicaOf } from "../../core/state.js";
import { ANSWERS_HEIGHT } from "../layout/row-sizes.js";
import { clamp, Keyed, MONO, offerWhole, set, shape, show, textWidth, write } from "../svg.js";
import { entryWords, TERM_COLOURS, termColour } from "./entries.js";

/** @import { Cell } from "./aligned.js" */
/** @import { CellFigure } from "./cells.js" */
/** @import { Drawn } from "./rows.js" */

/** The widths beside the rows: for the next index, a vote with its reason, and a vote alone. */
const ASIDE = { next: 38, reason: 128, sign: 20 };
/** The badges, and the margins on both sides. */
const AROUND = 52;
/** The reasons give way if they'd leave a column less than this. */
const PITCH_ROOMY = 19;
/** The same on a slide once a node has won, when a cell may have to hold a struck entry too. */
const PITCH_REPAIRED = 50;
/** Logs that grow stay whole up to this length, if there's room. */
const GROWN_MAX = 24;

const NO_VOTE = { tone: "", why: "", says: "" };

/**
 * Return how many columns to draw, and the width beside them.
 * @param {ClusterState} state
 * @param {number} width
 * @param {Partial<import("../look.js").Look>} [look]
 */
export function castOfWhole(state, width, { isFilm, isLargePrint } = {}) {
  const logs = String(state.settings.logs)
    .split("/")
    .map((log) => log.split(","));
  // A winner adds an entry of its own.
  const given = 1 + Math.max(2, ...logs.map(({ length }) => length));
  const pitchMin = isFilm && isLargePrint && state.leaders[0] !== null ? PITCH_REPAIRED : PITCH_ROOMY;
  const hasRoom = (/** @type {number} */ aside) => width - AROUND - aside >= given * pitchMin;
  const aside = [ASIDE.next + ASIDE.reason, ASIDE.reason].find(hasRoom) ?? ASIDE.sign;
  const fitting = (/** @type {number} */ pitch) => Math.floor((width - AROUND - aside) / pitch);
  const digits = Math.max(...logs.flat().map(({ length }) => length));
  const last = Math.max(...Object.keys(state.nodes).map((node) => lastIndex(replicaOf(state, node))));
  const wanted = clamp(given, last, Math.min(GROWN_MAX, fitting(PITCH_ROOMY)));
  return { columns: clamp(2, wanted, fitting(3 + 7 * digits)), aside };
}

/** @param {CellFigure & { strike?: SVGElement }} figure @param {Cell} cell @param {{ width: number, height: number }} size */
export function drawTerm(figure, { entry, goneTerm, isLost, isFlushed, isCommitted }, { width, height }) {
  const term = String(entry?.term ?? goneTerm ?? "");
  // The colours repeat, so every other round of them is solid.
  const isSolid = entry !== null && Math.ceil(entry.term / TERM_COLOURS) % 2 === 0;
  const look = entry
    ? `term-${termColour(entry.term)} ${isSolid ? "solid" : "tinted"} ${isFlushed ? "flushed" : "received"}`
    : term
      ? "dropped"
      : "empty";
  set(figure.root, {
    class: `cell ${look}${isLost ? " lost" : ""}`,
    "data-operation": entry?.operation ?? "",
  });
  const full = entry?.key ? `${term} ${entry.label}` : term;
  // A replaced entry stays beside the one that took its place, or else equal logs would hide what happened.
  const old = entry && goneTerm !== undefined && goneTerm !== entry.term ? String(goneTerm) : "";
  const oldWidth = textWidth(old, `12px ${MONO}`) + 5;
  const hasOld = old !== "" && oldWidth + textWidth(term, `12px ${MONO}`) <= width - 2;
  const left = hasOld ? Math.max(oldWidth, Math.min(width / 2, 24)) : 0;
  const label = textWidth(full, `11px ${MONO}`) <= width - left - 4 ? full : term;
  const size = textWidth(label, `14px ${MONO}`) <= width - left - 4 ? 14 : 11;
  set(figure.box, { x: left, width: width - left, height, rx: Math.min(5, width / 4) });
  write(figure.label, label);
  set(figure.label, { x: (left + width) / 2, y: height / 2 + size * 0.36, "font-size": size });
  show(figure.gone, hasOld);
  write(figure.gone, hasOld ? old : "");
  set(figure.gone, { x: left / 2, y: height / 2 + 4.3 });
  const struck = hasOld ? left : entry === null && term ? width : 0;
  figure.strike ??= shape("path", { class: "struck" }, figure.root);
  set(figure.strike, { d: struck ? `M${struck / 2 - 5},${height / 2 - 5}l10,10` : "" });
  offerWhole(figure.root, "", entry && entry.kind !== "given" ? `${entryWords(entry)}, of term ${term}` : "");
  show(figure.term, false);
  show(figure.tick, isCommitted);
  set(figure.tick, { transform: `translate(${width - 3},2) scale(${width < 30 ? 0.55 : 0.75})` });
}

/** Return a node's part in the last election: a sign, a few words, and a sentence. @param {GivenLogsState} given @param {string} node */
function voteOf({ candidate, is_trial, votes }, node) {
  if (node === candidate) return { tone: "yes", why: "its own vote", says: `${node} asked for votes.` };
  if (!votes[node]) return NO_VOTE;
  const { is_granted, why } = votes[node];
  const tone = is_granted ? "yes" : "no";
  return {
    tone,
    why,
    says: `${node} said ${tone} to ${candidate}${is_trial ? " in a pre-vote" : ""}: ${why}.`,
  };
}

export class Beside {
  /** @param {Element} layer */
  constructor(layer) {
    this.root = shape("g", { class: "beside" }, layer);
    const heading = () => shape("text", { class: "heading", "aria-hidden": "true" }, this.root);
    this.nextTitle = heading();
    this.voteTitle = heading();
    this.key = heading();
    this.rows = new Keyed(() => {
      const root = shape("g", { role: "img" }, this.root);
      const [next, vote] = [shape("text", { class: "next" }, root), shape("text", {}, root)];
      return { root, next, vote, caret: shape("path", { class: "caret" }, root) };
    });
  }

  /** @param {Drawn} drawn @param {{ pitch: number, width: number, height: number }} grid @param {boolean} hasNote true if the line below the rows is taken */
  draw({ state, layout, columns, xs }, { pitch, width, height }, hasNote) {
    const {
      given,
      leaders: [leader],
    } = state;
    if (given === undefined) return;
    const nodes = Object.keys(state.nodes);
    const [hasNumbers, hasReasons] = [layout.aside > ASIDE.reason, layout.aside >= ASIDE.reason];
    const end = xs[xs.length - 1] + pitch;
    const voteX = end + (hasNumbers ? ASIDE.next : 0) + 6;
    const edges = new Map(columns.map(({ index }, position) => [index, xs[position]]));
    edges.set(columns[columns.length - 1].index + 1, end);
    // A lesson that introduces marks one at a time hasn't explained the next index.
    const hasNext = leader !== null && nodes.length > 1 && !layout.look.isGradual;
    write(this.nextTitle, hasNext && hasNumbers ? "next" : "");
    set(this.nextTitle, { x: end + 7, y: ANSWERS_HEIGHT - 8 });
    const cells = columns[1].index > 2 ? "Earlier entries don’t fit" : "Cells show terms";
    const asks = hasReasons ? `${given.is_trial ? "pre-vote" : "vote"} for ` : "";
    const newest = (/** @type {string} */ node) => replicaOf(state, node).log.at(-1)?.term;
    // On a slide, the votes give way once the logs that they compared have been replaced.
    const isRepairing =
      leader !== null && nodes.some((node) => node !== leader && newest(node) === newest(leader));
    const hasVotes = !(layout.look.isFilm && isRepairing && newest(leader) === replicaOf(state, leader).term);
    const hasStruck = columns.some(({ cells }) =>
      Object.values(cells).some(({ entry, goneTerm }) => goneTerm !== undefined && goneTerm !== entry?.term),
    );
    const arrows = hasNext ? ` Arrows show ${leader}’s next index.` : "";
    write(this.voteTitle, hasVotes && given.candidate ? `${asks}${given.candidate}?` : "");
    set(this.voteTitle, { x: voteX, y: ANSWERS_HEIGHT - 8 });
    write(
      this.key,
      hasNote ? "" : `${cells}.${arrows || (hasStruck ? " Struck entries were discarded." : "")}`,
    );
    set(this.key, { x: xs[0], y: ANSWERS_HEIGHT + nodes.length * layout.rowPitch + 13 });
    this.rows.update(nodes, String, (figure, node) => {
      const next = hasNext ? (given.next[node] ?? 0) : 0;
      const { tone, why, says } = hasVotes ? voteOf(given, node) : NO_VOTE;
      const label = `${says}${next ? ` ${leader}’s next index for ${node} is ${next}.` : ""}`.trim();
      set(figure.root, {
        transform: `translate(0,${ANSWERS_HEIGHT + nodes.indexOf(node) * layout.rowPitch + height / 2})`,
        "data-row": node,
        "aria-label": label,
        "aria-hidden": String(label === ""),
      });
      write(figure.next, next && hasNumbers ? String(next) : "");
      set(figure.next, { x: end + ASIDE.next / 2, y: 4.5 });
      write(figure.vote, tone && `${tone === "yes" ? "✓" : "✗"} ${hasReasons ? why : ""}`);
      set(figure.vote, { class: `ballot ${tone}`, x: voteX, y: 4.5 });
      show(figure.caret, edges.has(next));
      const length = Math.min(10, width / 2.5);
      set(figure.caret, { d: `M${(edges.get(next) ?? 0) - 3},-7l${length},7l${-length},7z` });
    });
  }
}
