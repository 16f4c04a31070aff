/** Draws a step's gauge: the leaders' leases, the parts of an outage, the load, what clients got, a system's status, a stopwatch, or the hash ring. */
import { make, setText } from "../../core/dom.js";
import { duration, timestamp } from "../../core/phrases.js";
import { skinOf } from "../../core/vocabulary.js";
import { CostFigure } from "../charts/cost-figure.js";
import { centred } from "../layout/box.js";
import { nextTo } from "../layout/placer.js";
import { drawStatusView } from "../skin/status-view.js";
import { clamp, Keyed, set, shape, show } from "../svg.js";
import { loadCharts } from "./load.js";
import { hashRing } from "./ring.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

/** From this radius, a lease's time fits below its node's letter. */
const LEASE_INSIDE_FROM = 31;

/**
 * @typedef {object} Gauge
 * @property {Element} [root]
 * @property {(state: ClusterState, timeUs: number) => void} [draw] draws it below the diagram
 * @property {(state: ClusterState, layout: import("../layout/layout.js").Layout, timeUs: number) => void} [drawOn] draws it on the diagram
 * @property {(state: ClusterState, layout: Layout, space: Space) => void} [reserve] asks for its room on the diagram
 * @property {(state: ClusterState, timeUs: number) => void} [drawShards] draws it with the overview
 */
/** @typedef {(host: HTMLElement, layer: Element) => Gauge} MakeGauge */

const PARTS = ["Noticing", "Electing", "Reconnecting"];
/** The bar's full length. It grows with the longest outage, so that a shorter one looks shorter. */
let longestUs = 10_000_000;

/** @type {Record<string, MakeGauge>} */
const GAUGES = {
  costs: costFigure,
  lease: leaseRings,
  load: loadCharts,
  outage: outageBar,
  ring: hashRing,
  status: statusView,
  wait: stopwatch(writeWait, "waited 000 ms"),
  leaderless: stopwatch(leaderWait, "new leader after 0.0 s"),
};

/** Add a gauge to a stage. @param {string} name @param {HTMLElement} host @param {Element} layer the diagram's upper one */
export const makeGauge = (name, host, layer) => GAUGES[name]?.(host, layer);

/** Return the distance from a small circle's centre to its lease's time, towards the picture's middle. @param {number} x @param {number} radius @param {number} width */
const leaseOffset = (x, radius, width) => (x > width / 2 ? -1 : 1) * (radius + 36);

/** @type {MakeGauge} */
function leaseRings(_host, above) {
  const layer = shape("g", { class: "gauge leases" });
  above.prepend(layer);
  const figures = new Keyed(() => {
    const root = shape("g", {}, layer);
    const ring = shape("circle", { pathLength: 100, transform: "rotate(-90)" }, root);
    return { root, ring, label: shape("text", {}, root) };
  });
  return {
    root: layer,
    reserve(state, { nodes, radius, width }, space) {
      if (radius >= LEASE_INSIDE_FROM) return;
      for (const [node, { x, y }] of Object.entries(nodes))
        if (state.gauges?.leases?.[node])
          space.register("lease", centred({ x: x + leaseOffset(x, radius, width), y }, 48, 16));
    },
    drawOn: (state, { nodes, radius, width }, timeUs) =>
      figures.update(
        Object.entries(state.gauges?.leases ?? {}).filter(([node]) => node in nodes),
        ([node]) => node,
        ({ root, ring, label }, [node, { from_us, until_us }]) => {
          const left = clamp(0, (until_us - timeUs) / Math.max(1, until_us - from_us), 1);
          set(root, { transform: `translate(${nodes[node].x},${nodes[node].y})`, class: left ? "" : "over" });
          set(ring, { r: radius + 8, "stroke-dasharray": `${(100 * left).toFixed(1)} 200` });
          // The time left by the node's own clock, which may be slow.
          const clock = Number(state.nodes[node].settings.clock ?? 100) / 100;
          const time = timestamp((until_us - timeUs) * clock, 1);
          // A small circle only has room for its letter.
          const besideX = leaseOffset(nodes[node].x, radius, width);
          const place = radius < LEASE_INSIDE_FROM ? { x: besideX, y: 4 } : { x: 0, y: 0.68 * radius };
          set(label, { ...place, "font-size": clamp(11, 0.22 * radius, 14) });
          setText(label, left ? `${radius > 55 ? "lease: " : ""}${time}` : "expired");
        },
      ),
  };
}

