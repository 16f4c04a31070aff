/** The Requests tab: what became of each write and read, below the promises. */
import { make, makeButton, setText } from "../core/dom.js";
import { capital, duration, number, spelled } from "../core/phrases.js";
import { operationWords, seconds, wordsOf } from "../core/vocabulary.js";
import { problemOf } from "../diagram/spacetime/model.js";
import { fill } from "../panels/controls/fields.js";
import { provenance } from "../panels/explanations/provenance.js";
import { trackWrite, whyWrite } from "../panels/explanations/why.js";
import { verdictsOf } from "../panels/playback/promises.js";
import { holdersOf, pathOf } from "./ledger.js";
import { PromiseBar } from "./promises.js";
import { RequestList, totalsOf } from "./request-list.js";
import { Rows } from "./rows.js";
import { RowSelection } from "./selection.js";

/** @import { ListedRequest } from "./request-list.js" */

/** @type {Record<string, (request: Operation) => boolean>} */
const FILTERS = {
  all: () => true,
  lost: ({ lost }) => lost,
  stale: ({ stale, outcome }) => stale === true && outcome === "ok",
  failed: ({ outcome }) => outcome === "failed" || outcome === "unknown",
};
/** The promises whose evidence is a whole filter. @type {Record<string, string>} */
const FILTER_OF = { durable: "lost", available: "failed" };
const KINDS = { "": "Any kind", write: "Writes", read: "Reads", cas: "Swaps", delete: "Deletes" };

export class RequestsTab {
  #filter = "all";
  #list = new RequestList();

