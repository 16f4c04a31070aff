/** The card of a run that starts from an exercise's logs. */
import { make, makeButton, setText } from "../../core/dom.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { NO_ANSWER, draft, editLogs, preview } from "../controls/logs-dialog.js";
import { restartWith } from "../controls/restart.js";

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
  #history = make("details.given-history");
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
    void this.#showHistory(String(whole.settings.logs), String(whole.settings.terms));
  }

  /** Say whether Raft can produce the logs. @param {string} logs @param {string} terms */
  async #showHistory(logs, terms) {
    const run = this.#run;
    this.#history.remove();
    const { verdict: [verdict, reasons] = [], is_impossible } = await preview({ logs, terms, choices: {} });
    if (run !== this.#run || !verdict) return;
    this.#history.replaceChildren(make("summary", verdict), make("p", reasons));
    this.#history.classList.toggle("impossible", is_impossible);
    (is_impossible ? this.#names : this.#chances).after(this.#history);
  }
}
