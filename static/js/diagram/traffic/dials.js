/** The dials for the writes and the reads: a slider on each of the traffic's boxes. */
import { make } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { withRate } from "../../core/traffic.js";
import { centred } from "../layout/box.js";
import { set } from "../svg.js";
import { rateOf, sourcesOf } from "./sources.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {(command: string) => Promise<unknown>} Turn gives a command, and settles once it's answered */

/** While a dial moves, its rate is sent at most this often. */
const SEND_EVERY_MS = 200;
/** How far a dial goes, in capacities of one node, and its steps within one capacity. */
const REACH = { write: 3, read: 5 };
const STEPS = 10;
/** Stands in for the capacity of nodes that have no limit. */
const CAPACITY_OTHERWISE = 100;

export class Dials {
  /** @type {Map<string, Dial>} */
  #dials = new Map();

  /** @param {HTMLElement} host @param {Turn} turn */
  constructor(host, turn) {
    this.host = host;
    this.turn = turn;
  }

  /** @param {ClusterState} state @param {Layout | null} layout null while another picture is shown */
  draw(state, layout) {
    const sources = layout?.look.hasDials && layout.tops.clients > 0 ? sourcesOf(state, layout.look) : [];
    const unused = new Map(this.#dials);
    for (const { id, client, kind } of sources) {
      if (kind === undefined || !layout?.clients[id]) continue;
      const key = `${client} ${kind}`;
      const dial = this.#dials.get(key) ?? new Dial(this.host, client, kind, this.turn);
      this.#dials.set(key, dial);
      unused.delete(key);
      dial.draw(state, layout, id);
    }
    for (const [key, { input }] of unused) {
      input.remove();
      this.#dials.delete(key);
    }
  }
}

class Dial {
  /** The command that started this traffic. Its keys and its route stay when the rate changes. */
  #command = "";
  #rate = 0;
  #isSending = false;
  /** @type {Layout | null} */
  #layout = null;

  /** @param {HTMLElement} host @param {string} client @param {"write" | "read"} kind @param {Turn} turn */
  constructor(host, client, kind, turn) {
    this.client = client;
    this.kind = kind;
    this.input = host.appendChild(
      make("input.dial", { type: "range", name: kind, "aria-label": `${capital(kind)}s a second` }),
    );
    this.input.addEventListener("input", () => void this.#send(turn));
  }

  /** Send the dial's rate until the run has the newest. @param {Turn} turn */
  async #send(turn) {
    if (this.#isSending) return;
    this.#isSending = true;
    const { input, kind, client } = this;
    for (let sent = this.#rate; sent !== input.valueAsNumber;) {
      sent = input.valueAsNumber;
      const command = sent > 0 ? withRate(this.#command, () => sent) : `load stop only ${kind}s by ${client}`;
      await Promise.all([turn(command), new Promise((resolve) => setTimeout(resolve, SEND_EVERY_MS))]);
    }
    this.#isSending = false;
    this.#showRate(); // The run may have refused.
  }

  #showRate() {
    if (this.#isSending || this.input.matches(":active")) return;
    this.input.valueAsNumber = this.#rate;
    this.input.ariaValueText = `${this.#rate} a second`;
  }

  /** @param {ClusterState} state @param {Layout} layout @param {string} id its box's */
  draw(state, layout, id) {
    const { input, kind, client } = this;
    const capacity = Number(state.settings.capacity) || CAPACITY_OTHERWISE;
    this.#command = state.clients[client].load_commands[kind] ?? `load ${kind}s 1/s by ${client}`;
    this.#rate = rateOf(state, client, kind);
    if (!this.#isSending && !input.matches(":active"))
      set(input, { max: Math.max(REACH[kind] * capacity, this.#rate), step: Math.ceil(capacity / STEPS) });
    this.#showRate();
    if (layout === this.#layout) return;
    this.#layout = layout;
    const box = layout.clients[id];
    const { x, y, width, height } = centred(box, box.width, box.height);
    const sides = { left: x + 8, top: y + height - 24, width: width - 16, height: 26 };
    for (const [name, units] of Object.entries(sides))
      input.style.setProperty(name, `${units * layout.scale}px`);
  }
}
