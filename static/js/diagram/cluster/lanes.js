/**
 * The lanes: a line from each leader and candidate past all nodes, with a drop and a box for each of them,
 * and the sum over the speaker. Facts about one link, such as a cut or a latency, stand over the listener's
 * box.
 */
import { counted, duration, EXACT } from "../../core/phrases.js";
import { hasMixedElections, lastIndex, majority, replicaOf } from "../../core/state.js";
import { dialectOf, skinOf } from "../../core/vocabulary.js";
import { hubAt, hubWidth, isClient, landingY, laneY, measuresOf, portOf, sideOf } from "../layout/layout.js";
import { hiddenBy } from "../look.js";
import { fit, Keyed, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ node: string, lane: number, role: string, tally: Tally | null }} Speaker */
/** @typedef {{ key: string, speaker: Speaker, node: string, trouble: Trouble, mark: Mark | null, name: string }} Drop */
/** @typedef {Record<"root" | "hit" | "line" | "head" | "gap" | "slashes" | "tag", SVGElement>} LinkFigure */
/** @typedef {Record<"root" | "stretch" | "trace" | "ends" | "box" | "sign" | "name", SVGElement> & { link: LinkFigure }} DropFigure */
/** @typedef {Record<"root" | "line" | "beyond", SVGElement> & { cuts: Keyed<{ root: SVGElement }> }} LaneFigure */
/** @typedef {Record<"root" | "box" | "sum" | "small", SVGElement>} HubFigure */
/** @typedef {{ isCut: boolean, namesEnds?: boolean, tag: string }} Trouble */

const SLASHES = "M-7,6L-1,-6M1,6L7,-6";
const DOT = "M0,0H0.01";
const TICK = "M-5,0.5L-1.5,4L5.5,-4";
const CROSS = "M-4,-4L4,4M4,-4L-4,4";
/** @type {Record<Mark, string>} */
const SIGNS = { open: "", given: DOT, counted: TICK, refused: CROSS, gone: "M-4,0H4" };
/** The space a latency needs to name its direction, and to say that it's the same in both. */
const DIRECTION_WIDTH = 80;
const EACH_WAY_WIDTH = 120;
/** Without clients above it, a label could reach beyond the picture's top. */
const TAG_Y_MIN = 14;
export const TAG_FONT = `600 11px ${SANS}`;
/** The least size of a target for a finger, in CSS pixels. The style sheet makes each `.hit` this wide. */
const TARGET_PX = 24;

export class Lanes {
  /** @type {(import("../messages/messages.js").Words & { root: SVGElement })[]} */
  #hubs = [];
  #areHubsShown = true;
  /** @type {Layout | null} */
  #askedFor = null;

  /** @param {Element} layer @param {Element} above a layer over the messages, which come out from behind the hubs */
  constructor(layer, above) {
    const below = shape("g", {}, layer); // A later lane mustn't cross out the ticks.
    /** @type {Keyed<LaneFigure>} */
    this.lines = new Keyed(() => makeLane(below));
    /** @type {Keyed<DropFigure>} */
    this.drops = new Keyed(() => makeDrop(layer));
    /** @type {Keyed<HubFigure>} */
    this.hubs = new Keyed(() => makeHub(above));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    const speakers = speakersOf(state)
      .filter(({ lane }) => lane < 4)
      .map((each) =>
        isSilent(state, each.node)
          ? { ...each, role: "silent", tally: null }
          : { ...each, role: roleOf(state, each.node), tally: tallyOnLane(state, layout, each.node) },
      );
    this.lines.update(
      speakers,
      ({ node }) => node,
      (figure, speaker) => {
        const former = speaker.node === state.leaders[0] || dialectOf(state).hasEquals ? "" : " former";
        set(figure.root, { class: `speaker ${speaker.role}${former}${overtaken(state, speaker.node)}` });
        drawLane(figure, speaker, layout, state);
      },
    );
    this.drops.update(
      speakers.flatMap((speaker) => dropsOf(state, layout, speaker)),
      ({ key }) => key,
      (figure, drop) => drawDrop(figure, drop, layout, state),
    );
    this.#hubs = [];
    this.hubs.update(
      speakers.filter(({ tally, lane }) => tally !== null && measuresOf(layout, lane).hub > 0),
      ({ node }) => node,
      (figure, speaker) => {
        drawHub(figure, speaker, layout, state);
        const { node, lane } = speaker;
        const [width, height] = [hubWidth(layout, lane), measuresOf(layout, lane).hub];
        this.#hubs.push({ root: figure.root, at: hubAt(layout, node, lane), width, height, size: 1 });
      },
    );
  }

