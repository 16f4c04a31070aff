/** The Teach page: the lecturer's own drafts, and the links that start a lecture. */
import "../header/header.js";
import { choose } from "../core/choice.js";
import { byId, isShortcut, make, makeButton, setText } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { counted } from "../core/phrases.js";
import { copyOf, editorOf, nameOf, reasonOf, saveAsFile, textOf } from "./draft.js";
import { startLecture } from "./start.js";
import { NO_ROOM, deleteDraft, freshId, onDraftsChange, storeDraft, storedDrafts } from "./stored.js";

/** @import { Version } from "./stored.js" */

/** @param {string} text */
function say(text) {
  setText(byId("drafts-say"), text);
  if (text) byId("drafts-say").scrollIntoView({ block: "nearest" });
}

/** Return a version's size and age. @param {Version} version */
function factsOf({ entries, editedAtMs }) {
  const minutes = entries.reduce((sum, { fields, own }) => sum + (fields.minutes ?? own.minutes), 0);
  const time =
    editedAtMs && new Date(editedAtMs).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
  return [counted(entries.length, "item"), `${+minutes.toFixed(1)} min`, time].filter(Boolean).join(" · ");
}

/** @param {Version} version */
function copy(version) {
  const [id, draft] = [freshId(), copyOf(version)];
  if (!storeDraft(id, draft)) return say(NO_ROOM);
  show();
  say(`Added “${nameOf(draft)}”.`);
  byId(`draft-${id}`).focus();
}

/** @param {string} id @param {Version} draft */
async function remove(id, draft) {
  const says = "This deletes it and its earlier versions from this browser, and can’t be undone.";
  if ((await choose(`Delete “${nameOf(draft)}”?`, says, ["Keep it", "Delete"])) !== "Delete") return;
  deleteDraft(id);
  show();
  const hasPdf = draft.entries.some(({ fields }) => fields.pdf);
  say(`Deleted “${nameOf(draft)}”.${hasPdf ? " Its PDFs stay until you remove them in the editor." : ""}`);
  byId("new-lecture").focus();
}

/** @param {Version} draft */
async function start(draft) {
  if (draft.entries.length === 0) return say("Add something to the lecture first.");
  say("Starting…");
  say(await startLecture({ order: textOf(draft) }).then(() => "", reasonOf));
}

/** @param {Version[]} earlier */
function historyOf(earlier) {
  const rows = earlier.map((each) =>
    make(
      "li",
      make("p", nameOf(each), " ", make("span.hint", factsOf(each))),
      makeButton("Restore as a copy", () => copy(each), {
        "aria-description": `${nameOf(each)}, ${factsOf(each)}`,
      }),
    ),
  );
  return make(
    "details",
    make("summary", counted(rows.length, "earlier version")),
    make("ol.materials", ...rows.reverse()),
  );
}

/** @param {ReturnType<typeof storedDrafts>[number]} stored */
function rowOf({ id, draft, earlier }) {
  const about = { "aria-describedby": `draft-${id}` };
  return make(
    "li.panel-box",
    make("h3", make("a", { id: `draft-${id}`, href: editorOf(id) }, nameOf(draft))),
    make("p.hint", factsOf(draft)),
    make(
      "p.ways",
      makeButton("Start", () => start(draft), { ...about, className: "button primary" }),
      make("a.button", { ...about, href: editorOf(id) }, "Edit"),
      makeButton("Copy", () => copy(draft), about),
      makeButton("Save a file", () => saveAsFile(draft), about),
      makeButton("Delete", () => remove(id, draft), about),
    ),
    earlier.length > 0 ? historyOf(earlier) : "",
  );
}

function show() {
  const drafts = storedDrafts();
  byId("drafts").replaceChildren(...drafts.map(rowOf));
  byId("own-lectures").hidden = byId("our-lectures").hidden = drafts.length === 0;
}

for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("a[data-starts]")))
  link.onclick = async (event) => {
    // A site would have to load its engine, only to hear that no lecture has begun.
    const isFirst = globalThis.site && !kept.names().some((name) => name.includes(" record v1/hall/"));
    if (isFirst || isShortcut(event) || event.shiftKey) return;
    event.preventDefault();
    if (link.ariaBusy) return;
    link.ariaBusy = "true";
    // If it can't start, its own page says why.
    await startLecture({ address: link.dataset.starts ?? "" }, link.href).catch(() =>
      location.assign(link.href),
    );
    link.ariaBusy = null;
  };
if (document.getElementById("drafts")) {
  show();
  onDraftsChange(show);
}
