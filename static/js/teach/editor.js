/** The page that puts a running order together. */
import "../header/header.js";
import { announce } from "../core/announcer.js";
import { makeCopyButton } from "../core/clipboard.js";
import { confirmed } from "../core/choice.js";
import { address } from "../core/connection.js";
import { byId, setText } from "../core/dom.js";
import { requestPersistence } from "../core/persistence.js";
import { isOutsideLink } from "../links/outside-link.js";
import { PdfEditing } from "../pdf/editing.js";
import {
  BYTES_MAX,
  described,
  editorOf,
  emptyDraft,
  fittingFile,
  isRun,
  linkTo,
  linked,
  nameOf,
  read,
  reasonOf,
  saveAsFile,
  textOf,
  titleOf,
} from "./draft.js";
import { EntryList } from "./entry-list.js";
import { ItemView } from "./item-view.js";
import { KINDS, kindOf, pickerFor, practiceOf } from "./kinds.js";
import { offerLibrary } from "./library.js";
import { ENTRIES_MAX } from "./limits.js";
import { OpenDraft } from "./open-draft.js";
import { FIRST } from "./own-items.js";
import { keyOf } from "./previews.js";
import { rehearse } from "./rehearsal.js";
import { offerRuns } from "./run-dialog.js";
import { runItem, runPanel } from "./run-panel.js";
import { SAVED_BYTES_MAX, draftIn } from "./saved-file.js";
import { offerSlides, startLecture } from "./start.js";
import {
  chosenRow,
  currentId,
  freshId,
  isEmpty,
  onDraftsChange,
  setChosenRow,
  setCurrentId,
  storedDrafts,
} from "./stored.js";
import { writeTotals } from "./totals.js";

/** @import { Draft, Entry, Fields } from "./draft.js" */

/** The pause in typing after which the server is asked. */
const PAUSE_MS = 250;

const main = byId("main");
const printed = /** @type {HTMLFormElement} */ (byId("printed"));

let opened = new OpenDraft(freshId());
let { draft } = opened;
/** The item whose slide and fields are shown. Only an empty draft has none. @type {Entry | undefined} */
let chosen;
/** The draft's items, and the chosen one, before each change that Undo can take back. @type {[Entry[], Entry | undefined][]} */
let earlier = [];
/** The draft's text when it was last saved as a file. */
let downloaded = "";
/** The server's descriptions, each after the one before. */
let describing = Promise.resolve();
/** The opening of the page's address. On a site of plain files, it may be waiting for the engine. @type {Promise<unknown>} */
let opening = Promise.resolve();

/** @param {ParentNode} host @param {string} selector */
const find = (host, selector) => /** @type {HTMLInputElement} */ (host.querySelector(selector));
const lecture = () => nameOf(draft);

/** @param {string} text */
function say(text) {
  byId("notice").hidden = text === "";
  setText(byId("says"), text);
}

/** Return a handler that shows why it failed. @param {() => Promise<unknown>} work */
const saying = (work) => () => work().catch((/** @type {Error} */ problem) => say(problem.message));

const list = new EntryList({ draft: () => draft, choose, move, remove, onPreview: write });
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

