/** The facts and marks of a log's entry, which the stacks and the table both draw. */
import { skinOf } from "../../core/vocabulary.js";
import { hiddenBy, isSpare } from "../look.js";
import { shape } from "../svg.js";

export const TERM_COLOURS = 6;

/** Return an entry's label as it's spoken. @param {Entry} entry */
export const entryWords = ({ kind, label }) =>
  kind === "noop" ? "an empty entry" : kind === "given" ? "an entry" : label;

/** Return whether an entry is applied, in order or ahead of its turn. @param {Replica} replica @param {Entry} entry */
export const isReadable = ({ applied_index, store }, { index, key }) =>
  index <= applied_index || store[key ?? ""]?.index === index;

/** Return whether a node has removed an entry from its log to make room. @param {Replica} replica @param {number} index */
export const isRecycled = ({ recycled_index = 0 }, index) => index <= recycled_index;

/** Return whether committed entries get a tick. A real system without votes has other marks. @param {ClusterState} state */
export const hasTicks = (state) => !skinOf(state) || skinOf(state)?.showsCommits === true;

/** Return whether unapplied entries are striped. An open question hides that, unless it's the premise. @param {ClusterState} state @param {import("../look.js").Look} look */
export const hasStripes = (state, look) =>
  look.shows.includes("unapplied") ||
  (!look.isAsked &&
    ((skinOf(state) !== undefined && !isSpare(state, look)) || !hiddenBy(look).includes("replay")));

/** Return the write that has outlived its leader, unless that would answer an open question, or the text is about a loss. @param {ClusterState} state @param {import("../look.js").Look} look */
export const survivorOf = ({ operations }, { isAsked, spot }) =>
  isAsked || (spot && "lost" in spot)
    ? undefined
    : Object.values(operations).find(({ survived_on }) => survived_on);

/** @param {number} term */
export const termColour = (term) => ((term - 1) % TERM_COLOURS) + 1;

/** @param {Element} layer */
export function makeTick(layer) {
  const tick = shape("g", { class: "tick" }, layer);
  shape("circle", { r: 6 }, tick);
  shape("path", { d: "M-2.9,0.2L-0.9,2.4L3,-2.2" }, tick);
  return tick;
}
