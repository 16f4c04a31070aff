/** An earlier result beside the present cluster, each under the name of its replication mode. Only `Stage` makes one. */
import { make, setText } from "../core/dom.js";
import { capital } from "../core/phrases.js";

/** @import { Setup, Stage, View } from "./stage.js" */

/** In a narrower box, one stands above the other. */
const BESIDE_FROM = 560;
/** A compact picture is about this much wider than high. */
const RATIO = 1.5;

export class Pair {
  root = make("div.pair");
  /** @type {Setup | null} */
  #setup = null;

  /** @param {HTMLElement} host @param {(box: HTMLElement) => Stage} makeStage */
  constructor(host, makeStage) {
    this.halves = ["earlier", "now"].map((when) => {
      const [title, box] = [
        make("h2"),
        make("div.diagram", { role: "group", "aria-label": `The cluster ${when}` }),
      ];
      this.root.append(make("section", title, box));
      return { title, stage: makeStage(box) };
    });
    host.append(this.root);
  }

  /** @param {View} view @param {Setup} setup */
  draw({ state, timeUs, isPlaying, isMoving = isPlaying }, setup) {
    if (setup !== this.#setup) this.#layOut((this.#setup = setup));
    [/** @type {ClusterState} */ (state.earlier), state].forEach((shown, place) => {
      const { title, stage } = this.halves[place];
      setText(title, capital(String(shown.settings.replication)));
      stage.draw({ state: shown, timeUs, isMoving: isMoving && shown === state });
    });
  }

  /** @param {Setup} setup */
  #layOut({ look, size }) {
    this.root.classList.toggle("stacked", size.width < BESIDE_FROM);
    this.root.style.setProperty("--half-height", `${size.width / 2 / RATIO}px`);
    for (const { stage } of this.halves) {
      const plain = {
        hasEarlier: false,
        hasFixedNodes: false,
        lacksClients: false,
        part: /** @type {const} */ ("all"),
      };
      stage.set({ ...look, ...plain, isCompact: true, entries: 2, spot: null, targets: [] });
      stage.measure();
    }
  }

  close() {
    for (const { stage } of this.halves) stage.close();
    this.root.remove();
  }
}
