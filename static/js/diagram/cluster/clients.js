/** The clients: a box each, with the latest request and its outcome, and a link to the node it talks to. */
import { duration, number, spelled, timestamp } from "../../core/phrases.js";
import { isFlow } from "../../core/state.js";
import { KINDS } from "../../core/traffic.js";
import { awaitedWords, isMistaken, operationWords, seconds } from "../../core/vocabulary.js";
import { centred } from "../layout/box.js";
import { FACE_FROM } from "../layout/client-row.js";
import { arrowheadOf, pathOf } from "../layout/paths.js";
import { nextTo } from "../layout/placer.js";
import { clientPath } from "../layout/wires.js";
import { hiddenBy } from "../look.js";
import { askedBy, readingOf, slotsOf } from "../reads/reading.js";
import { Slots } from "../reads/slots.js";
import { fit, Keyed, makeGrip, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { ClientBar } from "../traffic/bar.js";
import { rateOf } from "../traffic/sources.js";
import { clientLabel, clientsShown, drawsEachRequest, numberedLabel } from "../wording.js";
import { drawCut, isWalled, makeLink, troubleBetween } from "./lanes.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @typedef {ReturnType<typeof makeClient>} ClientFigure */
/** @typedef {Pick<Layout, "clients" | "bar" | "isNarrow" | "look"> & Partial<Pick<Layout, "subjects" | "hasReads">>} Row what the boxes need of a layout */
/** @import { LinkFigure } from "./lanes.js" */
/** @typedef {{ client: string, node: string, look: string, isCut: boolean, tag: string }} ClientLink */

/** The way across needs this length for the mark of a cut. */
const CUT_ACROSS_FROM = 60;

export class ClientLinks {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makeLink(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space, clients = clientsShown(state, layout.look)) {
    this.figures.update(
      clients.flatMap((client) => linksOf(state, layout, client)),
      ({ client, node }) => `${client}-${node}`,
      (figure, link) => drawLink(figure, link, layout, space),
    );
  }
}

export class Clients {
  /** @param {Element} layer one above all links */
  constructor(layer) {
    this.bar = new ClientBar(layer);
    this.figures = new Keyed(() => makeClient(layer));
  }

  /** @param {ClusterState} state @param {Row & Partial<Pick<Layout, "others">>} layout @param {Space} [space] */
  draw(state, layout, space) {
    const { clients, others, bar, look } = layout;
    const own = Object.keys(clients).filter((id) => clients[id] !== bar?.box);
    for (const box of [...(bar ? [bar.box] : own.map((id) => clients[id])), ...Object.values(others ?? {})])
      space?.register("box", centred(box, box.width + 12, box.height));
    this.bar.draw(state, bar, look);
    this.figures.update(own, String, (figure, id) => drawClient(figure, id, state, layout));
  }
}

/** @param {ClusterState} state @param {Layout["look"]} look @param {number} us */
const timeWords = (state, look, us) => (look.hasExactTimes ? timestamp(us, 4) : seconds(state, us));

/** Return a wait. From a tenth of a second, it's in seconds, so that `0.64 s` is easy to compare with `1.8 s`. @param {number} us */
const waitWords = (us) => (us >= 1e5 && us < 1e6 ? `${number(us / 1e6, 2)} s` : duration(us));

// --- links ---------------------------------------------------------------------------------------

/** Return the link that a client uses, the one on which it was turned away, and those that are cut. For a partition, it's enough that the client stands on its side, or else one link. @param {ClusterState} state @param {Layout} layout @param {string} client @returns {ClientLink[]} */
function linksOf(state, layout, client) {
  const used = linkOf(state, layout, client);
  const cut = Object.keys(layout.nodes).filter(
    (node) =>
      node !== used?.node &&
      troubleBetween(state, layout.look, client, node).isCut &&
      (!isWalled(state, client, node) ||
        (used === null && !layout.sidesY && node === state.clients[client].knows[0])),
  );
  const { redirected_by = "", target } = state.operations[state.clients[client].last ?? -1] ?? {};
  const refuser = target === state.leaders[0] ? redirected_by : "";
  const showsRefusal =
    layout.look.isGradual &&
    !layout.look.marks &&
    refuser in layout.nodes &&
    ![used?.node, ...cut].includes(refuser);
  return [
    ...(showsRefusal
      ? [{ client, node: refuser, look: "redirected", isCut: false, tag: `${refuser} refused` }]
      : []),
    ...cut.map((node) => ({ client, node, look: "idle", isCut: true, tag: "" })),
    ...(used ? [used] : []),
  ];
}

/** Return a client's link to the node it's asking or has just read from, or else to the one it believes to lead. @param {ClusterState} state @param {Layout} layout @param {string} client @returns {ClientLink | null} */
export function linkOf(state, layout, client) {
  const {
    knows: [knows],
    last,
  } = state.clients[client];
  if (last === null) return null; // A client without operations has no link yet.
  const operation = state.operations[last];
  // The bar has lanes for its traffic. A person's request gets a link while it's pending, or its client has a box.
  const hasFlow = layout.bar
    ? operation?.background !== false ||
      (operation.outcome !== "pending" && layout.clients[client] === layout.bar.box)
    : trafficWords(state, client, operation) !== null && !drawsEachRequest(state, layout.look);
  if (hasFlow && !troubleBetween(state, layout.look, client, knows ?? "").isCut) return null;
  const isPending = operation?.outcome === "pending";
  const hasRead = operation?.kind === "read" && operation.outcome === "ok" && !operation.background;
  // After a timeout, a line to the client's next guess would put the blame on the wrong link.
  const hasGivenUp = operation?.outcome === "unknown" && !operation.background && Boolean(state.groups);
  const node = isPending || hasRead || hasGivenUp || hasMovedOn(state, client) ? operation.target : knows;
  if (node === null || node === undefined || !layout.nodes[node]) return null;
  const { isCut, tag } = troubleBetween(state, layout.look, client, node);
  // An answer has an arrow of its own, out of its node. A request that's still on its way needs the link.
  const hasAnswer = operation?.kind === "read" && !layout.look.isSketch && readingOf(state, client)?.answer;
  const isOnLink = (/** @type {MessageState} */ { source, target }) => source === client && target === node;
  if (hasAnswer && tag === "" && !Object.values(state.messages).some(isOnLink)) return null;
  const isWrong = knows === node && isMistaken(state, knows);
  const belief =
    !isWrong || layout.look.isPlain ? "" : `${layout.isNarrow ? "" : "still "}pointed at ${node}`;
  // A request passes the label's place, so good news waits until the client has its answer.
  const address = isWrong || !isPending ? addressWords(state, layout.look, client) : "";
  return {
    client,
    node,
    look: isPending ? (operation.kind === "read" ? "reading" : "writing") : "idle",
    isCut,
    tag: [tag, address || belief].filter(Boolean).join(", "),
  };
}

/** Say where a client's cached name or proxy points, and how long it took to find a new leader. @param {ClusterState} state @param {Layout["look"]} look @param {string} client */
function addressWords(state, look, client) {
  const { settings, clients, leaders } = state;
  const { discovery } = settings;
  if (discovery !== "names" && discovery !== "proxy") return "";
  const { knows, noticed_us, cached_until_us } = clients[client];
  const isRight = knows[0] === leaders[0];
  const isProxy = discovery === "proxy";
  if (isRight && !isProxy && hiddenBy(look).includes("address")) return "";
  if (look.isPlain && !isProxy) return isRight && noticed_us[0] ? "" : `remembers ${knows[0]}’s address`;
  if (isRight && noticed_us[0])
    return `${isProxy ? "proxy" : "lookup"} found ${knows[0]} after ${duration(noticed_us[0])}`;
  if (isProxy) return `proxy ${isRight ? "" : "still "}points to ${knows[0]}`;
  return `${knows[0]} cached until ${timeWords(state, look, cached_until_us[0] ?? 0)}`;
}

/** @param {LinkFigure} figure @param {ClientLink} link @param {Layout} layout @param {Space} space */
function drawLink(figure, { client, node, look, isCut, tag }, layout, space) {
  const path = clientPath(layout, client, node);
  const d = pathOf(path);
  set(figure.root, {
    class: `link ${look}${isCut ? " broken" : ""}`,
    "data-id": `${client}-${node}`,
    "aria-label": `Link client ${client} and ${node}${tag ? `, ${tag}` : isCut ? ", cut" : ""}`,
  });
  set(figure.line, { d });
  set(figure.hit, { d });
  set(figure.head, arrowheadOf(path));
  // Clients' links run side by side near a node, so the mark stands on the way across, if there is one.
  const [from, to] =
    path.length > 3 && Math.abs(path[2].x - path[1].x) > CUT_ACROSS_FROM
      ? path.slice(1)
      : path.slice(path.length > 3 ? 2 : 0);
  drawCut(figure, isCut, (from.x + to.x) / 2, (from.y + to.y) / 2, space);
  if (path[0].y <= 3) return write(figure.tag, ""); // The clients lie outside the box.
  space.reserve(path, look === "reading" || look === "writing");
  const beside = look === "redirected" ? path[path.length - 2] : path[0];
  const start = { x: beside.x, y: beside.y + 6 };
  space.offer(figure.tag, {
    kind: "address",
    wordings: hiddenBy(layout.look).includes("tags") ? [] : [tag],
    anchors: [0, 14].flatMap((down) =>
      [8, layout.chip.width / 2 + 2].flatMap((gap) =>
        nextTo({ x: start.x, y: start.y + down }, ["right", "left"], gap, (gap + 4 * down) / 100),
      ),
    ),
  });
}

// --- boxes ---------------------------------------------------------------------------------------

/** @param {Element} layer */
function makeClient(layer) {
  const root = shape("g", {}, layer);
  return {
    root,
    box: shape("rect", { class: "box", rx: 9 }, root),
    name: shape("text", { class: "name" }, root),
    last: shape("text", { class: "last" }, root),
    slots: new Slots(root),
    grip: makeGrip("rect", root, "client"),
  };
}

/** @param {ClientFigure} figure @param {string} id @param {ClusterState} state @param {Row} layout */
function drawClient(figure, id, state, layout) {
  const { look, bar } = layout;
  const { x, y, width, height } = layout.clients[id];
  const { last, load } = state.clients[id];
  // The bar has a client's traffic, so its box is for what a person asks of it.
  const operation = bar ? askedBy(state, id).at(-1) : state.operations[last ?? -1];
  const words = trafficWords(state, id, operation) ?? lastWords(operation, state, look, last !== null);
  const font = `500 11px ${SANS}`;
  const face = layout.subjects?.hasFaces && width >= FACE_FROM ? height - 6 : 0;
  const room = width - 10 - face;
  const text =
    words.texts.find((candidate) => textWidth(candidate, font) <= room) ??
    fit(words.texts[words.texts.length - 1], room, font);
  const isLoaded = !bar && (load.write !== null || load.read !== null);
  set(figure.root, {
    class: `client ${words.class}${isLoaded ? " loaded" : ""}`,
    transform: `translate(${x},${Math.round(y)})`,
  });
  const size = { x: -width / 2, y: -height / 2, width, height };
  set(figure.box, size);
  set(figure.grip, {
    rx: 9,
    ...size,
    "data-id": id,
    "data-operation": operation?.id ?? "",
    "aria-label": `${clientLabel(state, look, id)}${isLoaded ? ", background load" : ""}, ${words.texts[0]}${belief(state, id)}`,
  });
  const numbered = numberedLabel(state, look, id);
  const hasNumber = look.hasNumbers && textWidth(numbered, `600 13px ${SANS}`) <= room;
  const name = hasNumber ? numbered : clientLabel(state, look, id);
  const isTight = layout.isNarrow && width < 62 && textWidth(name, `600 13px ${SANS}`) > width - 10;
  const slots = operation?.background || !layout.hasReads ? [] : slotsOf(state, id, look);
  const nameX = figure.slots.draw(slots, size, face, name);
  const hasSlots = slots.length > 0;
  show(figure.name, !hasSlots || nameX !== null);
  write(figure.name, isTight ? `Cl. ${id}` : name);
  set(figure.name, {
    x: hasSlots ? (nameX ?? 0) : face / 2,
    y: hasSlots ? 4.5 : -height * 0.06,
    "font-size": 13,
  });
  show(figure.last, !hasSlots);
  write(figure.last, text);
  set(figure.last, { x: face / 2, y: height * 0.31, "font-size": 11 });
}

/** Return whether a client has passed over its dead leader. `knows` only changes once another node has answered. @param {ClusterState} state @param {string} id */
function hasMovedOn({ clients, nodes, operations, settings }, id) {
  const { knows, last } = clients[id];
  const target = operations[last ?? ""]?.target ?? knows[0];
  return (
    settings.discovery === "connections" && nodes[knows[0] ?? ""]?.state === "dead" && target !== knows[0]
  );
}

/** Describe a client's outdated belief about who leads. @param {ClusterState} state @param {string} id */
function belief(state, id) {
  const {
    knows: [knows],
    last,
  } = state.clients[id];
  const { outcome, target } = state.operations[last ?? ""] ?? {};
  if ((outcome === "pending" && target !== knows) || hasMovedOn(state, id)) return "";
  return last === null || !isMistaken(state, knows) ? "" : `, still pointed at ${knows}`;
}

/** Describe a client's traffic if it's too fast to name each request; otherwise, return null. @param {ClusterState} state @param {string} id @param {Operation | undefined} operation */
function trafficWords(state, id, operation) {
  if (operation?.background === false) return null;
  const kinds = KINDS.filter((kind) => isFlow(state, id, kind));
  if (kinds.length === 0) return null;
  const rates = kinds.map((kind) => ({ kind, rate: number(rateOf(state, id, kind), 3) }));
  // A client that waits for answers may not reach the rate it's set to.
  const limit = Number(state.settings.outstanding) > 0 ? "up to " : "";
  return {
    texts: [
      limit + rates.map(({ kind, rate }) => `${rate} ${kind}s/s`).join(", "),
      rates.map(({ kind, rate }) => `${rate} ${kind[0]}/s`).join(", "),
    ],
    class: kinds.includes("write") ? "writing" : "reading",
  };
}

/** Describe the last operation, longest version first; the first that fits is shown. @param {Operation | undefined} operation @param {ClusterState} state @param {Layout["look"]} look @param {boolean} hasAsked @returns {{ texts: string[], class: string }} */
function lastWords(operation, state, look, hasAsked) {
  // Under load, the state soon lets go of an old operation.
  if (operation === undefined)
    return { texts: hasAsked ? ["idle"] : ["no requests yet", "idle"], class: "idle" };
  const what = look.isSketch ? operation.kind : operationWords(operation);
  if (operation.outcome === "pending") {
    const missing = awaitedWords(state, operation);
    const trouble =
      state.nodes[operation.target]?.state === "dead"
        ? [`${what} … ${look.isPlain ? "no answer yet" : `${operation.target} is dead`}`] // In a plain lesson, the client can't know why.
        : missing
          ? [
              `${what} … waits for ${missing}`,
              `${what} … needs ${missing}`,
              `${what} … needs ${awaitedWords(state, operation, true)}`,
            ]
          : [];
    const brief = trouble.length > 0 ? [`${what} … waits`] : [];
    return {
      texts: [...trouble, ...brief, `${what} …`],
      class: operation.kind === "read" ? "reading" : "writing",
    };
  }
  if (operation.lost)
    return { texts: [`${what} OK, then lost`, `${what} OK, lost`, `${what} lost`, "lost"], class: "bad" };
  const tookUs = (operation.returned_us ?? 0) - operation.called_us;
  // A scene's first data may take no time at all.
  const after = tookUs <= 0 || look.isPlain ? "" : ` after ${waitWords(tookUs)}`;
  if (operation.outcome === "unknown")
    return { texts: [`${what}: no answer`, "no answer", `${what} ?`], class: "doubt" };
  if (operation.outcome === "failed")
    return { texts: [`${what} failed${after}`, `${what} failed`, "failed"], class: "bad" };
  if (operation.kind !== "read" || (look.isSketch && !operation.stale))
    return { texts: [`${what} OK${after}`, `${what} OK`, "OK"], class: "good" };
  if (look.isSketch) return { texts: ["stale read"], class: "doubt" };
  const series = look.shows.includes("reads") ? readWords(state, operation) : [];
  if (series.length > 0) return { texts: series, class: operation.stale ? "doubt" : "good" };
  const key = spelled(operation.key);
  const found = operation.result === null ? `${key}: nothing` : `${key} is ${spelled(operation.result)}`;
  return operation.stale === true
    ? { texts: [`${found}, stale`, "stale"], class: "doubt" }
    : { texts: [found], class: "good" };
}

/** List a client's last three answers for one key, longest version first; nothing if it has only one. @param {ClusterState} state @param {Operation} read */
function readWords({ operations }, { client, key }) {
  const answers = Object.values(operations)
    .filter(
      (each) => each.kind === "read" && each.outcome === "ok" && each.client === client && each.key === key,
    )
    .slice(-3)
    .map(({ result }) => (result === null ? "nothing" : spelled(result)));
  const series = answers.join(", then ");
  return answers.length < 2 ? [] : [`${spelled(key)} is ${series}`, series, answers.join(", ")];
}