  /** Return the hubs that the page's style sheet doesn't hide. @param {Layout} layout */
  hubsShown(layout) {
    // Asking costs a restyle, and the answer only changes with the page, which then lays the picture out anew.
    if (this.#hubs.length > 0 && layout !== this.#askedFor) {
      this.#areHubsShown = getComputedStyle(this.#hubs[0].root).display !== "none";
      this.#askedFor = layout;
    }
    return this.#areHubsShown ? this.#hubs : [];
  }
}

/** Return what a speaker counts on its lane. Stacks show copies and their confirmations themselves. @param {ClusterState} state @param {Layout} layout @param {string} node */
function tallyOnLane(state, { isStacked, look }, node) {
  const tally = tallyOf(state, node);
  if (!isStacked || tally === null) return tally;
  if (tally.kind === "copies") return null;
  // Once an election is won, only the votes that won it are worth a mark. A plain picture soon drops those too.
  const { commit_index, log, term } = replicaOf(state, node);
  const isSettled = log.some((entry) => entry.term === term && entry.index <= commit_index);
  if (isSettled && (look.isCloseUp || hiddenBy(look).includes("bookkeeping"))) return null;
  const marks = Object.entries(tally.marks).filter(([, mark]) => !tally.isMet || mark === "counted");
  return { ...tally, marks: Object.fromEntries(marks) };
}

/** Return whether each lane ends at the border of its side, because another speaker needs the room beyond it. @param {ClusterState} state @param {Layout} layout */
const endsAtBorder = ({ groups }, { isStacked, lanes }) => isStacked && lanes > 1 && groups !== null;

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

/** Draw a lane past the whole row, and down to its speaker. Beyond a cut, it's faint. @param {LaneFigure} figure @param {Speaker} speaker @param {Layout} layout @param {ClusterState} state */
function drawLane(figure, { node, lane }, layout, state) {
  const port = portOf(layout, lane);
  const [own, y] = [layout.nodes[node].x + port, laneY(layout, lane)];
  const row = Object.keys(layout.nodes);
  const ends = [row[0], row[row.length - 1]];
  const [left, right] = ends.map((end) => layout.nodes[end].x + port);
  const cuts = ends.map((end) => sharedCutX(state, layout, node, end));
  const [from, to] = [cuts[0] ?? left, cuts[1] ?? right];
  set(figure.line, { d: `M${from},${y}H${to}M${own},${y}V${landingY(layout, lane).toFixed(1)}` });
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
  const slow =
    onUs === backUs
      ? `${latency}${room >= EACH_WAY_WIDTH ? " each way" : ""}`
      : room < DIRECTION_WIDTH
        ? latency
        : oneWay;
  const loss = Math.max(there?.loss_percent ?? 0, back?.loss_percent ?? 0);
  const words = [Math.max(onUs, backUs) >= 0 ? slow : "", loss > 0 ? `${loss}% loss` : ""];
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

/** Show or hide the mark of a cut. @param {LinkFigure} link @param {boolean} isCut @param {number} x @param {number} y */
export function drawCut({ gap, slashes }, isCut, x, y) {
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
    ...withBox(makeLink(root)),
  };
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
  const stub = isFirst ? `M${own},${y - sideOf(layout, lane) * reachOf(layout)}V${end}` : "";
  const isNext = Math.abs(x - own) < 1.5 * layout.column;
  const start = x - way * (layout.column - (isNext && !speaker.tally ? 0 : reachOf(layout)));
  set(stretch, { d: `M${start},${y}H${x}${stub}` });
  set(trace, { d: `M${own},${end}V${y}H${x}V${end}` });
  write(ends, `${speaker.node} – ${node}`);
  set(ends, { x: x - (way * layout.column) / 2, y: y - sideOf(layout, lane) * 17 + 5 });
}

