/** *Play this run in every mode*: a dialog whose rows arrive one by one. The visitor's own run waits behind it. */
import { makeCopyButton } from "../../core/clipboard.js";
import { address } from "../../core/connection.js";
import { make, makeButton, setText, showDialog } from "../../core/dom.js";
import { CostRows } from "../../diagram/charts/cost-rows.js";
import { saveRows } from "../sharing/rows-picture.js";

const TITLE = "Your run in every mode";
const KEY =
  "The same requests and faults. Each orange bar is a write, and × one without an OK. Blue ticks are stale reads.";

/** Open the dialog without its rows, and return its parts. @param {string} title @param {string} backLabel */
export function openRows(title, backLabel) {
  const [rows, says, note] = [new CostRows(), make("p.says", { role: "status" }), make("p")];
  const progress = make("progress", { "aria-label": "Modes played" });
  const back = makeButton(backLabel, () => dialog.close(), { className: "button primary" });
  const body = make(
    "div",
    make("header", make("h2", title), back),
    make("p", KEY),
    rows.root,
    progress,
    says,
    note,
  );
  const dialog = make("dialog.every-mode", { "aria-label": title }, body);
  showDialog(dialog);
  return { dialog, rows, progress, says, note, back };
}

/** @param {Pick<Page, "store" | "connection" | "report">} page @param {(frame: ModeFrame) => void} onOpened is told which row has become the run */
export async function showEveryMode(page, onOpened) {
  const { store, connection } = page;
  let resumes = store.isPlaying;
  const { dialog, rows, progress, says, note, back } = openRows(TITLE, "Back to my run");
  dialog.addEventListener("close", () => resumes && void connection.playback("play"));
  if (resumes) await connection.playback("pause");

  /** @param {ModeFrame} frame */
  async function open(frame) {
    resumes = false;
    dialog.close();
    if (page.report(await connection.open(frame.link))) onOpened(frame);
  }

  /** @type {ModeFrame[]} */
  const frames = [];
  while (dialog.open && !frames.at(-1)?.says) {
    setText(
      says,
      frames.length ? `Playing mode ${frames.length + 1} of ${progress.max}…` : "Playing the first mode…",
    );
    const frame = await connection.mode?.(frames.length);
    if (!frame || "error" in frame) {
      setText(says, frame?.error.says ?? "The server didn’t answer.");
      progress.hidden = true;
      await new Promise((resolve) => note.replaceChildren(makeButton("Try again", resolve)));
      back.focus();
      note.replaceChildren();
      // The run may have played on meanwhile, so the rows begin again.
      [progress.hidden, progress.value, frames.length] = [false, 0, 0];
      continue;
    }
    const { is_own, name, about } = frame.row;
    if (is_own && name !== "Your run") frame.row.about = about ? `your run: ${about}` : "your run";
    Object.assign(progress, { max: frame.count, value: frames.push(frame) });
    const runs = Array.from(
      { length: frame.count },
      (_, place) => frames[place]?.row ?? { name: "…", about: "" },
    );
    rows.draw(runs, frame.from_us, frame.until_us);
  }
  if (!dialog.open) return;
  const last = frames[frames.length - 1];
  progress.remove();
  setText(says, last.says);
  setText(note, last.note + (last.own_link ? "" : " This run has too many commands for a link."));
  frames.forEach((frame, place) => {
    const label = { "aria-label": `Open this run: ${frame.row.name}` };
    if (frame.link && !frame.row.is_own)
      rows.rows[place].about.after(makeButton("Open this run", () => open(frame), label));
  });
  if (last.own_link)
    back.before(makeCopyButton("Copy link", () => address(`play?${last.own_link}&picture=modes`)));
  const runs = frames.map(({ row }) => row);
  const save = () =>
    saveRows([runs, last.from_us, last.until_us], [last.says, `Follow the Leader. ${last.note}`]);
  back.before(makeButton("Save picture", save));
}
