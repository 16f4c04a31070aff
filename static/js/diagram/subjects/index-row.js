/** The changes that the search index has taken, as one more log after the nodes'. */
import { replicaOf } from "../../core/state.js";
import { fitLabel, Keyed, MONO, set, shape, write } from "../svg.js";
import { makeIcon } from "./icons.js";
import { drawStretch, makeStretch, stretchOf } from "./stretch.js";

/** Return what the index has at one place of its row, compared with the leader's log. @param {ClusterState} state @param {number} index */
export function indexCell(state, index) {
  const { changes = [], snapshot_index = 0, source } = state.search_index ?? {};
  const [leader] = state.leaders;
  const replica = leader === null ? undefined : replicaOf(state, leader);
  const own = changes.find((each) => each.index === index);
  const theirs = replica?.log.find((each) => each.index === index);
  if (own) {
    const isKnown = replica !== undefined && index >= (replica.log[0]?.index ?? 1);
    // Dual writes have no place in the log, so there's nothing to compare them with.
    const differs = Boolean(source) && isKnown && theirs?.operation !== own.operation;
    return { look: differs ? "extra" : "taken", label: differs ? `${own.label} ≠` : own.label };
  }
  const isPassed = index > snapshot_index && index <= (replica?.retention?.slots.index ?? 0);
  // A failed cas changes nothing, and the state keeps only the newest changes.
  const isDue = ["write", "delete"].includes(theirs?.kind ?? "") && index > (changes[0]?.index ?? 0);
  return isPassed && isDue ? { look: "skipped", label: "skipped" } : { look: "free", label: "" };
}

export class IndexRow {
  /** @param {Element} layer */
  constructor(layer) {
    const row = shape("g", { class: "index-row" }, layer);
    this.name = shape("text", { class: "row-name", "font-size": 12, "aria-hidden": "true" }, row);
    this.cells = new Keyed(() => {
      const root = shape("g", { role: "img" }, row);
      return { root, box: shape("rect", { rx: 6 }, root), label: shape("text", {}, root) };
    });
    this.snapshots = new Keyed(() => makeStretch(layer, (root) => makeIcon(root, "data")), {
      keepsSpares: false,
    });
  }

  /** @param {ClusterState} state @param {import("../layout/layout.js").Layout} layout @param {import("../diagram.js").LogDrawer} logs */
  draw(state, { rowPitch, isNarrow, isStacked, column }, logs) {
    const node = Object.keys(state.nodes).at(-1) ?? "";
    const copied = state.search_index?.snapshot_index ?? 0;
    const places = (state.search_index ? (logs.indexes ?? []) : []).flatMap((index) => {
      const before = logs.boxOf({ node, index });
      return before
        ? { ...before, x: before.x + (isStacked ? column : 0), y: before.y + rowPitch, index }
        : [];
    });
    const [first] = places;
    write(this.name, first ? "Index" : "");
    if (first && isStacked) set(this.name, { x: first.x + first.width / 2, y: first.y - 8 });
    else if (first) set(this.name, { x: first.x - (isNarrow ? 20 : 28), y: first.y + first.height / 2 + 4 });
    this.cells.update(
      places.filter(({ index }) => index > copied),
      ({ index }) => String(index),
      (figure, { x, y, width, height, index }) => {
        const { look, label } = indexCell(state, index);
        const size = isNarrow || height < 28 ? 12 : 14;
        set(figure.root, {
          class: `change ${look}`,
          transform: `translate(${x},${y})`,
          "aria-hidden": String(label === ""),
          "aria-label": `Entry ${index} in the index: ${label.replace(/≠$/, `unlike ${state.leaders[0]}`)}`,
        });
        set(figure.box, { width, height });
        write(figure.label, fitLabel(label, width - 6, `${size}px ${MONO}`));
        set(figure.label, { x: width / 2, y: height / 2 + size * 0.36, "font-size": size });
      },
    );
    const stretch = first && stretchOf(logs, node, 1, copied);
    this.snapshots.update(
      stretch ? [{ ...stretch, x: first.x, y: first.y }] : [],
      () => "index",
      (figure, box) =>
        drawStretch(figure, box, "snapshot", "The index", [`snapshot up to entry ${copied}`, "snapshot"]),
    );
  }
}
