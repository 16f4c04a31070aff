/**
 * The messages in flight.
 *
 * A message has a send time and an arrival time, so its place on its path depends only on the time shown.
 * State changes decide which messages are drawn; between them, only their places change.
 */
import { isFlow, isIdle, replicaOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { isClient } from "../layout/wires.js";
import { foundWords, readAnsweredBy } from "../reads/reading.js";
import { clamp, fitLabel, fitSize, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { drawsEachRequest, messageWords } from "../wording.js";
import { Crowd } from "./crowd.js";
import { isAnswer, laneOf, routeOf } from "./routes.js";
import { DOT_SIZE, makeRoom, pointAt, textOf, thin } from "./spacing.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Pick<Token, "path" | "isCut" | "isChip" | "isSubject" | "isWhole" | "partAt">} Route */
/**
 * @typedef {object} Token a message as it's drawn
 * @property {SVGElement} root
 * @property {SVGElement} inner
 * @property {SVGElement} pill without words, it shrinks to a dot
 * @property {SVGElement} text
 * @property {SVGElement} cross
 * @property {SVGElement} [cargo] a picture before its words
 * @property {number} cargoWidth 0 without one
 * @property {MessageState | null} message
 * @property {Point[] | null} path
 * @property {boolean} isCut whether its path ends at a cut
 * @property {boolean} [isChip] true for a write that's drawn as the entry it becomes
 * @property {boolean} [isSubject] true if that's the write which the picture follows
 * @property {boolean} [isWhole] true if it doesn't grow out of its sender, because it starts or ends as a mark
 * @property {(part: number) => number} [partAt] the part of its path behind it, after a part of its time
 * @property {Layout | null} layout
 * @property {string} setting its lane, its number and `isInVain` when it was last drawn
 * @property {string} words empty for a message that's only a dot
 * @property {string} address follows the words of a single copy, such as ` to C`
 * @property {number} wordsWidth
 * @property {string} font
 * @property {string} look its classes
 * @property {boolean} [isFound] true for a read's answer
 * @property {boolean} [isBackground] true for a request of the background load, or its answer
 * @property {boolean} isUnawaited
 * @property {boolean} [isInVain] true while it travels to a dead node
 * @property {string} name for screen readers
 * @property {number} order the number in that name, or 0
 * @property {string} way messages with the same text on the same way can travel as one
 * @property {number} part of its path that's behind it
 * @property {Point} at
 * @property {number} width
 * @property {number} height
 * @property {number} size 1, or less while it comes out of its sender or goes into its target
 * @property {number} strength 1 fresh, 0 faded
 * @property {number} count how many copies it stands for; 0 if another one stands for it or covers it
 * @property {boolean} isDot
 * @property {boolean} [isCovered] true for a chip that lies under another one, and has no words
 * @property {string | null} drawn the words and the width drawn last, to skip what hasn't changed
 */

/** How long a lost message stays visible, in virtual time. One that reached a dead node fades sooner. */
const FADE_US = 1_800_000;
const FADE_AT_DEAD_US = 900_000;
/** In real time, it stays for this many times its flight. Otherwise it would outlast several writes. */
const FADE_FLIGHTS = 4;
/** The most lost messages to show on one path. A lesson shows one, because more would rest above other nodes. */
const DROPPED_MAX = 4;
const ELECTION_KINDS = new Set(["vote-request", "vote", "hand-over"]);
/** With reduced motion, messages stay at these points of their path, before the middle so that answers stay apart. */
const STILL_PARTS = [0.4, 0.22, 0.31, 0.13, 0.48];
/** A copy this slow lingers above other nodes, so it says where it's going. */
const ADDRESSED_FROM_US = 900_000;
/** In narrower columns, only a copy that's alone on its lane has room for that. */
const ADDRESSED_COLUMN_MIN = 200;
/** At rest, a lost message is drawn in full until it has faded this far, and then not at all. */
const FADED = 0.15;
/** How far from its centre a dot can be clicked. */
const HIT_RADIUS = 13;
/** A crowd of messages begins above the first count, and ends below the second. Nobody could read their words. */
const [CROWD_FROM, CROWD_UNTIL] = [60, 40];

export class Messages {
  #crowd;
  #isByHand = false;
  /** @type {Space | null} */
  #space = null;

  /** @param {Element} layer @param {(node: string) => void} onGone called with the target of a focused message that has disappeared */
  constructor(layer, onGone) {
    /** @type {Keyed<Token>} */
    this.tokens = new Keyed(() => makeToken(layer));
    this.layer = layer;
    this.#crowd = new Crowd(layer, DOT_SIZE / 2, HIT_RADIUS);
    this.onGone = onGone;
    this.isStill = false;
    this.isRealTime = false;
    this.isCrowded = false;
    // In Chromium, an SVG element that listens for the focus becomes a tab stop itself.
    for (const kind of ["focusin", "focusout"])
      layer.closest("div")?.addEventListener(kind, () => this.tokens.used.forEach(place));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {boolean} isStill without motion, each message waits at a fixed place @param {Space} space @param {{ load(token: Token): void }} [subjects] add the cargo @param {(message: MessageState, route: Route, lane: number) => Route} [throughStacks] leads a route on into them */
  draw(state, layout, isStill, space, subjects, throughStacks) {
    this.isStill = isStill;
    this.isRealTime = state.pace !== undefined;
    this.#isByHand = state.settings.delivery === "by-hand";
    this.#space = space;
    const single = Object.values(state.messages).filter(
      (message) =>
        !isInFlow(state, layout, message) &&
        !isRepaired(state, message) &&
        !isMoot(state, message) &&
        (this.#isByHand || !misleads(state, layout, message)) &&
        !hidesCut(message),
    );
    const messages = withoutClutter(single, this.isRealTime, layout.look.isGradual ? 1 : DROPPED_MAX);
    const { activeElement } = document;
    const focused = [...this.tokens.used.values()].find(({ root }) => root === activeElement)?.message;
    /** @type {Map<string, number>} */
    const turns = new Map();
    let order = 0;
    this.tokens.update(
      messages,
      (message) => String(message.id),
      (token, message, isNew) => {
        const lane = layout.lanes > 1 ? laneOf(state, message) : 0;
        // By hand, a message shows the number that `deliver message` takes.
        if (isStill) order = state.settings.delivery === "by-hand" ? message.id : order + 1;
        token.isInVain = isInVain(state, message);
        const setting = `${lane} ${order} ${token.isInVain}`;
        // Another run gives the same ids to other messages.
        if (isNew || message.sent_us !== token.message?.sent_us) classify(token, state, message);
        const isChanged =
          isNew || message !== token.message || layout !== token.layout || setting !== token.setting;
        // The way into a stack depends on its rows, which move.
        if (isChanged || (throughStacks && token.words !== "")) {
          const words = wordsOn(state, message, layout, token.isUnawaited);
          const route = routeOf(state, layout, message, lane);
          drawToken(
            token,
            message,
            throughStacks && words ? throughStacks(message, route, lane) : route,
            layout,
            order,
            words,
          );
          if (token.isChip && token.address && !hasAddress(message, messages, layout)) {
            token.address = "";
            token.wordsWidth = textWidth(token.words, token.font);
          }
          subjects?.load(token);
        }
        token.setting = setting;
        if (!isStill) return;
        const way = `${message.source}>${message.target}`;
        const turn = turns.get(way) ?? 0;
        turns.set(way, turn + 1);
        locate(
          token,
          message.dropped_us === null ? STILL_PARTS[turn % STILL_PARTS.length] : token.isCut ? 1 : 0.45,
          1,
          false,
        );
      },
      (token, { kind }) => token.message?.kind === kind, // Another kind would restyle all of its parts.
    );
    if (isStill) this.#place(false, false);
    if (focused && !this.tokens.used.get(String(focused.id))?.path)
      this.onGone(isClient(focused.target) ? focused.source : focused.target);
  }

  /** Make messages tab stops only while they stay. Otherwise they'd come faster than Tab gets past them. @param {boolean} areStaying */
  #offerToKeyboard(areStaying) {
    const tabindex = areStaying && !this.layer.closest(".passive") ? 0 : -1;
    for (const { root } of this.tokens.used.values()) set(root, { tabindex });
    set(this.layer, { "aria-hidden": String(!areStaying && !this.layer.contains(document.activeElement)) });
  }

  /** Move every message to its position at `timeUs`. @param {number} timeUs @param {boolean} isPlaying @param {boolean} isMoving @param {Box[]} [taken] as in `makeRoom` */
  move(timeUs, isPlaying, isMoving, taken) {
    this.#offerToKeyboard(!isPlaying || this.#isByHand);
    if (this.isStill) return;
    for (const token of this.tokens.used.values()) {
      const { message } = token;
      if (message === null) continue;
      const until = Math.min(timeUs, message.dropped_us ?? timeUs);
      // A message on a cut link is lost after half of its time.
      const endUs = token.isCut
        ? (message.dropped_us ?? (message.sent_us + message.arrives_us) / 2)
        : message.arrives_us;
      const part = (until - message.sent_us) / Math.max(1, endUs - message.sent_us);
      const usual = message.reason === "dead" ? FADE_AT_DEAD_US : FADE_US;
      const fade = this.isRealTime
        ? clamp(1, FADE_FLIGHTS * (message.arrives_us - message.sent_us), usual)
        : usual;
      const age = message.dropped_us === null ? 0 : clamp(0, (timeUs - message.dropped_us) / fade, 1);
      locate(token, clamp(0, part, 1), 1 - age ** 2, isMoving);
    }
    this.#place(isPlaying, isMoving, taken);
  }

  /** @param {boolean} isPlaying @param {boolean} isMoving @param {Box[]} [taken] */
  #place(isPlaying, isMoving, taken) {
    const tokens = [...this.tokens.used.values()].filter(({ path }) => path !== null);
    this.isCrowded = !this.isStill && tokens.length > (this.isCrowded ? CROWD_UNTIL : CROWD_FROM);
    if (this.isCrowded) thin(tokens);
    else if (this.#space) makeRoom(tokens, this.#space, { isMoving, isStill: this.isStill }, taken);
    this.#drawCrowd(this.isCrowded && isPlaying ? tokens : []);
    for (const token of tokens) place(token);
  }

  /** Let the crowd stand for these messages. Lost ones fade, so they stay single. @param {Token[]} tokens */
  #drawCrowd(tokens) {
    const flying = tokens.filter(({ message }) => message?.dropped_us === null);
    for (const token of flying) token.count = 0;
    this.#crowd.draw(flying);
  }
}

// --- which messages, and with which words ---------------------------------------------------------

/** Return whether a chip can name its target: it stands for no other copy, and the lane has room. @param {MessageState} message @param {MessageState[]} messages @param {Layout} layout */
function hasAddress(message, messages, { column }) {
  // On a wire that others share, a lost copy has to say whose it was, unless theirs are lost too.
  if (message.dropped_us !== null)
    return !messages.some(
      (each) => each.dropped_us !== null && each.label === message.label && each.target !== message.target,
    );
  const others = messages.filter(
    (each) => each !== message && each.source === message.source && isCopy(each),
  );
  if (others.some(({ label, target }) => label === message.label && target !== message.target)) return false;
  return others.length === 0 || column >= ADDRESSED_COLUMN_MIN;
}

/** @param {MessageState} message */
const isCopy = ({ last_index, label }) => last_index !== undefined && label !== "–";

/** Count the copies that were lost together with one, to the follower that missed the fewest. @param {ClusterState} state @param {MessageState} message */
function countLostWith({ messages }, { source, dropped_us }) {
  const lost = Object.values(messages).filter(
    (each) => each.source === source && each.dropped_us === dropped_us && isCopy(each),
  );
  const countTo = (/** @type {MessageState} */ { target }) =>
    new Set(lost.filter((each) => each.target === target).map((each) => each.last_index)).size;
  return lost.some(({ more }) => more) ? 1 : Math.min(...lost.map(countTo));
}

/** Note what stays true of a message for its whole flight. @param {Token} token @param {ClusterState} state @param {MessageState} message */
function classify(token, state, message) {
  const { source, target, operation } = message;
  token.isUnawaited = isUnawaited(state, message);
  token.isFound = readAnsweredBy(state, message) !== undefined;
  token.isBackground = [source, target].some(isClient) && state.operations[operation ?? -1]?.background;
  token.root.toggleAttribute("data-unawaited", token.isUnawaited);
}

/** Return whether a message is a part of a flow. @param {ClusterState} state @param {Layout} layout @param {MessageState} message */
function isInFlow(state, { look, logs }, { kind, source, target, operation, dropped_us }) {
  // Lost messages are drawn, unless the columns show work: a dead node would be buried in them.
  if (dropped_us !== null && logs !== "work") return false;
  if (drawsEachRequest(state, look)) return false;
  const client = [source, target].find(isClient);
  if (client === undefined) {
    const isReplication = ["append", "reply", "fetch", "records"].includes(kind);
    return isReplication && Object.keys(state.clients).some((id) => isFlow(state, id, "write"));
  }
  const own = operation === null ? undefined : state.operations[operation];
  // The document has let go of the oldest operations: only fast traffic leaves so many of them behind.
  if (own === undefined) return isFlow(state, client, "read") || isFlow(state, client, "write");
  return own.background && isFlow(state, client, own.kind === "read" ? "read" : "write");
}

/** Return whether a follower's reply is one that no OK waits for. Stories leave those out. @param {ClusterState} state @param {MessageState} message */
const isUnawaited = (state, { kind, success }) =>
  kind === "reply" &&
  !dialectOf(state).hasEquals &&
  (success === false ||
    state.settings.replication === "async" ||
    !Object.values(state.clients).some(({ last }) => state.operations[last ?? -1]?.outcome === "pending"));

/** Return whether a message was lost to a cut that's gone now. A dead sender's last words stay. @param {ClusterState} state @param {MessageState} message */
const isRepaired = ({ links, nodes }, { reason, source, target }) =>
  reason === "cut" && !links[`${source}>${target}`]?.cut && nodes[source]?.state !== "dead";

/** Return whether a message is on its way to a dead node. Only a quick restart would let it arrive. @param {ClusterState} state @param {MessageState} message */
const isInVain = ({ nodes }, { target, dropped_us }) =>
  dropped_us === null && nodes[target]?.state === "dead";

/** Return whether such a message is better left out: it only announces a leader, or hints at an open question's answer. @param {ClusterState} state @param {Layout} layout @param {MessageState} message */
function misleads(state, { look }, message) {
  const { kind, source, label, first = label } = message;
  if (!isInVain(state, message) || isClient(source)) return false;
  return look.isAsked || look.isAsking || (kind === "append" && first === "–");
}

/** Return whether a lost heartbeat would only cover the mark of the cut that ended it. @param {MessageState} message */
const hidesCut = (message) => message.reason === "cut" && isIdle(message);

/** Return whether a lost message about an election adds nothing: it only announces the winner, its target is dead, or the race is over. @param {ClusterState} state @param {MessageState} message */
function isMoot(state, { kind, label, first = label, reason, source, dropped_us }) {
  if (dropped_us === null) return false;
  if (kind === "append" && first === "–") return true;
  if (reason === "dead") return kind === "vote-request" || kind === "metadata";
  return kind === "vote-request" && source in state.nodes && replicaOf(state, source).role === "leader";
}

/**
 * Leave out lost messages that say nothing new: heartbeats to a dead node, and all but the newest on a path.
 * @param {MessageState[]} messages oldest first @param {boolean} isRealTime @param {number} lostMax
 */
function withoutClutter(messages, isRealTime, lostMax) {
  /** @type {Map<string, number>} */
  const lost = new Map();
  return messages
    .reverse()
    .filter((message) => {
      const { source, target, dropped_us, reason } = message;
      if (dropped_us === null) return true;
      if (isRealTime && isIdle(message)) return false; // Nobody saw it travel.
      const way = `${source}>${target}`;
      const newer = lost.get(way) ?? 0;
      lost.set(way, newer + (isIdle(message) ? 0 : 1));
      return reason === "dead" ? !isIdle(message) && newer === 0 : newer < lostMax;
    })
    .reverse();
}

/** Return a message's words, or nothing if it's to be as faint as a heartbeat. @param {ClusterState} state @param {MessageState} message @param {Layout} layout @param {boolean} isUnawaited */
function wordsOn(state, message, { look, isStacked }, isUnawaited) {
  const read = readAnsweredBy(state, message);
  if (read && !look.isSketch) return foundWords(read.key, message.value);
  if (isStacked && isUnawaited && message.success) return "";
  if (look.isGradual && message.dropped_us !== null && isCopy(message)) {
    const count = countLostWith(state, message);
    if (count > 1) return `${count} writes`; // A lesson draws only the last of them.
  }
  // In a lesson, only requests and copies are worth reading in a frozen node's inbox, or beside a question.
  const isControl = message.operation === null && !isCopy(message);
  const target = state.nodes[message.target];
  const isAside =
    target?.state === "paused" || (target && look.isAsking && !ELECTION_KINDS.has(message.kind));
  if (look.isGradual && isControl && isAside) return "";
  // If a pre-vote is shown as the start of its election, only a refusal is news. A yes comes again as the vote.
  if (message.is_trial && state.settings["staggered-timeouts"] && message.success !== false) return "";
  return messageWords(message, look);
}

// --- drawing ---------------------------------------------------------------------------------------

/** @param {Element} layer @returns {Token} */
function makeToken(layer) {
  const root = shape(
    "g",
    { role: "button", tabindex: -1, "aria-haspopup": "menu", "data-kind": "message" },
    layer,
  );
  shape("circle", { class: "hit", r: HIT_RADIUS }, root);
  const inner = shape("g", {}, root);
  return {
    root,
    inner,
    pill: shape("rect", { class: "pill" }, inner),
    text: shape("text", {}, inner),
    cross: shape("path", { class: "cross", d: "M-6,-6L6,6M6,-6L-6,6" }, inner),
    message: null,
    path: null,
    isCut: false,
    layout: null,
    setting: "",
    words: "",
    address: "",
    wordsWidth: 0,
    cargoWidth: 0,
    font: "",
    look: "",
    isUnawaited: false,
    name: "",
    order: 0,
    way: "",
    part: 0,
    at: { x: 0, y: 0 },
    width: 0,
    height: 0,
    size: 1,
    strength: 1,
    count: 1,
    isDot: false,
    drawn: null,
  };
}

/** @param {Token} token @param {MessageState} message @param {Route} route @param {Layout} layout @param {number} order its number if nothing moves; otherwise 0 @param {string} whole its words */
function drawToken(token, message, route, layout, order, whole) {
  const plain = { isChip: false, isSubject: false, isWhole: Boolean(token.isFound), partAt: undefined };
  const { path, isChip } = Object.assign(token, plain, route);
  const isDropped = message.dropped_us !== null;
  const { chip } = layout;
  const usual = layout.isNarrow ? 80 : 100;
  const room = isChip ? Math.max(chip.width - 6, message.more ? usual : 0) : usual;
  const isCompact = layout.box < 22;
  const size = isChip || token.isFound ? fitSize(whole, room, chip.size) : isCompact ? 11 : 12.5;
  const isSans = ELECTION_KINDS.has(message.kind) || message.kind === "reply"; // As in `messages.css`.
  const font = `600 ${size}px ${isSans ? SANS : MONO}`;
  const words = fitLabel(whole, room, font);
  token.layout = layout;
  token.message = message;
  token.drawn = null;
  token.cargoWidth = 0;
  token.font = font;
  token.words = words === "" || order === 0 || path === null ? words : `${order} ${words} ${heading(path)}`;
  const isSlow =
    message.kind === "append" &&
    message.label !== "–" &&
    message.arrives_us - message.sent_us >= ADDRESSED_FROM_US;
  const isAddressed = isDropped ? isChip && route.isCut && isCopy(message) : isSlow;
  token.address = isAddressed && order === 0 ? ` to ${message.target}` : "";
  token.wordsWidth = textWidth(token.words + token.address, font);
  token.height = isChip || token.isFound ? chip.height : size + (isCompact ? 6 : 9);
  const direction = path === null ? 0 : Math.sign(path[1].x - path[0].x);
  // Answers name their sender, so only questions can travel as one.
  token.way =
    isAnswer(message) || isDropped || token.isInVain || isChip || words === ""
      ? ""
      : `${message.source} ${words} ${direction}`;
  show(token.root, path !== null);
  token.look = `message ${message.kind}${message.source in layout.others || message.target in layout.others ? " control" : ""}${message.success === false ? " no" : ""}${isDropped ? " dropped" : ""}${token.isInVain ? " in-vain" : ""}${words === "" ? " wordless" : ""}${message.more ? " more" : ""}${words === "" && order === 0 ? " faint" : ""}${isChip ? " entry" : ""}${token.isFound ? " found" : ""}${token.isSubject ? " subject" : ""}`;
  set(token.root, {
    class: token.look,
    "data-id": message.id,
    "data-operation": message.operation ?? "",
  });
  token.name = nameOf(message, layout, order, token.isFound ? whole : "");
  token.order = order;
  set(token.text, { "font-size": size, y: (size * 0.36).toFixed(1) });
  show(token.cross, isDropped);
}

/** Return an arrow for a message's direction, for people who have turned animations off. @param {Point[]} path */
function heading(path) {
  const end = path[path.length - 1];
  const right = end.x - path[0].x;
  const down = end.y - path[0].y;
  if (Math.abs(right) > Math.abs(down)) return right > 0 ? "→" : "←";
  return down > 0 ? "↓" : "↑";
}

/** Return a message's accessible name. It contains the visible words, and starts with them if nothing moves. @param {MessageState} message @param {Layout} layout @param {number} order */
function nameOf(message, { look }, order, shown = "") {
  const { kind, label, source, target, dropped_us } = message;
  const ends = [source, target].map((end) => (isClient(end) ? `client ${end}` : end)).join(" to ");
  const words = messageWords(message, look) || label;
  const parts = new Set([shown || words, label].map((text) => (text === "–" ? "an empty entry" : text)));
  const text = [...parts].filter(Boolean).join(", ");
  // A label such as `OK` or `read x` has its kind in it.
  const [before, after] = text.toLowerCase().startsWith(kind) ? ["", ""] : [`${kind} `, `, ${kind}`];
  const carried = order > 0 ? `${order} ${text}${after}` : `${before}${text}`.trim();
  return `${kind === "heartbeat" ? kind : carried}, ${ends}${dropped_us === null ? "" : ", dropped"}`;
}

/** Place a message on its path. @param {Token} token @param {number} part of the way @param {number} strength @param {boolean} isMoving false to draw it whole, at full strength */
function locate(token, part, strength, isMoving) {
  if (token.path === null) return;
  token.part = token.partAt?.(part) ?? part;
  token.size = Math.min(1, 0.4 + Math.min(part, token.isCut ? 1 : 1 - part) * 8);
  const isWhole = token.isChip || token.isWhole || token.layout?.look.isLargePrint;
  if (token.message?.dropped_us !== null || isWhole || !isMoving) token.size = 1;
  token.strength = isMoving ? strength : Number(strength > FADED);
  // A lesson's traffic stops wherever it happens to be, so at rest its requests would only hide the leader.
  token.count = !isMoving && token.isBackground && token.layout?.look.isGradual ? 0 : 1;
  token.isDot = token.words === "" || token.strength === 0;
  token.width = token.isDot ? DOT_SIZE : token.wordsWidth + (token.isFound ? 28 : 14);
  if (token.isChip && !token.isDot)
    token.width = Math.max(
      token.wordsWidth + (token.isCut && token.address ? 18 : 8),
      token.layout?.chip.width ?? 0,
    );
  token.isCovered = false;
  token.at = pointAt(token, token.part);
}

/** @param {Token} token */
function place(token) {
  const { root, inner, pill, text, at, size, strength, count, isDot } = token;
  // The keyboard still reaches a hidden message. Unlike a class, a scale of 0 doesn't restyle its parts.
  const isHidden = count === 0 && root !== document.activeElement;
  const words = isDot ? "" : textOf(token);
  root.toggleAttribute("data-covered", Boolean(token.isCovered));
  set(root, {
    transform: isHidden ? "scale(0)" : `translate(${at.x.toFixed(1)},${at.y.toFixed(1)})`,
    opacity: strength >= 1 ? "1" : Math.max(0, strength).toFixed(2),
    "aria-label":
      token.message && token.layout && !isDot && words !== token.words
        ? nameOf(token.message, token.layout, token.order, words)
        : token.name,
  });
  if (isHidden && token.drawn !== null) return;
  set(inner, { transform: size === 1 ? "" : `scale(${size.toFixed(2)})` });
  const drawn = `${words} ${token.width}`;
  if (drawn === token.drawn) return;
  token.drawn = drawn;
  write(text, words);
  show(text, words !== "");
  const [width, height] = isDot ? [DOT_SIZE, DOT_SIZE] : [token.width, token.height];
  if (token.cargo) {
    show(token.cargo, !isDot && token.cargoWidth > 0);
    set(token.cargo, { transform: `translate(${((token.cargoWidth - width) / 2 + 4).toFixed(1)},0)` });
    set(text, { x: token.cargoWidth / 2 });
  }
  // Beside the words, so that you can still read what was lost.
  set(token.cross, { transform: isDot ? "" : `translate(${(width / 2 + 3).toFixed(1)},0)` });
  set(pill, {
    class: isDot ? "dot" : "pill",
    x: (-width / 2).toFixed(1),
    y: -height / 2,
    width: width.toFixed(1),
    height,
    rx: isDot ? height / 2 : token.isChip ? 6 : token.cargoWidth > 0 ? 9 : height / 2,
  });
}
