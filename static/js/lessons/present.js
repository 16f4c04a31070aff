// @ts-check
/**
 * The projector view of a lesson: large type, no buttons to press, controlled with a clicker. A second
 * window shows the presenter's notes. Both watch the same room, so they are always in the same step.
 */
import { request } from "../core/connection.js";
import { byId, isShortcut, make, makeButton } from "../core/dom.js";
import { words } from "./marks.js";
import { inTongue } from "./questions.js";
import { Wall } from "./wall.js";

/** @typedef {import("./lesson.js").Panel} Panel */
/** @typedef {{ kind: string, say?: string, ask?: string, watch_for?: string, if_low?: string, if_high?: string, minutes?: number }} Note */

const CHANNEL = "presenting";
/** How long the hint about the keys stays. */
const SHOWN_MS = 6000;
const CAPTION_SIZES_EM = [1.25, 1.1, 0.95, 0.8];
const TITLE_SIZES_EM = [1.9, 1.7, 1.5, 1.3, 1.1];

/** @param {Panel} panel */
export function present(panel) {
  document.body.dataset.present = "yes";
  const head = make(
    "header",
    { className: "wall-head" },
    make("p", { className: "wall-crumb" }),
    make("p", { className: "wall-title" }),
  );
  document.querySelector(".stage")?.prepend(head);
  const blank = make("div", { className: "blank", hidden: true, role: "status" });
  const end = endSlide();
  document.body.append(end, blank);
  const leave = () => location.assign(location.pathname);
  const again = makeButton("Start over (R)", () => void panel.beginAgain(again));
  const way = make(
    "nav",
    { className: "wall-ways", "aria-label": "Projector view" },
    make("p", { className: "wall-how" }, "Next: PageDown or a clicker · Back: PageUp · Blank: B"),
    makeButton("Notes (N)", () => openNotes(panel)),
    again,
    makeButton("Leave (Esc)", leave),
  );
  document.body.append(way);
  const remind = reminder(way);
  document.addEventListener("pointermove", remind);
  const wall = new Wall(panel);
  const show = () => {
    // After a rehearsal, the lesson would open with its answers filled in.
    again.hidden = panel.isNew;
    end.hidden = !wall.isOver;
    drawHead(head, panel, wall);
  };
  document.addEventListener("wall:turned", show);
  document.addEventListener("lesson:changed", () => wall.change());
  document.addEventListener("lesson:replayed", () => wall.fit());
  // The room may still be in another lesson, or it may have entered this one before this module loaded.
  const isHere = () => panel.page.store.lesson?.id === panel.id;
  const refit = () => isHere() && wall.change();
  addEventListener("resize", refit);
  refit();
  const channel = new BroadcastChannel(CHANNEL);
  const turn = (/** @type {string} */ key) => {
    if (key === "blank") toggleBlank(blank);
    else if (key === "again") again.hidden ? remind() : (remind(), void panel.beginAgain(again));
    else if (!isHere()) remind();
    else if (key === "on") void (wall.isOver ? remind() : wall.next());
    else if (key === "back") void wall.back();
    else if (!wall.vote(Number(key))) remind();
  };
  channel.addEventListener("message", ({ data }) => turn(String(data)));
  listen(turn, { openNotes: () => openNotes(panel), leave, lost: remind });
  new MutationObserver(fitCaption).observe(byId("narration-text"), {
    childList: true,
    characterData: true,
    subtree: true,
  });
}

/** Write the question or the step's title, as large as fits. @param {HTMLElement} head @param {Panel} panel @param {Wall} wall */
function drawHead(head, panel, wall) {
  const { place, element } = panel.current;
  const lesson = byId("lesson-title");
  const isInterview = panel.root.dataset.kind === "interview";
  const title = wall.asked ?? (isInterview ? lesson : (element.querySelector("h2") ?? element));
  const [crumb, words] = /** @type {HTMLElement[]} */ ([...head.children]);
  crumb.textContent = `${isInterview ? "Interview question" : lesson.textContent} · ${place + 1} of ${panel.steps.length}`;
  words.replaceChildren(...[...title.childNodes].map((node) => node.cloneNode(true)));
  inTongue(words, title.lang);
  for (const size of TITLE_SIZES_EM) {
    words.style.fontSize = `${size}em`;
    if (head.scrollHeight <= head.clientHeight) return;
  }
}

/** Create the last slide: the lesson's main takeaway. */
function endSlide() {
  const kept = /** @type {HTMLElement | null} */ (
    document.querySelector("#finish [data-keep]") ?? document.querySelector("#finish [data-goal]")
  );
  const says = [...(kept?.cloneNode(true).childNodes ?? [])];
  const shown = inTongue(make("p", { className: "wall-end-words" }, ...says), kept?.lang ?? "");
  const title = make("p", { className: "wall-end-title" }, `${byId("lesson-title").textContent} · the end`);
  const name = "End of the lesson";
  return make("section", { className: "wall-end", hidden: true, "aria-label": name }, title, shown);
}

/** Set the caption as large as fits. */
function fitCaption() {
  const box = byId("narration");
  for (const size of CAPTION_SIZES_EM) {
    box.style.fontSize = `${size}em`;
    if (box.scrollHeight <= box.clientHeight) return;
  }
}

