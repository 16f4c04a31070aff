/**
 * Keeps the keyboard's focus on the page. When the element that has it is removed, hidden or disabled, a browser
 * drops it to `body`, and a screen reader loses its place. This module passes it on instead.
 */

/** Not every browser has an event for a focus that's lost this way. */
const CHECK_EVERY_MS = 250;
/** While a prepared run plays, its button waits with the focus. */
const STAND_IN = "[data-film] #play";
/** Places that say where the reader is. A button would be pressed by an Enter that was meant for the lost one. */
const LANDMARKS = "h1, h2, h3, .outcome-title, .task-title, [role=group]:not(svg, svg *)";

/** The element that had the focus last, and its ancestors at that time. @type {Element[]} */
let path = [];
let focusedAtMs = -Infinity;
/** True if that element has been unusable since, even if only between two checks. */
let wasUnusable = false;
/** The same path from before the stand-in got the focus. @type {Element[] | null} */
let origin = null;
/** @type {() => Element | null} */
let news = () => null;

/** Start to watch the focus. @param {() => Element | null} newest returns what has just appeared, which is the best place for it */
export function watchFocus(newest) {
  news = newest;
  addEventListener("focusin", (event) => {
    path = event.composedPath().filter((each) => each instanceof Element);
    [origin, focusedAtMs, wasUnusable] = [null, performance.now(), false];
    // Orca reads on from the caret, which Firefox would leave in a field that has gone.
    if (path[0]?.matches("h1, h2, h3, p")) getSelection()?.collapse(path[0], 0);
  });
  addEventListener("focusout", keepFocus);
  setInterval(passOn, CHECK_EVERY_MS);
}

/** Check the focus after a change, before the browser drops it. */
export function keepFocus() {
  wasUnusable ||= path.length > 0 && !isUsable(path[0]);
  requestAnimationFrame(passOn);
}

/** Pass on a focus that's lost, and return how long ago the focus last moved. */
export function sinceFocusMs() {
  passOn();
  return performance.now() - focusedAtMs;
}

/** @param {Element | null | undefined} element */
const isUsable = (element) =>
  Boolean(element?.checkVisibility({ visibilityProperty: true }) && !element.closest(":disabled, [inert]"));

function passOn() {
  const [last] = path;
  if (last === undefined) return;
  const standIn = document.querySelector(STAND_IN);
  const isLost = !isUsable(last) || (wasUnusable && document.activeElement === document.body);
  if (!isLost && (origin === null || standIn !== null)) {
    // A person has left it on purpose, with Esc or by clicking beside it.
    if (document.activeElement === document.body) path = [];
    return;
  }
  // A part that knows better has moved it already. In a window without the focus, that sends no event.
  if (![last, document.body].includes(/** @type {Element} */ (document.activeElement))) return;
  // A frame mustn't take the focus from the page around it.
  if (parent !== window && !document.hasFocus()) return;
  const from = origin ?? path;
  const heir = [standIn, news(), from[0]].find(isUsable) ?? (isLost ? landmarkNear(from) : null);
  if (!(heir instanceof HTMLElement || heir instanceof SVGElement)) return;
  if (heir.tabIndex < 0) heir.tabIndex = -1;
  heir.focus({ preventScroll: true });
  if (heir === standIn) origin = from;
}

/** Return the nearest heading or group before an element, or around the place where it was. @param {Element[]} lost */
function landmarkNear(lost) {
  const place = lost.find((each) => each.isConnected);
  const isBefore = (/** @type {Element} */ each) =>
    place !== undefined && each.compareDocumentPosition(place) & Node.DOCUMENT_POSITION_FOLLOWING;
  for (const around of lost.filter(isUsable)) {
    if (around.matches(LANDMARKS)) return around;
    const inside = [...around.querySelectorAll(LANDMARKS)].filter(isUsable);
    if (inside.length > 0) return inside.findLast(isBefore) ?? inside[0];
  }
  return null;
}
