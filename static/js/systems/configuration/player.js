/** Plays one try of the table on the stage, and marks each of its steps as the run reaches it. */
import { address } from "../../core/connection.js";
import { byId, make, setText } from "../../core/dom.js";
import { timestamp } from "../../core/phrases.js";
import { openLink, whenReady } from "../../links/opening.js";

/** A try that would take longer to watch is played faster. */
const WATCH_SECONDS = 15;
const SPEEDS = [1, 2, 5, 10, 20];

export class Player {
  /** @type {FaultTry | null} */
  #run = null;
  /** The cell whose try it is. @type {HTMLElement | null} */
  #cell = null;
  /** Counts the starts, so that an overtaken one does nothing more. */
  #starts = 0;
  /** False while the stage still has an earlier run. */
  #isStaged = false;
  /** True until the try has been played to its end. */
  #stopsAtEnd = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("again").addEventListener("click", () => void this.#play());
    byId("back").addEventListener("click", () => this.#cell?.focus());
    void whenReady(page).then(() => this.isOpen || page.playback("pause"));
  }

  get isOpen() {
    return this.#run !== null;
  }

  /**
   * Play the try that somebody has chosen, and go to the stage unless it's beside the table.
   * @param {HTMLElement} cell @param {string} title @param {FaultTry} run
   */
  choose(cell, title, run) {
    this.open(cell, title, run);
    if (byId("back").offsetParent === null) return;
    byId("run-title").focus({ preventScroll: true });
    byId("run").scrollIntoView();
  }

  /** @param {HTMLElement} cell @param {string} title @param {FaultTry} run */
  open(cell, title, run) {
    this.#cell?.removeAttribute("aria-current");
    cell.setAttribute("aria-current", "true");
    [this.#cell, this.#run] = [cell, run];
    setText(byId("run-title"), title);
    byId("open").setAttribute("href", address(`play?${run.link}`));
    byId("steps").replaceChildren(
      ...run.steps.map(({ at_us, says, is_fault }) => {
        const words = make("span", ...(is_fault ? [make("b", "Fault: ")] : []), says);
        return make("li", make("small", timestamp(at_us)), " ", words);
      }),
    );
    byId("run").hidden = false;
    void this.#play();
  }

  close() {
    if (this.isOpen) this.page.playback("pause");
    [this.#run, this.#isStaged] = [null, false];
    this.#starts++;
    byId("run").hidden = true;
  }

  /** Mark the steps that the stage has reached, and stop after the last one. */
  change() {
    const { store } = this.page;
    if (this.#run === null || !this.#isStaged) return;
    const { steps, end_us } = this.#run;
    [...byId("steps").children].forEach((item, number) =>
      item.toggleAttribute("data-reached", steps[number].at_us <= store.shownUs),
    );
    if (!this.#stopsAtEnd || store.nowUs < end_us) return;
    this.#stopsAtEnd = false;
    this.page.playback("pause");
  }

  async #play() {
    const { page } = this;
    const [run, start] = [this.#run, ++this.#starts];
    this.#isStaged = this.#stopsAtEnd = false;
    if (run === null || !(await openLink(page, `${run.link}&look=0`)) || start !== this.#starts) return;
    const speed = SPEEDS.find((each) => run.end_us / 1e6 / each <= WATCH_SECONDS) ?? SPEEDS.at(-1);
    page.report(await page.connection.playback("speed", speed));
    if (start !== this.#starts) return;
    this.#isStaged = true;
    this.#stopsAtEnd = page.report(await page.connection.playback("play"));
  }
}
