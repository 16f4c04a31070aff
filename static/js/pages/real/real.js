/** The page of real servers: the playground's controls, with commands that go to the servers themselves. */
import { request } from "../../core/connection.js";
import { byId, make, setText } from "../../core/dom.js";
import { skinOf } from "../../core/vocabulary.js";
import { Controls } from "../../panels/controls/controls.js";
import { download } from "../../panels/sharing/share.js";
import { Twin } from "./twin.js";

/** Commands that menus don't offer here, because only the simulator has them. */
const SIMULATED = /^(add|remove|cas|loss|drop|delay|duplicate|deliver|set (flush|apply|clock)) /;

export class RealPanel {
  /** The request that the servers are working on, in words. */
  #doing = "";
  #isStarting = false;
  /** @type {RealState | undefined} */
  #shown;
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    page.offers = (text) => this.#isLive && !SIMULATED.test(text);
    page.command = (text) => this.#command(text);
    // Real servers can't take a command back, so they get one at a time.
    page.press = async (texts) => {
      for (const text of texts) if (!page.report(await this.#command(text))) return false;
      return true;
    };
    const { restart } = page;
    page.restart = async (options) =>
      options.scenario
        ? restart(options)
        : page.report({ ok: false, error: { says: "Only the simulator can change that setting." } });
    this.controls = new Controls(page);
    this.controls.showSettings(true); // The servers are started there.
    this.twin = new Twin(page);
    const save = (/** @type {string} */ name, /** @type {string} */ room) =>
      download(name, room).catch(({ message }) => page.say(message, "bad"));
    const actions = {
      "start-servers": () => this.#start(),
      "stop-servers": () => this.#ask("stop", "", "stopping…").then(page.report),
      "play-recording": () => page.restart({ scenario: byId("servers").dataset.recording }),
      "save-recording": () => save("recording.jsonl", "real"),
      "save-case": () => save("case.yaml", "twin"),
    };
    for (const [id, act] of Object.entries(actions))
      document.getElementById(id)?.addEventListener("click", act);
    const wanted = location.hash.slice(1).replace("raft", "etcd");
    for (const option of byId("servers").querySelectorAll("option"))
      option.selected ||= option.value === wanted;
  }

  get #isLive() {
    return this.page.store.newest?.real?.is_live ?? false;
  }

  /** @param {string} action @param {string} body @param {string} doing @returns {Promise<RealAnswer>} */
  async #ask(action, body, doing) {
    this.#doing = doing;
    this.change();
    try {
      return await (await request(`real/${action}`, { method: "POST", body })).json();
    } catch {
      return {
        ok: false,
        error: { says: "The server didn’t answer, so this may or may not have happened." },
      };
    } finally {
      this.#doing = "";
      this.change();
    }
  }

  async #start() {
    if (this.#isStarting) return;
    const [{ value, text }] = /** @type {HTMLSelectElement} */ (byId("real-system")).selectedOptions;
    this.#isStarting = true;
    const { error, scenario } = await this.#ask("start", value, `starting ${text}…`);
    this.#isStarting = false;
    setText(byId("real-problem"), error?.says ?? "");
    if (scenario) await this.page.restart({ scenario });
  }

  /** @param {string} text */
  #command(text) {
    const { page } = this;
    if (!this.#isLive) return page.connection.press([text]); // The room says why it refuses.
    // Real servers have only a present.
    page.seek(null);
    page.play();
    return this.#ask("command", text, `${text}…`);
  }

  change() {
    const { store } = this.page;
    const [real, isLive] = [store.state?.real, this.#isLive];
    if (store.newest === null) return;
    if (store.run !== this.#run) this.#begin();
    // Polls can't see confirmations, so a count of them would always be wrong.
    const isBlind = skinOf(store.newest)?.lacks?.includes("polled-confirmations");
    this.page.stage.set({ hides: isBlind ? ["counts"] : [] });
    if (isLive) store.follows = store.viewUs !== null; // Only the past can be shown in slow motion.
    if (document.body.classList.contains("is-live") !== isLive) this.controls.redraw();
    document.body.classList.toggle("is-live", isLive);
    setText(byId("real-status"), this.#doing || (isLive ? "running on this machine" : "a recording"));
    setText(
      byId("beliefs-title"),
      isLive ? "What each server believes" : "What each server believed while it ran",
    );
    const start = document.getElementById("start-servers");
    start?.classList.toggle("primary", !isLive);
    if (start) setText(start, isLive ? "Start over" : "Start");
    if (real !== undefined && real !== this.#shown) show(real, Object.keys(store.newest.nodes));
    this.#shown = real;
    this.controls.change();
    this.twin.change();
  }

  #begin() {
    const { page } = this;
    this.#run = page.store.run;
    // After a restart of the server, the room can come back with a simulated run.
    if (!page.store.newest?.real) return byId("play-recording").click();
    page.playback(this.#isLive ? "steady" : "follow");
    /** @type {HTMLDetailsElement} */ (byId("sight")).open = !this.#isLive;
  }
}

/** @param {RealState} real @param {string[]} nodes */
function show(real, nodes) {
  setText(byId("real-title"), `Real ${real.server}`);
  for (const name of /** @type {const} */ (["seen", "inferred", "unseen"]))
    byId(`sight-${name}`).replaceChildren(...real[name].map((sentence) => make("li", sentence)));
  byId("belief-list").replaceChildren(
    ...nodes.map((node) => {
      const { says = `${node}: no answer`, truth = "" } = real.beliefs[node] ?? {};
      return make("li", says, " ", truth && make("mark", `In fact: ${truth}`));
    }),
  );
}
