/** The search index as a card with its values, and its slots as bookmarks: in the rows of logs, or else beside the nodes. */
import { spelled } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { indexRows, indexWords } from "../skin/search-index.js";
import { clamp, fitLabel, Keyed, makeGrip, MONO, set, shape, textWidth, write } from "../svg.js";
import { makeIcon, placeIcon } from "./icons.js";
import { drawBadge, makeBadge } from "./lease.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { LogDrawer } from "../diagram.js" */
/** @typedef {import("./lease.js").Badge & { node: string }} SlotBadge */

const PADDING = 7;
/** The card's size in an excerpt, where it takes the last rows of the meters. */
const EXCERPT = { width: 200, rows: 2 };

/** Return how many meters' rows the card needs. A wall has a line of its own for what it leaves out. @param {ClusterState} state @param {boolean} isExcerpt */
export const indexMeters = (state, isExcerpt) => (state.search_index && isExcerpt ? EXCERPT.rows : 0);

export class SearchIndex {
  /** @param {Element} layer @param {Element} onNodes @param {Element} onLogs */
  constructor(layer, onNodes, onLogs) {
    this.cards = new Keyed(() => makeCard(layer));
    this.slots = new Keyed(() => makeBadge(onNodes));
    this.bookmarks = new Keyed(() => makeBadge(onLogs));
  }

  /** @param {ClusterState} state @param {Layout} layout @param {LogDrawer} logs @param {Space} space */
  draw(state, layout, logs, space) {
    const place = state.search_index && placeOf(layout);
    this.cards.update(place ? [place] : [], () => "index", drawCard.bind(null, state));
    const bookmarks = state.search_index && logs.indexes ? bookmarksOf(state, logs) : [];
    const others = (place ? slotBadgesOf(state, layout) : []).filter(
      ({ node }) => !bookmarks.some((each) => each.node === node),
    );
    this.bookmarks.update(bookmarks, ({ node }) => node, drawBadge.bind(null, space));
    this.slots.update(others, ({ node }) => node, drawBadge.bind(null, space));
  }
}

/** @param {Layout} layout */
function placeOf({ part, look, others, width, tops, meterPitch, subjects }) {
  if (part === "all") return others.index;
  if (look.part !== null) return undefined;
  const y = tops.meters + ((subjects?.meters ?? 0) - EXCERPT.rows / 2) * meterPitch;
  return { x: width / 2, y, width: EXCERPT.width, height: EXCERPT.rows * meterPitch - 6 };
}

/** @param {Element} layer */
function makeCard(layer) {
  const root = shape("g", {}, layer);
  const box = shape("rect", { class: "box", rx: 9 }, root);
  const [icon, name] = [makeIcon(root, "search"), shape("text", { class: "name" }, root)];
  write(name, "Search index");
  const [unlike, value] = ["unlike", "value"].map((each) => shape("text", { class: each }, root));
  return { root, box, icon, name, unlike, value, grip: makeGrip("rect", root, "actor") };
}

/** @param {ClusterState} state @param {ReturnType<typeof makeCard>} card @param {Layout["others"][string]} place */
function drawCard(state, card, { x, y, width, height }) {
  const rows = indexRows(state);
  const differs = rows[0]?.differs ?? false;
  const box = { x: -width / 2, y: -height / 2, width, height };
  const [left, top] = [PADDING - width / 2, -height * 0.15];
  set(card.root, {
    class: `search-index${differs ? " differs" : ""}`,
    transform: `translate(${x},${Math.round(y)})`,
  });
  set(card.box, box);
  set(card.grip, { ...box, rx: 9, "data-id": "index", "aria-label": `Search index, ${indexWords(state)}` });
  placeIcon(card.icon, left + 6, top - 4, 14);
  set(card.name, { x: left + 17, y: top, "font-size": 12 });
  write(card.unlike, differs ? `≠ ${state.leaders[0]}` : "");
  set(card.unlike, { x: -left, y: top, "font-size": 13 });
  // Two keys keep their places. Of more, those that differ come first.
  const shown = rows.length > 2 ? rows.slice(0, 4) : rows.toSorted((a, b) => a.key.localeCompare(b.key));
  const text = shown
    .map(({ key, value }) => `${spelled(key)}=${value === null ? "–" : spelled(value)}`)
    .join(" ");
  const room = width - 2 * PADDING;
  const size = [17, 14].find((px) => px < height / 2 && textWidth(text, `700 ${px}px ${MONO}`) <= room) ?? 12;
  write(card.value, fitLabel(text, room, `700 ${size}px ${MONO}`) || "empty");
  set(card.value, { x: left, y: height * 0.33, "font-size": size });
}

/** Return a bookmark at the end of the entry that each slot has reached, if that's in view. @param {ClusterState} state @param {LogDrawer} logs @returns {SlotBadge[]} */
function bookmarksOf(state, logs) {
  return Object.keys(state.nodes).flatMap((node) => {
    const index = replicaOf(state, node).retention?.slots.index;
    const box = index ? logs.boxOf({ node, index }) : null;
    if (!box) return [];
    const size = Math.min(26, box.height);
    return {
      node,
      icon: "slot",
      look: state.nodes[node].state === "dead" ? "dead" : "up",
      x: box.x + box.width - size / 4,
      y: box.y + box.height / 2,
      size,
      words: "",
      says: `${node} has a slot for the index, after entry ${index}`,
    };
  });
}

/** Return a badge for each slot, and for a leader that lacks one. It stands where the index's link arrives. @param {ClusterState} state @param {Layout} layout @returns {SlotBadge[]} */
function slotBadgesOf(state, { nodes, radius, column }) {
  const size = clamp(20, Math.round(radius * 0.56), 32);
  const reach = radius + 7;
  const port = Math.min(reach * 0.85, column / 2 - 2);
  const rise = Math.sqrt(reach ** 2 - port ** 2) - size / 2 + (state.leader_key ? size + 3 : 0);
  return Object.keys(nodes).flatMap((node) => {
    const slot = replicaOf(state, node).retention?.slots.index;
    const { source, problem } = state.search_index ?? {};
    if (slot === undefined && !(problem && source === node)) return [];
    const words = slot === undefined ? "no slot" : slot === null ? "lost slot" : "slot";
    const x = nodes[node].x + Math.min(port + size / 4, column / 2);
    return {
      node,
      icon: "slot",
      look: words !== "slot" ? "missing" : state.nodes[node].state === "dead" ? "dead" : "up",
      x,
      y: nodes[node].y - rise,
      size,
      words,
      says: `${node} has ${slot === undefined ? "" : "a "}${words} for the index`,
    };
  });
}
