/**
 * The answer to a read: a blue arrow out of the node, and a ring around the entry that set the value. A read doesn't
 * search the log. It finds what has been applied, so a newer entry that it passed over says why.
 */
import { replicaOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { overlaps, padded } from "../layout/box.js";
import { circleOf, columnOf } from "../layout/layout.js";
import { arrowheadOf, pathOf } from "../layout/paths.js";
import { nextTo } from "../layout/placer.js";
import { answerPath } from "../layout/wires.js";
import { endOf } from "../logs/aligned.js";
import { isReadable } from "../logs/entries.js";
import { subjectOf } from "../logs/stack-rows.js";
import { Keyed, set, shape, show } from "../svg.js";
import { readingOf } from "./reading.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */
/** @import { LogDrawer } from "../diagram.js" */
/** @import { Reading } from "./reading.js" */

/** Return the reads whose answers are still news: no write has begun since. @param {ClusterState} state @param {Layout} layout */
function answered(state, { look, clients, bar, nodes, part }) {
  const newest = subjectOf(state)?.id ?? 0;
  return Object.keys(look.isSketch || part === "rows" ? {} : clients)
    .filter((client) => !bar?.members.includes(client))
    .flatMap((client) => readingOf(state, client) ?? [])
    .filter(
      ({ read, node, answer }) =>
        answer && read.id > newest && node in nodes && state.nodes[node].state !== "dead",
    );
}

/**
 * Say what a node answered, in a compact picture that has no client to send it to.
 * @param {Record<"root" | "line" | "head" | "source" | "passed" | "note", SVGElement>} figure
 * @param {string} label @param {import("../layout/box.js").Box} circle @param {Space} space
 */
function drawBrief({ root, line, head, source, passed, note }, label, circle, space) {
  for (const each of [line, head]) set(each, { d: "" });
  for (const each of [source, passed]) show(each, false);
  set(root, { "aria-label": `Answered ${label}` });
  space.offer(note, {
    kind: "fate",
    wordings: [`read ${label}`],
    anchors: nextTo(circle, ["left", "right"], 4),
  });
}

/**
 * Return the places for a note on an entry. Below the newest row, its own column is empty, and gives that space up.
 * @param {Layout} layout @param {Space} space @param {string} node @param {boolean} isLastRow
 * @param {import("../layout/box.js").Box} box the entry's
 */
function besideEntry(layout, space, node, isLastRow, box) {
  const column = space.marks.find((each) => each.kind === "column" && overlaps(each, box));
  if (column && isLastRow) column.height = box.y + box.height - column.y;
  return [
    ...nextTo(box, ["left", "right"], 11),
    ...nextTo(box, ["below"], 4, 3),
    ...nextTo(columnOf(layout, node), ["below"], 4, 4),
  ];
}

export class Answers {
  /** The ways of the answers that are drawn. @type {Point[][]} */
  paths = [];

  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => {
      const root = shape("g", { class: "read-answer", role: "img" }, layer);
      const [line, head] = [shape("path", { class: "line" }, root), shape("path", { class: "head" }, root)];
      const [source, passed] = ["source", "passed"].map((name) => shape("rect", { class: name }, root));
      return { root, line, head, source, passed, note: shape("text", { "font-size": 11 }, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout @param {LogDrawer} logs @param {Space} space */
  draw(state, layout, logs, space) {
    const readings = answered(state, layout);
    this.paths = [];
    this.figures.update(
      readings,
      ({ read }) => read.client,
      (figure, reading) => {
        const { read, node, answer } = reading;
        const { version, label } = /** @type {NonNullable<Reading["answer"]>} */ (answer);
        const replica = replicaOf(state, node);
        const entries = replica.log.filter(({ key }) => key === read.key);
        // After a failover, another write may have taken the entry's place.
        const isKept = entries.some(
          (each) =>
            each.index === version && (each.kind !== "write" || each.label === label || state.computed),
        );
        const cell = isKept ? logs.boxOf({ node, index: version }) : null;
        if (layout.look.isCompact && layout.tops.clients < 0)
          return drawBrief(figure, label, circleOf(layout, node), space);
        const path = answerPath(layout, read.client, node, cell);
        set(figure.line, { d: pathOf(path) });
        set(figure.head, arrowheadOf(path));
        space.reserve(path);
        this.paths.push(path);
        show(figure.source, cell !== null);
        if (cell) set(figure.source, { ...space.register("source", padded(cell, 4, 2.5)), rx: 9 });

        const isNewest = reading === readings.findLast((each) => each.node === node);
        const newer = isNewest ? entries.findLast(({ index }) => index > version) : undefined;
        const isPassed = newer !== undefined && !isReadable(replica, newer);
        const box = newer && (isPassed || read.stale) ? logs.boxOf({ node, index: newer.index }) : null;
        const unseen = dialectOf(state).fetches
          ? ["not readable yet", "unread"]
          : ["not applied yet", "unapplied"];
        const wordings = isPassed ? unseen : ["too late for the read", "too late"];
        show(figure.passed, box !== null && isPassed);
        if (box) set(figure.passed, { ...box, rx: 6 });
        const anchors =
          box && layout.isStacked ? besideEntry(layout, space, node, newer?.index === endOf(state), box) : [];
        space.offer(figure.note, { kind: "fate", wordings, anchors });
        set(figure.root, {
          "aria-label": `${node} answered ${label}${box ? `. ${newer?.label}: ${wordings[0]}` : ""}`,
        });
      },
    );
  }
}
