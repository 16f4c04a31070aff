/** The dials for the writes and the reads: a slider's handle on each meter of the clients' bar. */
import { make } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { KINDS, withRate } from "../../core/traffic.js";
import { set } from "../svg.js";
import { rateOf } from "./sources.js";

/** @import { Layout } from "../layout/layout.js" */
/** @typedef {(command: string) => Promise<unknown>} Turn gives a command, and settles once it's answered */

export const HANDLE_RADIUS = 8;
/** While a dial moves, its rate is sent at most this often. */
const SEND_EVERY_MS = 200;
/** How far a dial goes, in capacities of one node, and its steps within one capacity. */
const REACH = { write: 3, read: 5 };
const STEPS = 10;
/** Stands in for the capacity of nodes that have no limit. The second takes over at the end of the first one's range. */
const CAPACITIES_OTHERWISE = [20, 100];

/**
 * Return a dial's range, and its rate: that of all clients together. It changes the traffic of one client, which is
 * the last one that sends some, or else has done so.
 * @param {ClusterState} state @param {"write" | "read"} kind
 */
export function dialOf(state, kind) {
  const clients = Object.keys(state.clients);
  const client =
    clients.findLast((each) => rateOf(state, each, kind) > 0) ??
    clients.findLast((each) => state.clients[each].load_commands[kind]) ??
    clients[clients.length - 1];
  const rate = clients.reduce((sum, each) => sum + rateOf(state, each, kind), 0);
  const [small, large] = CAPACITIES_OTHERWISE;
  const capacity = Number(state.settings.capacity) || (rate < REACH[kind] * small ? small : large);
  return {
    client,
    rate,
    others: rate - rateOf(state, client, kind),
    max: Math.max(REACH[kind] * capacity, rate),
    step: Math.ceil(capacity / STEPS),
    /** The command that started this traffic. Its keys and its route stay when the rate changes. */
    command: state.clients[client].load_commands[kind] ?? `load ${kind}s 1/s by ${client}`,
  };
}

export class Dials {
  /** @type {Dial[]} */
  #dials = [];

  /** @param {HTMLElement} host @param {Turn} turn */
  constructor(host, turn) {
    this.host = host;
    this.turn = turn;
  }

  /** @param {ClusterState} state @param {Pick<Layout, "look" | "bar" | "scale"> | null} layout null while another picture is shown */
  draw(state, layout) {
    if (!layout?.look.hasDials || !layout.bar || layout.bar.box.y < 0) {
      for (const { input } of this.#dials.splice(0)) input.remove();
      return;
    }
    if (this.#dials.length === 0) this.#dials = KINDS.map((kind) => new Dial(this.host, kind, this.turn));
    for (const dial of this.#dials) dial.draw(state, layout.bar.meters[dial.kind], layout.scale);
  }
}

class Dial {
  /** @type {ReturnType<typeof dialOf> | null} */
  #dial = null;
  #isSending = false;
  /** @type {import("../layout/box.js").Box | null} */
  #box = null;

  /** @param {HTMLElement} host @param {"write" | "read"} kind @param {Turn} turn */
  constructor(host, kind, turn) {
    this.kind = kind;
    this.input = host.appendChild(
      make("input.dial", { type: "range", name: kind, "aria-label": `${capital(kind)}s a second` }),
    );
    this.input.addEventListener("input", () => void this.#send(turn));
  }

  /** Send the dial's rate until the run has the newest. @param {Turn} turn */
  async #send(turn) {
    if (this.#isSending || this.#dial === null) return;
    this.#isSending = true;
    const { input, kind } = this;
    const { client, others, command } = this.#dial;
    for (let sent = this.#dial.rate; sent !== input.valueAsNumber;) {
      sent = input.valueAsNumber;
      const own = Number((sent - others).toPrecision(3));
      const line = own > 0 ? withRate(command, () => own) : `load stop only ${kind}s by ${client}`;
      await Promise.all([turn(line), new Promise((resolve) => setTimeout(resolve, SEND_EVERY_MS))]);
    }
    this.#isSending = false;
    this.#showRate(); // The run may have refused.
  }

  #showRate() {
    if (this.#isSending || this.#dial === null || this.input.matches(":active")) return;
    const { rate, max, step } = this.#dial;
    set(this.input, { max, step });
    this.input.valueAsNumber = rate;
    this.input.ariaValueText = `${rate} a second`;
  }

  /** @param {ClusterState} state @param {import("../layout/box.js").Box} box its meter's @param {number} scale */
  draw(state, box, scale) {
    this.#dial = dialOf(state, this.kind);
    this.#showRate();
    if (box === this.#box) return;
    this.#box = box;
    const sizes = {
      left: box.x,
      top: box.y + box.height - 23,
      width: box.width,
      height: 26,
      "--radius": HANDLE_RADIUS,
    };
    for (const [name, units] of Object.entries(sizes))
      this.input.style.setProperty(name, `${units * scale}px`);
  }
}
