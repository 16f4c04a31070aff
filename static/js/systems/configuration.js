/**
 * The page for pasting a configuration. It sends the file once, then makes the request that each answer names:
 * one for each row of the table, and one for the next change. The file stays in its field: it's never put in
 * an address or in the browser's storage.
 */
import { request } from "../core/connection.js";
import { byId, make, setText } from "../core/dom.js";
import { looseTextIn } from "../core/text-file.js";
import { showChange, showChangeNote } from "./configuration/change.js";
import { Player } from "./configuration/player.js";
import { showSetup } from "./configuration/setup.js";
import { clearTable, fillRow } from "./configuration/table.js";

/** @type {Refused} */
const NO_ANSWER = { ok: false, error: { says: "The server didn’t answer. Try again in a moment." } };
const SEARCHING = { mood: "waiting", says: "Trying five ordinary faults…", note: "" };

const field = /** @type {HTMLTextAreaElement} */ (byId("text"));
const bytesMax = Number(byId("paste").dataset.bytesMax);

export class ConfigurationPanel {
  /** Ends the requests that are under way. */
  #stop = new AbortController();
  /** @type {Setup | null} */
  #setup = null;
  /** The lines that the table has in place of the file's own, by the name of their setting. @type {Map<string, string>} */
  #edits = new Map();
  /** Repeats the request that failed. */
  #retry = () => {};

  /** @param {Page} page */
  constructor(page) {
    this.player = new Player(page);
    const chooser = /** @type {HTMLInputElement} */ (byId("file"));
    byId("paste").addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#read();
    });
    byId("choose").addEventListener("click", () => chooser.click());
    chooser.addEventListener(
      "change",
      () => void this.#load(chooser.files?.[0]).then(() => (chooser.value = "")),
    );
    field.addEventListener("drop", (event) => {
      if (!event.dataTransfer?.files.length) return;
      event.preventDefault();
      void this.#load(event.dataTransfer.files[0]);
    });
    for (const example of byId("examples").querySelectorAll("button"))
      example.addEventListener("click", () => offer(example.dataset.text ?? ""));
    byId("edit").addEventListener("click", () => this.#edit());
    byId("end-trial").addEventListener("click", () => this.#judgeFile());
    byId("retry").addEventListener("click", () => this.#retry());
    byId("look").ariaDisabled = null;
  }

  change() {
    this.player.change();
  }

  /** Put a file in the field, and read it. @param {File | undefined} file */
  async #load(file) {
    if (file === undefined) return;
    // Two bytes a character, and one character too many, so that the server can say where the limit is passed.
    field.value = await looseTextIn(file.slice(0, 2 * bytesMax + 4));
    await this.#read();
  }

  /** Cancel the requests so far, and return the signal for the next ones. */
  #begin() {
    this.#stop.abort();
    this.player.close();
    return (this.#stop = new AbortController()).signal;
  }

  async #read() {
    const signal = this.#begin();
    const { value: kind } = /** @type {HTMLSelectElement} */ (byId("kind"));
    const body = new Blob([field.value]).slice(0, bytesMax + 1);
    setText(byId("refusal"), "");
    const setup = await ask(`configuration/read.json?kind=${kind}`, { method: "POST", body, signal });
    if (signal.aborted) return;
    field.ariaInvalid = setup.ok ? null : "true";
    if (!setup.ok) return refuse(setup.error);
    this.#setup = setup;
    showSetup(setup);
    byId("paste").hidden = true;
    byId("result").hidden = false;
    this.#judgeFile();
    if (setup.problems.length > 0) byId("problems").focus();
  }

  #edit() {
    this.#begin();
    byId("result").hidden = true;
    byId("paste").hidden = false;
    field.focus();
  }

  #judgeFile() {
    this.#edits.clear();
    if (this.#setup !== null) this.#judge(this.#setup, this.#setup.next, this.#setup.headline);
  }

  /** Show the table that the file would have with a change. @param {Setup} setup @param {SetupChange} change */
  #judgeChanged(setup, { edits, table }) {
    for (const { key } of edits) this.#edits.set(key, setup.spellings[key]);
    this.#judge(setup, table, null);
  }

  /**
   * Start a verdict. If its headline is known already, it has no table.
   * @param {Setup} setup @param {string | null} next the first request @param {SetupHeadline | null} headline
   */
  #judge(setup, next, headline) {
    const signal = this.#begin();
    const lines = [...this.#edits.values()].map((each) => make("code", each));
    byId("trial-lines").replaceChildren(
      ...lines.flatMap((each, number) =>
        number ? [number === lines.length - 1 ? " and " : ", ", each] : [each],
      ),
    );
    byId("trial").hidden = lines.length === 0;
    byId("faults").hidden = byId("method").hidden = headline !== null;
    byId("findings").hidden = next === null;
    byId("change").hidden = true;
    clearTable(setup.faults);
    scrollTo(0, 0);
    void this.#follow(setup, next, headline, signal);
    byId("verdict").focus();
  }

  /**
   * Ask for the remaining rows, until one brings the headline. Then ask for the change.
   * @param {Setup} setup @param {string | null} next @param {SetupHeadline | null} headline @param {AbortSignal} signal
   */
  async #follow(setup, next, headline, signal) {
    byId("retry").hidden = true;
    showHeadline(headline ?? SEARCHING);
    if (next === null) return;
    if (headline !== null) showChangeNote("Measuring the next change…");
    const answer = await ask(/** @type {`configuration/${"row" | "change"}.json`} */ (next), { signal });
    if (signal.aborted) return;
    if (!answer.ok) {
      if (headline !== null) showChangeNote(answer.error.says);
      else showHeadline({ mood: "none", says: "No verdict yet", note: answer.error.says });
      byId("retry").hidden = false;
      this.#retry = () => {
        byId("verdict").focus();
        void this.#follow(setup, next, headline, signal);
      };
    } else if ("cells" in answer) {
      fillRow(answer.number, answer.cells, setup, this.player, answer.headline !== null);
      await this.#follow(setup, answer.next, answer.headline, signal);
    } else if (answer.change === null) showChangeNote(answer.says ?? "");
    else showChange(answer.change, setup, (change) => this.#judgeChanged(setup, change));
  }
}

/** Put an example in the field, ready to be tried. Undo brings back what was there. @param {string} text */
function offer(text) {
  field.select();
  field.focus();
  if (!document.execCommand("insertText", false, text)) field.value = text;
  field.scrollTo(0, 0);
  field.ariaInvalid = null;
  /** @type {HTMLSelectElement} */ (byId("kind")).value = "";
  setText(byId("refusal"), "");
  byId("look").focus();
}

/** @param {SetupHeadline} headline */
function showHeadline({ mood, says, note }) {
  byId("verdict").dataset.mood = mood;
  setText(byId("verdict"), says);
  setText(byId("verdict-note"), note);
}

/** Return the server's answer, or a refusal if there's none. @template {string} P @param {P} path @param {RequestInit} options */
const ask = (path, options) =>
  request(path, options)
    .then((response) => response.json())
    .catch(() => NO_ANSWER);

/** Say what's wrong, and select that line in the field. @param {Refused["error"]} refusal */
function refuse({ says, line }) {
  setText(byId("refusal"), says);
  field.focus();
  if (!line) return;
  const lines = field.value.split("\n", line);
  const end = lines.join("\n").length;
  field.setSelectionRange(end - lines[lines.length - 1].length, end);
  field.scrollTo(0, (line - 3) * parseFloat(getComputedStyle(field).lineHeight));
}
