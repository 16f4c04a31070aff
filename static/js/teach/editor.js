/** The page that puts a running order together. */
import "../header/header.js";
import { announce } from "../core/announcer.js";
import { makeCopyButton } from "../core/clipboard.js";
import { confirmed } from "../core/choice.js";
import { address } from "../core/connection.js";
import { byId, make, setText } from "../core/dom.js";
import { requestPersistence } from "../core/persistence.js";
import { counted, stopwatch } from "../core/phrases.js";
import { isOutsideLink } from "../links/outside-link.js";
import { PdfEditing } from "../pdf/editing.js";
import {
  BYTES_MAX,
  described,
  editorOf,
  emptyDraft,
  fittingFile,
  linkTo,
  linked,
  nameOf,
  read,
  reasonOf,
  saveAsFile,
  textOf,
} from "./draft.js";
import { offerSearch } from "./item-search.js";
import { KINDS, firstOf, kindOf, pickerFor, summaryOf } from "./kinds.js";
import { Lengths } from "./lengths.js";
import { ENTRIES_MAX, warningFor } from "./limits.js";
import { OpenDraft } from "./open-draft.js";
import { FIRST } from "./own-items.js";
import { SAVED_BYTES_MAX, draftIn } from "./saved-file.js";
import { offerSlides, startLecture } from "./start.js";
import { currentId, freshId, isEmpty, onDraftsChange, setCurrentId, storedDrafts } from "./stored.js";

/** @import { Draft, Entry, Fields } from "./draft.js" */

const main = byId("main");
const [form, adding, printed] = ["lecture", "add", "printed"].map(
  (id) => /** @type {HTMLFormElement} */ (byId(id)),
);
const list = byId("entries");

let opened = new OpenDraft(freshId());
let { draft } = opened;
/** The draft's items before each change that Undo can take back. @type {Entry[][]} */
let earlier = [];
/** The draft's text when it was last saved as a file. */
let downloaded = "";
/** The item that the form for adding describes. @type {Fields} */
let coming;

/** @param {ParentNode} host @param {string} selector */
const find = (host, selector) => /** @type {HTMLInputElement} */ (host.querySelector(selector));
/** @param {Entry} entry */
const titleOf = ({ fields, own }) => fields.title || own.title;
/** @param {number} minutes */
const clock = (minutes) => stopwatch(Math.round(60 * minutes));

/** @param {string} text @param {boolean} [canUndo] */
function say(text, canUndo = false) {
  byId("notice").hidden = false;
  byId("undo").hidden = !canUndo || earlier.length === 0;
  setText(byId("says"), text);
}

/** Return a handler that shows why it failed. @param {() => Promise<unknown>} work */
const saying = (work) => () => work().catch((/** @type {Error} */ problem) => say(problem.message));

const pdfs = new PdfEditing({
  entries: () => draft.entries,
  entriesMax: ENTRIES_MAX,
  described,
  change: (entries, says) => (say(says), replace(entries, says)),
  say,
  lecturesWith: (digest) =>
    [draft, ...storedDrafts().map((each) => each.draft)]
      .filter(({ entries }) => entries.some(({ fields }) => fields.digest === digest))
      .map(nameOf),
});

const lengths = new Lengths(drawLengths);

/** Say how long the items take, and warn if that's more than the lecture has. */
function drawLengths() {
  const all = lengths.of(draft.entries);
  draft.entries.forEach(({ fields }, place) => {
    const minutes = Math.round(all[place] ?? 0);
    const note = find(list.children[place], ".length");
    setText(note, minutes > 0 ? `Takes about ${counted(minutes, "minute")}.` : "");
    note.classList.toggle("problem", minutes > Math.ceil(fields.minutes ?? Infinity));
  });
  const minutes = Math.round(all.reduce((/** @type {number} */ sum, each) => sum + (each ?? 0), 0));
  const over = minutes - (draft.head.minutes ?? plannedMinutes());
  const amount = `${all.includes(null) ? "at least" : "about"} ${counted(minutes, "minute")}`;
  const advice = over > 0 ? `: ${+over.toFixed(1)} too many. Leave something out` : ", before any discussion";
  const isKnown = minutes > 0 && (over > 0 || !all.includes(null));
  setText(byId("length"), isKnown ? `Its runs, words and votes take ${amount}${advice}.` : "");
  byId("length").classList.toggle("problem", over > 0);
}

