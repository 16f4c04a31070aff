/**
 * A shard as a row across the nodes that it shares with others. Each replica is a small log, whose entries line up, and
 * the one that leads has the crown. Requests and copies travel on a wire above the row.
 */
import { number } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { countedAs, dialectOf, wordsOf } from "../../core/vocabulary.js";
import { CROWN } from "../cluster/nodes.js";
import { centred, centreOf, padded } from "../layout/box.js";
import { arrowheadOf, lengthOf, pathOf } from "../layout/paths.js";
import { nextTo } from "../layout/placer.js";
import { busY, isClient } from "../layout/wires.js";
import { hasLoss, isBookkeeping } from "../logs/aligned.js";
import { drawCell, makeCell } from "../logs/cells.js";
import { apartWords } from "../logs/lag.js";
import { shownIn } from "../logs/stack-rows.js";
import { Messages } from "../messages/messages.js";
import { askedBy, readingOf } from "../reads/reading.js";
import { Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { areaOf, segmentOf } from "./arrangement.js";
import { isStopped } from "./words.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { Route } from "../messages/messages.js" */
/** @typedef {ReturnType<typeof gridOf>} Grid */

const CROWN_WIDTH = 27;
const DIGIT_WIDTH = 7;
/** A request's line is this far above the middle of the way, and its copies' line this far below. */
const LINE_OFFSET = 4;

/** @param {number} column */
const replicaWidth = (column) => column - (column < 120 ? 10 : 18);

/** Return the room before an entry, for the longest offset. Offsets count from 0. @param {ClusterState} state */
function offsetWidth(state) {
  const last = Math.max(...Object.keys(state.nodes).map((node) => lastIndex(replicaOf(state, node))));
  return dialectOf(state).fetches ? DIGIT_WIDTH * Math.max(2, String(last - 1).length) : 0;
}

/** Return a layout whose entries fit the row's newest labels, as long as two have room. @param {ClusterState} state @param {Layout} layout @returns {Layout} */
function widenChips(state, layout) {
  if (layout.logs === "work") return layout;
  const newest = Object.keys(state.nodes).flatMap((node) => replicaOf(state, node).log.slice(-4));
  const wanted = Math.max(0, ...newest.map(({ label }) => Math.ceil(textWidth(label, `11px ${MONO}`)) + 7));
  const widthFor = (/** @type {number} */ count) =>
    (replicaWidth(layout.column) - CROWN_WIDTH - 1) / count - 3 - offsetWidth(state);
  // If a slide has room for only one entry anyway, that one gets all of it.
  const most = widthFor(layout.look.hasFixedNodes && widthFor(2) < layout.chip.width ? 1 : 2);
  const width = Math.max(layout.chip.width, Math.min(wanted, Math.floor(most)));
  return { ...layout, chip: { ...layout.chip, width } };
}

/** Return where a shard's replicas and entries stand. @param {ClusterState} state one shard @param {Layout} layout @param {Box} segment its part of the map */
function gridOf(state, layout, segment) {
  const { column, chip, nodes, shardPitch, logs } = layout;
  const [width, height] = [
    logs === "work" ? chip.width : replicaWidth(column),
    Math.min(shardPitch - 4, chip.height + 8),
  ];
  const y = segment.y + segment.height - height - Math.min(6, (shardPitch - height) / 4);
  const pitch = chip.width + 3 + offsetWidth(state);
  // Below a column of work, a replica only shows its role.
  const fitting = logs === "work" ? 0 : Math.floor((width - CROWN_WIDTH - 1) / pitch);
  // A slide is about its newest entry, so one says more there than a count.
  const least = layout.look.hasFixedNodes && fitting > 0 ? 1 : 2;
  const { rows, subject } = shownIn(state, { ...layout, columns: Math.max(least, fitting) }, null);
  const boxOf = (/** @type {string} */ node) => ({ x: nodes[node].x - width / 2, y, width, height });
  /** Return an entry's cell, or the nearest one that's shown. @param {string} node @param {number} index */
  const cellOf = (node, index) => {
    const place = Math.max(
      0,
      rows.findLastIndex((row) => row.index <= index),
    );
    const x =
      fitting < least
        ? nodes[node].x + 10
        : boxOf(node).x + CROWN_WIDTH + (place + 1) * pitch - 3 - chip.width / 2;
    return centred({ x, y: y + height / 2 }, chip.width, chip.height);
  };
  return {
    rows,
    subject,
    hasEntries: fitting >= least,
    boxOf,
    cellOf,
    segment,
    wireY: y - (shardPitch - height) / 2,
  };
}

/** Return a request's path: from its client, through the shard map, to its entry. @param {Layout} layout @param {Grid} grid @param {string} client @param {Point} end */
function requestPath(layout, { segment, wireY }, client, end) {
  const [from, { x }] = [layout.clients[client], centreOf(segment)];
  const y = from.y + from.height / 2 + 2;
  const start =
    Math.abs(from.x - x) < from.width / 2 - 12
      ? [{ x, y }]
      : [
          { x: from.x, y },
          { x: from.x, y: busY(layout, 0) },
          { x, y: busY(layout, 0) },
        ];
  return [...start, { x, y: wireY }, { x: end.x, y: wireY }, end];
}

/** @param {Box} cell */
const topOf = (cell) => ({ x: centreOf(cell).x, y: cell.y - 2 });

export class ShardRow {
  /** @param {Element} below @param {Element} above @param {number} shard */
  constructor(below, above, shard) {
    this.shard = shard;
    const root = shape("g", { class: "shard-row", "data-shard": shard }, below);
    this.band = shape("rect", { class: "band", rx: 8 }, root);
    const [replicas, wires] = [shape("g", {}, root), shape("g", {}, root)];
    this.replicas = new Keyed(() => makeReplica(replicas));
    this.wires = new Keyed(() => {
      const root = shape("g", {}, wires);
      return {
        root,
        line: shape("path", { class: "line" }, root),
        head: shape("path", { class: "head" }, root),
      };
    });
    this.crown = shape("path", { class: "crown", d: CROWN }, root);
    this.source = shape("rect", { class: "source", rx: 8 }, root);
    this.messages = new Messages(shape("g", { class: "messages" }, above), () => {});
  }

  /** Draw all but the messages, and return the function that draws those. @param {ClusterState} state one shard @param {Layout} given @param {Space} space @param {import("../stage.js").View} view */
  draw(state, given, space, view) {
    const layout = widenChips(state, given);
    const grid = gridOf(state, layout, segmentOf(view.state, layout, this.shard));
    const [nodes, [leader]] = [Object.keys(state.nodes), state.leaders];
    this.replicas.update(nodes, String, (figure, node) =>
      drawReplica(figure, node, state, layout, grid, space),
    );
    const area = areaOf(view.state, layout, this.shard);
    show(this.band, grid.rows.some(hasLoss));
    set(this.band, { ...area, x: area.x + layout.inset, width: area.width - layout.inset });
    // Without a leader, the crown fades where it was, and glides on from there.
    const isLed = !isStopped(view.state, this.shard) || state.nodes[leader ?? ""]?.state === "paused";
    set(this.crown, { opacity: Number(isLed), "data-node": (isLed && leader) || "" });
    if (leader !== null && leader in state.nodes) {
      const { x, y, height } = grid.boxOf(leader);
      set(this.crown, {
        transform: `translate(${x + CROWN_WIDTH / 2 + 1},${y + height / 2 + 5}) scale(0.6)`,
      });
    }
    this.wires.update(
      layout.logs === "work" ? [] : this.#wiresOf(state, layout, grid),
      ({ key }) => key,
      ({ root, line, head }, { kind, path }) => {
        set(root, { class: `row-wire ${kind}` });
        set(line, { d: pathOf(path) });
        set(head, arrowheadOf(path));
        space.reserve(path);
      },
    );
    const news = Object.entries(state.messages).filter(([, message]) => isNews(state, message));
    const route = (/** @type {MessageState} */ message) => routeInRow(state, layout, grid, message);
    return (/** @type {boolean} */ isStill) =>
      this.messages.draw(
        { ...state, messages: Object.fromEntries(news) },
        layout,
        isStill,
        space,
        undefined,
        route,
      );
  }

  /** Return the ways of the newest request and its copies, or else of the crown. @param {ClusterState} state @param {Layout} layout @param {Grid} grid */
  #wiresOf(state, layout, grid) {
    const { cellOf, boxOf, wireY, subject } = grid;
    const [nodes, [leader], asked] = [Object.keys(state.nodes), state.leaders, askedBy(state).at(-1)];
    const across = (/** @type {Point} */ from, /** @type {Point} */ to, y = wireY) => [
      from,
      { x: from.x, y },
      { x: to.x, y },
      to,
    ];
    const node = asked?.node ?? asked?.target ?? "";
    const isLive =
      asked !== undefined &&
      asked.client in layout.clients &&
      node in state.nodes &&
      (asked.outcome === "pending" || state.nodes[node].state !== "dead");
    const answer = isLive ? readingOf(state, asked.client)?.answer : null;
    show(this.source, grid.hasEntries && grid.rows.some(({ index }) => index === answer?.version));
    if (!isLive) {
      const former = formerLeader(state);
      const ends =
        former && leader
          ? [former, leader].map((each) => topOf({ ...boxOf(each), width: CROWN_WIDTH }))
          : null;
      return ends ? [{ key: "crown", kind: "election", path: across(ends[0], ends[1]) }] : [];
    }
    const index = indexOf(state, asked, node, answer?.version);
    const path = requestPath(
      layout,
      { ...grid, wireY: wireY - LINE_OFFSET },
      asked.client,
      topOf(cellOf(node, index)),
    );
    set(this.source, padded(cellOf(node, index), 2.5));
    if (asked !== subject) return [{ key: "request", kind: "reading", path: answer ? path.reverse() : path }];
    const followers = nodes.filter(
      (each) =>
        node === leader && asked.index !== null && each !== node && !replicaOf(state, each).is_stranded,
    );
    // The copies leave the leader's entry on a line of their own, or the client would seem to write to every node.
    const stored = topOf(cellOf(node, index));
    const copies = followers.map((each) => {
      const to = topOf(cellOf(each, index));
      const from = { ...stored, x: stored.x + (Math.sign(to.x - stored.x) * layout.chip.width) / 3 };
      return { key: each, kind: "copying", path: across(from, to, wireY + LINE_OFFSET) };
    });
    return [...copies, { key: "request", kind: "writing", path }];
  }

  /** Nothing in a row moves but its messages. */
  move() {}
}