/** Show the hint about the keys for a while: at the start, and whenever the presenter seems to need it. @param {HTMLElement} way */
function reminder(way) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const remind = () => {
    clearTimeout(timer);
    way.dataset.shown = "yes";
    timer = setTimeout(() => delete way.dataset.shown, SHOWN_MS);
  };
  remind();
  return remind;
}

/** @param {HTMLElement} blank */
function toggleBlank(blank) {
  blank.hidden = !blank.hidden;
  blank.textContent = blank.hidden ? "" : "The screen is blank. Press B to bring it back.";
}

/** @param {Panel} panel */
function openNotes(panel) {
  window.open(`${location.pathname}?notes`, `notes-${panel.id}`, "width=900,height=760");
}

/** @type {Record<string, string>} */
const TURNS = {
  PageDown: "on",
  ArrowRight: "on",
  " ": "on",
  Enter: "on",
  PageUp: "back",
  ArrowLeft: "back",
  b: "blank",
  B: "blank",
  ".": "blank",
  r: "again",
  R: "again",
};

/** Handle the clicker's keys before the page does. @param {(turn: string) => void} turn @param {{ openNotes?: () => void, leave: () => void, lost?: () => void }} ways `lost` is called for keys that do nothing */
function listen(turn, { openNotes, leave, lost }) {
  document.addEventListener(
    "keydown",
    (event) => {
      if (isShortcut(event)) return;
      const target = event.target instanceof Element ? event.target : document.body;
      if (target.closest("dialog, input:not([type=radio], [type=checkbox]), select, textarea")) return;
      const isPress =
        (event.key === "Enter" || event.key === " ") &&
        target.closest("button, a, summary, input, [role=button]");
      const known = isPress
        ? undefined
        : (TURNS[event.key] ?? (/^[1-9]$/.test(event.key) ? event.key : undefined));
      const isNotes = event.key.toLowerCase() === "n";
      if (known === undefined && !isNotes && event.key !== "Escape") return lost?.();
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event.repeat) return;
      if (known !== undefined) turn(known);
      else if (isNotes) openNotes?.();
      else leave();
    },
    { capture: true },
  );
}

// --- notes ------------------------------------------------------------------------------------------

/** @param {Panel} panel */
export async function showNotes(panel) {
  document.body.dataset.notes = "yes";
  const channel = new BroadcastChannel(CHANNEL);
  // Listen before the notes load: a presenter who has just opened this window may already press a key.
  listen((turn) => channel.postMessage(turn), { leave: () => close() });
  const clock = make("p", { className: "notes-clock" });
  const host = make("section", { className: "notes", id: "notes", "aria-label": "Presenter’s notes" });
  byId("main").append(host);
  const startedMs = Date.now();
  const tell = () =>
    (clock.textContent = `${new Date().toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" })} · ${Math.floor((Date.now() - startedMs) / 60_000)} min`);
  setInterval(tell, 5000);
  tell();
  /** @type {{ steps: { id: string, title: string, blocks: Note[] }[], language: string | null, english: string[] }} */
  const { steps, language, english } = await (
    await request(
      `${location.pathname}.json?audience=presenter${panel.language ? `&language=${panel.language}` : ""}`,
    )
  ).json();
  const show = () => {
    const place = Math.max(0, panel.current.place);
    const notes = steps[place].blocks.filter(({ kind }) => kind === "note");
    const next = steps[place + 1];
    host.replaceChildren(
      clock,
      make("h2", {}, `${place + 1} of ${steps.length}: ${steps[place].title}`),
      ...notes.flatMap((note) => noteRows(note, { language: language ?? "", english })),
      ...(notes.length === 0 ? [make("p", { className: "hint" }, "No notes for this step.")] : []),
      make("p", { className: "notes-next" }, next ? `Then: ${next.title}` : "This is the last step."),
      buttons(channel),
    );
  };
  document.addEventListener("lesson:changed", show);
  show();
}

/** @param {BroadcastChannel} channel */
function buttons(channel) {
  const press = (/** @type {string} */ turn) => () => channel.postMessage(turn);
  return make(
    "div",
    { className: "row" },
    makeButton("← Back", press("back")),
    makeButton("Next →", press("on")),
    makeButton("Blank", press("blank")),
  );
}

/** @param {Note} note @param {{ language: string, english: string[] }} tongue */
function noteRows(note, tongue) {
  const rows = /** @type {[string, string | undefined][]} */ ([
    ["Say", note.say],
    ["Ask", note.ask],
    ["Watch for", note.watch_for],
    ["If few are right", note.if_low],
    ["If most are right", note.if_high],
  ]);
  const shown = rows.flatMap(([name, text]) =>
    text === undefined || text === null
      ? []
      : [
          make("dt", {}, name),
          inTongue(make("dd", {}, ...beats(text)), tongue.english.includes(text) ? "" : tongue.language),
        ],
  );
  return [
    make("dl", {}, ...shown),
    ...(note.minutes ? [make("p", { className: "hint" }, `${note.minutes} min`)] : []),
  ];
}

/** Return a note's text with one beat per line. @param {string} text */
function beats(text) {
  return text
    .split("[beat]")
    .map((part) => part.trim())
    .filter((part) => part !== "")
    .map((part) => make("p", {}, ...words(part)));
}
