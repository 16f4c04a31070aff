/** Plays a draft in this page alone. No lecture is started, so no class's votes are touched. */
import { isShortcut, latinKey, make, makeButton, setText, showDialog } from "../core/dom.js";
import { ACTIONS } from "../wall/clicker.js";
import { nameOf, titleOf } from "./draft.js";
import { ItemView } from "./item-view.js";

/** @import { Draft, Entry } from "./draft.js" */
/** @typedef {ItemView["place"]} Place */

/**
 * Play from a slide on, and resolve to the place where the lecturer stops.
 * @param {Draft} draft @param {Entry} entry @param {Place} first @returns {Promise<[Entry, Place]>}
 */
export function rehearse(draft, entry, first) {
  const [title, notes] = [make("b"), make("p.rehearsal-notes", { tabIndex: 0 })];
  const show = (/** @type {Place} */ place) => {
    setText(title, titleOf(entry));
    setText(notes, entry.fields.notes ?? "");
    void view.show(entry.fields, place);
  };
  const view = new ItemView({
    lecture: () => nameOf(draft),
    onLeave(by) {
      const next = draft.entries[draft.entries.indexOf(entry) + by];
      if (!next) return void (by > 0 && setText(title, "That was the last slide."));
      entry = next;
      show(by > 0 ? 0 : Infinity);
    },
  });
  const stop = makeButton("Back to the editor", () => dialog.close());
  const side = make(
    "footer",
    make("p", title, make("span.hint", "Rehearsal: nobody can vote.")),
    notes,
    view.pager,
    stop,
  );
  const dialog = make(
    "dialog.rehearsal",
    { "aria-label": "Rehearsal", tabIndex: -1 },
    make("div", view.root),
    side,
  );
  dialog.onkeydown = (event) => {
    const action = event.key === " " && event.shiftKey ? "back" : ACTIONS[latinKey(event).toLowerCase()];
    const isOwnKey = event.target !== dialog && /^(Enter| |ArrowUp|ArrowDown)$/.test(event.key);
    if (isShortcut(event) || isOwnKey || (action !== "next" && action !== "back")) return;
    event.preventDefault();
    view.turn(action === "next" ? 1 : -1);
  };
  showDialog(dialog);
  dialog.focus();
  show(first);
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => (view.close(), resolve([entry, view.place]))),
  );
}
