/** A meter: a wide bar below the nodes, with an icon and a name before it and its reading after it. */
import { fit, SANS, set, shape, write } from "../svg.js";
import { makeIcon, placeIcon } from "./icons.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {Pick<Layout, "width" | "tops" | "meterPitch">} MeterPlace */

const WIDTH_MAX = 640;

/** @param {Element} layer @param {keyof typeof import("./icons.js").ICONS} icon */
export function makeMeter(layer, icon) {
  const root = shape("g", { role: "img" }, layer);
  return {
    root,
    icon: makeIcon(root, icon),
    name: shape("text", { class: "name" }, root),
    track: shape("rect", { class: "groove", rx: 5 }, root),
    reading: shape("text", { class: "reading" }, root),
  };
}

/** Return the place of the bar, which is the same in every meter, and the size of the words. @param {MeterPlace} layout */
export function barOf({ width, meterPitch }) {
  const whole = Math.min(width - 20, WIDTH_MAX);
  const size = whole > 520 && meterPitch > 30 ? 16 : 13;
  const [before, after] = [size * 9.6, size * 5.2];
  const left = Math.round((width - whole) / 2);
  return { left, x: left + before, width: whole - before - after, height: meterPitch * 0.66, size };
}

/**
 * @param {ReturnType<typeof makeMeter>} meter @param {MeterPlace} layout @param {number} row
 * @param {{ look: string, name: string, reading: string, says: string, share?: number }} facts `share` shortens the track
 */
export function drawMeter(meter, layout, row, { look, name, reading, says, share = 1 }) {
  const { left, x, width, height, size } = barOf(layout);
  const y = layout.tops.meters + (row + 0.5) * layout.meterPitch;
  set(meter.root, { class: `bar-meter ${look}`, transform: `translate(0,${y})`, "aria-label": says });
  placeIcon(meter.icon, left + size * 0.85, 0, size * 1.7);
  write(meter.name, fit(name, size * 7.5, `600 ${size}px ${SANS}`));
  set(meter.name, { x: left + size * 2.1, y: size * 0.36, "font-size": size });
  set(meter.track, { x, y: -height / 2, width: width * share, height });
  write(meter.reading, reading);
  set(meter.reading, { x: x + width * share + 8, y: size * 0.36, "font-size": size });
}
