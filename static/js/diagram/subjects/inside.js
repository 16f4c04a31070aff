/** The newest entry whose write had a function, opened: it carries a statement, a row or bytes. */
import { capital, spelled } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { fitLabel, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { LogDrawer } from "../diagram.js" */

const WIDTH_MAX = 440;
const PADDING = 12;
const FORMS = { statement: "a statement", row: "the changed row", bytes: "bytes for a page on disk" };

/** Return what an entry carries, as its readers get it. @param {ComputedState} computed */
export function contentOf({ form, key, text, carried }) {
  if (form === "statement") return `SET ${spelled(key)} = ${text}${carried && ` · ${carried}`}`;
  if (form === "row") return `${spelled(key)} │ ${text}`;
  return [...new TextEncoder().encode(key + text)]
    .map((byte) => byte.toString(16).padStart(2, "0"))
    .join(" ");
}

/** Return the first node whose log has an operation, and the index there. @param {ClusterState} state @param {number} [operation] */
function spotOf(state, operation) {
  for (const node of operation ? Object.keys(state.nodes) : []) {
    const entry = replicaOf(state, node).log.findLast((each) => each.operation === operation);
    if (entry) return { node, index: entry.index };
  }
  return null;
}

export class Inside {
  /** @param {Element} layer @param {Element} onLogs */
  constructor(layer, onLogs) {
    this.beam = shape("path", { class: "inside-beam" }, onLogs);
    this.root = shape("g", { class: "inside", role: "img" }, layer);
    this.box = shape("rect", { class: "box", rx: 8 }, this.root);
    this.title = shape("text", { class: "title" }, this.root);
    this.content = shape("text", { class: "content" }, this.root);
  }

  /** @param {ClusterState} state @param {Layout} layout @param {LogDrawer} logs */
  draw(state, { width: room, tops, heights, rowPitch }, logs) {
    const { computed } = state;
    const spot = spotOf(state, computed?.operation);
    const cell = spot?.node === Object.keys(state.nodes)[0] && rowPitch > 0 ? logs.boxOf(spot) : null;
    show(this.root, spot !== null);
    show(this.beam, cell !== null);
    if (!computed || !spot) return;
    const [width, height] = [Math.min(room - PADDING, WIDTH_MAX), heights.inside - 6];
    const [x, y] = [(room - width) / 2, tops.inside + 3];
    const title = `${capital(wordsOf(state).entry ?? "entry")} ${spot.index} carries ${FORMS[computed.form]}`;
    const content = contentOf(computed);
    const fits = (/** @type {number} */ px) =>
      textWidth(content, `700 ${px}px ${MONO}`) <= width - 2 * PADDING;
    const size = [20, 17, 15, 13].find((px) => px < height * 0.42 && fits(px)) ?? 12;
    set(this.root, {
      transform: `translate(${room / 2},${y})`,
      "aria-label": `${title}: ${content.replace(" │", " is").replace(" ·", ", with")}`,
    });
    set(this.box, { x: -width / 2, width, height });
    write(this.title, fitLabel(title, width - PADDING, `500 14px ${SANS}`));
    set(this.title, { y: height * 0.38, "font-size": 14 });
    write(this.content, fitLabel(content, width - PADDING, `700 ${size}px ${MONO}`));
    set(this.content, { y: height * 0.82, "font-size": size });
    if (cell)
      set(this.beam, {
        d: `M${x + 6},${y + height}H${x + width - 6}L${cell.x + cell.width},${cell.y}H${cell.x}z`,
      });
  }
}
