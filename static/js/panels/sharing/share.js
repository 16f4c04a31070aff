/**
 * The share dialog: a link to the run, code to embed it, files to download, and a way to open a scenario
 * file.
 */
import { makeCopyButton } from "../../core/clipboard.js";
import { address, request } from "../../core/connection.js";
import { make, makeButton, saveFile, showDialog } from "../../core/dom.js";
import { number } from "../../core/phrases.js";
import { seconds } from "../../core/vocabulary.js";
import { pngBlob, svgText } from "./snapshot.js";

const FILE_BYTES_MAX = 200 * 1024;
/** How the server was started, for hints. */
const COMMAND = document.body.dataset.command || "follow-the-leader";
const ONLY_HERE =
  "This link only works on this computer. To let others open it, put the site’s folder on a web host and share it from there.";
const NO_ANSWER = "The server didn’t answer, so nothing was done.";

/** @type {{ name: string, label: string, about: string }[]} files for other programs, which the server writes */
const FILES = [
  {
    name: "scenario.yaml",
    label: "Scenario (YAML)",
    about: `the run as a script: open it here, or with ${COMMAND} run`,
  },
  { name: "trace.json", label: "Trace (JSON)", about: "every event and the outcome" },
  { name: "shiviz.log", label: "ShiViz log", about: "every event with its vector clock" },
  {
    name: "sequence.mmd",
    label: "Sequence diagram (Mermaid)",
    about: "operations, messages, crashes and elections",
  },
];

/** @param {Page} page @param {() => Promise<void>} animate saves the run as a GIF @param {Promise<string[][]>} lectures the id and name of each draft */
export function openShare(page, animate, lectures) {
  const dialog = make("dialog.share", { "aria-labelledby": "share-title" });
  const fault = make("p.fault", { hidden: true, role: "alert" });
  const tools = make(
    "details.tools",
    make("summary", "Files for other tools"),
    toolList(page, fault),
    openSection(page, dialog, fault),
  );
  dialog.append(
    make(
      "div.share-head",
      // The focus starts here: WebKit would draw a ring around a button, even after a click.
      make("h2", { id: "share-title", tabIndex: -1, autofocus: true }, "Share this run"),
      makeButton("Close", () => dialog.close()),
    ),
    make(
      "div.share-body",
      linkSection(page, tools),
      downloadSection(page, animate, fault, lectureRow(page, lectures)),
      tools,
      fault,
    ),
  );
  showDialog(dialog);
}

// --- the link ------------------------------------------------------------------------------------

/** Create the section with the link. It starts before the first fault or, if the past is shown, at that moment. @param {Page} page @param {HTMLDetailsElement} tools */
function linkSection(page, tools) {
  const { viewUs, nowUs } = page.store;
  const momentUs = viewUs ?? nowUs;
  const says = make("p.hint", "Creating the link…");
  const there = make("input", { type: "checkbox", checked: viewUs !== null });
  const choice = make(
    "label.moment",
    { hidden: true },
    there,
    make("span", `Show this moment, ${seconds(page.store.newest, momentUs)}`),
  );
  const row = copyRow("Link to this run");
  const frame = copyRow("HTML to embed this run");
  const large = make("input", { type: "checkbox" });
  const embed = make(
    "details",
    { hidden: true },
    make("summary", "Embed it in a web page"),
    frame.row,
    make("label.moment", large, make("span", "Large print, for a projector")),
  );
  const section = make(
    "section",
    make("h3", "Link"),
    ...localhostWarning(),
    row.row,
    choice,
    says,
    embed,
    ...lessonFrame(),
  );
  const ask = async () => {
    const isThere = there.checked;
    const answer = await page.connection.share(isThere ? momentUs : undefined);
    if (isThere !== there.checked) return;
    const link = answer.link?.concat(page.stage.look.isSpaceTime ? "&picture=space-time" : "");
    for (const part of [row.row, choice, embed]) part.hidden = !answer.ok || link === undefined;
    if (!answer.ok || link === undefined) {
      says.textContent = answer.error?.says ?? answer.says ?? NO_ANSWER;
      tools.open = true; // A run without a link can still be shared as a scenario file.
      return;
    }
    says.textContent = `${answer.says} ${isThere ? "It opens paused at that moment. Press Play to continue." : "It says what happens, and starts just before that."}`;
    row.field.value = address(`play?${link}`);
    const [query, width] = large.checked ? [`${link}&size=wall`, 1200] : [link, 760];
    frame.field.value = `<iframe src="${address("embed")}?${query.replaceAll("&", "&amp;")}" width="${width}" height="620" title="A replication cluster"></iframe>`;
  };
  for (const box of [there, large]) box.addEventListener("change", () => void ask());
  row.row.hidden = true;
  void ask();
  return section;
}

