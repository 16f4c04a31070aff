/**
 * The bar of all clients that send traffic. It has a meter for their writes and one for their reads. A meter's track is
 * filled as far as requests get through, and red for the rest. With a dial, the track ends at the dial's handle.
 */
import { counted } from "../../core/phrases.js";
import { centred } from "../layout/box.js";
import { Keyed, makeGrip, print, SANS, set, shape, textWidth, write } from "../svg.js";
import { clientLabel } from "../wording.js";
import { dialOf, HANDLE_RADIUS } from "./dials.js";

/** @import { Box } from "../layout/box.js" */
/** @import { Bar } from "../layout/client-row.js" */
/** @import { Look } from "../look.js" */

const TRACK_HEIGHT = 6;

export class ClientBar {
  /** @param {Element} layer that of the clients' boxes */
  constructor(layer) {
    this.layer = layer;
    this.root = shape("g", { class: "client client-bar" });
    this.box = shape("rect", { class: "box", rx: 9 }, this.root);
    this.name = shape("text", { class: "name", "font-size": 13 }, this.root);
    const meters = shape("g", {}, this.root);
    this.meters = new Keyed(() => {
      const root = shape("g", {}, meters);
      const [back, ...tracks] = ["back", "range", "sent", "through"].map((name) =>
        shape("rect", { class: name, rx: name === "back" ? 7 : 3 }, root),
      );
      return { root, back, tracks, words: shape("text", {}, root) };
    });
    this.grip = makeGrip("rect", this.root, "client");
  }

  /** @param {ClusterState} state @param {Bar | undefined} bar @param {Look} look */
  draw(state, bar, look) {
    if (bar === undefined) return this.root.remove();
    if (!this.root.parentNode) this.layer.prepend(this.root);
    const box = centred(bar.box, bar.box.width, bar.box.height);
    const names = namesOf(state, look, bar.senders);
    const room = bar.title.width - bar.title.face - 8;
    const font = `600 ${Math.max(13, print.legibleSize)}px ${SANS}`;
    write(this.name, names.find((each) => textWidth(each, font) <= room) ?? "");
    set(this.name, { x: bar.title.x + bar.title.face / 2, y: bar.title.y + 4.5 });
    set(this.box, box);
    const says = bar.kinds.map((kind) => meterOf(state, kind).says[0]);
    set(this.grip, {
      ...box,
      rx: 9,
      "data-id": bar.senders[0] ?? bar.members.at(-1) ?? "1",
      "aria-label": [names[0], ...says].join(". "),
    });
    this.meters.update(bar.kinds, String, (figure, kind) =>
      drawMeter(figure, state, kind, bar.meters[kind], look),
    );
  }
}

/** Return the bar's title, longest version first. @param {ClusterState} state @param {Look} look @param {string[]} senders */
function namesOf(state, look, senders) {
  const isNamed = senders.length === 1 && look.hasNames && state.run.names?.[senders[0]] && !look.isCloseUp;
  const name = isNamed ? clientLabel(state, look, senders[0]) : "Clients";
  const region = state.regions?.find(({ members }) => senders.every((each) => members.includes(each)));
  return region && senders.length > 0 ? [`${name} in ${region.name}`, `In ${region.name}`, name] : [name];
}

/** Return a meter. The server has none for traffic that's off, or that it hasn't begun to measure. @param {ClusterState} state @param {"write" | "read"} kind @returns {MeterState} */
function meterOf(state, kind) {
  const { rate } = dialOf(state, kind);
  const says = rate > 0 ? `${counted(rate, kind)} a second` : `No ${kind}s`;
  return state.traffic?.demand?.meters[kind] ?? { says: [says], share: 0, is_short: false };
}

/**
 * @param {{ root: SVGElement, back: SVGElement, tracks: SVGElement[], words: SVGElement }} figure
 * @param {ClusterState} state @param {"write" | "read"} kind @param {Box} box @param {Look} look
 */
function drawMeter({ root, back, tracks, words }, state, kind, box, look) {
  const { says, share, is_short } = meterOf(state, kind);
  set(root, { class: `rate-meter ${kind}s${is_short ? " short" : ""}` });
  set(back, { x: box.x - 6, y: box.y + 2, width: box.width + 12, height: box.height - 4 });
  const size = Math.max(box.width < 200 ? 12 : 13, print.legibleSize);
  const wordings = says.map((each) => (is_short ? `✗ ${each}` : each));
  const fits = (/** @type {string} */ text) => textWidth(text, `600 ${size}px ${SANS}`) <= box.width + 8;
  write(words, wordings.find(fits) ?? says[says.length - 1].replace(` ${kind}s`, ""));
  set(words, { x: box.x + box.width / 2, y: box.y + box.height / 2 - 1, "font-size": size });
  const { rate, max } = dialOf(state, kind);
  const sent = look.hasDials ? HANDLE_RADIUS + ((box.width - 2 * HANDLE_RADIUS) * rate) / max : box.width;
  const y = box.y + box.height - 10 - TRACK_HEIGHT / 2;
  [box.width, sent, sent * share].forEach((width, place) =>
    set(tracks[place], { x: box.x, y, width: width.toFixed(1), height: TRACK_HEIGHT }),
  );
}
