/** The leader key as a lease that drains, the agent beside each node, and the watchdog's countdown. */
import { timestamp } from "../../core/phrases.js";
import { centred } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { clamp, Keyed, set, shape, show } from "../svg.js";
import { ICONS, makeIcon, placeIcon } from "./icons.js";
import { barOf, drawMeter, makeMeter } from "./meter.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout } from "../layout/layout.js" */
/** @import { MeterPlace } from "./meter.js" */

/** Return how many meters a run needs for its leader key and its watchdogs. @param {ClusterState} state */
export const leaseMeters = ({ leader_key, settings }) =>
  leader_key ? (settings["agent-watchdog"] ? 2 : 1) : 0;

export class Lease {
  /** @param {Element} layer @param {Element} meters a layer that's repainted in every frame */
  constructor(layer, meters) {
    this.badges = new Keyed(() => makeBadge(layer));
    this.key = makeCountdown(meters, "key");
    this.watchdog = makeCountdown(meters, "dog");
  }

  /** @param {ClusterState} state @param {Layout} layout @param {unknown} _logs @param {Space} space */
  draw(state, layout, _logs, space) {
    this.badges.update(
      state.leader_key ? badgesOf(state, layout) : [],
      ({ id }) => id,
      drawBadge.bind(null, space),
    );
  }

  /** Draw both countdowns on one scale, so that it's plain which ends first. @param {ClusterState} state @param {Layout} layout @param {number} timeUs */
  move(state, layout, timeUs) {
    const count = leaseMeters(state);
    show(this.key.root, count > 0);
    show(this.watchdog.root, count > 1);
    if (!state.leader_key) return;
    const { holder, until_us, changed_us = 0 } = state.leader_key;
    const wholeUs = until_us === null ? 1 : until_us - changed_us;
    const name = holder ? `${holder}’s leader key` : "Leader key";
    drawCountdown(this.key, layout, 0, name, holder ? Number(until_us) - timeUs : "free", wholeUs);
    if (count < 2) return;
    const guarded = Object.entries(state.nodes).filter(([, { watchdog }]) => watchdog);
    const [node, { watchdog = null } = {}] = guarded.find(([id]) => id === holder) ?? guarded[0] ?? [];
    const left =
      watchdog === null ? "off" : watchdog.has_fired ? `reset ${node}` : watchdog.until_us - timeUs;
    const scaleUs = holder ? wholeUs : Number(state.settings["key-lifetime"] ?? 30e6);
    drawCountdown(this.watchdog, layout, 1, node ? `${node}’s watchdog` : "Watchdog", left, scaleUs);
  }
}

/** @param {Element} layer @param {"key" | "dog"} icon */
export function makeCountdown(layer, icon) {
  const meter = makeMeter(layer, icon);
  return {
    ...meter,
    kind: icon === "key" ? "lease" : "watchdog",
    left: shape("rect", { class: "left", rx: 5 }, meter.root),
  };
}

/**
 * @param {ReturnType<typeof makeCountdown>} figure @param {MeterPlace} layout @param {number} row @param {string} name
 * @param {number | string} left in microseconds, or a word once it's over @param {number} wholeUs the bar's full length
 */
export function drawCountdown(figure, layout, row, name, left, wholeUs) {
  const isOver = typeof left === "string";
  const share = isOver ? 0 : clamp(0, left / wholeUs, 1);
  const reading = isOver ? left : `${timestamp(Math.ceil(Math.max(0, left) / 1e6) * 1e6, 0)} left`;
  const look = `${figure.kind}${isOver ? " over" : share < 0.25 ? " low" : ""}`;
  drawMeter(figure, layout, row, { look, name, reading, says: `${name}: ${reading}` });
  const { x, width, height } = barOf(layout);
  set(figure.left, { x, y: -height / 2, width: Math.round(width * share), height });
}

/** @typedef {{ icon: keyof ICONS, look: string, x: number, y: number, size: number, words: string, says: string }} Badge */

/** Return each node's agent where the store's link arrives, its watchdog below that, and the key at the store. @param {ClusterState} state @param {Layout} layout @returns {(Badge & { id: string })[]} */
function badgesOf(state, { nodes, others, radius, column }) {
  const size = clamp(20, Math.round(radius * 0.56), 32);
  const reach = radius + 7;
  const port = Math.min(reach * 0.85, column / 2 - 2);
  const [aside, rise] = [Math.min(port + size / 4, column / 2), Math.sqrt(reach ** 2 - port ** 2) - size / 2];
  /** @type {(Badge & { id: string })[]} */
  const badges = Object.entries(state.nodes).flatMap(([node, { state: condition, watchdog }]) => {
    const [x, y] = [nodes[node].x + aside, nodes[node].y - rise];
    const status = { up: "running", paused: "frozen", dead: "off" }[condition];
    const words = condition === "dead" ? "" : condition === "up" ? "agent" : "frozen";
    /** @type {Badge & { id: string }} */
    const agent = {
      icon: "agent",
      look: condition,
      x,
      y,
      size,
      words,
      id: node,
      says: `${node}’s agent, ${status}`,
    };
    if (!watchdog) return agent;
    const look = watchdog.has_fired ? "fired" : "up";
    const says = `${node}’s watchdog, ${watchdog.has_fired ? "has reset it" : "counting down"}`;
    const dog = { ...agent, look, y: y + size + 3, words: "watchdog", says };
    return [agent, { ...dog, id: `${node} watchdog`, icon: "dog" }];
  });
  const store = others.store;
  if (store === undefined || store.y < 0) return badges;
  const holder = state.leader_key?.holder;
  const says = `The leader key, ${holder ? `held by ${holder}` : "free"}`;
  const place = { x: store.x - store.width / 2 - 6, y: store.y, size: 22 };
  return [...badges, { id: "key", icon: "key", look: holder ? "taken" : "dead", ...place, words: "", says }];
}

/** @param {Element} layer */
export function makeBadge(layer) {
  const root = shape("g", { role: "img" }, layer);
  return {
    root,
    box: shape("rect", { rx: 7 }, root),
    icon: makeIcon(root),
    words: shape("text", { "font-size": 12 }, root),
  };
}

/** @param {Space} space @param {ReturnType<typeof makeBadge>} figure @param {Badge} badge */
export function drawBadge(space, { root, box, icon, words }, badge) {
  const { x, y, size } = badge;
  set(root, {
    class: `helper ${badge.icon} ${badge.look}`,
    transform: `translate(${Math.round(x)},${Math.round(y)})`,
    "aria-label": badge.says,
  });
  set(box, { x: -size / 2, y: -size / 2, width: size, height: size });
  set(icon, { d: ICONS[badge.icon] });
  placeIcon(icon, 0, 0, size * 0.8);
  const mark = space.register("badge", centred(badge, size));
  const pastAnswer = nextTo(mark, ["right"], 20, 1); // A read's answer may rise beside the node.
  const anchors = [...nextTo(mark, ["right", "above", "aboveRight"]), ...pastAnswer];
  space.offer(words, { kind: "subject", wordings: [badge.words], size: 12, anchors, origin: badge });
}
