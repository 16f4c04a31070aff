/**
 * The picture to redraw: nodes, clients, and an arrow for each path that the server saw being taken. It has no logs,
 * values or times. Each numbered point has a layer with its arrows, so the picture can build up without moving.
 */
import { capital } from "../../core/phrases.js";
import { wordsOf } from "../../core/vocabulary.js";
import { cross } from "../cluster/nodes.js";
import { centred, centreOf, padded } from "../layout/box.js";
import { circleOf, layOut } from "../layout/layout.js";
import { nextTo, Placer } from "../layout/placer.js";
import { keepLegible, SANS, set, shape, textWidth, write } from "../svg.js";
import { headOf, routesOf } from "./arrows.js";
import { anchorsAlong, anchorsAround, drawCallout, routesAt } from "./callouts.js";
import { TIERS, withTiers } from "./tiers.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { Route } from "./arrows.js" */

/** The least height at which it needn't shrink, with room for its points. */
export const WHITEBOARD_HEIGHT = 290;
/** More than a number without its words costs. */
const ON_ARROW = 20;

export class Whiteboard {
  root = shape("svg", { class: "whiteboard-picture", role: "img" });
  #drawn = "";
  /** True once its words have been hidden. Whoever recalls them needs all the points at once. */
  #isRecalled = false;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    host.append(this.root);
  }

  /** Return whether anything new was drawn. @param {ClusterState} state @param {Pick<import("../stage.js").Setup, "size" | "look">} setup */
  draw(state, { size, look }) {
    if (!state.whiteboard || !look.whiteboard || size.width === 0 || size.height === 0) return false;
    this.#isRecalled ||= look.hidesWords;
    const drawn = JSON.stringify([size, look.whiteboard, look.hidesWords, state.whiteboard]);
    if (drawn === this.#drawn) return false;
    this.#drawn = drawn;
    const { nodes, arrows } = state.whiteboard;
    const { callouts, shown = callouts.length } = look.whiteboard;
    const shards = shardsOf(nodes);
    const row = shards.length > 0 ? shards.flat() : Object.keys(nodes);
    // The arrows that pass below the nodes take the room of the logs.
    const columns = size.height < WHITEBOARD_HEIGHT ? 1 : 2;
    const tiers = tiersOf(callouts);
    const plain = layOut(size, { nodes: row, clients: [], lanes: 1, logs: "columns", columns });
    const layout = withTiers(plain, tiers);
    keepLegible(this.host, layout.scale);
    const routes = routesOf(arrows, layout);
    const placer = new Placer({ x: 4, y: 0, width: layout.width - 8, height: layout.height });
    this.root.replaceChildren();
    const boxes = drawShapes(this.root, state, state.whiteboard, shards, tiers, layout, placer);
    const layers = callouts.map((_, place) => {
      const layer = shape("g", { class: "point", ...(place >= shown && { display: "none" }) }, this.root);
      layer.style.setProperty("--place", String(place));
      return layer;
    });
    for (const route of routes) {
      // An arrow comes with the first point that names its kind, or else with the last.
      const first = callouts.findIndex(({ at }) => routesAt(at, routes)[0]?.kind === route.kind);
      drawArrow(/** @type {SVGElement} */ (layers.at(first)), route, placer);
    }
    const foot = { x: layout.width / 2, y: layout.tops.columns, width: 0, height: 0 };
    callouts.forEach(({ at, text }, place) => {
      const named = routesAt(at, routes);
      const box = boxes[at.replace(/^log(:\w).*/, "node$1").replace(/^client.*/, "clients")] ?? foot;
      // Between tiers, there's most room on either side of a title or a node.
      const beside = tiers.length > 0 ? nextTo(box, at in TIERS ? ["right"] : ["left", "right"], 6, -1) : [];
      const anchors = named.length > 0 ? named.flatMap(anchorsAlong) : [...beside, ...anchorsAround(box)];
      // On a phone, words would stand beside the wrong arrow. The page lists them right below.
      const words = look.hidesWords || (layout.isNarrow && !look.isLargePrint) ? "" : text;
      drawCallout(layers[place], place + 1, words, anchors, placer);
    });
    set(this.root, {
      viewBox: `0 0 ${layout.width} ${layout.height}`,
      "aria-label": describe(state, state.whiteboard, callouts.slice(0, shown), look.hidesWords),
    });
    this.root.classList.toggle("builds-up", !look.isLargePrint && !this.#isRecalled);
    return true;
  }
}

/** @param {Callout[]} callouts */
const tiersOf = (callouts) => Object.keys(TIERS).filter((tier) => callouts.some(({ at }) => at === tier));

/** Return the nodes of each shard, if there are several and no node has two. @param {WhiteboardState["nodes"]} nodes */
function shardsOf(nodes) {
  const names = Object.keys(nodes);
  if (names.some((name) => nodes[name].shards.length !== 1)) return [];
  const shards = [...new Set(names.map((name) => nodes[name].shards[0]))].sort((a, b) => a - b);
  return shards.length < 2
    ? []
    : shards.map((shard) => names.filter((name) => nodes[name].shards[0] === shard));
}

/**
 * Draw all but the arrows and the points, and return the box of each place that a point can name.
 * @param {Element} root @param {ClusterState} state @param {WhiteboardState} picture @param {string[][]} shards
 * @param {string[]} tiers @param {Layout} layout @param {Placer} placer
 */
function drawShapes(root, state, picture, shards, tiers, layout, placer) {
  const { nodes, column, radius, y, tops, heights } = layout;
  /** @type {Record<string, Box>} */
  const boxes = {};
  /** @param {string[]} names neighbours @param {number} margin @param {number} top @param {number} height */
  const over = (names, margin, top, height) => {
    const x = nodes[names[0]].x - margin;
    return { x, y: top, width: nodes[names[names.length - 1]].x + margin - x, height };
  };
  const margin = Math.min(radius + 16, column / 2 - 3);
  /** Draw a line on the left of a node. @param {string} name @param {number} top @param {string} kind */
  const divide = (name, top, kind) => {
    const x = nodes[name].x - column / 2;
    shape("path", { d: `M${x},${top}V${tops.regionNames}`, class: kind }, root);
    placer.lines.push([
      [
        { x, y: top },
        { x, y: tops.regionNames },
      ],
      ON_ARROW,
    ]);
  };
  shards.forEach((names, shard) => {
    if (shard > 0) divide(names[0], tops.wires + 12, "shard-border");
    const centre = centreOf(over(names, 0, tops.wires + 8, 18));
    const name = `${capital(wordsOf(state).shard)} ${shard}`;
    write(shape("text", { ...centre, dy: "0.36em", "font-size": 14, class: "shard-name" }, root), name);
    placer.marks.push((boxes[`shard:${shard}`] = centred(centre, textWidth(name, `600 14px ${SANS}`), 18)));
  });
  /** Each side of a partition has its own clients. @type {string[][]} */
  const sides = [];
  for (const name of Object.keys(nodes)) {
    const side = sides.at(-1);
    if (side && picture.nodes[side[0]].side === picture.nodes[name].side) side.push(name);
    else sides.push([name]);
    const box = drawNode(root, name, roleOf(state, picture, name), picture.nodes[name], layout);
    placer.marks.push((boxes[`node:${name}`] = box));
  }
  /** Draw a box that spans these nodes. @param {string} place @param {string} title @param {string[]} names @param {number} top */
  const span = (place, title, names, top) => {
    const box = over(names, margin, top, heights.clients);
    shape("rect", { ...box, rx: 10, class: "clients-box" }, root);
    write(shape("text", { ...centreOf(box), dy: "0.36em", "font-size": 16 }, root), title);
    const label = centred(centreOf(box), textWidth(title, `600 16px ${SANS}`) + 28, 18);
    placer.marks.push((boxes[place] = tiers.length > 0 ? label : box));
  };
  /** @param {Route["kind"]} kind @param {number} x @param {number[]} ends */
  const join = (kind, x, ...ends) => drawArrow(root, { kind, points: ends.map((y) => ({ x, y })) }, placer);
  const hasProxy = tiers.includes("proxy");
  for (const [place, names] of sides.entries()) {
    span("clients", hasProxy ? "App servers" : "Clients", names, hasProxy ? tops.others : tops.clients);
    if (place > 0) divide(names[0], tops.clients, "partition");
  }
  if (hasProxy)
    join("writes", centreOf(boxes.clients).x, tops.others + heights.clients + 3, tops.clients - 3);
  for (const tier of tiers) {
    const isAbove = tier === "proxy";
    span(tier, TIERS[tier], Object.keys(nodes), isAbove ? tops.clients : tops.columns);
    // A dotted line joins it to each node that it only watches.
    const ends = isAbove ? [tops.clients + heights.clients, y - radius] : [tops.columns, y + radius];
    for (const name of Object.keys(nodes))
      if (!isAbove || !picture.arrows.some(({ kind, target }) => kind === "writes" && target === name))
        join("silence", nodes[name].x, ...ends);
  }
  return boxes;
}

/** @param {ClusterState} state @param {WhiteboardState} picture @param {string} name */
function roleOf(state, { nodes, arrows }, name) {
  const { leader, follower } = wordsOf(state);
  if (nodes[name].state !== "up") return capital(nodes[name].state);
  if (!nodes[name].is_leader) return capital(follower);
  const silence = arrows.filter(({ kind }) => kind === "silence");
  if (silence.some(({ source }) => source === name)) return `Old ${leader}`;
  return silence.some(({ target }) => target === name) ? `New ${leader}` : capital(leader);
}

/** Return its box. @param {Element} layer @param {string} name @param {string} role @param {WhiteboardNode} node @param {Layout} layout */
function drawNode(layer, name, role, { state, is_leader, is_fenced }, layout) {
  const { radius, nodes } = layout;
  const box = padded(circleOf(layout, name), is_fenced ? 8 : 0);
  if (is_fenced) shape("rect", { ...box, rx: 12, class: "fence" }, layer);
  const kind = state === "dead" ? "dead" : is_leader ? "leader" : "follower";
  const root = shape(
    "g",
    { class: `node ${kind}`, transform: `translate(${nodes[name].x} ${layout.y})` },
    layer,
  );
  shape("circle", { class: "body", r: radius }, root);
  if (state === "dead") shape("path", { class: "cross", d: cross(radius * 0.7), "stroke-width": 4 }, root);
  // "New primary" is wider than a circle.
  const label = role.length > "New leader".length ? capital(role.replace("New ", "")) : role;
  const hasRole = state !== "dead" && textWidth(label, `600 12px ${SANS}`) < radius * 1.85;
  const size = Math.round(radius * 0.56);
  write(shape("text", { class: "letter", y: hasRole ? -2 : size * 0.36, "font-size": size }, root), name);
  if (hasRole) write(shape("text", { class: "role", y: 6 + radius / 4, "font-size": 12 }, root), label);
  return box;
}

/** @param {Element} layer @param {Pick<Route, "kind" | "points">} route @param {Placer} placer */
function drawArrow(layer, { kind, points }, placer) {
  const root = shape("g", { class: "arrow", "data-path": kind }, layer);
  shape("polyline", { points: points.map(({ x, y }) => `${x},${y}`).join(" ") }, root);
  const [tip, before] = points.toReversed();
  if (kind === "lost") shape("path", { d: cross(7), transform: `translate(${tip.x} ${tip.y})` }, root);
  else if (kind !== "silence") shape("path", { d: headOf(tip, before) }, root);
  if (kind === "votes") shape("path", { d: headOf(points[0], points[1]) }, root);
  points.slice(1).forEach((to, leg) => placer.lines.push([[points[leg], to], ON_ARROW]));
}

/** Return the picture in words. @param {ClusterState} state @param {WhiteboardState} picture @param {Callout[]} callouts @param {boolean} hidesWords */
function describe(state, picture, callouts, hidesWords) {
  const nodes = Object.entries(picture.nodes).map(
    ([name, { is_fenced }]) => `${name}: ${roleOf(state, picture, name)}${is_fenced ? ", fenced" : ""}`,
  );
  const arrows = picture.arrows.map(
    ({ kind, source, target }) =>
      `${kind === "lost" ? "A lost answer" : capital(kind)} from ${source} to ${target}`,
  );
  const tiers = tiersOf(callouts).map((tier) => `${TIERS[tier]}: watches the nodes`);
  const points = callouts.map(({ text }, place) => `Point ${place + 1}${hidesWords ? "" : `: ${text}`}`);
  return `${["A picture to redraw", ...nodes, ...tiers, ...arrows, ...points].join(". ")}.`;
}
