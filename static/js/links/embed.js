/**
 * The cluster embedded in another site. It loads the run from the frame's URL and plays it once the frame is
 * visible: a demo on a later slide waits for its slide.
 */
import { openLink, whenReady } from "./opening.js";

/** How much of the frame must be visible before it plays. */
const SEEN = 0.3;

export class EmbedPanel {
  /** @param {Page} page */
  constructor(page) {
    void begin(page);
    handBackKeys();
  }

  change() {}
}

/** After a click into the frame, the browser sends all keys here. Pass on those that the slides need for a clicker. */
export function handBackKeys() {
  document.addEventListener("keydown", ({ key }) => {
    if (window.parent !== window && (key === "PageDown" || key === "PageUp"))
      window.parent.postMessage({ from: "follow-the-leader", event: "key", key }, "*");
  });
}

/** Start the frame's run. @param {import("./opening.js").Opener} page */
export async function begin(page) {
  const { link = "", scenario = "", look, start } = document.body.dataset;
  const isHeld = look !== undefined || /(^|&)look=/.test(link);
  await whenReady(page);
  if (scenario !== "") page.report(await page.connection.restart({ scenario, look_us: Number(look ?? 0) }));
  else if (link !== "" && !(await openLink(page, isHeld ? link : `${link}&look=0`))) return;
  if (link === "" && scenario === "" && start === "paused")
    page.report(await page.connection.playback("pause"));
  if (isHeld || start === "paused") return;
  await seen();
  if (!page.store.isPlaying) page.report(await page.connection.playback("play"));
}

/** Resolve once the frame is visible. @returns {Promise<void>} */
function seen() {
  return new Promise((resolve) => {
    const watcher = new IntersectionObserver(
      (entries) => {
        if (!entries.some((entry) => entry.intersectionRatio >= SEEN)) return;
        watcher.disconnect();
        resolve();
      },
      { threshold: SEEN },
    );
    watcher.observe(document.body);
  });
}
