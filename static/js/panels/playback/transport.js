/** The playback bar: play and pause, the clock, and the menu for speed and stepping. */
import { byId, placeBeside, setText } from "../../core/dom.js";
import { number } from "../../core/phrases.js";
import { seconds } from "../../core/vocabulary.js";
import { programTitle } from "../controls/restart.js";
import { set } from "../../diagram/svg.js";

/** The most switches to name in the label of a modified run. */
const NAMED_MAX = 3;
const PLAY_SIGN = "M2,0.5L11,6L2,11.5z";
const PAUSE_SIGN = "M2,0.5h3v11h-3zM7.5,0.5h3v11h-3z";

export class Transport {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("play").addEventListener("click", () => (page.isPlaying ? page.pause() : page.play()));
    byId("step").addEventListener("click", () => page.stepBy(1));
    byId("step-back").addEventListener("click", () => page.stepBy(-1));
    const follow = byId("follow");
    follow.addEventListener("click", () => page.playback(page.store.follows ? "steady" : "follow"));
    const speed = /** @type {HTMLSelectElement} */ (byId("speed"));
    for (const option of speed.options) option.text = speedWords(Number(option.value));
    speed.addEventListener("change", () => page.playback("speed", Number(speed.value)));
    const menu = byId("time-tools");
    // The menu grows in the past, where it offers a branch.
    new ResizeObserver(() => placeBeside(menu, byId("open-time-tools"))).observe(menu);
    byId("show-table").addEventListener("click", () => {
      menu.hidePopover();
      page.open("table");
    });
  }

  /** Update after every change of the run. */
  change() {
    const { store, isPlaying } = this.page;
    showTransport(store, isPlaying);
    setText(byId("seed"), `seed ${store.start.seed}`);
    const title = document.getElementById("system-title");
    setText(title, store.state?.run.title ?? programTitle(store.state) ?? title?.dataset.otherwise ?? "");
    if (store.viewUs !== null || !isPlaying) setText(byId("time"), seconds(store.newest, store.shownUs));
    if (store.state) showModified(store.state.run.modified);
  }

  /** Update the clock. @param {number} timeUs @param {number} rate virtual seconds per real second */
  tick(timeUs, rate) {
    const { store, isPlaying } = this.page;
    setText(byId("time"), seconds(this.page.store.newest, timeUs));
    if (store.hold) showPace(store, 0);
    else showPace(store, isPlaying ? rate : store.speed);
  }
}

/** Show the state of playback in the transport bar. @param {import("../../core/store.js").Store} store @param {boolean} isPlaying */
export function showTransport(store, isPlaying) {
  set(byId("play"), { "aria-label": isPlaying ? "Pause playback" : "Play" });
  set(/** @type {SVGElement} */ (byId("play").querySelector("path")), {
    d: isPlaying ? PAUSE_SIGN : PLAY_SIGN,
  });
  set(byId("follow"), { "aria-checked": String(store.follows) });
  setText(byId("count"), `${number(store.sequence + 1)} events`);
  const select = /** @type {HTMLSelectElement} */ (byId("speed"));
  const value = String(store.speed);
  if (select.value === value) return;
  if (![...select.options].some((option) => option.value === value))
    select.add(new Option(speedWords(store.speed), value));
  select.value = value;
}

/** Show the one speed: how fast time passes now, whatever was chosen. @param {import("../../core/store.js").Store} store @param {number} rate virtual seconds per real second */
export function showPace({ isRealTime }, rate) {
  byId("pace").classList.toggle("real", isRealTime);
  setText(byId("pace"), speedWords(rate));
}

/** Return a speed without a fraction: “10× slower”, “1×”, “5× faster”. @param {number} rate */
export function speedWords(rate) {
  if (rate === 0) return "stopped";
  const factor = Number(Math.max(rate, 1 / rate).toPrecision(2));
  if (factor === 1) return "1×";
  return `${number(factor)}× ${rate < 1 ? "slower" : "faster"}`;
}

/** Warn on every page that safety switches are off. @param {string[]} modified the safety switches that are off */
function showModified(modified) {
  const badge = document.getElementById("modified");
  if (badge === null) return;
  badge.hidden = modified.length === 0;
  const named = modified.slice(0, modified.length > NAMED_MAX ? NAMED_MAX - 1 : NAMED_MAX);
  const more = modified.length - named.length;
  setText(badge, `⚠ Modified: ${named.join(", ")}${more > 0 ? ` and ${more} more` : ""} off`);
}
