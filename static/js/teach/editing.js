/** Edits the open draft's items: choosing, adding, moving and removing them, with Undo. */
import { announce } from "../core/announcer.js";
import { byId, latinKey, setText } from "../core/dom.js";
import { PdfEditing } from "../pdf/editing.js";
import {
  BYTES_MAX,
  described,
  fittingFile,
  isRun,
  nameOf,
  read,
  reasonOf,
  textOf,
  titleOf,
} from "./draft.js";
import { EntryList } from "./entry-list.js";
import { ItemView } from "./item-view.js";
import { KINDS, kindOf, pickerFor } from "./kinds.js";
import { offerLibrary } from "./library.js";
import { ENTRIES_MAX } from "./limits.js";
import { FIRST } from "./own-items.js";
import { keyOf } from "./previews.js";
import { rehearse } from "./rehearsal.js";
import { offerRuns } from "./run-dialog.js";
import { runPanel } from "./run-panel.js";
import { chosenRow, setChosenRow, storedDrafts } from "./stored.js";
import { writeTotals } from "./totals.js";

/** @import { Draft, Entry, Fields } from "./draft.js" */
/** @import { OpenDraft } from "./open-draft.js" */

/** The pause in typing after which the server is asked. */
const PAUSE_MS = 250;

const main = byId("main");

/** @type {OpenDraft} */
let opened;
/** @type {Draft} */
let draft;
/** @type {(keepsLast?: boolean) => void} */
let save;
/** The item whose slide and fields are shown. Only an empty draft has none. @type {Entry | undefined} */
let chosen;
/** The draft's items, and the chosen one, before each change that Undo can take back. @type {[Entry[], Entry | undefined][]} */
let earlier = [];
/** The server's descriptions, each after the one before. */
let describing = Promise.resolve();

/** @param {ParentNode} host @param {string} selector */
export const find = (host, selector) => /** @type {HTMLInputElement} */ (host.querySelector(selector));
const lecture = () => nameOf(draft);

/** @param {string} text */
export function say(text) {
  byId("notice").hidden = text === "";
  setText(byId("says"), text);
}

const list = new EntryList({ draft: () => draft, choose, move, remove, onPreview });
const view = new ItemView({ lecture });
const showSlide = (place = view.place) => void (chosen && view.show(chosen.fields, place));
const pdfs = new PdfEditing({
  entries: () => draft.entries,
  described,
  change: (entries, says) =>
    replace(entries, entries[draft.entries.findIndex((each) => each === chosen)], says),
  insert,
  showSlide,
  say,
  lecturesWith: (digest) =>
    [draft, ...storedDrafts().map((each) => each.draft)]
      .filter(({ entries }) => entries.some(({ fields }) => fields.digest === digest))
      .map(nameOf),
});

/** If an item has slides after all, its problem was a server that was busy or away. */
function onPreview() {
  if (chosen?.own.problem && list.lengthOf(chosen) !== null) describe(chosen);
  write();
}

/** Write everything that follows from the draft. The fields stay as they are. */
function write() {
  list.write();
  writeTotals(draft, chosen, (entry) => list.lengthOf(entry));
  if (!chosen) return;
  find(main, "[data-field=title]").placeholder = chosen.own.title;
  find(main, "[data-field=minutes]").placeholder = String(chosen.own.minutes);
  setText(byId("item-warnings"), chosen.own.warnings?.join("\n") ?? "");
}

/** Store the draft, and show what follows from it. @param {boolean} [keepsLast] */
function update(keepsLast) {
  save(keepsLast);
  write();
  pdfs.update();
}

/** Show another draft. @param {OpenDraft} next @param {typeof save} store called after every change */
export function showDraft(next, store) {
  [opened, draft, save, earlier] = [next, next.draft, store, []];
  for (const name of ["minutes", "about", "terms"]) bind(find(main, `[name=${name}]`), draft.head, name);
  bind(find(main, "[name=title]"), draft.head, "title", () => {
    update();
    list.refresh(); // The join slide has the title.
    if (chosen?.fields.show === "join") showSlide();
  });
  byId("add-offered").hidden = true;
  say("");
  show(draft.entries[chosenRow(opened.id) ?? 0] ?? draft.entries.at(-1));
  update();
}

