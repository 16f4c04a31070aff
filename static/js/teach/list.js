/** The Teach page: the lecturer's own drafts, and the links that start a lecture. */
import "../header/header.js";
import { choose, confirmed } from "../core/choice.js";
import { makeCopyButton } from "../core/clipboard.js";
import { address } from "../core/connection.js";
import { byId, isShortcut, make, makeButton, setText } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { counted } from "../core/phrases.js";
import "../learner/mirror-switch.js";
import { copyOf, described, editorOf, minutesOf, nameOf, reasonOf, saveAsFile, textOf } from "./draft.js";
import { drawThumbnails, pictureOf } from "./gallery.js";
import { offerSlides, startLecture } from "./start.js";
import { NO_ROOM, deleteDraft, freshId, onDraftsChange, storeDraft, storedDrafts } from "./stored.js";

/** @import { Version } from "./stored.js" */

/** @param {string} text */
function say(text) {
  setText(byId("drafts-say"), text);
  if (text) byId("drafts-say").scrollIntoView({ block: "nearest" });
}

/** Return a version's size and age. @param {Version} version */
function factsOf({ entries, editedAtMs }) {
  const minutes = entries.reduce((sum, entry) => sum + minutesOf(entry), 0);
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
  const says = "This deletes the draft and its earlier versions for good.";
  if (!(await confirmed(`Delete “${nameOf(draft)}”?`, says, "Delete", "Keep it"))) return;
  deleteDraft(id);
  show();
  const hasPdf = draft.entries.some(({ fields }) => fields.pdf);
  say(`Deleted “${nameOf(draft)}”.${hasPdf ? " Its PDFs stay until you remove them in the editor." : ""}`);
  byId("new-lecture").focus();
}

/** @param {string} id @param {Version} draft */
async function start(id, draft) {
  if (draft.entries.length === 0) return say("Add something to the lecture first.");
  say("Starting…");
  say(await startLecture({ order: textOf(draft) }, undefined, false, id).then(() => "", reasonOf));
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
      makeButton("Start", () => start(id, draft), { ...about, className: "button primary" }),
      make("a.button", { ...about, href: editorOf(id) }, "Edit"),
      makeButton("Download", () => offerSlides(nameOf(draft), { order: textOf(draft) }), about),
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
  byId("own-lectures").hidden = drafts.length === 0;
}

/** Make a new lecture of a PDF's pages, and open it in the editor. */
async function openPdf() {
  const { checkPdf, chooseFile, sentenceOf } = await import("../pdf/reader.js");
  const file = await chooseFile();
  say(`Opening ${file.name}…`);
  try {
    const { about, content } = await checkPdf(file);
    await (await import("../pdf/stored.js")).storePdf(about, content);
    const [id, fields] = [freshId(), { pdf: about.name, digest: about.digest, pages: `1-${about.pages}` }];
    const head = { title: about.name.replace(/\.pdf$/i, ""), minutes: 50 };
    if (!storeDraft(id, { head, entries: [{ fields, own: await described(fields) }] })) return say(NO_ROOM);
    say("");
    location.assign(editorOf(id));
  } catch (problem) {
    say(sentenceOf(problem));
  }
}

/** @param {Element} card */
function offerFigure(card) {
  const title = card.querySelector("h3")?.textContent ?? "";
  card
    .querySelector("[data-do=download]")
    ?.addEventListener("click", () =>
      offerSlides(title, { address: `play?scenario=${card.id}` }, () => pictureOf(card)),
    );
  card.querySelector("[data-do=embed]")?.addEventListener("click", () => {
    const fields = [
      ["Step by step, with its question", `embed/${card.id}?vote`],
      ["Only its run, with a Play button", card.getAttribute("data-embed") ?? ""],
    ].flatMap(([kind, path]) => {
      if (path === "") return [];
      const code = `<iframe src="${address(path).replaceAll("&", "&amp;")}" width="1200" height="675" title="${title.replaceAll('"', "&quot;")}"></iframe>`;
      return [
        make("h3", kind),
        make(
          "p.ways",
          make("code.frame-code", code),
          makeCopyButton("Copy", () => code),
        ),
      ];
    });
    void choose(`Embed “${title}”`, "Paste the HTML into a web page or web slides.", ["Close"], ...fields);
  });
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
    await startLecture({ address: link.dataset.starts ?? "" }, link.href, "anew" in link.dataset).catch(() =>
      location.assign(link.href),
    );
    link.ariaBusy = null;
  };
for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-downloads]"))) {
  const { title = "", downloads = "" } = button.dataset;
  button.onclick = () => offerSlides(title, { address: downloads });
}
if (document.getElementById("drafts")) {
  show();
  onDraftsChange(show);
  byId("open-pdf").onclick = openPdf;
  const cards = [...byId("figures").children];
  cards.forEach(offerFigure);
  drawThumbnails(cards);
}
