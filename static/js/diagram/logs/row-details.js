/** The words beside each row of logs: how far its node lags, what it has dropped, and what its readers see. */
import { assignments } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { lagsOf, lagWords } from "./lag.js";
import { hiddenBy } from "../look.js";
import { hasReadValues, servesOwnValue } from "../cluster/read-values.js";
import { fit, Keyed, MONO, offerWhole, SANS, set, shape, textWidth, write } from "../svg.js";

const LAG_FONT = `600 11px ${SANS}`;
const VALUES_FONT = `11px ${MONO}`;
/** Between the lag and the values. */
const GAP = 8;
/** With less room than this, no value could be read. */
const VALUES_FROM = 20;

/**
 * Return the words beside a node's row, as far as they fit. The lag comes first, then the values, and then the
 * entries that it has dropped, which a low cell can't show once another has taken their place.
 * @param {ClusterState} state @param {string} node @param {number} room
 */
export function detailsOf(state, node, room, isPlain = false) {
  const lags = lagsOf(state, node, isPlain);
  const parts = lags.toSorted((a, b) => b.count - a.count).map((each) => lagWords([each]));
  const lag = [lagWords(lags), ...parts].find((words) => textWidth(words, LAG_FONT) <= room) ?? "";
  const replica = replicaOf(state, node);
  const served = Object.entries(replica.store).filter(([key]) => servesOwnValue(state, node, key));
  const stored = served.length === 0 ? "" : assignments({ ...replica, store: Object.fromEntries(served) });
  const left = lag === "" ? room : room - textWidth(lag, LAG_FONT) - GAP;
  const values = left < VALUES_FROM ? "" : fit(stored, left, VALUES_FONT);
  const gone = replica.discarded.filter(({ kind }) => kind !== "noop");
  const dropped = gone.length === 0 ? "" : `${gone.length === 1 ? gone[0].label : gone.length} dropped`;
  const hasRoom = textWidth(dropped, LAG_FONT) + GAP + textWidth(values, VALUES_FONT) <= room;
  return { lag: lag || (hasRoom ? dropped : ""), stored, values };
}

export class RowDetails {
  /** @param {Element} layer */
  constructor(layer) {
    this.heading = shape("text", { class: "stored-heading", "aria-hidden": "true" }, layer);
    this.rows = new Keyed(() => {
      const root = shape("g", { class: "row-details", role: "img" }, layer);
      const line = (/** @type {string} */ name) => shape("text", { class: name, y: 4 }, root);
      return { root, lag: line("lag"), values: line("stored") };
    });
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout @param {number} end the right edge @param {number} firstY the middle of the first row */
  draw(state, layout, end, firstY) {
    const nodes = layout.detailsWidth > 0 ? Object.keys(state.nodes) : [];
    const { look } = layout;
    // The nodes show one key themselves, so only a person who wants every mark sees it twice.
    const isOnNodes =
      hasReadValues(layout) &&
      look.unneeded.length > 0 &&
      nodes.every((node) => Object.keys(replicaOf(state, node).store).length < 2);
    // A sentence's marks ask only for the lag.
    const hasValues =
      nodes.length > 0 && !isOnNodes && !hiddenBy(look).includes("replay") && !look.isAsked && !look.marks;
    const room = layout.detailsWidth - 4;
    this.rows.update(nodes, String, (figure, node) => {
      const { lag, stored, values } = detailsOf(state, node, room, look.isPlain);
      const words = [lag, hasValues && stored && `readers see ${stored}`].filter(Boolean).join(", ");
      set(figure.root, {
        transform: `translate(${end - room},${firstY + nodes.indexOf(node) * layout.rowPitch})`,
        "data-log": node,
        "aria-label": `${node}: ${words}`,
        "aria-hidden": String(words === ""),
      });
      write(figure.lag, lag);
      write(figure.values, hasValues ? values : "");
      set(figure.values, { x: room });
      offerWhole(figure.root, hasValues ? values : stored, stored);
    });
    write(this.heading, hasValues ? "readers see" : "");
    set(this.heading, { x: end, y: layout.rowsHead - 7 });
  }
}
