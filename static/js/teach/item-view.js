/** Shows an item's slides one at a time, with the wall's own component. */
import { make, makeButton, setText } from "../core/dom.js";
import { SlideView } from "../wall/slide.js";
import { forget, keyOf, previewOf } from "./previews.js";

/** @import { Fields } from "./draft.js" */

/** Return a slide as it can be drawn before the lecture has started. @param {Slide} slide @param {string} lecture its title @returns {Slide} */
export function beforeStart(slide, lecture) {
  const says = globalThis.site
    ? "We’ll vote by show of hands."
    : "The code for phones appears here when you start.";
  if (slide.kind === "join")
    return { ...slide, kind: "poster", crumb: "", title: lecture, html: `<p>${says}</p>` };
  if (slide.kind !== "playground") return slide;
  return { ...slide, kind: "poster", html: "<p>In the lecture, you drive a live cluster here.</p>" };
}

export class ItemView {
  #frame = make("div");
  #problem = make("p.problem", { role: "alert" });
  #count = make("span", { "aria-live": "polite" });
  #buttons = [
    makeButton("‹", () => this.turn(-1), { ariaLabel: "Previous slide" }),
    makeButton("›", () => this.turn(1), { ariaLabel: "Next slide" }),
  ];
  #view = new SlideView(this.#frame, () => this.turn(1));
  /** All slides, with the runs between those that rest. @type {Slide[]} */
  #slides = [];
  #at = 0;
  #calls = 0;
  /** The pager's presses since `place` was asked for, while its slides haven't arrived. */
  #turns = 0;
  #options;
  root = make("div.item-view", this.#frame, this.#problem);
  pager = make("div.pager", this.#buttons[0], this.#count, this.#buttons[1]);
  /** The slide that's shown or on its way: its index among those that rest, or its id. @type {number | string | undefined} */
  place = 0;

  /**
   * @param {object} options
   * @param {() => string} options.lecture returns the lecture's title
   * @param {(by: number) => void} [options.onLeave] called beyond the first or last slide. With it, runs play.
   */
  constructor(options) {
    this.#options = options;
  }

  /**
   * Show an item, as its fields are now.
   * @param {Fields} fields @param {number | string} [place] a slide's index or id, or a step's id; without one, the item's cover
   */
  async show(fields, place, isRetry = false) {
    const [call, key] = [++this.#calls, keyOf(fields)];
    if (place !== this.place) this.#turns = 0;
    [this.place, this.#slides] = [place, []];
    this.root.ariaBusy = "true";
    // The chosen row and its fields are painted first, because drawing a slide takes several frames.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    if (call !== this.#calls) return;
    setText(this.#count, "");
    const preview = await previewOf(key, () => call === this.#calls);
    if (!preview || call !== this.#calls) return;
    const { slides, cover, problem = "" } = preview;
    const resting = slides.filter(({ kind }) => kind !== "run");
    const asked =
      typeof place === "number"
        ? Math.min(place, resting.length - 1)
        : resting.findIndex(({ id }) => `${id}/`.startsWith(`${place ?? cover}/`));
    const wanted = resting[Math.min(asked + this.#turns, resting.length - 1)];
    [this.#slides, this.#turns] = [slides, 0];
    setText(this.#problem, problem);
    if ((await this.#draw(wanted ? slides.indexOf(wanted) : 0)) || isRetry || call !== this.#calls) return;
    forget(key); // A server that has restarted no longer knows these recordings.
    await this.show(fields, this.place, true);
  }

  /** Go to the next slide, or with -1 to the one before. @param {number} by */
  turn(by) {
    const { onLeave } = this.#options;
    if (this.root.ariaBusy && this.#slides.length === 0) return void (this.#turns += onLeave ? 0 : by);
    let at = this.#at + by;
    while (this.#slides[at]?.kind === "run" && (by < 0 || !onLeave)) at += by;
    if (this.#slides[at]) void this.#draw(at);
    else onLeave?.(by);
  }

  close() {
    this.#calls += 1;
    this.#view.close();
  }

  /** Resolve to false if the picture couldn't be loaded. @param {number} at */
  async #draw(at) {
    const [call, slides, { lecture, onLeave }] = [this.#calls, this.#slides, this.#options];
    const resting = (/** @type {number} */ end) =>
      slides.slice(0, end).filter(({ kind }) => kind !== "run").length;
    const [number, count] = [resting(at + 1), resting(Infinity)];
    this.#at = at;
    if (count > 0) this.place = Math.max(0, number - 1);
    setText(this.#count, count > 0 ? `Slide ${number || 1} of ${count}` : "");
    this.#buttons[0].ariaDisabled = String(!onLeave && number <= 1);
    this.#buttons[1].ariaDisabled = String(!onLeave && number === count);
    const isDrawn = count === 0 || (await this.#view.show(beforeStart(slides[at], lecture())));
    if (call === this.#calls) this.root.ariaBusy = null;
    return isDrawn;
  }
}