/** Make an input edit one of the fields. @param {HTMLInputElement} input @param {Fields} fields @param {string} name */
function bind(input, fields, name, changed = () => update()) {
  input.value = fields[name] ?? "";
  input.oninput = () => {
    if (!input.validity.valid) return;
    if (input.value.trim() === "") delete fields[name];
    else fields[name] = input.type === "number" ? input.valueAsNumber : input.value;
    changed();
  };
  input.onchange = () => input.reportValidity();
}

/** Ask the server for an item's own title, minutes and problems. @param {Entry} entry */
function describe(entry) {
  const asked = keyOf(entry.fields);
  const isCurrent = () => asked === keyOf(entry.fields);
  describing = describing.then(async () => {
    const own = isCurrent() && (await described(entry.fields));
    if (own && isCurrent()) entry.own = own;
    update();
  });
}

/** Have the server read the whole draft, and return its file. Throws an error whose message is for the visitor. */
export async function describeAll() {
  const asked = draft.entries.map((entry) => ({ entry, key: keyOf(entry.fields) }));
  const found = await read(textOf(draft), BYTES_MAX).catch((problem) =>
    Promise.reject(new Error(reasonOf(problem))),
  );
  // Storing the same facts again would count as an edit.
  const facts = (/** @type {DescribedItem} */ own) =>
    [own.title, own.minutes, own.problem, own.warnings].join();
  asked.forEach(({ entry, key }, place) => {
    const { own } = found.draft.entries[place];
    if (key === keyOf(entry.fields) && facts(own) !== facts(entry.own)) entry.own = own;
  });
  update();
  return fittingFile(draft, found.file);
}

/** Return a function for each change of an item's fields. It stores them at once, and draws them after a pause. @param {Entry} entry */
function changesOf(entry) {
  let timer = 0;
  return (/** @type {string | undefined} */ step = undefined) => {
    update();
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      describe(entry);
      if (entry === chosen) showSlide(step);
      list.refresh(chosen);
    }, PAUSE_MS);
  };
}

/** Fill the form fields with an item's own. @param {Entry} entry */
function showFields(entry) {
  const [{ fields }, changed] = [entry, changesOf(entry)];
  bind(find(main, "[data-field=title]"), fields, "title", changed);
  for (const name of ["minutes", "notes"]) bind(find(main, `[data-field=${name}]`), fields, name);
  const listener = { willChange: () => keepForUndo(entry), changed, showSlide };
  const own = () => (isRun(fields) ? runPanel(fields, listener) : pickerFor(fields, changed));
  byId("item-fields").replaceChildren(fields.pdf ? pdfs.pickerFor(fields, changed) : own());
  byId("item").scrollTop = 0;
}

/** Show the rows, and an item's slide and fields. @param {Entry | undefined} entry */
function show(entry) {
  const isOther = entry !== chosen;
  chosen = entry;
  main.toggleAttribute("data-empty", !entry);
  list.arrange(entry);
  list.refresh(entry);
  byId("undo-edit").ariaDisabled = String(earlier.length === 0);
  if (isOther) pdfs.leave();
  if (isOther && entry) showFields(entry);
  showSlide(isOther ? 0 : view.place);
  write();
}

/** Show an item, and remember it as the place for a run from the playground. @param {Entry | undefined} entry */
export function choose(entry) {
  show(entry);
  if (entry) setChosenRow(opened.id, draft.entries.indexOf(entry));
}

/**
 * Replace the draft's items, keeping the old ones for Undo.
 * @param {Entry[]} entries @param {Entry | undefined} next the one to choose @param {string} says
 */
function replace(entries, next, says) {
  const isLoss = draft.entries.some((each) => !entries.includes(each));
  earlier.push([draft.entries, chosen]);
  draft.entries = entries;
  say(says);
  choose(next);
  update(isLoss);
}

/** Let Undo bring back an item as it is now. Earlier states get the same copy, or they'd redo the change. @param {Entry} entry */
function keepForUndo(entry) {
  const copy = structuredClone(entry);
  const frozen = (/** @type {Entry} */ each) => (each === entry ? copy : each);
  earlier.push([draft.entries, entry]);
  earlier = earlier.map(([entries, shown]) => [entries.map(frozen), shown && frozen(shown)]);
  byId("undo-edit").ariaDisabled = "false";
}

function undo() {
  const [entries, entry] = earlier.pop() ?? [];
  if (!entries) return;
  draft.entries = entries;
  say("Undone.");
  choose(entry);
  update(true);
}

