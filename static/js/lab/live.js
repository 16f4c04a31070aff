/** *Play with it*: the learner's cluster runs in the sandbox, just ahead of the picture, and takes commands. */
import { announce } from "../core/announcer.js";
import { byId, makeButton, replaceKeepingFocus, setText } from "../core/dom.js";

/** The run is kept this far ahead of the picture. */
const AHEAD_US = 40_000;
/** The page keeps all of a run's steps, so it can't go on for ever. */
const RUN_SECONDS_MAX = 300;

export class LiveCluster {
  isOpen = false;
  #isAsking = false;
  #value = 1;
  #buttons = "";
  #caption = "";

  /**
   * @param {import("./sandbox.js").Sandbox} sandbox @param {import("./player.js").RunPlayer} player
   * @param {{ raised(problem: LabProblem): void, failed(problem: unknown): void }} listener
   */
  constructor(sandbox, player, listener) {
    this.sandbox = sandbox;
    this.player = player;
    this.listener = listener;
    byId("lab-command").addEventListener("submit", async (event) => {
      event.preventDefault();
      const field = /** @type {HTMLInputElement} */ (byId("lab-line"));
      if (await this.#command(field.value)) field.value = "";
    });
  }

  /** Show a run that the sandbox has opened. @param {LabStory} run @param {number} unusedValue */
  open(run, unusedValue) {
    [this.isOpen, this.#value] = [true, unusedValue];
    byId("lab-live").hidden = false;
    setText(byId("lab-refusal"), "");
    this.player.show(run);
  }

  close() {
    this.isOpen = false;
    byId("lab-live").hidden = true;
  }

  /** Keep the run ahead of the picture, and the buttons in step with it. */
  follow() {
    const { run, state, atUs, isPlaying } = this.player;
    if (!this.isOpen || run === null || state === null) return;
    this.#offer(state);
    const caption = byId("lab-caption").textContent ?? "";
    if (isPlaying && caption !== this.#caption) announce(caption);
    this.#caption = caption;
    if (isPlaying && atUs >= RUN_SECONDS_MAX * 1e6) {
      setText(
        byId("lab-refusal"),
        "This run has reached its limit. Choose Break it, then Play with it for a new one.",
      );
      return this.player.play(false);
    }
    if (!isPlaying || this.#isAsking || run.now_us - atUs > AHEAD_US) return;
    this.#isAsking = true;
    void this.#ask("advance", atUs + 2 * AHEAD_US).finally(() => (this.#isAsking = false));
  }

  /** @param {ClusterState} state */
  #offer({ nodes, leaders: [leader], groups, links }) {
    const dead = Object.keys(nodes).filter((name) => nodes[name].state === "dead");
    const isLed = leader !== null && !dead.includes(leader);
    const isSplit = groups !== null || Object.keys(links).length > 0;
    /** @type {[string, () => string][]} */
    const verbs = [
      ["Write", () => `write x ${this.#value++}`],
      ["Read", () => "read x"],
      ["Kill leader", () => `kill ${isLed ? leader : "leader"}`],
      isSplit ? ["Heal network", () => "heal"] : ["Split network", () => `isolate ${leader ?? "leader"}`],
    ];
    for (const name of dead) verbs.push([`Restart ${name}`, () => `restart ${name}`]);
    const buttons = JSON.stringify([leader, isLed, verbs]);
    if (buttons === this.#buttons) return;
    this.#buttons = buttons;
    replaceKeepingFocus(
      byId("lab-verbs"),
      verbs.map(([words, line]) => makeButton(words, () => this.#command(line()))),
    );
  }

  /** Carry out a command at the run's newest moment, and return whether it was taken. @param {string} line */
  async #command(line) {
    const answer = await this.#ask("command", line);
    setText(byId("lab-refusal"), answer?.refusal ?? "");
    if (answer === null || answer.refusal !== null) return false;
    this.player.resume(2 * AHEAD_US);
    return true;
  }

  /** @param {string} name @param {unknown} value */
  async #ask(name, value) {
    const { run } = this.player;
    const isCurrent = () => this.isOpen && run === this.player.run;
    try {
      /** @type {LabNews} */
      const answer = await this.sandbox.ask(name, value);
      if (!isCurrent()) return null;
      this.player.extend(answer);
      if (answer.problem) this.listener.raised(answer.problem);
      return answer;
    } catch (problem) {
      if (isCurrent()) this.listener.failed(problem);
      return null;
    }
  }
}
