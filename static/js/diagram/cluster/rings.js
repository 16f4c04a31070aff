/** The election timers: a ring around each follower, which runs out unless a heartbeat refills it. */
import { replicaOf } from "../../core/state.js";
import { Keyed, set, shape } from "../svg.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { View } from "../stage.js" */
/** @typedef {{ root: SVGElement, ring: SVGElement, replica: Replica | null, left: string }} RingFigure */

export class Rings {
  #areRingsResting = false;

  /** @param {Element} layer */
  constructor(layer) {
    this.rings = new Keyed(makeRing(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, layout) {
    this.rings.update(
      Object.keys(state.nodes).filter((node) => hasRing(state, node)),
      String,
      (figure, node) => {
        figure.replica = replicaOf(state, node);
        figure.left = "";
        set(figure.root, {
          "data-ring": node,
          transform: `translate(${layout.nodes[node].x},${layout.nodes[node].y})`,
        });
        set(figure.ring, { r: layout.radius + 5.5 });
      },
    );
  }

  /** @param {View} view @param {boolean} isCalm */
  move({ timeUs, isPlaying = false }, isCalm) {
    // Rings span the picture, so they cost more to paint than all else. They're slow enough for every other frame.
    this.#areRingsResting = isPlaying && !this.#areRingsResting;
    for (const figure of this.rings.used.values()) {
      if (this.#areRingsResting && figure.left !== "") continue;
      const replica = figure.replica;
      if (replica?.election_at_us == null || replica.election_set_us == null) continue;
      const part =
        (replica.election_at_us - timeUs) / Math.max(1, replica.election_at_us - replica.election_set_us);
      // Half a percent is about two pixels. Finer steps would repaint with no visible change.
      const left = (Math.round(Math.max(0, Math.min(1, part)) * 200) / 2).toFixed(isCalm ? 0 : 1);
      if (left === figure.left) continue;
      figure.left = left;
      figure.ring.setAttribute("stroke-dasharray", `${left} 200`);
      set(figure.ring, { class: Number(left) < 25 ? "ring soon" : "ring" });
    }
  }
}

/** @param {Element} layer @returns {() => RingFigure} */
const makeRing = (layer) => () => {
  const root = shape("g", {}, layer);
  // With a path length of 100, the dash is the percentage left. It starts at twelve o'clock.
  return {
    root,
    ring: shape("circle", { class: "ring", pathLength: 100, transform: "rotate(-90)" }, root),
    replica: null,
    left: "",
  };
};

/** @param {ClusterState} state @param {string} node */
function hasRing(state, node) {
  // A candidate's timer starts again at once. A full ring would deny that it has just run out.
  const isAsking = (/** @type {MessageState} */ { kind, source, dropped_us }) =>
    kind === "vote-request" && source === node && dropped_us === null;
  const { election_at_us, role } = replicaOf(state, node);
  if (role === "candidate" && Object.values(state.messages).some(isAsking)) return false;
  return state.nodes[node].state === "up" && election_at_us !== null;
}
