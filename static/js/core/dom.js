/** DOM helpers that every part of the page uses. */
import { keepFocusInSight } from "./focus.js";

/** Return an element of the page's template by its id. @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Create an element: `make("p.hint", { role: "status" }, "Saved.")`. Its classes and its properties are optional.
 * Names with a hyphen, such as `aria-label`, are set as attributes, all others as properties.
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name | `${Name}.${string}`} selector
 * @param {Record<string, unknown> | Node | string} [first] the properties, or else the first child
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Name]}
 */
export function make(selector, first = {}, ...children) {
  const [name, ...classes] = selector.split(".");
  const element = document.createElement(/** @type {Name} */ (name));
  element.classList.add(...classes);
  if (typeof first === "string" || first instanceof Node) element.append(first);
  else
    for (const [key, value] of Object.entries(first)) {
      if (key.includes("-")) element.setAttribute(key, String(value));
      else Object.assign(element, { [key]: value });
    }
  element.append(...children);
  return element;
}

/**
 * Create a button.
 * @param {string} words @param {(event: MouseEvent) => unknown} press @param {Record<string, unknown>} [properties]
 */
export function makeButton(words, press, properties = {}) {
  const button = make("button", { type: "button", className: "button", ...properties }, words);
  button.addEventListener("click", press);
  return button;
}

/**
 * Replace an element's children. If one of them has the focus, it goes to the one that takes its place.
 * @param {HTMLElement} host @param {HTMLElement[]} children
 */
export function replaceKeepingFocus(host, children) {
  const position = [...host.children].findIndex((child) => child === document.activeElement);
  host.replaceChildren(...children);
  if (position >= 0) children[Math.min(position, children.length - 1)]?.focus();
}

/** Show a modal dialog instead of an earlier one of its kind. A single click outside closes it. @param {HTMLDialogElement} dialog */
export function showDialog(dialog) {
  document.querySelector(`dialog.${dialog.className}`)?.remove();
  document.body.append(dialog);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("click", ({ target, detail }) => target === dialog && detail < 2 && dialog.close());
  dialog.showModal();
}

/** Return whether the page waits for its own run. The room still holds another, which mustn't be drawn. */
export const isOpening = () => document.body.hasAttribute("data-opening");

/** @param {boolean} isWaiting */
export function setOpening(isWaiting) {
  document.body.toggleAttribute("data-opening", isWaiting);
}

/** Return whether a key is pressed together with Ctrl, Alt or Meta: those belong to the browser. @param {KeyboardEvent | MouseEvent} event */
export const isShortcut = ({ ctrlKey, metaKey, altKey }) => ctrlKey || metaKey || altKey;

/** The shortcuts' keys that have a letter in other alphabets, by their place. @type {Record<string, string>} */
const PUNCTUATION = { Comma: ",", Period: ".", BracketLeft: "[", BracketRight: "]" };

/** Return a shortcut's key. A letter of another alphabet counts as the Latin one in its place. @param {KeyboardEvent} event */
export function latinKey({ key, code, shiftKey, altKey }) {
  const place = /^(?:Key|Digit)(.)$/.exec(code)?.[1] ?? PUNCTUATION[code];
  const isLatin = /^[ -~]$/.test(key) && key !== "'"; // Hebrew has an apostrophe in W's place.
  if (!place || altKey || isLatin) return key; // AltGr+K types ł, and Windows reports it as Ctrl+Alt.
  return shiftKey ? place : place.toLowerCase();
}

/** File systems allow 255 bytes, and a character takes up to four. */
const FILE_NAME_CHARACTERS_MAX = 55;

/** Return a name for a lecture's file. @param {string} title @param {string} ending */
export function fileName(title, ending) {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ["lecture"];
  return `${[...words.join("-")].slice(0, FILE_NAME_CHARACTERS_MAX).join("")}.${ending}`;
}

