/** The card for heavy traffic and slow writes: what the picture shows, what to try next, and how much each number of shards took. */
import { address } from "../../core/connection.js";
import { announce } from "../../core/announcer.js";
import { make, makeButton, setText } from "../../core/dom.js";
import { countedAs } from "../../core/vocabulary.js";
import { perSecond, stopCommands } from "../../core/traffic.js";
import { makeOfferButton, MEASURING, nextOffer, take } from "./offers.js";

const ROWS_MAX = 5;
/** Nothing is measured during a pause, so this takes the place of `MEASURING`. */
const PLAY = { ...MEASURING, label: "Play to measure" };

export class LoadCard {
  /** The setups that have been measured, oldest first, by their description. @type {Map<string, ReturnType<typeof makeRow>>} */
  #rows = new Map();
  #run = -1;
  #announced = "";
  /** The rate at which the rows were measured. */
  #offered = 0;
  /** True from an offer that starts a new run until that run has traffic: its rows belong with the others. */
  #isContinued = false;

  /** @param {Page} page @param {import("./next-item.js").NextItem} next */
  constructor(page, next) {
    this.page = page;
    this.list = make("ol");
    this.title = make("h2", { tabIndex: -1 });
    this.says = make("p.guide");
    this.news = make("p.news");
    this.limit = make("p.hint");
    this.buttons = [0, 1].map(() => makeOfferButton((offer) => this.#take(offer)));
    this.buttons[0].root.classList.add("primary");
    this.next = next.makeButton();
    this.lesson = make("a.button.primary", { href: address("lessons/sharding") }, "Learn about shards");
    this.why = makeButton("Why?", () => page.why(null, page.store.whole?.wait?.operation ?? undefined));
    this.stop = makeButton("Stop the traffic", () =>
      take(page, { settings: null, commands: stopCommands(page.store.whole) }),
    );
    this.root = make(
      "section.load-card",
      this.title,
      this.news,
      this.says,
      make(
        "div.offers",
        ...[this.next, ...this.buttons].map(({ root }) => root),
        this.lesson,
        this.why,
        this.stop,
      ),
      this.limit,
      this.list,
    );
  }

  /** @param {OfferState} offer */
  #take(offer) {
    if (offer === PLAY) return void this.page.play();
    this.#isContinued = offer.settings !== null;
    void take(this.page, offer);
  }

  change() {
    const { whole, run, branches } = this.page.store;
    if (!whole) return;
    const demand = whole.traffic?.demand ?? null;
    const hasShards = Number(whole.settings.shards) > 1;
    const wait = demand?.story ? null : whole.wait;
    setText(this.title, demand?.story ?? wait?.title ?? "Traffic");
    const told = (demand?.cause ?? "slow-writes") === "slow-writes" ? wait : null;
    setText(this.news, told?.says ?? "");
    this.#drawWords(demand, told ? told.detail || told.says : undefined);
    this.why.hidden = !wait?.operation;
    this.stop.hidden = Boolean(wait) && !demand;
    this.#drawOffers(demand, hasShards);
    // With one shard, the picture has the figure.
    this.list.hidden = !hasShards;
    if (!demand) return;
    if (run !== this.#run) {
      if (branches.length < 2 && !this.#isContinued) this.#rows.clear();
      [this.#run, this.#isContinued] = [run, false];
    }
    this.#drawRows(describe(whole), demand);
  }

  /** @param {DemandState | null} demand @param {string} [detail] takes the place of the guide's words */
  #drawWords(demand, detail) {
    const guide = demand?.guide;
    const words = detail ?? guide?.says ?? "No requests are being sent.";
    // A step's figures keep changing, so it's announced only once.
    const step = guide?.is_last ? "last" : guide?.action?.label;
    if (step && step !== this.#announced) announce(words);
    this.#announced = step ?? "";
    setText(this.says, words);
  }

  /** @param {string} name @param {DemandState} demand */
  #drawRows(name, { offered, served, cause }) {
    if (offered !== this.#offered) this.#rows.clear();
    this.#offered = offered;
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
    row.root.classList.toggle("short", cause !== null);
    row.bar.value = (served ?? 0) / offered;
    setText(row.amount, served === null ? "measuring…" : perSecond(served));
  }

  /**
   * @param {DemandState | null} demand
   * @param {boolean} hasShards
   */
  #drawOffers(demand, hasShards) {
    const { cause, served, offers = [] } = demand ?? {};
    const [addShard = null, keys = null] = offers;
    // A hot key only shows something where there are shards to defeat.
    const isFine = hasShards && served !== null && !cause;
    const isLast = Boolean(demand?.guide?.is_last);
    const next = nextOffer(demand) ?? (isFine && !isLast ? keys : null);
    const other = isFine ? offers.findLast(({ label, refusal }) => label !== next?.label && !refusal) : null;
    this.next.show(isLast);
    if (next !== MEASURING) this.buttons[0].show(next);
    else if (this.page.isPlaying) this.buttons[0].show(next, "This takes a moment. Try again soon.");
    else this.buttons[0].show(PLAY);
    this.buttons[1].show(other ?? null);
    const limit = next === null && cause === "capacity" ? (addShard?.refusal ?? "") : "";
    // A script's own section needs the room, and the script chose its links.
    const { whole, script } = this.page.store;
    const links = script === null ? linksNote(whole) : "";
    setText(this.limit, next?.note ?? other?.note ?? (limit || links));
    this.lesson.hidden = limit === "";
  }
}

/** Say so if the traffic has brought quicker links than the textbook's. @param {ClusterState | null} state */
function linksNote(state) {
  const isQuicker =
    !state?.run.words && state?.traffic?.restore.some((line) => line.startsWith("set latency "));
  return isQuicker ? "Links are quicker than usual until you stop the traffic." : "";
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
