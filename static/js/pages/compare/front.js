/**
 * The front of Compare: the table of modes. It plays recordings that all visitors share, so it needs no room.
 * Its address names the system and the rows that have been played, the present one last.
 */
import { makeCopyButton } from "../../core/clipboard.js";
import { address, request } from "../../core/connection.js";
import { byId, isShortcut, setText } from "../../core/dom.js";
import { ModeTable } from "../../diagram/charts/mode-table.js";
import { Painter } from "../../diagram/painter.js";
import { stillness } from "../../diagram/stage.js";
import "../../header/header.js";
import { openRows } from "../../panels/pictures/every-mode.js";
import { saveTable } from "../../panels/sharing/rows-picture.js";
import { convert, STEP_MS_MAX } from "../../systems/film.js";
import { lanesOf } from "../../wall/pictures/recordings.js";

/** Stands for the ending among the played rows. */
const ADVICE = "advice";
const NO_ANSWER = "Couldn’t load the clusters: the server isn’t responding.";

const choice = /** @type {HTMLSelectElement} */ (byId("table-system"));
const query = new URLSearchParams(location.search);
const painter = new Painter(paint);
/** @type {{ page: TablePage, view: ModeTable } | null} */
let loaded = null;
let played = [...new Set(query.get("played")?.split(","))];
/** The present row's recording, and how far it has played. */
let film = {
  lanesAt: /** @type {ReturnType<typeof lanesOf>} */ (() => ({})),
  beats: /** @type {SlideBeat[]} */ ([]),
  positionMs: 0,
  paintedAtMs: 0,
};
let isPlaying = false;

/** Return what the server has for an address, or else a sentence. @template {string} P @param {P} path */
async function download(path) {
  try {
    return await (await request(path)).json();
  } catch {
    return { ok: /** @type {const} */ (false), error: { says: NO_ANSWER } };
  }
}

/** Show the chosen system's table, with the same rows filled in. @param {boolean} plays true to play the present row again */
async function load(plays) {
  const system = choice.value;
  const page = await download(/** @type {const} */ (`compare/tables/${system}.json`));
  if (system !== choice.value) return;
  loaded?.view.close();
  byId("main").ariaBusy = null;
  if ("error" in page) {
    [loaded, isPlaying] = [null, false];
    byId("table").replaceChildren();
    return tell(page.error.says, "Try again");
  }
  loaded = { page, view: new ModeTable(page.table, { redraw: () => painter.request(), choose: play }) };
  byId("table").replaceChildren(loaded.view.root);
  setText(byId("scale"), page.scale);
  setText(byId("traffic"), choice.selectedIndex === 0 ? "See it under traffic" : "Textbook under traffic");
  played = played.filter((id) => id === ADVICE || Object.hasOwn(page.rows, id));
  show(plays);
  loaded.view.layOut(); // The sentences come first, because the clusters get the height that they leave.
}

/** Play a row from healthy clusters, or show the ending. @param {string} id */
function play(id) {
  played = [...played.filter((each) => each !== id && each !== ADVICE), id];
  show(true);
}

/** Return the row that the clusters show. @param {TablePage} page */
const presentRow = ({ rows }) => Object.keys(rows).find((id) => id === played.at(-1));
/** @param {TablePage} page */
const nextRow = ({ rows }) => Object.keys(rows).find((id) => !played.includes(id));

/** Show the newest of the played rows, from its start or at rest. @param {boolean} plays */
function show(plays) {
  if (loaded === null) return;
  const { page } = loaded;
  const row = presentRow(page);
  const { recording } = page.rows[row ?? Object.keys(page.rows)[0]];
  isPlaying = plays && row !== undefined && !stillness.matches;
  const positionMs = isPlaying || row === undefined ? 0 : Infinity;
  film = { lanesAt: lanesOf(recording), beats: recording.beats, positionMs, paintedAtMs: performance.now() };
  const fields = `table=${choice.value}`;
  history.replaceState(null, "", `?${fields}${played.length > 0 ? `&played=${played.join()}` : ""}`);
  byId("present").setAttribute("href", `?present&${fields}`);
  byId("break").setAttribute("href", address(`compare/own?${fields}`));
  tellStep(page);
  painter.request();
}

