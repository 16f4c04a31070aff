/**
 * The lanes: a line from each leader and candidate past all nodes, with a drop and a box for each of them,
 * and the sum over the speaker. Facts about one link, such as a cut or a latency, stand over the listener's
 * box.
 */
import { counted, duration, EXACT } from "../../core/phrases.js";
import { hasMixedElections, replicaOf } from "../../core/state.js";
import { dialectOf, skinOf } from "../../core/vocabulary.js";
import { centred, padded } from "../layout/box.js";
import { circleOf } from "../layout/layout.js";
import { nextTo } from "../layout/placer.js";
import { isClient, landingY, laneY, portOf } from "../layout/wires.js";
import { hiddenBy, isSpare } from "../look.js";
import { fit, Keyed, SANS, set, shape, show, write } from "../svg.js";
import { isSilent, overtaken, rivalsOf, roleOf, speakersOf, tallyOf } from "./speakers.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Mark, Tally } from "./speakers.js" */
/** @typedef {{ node: string, lane: number, role: string, tally: Tally | null }} Speaker */
/** @typedef {{ key: string, speaker: Speaker, node: string, trouble: Trouble, mark: Mark | null, name: string }} Drop */
/** @typedef {Record<"root" | "hit" | "line" | "head" | "gap" | "slashes" | "tag", SVGElement>} LinkFigure */
/** @typedef {Record<"root" | "stretch" | "trace" | "ends" | "fetches" | "reverse" | "box" | "sign" | "name", SVGElement> & { link: LinkFigure }} DropFigure */
/** @typedef {Record<"root" | "line" | "beyond", SVGElement> & { cuts: Keyed<{ root: SVGElement }> }} LaneFigure */
/** @typedef {Record<"root" | "box" | "sum", SVGElement>} HubFigure */
/** @typedef {{ isCut: boolean, namesEnds?: boolean, tag: string }} Trouble */

const SLASHES = "M-7,6L-1,-6M1,6L7,-6";
const CUT_SIZE = 16;
const DOT = "M0,0H0.01";
const TICK = "M-5,0.5L-1.5,4L5.5,-4";
const CROSS = "M-4,-4L4,4M4,-4L-4,4";
/** @type {Record<Mark, string>} */
const SIGNS = { open: "", given: DOT, counted: TICK, refused: CROSS, gone: "M-4,0H4" };
/** The space a latency needs to name its direction, and to say that it's the same in both. */
const DIRECTION_WIDTH = 80;
const EACH_WAY_WIDTH = 120;
/** The least size of a target for a finger, in CSS pixels. The style sheet makes each `.hit` this wide. */
const TARGET_PX = 24;

export class Lanes {
  /** @param {Element} layer @param {Element} above a layer over the messages */
  constructor(layer, above) {
    const below = shape("g", {}, layer); // A later lane mustn't cross out the ticks.
    /** @type {Keyed<LaneFigure>} */
    this.lines = new Keyed(() => makeLane(below));
    /** @type {Keyed<DropFigure>} */
    this.drops = new Keyed(() => makeDrop(layer));
    /** @type {Keyed<HubFigure>} */
    this.hubs = new Keyed(() => makeHub(above));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    // Beside its successor's, a frozen leader's arrows would look as if both were sending.
    const isFrozen = (/** @type {string} */ node) =>
      isSpare(state, layout.look) && state.nodes[node].state === "paused" && node !== state.leaders[0];
    const speakers = speakersOf(state)
      .filter(({ lane }) => lane < 4)
      .map((each) =>
        isSilent(state, each.node) || isFrozen(each.node)
          ? { ...each, role: "silent", tally: null }
          : { ...each, role: roleOf(state, each.node), tally: tallyOnLane(state, layout, each.node) },
      );
    this.lines.update(
      speakers,
      ({ node }) => node,
      (figure, speaker) => {
        const former = speaker.node === state.leaders[0] || dialectOf(state).hasEquals ? "" : " former";
        set(figure.root, { class: `speaker ${speaker.role}${former}${overtaken(state, speaker.node)}` });
        drawLane(figure, speaker, layout, state, space);
      },
    );
    this.drops.update(
      speakers.flatMap((speaker) => dropsOf(state, layout, speaker)),
      ({ key }) => key,
      (figure, drop) => drawDrop(figure, drop, layout, state, space),
    );
    this.hubs.update(
      speakers.filter(
        ({ tally }) =>
          tally !== null &&
          (!layout.isStacked || layout.look.isGradual) &&
          !hiddenBy(layout.look).includes("counts"),
      ),
      ({ node }) => node,
      (figure, speaker) => drawHub(figure, speaker, layout, state, space),
    );
  }
}