const plannedMinutes = () =>
  draft.entries.reduce((sum, { fields, own }) => sum + (fields.minutes ?? own.minutes), 0);

/** Store the draft, and update everything that follows from it. The form's fields stay as they are. */
function update() {
  let minutes = 0;
  draft.entries.forEach((entry, place) => {
    const row = list.children[place];
    setText(find(row, ".begins"), clock(minutes));
    setText(find(row, "h2"), titleOf(entry));
    setText(find(row, "summary"), summaryOf(entry.fields));
    setText(find(row, ".problem"), entry.own.problem ?? entry.own.warnings?.join("\n") ?? "");
    find(row, "[data-field=title]").placeholder = entry.own.title;
    find(row, "[data-field=minutes]").placeholder = String(entry.own.minutes);
    find(row, "[data-field=minutes]").ariaLabel = `Minutes: ${titleOf(entry)}`;
    for (const button of /** @type {NodeListOf<HTMLElement>} */ (row.querySelectorAll("[data-do]")))
      button.ariaLabel = `${button.dataset.do}: ${titleOf(entry)}`;
    minutes += entry.fields.minutes ?? entry.own.minutes;
  });
  const room = draft.head.minutes ?? minutes;
  const rest = minutes > room ? `: ${+(minutes - room).toFixed(1)} too many` : "";
  const total = `${+minutes.toFixed(1)} of ${+room.toFixed(1)} minutes planned${rest}.`;
  setText(
    byId("total"),
    draft.entries.length > 0 ? total : "Nothing here yet. Add a lesson, or open a file.",
  );
  byId("total").classList.toggle("problem", minutes > room);
  const warning = warningFor(draft);
  setText(byId("near-limit"), warning);
  byId("near-limit").hidden = warning === "";
  drawLengths();
  pdfs.update();
  save();
}

/** @param {boolean} [keepsLast] true if what's stored now becomes an earlier version */
function save(keepsLast) {
  const { id } = opened;
  opened.save(keepsLast);
  byId("unsaved").hidden = !opened.isUnsaved;
  if (opened.id !== id) {
    find(form, "[name=title]").value = nameOf(draft);
    say("Another tab has changed this lecture too, so yours is now a copy. Teach lists both.");
  }
  if (!opened.stored) return;
  setCurrentId(opened.id);
  if (location.href !== editorOf(opened.id)) history.replaceState(null, "", editorOf(opened.id));
  if (draft.entries.length > 0) requestPersistence();
}

/** Return whether leaving this draft would lose something. */
const isAtRisk = () => opened.isUnsaved && textOf(draft) !== downloaded;

/** Make an input edit one of the fields. @param {HTMLInputElement} input @param {Fields} fields @param {string} name */
function bind(input, fields, name) {
  input.value = fields[name] ?? "";
  input.oninput = () => {
    if (!input.validity.valid) return;
    if (input.value.trim() === "") delete fields[name];
    else fields[name] = input.type === "number" ? input.valueAsNumber : input.value;
    update();
  };
  input.onchange = () => input.reportValidity();
}

/** @param {Entry} entry */
function rowOf(entry) {
  const template = /** @type {HTMLTemplateElement} */ (byId("entry"));
  const row = find(/** @type {DocumentFragment} */ (template.content.cloneNode(true)), "li");
  for (const name of ["title", "minutes", "notes"])
    bind(find(row, `[data-field=${name}]`), entry.fields, name);
  const describe = async () => {
    const [asked, said] = [JSON.stringify(entry.fields), find(row, ".problem").textContent];
    update();
    const own = await described(entry.fields);
    if (asked === JSON.stringify(entry.fields) || entry.own.problem) entry.own = own;
    update();
    if (find(row, ".problem").textContent !== said) announce(find(row, ".problem").textContent ?? "");
  };
  find(row, "summary").after(pickerFor(entry.fields, describe));
  row.addEventListener("input", update); // A slide is stored with each key, but described only after a pause.
  if (entry.fields.pdf) pdfs.fill(row, entry, describe);
  for (const [words, by] of Object.entries({ "Move up": -1, "Move down": 1 })) {
    find(row, `[data-do="${words}"]`).onclick = () => move(entry, by);
  }
  find(row, "[data-do=Remove]").onclick = () => remove(entry);
  return row;
}

