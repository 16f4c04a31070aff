/**
 * The map of the shards: a strip that every request passes, with a part for each shard. The part that a key has
 * chosen shows how: by its hash, its range or its place on the ring. Arrows between the shards are keys that move.
 */
import { capital, counted, spelled } from "../../core/phrases.js";
import { perSecond } from "../../core/traffic.js";
import { wordsOf } from "../../core/vocabulary.js";
import { hasShardRows } from "../layout/bands.js";
import { centred, centreOf, padded } from "../layout/box.js";
import { arrowheadOf, pathOf, pointOn } from "../layout/paths.js";
import { clamp, fitLabel, Keyed, makeGrip, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";
import { areaOf, newestRequest, segmentOf } from "./arrangement.js";
import { isStopped, rangeOf, rolesOf } from "./words.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

const DIAGONAL_MOVES_MAX = 2;

/** Say how a key chose its shard, longest version first. @param {Operation} operation */
export function routingWords({ key, shard, routing }) {
  const name = fitLabel(spelled(key), 60, `11px ${MONO}`);
  if (routing?.sharding === "hash")
    return [`hash(${name}) % ${routing.shards} = ${shard}`, `hash(${name}) → ${shard}`, `hash → ${shard}`];
  if (routing?.sharding === "consistent") {
    const percent = Math.round(100 * routing.position);
    return [`${name}: ${percent}% round the ring`, `${name} on ring: ${percent}%`, `ring: ${percent}%`];
  }
  return [`${name} belongs here`, name];
}

/** Say what matters most about a shard, longest version first. @param {ClusterState} state @param {Layout} layout @param {number} shard */
function factsOf(state, layout, shard) {
  const { rate, is_hot, hot_key, keys, arrived } = state.shards[shard];
  if (isStopped(state, shard)) return ["no leader"];
  if (layout.logs === "work") {
    const amount = perSecond(rate);
    if (!is_hot && !hasShardRows(layout)) return []; // The columns below it have the figure.
    if (!is_hot) return [amount];
    const hotKey =
      hot_key === undefined ? [] : [`${amount}, hot key ${spelled(hot_key)}`, `hot key ${spelled(hot_key)}`];
    return [...hotKey, `${amount}, hot`, `▲ ${amount}`];
  }
  const { in_sync: inSync, replicas } = state.assignments?.[shard] ?? {};
  if (inSync && inSync.length < replicas.length)
    return [`${state.run.labels?.in_sync?.toUpperCase() ?? "In sync"}: ${inSync.join(", ")}`];
  // A key that's being moved is in two shards, so their counts would add up to too many.
  if (state.resharding?.is_done === false)
    return arrived > 0 ? [`${arrived} moved in`, `+${counted(arrived, "key")}`] : [];
  if (keys === 0) return [];
  return arrived > 0
    ? [`${counted(keys, "key")}, ${arrived} moved in`, counted(keys, "key")]
    : [counted(keys, "key")];
}

export class ShardMap {
  /** True while the arrows of moving keys take the place of the replicas. */
  coversRows = false;

  /** @param {Element} layer above the flows, and below the messages @param {Element} behind below everything */
  constructor(layer, behind) {
    const [parts, arrows] = [shape("g", {}, layer), shape("g", {}, layer)];
    this.areas = new Keyed(() => ({ root: shape("rect", { rx: 10, "data-kind": "shard" }, behind) }));
    this.parts = new Keyed(() => {
      const root = shape("g", {}, parts);
      const box = shape("rect", { class: "box" }, root);
      const lines = ["name", "routing", "shard-facts"].map((name) =>
        shape("text", { class: name, "font-size": name === "name" ? 12 : 11 }, root),
      );
      const grip = makeGrip("rect", root, "shard");
      grip.removeAttribute("aria-haspopup");
      return { root, box, lines, grip };
    });
    this.moves = new Keyed(() => {
      const root = shape("g", { role: "img" }, arrows);
      const [line, head] = ["line", "head"].map((name) => shape("path", { class: name }, root));
      return {
        root,
        line,
        head,
        frame: shape("rect", { rx: 5 }, root),
        words: shape("text", { "font-size": 11 }, root),
      };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const shards = [...state.shards.keys()];
    const asked = newestRequest(state);
    const isNews = asked !== undefined && (layout.logs !== "work" || asked.outcome === "pending");
    this.areas.update(shards, String, ({ root }, shard) =>
      set(root, {
        ...areaOf(state, layout, shard),
        class: `shard-area${isStopped(state, shard) ? " stopped" : ""}`,
        "data-id": shard,
      }),
    );
    this.parts.update(shards, String, ({ root, box, lines, grip }, shard) => {
      const segment = space.register("map", segmentOf(state, layout, shard));
      const chosen = isNews && asked.shard === shard ? asked : undefined;
      const [{ is_hot }, range] = [state.shards[shard], rangeOf(state, shard)];
      const title = `${capital(wordsOf(state).shard)} ${shard}`;
      const names = range ? [`${title}: ${range}`, range, String(shard)] : [title, String(shard)];
      const wordings = [names, chosen ? routingWords(chosen) : [], factsOf(state, layout, shard)];
      const tone = chosen ? (chosen.kind === "read" ? " reading" : " writing") : "";
      set(root, {
        class: `map-part${tone}${isStopped(state, shard) ? " stopped" : ""}${is_hot ? " hot" : ""}`,
      });
      set(box, segment);
      const says = [rolesOf(state, shard), wordings[1][0], isStopped(state, shard) ? "" : wordings[2][0]]
        .filter(Boolean)
        .join(", ");
      set(grip, { ...segment, "data-id": shard, "aria-label": `${title}: ${says}` });
      // There's room for two lines, so the facts join the name if they fit.
      if (segment.height < 46 && chosen && isStopped(state, shard)) wordings[1] = [];
      else if (segment.height < 46 && chosen) {
        if (segment.height >= 24)
          wordings[0] = [...wordings[2].map((facts) => `${names[0]}: ${facts}`), ...names];
        wordings[2] = [];
      }
      if (segment.height < 24) {
        const news = [...wordings[1], ...wordings[2]];
        wordings.splice(
          0,
          3,
          [],
          [],
          [title, shard].flatMap((name) => news.map((words) => `${name}: ${words}`)),
        );
      }
      const texts = wordings.map(
        (each, line) =>
          each.find((text) => textWidth(text, `600 ${line ? 11 : 12}px ${SANS}`) <= segment.width - 4) ?? "",
      );
      const [{ x, y }, count, pitch] = [
        centreOf(segment),
        texts.filter(Boolean).length,
        segment.height < 46 ? 12 : 14,
      ];
      lines.forEach((line, place) => {
        write(line, texts[place]);
        set(line, { x, y: y + 4 + (texts.slice(0, place).filter(Boolean).length - (count - 1) / 2) * pitch });
      });
    });
    const hasFault =
      Object.values(state.nodes).some((node) => node.state !== "up") ||
      Object.values(state.links).some(({ cut }) => cut);
    this.#drawMoves(state, layout, asked !== undefined || hasFault, space);
  }

  /** Draw an arrow for each way that keys took, the wider the more. They stay until the next request or fault. @param {ClusterState} state @param {Layout} layout @param {boolean} isOld @param {Space} space */
  #drawMoves(state, layout, isOld, space) {
    const { moves = [], is_done: isDone } = state.resharding ?? {};
    const shown =
      isDone && (isOld || layout.logs === "work")
        ? []
        : moves
            .filter(({ source, target }) => Math.max(source, target) < state.shards.length)
            .sort((a, b) => a.source - b.source || a.target - b.target);
    // Leaders stand on a diagonal, where more arrows would cover each other. So each gets a lane across the rows.
    this.coversRows = hasShardRows(layout) && shown.length > DIAGONAL_MOVES_MAX;
    const laneWidth = (Object.keys(layout.nodes).length * layout.column) / shown.length;
    this.moves.update(
      shown,
      ({ source, target }) => `${source} ${target}`,
      ({ root, line, head, frame, words }, move) => {
        const { source, target, count } = move;
        const inLane = (/** @type {number} */ shard) => {
          const segment = segmentOf(state, layout, shard);
          return {
            x: segment.x + layout.inset + (shown.indexOf(move) + 0.5) * laneWidth,
            y: centreOf(segment).y,
          };
        };
        const path = this.coversRows ? [source, target].map(inLane) : movePath(state, layout, source, target);
        set(root, {
          class: isDone ? "key-move" : "key-move going",
          "aria-label": `${counted(count, "key")} moved from ${source} to ${target}`,
        });
        set(line, { d: pathOf(path), "stroke-width": clamp(1.5, Math.sqrt(count), 4).toFixed(1) });
        set(head, arrowheadOf(path));
        if (this.coversRows) {
          const isRoomy = laneWidth >= 56;
          write(words, isRoomy ? counted(count, "key") : String(count));
          set(words, { x: path[0].x, y: path[0].y + 4 });
          show(frame, true);
          return set(frame, centred(path[0], isRoomy ? 53 : Math.min(26, laneWidth - 1), 18));
        }
        space.offer(words, {
          kind: "subject",
          wordings: [counted(count, "key"), String(count)],
          padding: 2,
          anchors: Array.from({ length: 18 }, (_, step) => ({
            ...pointOn(path, (step + 1) / 20),
            dx: 0,
            dy: 0,
            cost: Math.abs(step - 5) / 10,
          })),
          finish(label) {
            show(frame, label !== null);
            if (label) set(frame, padded(label, 0));
          },
        });
      },
    );
  }

  /** @param {number} timeUs */
  move(timeUs) {
    for (const { line } of this.moves.used.values())
      set(line, { "stroke-dashoffset": -Math.round(timeUs / 20_000) % 10 });
  }
}

/** Return the way of moving keys: from one leading replica to the other, or along the map above groups. @param {ClusterState} state @param {Layout} layout @param {number} source @param {number} target */
function movePath(state, layout, source, target) {
  const [steps, isRow] = [target - source, hasShardRows(layout)];
  const [from, to] = [source, target].map((shard, end) => {
    const box = segmentOf(state, layout, shard);
    if (!isRow)
      return {
        x: box.x + box.width * (0.5 + ((end ? -1 : 1) * (steps < 0 ? 0.3 : 0.4)) / steps),
        y: box.y + box.height,
      };
    const { x } = layout.nodes[state.leaders[shard] ?? ""] ?? centreOf(box);
    const isBelow = steps > 0 !== Boolean(end);
    return {
      x: x + (steps * layout.column) / 10,
      y: box.y + box.height - 5 - (isBelow ? 0 : Math.min(box.height - 6, layout.chip.height + 10)),
    };
  });
  const y = from.y + 6 + 7 * Math.abs(steps) + (steps < 0 ? 3 : 0);
  return isRow ? [from, to] : [from, { x: from.x, y }, { x: to.x, y }, to];
}