/** @param {DropFigure} wire @param {Drop} drop @param {Layout} layout @param {ClusterState} state */
function drawDrop(wire, drop, layout, state) {
  drawWire(wire, drop, layout);
  const { link: figure, box, sign } = wire;
  const { speaker, node, trouble, mark, name } = drop;
  const { lane, role } = speaker;
  const side = sideOf(layout, lane);
  const x = layout.nodes[node].x + portOf(layout, lane);
  const [y, end] = [laneY(layout, lane), landingY(layout, lane)];
  const isOwn = node === speaker.node;
  const isSilenced =
    role === "silent" || (!isOwn && skinOf(state)?.isConnected(state, speaker.node, node) === false);
  // Arrows point the way requests go: followers that fetch ask their leader.
  const isFetched = dialectOf(state).fetches === true;
  // If only the answers are lost, the label says so, and the arrow stays.
  const isStopped = isBlocked(state, speaker.node, node);
  const isBeyond = sharedCutX(state, layout, speaker.node, node) !== null;
  const isElection = role !== "leader" && !isSilenced;
  set(figure.root, {
    class: `link ${isSilenced ? "silent" : isElection ? "election" : "replication"}${isBeyond ? " beyond" : trouble.isCut ? " broken" : ""}${mark === null ? "" : ` ${mark} ${speaker.tally?.kind}`}${overtaken(state, speaker.node)}`,
    "aria-label": name,
    // The speaker's own box isn't a link. It belongs to the node, which has its own place in the tab order.
    "data-kind": isOwn ? "node" : "link",
    "data-id": isOwn ? node : `${speaker.node}-${node}`,
    tabindex: isOwn ? -1 : 0,
    "aria-hidden": String(isOwn),
  });
  const line = `M${x},${y}V${end + side * 6}`;
  show(figure.line, !isOwn);
  set(figure.line, { d: line });
  const reach = reachOf(layout);
  show(figure.hit, !isOwn || mark !== null);
  set(figure.hit, {
    d: `M${x - reach},${y}h${2 * reach}M${x},${y - reach}v${2 * reach}${isOwn ? "" : line}`,
  });
  // Votes are asked for and given, so an election's arrows have two heads.
  const heads = [
    isFetched && !isOwn ? "" : `M${x - 5},${end + side * 9}h10l-5,${-side * 9}z`,
    (isElection && !layout.isStacked) || (isFetched && !isOwn)
      ? `M${x - 5},${y + -side * (layout.box / 2 + 9)}h10l-5,${side * 8}z`
      : "",
  ];
  show(figure.head, (!isOwn || isFetched) && !isStopped && !isSilenced);
  set(figure.head, { d: heads.join("") });
  drawCut(figure, isStopped && !isBeyond, x, (y + end) / 2 - side * layout.box * 0.2);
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
  const { room, ...at } = tagPlace(layout, speaker, node);
  write(figure.tag, lane > 1 ? "" : fit(trouble.tag, room, TAG_FONT)); // An outer lane has no space for it.
  set(figure.tag, at);
}

/**
 * Return the place and the width for a link's label: beyond the messages that ride on the lane's outer side, as
 * far as the clients allow. Where the logs come right after the messages, it stands on the lane itself.
 * @param {Layout} layout @param {{ node: string, lane: number }} speaker @param {string} node
 */
