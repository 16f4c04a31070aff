/** Draws the actors besides nodes and clients, as the state describes them, and the person who promotes. */
import { withArticle } from "../../core/phrases.js";
import { groupOf, replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { drawCut, makeLink, troubleBetween } from "../cluster/lanes.js";
import { label } from "../dialects/neutral.js";
import { pathOf } from "../layout/paths.js";
import { nextTo } from "../layout/placer.js";
import { busY, laneY } from "../layout/wires.js";
import { hiddenBy, isSpare } from "../look.js";
import { fit, Keyed, makeGrip, SANS, set, shape, textWidth, write } from "../svg.js";
import { clientName } from "../wording.js";
import { CARDS } from "./cards.js";
import { railPath, sharedTrouble } from "./groups.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */

/** The most nodes that get a chip each in an actor's box. */
const CHIPS_MAX = 3;
const CHIP_PITCH = 22;
/** A diagram needs this many CSS pixels to show the person who promotes. */
const PERSON_FROM = 720;

export class Actors {
  /** @param {Element} links @param {Element} boxes a layer above all links */
  constructor(links, boxes) {
    const behind = shape("g");
    links.prepend(behind);
    this.links = new Keyed(() => makeLink(behind));
    this.rails = new Keyed(() => {
      const root = shape("g", { class: "link control" }, behind);
      return { root, line: shape("path", { class: "head" }, root) };
    });
    this.boxes = new Keyed(() => makeActor(boxes));
  }

  /** Return the actors that need a place. @param {ClusterState} state @param {number} width of the diagram */
  castOf({ run, others, settings, clients, regions }, width) {
    const hasRoom = width >= PERSON_FROM && Object.keys(clients).length < 4 && !regions;
    return run.words && others.length === 0 && settings.failover === "manual" && hasRoom ? ["you"] : others;
  }

  /** @param {ClusterState} state @param {Layout} layout @param {Space} space */
  draw(state, layout, space) {
    const grouped = state.others.filter((actor) => state.actors[actor].group && actor in layout.others);
    this.rails.update(grouped, String, ({ line }, name) =>
      set(line, { d: pathOf(railPath(layout, name, trunkX(state, layout, name))) }),
    );
    this.links.update(
      // A group shares its last member's links.
      state.others
        .filter((actor) => !groupOf(state, actor).slice(0, -1).includes(actor))
        .flatMap((actor) => endsOf(state, actor).map((end) => [end, actor]))
        .filter(([end]) => end in layout.nodes || end in layout.clients)
        .filter(([end, actor]) => !isNeedless(state, layout.look, end, actor)),
      String,
      (figure, [node, actor]) => drawLink(figure, node, actor, state, layout, space),
    );
    const boxed = Object.keys(layout.others).filter((actor) => !state.actors[actor]?.has_card);
    this.boxes.update(boxed, String, (figure, actor) => drawActor(figure, actor, state, layout));
  }
}

/** A box that lists the nodes is a sentence's evidence by itself, so its working links go when the sentence rests. @param {ClusterState} state @param {Layout["look"]} look @param {string} end @param {string} actor */
const isNeedless = (state, look, end, actor) =>
  isSpare(state, look) &&
  look.marks !== null &&
  !look.isFilm &&
  state.actors[actor].status.marked !== undefined &&
  troubleBetween(state, look, end, actor).tag === "";

/** Return where an actor's links go down. A group's go down from its last member. @param {ClusterState} state @param {Layout} layout @param {string} actor */
function trunkX(state, { others, clients }, actor) {
  const from = others[groupOf(state, actor).at(-1) ?? actor];
  // From a row of its own, the link passes the clients at the picture's edge.
  return from.y < clients[1].y ? from.x + from.width / 2 - 6 : from.x;
}

/** Return the nodes or clients that an actor talks to. @param {ClusterState} state @param {string} actor */
export const endsOf = (state, actor) => state.actors[actor].status.ends ?? Object.keys(state.nodes);

/**
 * Return the path from an actor to a client. Each client's passes below those of the nearer ones.
 * @param {Layout} layout @param {string} actor @param {string} client @returns {Point[]}
 */
function writerPath(layout, actor, client) {
  const { others, clients } = layout;
  const [from, to] = [others[actor], clients[client]];
  const depth = Object.keys(clients).length - Object.keys(clients).indexOf(client);
  const count = Object.keys(clients).length;
  const top = busY(layout, count - 1);
  const y = top + depth * Math.max(4, (laneY(layout, 0) - top - layout.chip.height) / count);
  const x = from.y < to.y ? from.x + from.width / 2 - 12 + depth * 4 : from.x + (depth - 1) * 12;
  const port = to.x + to.width * 0.2;
  return [
    { x, y: from.y + from.height / 2 + 3 },
    { x, y },
    { x: port, y },
    { x: port, y: to.y + to.height / 2 + 3 },
  ];
}

/**
 * Return the path from an actor to a node: down, across below the clients' links, and to the circle's right shoulder.
 * @param {ClusterState} state @param {Layout} layout @param {string} actor @param {string} node
 * @returns {Point[] | null} null if that isn't drawn
 */
export function actorPath(state, layout, actor, node) {
  const from = layout.others[actor];
  if (node in layout.others)
    return [...railPath(layout, actor, layout.others[node].x), railPath(layout, node, 0)[0]];
  if (!layout.nodes[node]) return layout.clients[node] ? writerPath(layout, actor, node) : null;
  const { x: centre, y } = layout.nodes[node];
  const reach = layout.radius + 7;
  const port = Math.min(reach * 0.85, layout.column / 2 - 2);
  const across = busY(layout, Object.keys(layout.clients).length);
  const x = trunkX(state, layout, actor);
  return [
    ...(state.actors[actor].group ? railPath(layout, actor, x) : [{ x, y: from.y + from.height / 2 + 3 }]),
    { x, y: across },
    { x: centre + port, y: across },
    { x: centre + port, y: y - Math.sqrt(reach ** 2 - port ** 2) },
  ];
}

/**
 * @param {import("../cluster/lanes.js").LinkFigure} figure @param {string} node @param {string} actor
 * @param {ClusterState} state @param {Layout} layout @param {Space} space
 */
function drawLink(figure, node, actor, state, layout, space) {
  const path = /** @type {Point[]} */ (actorPath(state, layout, actor, node)).slice(-4);
  const { group, has_card } = state.actors[actor];
  const { isCut, tag } = group
    ? sharedTrouble(state, layout.look, node, groupOf(state, actor))
    : troubleBetween(state, layout.look, node, actor, 0);
  const name = group ? `the ${group}s` : actor;
  const isWriter = node in layout.clients;
  set(figure.root, {
    class: `link control ${has_card ? "feed" : ""}${isCut ? " broken" : ""}`,
    "data-id": `${node}-${actor}`,
    "aria-label": `Link ${isWriter ? clientName(state, layout.look, node) : node} and ${name}${tag && `, ${tag}`}`,
  });
  // All links share the way across, so only the last leg belongs to this one.
  const own = pathOf(path.slice(2));
  set(figure.head, { d: pathOf(path.slice(0, 3)) });
  set(figure.line, { d: own });
  // A click on the shared way means the next link that leaves it.
  const gap = path[1].x - path[2].x;
  const isNearest = Math.abs(gap) < layout.column;
  const shared = isNearest
    ? path.slice(0, 2)
    : [{ x: path[2].x + Math.sign(gap) * layout.column, y: path[2].y }];
  set(figure.hit, { d: pathOf([...shared, ...path.slice(2)]) });
  const [x, y] = [
    path[3].x,
    isWriter ? Math.max(path[3].y + 10, path[2].y - 9) : (laneY(layout, 0) + path[3].y) / 2,
  ];
  drawCut(figure, isCut, x, y, space);
  space.offer(figure.tag, {
    kind: "fault",
    wordings: hiddenBy(layout.look).includes("tags") ? [] : [tag],
    // The second place is past the client's own requests.
    anchors: [10, layout.chip.width / 2].flatMap((gap, rank) =>
      nextTo({ x: x + gap - 10, y }, ["right", "aboveRight"], 10, rank),
    ),
  });
}

/** @param {ClusterState} state @param {string} actor */
export const actorName = (state, actor) => label(state, actor, state.actors[actor]?.title ?? "Operator");

/** Return an actor's status, or that of the person who promotes. @param {ClusterState} state @param {string} actor @returns {ActorStatus} */
function statusOf(state, actor) {
  if (actor in state.actors) return state.actors[actor].status;
  const promoted = Object.keys(state.nodes).find((node) => replicaOf(state, node)?.is_promoted);
  if (promoted) return { says: `waits for ${promoted}`, is_needed: false };
  const isNeeded = state.leaders[0] === null;
  return {
    says: isNeeded ? `promote ${withArticle(wordsOf(state).follower)}` : "handles failover",
    is_needed: isNeeded,
  };
}

/** Say what an actor knows: `in sync: A B`. @param {ClusterState} state @param {string} actor */
export function reportWords(state, actor) {
  const { says, marked } = statusOf(state, actor);
  return marked ? `${says}: ${marked.join(" ") || "none"}` : (CARDS[actor]?.words(state) ?? says);
}

/** @param {Element} layer */
function makeActor(layer) {
  const root = shape("g", {}, layer);
  const box = shape("rect", { class: "box", rx: 9 }, root);
  const row = shape("g", {}, root);
  return {
    root,
    box,
    name: shape("text", { class: "name", "font-size": 13 }, root),
    says: shape("text", { class: "says", "font-size": 11 }, root),
    chips: new Keyed(() => {
      const chip = shape("g", {}, row);
      shape("rect", { x: -10, y: -11, width: 20, height: 22, rx: 5 }, chip);
      return { root: chip, letter: shape("text", { y: 4.5 }, chip) };
    }),
    grip: makeGrip("rect", root, "actor"),
  };
}

/** @param {ReturnType<typeof makeActor>} figure @param {string} actor @param {ClusterState} state @param {Layout} layout */
function drawActor(figure, actor, state, layout) {
  const { x, y, width, height } = layout.others[actor];
  const { says, brief, is_needed: isNeeded, marked } = statusOf(state, actor);
  const isDead = state.actors[actor]?.state === "dead";
  const name = actorName(state, actor);
  const nodes = Object.keys(state.nodes);
  const chips = marked && nodes.length <= CHIPS_MAX ? nodes : [];
  const whole = reportWords(state, actor);
  const size = { x: -width / 2, y: -height / 2, width, height };
  set(figure.root, {
    class: `actor ${actor}${isNeeded ? " needed" : ""}${isDead ? " dead" : ""}`,
    transform: `translate(${x},${Math.round(y)})`,
  });
  set(figure.box, size);
  set(figure.grip, { ...size, rx: 9, "data-id": actor, "aria-label": `${name}, ${whole}` });
  const middle = (-chips.length * CHIP_PITCH) / 2 - Math.sign(chips.length);
  write(figure.name, name);
  set(figure.name, { x: middle, y: -height * 0.06 });
  const font = `500 11px ${SANS}`;
  const shown = brief && textWidth(whole, font) > width - 8 ? brief : whole;
  write(figure.says, chips.length > 0 ? says : fit(shown, width - 8, font));
  set(figure.says, { x: middle, y: height * 0.31 });
  figure.chips.update(chips, String, ({ root, letter }, node) => {
    const at = width / 2 + 6 - (chips.length - chips.indexOf(node)) * CHIP_PITCH;
    set(root, {
      class: marked?.includes(node) ? "member marked" : "member",
      transform: `translate(${at},0)`,
    });
    write(letter, node);
  });
}