/** Warn that a link to localhost works only on this computer, and explain how to share it. */
function localhostWarning() {
  if (!/^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)) return [];
  if (globalThis.site) return [make("p.only-here", ONLY_HERE)];
  const start = make("code", `${COMMAND} serve --host 0.0.0.0`);
  const port = location.port === "" ? "" : `:${location.port}`;
  const example = make("code", `http://192.168.1.20${port}`);
  return [
    make(
      "p.only-here",
      "This link only works on this computer. To let others open it, start the server with ",
      start,
      ", then open this page at your computer’s network address, such as ",
      example,
      ", and share it from there.",
    ),
  ];
}

/** On a lesson's page, offer code that embeds the lesson from the current step. */
function lessonFrame() {
  const { lesson, language } = document.getElementById("lesson")?.dataset ?? {};
  if (lesson === undefined) return [];
  const step = new URLSearchParams(location.search).get("step");
  const title = (document.getElementById("lesson-title")?.textContent ?? "")
    .replaceAll("&", "&amp;")
    .replaceAll('"', "&quot;");
  const path = step ? `embed/${lesson}/${step}` : `embed/${lesson}`;
  const source = address(language ? `${path}?language=${language}` : path).replaceAll("&", "&amp;");
  const frame = `<iframe src="${source}" width="100%" height="760" title="${title}"></iframe>`;
  return [
    make(
      "details",
      make("summary", "Embed this lesson in a web page"),
      copyRow("HTML to embed this lesson", frame).row,
    ),
  ];
}

/** @param {string} name @param {string} text */
function copyRow(name, text = "") {
  const field = make("input", {
    type: "text",
    readOnly: true,
    value: text,
    spellcheck: false,
    "aria-label": name,
  });
  field.addEventListener("focus", () => field.select());
  const copy = makeCopyButton("Copy", () => field.value, { className: "button primary" });
  return { row: make("div.row", field, copy), field };
}

// --- files to take away --------------------------------------------------------------------------

/** @typedef {[label: string, about: string, save: () => Promise<void>]} Download */

/** Create *Add to a lecture*, with a choice of drafts if there are any. @param {Page} page @param {Promise<string[][]>} lectures */
function lectureRow(page, lectures) {
  const add = make("a.button", "Add to a lecture");
  const choice = make("select", { ariaLabel: "The lecture to add it to" });
  const row = make(
    "li",
    { hidden: true },
    add,
    make("span.hint", "as slides, with a vote that this run answers"),
  );
  void Promise.all([page.connection.share(), lectures]).then(([{ link }, drafts]) => {
    choice.append(...[...drafts, ["", "A new lecture"]].map(([id, name]) => new Option(name, id)));
    if (drafts.length > 0) row.lastChild?.replaceWith(choice);
    const point = () => {
      const draft = choice.value && `draft=${choice.value}&`;
      add.href = `${address("teach/new")}#${draft}add=${encodeURIComponent(link ?? "")}`;
    };
    choice.addEventListener("change", point);
    point();
    row.hidden = link === undefined;
  });
  return row;
}

