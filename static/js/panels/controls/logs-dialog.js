/** The dialog in which a person types an exercise's logs. */
import { request } from "../../core/connection.js";
import { make, makeButton, setText, showDialog } from "../../core/dom.js";
import { kept } from "../../core/kept.js";
import { LogsTable } from "./logs-table.js";
import { startFromLogs } from "./restart.js";

const DRAFT = "given-logs";
/** More than the server reads, so that it can name its limit. */
const SENT_CHARACTERS_MAX = 8_100;
const TYPING_PAUSE_MS = 400;
const EXAMPLE = "S1: 1 1 2\nS2: 1 1\nS3: 1 1 1 1";
export const NO_ANSWER = "The server didn’t answer. Try again in a moment.";
/** @type {LogsPreview} */
const NOTHING_READ = { lines: [], asks_order: false, read: null, says: "", is_impossible: false };

/**
 * The last text and choices, with the server's reading of them if they started a run.
 * @typedef {{ logs: string, terms: string, choices: Record<string, string>, read?: TypedLogs }} Draft
 */

/** @returns {Draft} */
export function draft() {
  const empty = { logs: "", terms: "", choices: {} };
  try {
    return { ...empty, ...JSON.parse(kept.get(DRAFT) ?? "{}") };
  } catch {
    return empty;
  }
}

/** Return the text to edit: what was typed last, unless that's done with and this run has other logs. @param {ClusterState | null} state @returns {Draft} */
function textFor(state) {
  const typed = draft();
  if (!state?.given) return typed;
  const [logs, terms] = [String(state.settings.logs), String(state.settings.terms)];
  if (typed.read ? typed.read.logs === logs && typed.read.terms === terms : typed.logs) return typed;
  const rows = logs.split("/").map((log, place) => `${"ABCDEFGHI"[place]}: ${log.replaceAll(",", " ")}`);
  return { logs: rows.join("\n"), terms: terms === "highest" ? "" : terms.replaceAll(",", " "), choices: {} };
}

/** Ask the server how it reads a draft. @param {Draft} typed @returns {Promise<LogsPreview>} */
export async function preview({ logs, terms, choices }) {
  const texts = [logs, terms].map((text) => text.slice(0, SENT_CHARACTERS_MAX));
  const body = JSON.stringify([...texts, choices]);
  try {
    const answer = await (await request("logs/read.json", { method: "POST", body })).json();
    if ("lines" in answer) return answer;
    return { ...NOTHING_READ, says: "error" in answer ? answer.error.says : NO_ANSWER };
  } catch {
    return { ...NOTHING_READ, says: NO_ANSWER };
  }
}

/** @param {Page} page @param {string} [why] a sentence, if the person asked for something else */
export function editLogs(page, why = "") {
  const state = page.store.newest;
  const text = textFor(state);
  let { choices } = text;
  const plain = { spellcheck: false, autocapitalize: "off", autocomplete: "off" };
  const logs = make("textarea", {
    id: "typed-logs",
    rows: 9,
    wrap: "off",
    placeholder: EXAMPLE,
    autofocus: true,
    "aria-describedby": "typed-hint",
    ...plain,
  });
  const terms = make("input", { id: "typed-terms", type: "text", placeholder: "S1: 3, S2: 4", ...plain });
  [logs.value, terms.value] = [text.logs, text.terms];
  const table = new LogsTable((key, value) => (choices[key] = value));
  const says = make("p", { hidden: true });
  const system = state?.settings.elections ? state.run.system : "textbook";
  const typed = () => ({ logs: logs.value, terms: terms.value, choices });
  const dialog = make("dialog.given-logs", { "aria-labelledby": "typed-title" });
  const form = make(
    "form",
    make(
      "div.typed-body",
      make("h2", { id: "typed-title" }, "Start from given logs"),
      make(
        "p",
        why ||
          (system === state?.run.system ? "" : "This switches to the textbook cluster, whose nodes vote."),
      ),
      make(
        "div",
        make("label", { htmlFor: logs.id }, "Logs"),
        make(
          "p.hint",
          { id: "typed-hint" },
          "Type or paste one row for each node, with the term of each entry.",
        ),
        logs,
        make("label", { htmlFor: terms.id }, "Current terms (optional)"),
        make("p.hint", "Without one, a node starts in the highest term of any log."),
        terms,
      ),
      table.root,
    ),
    make(
      "footer",
      make("div", { role: "status" }, says),
      make(
        "div.given-actions",
        make("button.button.primary", "Start"),
        makeButton("Cancel", () => dialog.close()),
      ),
    ),
  );
  dialog.append(form);

  /** @param {LogsPreview} answer */
  function show(answer) {
    table.show(answer, choices);
    says.hidden = answer.says === "";
    says.className = !answer.read || answer.is_impossible ? "fault" : "hint";
    setText(says, answer.is_impossible ? `${answer.says} You can start anyway.` : answer.says);
  }

  /** Read the fields, and show the answer. Resolves to null if they have changed meanwhile. */
  async function read() {
    const asked = JSON.stringify(typed());
    const answer = await preview(typed());
    if (asked !== JSON.stringify(typed()) || !dialog.open) return null;
    show(answer);
    return answer;
  }

  let timer = 0;
  form.addEventListener("input", (event) => {
    const { inputType } = /** @type {InputEvent} */ (event);
    // The next exercise may have a line with the same text, or its pairs the other way round.
    if (event.target === logs && (inputType === "insertFromPaste" || logs.value.trim() === "")) choices = {};
    kept.set(DRAFT, JSON.stringify(typed()));
    clearTimeout(timer);
    if (logs.value.trim() === "") show(NOTHING_READ);
    else if (inputType === "insertFromPaste") void read().then(() => table.reveal());
    else timer = setTimeout(read, inputType ? TYPING_PAUSE_MS : 0);
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    clearTimeout(timer);
    const answer = await read();
    if (!answer) return;
    if (!answer.read) return table.ask();
    kept.set(DRAFT, JSON.stringify({ ...typed(), read: answer.read }));
    dialog.close();
    await startFromLogs(page, system, answer.read);
  });
  show(NOTHING_READ);
  showDialog(dialog);
  if (logs.value.trim() !== "") void read();
}
