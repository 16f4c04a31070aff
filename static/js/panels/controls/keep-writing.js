/** *Keep writing*: starts and stops steady writes. It's beside the chart of what clients got, and under *Write*'s arrow. */
import { byId, setText } from "../../core/dom.js";
import { steadyWrites } from "./load-level.js";

/** @param {ClusterState} state */
const isWriting = ({ clients }) => Object.values(clients).some(({ load }) => load.write !== null);

/** @param {Page} page @param {ClusterState} state */
export function drawKeepWriting(page, state) {
  for (const button of document.querySelectorAll(".keep-writing")) {
    setText(button, isWriting(state) ? "Stop writing" : "Keep writing");
    /** @type {HTMLElement} */ (button).onclick = () => {
      byId("operations").hidePopover();
      void page.send(...(isWriting(state) ? ["load stop only writes"] : steadyWrites(state)));
    };
  }
}
