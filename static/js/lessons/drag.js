/** The slider of a `drag` block. The runs of all its values are fetched ahead, so moving it asks for nothing. */
import { request } from "../core/connection.js";
import { makeButton } from "../core/dom.js";
import { makeTrack } from "../panels/pictures/drag-track.js";
import { reveal } from "./reveal.js";
import { words } from "../core/word-marks.js";
import { Kept, keptInTab } from "../core/kept.js";
import { SCOPE } from "../learner/scope.js";

/** Each slider as it was left. A frame's or a course's next viewer mustn't find the answer there. */
const kept =
  "framed" in document.body.dataset || globalThis.site?.isCourse
    ? keptInTab("sliders/")
    : new Kept(`sliders/${SCOPE}`);

/** @param {HTMLElement} root @param {string} lesson @param {Page} page */
export function startDrag(root, lesson, page) {
  new Slider(root, `${lesson}/${root.closest(".step")?.getAttribute("data-step")}`, page).follow();
}

/** Put a lesson's sliders back to their start. @param {string} lesson */
export function forgetSliders(lesson) {
  for (const name of kept.names()) if (name.startsWith(`${lesson}/`)) kept.set(name, null);
}

class Slider {
  /** @type {DragRuns | null} */
  #runs = null;
  /** @type {Promise<void> | null} */
  #loading = null;
  #isReported = false;
  #hasSeenAnswer = false;
  /** The first and the last of the values that the learner has been through. */
  #explored = [Infinity, 0];
  /** The still that this slider has put on the stage. @type {Page["still"]} */
  #still = null;

  /** @param {HTMLElement} root @param {string} name `lesson/step` @param {Page} page */
  constructor(root, name, page) {
    this.root = root;
    this.name = name;
    this.page = page;
    /** @type {{ id: string, label: string }[]} */
    this.values = JSON.parse(root.dataset.values ?? "");
    this.input = /** @type {HTMLInputElement} */ (root.querySelector("input"));
    const left = kept.parsed(name);
    if (left?.values === this.#valueIds) {
      [this.input.valueAsNumber, this.#explored, this.#hasSeenAnswer] = [
        left.place,
        left.explored,
        left.hasSeenAnswer,
      ];
      root.dataset.dragged = "";
    }
    root.style.setProperty("--values", String(this.values.length));
    this.input.addEventListener("input", () => this.#draw());
    // Scrolling any sooner would move the handle away from the finger.
    this.input.addEventListener("change", () => {
      if (this.#part(".drag-why").hasChildNodes()) [this.input, this.#part(".drag-why")].forEach(reveal);
    });
    this.#part("button").addEventListener("click", () => void this.#watch());
    root.addEventListener("lesson:conclude", () => void this.#conclude());
    document.addEventListener("lesson:changed", () => this.follow());
  }

  /** The places that were kept mean nothing once an author has changed these. */
  get #valueIds() {
    return this.values.map(({ id }) => id).join();
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.root.querySelector(selector));
  }

  /** Fetch the runs one step ahead, and keep the stage up to date. */
  follow() {
    const step = this.root.closest(".step");
    const now = this.page.store.lesson?.step;
    const isNear = [step, step?.previousElementSibling].some(
      (each) => each?.getAttribute("data-step") === now,
    );
    if (isNear) this.#loading ??= this.#load();
    void this.#report();
    this.#stage();
  }

  /** Tell the lesson that the answer has been seen, which finishes its step. If that fails, the next change tries again. */
  async #report() {
    const { lesson } = this.page.store;
    if (this.#isReported || !this.#hasSeenAnswer || `${lesson?.id}/${lesson?.step}` !== this.name) return;
    this.#isReported = true;
    const step = this.root.closest(".step")?.getAttribute("data-step");
    this.#isReported = (await this.page.connection.lesson({ action: "drag", step })).ok;
  }

  async #load() {
    this.root.dataset.asking = "Show the answer";
    const says = this.#part(".drag-says");
    says.replaceChildren("Running every value once…");
    const answer = await request(/** @type {`drags/${string}`} */ (this.root.dataset.runs))
      .then((response) => response.json())
      .catch(() => null);
    if (answer && "stills" in answer) {
      this.#runs = answer;
      return this.#draw();
    }
    delete this.root.dataset.asking;
    const again = () => {
      this.input.focus();
      this.#loading = this.#load();
    };
    const problem = answer?.error?.says ?? "Couldn’t load these runs.";
    says.replaceChildren(`${problem} `, makeButton("Try again", again));
  }

