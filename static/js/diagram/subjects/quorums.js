/** The replicas that confirmed a write, and those that a read heard from, as two frames around their cards. */
import { Keyed, SANS, set, shape, textWidth, write } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {{ kind: "write" | "read", nodes: string[], quorum: QuorumState }} Frame */

const WORDS = { write: ["W", "confirmed the write"], read: ["R", "answered the read"] };

/** Return how many meters' rows the frames' names need. @param {Layout["look"]} look */
export const quorumMeters = ({ shows }) => (shows.includes("quorums") ? 2 : 0);

/** Return the nodes that a read has heard from, and those whose answers will complete its quorum. @param {ClusterState} state @param {QuorumState} read */
function answering({ messages }, { heard, needed }) {
  const answers = Object.values(messages).filter(
    ({ target, value }) => target === heard[0] && value !== undefined,
  );
  const coming = answers.sort((a, b) => a.arrives_us - b.arrives_us).map(({ source }) => source);
  return heard.length < needed ? [...new Set([...heard, ...coming])].slice(0, needed) : heard;
}

/**
 * Return a frame for each run of neighbours in a group.
 * @param {ClusterState} state @param {string[]} row the nodes from left to right
 * @param {boolean} [isEarly] true to count an answer that's on its way: the read's repair hides the overlap once it's there
 */
export function framesOf(state, row, isEarly = false) {
  /** @type {Frame[]} */
  const frames = [];
  for (const kind of /** @type {const} */ (["write", "read"])) {
    const quorum = state.quorums?.[kind];
    if (!quorum) continue;
    const members = isEarly && kind === "read" ? answering(state, quorum) : quorum.heard;
    row.forEach((node, place) => {
      if (!members.includes(node)) return;
      if (members.includes(row[place - 1])) frames[frames.length - 1].nodes.push(node);
      else frames.push({ kind, nodes: [node], quorum });
    });
  }
  return frames;
}

export class Quorums {
  /** @param {Element} layer */
  constructor(layer) {
    const group = shape("g", {}, layer); // Keeps the frames behind the cards.
    this.figures = new Keyed(() => {
      const root = shape("g", { role: "img" }, group);
      return { root, box: shape("rect", { rx: 14 }, root), words: shape("text", {}, root) };
    });
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, { look, nodes, column, tops, meterPitch, isNarrow }) {
    this.figures.update(
      quorumMeters(look) ? framesOf(state, Object.keys(nodes), look.isFilm) : [],
      (frame) => `${frame.kind} ${frame.nodes[0]}`,
      ({ root, box, words }, { kind, nodes: members, quorum }) => {
        // The read's frame is a little larger, so that both show around the same nodes.
        const [rows, margin] = kind === "write" ? [1, 4] : [2, 8];
        const half = Math.min(column / 2 - 12, 92) + margin;
        const [x, y] = [nodes[members[0]].x - half, tops.cards - margin];
        const width = nodes[members[members.length - 1]].x + half - x;
        const bottom = tops.meters + rows * meterPitch - 2;
        const [letter, did] = WORDS[kind];
        const [count, size] = [`${letter} = ${quorum.needed}`, isNarrow ? 13 : 15];
        const fits = (/** @type {string} */ text) =>
          textWidth(text, `700 ${size}px ${SANS}`) <= Math.min(width, column) - 20;
        set(root, {
          class: `quorum-group of-${kind}${quorum.heard.length < quorum.needed ? " incomplete" : ""}`,
          "aria-label": `${members.join(" and ")} ${did}, with ${count}`,
        });
        set(box, { x, y, width, height: bottom - y });
        write(words, [`${kind} quorum: ${count}`, count].find(fits) ?? letter);
        set(words, { x: kind === "write" ? x + 10 : x + width - 10, y: bottom - 8, "font-size": size });
      },
    );
  }
}
