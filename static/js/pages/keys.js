/** Keyboard shortcuts. */
import { isShortcut, latinKey } from "../core/dom.js";
import { keysAreOn } from "../core/kept.js";
import { quoted } from "../core/phrases.js";

const click = (/** @type {string} */ id) => () => document.getElementById(id)?.click();

function typeValue() {
  if (!document.querySelector(":is(#operations, #time-tools):popover-open")) click("write-options")();
  const field = document.getElementById("value");
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
}

/** Return the shortcuts of a page. @param {Page} page @returns {(KeyHelp & { run: Record<string, (key: string) => void> })[]} */
export const keysOf = (page) => [
  { keys: "Space", says: "Play or pause the run", run: { " ": click("play") } },
  { keys: ". or →", says: "Step to the next event", run: { ".": click("step"), ArrowRight: click("step") } },
  {
    keys: ", or ←",
    says: "Step back to the previous event",
    run: { ",": click("step-back"), ArrowLeft: click("step-back") },
  },
  {
    keys: "[ and ]",
    says: "Jump to the previous or next election, crash, loss…",
    run: { "[": click("jump-back"), "]": click("jump-on") },
  },
  { keys: "r", says: "Replay this moment", run: { r: () => void page.replayMoment() } },
  { keys: "0", says: "Return to the latest moment", run: { 0: () => page.seek(null) } },
  { keys: "w", says: "Type a value to write", run: { w: typeValue } },
  {
    keys: "g",
    says: "Get the key’s value: read it",
    run: { g: () => void page.send(`read ${quoted(readKey())}`) },
  },
  {
    keys: "k",
    says: "Kill the selected node, or the leader",
    run: {
      k: () =>
        void page.send(
          `kill ${page.selected ?? ((page.store.shard && page.store.state?.leaders[0]) || "leader")}`,
        ),
    },
  },
  {
    keys: "1 – 9",
    says: "Select a node",
    run: Object.fromEntries([..."123456789"].map((digit) => [digit, () => choose(page, digit)])),
  },
  {
    keys: "Esc",
    says: "Leave a field, clear the selection or close a panel",
    run: { Escape: () => page.select(null) },
  },
  { keys: "Ctrl Z", says: "Undo the last thing you did", run: {} },
  { keys: "Ctrl K or /", says: "Search, or type a command", run: { "/": () => page.open("palette") } },
  { keys: "t", says: "Switch between diagram and table", run: { t: () => page.open("table") } },
  { keys: "i", says: "Open or close Inspect", run: { i: () => page.toggleInspect() } },
  { keys: "n", says: "Read the full narration", run: { n: () => page.toggleInspect("narration") } },
  {
    keys: "s",
    says: "Switch between cluster and space-time diagram",
    run: { s: () => document.getElementById("picture")?.checkVisibility() && click("picture")() },
  },
  { keys: "e", says: "List the events", run: { e: () => page.toggleInspect("events") } },
  {
    keys: "l",
    says: "List the requests: where every write went",
    run: { l: () => page.toggleInspect("requests") },
  },
  { keys: "d", says: "Switch between dark and light", run: { d: click("switch-theme") } },
  { keys: "?", says: "Show this help", run: { "?": () => page.open("help") } },
];

/** Keys that repeat while held down. */
const REPEATED = [".", ",", "ArrowLeft", "ArrowRight", "[", "]"];

/** @param {Page} page @param {string} digit */
function choose(page, digit) {
  const { store } = page;
  const node = Object.keys((store.showsAll ? store.whole : store.state)?.nodes ?? {})[Number(digit) - 1];
  if (node) page.select(node);
}

function readKey() {
  const field = document.getElementById("key");
  return field instanceof HTMLInputElement && field.value.trim() ? field.value.trim() : "x";
}

/** Return whether a key means *Undo*. A text field has its own. @param {KeyboardEvent} event @param {string} key @param {Element} target */
const isUndo = ({ ctrlKey, metaKey, shiftKey, altKey, repeat }, key, target) =>
  (ctrlKey || metaKey) &&
  !(shiftKey || altKey || repeat) &&
  key.toLowerCase() === "z" &&
  !target.closest("input:not([type=radio], [type=range], [type=checkbox]), textarea, dialog");

/** Run the shortcut for a key, unless a field or a widget needs that key. @param {Page} page @param {KeyboardEvent} event */
export function pressKey(page, event) {
  const target = event.target instanceof Element ? event.target : document.body;
  const key = latinKey(event);
  if (isUndo(event, key, target)) {
    event.preventDefault();
    return page.undo();
  }
  if (isShortcut(event) || (event.repeat && !REPEATED.includes(key)) || !keysAreOn.get()) return;
  if (key === "Escape" && target instanceof HTMLInputElement && !target.closest("dialog"))
    return target.blur();
  if (document.querySelector("dialog:modal")) return;
  if (key === "Escape" && document.querySelector(":is(#operations, #time-tools):popover-open")) return; // The browser closes it.
  if (
    target.closest(
      "input:not([type=radio]), textarea, select, dialog, [popover]:not(#time-tools), [contenteditable]",
    )
  )
    return;
  // Widgets that use the arrow keys themselves keep them.
  if (
    key.startsWith("Arrow") &&
    target.closest(
      "input, [role=tab], [role=slider], [role=listbox], [role=grid], [tabindex]:not(main, .diagram)",
    )
  )
    return;
  // A focused button or link keeps Space; a radio button keeps its own keys.
  if (key === " " && target.closest("button, a, summary, [role=button], input")) return;
  const run = keysOf(page).find((entry) => key in entry.run)?.run[key];
  if (run === undefined) return;
  event.preventDefault();
  run(key);
}
