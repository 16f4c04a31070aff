/** Draws the pictures of an article or of the interview's answer sheet. One plays at a time, and only while it's in view. */
import { announce } from "../core/announcer.js";
import { make, makeButton, setText } from "../core/dom.js";
import { Figure } from "../teach/figure.js";
import { recordingOf } from "../wall/pictures/recordings.js";
import { withoutEmptyParts } from "./empty-parts.js";
import { markAll, words } from "../core/word-marks.js";
import "../header/header.js";

const NOT_LOADED = "Couldn’t load this picture. Reload the page to try again.";

class Player {
  /** @type {"still" | "playing" | "paused"} */
  #state = "still";
  #caption = make("p");
  #button = makeButton("Play", () => (this.#state === "playing" ? this.pause() : void this.#play()));
  /** The page's width when the still was drawn. */
  #drawnWidth = 0;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.figure = new Figure(root, {
      isWhole: true,
      onCaption: (text) => text && this.#say(text),
      onEnd: () => {
        this.#enter("still", "Play again");
        if (!this.#caption.hasChildNodes()) this.#say(root.dataset.caption ?? ""); // A brisk run has told nothing.
        void this.#show();
      },
    });
    this.#caption.append(...words(root.dataset.caption ?? ""));
    root.after(make("div.picture-bar.no-print", root.dataset.run ? this.#button : "", this.#caption));
    const view = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || this.pause());
    view.observe(root);
  }

  /** Draw the still, unless it has been drawn for this width. */
  async update() {
    const width = this.root.parentElement?.clientWidth ?? 0;
    if (this.#state !== "still" || width === 0 || width === this.#drawnWidth) return;
    this.#drawnWidth = width;
    await this.#show();
  }

  pause() {
    if (this.#state === "playing") this.#enter("paused", "Play");
  }

  async #play() {
    const isNew = this.#state === "still";
    for (const player of players) player.pause();
    this.root.scrollIntoView({ block: "nearest" });
    this.#enter("playing", "Pause");
    if (!isNew) return;
    this.#caption.replaceChildren();
    await this.#show(JSON.parse(this.root.dataset.run ?? ""));
  }

  /** @param {"still" | "playing" | "paused"} state @param {string} label */
  #enter(state, label) {
    this.#state = this.#button.dataset.state = state;
    setText(this.#button, label);
    this.figure.picture.pause(state === "paused");
  }

  /** @param {SlidePicture} [run] */
  async #show(run) {
    const { figure } = this;
    try {
      if ("asked" in this.root.dataset)
        figure.still = withoutEmptyParts(figure.still, (await recordingOf(figure.still.recording)).state);
      await figure.show(run);
    } catch {
      this.#enter("still", "Play");
      this.#say(NOT_LOADED);
    }
  }

  /** @param {string} text */
  #say(text) {
    this.#caption.replaceChildren(...words(text));
    announce(this.#caption.textContent ?? "");
  }
}

const main = /** @type {HTMLElement} */ (document.querySelector("main"));
markAll(main);
const players = [...main.querySelectorAll(".sheet-picture[data-picture]")].map(
  (root) => new Player(/** @type {HTMLElement} */ (root)),
);

let drawing = Promise.resolve();
/** Draw one picture at a time, because the server may have to play their runs. */
function update() {
  for (const player of players) drawing = drawing.then(() => player.update()).then(keepTarget);
}

/** Draw pictures that arrive after the page. Printing waits for them too. @param {Promise<HTMLElement[]>} arriving */
export function addPictures(arriving) {
  drawing = drawing.then(async () => {
    const added = (await arriving).map((root) => new Player(root));
    players.push(...added);
    keepTarget();
    for (const player of added) await player.update().then(keepTarget);
  });
}

const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
/** After a reload or Back, the browser restores the reader's own place. */
let hasReaderMoved = arrival?.type !== "navigate";
/** A picture that arrives above the answer that a link leads to would push that answer out of sight. */
function keepTarget() {
  if (!hasReaderMoved) main.querySelector(":target")?.scrollIntoView();
}

for (const name of ["wheel", "pointerdown", "keydown"]) addEventListener(name, () => (hasReaderMoved = true));
update();
addEventListener("resize", update);
document.getElementById("print")?.addEventListener("click", () => drawing.then(() => print()));
