/**
 * Large print. A picture is laid out like a small diagram, in which no text is smaller than `PRINT_SIZE`, and then
 * enlarged as a whole. What doesn't fit at that size is left out.
 */
import { make } from "../../core/dom.js";

/** Wall pixels per unit: enough to make every text 28 px. */
export const ZOOM = 2.34;

/** Create the element that a picture is laid out in. It's enlarged to fill its box. */
export function makeSheet() {
  const sheet = make("div.picture");
  sheet.style.setProperty("--zoom", String(ZOOM));
  return sheet;
}

/**
 * On a 4:3 wall, spend the extra height on larger print, as far as that hides no evidence.
 * @param {HTMLElement} sheet @param {import("./fitter.js").Fitter} fitter @param {ClusterState[]} states
 * @param {number} otherHeight what else the sheet holds
 */
export function enlarge(sheet, fitter, states, otherHeight) {
  const stretch = Number(getComputedStyle(sheet).getPropertyValue("--stretch")) || 1;
  if (stretch === 1) return;
  const formAt = (/** @type {number} */ factor) => {
    sheet.style.setProperty("--zoom", `calc(${ZOOM} * min(${factor}, var(--stretch)))`);
    fitter.layOut(states);
    const { logs, part, lacksClients, isOverview } = fitter.stage.look;
    return isOverview ? null : [logs, part, lacksClients].join();
  };
  const usual = formAt(1);
  for (let factor = stretch; factor > 1 && usual !== null; factor -= 0.06) {
    const [form, { width, height }] = [formAt(factor), sizeOf(sheet)];
    const hasRoom = fitter.heightFor(states, width) + otherHeight <= height;
    const { isSpaceTime, part } = fitter.stage.look;
    if (isSpaceTime ? hasRoom : form === usual || (form !== null && part === "rows" && hasRoom)) return;
  }
  formAt(1);
}

/** Return an element's size in its own pixels, however it's scaled. @param {HTMLElement} element */
export const sizeOf = ({ clientWidth, clientHeight }) => ({ width: clientWidth, height: clientHeight });
