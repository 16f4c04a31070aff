/** The card's part for a run that the visitor didn't make: one sentence about what happens in it. */
import { announce } from "../../core/announcer.js";
import { byId, make, makeButton, setText } from "../../core/dom.js";

export class PreviewCard {
  /** The run whose sentence is shown. */
  #run = 0;

  /** @param {Page} page @param {() => void} dismiss */
  constructor(page, dismiss) {
    this.page = page;
    const replay = async () => {
      if (await page.jump(() => page.store.preview?.from_us)) page.play();
    };
    this.title = make("h2", { tabIndex: -1 });
    this.says = make("p", { id: "preview-says" });
    this.back = makeButton("Back to your run", () => page.undo());
    this.replay = makeButton("Replay", replay);
    this.root = make(
      "section",
      { id: "preview" },
      this.title,
      this.says,
      make("div.preview-actions", this.back, this.replay),
      make("p.after", makeButton("Try something else", dismiss, { className: "tab" })),
    );
    byId("result").before(this.root);
    page.store.subscribe(() => this.#markPage());
    this.#markPage();
  }

  change() {
    const { preview, run } = this.page.store;
    if (preview === null || run === this.#run) return;
    this.#run = run;
    setText(this.title, preview.title);
    setText(this.says, preview.says);
    this.back.hidden = preview.label === undefined;
    announce(preview.says);
  }

  /** Tell the style sheet whether the story is still to come. */
  #markPage() {
    const { preview, shownUs } = this.page.store;
    document.body.toggleAttribute("data-preview-ahead", preview !== null && shownUs < preview.until_us);
  }
}
