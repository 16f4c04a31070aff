// @ts-check
/**
 * Shows a sentence with the run that proves it: the sentence as the caption over the cluster, the measured number
 * under it, and only the marks that the sentence names.
 */
import { byId, make } from "../../core/dom.js";
import { wording } from "../../diagram/wording.js";
import { point } from "../../lessons/focus.js";
import { withLanguage, told } from "../../lessons/questions.js";
import { logStyleOf, promiseLines, topicsOf } from "./sentence-marks.js";

export class Evidence {
  #caption = make("p", { className: "sentence-caption", role: "status" });
  #result = make("p", { className: "sentence-result", role: "status" });
  #promises = make("ul", { className: "sentence-promises", "aria-label": "Promises" });
  #topics = document.body.dataset.topics ?? "";
  /** The sentence that the cluster is about, or else the step. @type {HTMLElement | null} */
  #subject = null;
  /** What the result and the promises showed last. */
  #drawn = { result: "", promises: "" };

  /** @param {Page} page */
  constructor(page) {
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
    wording.hidesIdleClients = document.body.hasAttribute("data-plain");
    if ((sentence ?? step) !== this.#subject) this.#show(sentence, step);
    this.#drawResult(sentence !== null && playing === null ? items[id] : null);
  }

  /** @param {HTMLElement | null} sentence @param {HTMLElement} step */
  #show(sentence, step) {
    this.#subject = sentence ?? step;
    const { dataset } = document.body;
    this.#caption.replaceChildren(...(sentence?.cloneNode(true).childNodes ?? []));
    withLanguage(this.#caption, sentence?.lang ?? "");
    /** @type {HTMLElement | null} */
    const focus = step.querySelector("[data-focus]");
    if (sentence === null) {
      delete dataset.marks;
      dataset.topics = this.#topics;
      return point(
        focus ?? make("span", { "data-logs": logStyleOf(["logs"], this.page.store.state) }),
        this.page.diagram,
      );
    }
    const marks = (sentence.dataset.marks ?? "").split(" ");
    dataset.marks = marks.join(" ");
    dataset.topics = topicsOf(marks).join(" ");
    const gauge = sentence.dataset.gauge ?? "";
    // There's room for one picture under the cluster: the sentence's, or else its step's.
    const kept = gauge === "" ? focus?.dataset : undefined;
    const own = make("span", {
      "data-focus": kept?.focus ?? "",
      "data-gauge": kept?.gauge ?? gauge,
      "data-logs": logStyleOf(marks, this.page.store.state, focus?.dataset.logs),
      "data-entries": focus?.dataset.entries ?? "",
    });
    point(own, this.page.diagram);
  }

  /** @param {LessonItem | null} item */
  #drawResult(item) {
    const drawn = JSON.stringify(item);
    if (drawn === this.#drawn.result) return;
    this.#drawn.result = drawn;
    if (item === null) return this.#result.replaceChildren();
    this.#result.replaceChildren(
      item.held ? "" : make("strong", {}, "✗ This run went differently. "),
      item.number ? told(make("b"), item.number) : "",
      " ",
      told(make("span"), item.says),
    );
  }

  #drawPromises() {
    const isWanted = document.body.matches('[data-marks~="promises"]');
    const lines = isWanted ? promiseLines(this.page.store.state) : [];
    const drawn = JSON.stringify(lines);
    if (drawn === this.#drawn.promises) return;
    this.#drawn.promises = drawn;
    this.#promises.replaceChildren(
      ...lines.map(({ tone, words }) => make("li", { "data-tone": tone }, words)),
    );
  }
}
