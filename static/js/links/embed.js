/**
 * The cluster embedded in another site. It loads the run from the frame's URL and plays it once the frame is
 * visible: a demo on a later slide waits for its slide.
 */
import { isShortcut } from "../core/dom.js";
import { awaitNewRun, openLink, whenReady, openOwnRun } from "./opening.js";

/** How much of the frame must be visible before it plays. */
const SEEN = 0.3;
/** A deck only ever hears of the clicker's two keys. @type {Record<string, string>} */
const DECK_KEYS = {
  ...Object.fromEntries(["PageDown", "ArrowRight", "ArrowDown", " "].map((key) => [key, "PageDown"])),
  ...Object.fromEntries(["PageUp", "ArrowLeft", "ArrowUp"].map((key) => [key, "PageUp"])),
};

export class EmbedPanel {
  /** @param {Page} page */
  constructor(page) {
    void begin(page);
    handBackKeys();
    paintForPrint(page.stage);
  }

  change() {}
}

/**
 * Paint when the deck is printed, because a frame that's out of sight gets no animation frames.
 * @param {Page["stage"]} stage @param {() => void} [fit] takes the frame's size
 */
export function paintForPrint(stage, fit) {
  const paint = () => {
    fit?.();
    stage.painter.paintNow(); // Its words take their room first.
    stage.measure();
    stage.painter.paintNow();
  };
  addEventListener("beforeprint", paint);
  matchMedia("print").addEventListener("change", paint); // A hidden slide only gets its size then.
}

/**
 * After a click into the frame, the browser sends all keys here. Pass on those that the slides need for a clicker.
 * With `keys=deck` in the address, the arrow keys and Space count as those too.
 */
export function handBackKeys() {
  if (window.parent === window) return;
  const isForDeck = new URLSearchParams(location.search).get("keys") === "deck";
  /** @param {KeyboardEvent} event */
  const handBack = (event) => {
    const key = DECK_KEYS[event.key === " " && event.shiftKey ? "PageUp" : event.key];
    if (!key || isShortcut(event)) return;
    if (!event.key.startsWith("Page")) {
      // Somebody who has come to a control with Tab needs these keys for it.
      if (!isForDeck || hasTabbed || /** @type {Element} */ (event.target).closest("input, dialog")) return;
      event.preventDefault();
      event.stopPropagation();
    }
    window.parent.postMessage({ from: "follow-the-leader", event: "key", key }, "*");
  };
  let hasTabbed = false;
  addEventListener("keyup", ({ key }) => (hasTabbed ||= key === "Tab"));
  addEventListener("pointerdown", () => (hasTabbed = false));
  addEventListener("keydown", handBack, { capture: true });
}

/** Start the frame's run. @param {import("./opening.js").Opener} page */
export async function begin(page) {
  const { link = "", scenario = "", look, start } = document.body.dataset;
  const isHeld = look !== undefined || /(^|&)look=/.test(link);
  if (scenario !== "") {
    const options = { scenario, look_us: Number(look ?? 0) };
    const restart = async () => page.report(await page.connection.restart(options));
    await openOwnRun(page, () => awaitNewRun(page, restart));
  } else if (link !== "") {
    if (!(await openLink(page, isHeld ? link : `${link}&look=0`))) return;
  } else {
    await whenReady(page);
    if (start === "paused") page.report(await page.connection.playback("pause"));
  }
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