/** Return the entry that an operation is about, or the place of the next one. @param {ClusterState} state @param {Operation} operation @param {string} node @param {number} [version] */
function indexOf(state, { kind, key, index }, node, version) {
  const replica = replicaOf(state, node);
  return kind === "read" ? (version ?? replica.store[key]?.index ?? 0) : (index ?? lastIndex(replica) + 1);
}

/** Return the dead node that led last, once another one has taken over. @param {ClusterState} state */
const formerLeader = (state) =>
  Object.keys(state.nodes)
    .filter(
      (node) =>
        state.nodes[node].state === "dead" &&
        replicaOf(state, node).role === "leader" &&
        (state.leaders[0] ?? node) !== node,
    )
    .sort((a, b) => replicaOf(state, b).term - replicaOf(state, a).term)[0];

/** Return whether a message is a request, its answer, or a copy of a write. The rest is seen inside a shard. @param {ClusterState} state @param {MessageState} message */
function isNews(
  { operations, nodes },
  { source, target, operation, last_index, count, operations: carried = [] },
) {
  if (isClient(source) || isClient(target))
    return String(operation) in operations && (source in nodes || target in nodes);
  return last_index !== undefined && count > 0 && carried.length > 0 && source in nodes && target in nodes;
}

/** @param {ClusterState} state @param {Layout} layout @param {Grid} grid @param {MessageState} message @returns {Route} */
function routeInRow(state, layout, grid, message) {
  const { source, target, kind, operation, operations = [operation], last_index: last = 0 } = message;
  const isSubject = operations.includes(grid.subject?.id ?? -1);
  const isDoomed =
    message.dropped_us !== null || message.is_sent_into_cut || state.nodes[target]?.state === "dead";
  /** @type {Point[]} */
  let path;
  if (operation === null) {
    const [from, to] = [source, target].map((node) => centreOf(grid.cellOf(node, last)));
    path = [{ x: from.x, y: grid.wireY }, { x: to.x, y: grid.wireY }, to];
  } else {
    const [client, node] = isClient(source) ? [source, target] : [target, source];
    const cell = grid.cellOf(node, indexOf(state, state.operations[operation], node, message.version));
    path = requestPath(layout, grid, client, centreOf(cell));
    if (client === target) return { path: path.reverse(), isCut: false };
  }
  // One that won't arrive stays on the wire.
  const stop = isDoomed ? lengthOf(path.slice(0, -1)) / lengthOf(path) : 1;
  return {
    path,
    isCut: false,
    isChip: kind !== "read" && kind !== "cancel",
    isSubject,
    partAt: (part) => Math.min(part, stop),
  };
}