/** Return what a speaker counts on its lane. Stacks show copies and their confirmations themselves. @param {ClusterState} state @param {Layout} layout @param {string} node */
function tallyOnLane(state, { isStacked, lanes, look }, node) {
  const tally = tallyOf(state, node);
  if (look.isGradual && !look.topics.includes("majority") && tally?.kind !== "quorum") return null;
  if (tally === null) return null;
  const only = (/** @type {Mark[]} */ ...kinds) => ({
    ...tally,
    marks: Object.fromEntries(Object.entries(tally.marks).filter(([, mark]) => kinds.includes(mark))),
  });
  // Many lanes lie too close together for the votes that haven't been cast.
  if (lanes > 2 && tally.kind === "votes" && !tally.isMet) return only("given", "counted");
  if (!isStacked) return tally;
  if (tally.kind === "copies") return null;
  // Once an election is won, only the votes that won it are worth a mark. A plain picture soon drops those too.
  const { commit_index, log, term } = replicaOf(state, node);
  const isSettled = log.some((entry) => entry.term === term && entry.index <= commit_index);
  // Traffic never replaces the votes with a write's copies, so they would stay for good.
  const hasTraffic = Object.values(state.clients).some(({ load }) => load.write !== null);
  if (isSettled && (hasTraffic || look.isCloseUp || hiddenBy(look).includes("bookkeeping"))) return null;
  return tally.isMet ? only("counted") : tally;
}

/** Return whether each lane ends at the border of its side, because another speaker needs the room beyond it. @param {ClusterState} state @param {Layout} layout */
const endsAtBorder = ({ groups }, { lanes }) => lanes > 1 && groups !== null;

/** @param {Element} layer @returns {LaneFigure} */
function makeLane(layer) {
  const root = shape("g", {}, layer);
  const [beyond, line] = ["beyond", "line"].map((name) => shape("path", { class: name }, root));
  const cuts = new Keyed(() => {
    const cut = shape("g", {}, root);
    shape("circle", { class: "gap", r: 9 }, cut);
    shape("path", { class: "slashes", d: SLASHES }, cut);
    return { root: cut };
  });
  return { root, line, beyond, cuts };
}

/** Draw a lane past the whole row, and down to its speaker. Beyond a cut, it's faint. @param {LaneFigure} figure @param {Speaker} speaker @param {Layout} layout @param {ClusterState} state @param {Space} space */
function drawLane(figure, { node, lane, role }, layout, state, space) {
  const port = portOf(layout, lane);
  const [own, y] = [layout.nodes[node].x + port, laneY(layout, lane)];
  const row = Object.keys(layout.nodes);
  const ends = [row[0], row[row.length - 1]];
  const [left, right] = ends.map((end) => layout.nodes[end].x + port);
  const cuts = ends.map((end) => sharedCutX(state, layout, node, end));
  const [from, to] = [cuts[0] ?? left, cuts[1] ?? right];
  set(figure.line, { d: `M${from},${y}H${to}M${own},${y}V${landingY(layout, lane).toFixed(1)}` });
  space.reserve(
    [from, to].map((x) => ({ x, y })),
    role !== "silent",
  );
  for (const x of cuts) if (x !== null) space.register("cut", centred({ x, y }, CUT_SIZE));
  show(figure.beyond, !endsAtBorder(state, layout));
  set(figure.beyond, { d: `M${left},${y}H${from}M${to},${y}H${right}` });
  figure.cuts.update(
    cuts.filter((x) => x !== null),
    String,
    ({ root }, x) => set(root, { transform: `translate(${x},${y})` }),
  );
}

