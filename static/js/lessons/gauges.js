// @ts-check
/** Draws a step's gauge: a ring for each leader's lease, or a bar with the parts of an outage. */
import { clamp, Keyed, set, shape } from "../diagram/svg.js";
import { make, setText } from "../dom.js";
import { seconds } from "../store.js";

/** @typedef {Page["diagram"]} Diagram */

const PARTS = ["Noticing", "Electing", "Reconnecting"];
/** The bar's full length. It grows with the longest outage, so that a shorter one looks shorter. */
let longestUs = 10_000_000;

/** Replace the gauge. @param {Diagram} diagram @param {string} name empty for none */
export function showGauge(diagram, name) {
  document.querySelector(".leases, .outage")?.remove();
  diagram.drawGauge = name === "lease" ? leaseRings(diagram) : name === "outage" ? outageBar(diagram) : null;
  diagram.listener.redraw();
}

/** @param {Diagram} diagram @returns {Diagram["drawGauge"]} */
function leaseRings(diagram) {
  const layer = shape("g", { class: "leases" });
  diagram.above.prepend(layer);
  const figures = new Keyed(() => {
    const root = shape("g", {}, layer);
    const ring = shape("circle", { pathLength: 100, transform: "rotate(-90)" }, root);
    return { root, ring, label: shape("text", {}, root) };
  });
  return (state, { nodes, radius }, timeUs) =>
    figures.update(
      Object.entries(state.gauges?.leases ?? {}).filter(([node]) => node in nodes),
      ([node]) => node,
      ({ root, ring, label }, [node, { from_us, until_us }]) => {
        const left = clamp(0, (until_us - timeUs) / Math.max(1, until_us - from_us), 1);
        set(root, { transform: `translate(${nodes[node].x},${nodes[node].y})`, class: left ? "" : "over" });
        set(ring, { r: radius + 8, "stroke-dasharray": `${(100 * left).toFixed(1)} 200` });
        set(label, { x: 0.75 * radius + 12, y: -0.75 * radius - 6 });
        setText(label, left ? "lease" : "expired");
      },
    );
}

/** @param {Diagram} diagram @returns {Diagram["drawGauge"]} */
function outageBar(diagram) {
  const bars = PARTS.map(() => make("i"));
  const labels = PARTS.map(() => make("span"));
  const root = make("div", { className: "outage" }, make("div", {}, ...bars), make("p", {}, ...labels));
  diagram.host.after(root);
  return (state, _layout, timeUs) => {
    const marks = state.gauges?.outage_us ?? [];
    const at = (/** @type {number} */ place) => Math.min(marks[place] ?? timeUs, timeUs);
    root.classList.toggle("begun", marks.length > 0);
    longestUs = Math.max(longestUs, at(PARTS.length) - at(0));
    PARTS.forEach((name, place) => {
      const lengthUs = at(place + 1) - at(place);
      bars[place].style.width = `${(100 * lengthUs) / longestUs}%`;
      setText(labels[place], lengthUs > 0 ? `${name} ${seconds(lengthUs, 1)}` : "");
    });
  };
}
