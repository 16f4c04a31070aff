/** Draws the whiteboard at the top of the list of lessons. */
import { DEFAULT_LOOK } from "../diagram/look.js";
import { Whiteboard } from "../diagram/whiteboard/whiteboard.js";

/** @param {HTMLElement} host */
export function drawOverview(host) {
  const { picture, callouts } = JSON.parse(host.dataset.picture ?? "");
  const whiteboard = new Whiteboard(host);
  const state = /** @type {ClusterState} */ ({ whiteboard: picture });
  const look = { ...DEFAULT_LOOK, whiteboard: { callouts } };
  new ResizeObserver(([{ contentRect }]) => {
    whiteboard.draw(state, { look, size: { width: contentRect.width, height: contentRect.height } });
  }).observe(host);
}