/** Return one drop for each node; the speaker's own has just a box. @param {ClusterState} state @param {Layout} layout @param {Speaker} speaker @returns {Drop[]} */
function dropsOf(state, layout, speaker) {
  const isApart = (/** @type {string} */ node) =>
    endsAtBorder(state, layout) && isWalled(state, speaker.node, node);
  return Object.keys(state.nodes)
    .filter((node) => !isApart(node))
    .map((node) => {
      const pair = [speaker.node, node].sort();
      const isOwn = node === speaker.node;
      const trouble = isOwn
        ? { isCut: false, tag: "" }
        : troubleBetween(state, layout.look, speaker.node, node, layout.column);
      const said = trouble.tag;
      // The names of the sides say enough, and so does a cut that several links share.
      if (
        isWalled(state, speaker.node, node) ||
        (said === "cut" && sharedCutX(state, layout, speaker.node, node))
      )
        trouble.tag = "";
      const mark = speaker.tally?.marks[node] ?? null;
      const answer =
        isOwn || mark === null ? "" : `, ${markWords(/** @type {Tally} */ (speaker.tally), mark)}`;
      return {
        key: `${speaker.node}>${node}`,
        speaker,
        node,
        trouble,
        mark,
        name: isOwn ? node : `Link ${pair.join(" and ")}${said && `, ${said}`}${answer}`,
      };
    });
}

/** Describe a box for a screen reader. @param {Tally} tally @param {Mark} mark */
function markWords({ kind, what }, mark) {
  if (mark === "gone") return "dead";
  if (kind === "quorum") return mark === "counted" ? "answer counted" : "no answer counted";
  if (kind === "votes")
    return {
      open: "no vote yet",
      given: "vote on its way",
      counted: "voted for it",
      refused: "vote refused",
    }[mark];
  const has = { open: "doesn’t have", given: "has", counted: "has confirmed", refused: "refused" }[mark];
  return `${has} ${what}`;
}

/**
 * Describe what's wrong with a link: cut, slow or lossy. `A → C 4 s` means that messages from A take 4 s to
 * reach C.
 * @param {ClusterState} state @param {Layout["look"]} look @param {string} a @param {string} b
 * @param {number} [room] the space for it @returns {Trouble}
 */
export function troubleBetween(state, look, a, b, room = DIRECTION_WIDTH) {
  const there = state.links[`${a}>${b}`];
  const back = state.links[`${b}>${a}`];
  if (there?.cut || back?.cut) {
    const isBoth = there?.cut && back?.cut;
    return {
      isCut: true,
      namesEnds: !isBoth,
      tag: isBoth ? "cut" : there?.cut ? `cut ${a} → ${b}` : `cut ${b} → ${a}`,
    };
  }
  const [onUs, backUs] = [there?.latency_us ?? -1, back?.latency_us ?? -1];
  const latency = duration(Math.max(onUs, backUs), EXACT);
  const [from, to] = onUs > backUs ? [a, b] : [b, a];
  const isBrief = look.isPlain && !isClient(from);
  const oneWay = isBrief ? `${latency} from ${from}` : `${from} → ${to} ${latency}`;
  // After a failover, the same place on the lane stands for another link.
  const bothWays = isClient(a) || a === "A" ? " each way" : ` to and from ${a}`;
  const slow =
    onUs === backUs
      ? `${latency}${room >= EACH_WAY_WIDTH ? bothWays : ""}`
      : room < DIRECTION_WIDTH
        ? latency
        : oneWay;
  const loss = Math.max(there?.loss_percent ?? 0, back?.loss_percent ?? 0);
  const usual = isClient(a) ? "client-latency" : "latency";
  const isNamed = look.namesSlowLinks && !state.regions && Math.max(onUs, backUs) > +state.settings[usual];
  const named = room < DIRECTION_WIDTH ? "slow" : `slow: ${onUs === backUs ? latency : oneWay}`;
  const words = [isNamed ? named : Math.max(onUs, backUs) >= 0 ? slow : "", loss > 0 ? `${loss}% loss` : ""];
  const namesEnds = onUs !== backUs && room >= DIRECTION_WIDTH && !isBrief;
  return { isCut: false, namesEnds, tag: words.filter(Boolean).join(", ") };
}

/** Return whether a partition separates two ends. One that's on no side reaches them all. @param {ClusterState} state @param {string} a @param {string} b */
export function isWalled({ groups }, a, b) {
  const [one, other] = [a, b].map((end) => groups?.find((group) => group.includes(end)));
  return one !== undefined && other !== undefined && one !== other;
}

/** Return whether a cut stops what a speaker says. Followers that fetch need both directions. @param {ClusterState} state @param {string} speaker @param {string} node */
const isBlocked = (state, speaker, node) =>
  Boolean(
    state.links[`${speaker}>${node}`]?.cut ||
    (dialectOf(state).fetches && state.links[`${node}>${speaker}`]?.cut),
  );

