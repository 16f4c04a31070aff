/** The page that puts a running order together: it opens and stores the draft, and starts, prints or saves it. */
import "../header/header.js";
import { makeCopyButton } from "../core/clipboard.js";
import { confirmed } from "../core/choice.js";
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import { requestPersistence } from "../core/persistence.js";
import { isOutsideLink } from "../links/outside-link.js";
import { editorOf, emptyDraft, linkTo, linked, nameOf, saveAsFile, textOf } from "./draft.js";
import { addToLastPlace, choose, describeAll, find, offer, say, showDraft } from "./editing.js";
import { practiceOf } from "./kinds.js";
import { OpenDraft } from "./open-draft.js";
import { runItem, runsSaved } from "./run-panel.js";
import { SAVED_BYTES_MAX, draftIn } from "./saved-file.js";
import { offerSlides, startLecture } from "./start.js";
import { currentId, freshId, isEmpty, onDraftsChange, setCurrentId, storedDrafts } from "./stored.js";

/** @import { Draft } from "./draft.js" */

const main = byId("main");
const printed = /** @type {HTMLFormElement} */ (byId("printed"));

let opened = new OpenDraft(freshId());
let { draft } = opened;
/** The draft's text when it was last saved as a file. */
let downloaded = "";
/** The opening of the page's address. On a site of plain files, it may be waiting for the engine. @type {Promise<unknown>} */
let opening = Promise.resolve();

/** Return a handler that shows why it failed. @param {() => Promise<unknown>} work */
const saying = (work) => () => work().catch((/** @type {Error} */ problem) => say(problem.message));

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

/** @param {string} id @param {Draft} [content] that of a new draft */
function edit(id, content) {
  opened = new OpenDraft(id);
  draft = Object.assign(opened.draft, content);
  showDraft(opened, save);
}

/** Open a stored draft. Its page may have been left before the server had read the last words typed. @param {string} id */
function editStored(id) {
  edit(id);
  if (draft.entries.length > 0) describeAll().catch(() => {});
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

/** Return the draft's file. Throws if the draft isn't ready to be presented. */
async function readyFile() {
  await opening;
  await runsSaved();
  if (draft.entries.length === 0) throw new Error("Add something to the lecture first.");
  const file = await describeAll();
  const place = draft.entries.findIndex(({ own }) => own.problem);
  if (place < 0) return file;
  choose(draft.entries[place]);
  throw new Error(`Fix or remove item ${place + 1} first. ${draft.entries[place].own.problem}`);
}

/** Open the draft or the running order that the address names, and add its figure or run. */
async function openAddress() {
  const [{ hash }, { first }] = [location, main.dataset];
  const asked = new URLSearchParams(hash.slice(1));
  const [id, added] = [/^\w+$/.exec(asked.get("draft") ?? "")?.[0], asked.get("add")];
  delete main.dataset.first;
  if (!id && added && /^[\w-]+$/.test(added)) {
    editStored(currentId());
    const asks = isOutsideLink() || draft.entries.some(({ fields }) => fields.pdf);
    return asks ? offer({ scenario: added }, "figure") : addToLastPlace({ scenario: added });
  }
  if (id || added) {
    if (id !== opened.id && !(await mayLeave())) return;
    if (id !== opened.id) editStored(id ?? freshId());
    history.replaceState(null, "", editorOf(opened.id)); // A reload mustn't add the run again.
    if (id && !opened.stored)
      say("This browser doesn’t have that lecture. To bring one here, use its file or Copy a link.");
    if (!added) return;
    const fields = await runItem(added);
    return isOutsideLink() && draft.entries.length > 0 ? offer(fields, "run") : addToLastPlace(fields);
  }
  if (hash === "#new") return editNew(emptyDraft());
  const content = (await linked(hash, SAVED_BYTES_MAX)) ?? first;
  if (content !== undefined) await editNew(await draftIn(content));
  else if (opened.stored || opened.isUnsaved) save();
  else if (hash === "") editStored(currentId());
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

byId("homework").onclick = setAsHomework;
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
addEventListener("hashchange", () => (opening = saying(openAddress)()));
addEventListener("beforeunload", (event) => isAtRisk() && event.preventDefault());
onDraftsChange(followOtherTab);
edit(opened.id);
opening = saying(openAddress)().then(() => delete main.dataset.opening);
