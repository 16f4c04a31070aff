/** Lets a console know which screen its projector view fills. */

const channel = new BroadcastChannel("follow-the-leader-screen");
const { hall } = document.body.dataset;

/** Return where this window's screen is among several, or null. Only Chromium says, and only on a secure page. */
function ownScreen() {
  const { isExtended, availLeft, availTop } = /** @type {Screen & Record<string, unknown>} */ (screen);
  return isExtended ? `${availLeft},${availTop}` : null;
}

/** Keep the consoles informed. A window that isn't in full screen may not be on the projector yet. */
export function reportScreen() {
  const report = () => channel.postMessage({ hall, fills: document.fullscreenElement && ownScreen() });
  channel.onmessage = ({ data }) => data === hall && report();
  document.addEventListener("fullscreenchange", report);
  if (screen instanceof EventTarget) screen.addEventListener("change", report);
  addEventListener("pagehide", () => channel.postMessage({ hall, fills: null }));
}

/**
 * Return a function that says whether the projector view fills another screen than this window's.
 * @param {() => void} changed
 */
export function watchScreens(changed) {
  /** @type {string | null} */
  let filled = null;
  channel.onmessage = ({ data }) => {
    if (data.hall === hall) filled = data.fills;
    changed();
  };
  channel.postMessage(hall);
  if (screen instanceof EventTarget) screen.addEventListener("change", () => changed());
  return () => filled !== null && ownScreen() !== null && filled !== ownScreen();
}