/** @param {Page} page @param {() => Promise<void>} animate @param {HTMLElement} fault @param {HTMLElement} lecture */
function downloadSection(page, animate, fault, lecture) {
  const savePicture = async () => saveFile("diagram.png", await pngBlob(page));
  const list = downloadList("shown", fault, [
    ["Picture (PNG)", "the diagram as you see it, on white", savePicture],
    ["Animation (GIF)", "the run up to this moment, with its captions", animate],
    ["Replay (HTML)", "one file that plays it offline, and obeys a clicker", () => download("replay.html")],
  ]);
  list.prepend(lecture);
  return make("section", make("h3", "For your slides"), list);
}

/** @param {Page} page @param {HTMLElement} fault */
function toolList(page, fault) {
  const saveDrawing = async () =>
    saveFile("diagram.svg", new Blob([await svgText(page)], { type: "image/svg+xml" }));
  return downloadList("tool", fault, [
    ["Picture (SVG)", "the diagram, for a drawing program", saveDrawing],
    ...FILES.map(({ name, label, about }) => /** @type {Download} */ ([label, about, () => download(name)])),
  ]);
}

/** @param {string} id @param {HTMLElement} fault @param {Download[]} downloads */
function downloadList(id, fault, downloads) {
  const list = make("ul.downloads");
  for (const [label, about, save] of downloads) {
    const start = makeButton(label, () => {
      if (start.ariaDisabled === "true") return;
      fault.hidden = true;
      start.ariaDisabled = "true"; // A disabled button would lose the focus.
      void save()
        .catch((problem) => tell(fault, problem))
        .finally(() => (start.ariaDisabled = "false"));
    });
    const words = make("span.hint", { id: `about-${id}-${list.childElementCount}` }, about);
    start.setAttribute("aria-describedby", words.id);
    list.append(make("li", start, words));
  }
  return list;
}

/** @param {string} name @param {string} [page] whose room to export */
export async function download(name, page = document.body.dataset.page) {
  const response = await request(`export/${name}?page=${page}`).catch(() => null);
  if (response === null) throw new Error(NO_ANSWER);
  if (!response.ok) throw new Error(await refusal(response));
  saveFile(name, await response.blob());
}

// --- a file to come in ---------------------------------------------------------------------------

/** @param {Page} page @param {HTMLDialogElement} dialog @param {HTMLElement} fault */
function openSection(page, dialog, fault) {
  const input = make("input", { type: "file", accept: ".yaml,.yml,text/yaml,application/yaml" });
  const label = make("label.field", make("span", "Scenario file, up to 200 KiB"), input);
  input.addEventListener("change", () => {
    const file = input.files?.[0];
    if (file === undefined) return;
    fault.hidden = true;
    void bring(file)
      .then(
        () => {
          dialog.close();
          page.say(`${file.name} is playing.`, "good");
        },
        (problem) => tell(fault, problem),
      )
      .finally(() => (input.value = ""));
  });
  return make("section", make("h3", "Open"), label, make("p.hint", "This replaces the current run."));
}

/** @param {File} file */
async function bring(file) {
  if (file.size > FILE_BYTES_MAX)
    throw new Error(
      `${file.name} is ${number(Math.ceil(file.size / 1024))} KiB. A scenario file can be at most ${FILE_BYTES_MAX / 1024} KiB.`,
    );
  const response = await request(`scenario?page=${document.body.dataset.page}`, {
    method: "POST",
    body: file,
    headers: { "Content-Type": "application/yaml" },
  }).catch(() => null);
  if (response === null) throw new Error(NO_ANSWER);
  const answer = /** @type {Answer | null} */ (await response.json().catch(() => null));
  if (answer === null || !answer.ok) throw new Error(answer?.error?.says ?? NO_ANSWER);
}

// --- parts ---------------------------------------------------------------------------------------

/** Return the message of a refused request. @param {Response} response */
async function refusal(response) {
  const answer = /** @type {Answer | null} */ (await response.json().catch(() => null));
  return answer?.error?.says ?? `The server refused this (${response.status}).`;
}

/** @param {HTMLElement} fault @param {unknown} problem */
function tell(fault, problem) {
  fault.textContent = problem instanceof Error ? problem.message : String(problem);
  fault.hidden = false;
  fault.scrollIntoView({ block: "nearest" });
}