/** Show the whole draft. */
function show() {
  for (const name of ["title", "minutes", "about", "terms"])
    bind(find(form, `[name=${name}]`), draft.head, name);
  setText(byId("add-says"), "");
  list.replaceChildren(...draft.entries.map(rowOf));
  update();
}

/** @param {Entry[]} entries */
function setEntries(entries) {
  draft.entries = entries;
  save(true);
  show();
}

/** Replace the draft's items, keeping the old ones for Undo. @param {Entry[]} entries @param {string} says */
function replace(entries, says) {
  earlier.push([...draft.entries]);
  say(says, true);
  setEntries(entries);
}

/** @param {string} id @param {Draft} [content] that of a new draft */
function edit(id, content) {
  opened = new OpenDraft(id);
  [draft, earlier] = [Object.assign(opened.draft, content), []];
  byId("notice").hidden = true;
  show();
}

/** Resolve to whether another draft may take this one's place on the page. */
async function mayLeave() {
  const says = "This browser couldn’t store your last changes. To keep them, stay and save a file.";
  return !isAtRisk() || confirmed("Leave this lecture?", says, "Leave", "Stay");
}

/** Edit a lecture as a draft of its own. A second click on a link finds the first one's. @param {Draft} next */
async function editNew(next) {
  if (!(await mayLeave())) return;
  const others = storedDrafts();
  const same = others.find((each) => !isEmpty(next) && textOf(each.draft) === textOf(next));
  if (isEmpty(next)) history.replaceState(null, "", `${address("teach/new")}#new`);
  edit(same?.id ?? freshId(), next);
  if (!same && others.length > 0) say("This is a new lecture. Your others are on the Teach page.");
}

/** Follow what another tab has done to this draft. */
function followOtherTab() {
  if (opened.isUnsaved) return save(); // It may have made room.
  if (opened.isStale) {
    edit(opened.id);
    say("This lecture was changed in another tab. You now see those changes.");
  } else if (!opened.stored && !isEmpty(draft))
    say("This lecture was deleted in another tab. Change anything here to keep it after all.");
}

/** Move the neighbour's row, so that this one keeps the focus. @param {Entry} entry @param {number} by */
function move(entry, by) {
  const from = draft.entries.indexOf(entry);
  const [row, neighbour] = [list.children[from], list.children[from + by]];
  if (!neighbour) return;
  draft.entries.splice(from + by, 0, ...draft.entries.splice(from, 1));
  if (by < 0) row.after(neighbour);
  else row.before(neighbour);
  update();
  row.scrollIntoView({ block: "nearest" });
  announce(`${titleOf(entry)} is now item ${from + by + 1} of ${draft.entries.length}.`);
}

/** @param {Entry} entry */
function remove(entry) {
  const place = draft.entries.indexOf(entry);
  replace(
    draft.entries.filter((each) => each !== entry),
    `Removed “${titleOf(entry)}”.`,
  );
  const row = list.children[place] ?? list.lastElementChild;
  (row ? find(row, "[data-do=Remove]") : byId("undo")).focus();
}

/** Show the fields for the item that is about to be added. @param {Fields} [fields] */
function offerKind(fields = firstOf(find(adding, "[name=kind]").value)) {
  coming = fields;
  find(adding, "[name=kind]").value = kindOf(fields);
  byId("add-fields").replaceChildren(
    kindOf(coming) in FIRST
      ? make("p.hint", "You’ll write it in the list, with a preview.")
      : pickerFor(coming, () => setText(byId("add-says"), "")),
  );
  setText(byId("add-says"), "");
}

/** The latest item's way into the draft. On a site of plain files, it may be waiting for the engine. */
let added = Promise.resolve();

async function add() {
  const fields = structuredClone(coming);
  const own = await described(fields);
  const isFull = draft.entries.length >= ENTRIES_MAX;
  setText(
    byId("add-says"),
    isFull ? `A lecture can have at most ${ENTRIES_MAX} items.` : (own.problem ?? ""),
  );
  if (isFull || own.problem) return;
  const entry = { fields, own };
  if (!(await pdfs.insert(entry))) {
    earlier = []; // Undoing an older change would take this item away too.
    draft.entries.push(entry);
    list.append(rowOf(entry));
    update();
    say(`Added “${own.title}” as item ${draft.entries.length}.`);
  }
  const row = list.children[draft.entries.indexOf(entry)];
  if (kindOf(fields) in FIRST) {
    find(row, "details").toggleAttribute("open", true);
    find(row, "textarea").select();
    find(row, "textarea").focus();
  }
}