/** @param {ClusterState} state @param {string} leader @param {string} node */
const fetchesFrom = (state, leader, node) =>
  node !== leader &&
  !isBlocked(state, leader, node) &&
  skinOf(state)?.isConnected(state, leader, node) !== false;

/**
 * Return the x at which a lane is cut on its way to a node. A lane counts as cut only where nobody behind that
 * point can be reached. Otherwise this returns null, and a cut belongs on the node's own drop.
 * @param {ClusterState} state @param {Layout} layout @param {string} speaker @param {string} node
 */
export function sharedCutX(state, { nodes, column }, speaker, node) {
  if (!isBlocked(state, speaker, node)) return null;
  const way = Math.sign(nodes[node].x - nodes[speaker].x);
  const row = way > 0 ? Object.keys(nodes) : Object.keys(nodes).reverse();
  const behind = row.slice(
    row.findLastIndex((each) => each === speaker || !isBlocked(state, speaker, each)) + 1,
  );
  const isShared = behind.includes(node) && (behind.length > 1 || isWalled(state, speaker, node));
  return isShared ? nodes[behind[0]].x - (way * column) / 2 : null;
}

/** Create a link that can be chosen, with everything that any link shows. @param {Element} layer @returns {LinkFigure} */
export function makeLink(layer) {
  const root = shape(
    "g",
    { role: "button", tabindex: 0, "aria-haspopup": "menu", "data-kind": "link" },
    layer,
  );
  return {
    root,
    hit: shape("path", { class: "hit" }, root),
    line: shape("path", { class: "line" }, root),
    head: shape("path", { class: "head" }, root),
    gap: shape("circle", { class: "gap", r: 9 }, root),
    slashes: shape("path", { class: "slashes", d: SLASHES }, root),
    tag: shape("text", { class: "tag" }, root),
  };
}

/** Show or hide the mark of a cut. @param {LinkFigure} link @param {boolean} isCut @param {number} x @param {number} y @param {Space} space */
export function drawCut({ gap, slashes }, isCut, x, y, space) {
  if (isCut) space.register("cut", centred({ x, y }, CUT_SIZE));
  for (const part of [gap, slashes]) {
    show(part, isCut);
    set(part, { transform: `translate(${x},${y})` });
  }
}

/** @param {Element} layer @returns {DropFigure} */
function makeDrop(layer) {
  const root = shape("g", { class: "wire", "data-kind": "link" }, layer);
  return {
    root,
    stretch: shape("path", { class: "hit" }, root),
    trace: shape("path", { class: "trace" }, root),
    ends: shape("text", { class: "ends", "aria-hidden": "true" }, root),
    fetches: shape("text", { class: "fetches", "aria-hidden": "true" }, root),
    reverse: makeReverse(root),
    ...withBox(makeLink(root)),
  };
}

/** Create the arrow for a link's way back, which is only drawn while that alone is cut. @param {Element} layer */
function makeReverse(layer) {
  const root = shape("g", { class: "link replication broken", "aria-hidden": "true" }, layer);
  shape("path", { class: "line", d: "M0,18V-8" }, root);
  shape("path", { class: "slashes", d: "M-4,-8L0,-14L4,-8M-6,6L6,1M-6,11L6,6" }, root);
  return root;
}

/** @param {LinkFigure} link */
const withBox = (link) => ({
  link,
  box: shape("rect", { class: "box" }, link.root),
  sign: shape("path", { class: "sign" }, link.root),
  name: shape("text", { class: "sign name", "font-size": 11, "aria-hidden": "true" }, link.root),
});

/** Return how far from its centre a box can be pressed. @param {Layout} layout */
const reachOf = ({ box, scale }) => Math.ceil(Math.max(box, TARGET_PX / scale) / 2);

/**
 * Give a link the stretch of the lane that leads to its drop, so that every point of a lane means one link.
 * Pointing at it traces the link from end to end, and names the ends.
 * @param {DropFigure} figure @param {Drop} drop @param {Layout} layout
 */
