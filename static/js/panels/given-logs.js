/** An exercise's logs: the dialog in which a person types them, and the card of the run that starts from them. */
import { request } from "../core/connection.js";
import { loadStyles, make, makeButton, setText, showDialog } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { lastIndex, replicaOf } from "../core/state.js";
import { restartWith, startFromLogs } from "./restart.js";

await loadStyles(new URL("../../css/given-logs.css", import.meta.url));

const DRAFT = "given-logs";
/** More than the server reads, so that it can name its limit. */
const SENT_CHARACTERS_MAX = 8_100;
const EXAMPLE = "S1: 1 1 2\nS2: 1 1\nS3: 1 1 1 1";
const NO_ANSWER = "The server didn’t answer. Try again in a moment.";

/** What was typed last, and what the server made of it if it started a run. @typedef {{ logs: string, terms: string, read?: TypedLogs }} Draft */

/** @returns {Draft} */
function draft() {
  try {
    return { logs: "", terms: "", ...JSON.parse(kept.get(DRAFT) ?? "{}") };
  } catch {
    return { logs: "", terms: "" };
  }
}

/** Return the text to edit: what was typed last, unless that's done with and this run has other logs. @param {ClusterState | null} state @returns {Draft} */
function textFor(state) {
  const typed = draft();
  if (!state?.given) return typed;
  const [logs, terms] = [String(state.settings.logs), String(state.settings.terms)];
  if (typed.read ? typed.read.logs === logs && typed.read.terms === terms : typed.logs) return typed;
  const rows = logs.split("/").map((log, place) => `${"ABCDEFGHI"[place]}: ${log.replaceAll(",", " ")}`);
  return { logs: rows.join("\n"), terms: terms === "highest" ? "" : terms.replaceAll(",", " ") };
}

/** @param {string} logs @param {string} terms @returns {Promise<TypedLogs | { error: { says: string } }>} */
async function read(logs, terms) {
  const body = JSON.stringify([logs, terms].map((text) => text.slice(0, SENT_CHARACTERS_MAX)));
  try {
    return await (await request("logs/read.json", { method: "POST", body })).json();
  } catch {
    return { error: { says: NO_ANSWER } };
  }
}

/** @param {Page} page @param {string} [why] a sentence, if the person asked for something else */
export function editLogs(page, why = "") {
  const state = page.store.newest;
  const text = textFor(state);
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
  const fault = make("p.fault", { hidden: true, role: "alert" });
  const system = state?.settings.elections ? state.run.system : "textbook";
  const keep = (/** @type {TypedLogs | undefined} */ read) =>
    kept.set(DRAFT, JSON.stringify({ logs: logs.value, terms: terms.value, read }));
  const dialog = make("dialog.given-logs", { "aria-labelledby": "typed-title" });
  const form = make(
    "form",
    make("h2", { id: "typed-title" }, "Start from given logs"),
    make(
      "p",
      why || (system === state?.run.system ? "" : "This switches to the textbook cluster, whose nodes vote."),
    ),
    make("label", { htmlFor: logs.id }, "Logs"),
    make("p.hint", { id: "typed-hint" }, "Type or paste one row for each node, with the term of each entry."),
    logs,
    make("label", { htmlFor: terms.id }, "Current terms (optional)"),
    make("p.hint", "Without one, a node starts in the highest term of any log."),
    terms,
    fault,
    make(
      "div.given-actions",
      make("button.button.primary", "Start"),
      makeButton("Cancel", () => dialog.close()),
    ),
  );
  dialog.append(form);
  form.addEventListener("input", () => keep(undefined));
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const answer = await read(logs.value, terms.value);
    fault.hidden = !("error" in answer);
    if ("error" in answer) return setText(fault, answer.error.says);
    if (!dialog.open) return;
    keep(answer);
    dialog.close();
    await startFromLogs(page, system, answer);
  });
  showDialog(dialog);
}

/** Return all that an answer to *Who can win?* depends on. @param {ClusterState} state */
function situationOf(state) {
  const nodes = Object.entries(state.nodes).map(([name, { state: power, fenced, settings }]) => {
    const replica = replicaOf(state, name);
    return [
      power,
      fenced,
      settings,
      replica.term,
      replica.role,
      lastIndex(replica),
      replica.log.at(-1)?.term,
    ];
  });
  return JSON.stringify([nodes, state.links, state.settings]);
}

export class GivenCard {
  #about = make("p.given-about");
  #names = make("p.hint");
  #says = make("p", { id: "winners", role: "status" });
  #chances = make("div.chances");
  #timers = makeButton("", () => this.#toggleTimers(), { className: "tab" });
  /** The situation that the answer is for; empty if none is shown. */
  #answered = "";
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.root = make(
      "section",
      { id: "given" },
      make("h2", { tabIndex: -1 }, "Given logs"),
      this.#about,
      this.#names,
      make(
        "div.given-actions",
        makeButton("Who can win?", () => this.#ask(), { className: "button primary" }),
        makeButton("Reset", () => restartWith(page, {}, page.store.start.seed), {
          title: "Go back to the given logs",
        }),
        makeButton("Edit…", () => editLogs(page), { title: "Change the given logs" }),
      ),
      this.#says,
      this.#chances,
      this.#timers,
    );
  }

  #toggleTimers() {
    const isHeld = this.page.store.whole?.settings.elections === "by-hand";
    void this.page.send(`set elections ${isHeld ? "automatic" : "by-hand"}`);
  }

  async #ask() {
    const { page } = this;
    const { whole, viewUs } = page.store;
    if (whole === null) return;
    // Unless everything waits for the person, the answer would be out of date before it's read.
    const isBusy =
      whole.settings.elections !== "by-hand" || page.store.script?.lines.some(({ done }) => !done);
    if (isBusy || whole.traffic || viewUs !== null) page.pause();
    const situation = (this.#answered = situationOf(whole));
    this.#show("Letting each node stand in a copy of this run…");
    const answer = await page.connection.winners?.(viewUs);
    if (this.#answered !== situation) return;
    if (!answer || "error" in answer) this.#show(answer?.error.says ?? NO_ANSWER);
    else this.#show(answer.says, answer.chances);
  }

  /** @param {string} says @param {Chance[]} chances */
  #show(says, chances = []) {
    setText(this.#says, says);
    this.#chances.replaceChildren(
      ...chances.map(({ node, wins, says, reasons }) =>
        make(
          "details",
          { className: wins ? "wins" : "" },
          make("summary", make("b", node), ` ${says}`),
          make("ul", ...reasons.map((line) => make("li", line))),
        ),
      ),
    );
  }

  change() {
    const { whole, run } = this.page.store;
    if (whole === null) return;
    if (this.#answered !== "" && this.#answered !== situationOf(whole)) {
      this.#answered = "";
      this.#show("");
    }
    const isHeld = whole.settings.elections === "by-hand";
    setText(this.#about, isHeld ? "Elections wait for you. Time out a node to let it ask for votes." : "");
    this.#about.hidden = this.page.store.script?.lines.some(({ done }) => !done) ?? false;
    setText(this.#timers, isHeld ? "Let the timers run" : "Hold the timers");
    this.#timers.hidden = whole.settings.failover === "manual";
    if (run === this.#run) return;
    this.#run = run;
    const { read } = draft();
    const names = Object.entries(read?.logs === whole.settings.logs ? read.names : {});
    setText(this.#names, names.map(([node, name]) => `${node} = “${name}”`).join(" · "));
  }
}
