/** The lecture's clock, and how it compares with the running order's minutes. */
import { confirmed } from "../../core/choice.js";
import { byId, setText } from "../../core/dom.js";
import { stopwatch } from "../../core/phrases.js";

/** Say how a time compares with the stretch that's planned for the current item. @param {number} seconds @param {number} from @param {number} until */
function paceWords(seconds, from, until) {
  if (seconds >= until + 60) return `${Math.floor((seconds - until) / 60)} min behind`;
  if (seconds <= from - 60) return `${Math.floor((from - seconds) / 60)} min ahead`;
  return seconds < until
    ? `on time, ${Math.ceil((until - seconds) / 60)} min left for this part`
    : "time to move on";
}

export class LectureTimer {
  /** @type {ConsoleDocument | null} */
  #doc = null;
  #heardMs = 0;

  /** @param {HallAct} act */
  constructor(act) {
    byId("clock-switch").onclick = () => act("clock", { state: this.#doc?.clock.running ? "pause" : "run" });
    byId("clock-reset").onclick = async () =>
      (await confirmed("Reset the clock?", "It goes back to 0:00.", "Reset")) &&
      act("clock", { state: "reset" });
    setInterval(() => this.#draw(), 500);
  }

  /** @param {ConsoleDocument} doc */
  set(doc) {
    // Not `performance.now()`: it stands still while a laptop sleeps.
    [this.#doc, this.#heardMs] = [doc, Date.now()];
    this.#draw();
  }

  #draw() {
    if (this.#doc === null) return;
    const { clock, order, item, ended } = this.#doc;
    const seconds = clock.seconds + (clock.running ? Math.max(0, Date.now() - this.#heardMs) / 1000 : 0);
    const pace = paceWords(seconds, clock.planned_seconds - order[item].minutes * 60, clock.planned_seconds);
    const idle = ended ? "ended" : seconds > 0 ? "paused" : "starts with your first press";
    setText(byId("elapsed"), stopwatch(seconds));
    setText(byId("timing"), !clock.running || ended ? idle : clock.total_seconds > 0 ? pace : "");
    byId("timing").classList.toggle("behind", clock.running && seconds >= clock.planned_seconds + 60);
    setText(byId("clock-switch"), clock.running ? "Pause the clock" : "Start the clock");
  }
}
