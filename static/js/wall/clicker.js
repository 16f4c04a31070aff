/** Turns keys and the bar of buttons into the speaker's actions. */
import { confirmed } from "../core/choice.js";
import { isShortcut, latinKey } from "../core/dom.js";
import { isSwitchedOff } from "../core/kept.js";
import { PageNumber } from "./page-number.js";

/** How long the bar stays after the pointer has moved. */
const BAR_MS = 5000;
const STARTS_OVER = "You go back to the first slide, and every vote opens again. The counts so far are kept.";
const PRESSABLE = "button, a, summary, select, [role=button], [type=checkbox], [type=radio], .dial";

/** Actions by key, in lower case. A clicker sends the first two, and often `.`. @type {Record<string, string>} */
export const ACTIONS = {
  pagedown: "next",
  pageup: "back",
  arrowright: "next",
  arrowdown: "next",
  " ": "next",
  enter: "next",
  arrowleft: "back",
  arrowup: "back",
  backspace: "back",
  p: "back",
  b: "blank",
  ".": "blank",
  v: "again",
  h: "hands",
  j: "join",
  w: "what-if",
  n: "console",
  s: "picture",
  f: "fullscreen",
  r: "restart",
  escape: "leave",
  a: "play",
  f5: "present",
};

/** Ask the browser to keep the screen on. It lets go whenever the tab is hidden. */
function stayAwake() {
  if (!document.hidden) void navigator.wakeLock?.request("screen").catch(() => {});
}

/** True from a click until Tab is pressed: the focus is then wherever the click left it. */
let hasClicked = false;

/** Return whether a key belongs to the control that has the focus. The clicker's own keys only belong to a question. @param {KeyboardEvent} event */
function isForControl({ key, target }) {
  if (document.querySelector("dialog.confirm") && key !== "F5") return true;
  if (!(target instanceof Element) || ["PageDown", "PageUp", "F5"].includes(key)) return false;
  if (/^(Arrow|Escape)/.test(key) && target.closest("[data-dragged]")) return true;
  if (hasClicked && key !== "Escape" && target.closest(PRESSABLE)) return false;
  if (target.closest("dialog, [popover], [role=menu], input, select, textarea")) return true;
  if (key.startsWith("Arrow") && target.closest(".drag-grips")) return true;
  if (/^(ArrowUp|ArrowDown|Home|End)$/.test(key)) return target.matches('[tabindex="0"]'); // It scrolls.
  if (key === "Escape") return target.closest("[data-has-menu]") !== null;
  return (key === "Enter" || key === " ") && target.closest(PRESSABLE) !== null;
}

/**
 * @param {HTMLElement} bar @param {(action: string, fields?: object) => unknown} act
 * @param {import("./presses.js").Presses<any>} [presses] those of a screen that can have pages
 */
export function listen(bar, act, presses) {
  const number = presses && new PageNumber(presses);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const showBar = () => {
    clearTimeout(timer);
    document.body.dataset.keys = "";
    timer = setTimeout(() => delete document.body.dataset.keys, BAR_MS);
  };
  const press = async (/** @type {string} */ action) => {
    if (action === "restart" && !(await confirmed("Start over?", STARTS_OVER, "Start over"))) return;
    if (action !== "picture" || bar.querySelector('[data-action="picture"]')) act(action);
  };
  for (const button of bar.querySelectorAll("button"))
    button.addEventListener("click", () => press(button.dataset.action ?? ""));
  addEventListener("pointerdown", () => (hasClicked = true), { capture: true });
  addEventListener("pointermove", showBar);
  addEventListener("pointerdown", showBar);
  addEventListener(
    "keydown",
    (event) => {
      if (event.key === "Tab") hasClicked = false;
      if (isShortcut(event) || isSwitchedOff(event) || (isForControl(event) && !number?.isTyping)) return;
      if (number?.take(latinKey(event))) return (event.preventDefault(), event.stopImmediatePropagation());
      const key = latinKey(event).toLowerCase();
      const action = key === " " && event.shiftKey ? "back" : ACTIONS[key];
      const isNumber = /^[1-9]$/.test(key);
      if (action === undefined && !isNumber) return void (event.key.length === 1 && showBar());
      event.preventDefault();
      event.stopImmediatePropagation();
      // A key would give the clicked control a focus ring.
      if (hasClicked) /** @type {HTMLElement | null} */ (document.activeElement?.closest(PRESSABLE))?.blur();
      if (event.repeat && !presses?.turnsPage(action)) return;
      if (isNumber) act("pick", { option: Number(key) });
      else void press(action);
    },
    { capture: true },
  );
  showBar();
  stayAwake();
  for (const name of ["visibilitychange", "fullscreenchange"]) document.addEventListener(name, stayAwake);
}