/** @param {boolean} [keepsLast] true if what's stored now becomes an earlier version */
function save(keepsLast) {
  const { id } = opened;
  opened.save(keepsLast);
  byId("unsaved").hidden = !opened.isUnsaved;
  byId("saved").hidden = opened.isUnsaved || !opened.stored;
  if (opened.id !== id) {
    find(main, "[name=title]").value = nameOf(draft);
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
async function describeAll() {
  const asked = draft.entries.map((entry) => ({ entry, key: keyOf(entry.fields) }));
  const found = await read(textOf(draft), BYTES_MAX).catch((problem) =>
    Promise.reject(new Error(reasonOf(problem))),
  );
  asked.forEach(
    ({ entry, key }, place) => key === keyOf(entry.fields) && (entry.own = found.draft.entries[place].own),
  );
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
  const own = () => (isRun(fields) ? runPanel(fields, { changed, showSlide }) : pickerFor(fields, changed));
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
  byId("undo").ariaDisabled = String(earlier.length === 0);
  if (isOther) pdfs.leave();
  if (isOther && entry) showFields(entry);
  showSlide(isOther ? 0 : view.place);
  write();
}

/** Show an item, and remember it as the place for a run from the playground. @param {Entry | undefined} entry */
function choose(entry) {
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

/** @param {string} id @param {Draft} [content] that of a new draft */
function edit(id, content) {
  opened = new OpenDraft(id);
  [draft, earlier] = [Object.assign(opened.draft, content), []];
  for (const name of ["title", "minutes", "about", "terms"])
    bind(find(main, `[name=${name}]`), draft.head, name);
  byId("add-offered").hidden = true;
  say("");
  show(draft.entries[chosenRow(id) ?? 0] ?? draft.entries.at(-1));
  update();
  // The page may have been left before the last words that were typed had been described.
  if (!content && chosen) describeAll().catch(() => {});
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
    /** @type {HTMLDialogElement | null} */ (document.querySelector("dialog.rehearsal"))?.close();
    edit(opened.id);
    say("This lecture was changed in another tab. You now see those changes.");
  } else if (!opened.stored && !isEmpty(draft))
    say("This lecture was deleted in another tab. Change anything here to keep it after all.");
}

/** Return the draft's file. Throws if the draft isn't ready to be presented. */
async function readyFile() {
  await opening;
  if (draft.entries.length === 0) throw new Error("Add something to the lecture first.");
  const file = await describeAll();
  const place = draft.entries.findIndex(({ own }) => own.problem);
  if (place < 0) return file;
  choose(draft.entries[place]);
  throw new Error(`Fix or remove item ${place + 1} first. ${draft.entries[place].own.problem}`);
}

/** Add an item after the row that was chosen last, but before the closing slide. @param {Fields} fields */
function addFromAddress(fields) {
  const { entries } = draft;
  const last = entries.at(-1);
  const end = entries.length - (last && kindOf(last.fields) === "end" ? 1 : 0);
  add(fields, Math.min(end, (chosenRow(opened.id) ?? end) + 1));
}

/** Let the lecturer choose an item's place first, or leave it out. @param {Fields} fields @param {string} noun */
function offer(fields, noun) {
  const button = Object.assign(byId("add-offered"), { hidden: false, textContent: `Add the ${noun} here` });
  button.onclick = () => ((button.hidden = true), add(fields));
  show(draft.entries.find((each) => each.fields.pdf && !chosen?.fields.pdf) ?? chosen);
  say(
    `Choose the ${chosen?.fields.pdf ? "page" : "row"} that it comes after, and press “${button.textContent}”.`,
  );
}

/** Open the draft or the running order that the address names, and add its figure or run. */
async function openAddress() {
  const [{ hash }, { first }] = [location, main.dataset];
  const asked = new URLSearchParams(hash.slice(1));
  const [id, added] = [/^\w+$/.exec(asked.get("draft") ?? "")?.[0], asked.get("add")];
  delete main.dataset.first;
  if (!id && added && /^[\w-]+$/.test(added)) {
    edit(currentId());
    const asks = isOutsideLink() || draft.entries.some(({ fields }) => fields.pdf);
    return asks ? offer({ scenario: added }, "figure") : addFromAddress({ scenario: added });
  }
  if (id || added) {
    if (id !== opened.id && !(await mayLeave())) return;
    if (id !== opened.id) edit(id ?? freshId());
    history.replaceState(null, "", editorOf(opened.id)); // A reload mustn't add the run again.
    if (id && !opened.stored)
      say("This browser doesn’t have that lecture. To bring one here, use its file or Copy a link.");
    if (!added) return;
    const fields = await runItem(added);
    return isOutsideLink() && chosen ? offer(fields, "run") : addFromAddress(fields);
  }
  if (hash === "#new") return editNew(emptyDraft());
  const content = (await linked(hash, SAVED_BYTES_MAX)) ?? first;
  if (content !== undefined) await editNew(await draftIn(content));
  else if (opened.stored || opened.isUnsaved) save();
  else if (hash === "") edit(currentId());
}

/** Open the form that sets homework, with the lessons and questions that this lecture shows. */
function setAsHomework() {
  const items = draft.entries.map(
    ({ fields }) => practiceOf(fields) ?? { name: fields.lesson ?? fields.question, numbers: "" },
  );
  const lessons = [...new Set(items.flatMap(({ name }) => name ?? []))].join();
  const numbers = items.find((each) => each.numbers)?.numbers ?? "";
  const query = new URLSearchParams({ lessons, numbers, title: draft.head.title ?? "" });
  location.assign(`${address("teach/homework")}#${query}`);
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
byId("play").onclick = async () => {
  if (!chosen) return;
  const [entry, place] = await rehearse(draft, chosen, view.place);
  if (draft.entries.includes(entry)) (choose(entry), showSlide(place));
};
byId("slide").append(view.root);
byId("play").after(view.pager);
byId("homework").onclick = setAsHomework;
find(main, "[name=title]").onblur = () => show(chosen); // The join slide has the title.
byId("start").onclick = saying(async () =>
  startLecture({ order: await readyFile() }, undefined, false, opened.id),
);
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
  byId("file-menu").hidePopover();
  await editNew(await draftIn(file).finally(() => (input.value = "")));
});
byId("new-draft").onclick = () => (byId("file-menu").hidePopover(), editNew(emptyDraft()));
byId("undo").onclick = undo;
// A field has its own undo.
addEventListener("keydown", ({ key, ctrlKey, metaKey, target }) => {
  const isElsewhere = /** @type {Element} */ (target).closest("input:not([type=checkbox]), textarea, dialog");
  if (key === "z" && (ctrlKey || metaKey) && !isElsewhere) undo();
});
byId("dismiss").onclick = () => say("");
addEventListener("hashchange", () => (opening = saying(openAddress)()));
addEventListener("beforeunload", (event) => isAtRisk() && event.preventDefault());
onDraftsChange(followOtherTab);
edit(opened.id);
opening = saying(openAddress)();