  /** @param {Page} page @param {import("./ledger.js").Ledger} ledger @param {() => void} redraw */
  constructor(page, ledger, redraw) {
    this.page = page;
    this.ledger = ledger;
    this.selection = new RowSelection(page);
    const filterBy = (/** @type {string} */ filter) => {
      this.#filter = filter;
      this.rows.rewind();
      redraw();
    };
    this.promises = new PromiseBar(page, (promise) => filterBy(FILTER_OF[promise] ?? "all"));
    this.filters = Object.keys(FILTERS).map((name) => {
      const press = () => {
        void this.promises.choose("");
        filterBy(name);
      };
      return makeButton("", press, { className: "button small", name });
    });
    this.only = make("select", { ariaLabel: "Kind or client", onchange: () => filterBy(this.#filter) });
    /** @type {Rows<ListedRequest>} */
    this.rows = new Rows({
      name: "Requests",
      className: "request-rows",
      empty: "No requests like this.",
      heads: ["Asked", "Request", "Outcome", "Client"],
      key: ({ id }) => id,
      fill: (row, cells, request) => this.#fill(row, cells, request),
      subject: ({ id, node, target }) => ({ operation: id, nodes: [node ?? target] }),
      moment: ({ id, lost, returned_us, called_us }) =>
        (lost ? ledger.lines.get(id)?.lost_us : null) ?? returned_us ?? called_us,
      selection: this.selection,
    });
    this.tools = make("div.dock-tools", { role: "group", ariaLabel: "Filter" }, ...this.filters, this.only);
    this.reach = make("p.dock-says");
    this.element = make(
      "div.dock-tab.requests",
      this.promises.element,
      this.tools,
      this.rows.element,
      this.reach,
    );
  }

  /** @param {string} [subject] `promises` for the gravest broken promise, or all of them if none is */
  enter(subject) {
    if (subject !== "promises") return;
    const { whole } = this.page.store;
    const verdicts = whole ? verdictsOf(whole) : {};
    void this.promises.choose(Object.keys(verdicts).find((key) => verdicts[key].held === false) ?? "all");
  }

  frame() {
    const { page, ledger, promises, selection } = this;
    const { store } = page;
    const { listUs } = selection;
    void ledger.update();
    if (!this.rows.isDue(page, ledger.lines)) return;
    void page.recall();
    const state = /** @type {ClusterState} */ (store.stateAt(listUs));
    promises.draw(verdictsOf(state));
    const clients = Object.keys(state.clients).map((client) => [client, `Client ${client}`]);
    fill(this.only, [...Object.entries(KINDS), ...clients], this.only.value);
    const [known, only] = [this.#list.at(store, listUs, ledger.lostBy(listUs)), this.only.value];
    const { showsAll, shard } = store;
    const requests = known.filter(
      (each) => (showsAll || each.shard === shard) && ["", each.kind, each.client].includes(only),
    );
    const totals = totalsOf(state);
    // The server doesn't count by kind, client or shard.
    const isNarrowed = only !== "" || (!showsAll && state.shards.length > 1);
    for (const button of this.filters) {
      const count = isNarrowed ? requests.filter(FILTERS[button.name]).length : totals[button.name];
      setText(button, `${capital(button.name)} ${number(count)}`);
      button.ariaPressed = String(button.name === this.#filter && promises.operations.length === 0);
    }
    const evidence = promises.operations;
    const listed =
      evidence.length > 0
        ? known.filter(({ id }) => evidence.includes(id)).reverse()
        : requests.filter(FILTERS[this.#filter]);
    this.tools.hidden = this.rows.element.hidden = promises.chosen === "all";
    this.rows.show(listed);
    const isCountOfList = isNarrowed && evidence.length === 0;
    const isPartial = isCountOfList
      ? known.length < totals.all
      : listed.length < (evidence.length || totals[this.#filter]);
    this.reach.hidden = !isPartial || this.tools.hidden;
    setText(
      this.reach,
      `This list ${isCountOfList ? "and its counts have" : "has"} only the latest requests.`,
    );
    this.#describe(
      state,
      listed.find(({ id }) => id === selection.key),
    );
  }

  /** @param {HTMLElement} row @param {HTMLElement[]} cells @param {ListedRequest} request */
  #fill(row, [time, name, outcome, client], request) {
    const { newest, showsAll } = this.page.store;
    row.dataset.problem = problemOf(request) ?? "";
    row.classList.toggle("lit", this.page.highlighted?.operation === request.id);
    setText(time, seconds(newest, request.called_us));
    const chip = name.firstElementChild ?? name.appendChild(make("code", { "data-kind": request.kind }));
    setText(chip, labelOf(request));
    const line = this.ledger.lines.get(request.id);
    setText(outcome, outcomeWords(request, line && holdersOf(line, this.selection.listUs)));
    setText(
      client,
      `client ${request.client}${showsAll ? `, ${wordsOf(newest).shard} ${request.shard}` : ""}`,
    );
  }

  /** @param {ClusterState} state @param {ListedRequest | undefined} request */
  #describe(state, request) {
    const { page, selection } = this;
    if (request === undefined) return selection.describe([]);
    const line = this.ledger.lines.get(request.id);
    const answer = request.label ? String(request.lost_because) : provenance(state, request).join(" ");
    const buttons = request.kind === "read" ? [] : [whyWrite, trackWrite];
    selection.describe([answer, ...(line ? pathOf(state, line, selection.listUs) : [])], () =>
      buttons.map((makeAction) => makeAction(page, request.id, labelOf(request))),
    );
  }
}

/** @param {ListedRequest} request */
const labelOf = (request) => request.label ?? operationWords(request);

/** @param {Operation} request @param {string[]} [holders] the nodes that have it, if the ledger says */
function outcomeWords({ kind, outcome, lost, stale, result, node, called_us, returned_us }, holders) {
  const on = holders?.length ? `on ${holders.join(", ")}` : "";
  if (lost && on) return `✗ Lost, still ${on}`;
  if (lost) return holders ? "✗ Lost, no copy left" : "✗ Lost";
  if (outcome === "pending") return `Waiting${on && `, ${on}`}`;
  if (outcome === "unknown") return `? No answer${on && `, but ${on}`}`;
  if (outcome === "failed") return `✗ Refused${node ? ` by ${node}` : ""}${on && `, but ${on}`}`;
  const wait = duration(Number(returned_us) - called_us);
  if (kind !== "read") return `✓ OK in ${wait}${on && `, ${on}`}`;
  const found = `${result === null ? "nothing" : spelled(result)}${node ? ` from ${node}` : ""}`;
  return `${stale ? "✗ Stale:" : "✓ Got"} ${found} in ${wait}`;
}