  #draw() {
    const place = this.input.valueAsNumber;
    const { label } = this.values[place];
    if (this.input.value !== this.input.defaultValue) this.root.dataset.dragged = "";
    this.#explored = [Math.min(this.#explored[0], place), Math.max(this.#explored[1], place)];
    this.#part(".drag-value").replaceChildren(...words(label));
    this.input.ariaValueText = label;
    if (this.#runs !== null && this.#isDeciding(this.#runs.track, place)) this.#hasSeenAnswer = true;
    if ("dragged" in this.root.dataset) {
      const left = {
        values: this.#valueIds,
        place,
        explored: this.#explored,
        hasSeenAnswer: this.#hasSeenAnswer,
      };
      kept.set(this.name, JSON.stringify(left));
    }
    if (this.#runs === null) return;
    const { track } = this.#runs;
    const { says } = track.found[place];
    this.root.querySelector(".drag-track")?.remove();
    const hasFigure = "handle" in this.root.dataset;
    if (!hasFigure) this.input.before(makeTrack(track, place, this.#explored[1] + 1));
    this.#part(".drag-says").replaceChildren(...words(says));
    this.input.ariaValueText = `${this.#part(".drag-value").textContent}. ${this.#part(".drag-says").textContent}`;
    if (this.#hasSeenAnswer) this.#showWhy();
    this.#stage();
  }

  /** Return whether a learner who has come to a place has found the answer. @param {DragRuns["track"]} track @param {number} place */
  #isDeciding({ found, outcomes, answer = 0 }, place) {
    // A figure opens on its last value, and is dragged back until its band is whole.
    if ("handle" in this.root.dataset)
      return place <= found.findIndex(({ outcome }) => outcomes[outcome ?? -1]?.is_good === false);
    // A slider that opens within its answer's range has to leave that range first.
    return found[place].outcome === (found[answer].outcome || 1);
  }

  #showWhy() {
    if (!("asking" in this.root.dataset)) return;
    delete this.root.dataset.asking;
    this.#part(".drag-why").append(...words(this.#runs?.why ?? ""));
    void this.#report();
  }

  /** Move the handle to the answer for the learner. */
  async #conclude() {
    await this.#loading;
    if (this.#runs === null) return;
    this.input.valueAsNumber = this.#runs.track.answer ?? 0;
    this.#explored = [0, this.values.length - 1];
    this.root.dataset.dragged = "";
    this.#hasSeenAnswer = true;
    this.#draw();
    reveal(this.#part(".drag-why"));
  }

  /** Show the value's run as it ends, unless the stage is needed for a live one. */
  #stage() {
    const { page } = this;
    const { lesson } = page.store;
    this.input.disabled = lesson === null || lesson.playing !== null;
    const isShown = !this.input.disabled && lesson?.place !== "explore" && !this.root.closest("[hidden]");
    const place = this.input.valueAsNumber;
    const figure = this.#runs?.stills[0].figure;
    const end = isShown ? this.#runs?.stills[figure ? 0 : place] : undefined;
    if (end === undefined && (page.still === null || page.still !== this.#still)) return; // It isn't ours.
    const move = (/** @type {number} */ to) => {
      if (to === this.input.valueAsNumber) return;
      this.input.valueAsNumber = to;
      this.#draw();
      reveal(this.#part(".drag-now")); // On a phone, it's below the fold.
    };
    const isTried = (/** @type {number} */ each) => each >= this.#explored[0];
    const dragging = figure && { figure, place, isTried, move, says: this.input.ariaValueText ?? "" };
    page.still = this.#still = end
      ? { state: /** @type {ClusterState} */ (end.state), timeUs: end.beats[0].at_us, dragging }
      : null;
    page.stage.set({ isSpaceTime: Boolean(end && figure) });
    page.stage.redraw();
  }

  async #watch() {
    const item = this.values[this.input.valueAsNumber].id;
    if (this.page.report(await this.page.connection.lesson({ action: "sentence", item })))
      document.dispatchEvent(new CustomEvent("lesson:watch"));
  }
}
