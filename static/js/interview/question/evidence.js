/** Puts a sentence's run on the stage, with only the marks that it names, and says below it what the run showed. */
import { announce, watch } from "../../core/announcer.js";
import { address } from "../../core/connection.js";
import { byId, make, makeButton } from "../../core/dom.js";
import { lookOf, point } from "../../lessons/focus.js";
import { told } from "../../lessons/questions.js";
import { promiseLines, sentenceLook } from "../../diagram/emphasis/sentence-marks.js";

export class Evidence {
  #result = watch(make("p.sentence-result"));
  #promises = make("ul.sentence-promises", { "aria-label": "Promises" });
  /** The sentence that the cluster is about, or else the step. @type {HTMLElement | null} */
  #subject = null;
  /** The result and the promises, as last shown. */
  #drawn = { result: "", promises: "" };

  /** @param {Page} page @param {() => string[]} topics returns those of the current step */
  constructor(page, topics) {
    this.topics = topics;
    this.page = page;
    const open = makeButton("Open in the playground", () => void this.#openPlayground(), {
      id: "to-playground",
      className: "quiet-button",
    });
    byId("narration").after(make("div.sentence-foot", make("div", this.#result, this.#promises), open));
    byId("diagram").addEventListener("drawn", () => this.#drawPromises());
  }

  /** @param {LessonState} lesson @param {HTMLElement} step */
  draw({ place, playing, items }, step) {
    const id = place?.startsWith("item:") ? place.slice("item:".length) : "";
    /** @type {HTMLElement | null} */
    const sentence = document.querySelector(`.sentences [data-sentence="${CSS.escape(id)}"]`);
    this.page.stage.set({ hidesIdleClients: this.page.stage.look.isPlain, dropsDetails: sentence !== null });
    if ((sentence ?? step) !== this.#subject) this.#show(sentence, step);
    this.#drawResult(sentence !== null && playing === null ? items[id] : null);
  }

  /** @param {HTMLElement | null} sentence @param {HTMLElement} step */
  #show(sentence, step) {
    this.#subject = sentence ?? step;
    const { stage, store } = this.page;
    const focus = step.querySelector("[data-focus]");
    const look = lookOf(focus);
    if (sentence !== null) {
      if (!("closing" in document.body.dataset)) announce(sentence.textContent ?? "", sentence.lang);
      const { marks = "", gauge = "" } = sentence.dataset;
      document.body.dataset.marks = marks;
      return point(stage, sentenceLook(marks.split(" "), gauge, store.state, look));
    }
    delete document.body.dataset.marks;
    point(stage, { ...look, topics: this.topics(), marks: null, hasRowDetails: false });
  }

  async #openPlayground() {
    const { connection, store, stage } = this.page;
    const { link, error, says } = await connection.share(store.shownUs);
    if (!link) return this.page.say(`Couldn’t open this run. ${error?.says ?? says ?? ""}`);
    location.assign(address(`play?${link}${stage.look.isSpaceTime ? "&picture=space-time" : ""}`));
  }

  /** @param {LessonItem | null} item */
  #drawResult(item) {
    const drawn = JSON.stringify(item);
    if (drawn === this.#drawn.result) return;
    this.#drawn.result = drawn;
    if (item === null) return this.#result.replaceChildren();
    this.#result.replaceChildren(
      item.held ? "" : make("strong", "✗ This run went differently. "),
      item.number ? told(make("b"), item.number) : "",
      " ",
      told(make("span"), item.says),
    );
  }

  #drawPromises() {
    const isWanted = this.page.stage.look.marks?.includes("promises");
    const lines = isWanted ? promiseLines(this.page.store.state) : [];
    const drawn = JSON.stringify(lines);
    if (drawn === this.#drawn.promises) return;
    this.#drawn.promises = drawn;
    this.#promises.replaceChildren(
      ...lines.map(({ tone, words }) => make("li", { "data-tone": tone }, words)),
    );
  }
}