export function tagPlace(layout, { node: speaker, lane }, node) {
  const { nodes, column, box } = layout;
  const { ride, hub } = measuresOf(layout, lane);
  const [x, y, side] = [nodes[node].x, laneY(layout, lane) + 4, sideOf(layout, lane)];
  if (layout.isStacked)
    return { x, y: Math.max(TAG_Y_MIN, y - layout.chip.height / 2 - 9), room: column - 8 };
  if (side > 0 && hub === 0)
    return { x: x - (Math.sign(x - nodes[speaker].x) * column) / 2, y, room: column - box - 4 };
  const least = side < 0 ? 27 : 0; // Above the cross of a lost message.
  const beyond = y + side * Math.max(least, ride + (hub > 0 ? 20 : 11));
  return { x, y: Math.max(TAG_Y_MIN, beyond), room: column - 8 };
}

/** @typedef {{ left: number, right: number, top: number, bottom: number }} TagBox */

/** Return the boxes of the labels on the inner lanes. @param {ClusterState} state @param {Layout} layout @returns {TagBox[]} */
export function tagBoxes(state, layout) {
  if (Object.keys(state.links).length === 0) return []; // The usual case, and this runs for every new state.
  const drops = speakersOf(state)
    .filter(({ lane }) => lane < 2)
    .flatMap((speaker) => dropsOf(state, layout, { ...speaker, role: "", tally: null }));
  return drops.flatMap(({ speaker, node, trouble }) => {
    const { x, y, room } = tagPlace(layout, speaker, node);
    const half = Math.min(room, textWidth(trouble.tag, TAG_FONT)) / 2 + 3;
    return trouble.tag === "" ? [] : { left: x - half, right: x + half, top: y - 10, bottom: y + 2 };
  });
}

/** @param {Element} layer @returns {HubFigure} */
function makeHub(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    box: shape("rect", { class: "box", rx: 9 }, root),
    sum: shape("text", { class: "sum" }, root),
    small: shape("text", { class: "small" }, root),
  };
}

/** @param {HubFigure} figure @param {Speaker} speaker @param {Layout} layout @param {ClusterState} state */
function drawHub(figure, { node, lane, role, tally }, layout, state) {
  if (tally === null) return;
  const { x, y } = hubAt(layout, node, lane);
  const width = hubWidth(layout, lane);
  const height = measuresOf(layout, lane).hub;
  const isSmall = height < 30;
  const { kind, count, voters, needed, what, isMet } = tally;
  set(figure.root, {
    class: `hub ${role}${kind === "quorum" ? " quorum" : ""}${isMet ? " met" : ""}${overtaken(state, node)}`,
    transform: `translate(${x},${y})`,
    "data-operation": tally.operation ?? "",
  });
  set(figure.box, { x: -width / 2, y: -height / 2, width, height });
  // Without a second line, the sum itself has to say what it counts.
  const isRace = role === "candidate" && rivalsOf(state, node).length > 0;
  const soFar = isRace ? `${count} for ${node}` : counted(count, "vote");
  const votes = isSmall && kind === "votes" ? [soFar] : [];
  const fits = (/** @type {string} */ words) =>
    textWidth(words, `700 ${isSmall ? 13 : 14}px ${SANS}`) <= width - 6;
  write(figure.sum, [...votes, `${count} of ${voters}`].find(fits) ?? `${count}/${voters}`);
  set(figure.sum, { y: isSmall ? 5 : -1, "font-size": isSmall ? 13 : 15 });
  show(figure.small, !isSmall);
  const font = `500 11px ${SANS}`;
  const held = textWidth(`confirm ${what}`, font) <= width - 6 ? `confirm ${what}` : "confirmed";
  const due = hasMixedElections(state)
    ? `in term ${replicaOf(state, node).term}`
    : isRace
      ? `votes for ${node}`
      : `${needed} to win`;
  write(figure.small, kind === "quorum" ? what : kind === "copies" ? held : isMet ? "elected" : due);
  set(figure.small, { y: 14 });
}