function drawWire({ stretch, trace, ends }, { speaker, node }, layout) {
  const { lane } = speaker;
  const [own, x] = [speaker.node, node].map((each) => layout.nodes[each].x + portOf(layout, lane));
  const [y, end, way] = [laneY(layout, lane), landingY(layout, lane), Math.sign(x - own)];
  for (const part of [stretch, trace, ends]) show(part, way !== 0);
  if (way === 0) return;
  // The speaker's own drop goes with the link to its first neighbour. Boxes keep their own meanings.
  const row = Object.keys(layout.nodes);
  const isFirst = node === (row[row.indexOf(speaker.node) + 1] ?? row.at(-2));
  const stub = isFirst ? `M${own},${y + reachOf(layout)}V${end}` : "";
  const isNext = Math.abs(x - own) < 1.5 * layout.column;
  const start = x - way * (layout.column - (isNext && !speaker.tally ? 0 : reachOf(layout)));
  set(stretch, { d: `M${start},${y}H${x}${stub}` });
  set(trace, { d: `M${own},${end}V${y}H${x}V${end}` });
  write(ends, `${speaker.node} – ${node}`);
  set(ends, { x: x - (way * layout.column) / 2, y: y + 22 });
}

/** @param {DropFigure} wire @param {Drop} drop @param {Layout} layout @param {ClusterState} state @param {Space} space */
function drawDrop(wire, drop, layout, state, space) {
  drawWire(wire, drop, layout);
  const { link: figure, box, sign } = wire;
  const { speaker, node, trouble, mark, name } = drop;
  const { lane, role } = speaker;
  const x = layout.nodes[node].x + portOf(layout, lane);
  const [y, end] = [laneY(layout, lane), landingY(layout, lane)];
  const isOwn = node === speaker.node;
  const isSilenced =
    role === "silent" ||
    state.nodes[node].state === "dead" ||
    (!isOwn && skinOf(state)?.isConnected(state, speaker.node, node) === false);
  const isFetched = dialectOf(state).fetches === true;
  const isStopped = isBlocked(state, speaker.node, node);
  const isBeyond = sharedCutX(state, layout, speaker.node, node) !== null;
  const isElection = role !== "leader" && !isSilenced;
  set(figure.root, {
    class: `link ${isSilenced ? "silent" : isElection ? "election" : "replication"}${isBeyond ? " beyond" : isStopped ? " broken" : trouble.isCut ? " one-way" : ""}${mark === null ? "" : ` ${mark} ${speaker.tally?.kind}`}${overtaken(state, speaker.node)}`,
    "aria-label": name,
    // The speaker's own box isn't a link. It belongs to the node, which has its own place in the tab order.
    "data-kind": isOwn ? "node" : "link",
    "data-id": isOwn ? node : `${speaker.node}-${node}`,
    tabindex: isOwn ? -1 : 0,
    "aria-hidden": String(isOwn),
  });
  const line = `M${x},${y}V${end - 6}`;
  show(figure.line, !isOwn);
  set(figure.line, { d: line });
  const reach = reachOf(layout);
  show(figure.hit, !isOwn || mark !== null);
  set(figure.hit, {
    d: `M${x - reach},${y}h${2 * reach}M${x},${y - reach}v${2 * reach}${isOwn ? "" : line}`,
  });
  show(figure.head, !isOwn && !isStopped && !isSilenced);
  set(figure.head, { d: `M${x - 5},${end - 9}h10l-5,9z` });
  // A drop from an upper lane crosses the lowest one, which mustn't look cut too.
  const clearY = lane > 0 ? laneY(layout, 0) + CUT_SIZE * 0.8 : y;
  drawCut(figure, isStopped && !isBeyond, x, Math.max(clearY, (y + end) / 2 + layout.box * 0.2), space);
  space.reserve([y, end].map((each) => ({ x, y: each })));
  // If only the answers are lost, the arrow stays whole, and a second one beside it has the cut.
  const back = { x: x + 18, y: end - 12 };
  show(wire.reverse, trouble.isCut && !isStopped);
  set(wire.reverse, { transform: `translate(${back.x},${back.y})` });
  if (trouble.isCut && !isStopped) space.register("cut", centred(back, CUT_SIZE));
  // A vote is a diamond with its candidate's letter, so that nobody takes it for a confirmation's tick.
  const isVote = speaker.tally?.kind === "votes";
  const isCast = isVote && (mark === "given" || mark === "counted");
  const size = isVote ? Math.max(16, layout.box * 0.85) : layout.box;
  show(box, mark !== null);
  set(box, {
    x: x - size / 2,
    y: y - size / 2,
    width: size,
    height: size,
    rx: isVote ? 2 : 5,
    transform: isVote ? `rotate(45 ${x} ${y})` : "",
  });
  write(wire.name, isCast ? speaker.node : "");
  set(wire.name, { x, y: y + 4 });
  show(sign, mark !== null && SIGNS[mark] !== "" && !isCast);
  set(sign, { d: SIGNS[mark ?? "open"], transform: `translate(${x},${y}) scale(${size / 22})` });
  if (mark !== null) space.register("tally", centred({ x, y }, isVote ? size * 1.3 : size));
  const junction = centred({ x, y }, layout.box, Math.max(layout.box * 1.2, layout.chip.height));
  // An arrow points the way that the data goes, so it takes words to say that a follower asks for it.
  const isFetching =
    isFetched && !isSilenced && fetchesFrom(state, speaker.node, node) && !layout.look.isCompact;
  const isRight = x > layout.nodes[speaker.node].x;
  space.offer(wire.fetches, {
    kind: "address",
    wordings: isFetching ? [`${node} fetches from ${speaker.node}`, "fetches"] : [],
    widthMax: layout.column - 8,
    anchors: nextTo({ x, y }, isRight ? ["aboveLeft", "belowLeft"] : ["aboveRight", "belowRight"], 6),
  });
  const brief = trouble.tag && troubleBetween(state, layout.look, speaker.node, node, 0).tag;
  space.offer(figure.tag, {
    kind: "fault",
    wordings: hiddenBy(layout.look).includes("tags")
      ? []
      : [trouble.tag, brief, fit(brief, layout.column - 8, `600 11px ${SANS}`)],
    widthMax: layout.column - 8,
    anchors: [
      ...nextTo(junction, ["above"], 2),
      ...nextTo({ x, y }, ["belowRight", "belowLeft", "aboveRight", "aboveLeft"], 6, 1),
      ...nextTo(junction, ["belowRight", "belowLeft"], 0, 2),
    ],
  });
}