/** @param {TablePage} page */
function tellStep(page) {
  const [row, next] = [presentRow(page), nextRow(page)];
  let onward = next ? page.rows[next].press : page.advice;
  // The first row's label would ask for a write that another row has just made.
  if (row && next === page.table.rows[0].id) onward = `What if ${page.table.rows[0].title.toLowerCase()}?`;
  if (row && isPlaying) tell(page.rows[row].ask, "Skip to the result");
  else if (row) tell(page.rows[row].says, onward);
  else if (played.at(-1) === ADVICE) tell(page.ending, null);
  else tell(page.opening, onward);
}

/** @param {string} says @param {string | null} label the main button's, or null at the end */
function tell(says, label) {
  const [next, traffic] = [byId("next"), byId("traffic")];
  const hadFocus = byId("main").querySelector(".presses:focus-within") !== null;
  setText(byId("says"), says);
  setText(next, label ?? "");
  next.hidden = label === null;
  traffic.hidden = byId("break").hidden = label !== null;
  if (hadFocus) (label === null ? traffic : next).focus();
}

/** Return the table as far as it has been played. @param {TablePage} page @returns {TableState} */
function filled(page) {
  const rows = page.table.rows.map((row) => (played.includes(row.id) ? row : { ...row, cells: [] }));
  return { ...page.table, rows, row: presentRow(page) ?? null, shows_advice: played.at(-1) === ADVICE };
}

/** @param {number} atMs */
function paint(atMs) {
  if (loaded === null) return;
  if (isPlaying) film.positionMs += Math.min(STEP_MS_MAX, Math.max(0, atMs - film.paintedAtMs));
  film.paintedAtMs = atMs;
  if (isPlaying && film.positionMs >= film.beats[film.beats.length - 1].position_ms) {
    isPlaying = false;
    tellStep(loaded.page);
  }
  drawOn(loaded.view, filled(loaded.page));
  if (isPlaying) painter.request();
}

/** @param {ModeTable} view @param {TableState} table */
function drawOn(view, table) {
  const timeUs = Math.round(convert(film.beats, film.positionMs, "position_ms", "at_us"));
  // Without a row, the clusters stand just before the first one's write.
  view.draw(table, film.lanesAt(table.row ? timeUs : timeUs - 1), timeUs, isPlaying);
}

function forward() {
  if (loaded === null) void load(false);
  else if (isPlaying) show(false);
  else if (played.at(-1) !== ADVICE) play(nextRow(loaded.page) ?? ADVICE);
}

function back() {
  played.pop();
  show(false);
}

async function showTraffic() {
  const isTextbook = choice.selectedIndex === 0;
  const title = isTextbook ? "What each mode costs" : `The textbook, not ${choice.selectedOptions[0].text}`;
  const { rows, progress, says, note } = openRows(title, "Back to the table");
  setText(says, "Playing every mode…");
  const page = await download("compare/traffic.json");
  progress.remove();
  if ("error" in page) return setText(says, page.error.says);
  rows.draw(page.rows, page.from_us, page.until_us);
  setText(says, page.says);
  setText(
    note,
    `Links are quicker here than in the playground${isTextbook ? " or the table" : ""}. C is slow, then C is dead, and then the leader dies. ${page.note}`,
  );
}

function save() {
  if (loaded === null) return;
  show(false);
  const table = filled(loaded.page);
  const origin = `Follow the Leader · ${choice.selectedOptions[0].text} · ${loaded.page.scale}`;
  void saveTable(table, (view) => drawOn(view, table), [byId("says").textContent ?? "", origin]);
}

/** A clicker sends these. @type {Record<string, () => void>} */
const KEYS = { ArrowRight: forward, PageDown: forward, ArrowLeft: back, PageUp: back };
document.addEventListener("keydown", (event) => {
  // The menu of systems keeps the focus after a choice, and a clicker mustn't change it.
  const owners = `input, dialog, [popover]${event.key.startsWith("Page") ? "" : ", select"}`;
  const isTaken = event.target instanceof Element && event.target.closest(owners);
  if (isTaken || isShortcut(event) || !Object.hasOwn(KEYS, event.key)) return;
  event.preventDefault();
  KEYS[event.key]();
});
const PRESSES = { next: forward, traffic: showTraffic, "save-table": save, "print-table": () => print() };
for (const [id, press] of Object.entries(PRESSES)) byId(id).addEventListener("click", press);
byId("table-share").prepend(makeCopyButton("Copy link", () => location.href));
// Paper is laid out without another frame.
matchMedia("print").addEventListener("change", () => {
  loaded?.view.layOut();
  paint(performance.now());
});
choice.addEventListener("change", () => load(true));
choice.value = query.get("table") ?? "";
if (choice.selectedIndex < 0) choice.selectedIndex = 0;
void load(false);