/** Put items after the chosen row, or after its selected page. @param {Entry[]} added @param {string} says @param {number} [at] another index */
function insert(added, says, at) {
  const [first, ...rest] = chosen ? pdfs.partsOf(chosen) : [];
  const entries = draft.entries.flatMap((each) => (each === chosen ? [first, ...rest] : each));
  entries.splice(at ?? entries.indexOf(first) + 1, 0, ...added);
  if (entries.length > ENTRIES_MAX) return say(`A lecture can have at most ${ENTRIES_MAX} items.`);
  const fresh = entries.filter((each) => !draft.entries.includes(each));
  if (fresh.length > 0) replace(entries, added[0] ?? first, says);
  fresh.forEach(describe);
}

/** Add an item at once, so that typing needn't wait for the server. @param {Fields} fields @param {number} [at] */
function add(fields, at) {
  const entry = { fields, own: { title: KINDS[kindOf(fields)][0], minutes: 0, problem: null } };
  insert([entry], "", at);
  if (chosen !== entry) return;
  announce(`Added as item ${draft.entries.indexOf(entry) + 1}.`);
  const text = kindOf(fields) in FIRST ? find(byId("item-fields"), "textarea") : null;
  if (text) (text.focus(), text.select());
  else list.focus();
}

/** @param {number} from @param {number} to */
function move(from, to) {
  const entries = [...draft.entries];
  if (from === to || !entries[from] || !entries[to]) return;
  entries.splice(to, 0, ...entries.splice(from, 1));
  replace(entries, entries[to], "");
  announce(`${titleOf(entries[to])} is now item ${to + 1} of ${entries.length}.`);
}

function remove() {
  if (!chosen) return;
  const entries = draft.entries.filter((each) => each !== chosen);
  const next = entries[draft.entries.indexOf(chosen)] ?? entries.at(-1);
  replace(entries, next, `Removed “${titleOf(chosen)}”. Undo brings it back.`);
}

/** Add an item after the row that was chosen last, but before the closing slide. @param {Fields} fields */
export function addToLastPlace(fields) {
  const { entries } = draft;
  const last = entries.at(-1);
  const end = entries.length - (last && kindOf(last.fields) === "end" ? 1 : 0);
  add(fields, Math.min(end, (chosenRow(opened.id) ?? end) + 1));
}

/** Let the lecturer choose an item's place first, or leave it out. @param {Fields} fields @param {string} noun */
export function offer(fields, noun) {
  const button = Object.assign(byId("add-offered"), { hidden: false, textContent: `Add the ${noun} here` });
  button.onclick = () => ((button.hidden = true), add(fields));
  show(draft.entries.find((each) => each.fields.pdf && !chosen?.fields.pdf) ?? chosen);
  say(
    `Choose the ${chosen?.fields.pdf ? "page" : "row"} that it comes after, and press “${button.textContent}”.`,
  );
}

/** @param {number} by */
function moveChosen(by) {
  const at = draft.entries.findIndex((each) => each === chosen);
  move(at, at + by);
}

// A double click counts once. Its first half may also have moved one of these buttons under the pointer.
for (const [id, press] of Object.entries({
  "add-library": offerLibrary(lecture, add),
  "add-run": offerRuns(add),
  "add-slide": () => add(structuredClone(FIRST.slide)),
  "add-poll": () => add(structuredClone(FIRST.poll)),
  remove,
}))
  byId(id).onclick = ({ detail }) => detail < 2 && press();
byId("move-up").onclick = () => moveChosen(-1);
byId("move-down").onclick = () => moveChosen(1);
byId("rehearse").onclick = async () => {
  if (!chosen) return;
  const [entry, place] = await rehearse(draft, chosen, view.place);
  if (draft.entries.includes(entry)) (choose(entry), showSlide(place));
};
byId("slide").append(view.root);
byId("rehearse").after(view.pager);
byId("undo-edit").onclick = undo;
// A field has its own undo.
addEventListener("keydown", (event) => {
  const { ctrlKey, metaKey, target } = event;
  const isElsewhere = /** @type {Element} */ (target).closest("input:not([type=checkbox]), textarea, dialog");
  if (latinKey(event) === "z" && (ctrlKey || metaKey) && !isElsewhere) undo();
});
byId("dismiss").onclick = find(main, "[data-field=notes]").onfocus = () => say("");