/** @type {MakeGauge} */
function costFigure(host) {
  const figure = new CostFigure();
  const draw = figure.draw.bind(figure);
  figure.root.classList.add("gauge");
  host.after(figure.root);
  return { root: figure.root, draw, drawShards: draw };
}

/** @type {MakeGauge} */
function outageBar(host) {
  const bars = PARTS.map(() => make("i"));
  const labels = PARTS.map(() => make("span"));
  const root = make("div.gauge.outage", make("div", ...bars), make("p", ...labels));
  host.after(root);
  return {
    root,
    draw(state, timeUs) {
      const marks = state.gauges?.outage_us ?? [];
      const at = (/** @type {number} */ place) => Math.min(marks[place] ?? timeUs, timeUs);
      root.classList.toggle("begun", marks.length > 0);
      longestUs = Math.max(longestUs, at(PARTS.length) - at(0));
      PARTS.forEach((name, place) => {
        const lengthUs = at(place + 1) - at(place);
        bars[place].style.width = `${(100 * lengthUs) / longestUs}%`;
        const length = place + 1 < marks.length ? duration(lengthUs) : "… not over yet";
        setText(labels[place], lengthUs > 0 ? `${name} ${length}` : "");
      });
    },
  };
}

/** @type {MakeGauge} */
function statusView(host) {
  const root = make("div.gauge.status-view");
  host.after(root);
  /** @type {ClusterState | null} */
  let drawn = null;
  return {
    root,
    draw(state) {
      const skin = skinOf(state);
      if (skin && state !== drawn) drawStatusView(root, skin.view((drawn = state)));
    },
  };
}

/**
 * Return a gauge that shows a time beside the clients.
 * @param {(state: ClusterState, timeUs: number) => string} read @param {string} longest @returns {MakeGauge}
 */
function stopwatch(read, longest) {
  return (_host, layer) => {
    const label = shape("text", { class: "gauge stopwatch" }, layer);
    return {
      root: label,
      reserve(state, { clients, width }, space) {
        const [box] = Object.values(clients).slice(-1);
        const below = box.y + box.height / 2 + 2;
        const corners = [2, below].map((y) => ({ x: width, y, dx: -1, dy: 1, cost: 1 }));
        corners.push({ x: 8, y: below, dx: 1, dy: 1, cost: 2 });
        const writer = clients[newestWrite(state)?.client ?? ""] ?? box;
        const anchors = [
          ...nextTo(centred(box, box.width, box.height), ["right"], 12),
          ...nextTo(centred(writer, writer.width, writer.height), ["above"], 12, 0.5),
          ...corners,
        ];
        space.offer(label, {
          kind: "gauge",
          wordings: [longest],
          size: 17,
          anchors,
          finish: (place) => show(label, place !== null),
        });
      },
      drawOn: (state, _layout, timeUs) => setText(label, read(state, timeUs)),
    };
  };
}

/** Read a stopwatch. Once it has stopped, it rounds like a lesson's text. @param {number} fromUs @param {number | null} toUs @param {number} timeUs */
const elapsed = (fromUs, toUs, timeUs) =>
  toUs === null ? timestamp(Math.max(0, timeUs - fromUs), 1) : duration(toUs - fromUs);

/** @param {ClusterState} state */
const newestWrite = ({ operations }) => Object.values(operations).findLast(({ kind }) => kind === "write");

/** Say how long the newest write has waited for its answer, until its client reads. @param {ClusterState} state @param {number} timeUs */
function writeWait(state, timeUs) {
  const write = newestWrite(state);
  if (write === undefined) return "";
  // Beside a read, the time would seem to be the read's.
  if (Object.values(state.operations).findLast(({ client }) => client === write.client) !== write) return "";
  return `${write.returned_us === null ? "waiting" : "waited"} ${elapsed(write.called_us, write.returned_us, timeUs)}`;
}

/** Say how long the first crash has left the cluster without a leader. @param {ClusterState} state @param {number} timeUs */
function leaderWait({ gauges }, timeUs) {
  const [crashedUs, , electedUs = null] = gauges?.outage_us ?? [];
  if (crashedUs === undefined) return "";
  return `${electedUs === null ? "no leader for" : "new leader after"} ${elapsed(crashedUs, electedUs, timeUs)}`;
}