// --- counting --------------------------------------------------------------------------------------

/**
 * `open`: no answer yet. `given`: it has voted or holds the entry, and the speaker hasn't heard. `counted`:
 * the speaker knows. `refused`: it voted no. `gone`: it's dead.
 * @typedef {"open" | "given" | "counted" | "refused" | "gone"} Mark
 */

/**
 * @typedef {object} Tally
 * @property {"votes" | "copies" | "quorum"} kind
 * @property {Record<string, Mark>} marks by node
 * @property {number} count
 * @property {number} voters
 * @property {number} needed for a majority
 * @property {string} what the write's label, `R = 2` for a quorum, or empty for votes
 * @property {number | null} operation the write
 * @property {boolean} isMet elected, or told OK with a majority behind it
 */

/** How far back to look for a write that isn't background traffic. */
const ENTRIES_MAX = 60;

/**
 * Return the nodes that have a lane, by lane. A dead leader keeps the first one until another node speaks.
 * @param {ClusterState} state @returns {{ node: string, lane: number }[]}
 */
export function speakersOf(state) {
  const nodes = Object.keys(state.nodes);
  if (nodes.length === 1) return [];
  const speakers = nodes
    .flatMap((node) => {
      const { lane } = replicaOf(state, node);
      return lane === null ? [] : [{ node, lane }];
    })
    .sort((a, b) => a.lane - b.lane);
  if (speakers.length > 0) return speakers;
  const dead = nodes.filter((node) => isSilent(state, node));
  const [newest] = dead.sort((a, b) => replicaOf(state, b).term - replicaOf(state, a).term);
  return newest === undefined ? [] : [{ node: newest, lane: 0 }];
}

/** Return the other nodes that ask for votes. @param {ClusterState} state @param {string} node */
const rivalsOf = (state, node) =>
  speakersOf(state)
    .filter((each) => each.node !== node)
    .map((each) => replicaOf(state, each.node))
    .filter(({ role }) => role === "candidate");

/** Return the class for a candidate with a rival in a later term, or nothing. @param {ClusterState} state @param {string} node */
function overtaken(state, node) {
  const { role, term } = replicaOf(state, node);
  return role === "candidate" && rivalsOf(state, node).some((rival) => rival.term > term) ? " overtaken" : "";
}

/** Return a speaker's role. Without leaders, the node that has a request does a leader's job for it. @param {ClusterState} state @param {string} node */
const roleOf = (state, node) => (dialectOf(state).hasEquals ? "leader" : replicaOf(state, node).role);

/** Return whether a node died as a leader. @param {ClusterState} state @param {string} node */
const isSilent = (state, node) =>
  state.nodes[node].state === "dead" && replicaOf(state, node).role === "leader";

/** Return what a speaker is collecting, or null if nothing. @param {ClusterState} state @param {string} speaker @returns {Tally | null} */
export function tallyOf(state, speaker) {
  const replica = replicaOf(state, speaker);
  if (replica.quorum) return quorumOf(state, replica.quorum);
  const entry = replica.role === "leader" ? newestWrite(state, replica) : undefined;
  if (entry === undefined && (replica.votes.length === 0 || isWriteDue(state, replica))) return null;
  if (entry === undefined && replica.role === "leader" && !hasSameVoters(state, replica)) return null;
  const { voters, needed } = majority(state);
  /** @type {Record<string, Mark>} */
  const marks = {};
  for (const node in state.nodes) {
    const mark =
      entry === undefined ? voteOf(replica, speaker, node) : copyOf(state, replica, speaker, node, entry);
    marks[node] = mark === "open" && state.nodes[node].state === "dead" ? "gone" : mark;
  }
  const count = Object.keys(marks).filter(
    (node) => marks[node] === "counted" && replicaOf(state, node).voter,
  ).length;
  // A full count from before a partition would look as if everyone still answered.
  if (entry !== undefined && count === voters && state.groups) return null;
  const operation = entry?.operation ?? null;
  const isMet =
    operation === null
      ? replica.role === "leader"
      : count >= needed && state.operations[operation].acknowledged_us !== null;
  return {
    kind: entry === undefined ? "votes" : "copies",
    marks,
    count,
    voters,
    needed,
    what: entry?.label ?? "",
    operation,
    isMet,
  };
}

