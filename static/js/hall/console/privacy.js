/** Decides whether the console may show what the hall mustn't see yet. It may be mirrored, or open on the projector. */
import { byId } from "../../core/dom.js";
import { keptInTab } from "../../core/kept.js";
import { watchScreens } from "../../wall/screens.js";

const KEY = "follow-the-leader.private-screen";

export class Privacy {
  #box = /** @type {HTMLInputElement} */ (byId("private"));
  #isHeld = false;
  #changed;

  /** @param {() => void} changed */
  constructor(changed) {
    this.#changed = changed;
    this.isOnOwnScreen = watchScreens(changed);
    const tab = keptInTab(); // The next room may have another projector.
    this.#box.checked = tab.get(KEY) === "true";
    this.#box.addEventListener("change", () => tab.set(KEY, String(this.#box.checked)));
    this.#box.addEventListener("change", () => changed());
    const peek = byId("peek");
    peek.addEventListener("pointerdown", () => this.hold(true));
    peek.addEventListener("keydown", ({ key }) => (key === " " || key === "Enter") && this.hold(true));
    for (const kind of ["keyup", "pointerup", "pointercancel", "blur"])
      addEventListener(kind, () => this.hold(false));
  }

  get isCovered() {
    return !this.isOnOwnScreen() && !this.#box.checked && !this.#isHeld;
  }

  /** @param {boolean} isHeld */
  hold(isHeld) {
    if (isHeld === this.#isHeld) return;
    this.#isHeld = isHeld;
    this.#changed();
  }
}