/** Return the draft's file. Throws if the draft isn't ready to be presented. */
async function readyFile() {
  await added;
  if (draft.entries.length === 0) throw new Error("Add something to the lecture first.");
  const found = await read(textOf(draft), BYTES_MAX).catch((problem) =>
    Promise.reject(new Error(reasonOf(problem))),
  );
  found.draft.entries.forEach(({ own }, place) => Object.assign(draft.entries[place] ?? {}, { own }));
  update();
  const place = draft.entries.findIndex(({ own }) => own.problem);
  if (place >= 0)
    throw new Error(`Fix or remove item ${place + 1} first. ${draft.entries[place].own.problem}`);
  return fittingFile(draft, found.file);
}

/** Add a figure to the current draft. Among a PDF's pages, the lecturer chooses its place first. @param {string} scenario */
async function addFigure(scenario) {
  edit(currentId());
  offerKind({ scenario });
  const hasPages = draft.entries.some(({ fields }) => fields.pdf);
  if (hasPages) say("Choose the page that the figure comes after, and press Add.");
  else if (isOutsideLink()) say("To put this figure into your lecture, press Add.");
  else await (added = add());
}

/** Open the draft or the running order that the address names. */
async function openAddress() {
  const [{ hash }, { first }] = [location, main.dataset];
  const [, id] = /^#draft=(\w+)$/.exec(hash) ?? [];
  delete main.dataset.first;
  if (id) {
    if (id === opened.id || !(await mayLeave())) return;
    edit(id);
    if (!opened.stored)
      say("This browser doesn’t have that lecture. To bring one here, use its file or Copy a link.");
    return;
  }
  if (hash.startsWith("#add=")) return addFigure(hash.slice("#add=".length));
  if (hash === "#new") return editNew(emptyDraft());
  const content = (await linked(hash, SAVED_BYTES_MAX)) ?? first;
  if (content !== undefined) await editNew(await draftIn(content));
  else if (opened.stored || opened.isUnsaved) save();
  else if (hash === "") edit(currentId());
}

for (const [kind, [name]] of Object.entries(KINDS))
  if (kind !== "pdf") find(adding, "[name=kind]").append(new Option(name, kind)); // A PDF has its own button.
find(adding, "[name=kind]").onchange = () => offerKind();
offerSearch((fields) => {
  offerKind(fields);
  find(adding, ":scope > button").focus();
});
form.onsubmit = () => false;
adding.onsubmit = () => ((added = saying(add)().then()), false);
byId("start").onclick = saying(async () => startLecture({ order: await readyFile() }));
byId("handout").onclick = saying(async () => {
  find(printed, "input").value = await readyFile();
  if (!globalThis.site) return printed.submit();
  // That page reads the stored draft.
  if (opened.isUnsaved || !opened.stored)
    throw new Error(
      "The handout needs this browser’s storage, which is full or turned off. Save a file, and open it in another browser.",
    );
  location.assign(printed.action);
});
byId("download").onclick = saying(async () => offerSlides(nameOf(draft), { order: await readyFile() }));
byId("save").onclick = saying(async () => {
  downloaded = textOf(draft);
  await saveAsFile(draft);
});
byId("save").before(makeCopyButton("Copy a link", () => linkTo(draft)));
byId("open").onchange = saying(async () => {
  const input = /** @type {HTMLInputElement} */ (byId("open"));
  const [file] = input.files ?? [];
  if (!file) return;
  await editNew(await draftIn(file).finally(() => (input.value = "")));
});
byId("new-draft").onclick = () => editNew(emptyDraft());
byId("undo").onclick = () => {
  setEntries(earlier.pop() ?? draft.entries);
  say("Undone.", true);
};
// The button is at the end of the page, far from a keyboard's focus. A field has its own undo.
addEventListener("keydown", ({ key, ctrlKey, metaKey, target }) => {
  const isInField = /** @type {Element} */ (target).matches("input, textarea");
  if (key === "z" && (ctrlKey || metaKey) && !isInField && byId("undo").checkVisibility())
    byId("undo").click();
});
byId("dismiss").onclick = () => (byId("notice").hidden = true);
addEventListener("hashchange", saying(openAddress));
addEventListener("beforeunload", (event) => isAtRisk() && event.preventDefault());
onDraftsChange(followOtherTab);
offerKind();
show();
await saying(openAddress)();
