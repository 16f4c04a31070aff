/** Switches between the overview of all shards and the usual diagram of one. */
import { byId, make, makeButton, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { wordsOf } from "../../core/vocabulary.js";
import { rolesOf } from "../../diagram/shards/words.js";

export class Shards {
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.back = makeButton("", () => this.#close());
    this.choice = make("select");
    this.choice.addEventListener("change", () => page.store.showShard(this.choice.selectedIndex));
    this.roles = make("span");
    this.bar = make("div.shard-bar", this.back, this.choice, this.roles);
    byId("diagram").before(this.bar);
    this.note = make("p.shard-note");
    document.getElementById("dock")?.before(this.note);
    if (document.body.dataset.page !== "play")
      document.getElementById("sharding")?.toggleAttribute("open", true);
  }

  #close() {
    const { store, stage } = this.page;
    const row = `.grip[data-kind="shard"][data-id="${store.shard}"]`;
    store.showShard(null);
    requestAnimationFrame(() =>
      /** @type {SVGElement | null} */ (stage.host.querySelector(row))?.focus({ preventScroll: true }),
    );
  }

  change() {
    const { store } = this.page;
    const { whole, shard, showsAll } = store;
    if (whole === null) return;
    const isNewRun = store.run !== this.#run && store.branches.length < 2;
    this.#run = store.run;
    if (isNewRun) return store.showShard(null);
    const hadFocus = document.activeElement?.closest("svg.overview, .sharded");
    document.body.toggleAttribute("data-overview", showsAll);
    this.bar.hidden = showsAll || whole.shards.length < 2;
    setText(
      this.note,
      `These are the logs of ${wordsOf(whole).shard} ${shard}. For another one, select it in the picture.`,
    );
    if (this.bar.hidden) return;
    setText(this.back, `← All ${wordsOf(whole).shards}`);
    this.choice.ariaLabel = capital(wordsOf(whole).shard);
    this.back.hidden = store.needsShard;
    if (hadFocus) this.back.focus({ preventScroll: true });
    if (this.choice.length !== whole.shards.length)
      this.choice.replaceChildren(
        ...whole.shards.map((_, each) => new Option(`${capital(wordsOf(whole).shard)} ${each}`)),
      );
    if (this.choice.selectedIndex !== shard) this.choice.selectedIndex = shard;
    setText(this.roles, rolesOf(whole, shard));
  }
}
