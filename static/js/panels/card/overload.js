/** The card for heavy traffic: how much of it gets through in each setup tried so far, and what to try next. */
import { make, makeButton, setText } from "../../core/dom.js";
import { CALM } from "../../core/store.js";
import { countedAs } from "../../core/vocabulary.js";
import { OVERLOAD, perSecond, roundedRate } from "../../core/traffic.js";
import { makeOfferButton, take } from "./offers.js";

export { remedyButton } from "./offers.js";

const ROWS_MAX = 5;

/** Start a run in which the leader gets more writes than it can handle. @param {Page} page */
export async function startOverload(page) {
  const system = page.store.newest?.run.system ?? "textbook";
  // With the playground's wait before sending, the card would measure that instead of the leader.
  const settings = { ...(system !== "textbook" && { system }), "send-delay": 0 };
  if (!(await page.restart({ scenario: CALM, settings }))) return;
  const commands = [...OVERLOAD.settings, `load writes ${OVERLOAD.rate}/s by 2`];
  await take(page, { label: "", settings: null, commands, refusal: "" });
}

export class LoadCard {
  /** The setups that have been measured, oldest first, by their description. @type {Map<string, ReturnType<typeof makeRow>>} */
  #rows = new Map();
  #run = -1;
  /** True from an offer that starts a new run until that run has traffic: its rows belong with the others. */
  #isContinued = false;
  /** The remedy that was just pressed, until the run shows its effect. */
  #remedy = "";
  /** The present setup, and its row's name: the remedy that led to it, if that's all that has changed. */
  #present = { setup: "", name: "" };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.list = make("ol");
    this.limit = make("p.hint");
    this.reason = make("p.hint");
    this.buttons = [0, 1, 2].map(() => makeOfferButton((offer) => this.#take(offer)));
    const stop = makeButton("Stop the load", () => page.send("load stop"));
    this.root = make(
      "section.load-card",
      make("h2", { tabIndex: -1 }, "How much gets through"),
      make("div.offers", ...this.buttons.map(({ root }) => root), stop),
      this.limit,
      this.list,
      this.reason,
    );
  }

  /** @param {OfferState} offer */
  #take(offer) {
    const { whole } = this.page.store;
    this.#isContinued = offer.settings !== null;
    this.#remedy = whole?.traffic?.demand?.offers.some(({ label }) => label === offer.label)
      ? ""
      : offer.label;
    void take(this.page, offer);
  }

  change() {
    const { whole, run, branches } = this.page.store;
    const demand = whole?.traffic?.demand;
    if (!whole || !demand) return;
    if (run !== this.#run) {
      if (branches.length < 2 && !this.#isContinued) this.#rows.clear();
      [this.#run, this.#isContinued, this.#present] = [run, false, { setup: "", name: "" }];
    }
    this.#drawRows(describe(whole), demand);
    // The narrator gives the reason, unless it's following something that the person did.
    setText(this.reason, demand.cause && whole.summary?.is_aside === false ? demand.says : "");
    this.#drawOffers(demand, Number(whole.settings.shards));
  }

  /** @param {string} setup @param {DemandState} demand */
  #drawRows(setup, { offered, served }) {
    if (setup !== this.#present.setup) this.#present = { setup, name: setup };
    if (this.#remedy && served === null) [this.#present.name, this.#remedy] = [`After “${this.#remedy}”`, ""];
    const { name } = this.#present;
    const row = this.#rows.get(name) ?? makeRow(name);
    this.#rows.set(name, row);
    for (const [other, { root, isMeasured }] of this.#rows) {
      root.ariaCurrent = other === name ? "true" : null;
      if (other !== name && (!isMeasured || this.#rows.size > ROWS_MAX)) this.#rows.delete(other);
    }
    const roots = [...this.#rows.values()].map(({ root }) => root);
    if (roots.length !== this.list.children.length || roots.some((root) => !root.parentNode))
      this.list.replaceChildren(...roots);
    if (served === null && row.isMeasured) return;
    row.isMeasured = served !== null;
    row.root.classList.toggle("short", served !== offered);
    row.bar.value = (served ?? 0) / offered;
    setText(row.amount, served === null ? "measuring…" : `${roundedRate(served)} of ${perSecond(offered)}`);
  }

  /** @param {DemandState} demand @param {number} shards */
  #drawOffers({ served, offered, remedy, offers: [addShard, keys] }, shards) {
    const wait = this.page.isPlaying
      ? "Still measuring. Try again in a moment."
      : "Press Play to measure this first.";
    const isExtra = remedy !== null && remedy.label !== addShard.label && remedy.label !== keys.label;
    // A hot key only shows something where there are shards to defeat.
    const hasKeys = shards > 1 || remedy?.label === keys.label;
    const next = remedy ?? (served === offered && hasKeys ? keys : null);
    [isExtra ? remedy : null, addShard, hasKeys ? keys : null].forEach((offer, place) => {
      const { root, show } = this.buttons[place];
      show(offer, served === null && offer !== remedy ? wait : "");
      root.classList.toggle("primary", offer?.label === next?.label);
    });
    setText(this.limit, shards === 1 ? addShard.refusal : "");
  }
}

/** Describe what a row measures: `2 shards on 6 nodes, hot key`. @param {ClusterState} state */
function describe(state) {
  const [shards, nodes] = [Number(state.settings.shards), Object.keys(state.nodes).length];
  const cluster = `${countedAs(state, shards, "shard")} on ${countedAs(state, nodes, "node")}`;
  return state.traffic?.demand?.has_hot_key ? `${cluster}, hot key` : cluster;
}

/** @param {string} name */
function makeRow(name) {
  const [amount, bar] = [make("b"), make("progress", { "aria-hidden": "true" })];
  return { root: make("li", make("span", name), amount, bar), amount, bar, isMeasured: false };
}