/** Save a file through the browser's downloads. @param {string} name @param {Blob} blob */
export function saveFile(name, blob) {
  const address = URL.createObjectURL(blob);
  make("a", { href: address, download: `follow-the-leader-${name}` }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

/**
 * The widest window of each layout, in pixels. A media query can't read a variable, so style sheets repeat these
 * numbers as `max-width`, or add 1 for `min-width`.
 */
const BREAKPOINTS = { phone: 619, narrow: 900, tablet: 1059, small: 1279, laptop: 1699 };

/** Return the query that matches up to a breakpoint. @param {keyof typeof BREAKPOINTS} name */
export const upTo = (name) => matchMedia(`(max-width: ${BREAKPOINTS[name]}px)`);

/** Return whether the page is dark: by the visitor's choice, or else the system's. */
export const isDark = () =>
  (document.documentElement.dataset.theme ?? (prefersDark().matches ? "dark" : "light")) === "dark";
const prefersDark = () => matchMedia("(prefers-color-scheme: dark)");

// Every page imports this module. So do tests of other modules, which have no document.
if (globalThis.document?.documentElement) keepFocusInSight();

/** Set up the button that switches between dark and light. @param {() => void} [changed] called after every change of theme */
export function offerTheme(changed) {
  const button = document.getElementById("switch-theme");
  const show = () => button?.setAttribute("aria-pressed", String(isDark()));
  const update = () => {
    show();
    changed?.();
  };
  button?.addEventListener("click", () => {
    const theme = isDark() ? "light" : "dark";
    document.documentElement.dataset.theme = theme;
    // A cookie, so that the server renders the next page in the right theme. A sandboxed frame has none.
    if (origin !== "null") document.cookie = `theme=${theme}; path=/; max-age=31536000; samesite=lax`;
    update();
  });
  prefersDark().addEventListener("change", update);
  show();
}

/**
 * Set an element's text, but only if it changed: each change costs a layout. The text node is kept, because a
 * new one makes the browser check every `:has()` rule above it.
 * @param {Element | null} element @param {string} text
 */
export function setText(element, text) {
  if (element === null || element.textContent === text) return;
  const { firstChild, lastChild } = element;
  if (firstChild instanceof Text && firstChild === lastChild) firstChild.data = text;
  else element.textContent = text;
}

/** The reason for a control that a challenge forbids. */
export const LOCKED = "Locked: solve this one without it.";

/**
 * Disable a control and say why on press, hover and focus, or enable it again with "". It stays focusable, so that
 * keyboards and screen readers get the reason too.
 * @param {Element} control @param {string} why
 */
export function block(control, why) {
  if ((control.getAttribute("aria-description") ?? "") === why) return;
  control.ariaDisabled = why ? "true" : null;
  if (why) control.setAttribute("aria-description", why);
  else control.removeAttribute("aria-description");
  control.toggleAttribute("data-locked", why === LOCKED);
  if (control === explained) showReason(control);
  for (const kind of ["click", "pointerover", "focusin", "focusout"])
    addEventListener(kind, explainBlock, true);
}

/** The blocked control whose reason is shown. @type {Element | null} */
let explained = null;

/** @param {Event} event */
function explainBlock(event) {
  const { target, type } = event;
  const control = target instanceof Element ? target.closest("[aria-disabled][aria-description]") : null;
  if (control && type === "click") {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
  if (control || explained) showReason(type === "focusout" ? null : control);
}

/** @param {Element | null} control */
function showReason(control) {
  document.getElementById("reason")?.remove();
  const why = control?.getAttribute("aria-description");
  explained = why ? control : null;
  if (!control || !why) return;
  const tip = make("p", { id: "reason", popover: "manual", role: "status" }, why);
  (control.closest("main, dialog") ?? document.body).append(tip);
  tip.showPopover();
  placeBeside(tip, control);
}

/**
 * Put a popover above an element, or below it if there's no room, and keep it in the window.
 * @param {HTMLElement} popover @param {Element} anchor
 */
export function placeBeside(popover, anchor) {
  const { left, width, top, bottom } = anchor.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = popover;
  const centred = left + (width - offsetWidth) / 2;
  popover.style.left = `${Math.max(8, Math.min(centred, innerWidth - offsetWidth - 8))}px`;
  const wanted = top > offsetHeight + 60 ? top - offsetHeight - 8 : bottom + 8;
  popover.style.top = `${Math.max(8, Math.min(wanted, innerHeight - offsetHeight - 8))}px`;
}
