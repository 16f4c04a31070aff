/** Controls for the live cluster on the wall: the playground, or a student's "what if". */
import { connect } from "../../core/connection.js";
import { byId, make, makeButton, setText } from "../../core/dom.js";
import { Store } from "../../core/store.js";
import { Requests } from "../../panels/controls/requests.js";
import { needsTime, verbsOf } from "../../wall/pictures/verbs.js";
import { redraw } from "./redraw.js";

export class LiveControls {
  #store = new Store();
  #requests = new Requests(this.#store, true);
  /** @type {Connection | null} */
  #connection = null;
  /** @type {SlidePicture["offers"]} */
  #offered;

  constructor() {
    const field = /** @type {HTMLInputElement} */ (byId("live-command"));
    byId("live-form").addEventListener("submit", async (event) => {
      event.preventDefault();
      // A refused command stays, to be corrected.
      if (field.value.trim() && (await this.#run([field.value]))) field.value = "";
    });
    byId("live-pause").onclick = () => this.#connection?.playback(this.#store.isPlaying ? "pause" : "play");
    this.#store.subscribe(() => this.#draw());
  }

  /** @param {ConsoleDocument["live"]} live */
  follow(live) {
    this.#offered = live?.ending?.offers;
    byId("live").hidden = live === null;
    if (live === null) {
      this.#connection?.close();
      this.#connection = null;
      return setText(byId("live-says"), "");
    }
    /** @type {ConnectionListener} */
    const listener = {
      keyframe: (keyframe) => this.#store.takeKeyframe(keyframe),
      frame: (frame) => this.#store.takeFrame(frame) || this.#connection?.resync(),
      status: (_, says) => setText(byId("live-says"), says),
    };
    this.#connection ??= connect(listener, live.page);
  }

  /** Send a button's commands, and let time pass so that they show. @param {string[]} commands */
  async #run(commands) {
    const answer = await this.#connection?.press(commands, { plays: needsTime(this.#store, commands) });
    setText(byId("live-says"), answer?.error?.says ?? "");
    return answer?.ok ?? false;
  }

  #draw() {
    const verbs = verbsOf(this.#requests, this.#offered);
    redraw(byId("live-verbs"), verbs, () => verbs.map((verb, place) => this.#control(verb, `verb-${place}`)));
    const names = Object.entries(this.#store.whole?.run.names ?? {});
    const numbers = names.map(([id, name]) => `${name} is client ${id}`).join(", ");
    setText(byId("live-names"), names.some(([, name]) => name !== "you") ? `In commands, ${numbers}.` : "");
    setText(byId("live-pause"), this.#store.isPlaying ? "Pause" : "Play");
  }

  /** Return a button for a verb, or a list if it has choices. @param {Action} verb @param {string} id */
  #control({ label, kind, commands = [], more, isEarly = false }, id) {
    const look = {
      id,
      className: kind === "move" ? "button primary" : "button",
      ariaDisabled: String(isEarly),
    };
    if (!more) return makeButton(label, () => isEarly || this.#run(commands), look);
    const options = [label, ...more.map((each) => each.label)].map((text) => make("option", text));
    const list = make("select.button", { id, "aria-label": label }, ...options);
    list.addEventListener("change", () => {
      void this.#run(more[list.selectedIndex - 1]?.commands ?? []);
      list.selectedIndex = 0;
    });
    return list;
  }
}
