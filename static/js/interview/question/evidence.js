/**
 * Shows a sentence with the run that proves it: the sentence as the caption over the cluster, the measured number
 * under it, and only the marks that the sentence names.
 */
import { announce, watch } from "../../core/announcer.js";
import { byId, make } from "../../core/dom.js";
import { lookOf, point } from "../../lessons/focus.js";
import { withLanguage, told } from "../../lessons/questions.js";
import { logStyleOf, promiseLines, sentenceLook } from "../../diagram/emphasis/sentence-marks.js";

export class Evidence {
  #caption = make("p.sentence-caption");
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
    byId("diagram").before(this.#caption);
    byId("narration").after(this.#result, this.#promises);
    byId("diagram").addEventListener("drawn", () => this.#drawPromises());
  }

  /** @param {LessonState} lesson @param {HTMLElement} step */
  draw({ place, playing, items }, step) {
    const id = place?.startsWith("item:") ? place.slice("item:".length) : "";
    /** @type {HTMLElement | null} */
    const sentence = document.querySelector(`.sentences [data-sentence="${CSS.escape(id)}"]`);
    this.page.stage.set({ hidesIdleClients: this.page.stage.look.isPlain });
    if ((sentence ?? step) !== this.#subject) this.#show(sentence, step);
    this.#drawResult(sentence !== null && playing === null ? items[id] : null);
  }

  /** @param {HTMLElement | null} sentence @param {HTMLElement} step */
  #show(sentence, step) {
    this.#subject = sentence ?? step;
    const { stage, store } = this.page;
    this.#caption.replaceChildren(...(sentence?.cloneNode(true).childNodes ?? []));
    withLanguage(this.#caption, sentence?.lang ?? "");
    const focus = step.querySelector("[data-focus]");
    const look = lookOf(focus);
    if (sentence !== null) {
      announce(sentence.textContent ?? "", sentence.lang);
      const { marks = "", gauge = "" } = sentence.dataset;
      document.body.dataset.marks = marks;
      return point(stage, sentenceLook(marks.split(" "), gauge, store.state, look));
    }
    delete document.body.dataset.marks;
    if (focus === null) look.logs = logStyleOf(["logs"], store.state);
    point(stage, { ...look, topics: this.topics(), marks: null, hasRowDetails: false });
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