/** @param {Element} layer */
function makeReplica(layer) {
  const root = shape("g", { role: "img" }, layer);
  const box = shape("rect", { class: "frame", rx: 7 }, root);
  const log = shape("g", { class: "stack-row" }, root);
  const cells = new Keyed(() => {
    const cell = makeCell(log);
    return { ...cell, offset: shape("text", { class: "offset", "font-size": 11 }, cell.root) };
  });
  const [count, note] = ["count", "remark"].map((name) =>
    shape("text", { class: name, "font-size": 11 }, root),
  );
  return { root, box, cells, count, note, watermark: shape("path", { class: "watermark" }, root) };
}

/** @param {ReturnType<typeof makeReplica>} figure @param {string} node @param {ClusterState} state @param {Layout} layout @param {Grid} grid @param {Space} space */
function drawReplica(figure, node, state, layout, { rows, subject, hasEntries, boxOf, cellOf }, space) {
  const [replica, box, [leader]] = [replicaOf(state, node), boxOf(node), state.leaders];
  const isDead = state.nodes[node].state === "dead";
  const { fetches } = dialectOf(state);
  space.register("replica", padded(box, 0, -2));
  set(figure.box, box);
  const filled = rows.filter(
    (row) => hasLoss(row) || Object.values(row.cells).some(({ entry, gone }) => entry || gone),
  );
  figure.cells.update(
    hasEntries ? filled : [],
    ({ index }) => String(index),
    (cell, row) => {
      const holds = (/** @type {string} */ each) =>
        subject !== undefined && row.cells[each]?.entry?.operation === subject.id;
      const isDue = holds(leader ?? "") && !hasLoss(row) && !row.cells[node].entry && !replica.is_stranded;
      const { x, y, height } = cellOf(node, row.index);
      drawCell(cell, row.cells[node], layout.chip, layout, hasLoss(row), false, {
        isSubject: holds(node),
        isDue,
      });
      set(cell.root, { transform: `translate(${x},${y})`, "data-index": row.index });
      write(cell.offset, fetches ? String(row.index - 1) : "");
      set(cell.offset, { x: -offsetWidth(state) / 2 - 1, y: height / 2 + 4 });
    },
  );
  const length = lastIndex(replica) - replica.log.filter(isBookkeeping).length;
  const counts = [countedAs(state, length, "entry"), number(length)];
  write(
    figure.count,
    hasEntries || layout.logs === "work"
      ? ""
      : (counts.find((each) => textWidth(each, `11px ${SANS}`) <= box.width - CROWN_WIDTH - 2) ?? ""),
  );
  set(figure.count, { x: centreOf(box).x + CROWN_WIDTH / 2 - 2, y: centreOf(box).y + 4 });

  // The high watermark decides something only while it hides a record.
  const isHiding =
    Boolean(fetches) && node === leader && !isDead && replica.commit_index < lastIndex(replica);
  const edge = cellOf(node, replica.commit_index + 1).x - offsetWidth(state) - 1.5;
  show(figure.watermark, isHiding && hasEntries);
  set(figure.watermark, { d: `M${edge},${box.y - 2}v${box.height + 4}` });
  const isOut = !isDead && state.assignments?.[0]?.in_sync.includes(node) === false;
  const lost = rows
    .flatMap(({ writes }) => writes)
    .find(({ isLost, operation }) => isLost && state.operations[operation].node === node);
  const behind = layout.look.marks?.includes("lag") ? apartWords(state, node) : "";
  const hasMovedCrown = layout.isNarrow && node === leader && formerLeader(state) !== undefined;
  const remarks = [
    lost && `${lost.label} is lost`,
    isHiding && !hasMovedCrown && "high watermark",
    isOut && "out of sync",
    !isDead && replica.role === "candidate" && "asks for votes",
    !isDead && replica.role === "leader" && node !== leader && `old ${wordsOf(state).leader}`,
    node === leader && formerLeader(state) && `${node} now leads`,
    !isDead && leader !== null && state.links[`${leader}>${node}`]?.cut && "cut off",
    behind,
  ];
  const remark = remarks.find(Boolean) || "";
  const anchors = [
    ...(hasMovedCrown ? [box.x + box.width - 34] : []), // Clear of its arrow.
    isHiding && hasEntries ? edge : centreOf(box).x,
    box.x + box.width - 45,
    box.x + 45,
  ].flatMap((x, rank) => nextTo({ x, y: box.y }, ["above"], 0, rank));
  space.offer(figure.note, { kind: "fate", wordings: layout.logs === "work" ? [] : [remark], anchors });
  const labels = filled.flatMap(({ cells }) => cells[node].entry?.label ?? []);
  set(figure.root, {
    class: `row-replica ${isDead ? "dead" : replica.role}${isOut ? " loose" : ""}${lost ? " loses" : ""}`,
    "data-log": node,
    "aria-label": [`${node}’s replica: ${counts[0]}`, ...labels, remark].filter(Boolean).join(", "),
  });
}
