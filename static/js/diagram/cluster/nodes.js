/** The nodes: a circle each, with letter, role and term. */
import { capital, counted } from "../../core/phrases.js";
import { hasMixedElections, lastIndex, majority, replicaOf } from "../../core/state.js";
import { dialectOf, roleLabels, skinOf, wordsOf } from "../../core/vocabulary.js";
import { centred, padded } from "../layout/box.js";
import { circleOf } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { CORRIDOR } from "../layout/space.js";
import { apartWords } from "../logs/lag.js";
import { hiddenBy } from "../look.js";
import { clamp, Keyed, makeGrip, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { hasReadValues, readValueOf } from "./read-values.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Record<"root" | "grip" | "halo" | "chosen" | "body" | "stripes" | "cross" | "bars" | "crown" | "letter" | "role" | "term", SVGElement>} NodeFigure */

export const CROWN = "M-15,0l3,-13l7,7l5,-10l5,10l7,-7l3,13z";

/** Return whether a lesson shows nodes that all take writes, as equals. @param {ClusterState} state @param {Layout["look"]} look */
export const hasWriters = (state, { shows }) =>
  shows.includes("writers") &&
  Object.keys(state.nodes).every((node) => replicaOf(state, node).role === "leader");

export class Nodes {
  /** @param {Element} layer */
  constructor(layer) {
    /** @type {Keyed<NodeFigure>} */
    this.figures = new Keyed(() => makeNode(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {string | null} selected @param {Space} space */
  draw(state, layout, selected, space) {
    const { isPlain, isGradual, topics } = layout.look;
    const labels = roleLabels(state, !isPlain);
    // In a lesson about several leaders, none of them has replaced another.
    const isMultiLeader = (isGradual && topics.includes("multi-leader")) || dialectOf(state).hasEquals;
    const areWriters = hasWriters(state, layout.look);
    const common = layout.look.shows.includes("machines")
      ? capital(wordsOf(state).node)
      : areWriters
        ? "Writer"
        : null;
    const [leader] = state.leaders;
    this.figures.update(Object.keys(state.nodes), String, (figure, node) => {
      const isRival =
        node !== leader && state.nodes[node].state !== "dead" && replicaOf(state, node).role === "leader";
      const { state: status, condition = "dead" } = state.nodes[node];
      const own = labels[isRival && isMultiLeader ? (leader ?? node) : node];
      const label = common && status === "dead" ? condition : (common ?? own);
      drawNode(figure, node, state, label, layout, selected, isRival && !isMultiLeader && !areWriters);
      if (common) for (const mark of [figure.crown, figure.halo]) show(mark, false);
      drawLabels(figure, node, state, label, layout, space);
    });
  }

  /** Return the boxes of a node's labels that reach out of its circle, from its centre. @param {string} node @param {number} radius */
  labelsOutside(node, radius) {
    const figure = this.figures.used.get(node);
    return (figure ? [figure.role, figure.term] : [])
      .filter((label) => getComputedStyle(label).display !== "none")
      .map((label) => /** @type {SVGTextElement} */ (label).getBBox())
      .filter(({ y, width, height }) => width > 0 && y + height > radius + 4);
  }

  /** Return a node's focusable element. @param {string} node */
  element(node) {
    return this.figures.used.get(node)?.grip ?? null;
  }
}

/** @param {Element} layer @returns {NodeFigure} */
function makeNode(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    chosen: shape("circle", { class: "chosen" }, root),
    halo: shape("circle", { class: "halo" }, root),
    body: shape("circle", { class: "body" }, root),
    stripes: shape("circle", { class: "stripes" }, root),
    cross: shape("path", { class: "cross" }, root),
    bars: shape("path", { class: "bars" }, root),
    crown: shape("path", { class: "crown", d: CROWN }, root),
    letter: shape("text", { class: "letter" }, root),
    role: shape("text", { class: "role" }, root),
    term: shape("text", { class: "term" }, root),
    grip: makeGrip("circle", root, "node"),
  };
}

/** @param {NodeFigure} figure @param {string} node @param {ClusterState} state @param {string} label @param {Layout} layout @param {string | null} selected @param {boolean} isOld */
function drawNode(figure, node, state, label, layout, selected, isOld) {
  const { state: condition } = state.nodes[node];
  const replica = replicaOf(state, node);
  const { radius, hasLabelsInside } = layout;
  const isDead = condition === "dead";
  const isLeading = !isDead && replica.role === "leader";
  const isInside = hasLabelsInside && !isDead; // A dead node's cross would cover a label inside the circle.
  const isFollowing = !isDead && replica.role === "follower";
  // A lesson hides the status that would explain it.
  const isLoose = isFollowing && !layout.look.isGradual && skinOf(state)?.isAwaited(state, node) === false;
  const { x, y } = layout.nodes[node];
  set(figure.root, {
    "data-kind": "node",
    "data-id": node, // So that the label outside the circle is clickable too.
    class: `node ${isDead ? "dead" : replica.role} ${condition}${isOld ? " old" : ""}${isLoose ? " loose" : ""}${node === selected ? " selected" : ""}`,
    transform: `translate(${x},${y})`,
  });
  set(figure.grip, { r: radius, "data-id": node, "aria-label": nodeName(state, node, label, layout) });
  set(figure.body, { r: radius });
  set(figure.halo, { r: radius + 9 });
  set(figure.chosen, { r: radius + 14 });
  show(figure.halo, isLeading && (layout.hasRole || !layout.isStacked)); // It would cross the stack's head.
  show(figure.chosen, node === selected);
  show(figure.stripes, condition === "paused");
  set(figure.stripes, { r: radius - 2 });
  show(figure.cross, isDead);
  set(figure.cross, { d: cross(radius * 0.78), "stroke-width": Math.max(5, radius * 0.12) });
  show(figure.bars, condition === "paused");
  set(figure.bars, { d: "M-5,-7V7M5,-7V7", transform: `translate(${radius * 0.74},${-radius * 0.74})` });
  show(figure.crown, isLeading);
  const scale = radius / 64; // Scale of everything inside the circle.
  set(figure.crown, {
    transform: `translate(0,${isInside ? -radius * 0.63 : -radius * 0.36}) scale(${isInside ? Math.min(1.15, scale).toFixed(2) : Math.min(0.72, radius / 32).toFixed(2)})`,
  });
}

/** Write a node's letter, role and status: inside its circle if they fit, or else below. @param {NodeFigure} figure @param {string} node @param {ClusterState} state @param {string} label @param {Layout} layout @param {Space} space */
function drawLabels(figure, node, state, label, layout, space) {
  const { radius, hasLabelsInside, hasStatus, look } = layout;
  const { fenced, condition = "dead" } = state.nodes[node];
  const replica = replicaOf(state, node);
  const isDead = state.nodes[node].state === "dead";
  const isLeading = !isDead && replica.role === "leader";
  const isInside = hasLabelsInside && !isDead;
  const scale = radius / 64;
  const origin = layout.nodes[node];
  const circle = space.register("circle", circleOf(layout, node));
  space.corridors.push([padded(circle, 9, 0), CORRIDOR]); // Its halo or its timer.
  const isTermInside =
    !hasStatus && !isDead && !isLeading && radius >= 28 && !skinOf(state) && !look.isCompact;
  const letterSize = isInside ? Math.round(26 * scale) : Math.round(clamp(18, radius * 0.6, 30));
  write(figure.letter, node);
  set(figure.letter, {
    y: Math.round(
      isInside ? (isLeading ? 5 : -1) * scale : letterSize * (isLeading ? 0.52 : isTermInside ? 0 : 0.36),
    ),
    "font-size": letterSize,
  });

  const role = isDead ? condition : label;
  const roleSize = isInside ? clamp(11, Math.round(13 * scale), 15) : 12;
  let roleY = radius + (isLeading || (look.isLargePrint && hasReadValues(layout)) ? 22 : 18);
  if (isInside) roleY = Math.round((isLeading ? 24 : 19) * scale);
  else if (hasLabelsInside) roleY = radius + 4; // In the place of its value.
  show(figure.role, layout.hasRole);
  write(figure.role, role);
  set(figure.role, { y: roleY, "font-size": roleSize });
  if (layout.hasRole && !isInside)
    space.register(
      "role",
      centred({ x: origin.x, y: origin.y + roleY - 4 }, textWidth(role, `600 ${roleSize}px ${SANS}`), 11),
    );

  const status = isTermInside ? statusOf(state, node) : termLine(state, node, layout);
  const isUsual = status === `term ${replica.term}`;
  const isNews = fenced || replica.role === "candidate";
  const hidesTerm = hiddenBy(look).includes("term") && (isUsual || (look.isGradual && !isNews));
  const isShown =
    ((hasStatus && !isDead) || isTermInside) && !hidesTerm && !hiddenBy(look).includes("statuses");
  const y = isTermInside ? 15 : roleY + Math.max(12, Math.round(16 * scale));
  show(figure.term, isShown);
  set(figure.term, { class: `term${fenced ? " fenced" : ""}${isUsual ? " usual" : ""}`, "font-size": 11 });
  const isWithin = isInside && Math.hypot(textWidth(status, `11px ${SANS}`) / 2, y) <= radius - 1;
  if (isWithin || isTermInside || !isShown) {
    write(figure.term, status);
    return set(figure.term, { x: 0, y });
  }
  const below = nextTo(circle, ["below"], isInside ? 9 : roleY - radius + 2);
  const anchors = [...below, ...nextTo(circle, ["right", "left"], 11, 1)];
  space.offer(figure.term, { kind: "status", wordings: [status], anchors, origin });
}

/** @param {ClusterState} state @param {string} node */
export const isLimited = (state, node) =>
  Number(state.nodes[node].settings.capacity ?? state.settings.capacity) > 0;

/** Return a node's term, or what its system says about it instead. @param {ClusterState} state @param {string} node */
export const statusOf = (state, node) =>
  dialectOf(state).hasEquals
    ? ""
    : (skinOf(state)?.status(state, node) ?? `term ${replicaOf(state, node).term}`);

/** @param {number} arm */
export const cross = (arm) => `M${-arm},${-arm}L${arm},${arm}M${arm},${-arm}L${-arm},${arm}`;

/** @param {ClusterState} state @param {string} node @param {Layout} layout */
function termLine(state, node, layout) {
  const replica = replicaOf(state, node);
  if (state.nodes[node].fenced) return "⊘ fenced";
  if (replica.handing_over_to)
    return `to ${replica.handing_over_to}${skinOf(state) ? "" : `, term ${replica.term}`}`;
  if (replica.role !== "candidate") return statusOf(state, node);
  const { needed, voters } = majority(state);
  // Beside a leader, a candidate with only its own vote matters for its rising term.
  const isAlone = replica.votes.length === 1 && state.leaders[0] !== null;
  if (isAlone || (layout.isNarrow && !layout.hasLabelsInside) || hasMixedElections(state))
    return statusOf(state, node);
  if (layout.look.isAsking) return statusOf(state, node); // The size of a majority may be the answer.
  if (["terms", "votes"].every((mark) => layout.look.marks?.includes(mark))) return statusOf(state, node);
  // The lane's votes have the count, and a small circle has no room for both.
  if (layout.hasLabelsInside && layout.radius < 48) return `needs ${needed}`;
  const isShort = layout.hasLabelsInside || layout.column < 150;
  return `${isShort ? "" : `term ${replica.term}: `}${replica.votes.length} of ${voters} votes`;
}

/** Return a node's accessible name. @param {ClusterState} state @param {string} node @param {string} label @param {Layout} layout */
function nodeName(state, node, label, layout) {
  const { look } = layout;
  const replica = replicaOf(state, node);
  const condition = state.nodes[node].state;
  const late = apartWords(state, node);
  const { busy_percent: busy, requests_waiting: queue } = state.nodes[node];
  const work = isLimited(state, node) && condition !== "dead" ? `, ${busy}% busy, ${queue} waiting` : "";
  const votes = replica.role === "candidate" ? `, ${counted(replica.votes.length, "vote")}` : "";
  // A lesson leaves out what it hasn't introduced, and its logs speak for themselves.
  const { hasEquals } = dialectOf(state);
  const status =
    hasEquals || (look.isGradual && hiddenBy(look).includes("term")) ? "" : `, ${statusOf(state, node)}`;
  const length = hasEquals || look.isGradual ? "" : `, ${counted(lastIndex(replica), "entry")}`;
  const value = look.isCloseUp || hasReadValues(layout) ? readValueOf(state, node) : "";
  return `Node ${node}, ${label}${condition === "paused" ? ", paused" : ""}${state.nodes[node].fenced ? ", fenced" : ""}${status}${votes}${length}${late === "" ? "" : `, ${late}`}${work}${value && `, readers see ${value}`}`;
}