/** @param {Element} layer @returns {HubFigure} */
function makeHub(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    box: shape("rect", { class: "box", rx: 9 }, root),
    sum: shape("text", { class: "sum", "font-size": 13 }, root),
  };
}

/** Draw a speaker's sum beside the start of its lane. @param {HubFigure} figure @param {Speaker} speaker @param {Layout} layout @param {ClusterState} state @param {Space} space */
function drawHub({ root, box, sum }, { node, lane, role, tally }, layout, state, space) {
  if (tally === null) return;
  const { kind, count, voters, needed, what, isMet } = tally;
  set(root, {
    class: `hub ${role}${kind === "quorum" ? " quorum" : ""}${isMet ? " met" : ""}${overtaken(state, node)}`,
    "data-operation": tally.operation ?? "",
  });
  const share = `${count} of ${voters}`;
  const isRace = role === "candidate" && rivalsOf(state, node).length > 0;
  const votes = isRace ? `${count} for ${node}` : counted(count, "vote");
  const due = hasMixedElections(state) ? `in term ${replicaOf(state, node).term}` : `needs ${needed}`;
  const givesAnswerAway = layout.look.isAsking && !isMet && !hasMixedElections(state);
  const wordings = {
    quorum: [`${share}, ${what}`, share],
    copies: [`${share} confirm ${what}`, `${share} confirm`, share],
    votes: givesAnswerAway ? [votes] : [`${votes}, ${isMet ? "elected" : due}`, votes],
  }[kind];
  const junction = centred(
    { x: layout.nodes[node].x + portOf(layout, lane), y: laneY(layout, lane) },
    layout.box * 1.2,
  );
  space.offer(sum, {
    kind: "count",
    wordings: [...wordings, `${count}/${voters}`],
    size: 13,
    padding: 3,
    widthMax: layout.column - 4,
    anchors: [
      ...nextTo(junction, ["above"], 1),
      ...nextTo({ x: junction.x, y: junction.y }, ["aboveRight"], 1, 0.2),
      ...nextTo(junction, ["aboveRight", "aboveLeft", "right", "left"], 1, 1),
      ...nextTo(circleOf(layout, node), ["right", "left"], 10, 2),
    ],
    finish(label) {
      show(root, label !== null);
      if (label) set(box, padded(label, 0));
    },
  });
}