/** @param {ClusterState} state @param {NonNullable<Replica["quorum"]>} quorum @returns {Tally} */
function quorumOf({ nodes, operations }, { operation, heard, needed }) {
  /** @type {Record<string, Mark>} */
  const marks = {};
  for (const node in nodes)
    marks[node] = heard.includes(node) ? "counted" : nodes[node].state === "dead" ? "gone" : "open";
  const [count, what] = [heard.length, `${operations[operation]?.kind === "read" ? "R" : "W"} = ${needed}`];
  const voters = Object.keys(nodes).length;
  return { kind: "quorum", marks, count, voters, needed, what, operation, isMet: count >= needed };
}

/** Return whether the voters are still those of a leader's election. If not, 2 of 3 would read as 2 of 5. @param {ClusterState} state @param {Replica} leader */
const hasSameVoters = (state, { electorate }) =>
  Object.keys(state.nodes).every((node) => replicaOf(state, node).voter === electorate.includes(node)) &&
  electorate.every((node) => node in state.nodes);

/** Return whether a settled leader is about to get a write, so that its votes would pass for copies. @param {ClusterState} state @param {Replica} replica */
function isWriteDue({ clients, operations }, { role, log, term, commit_index }) {
  if (role !== "leader" || !log.some((entry) => entry.term === term && entry.index <= commit_index))
    return false;
  return Object.values(clients).some(({ load, last }) => {
    const operation = last === null ? undefined : operations[last];
    return load.write === null && operation?.outcome === "pending" && operation.kind !== "read";
  });
}

/** Return a leader's newest write in its own term that isn't background traffic. @param {ClusterState} state @param {Replica} replica */
function newestWrite(state, { log, term }) {
  for (let position = log.length - 1; position >= Math.max(0, log.length - ENTRIES_MAX); position--) {
    const entry = log[position];
    if (entry.term !== term) return undefined;
    const operation = entry.operation === null ? undefined : state.operations[entry.operation];
    if (operation !== undefined && state.clients[operation.client]?.load.write === null) return entry;
  }
  return undefined;
}

/** @param {Replica} replica @param {string} speaker @param {string} node @returns {Mark} */
function voteOf(replica, speaker, node) {
  if (node === speaker || replica.votes.includes(node)) return "counted";
  if (replica.ballots[node] === undefined) return "open";
  return replica.ballots[node] ? "given" : "refused";
}

/** @param {ClusterState} state @param {Replica} replica the leader's @param {string} speaker @param {string} node @param {Entry} entry @returns {Mark} */
function copyOf(state, replica, speaker, node, entry) {
  if (!holds(state, node, entry)) return "open";
  return node === speaker || (replica.progress[node]?.held ?? 0) >= entry.index ? "counted" : "given";
}

/** Return whether a node holds an entry at the level that counts towards an OK. @param {ClusterState} state @param {string} node @param {Entry} entry */
function holds(state, node, { index, term }) {
  const replica = replicaOf(state, node);
  const level = (replica.role !== "leader" && dialectOf(state).followerLevelSetting) || "level";
  const end = {
    received: lastIndex(replica),
    flushed: replica.flushed_index,
    applied: replica.applied_index,
  }[String(state.settings[level])];
  return (
    index <= (end ?? replica.flushed_index) &&
    replica.log[index - (replica.log[0]?.index ?? 1)]?.term === term
  );
}
