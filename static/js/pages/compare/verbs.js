/** The verbs of the comparison page. Each acts on every run that it can work in. */
import { block, byId, makeButton, replaceKeepingFocus, setText } from "../../core/dom.js";
import { quoted, spelled } from "../../core/phrases.js";
import { field } from "../../panels/controls/fields.js";
import { promotions } from "../../panels/controls/verbs.js";

const SLOW_US = 1_500_000;
const NO_LEADER = "There’s no leader right now.";

/** @param {string} verb */
export const buttonOf = (verb) => /** @type {HTMLElement} */ (document.querySelector(`[data-verb=${verb}]`));
/** @param {string} id */
const typed = (id) => field(id).value.trim();

export class Verbs {
  /** The runs by name. @type {Record<string, ClusterState>} */
  #runs = {};

  /** @param {Page} page @param {(...commands: string[]) => Promise<boolean>} send */
  constructor(page, send) {
    this.page = page;
    this.send = send;
    buttonOf("write").addEventListener("click", () => this.#write());
    buttonOf("read").addEventListener("click", () => send(`read ${quoted(typed("key"))} from any`));
    buttonOf("kill").addEventListener("click", () => send(...this.#where(hasLeader, "kill leader")));
    byId("split").addEventListener("click", () =>
      byId("split").dataset.verb === "heal"
        ? send("heal")
        : send(...this.#where(hasLeader, "isolate leader")),
    );
    byId("slow").addEventListener("click", () => send(`latency all ${SLOW_US / 1000}ms`));
    byId("options").addEventListener("input", () => this.draw());
    byId("command-form").addEventListener("submit", async (event) => {
      event.preventDefault();
      if (await send(typed("command"))) field("command").value = "";
      this.draw();
    });
  }

  async #write() {
    const value = typed("value");
    const isDone = await this.send(`write ${quoted(typed("key"))} ${quoted(value)}`);
    if (isDone && /^\d{1,8}$/.test(value)) field("value").value = String(Number(value) + 1);
    this.draw();
  }

  /** Return a command for the runs that it's needed in. @param {(state: ClusterState) => boolean} isNeeded @param {string} command */
  #where(isNeeded, command) {
    const all = Object.keys(this.#runs);
    const names = all.filter((name) => isNeeded(this.#runs[name]));
    return names.length === all.length ? [command] : names.map((name) => `${name}: ${command}`);
  }

  /** @param {Record<string, ClusterState>} [runs] */
  draw(runs = this.#runs) {
    this.#runs = runs;
    const states = Object.values(runs);
    skipWrittenValue(states);
    const [key, value] = ["key", "value"].map((id) => typed(id) && spelled(typed(id)));
    const missing = (/** @type {string} */ what) => `Type a ${what} under More first.`;
    setText(buttonOf("write"), `Write ${key}=${value}`);
    block(buttonOf("write"), key === "" ? missing("key") : value === "" ? missing("value") : "");
    setText(buttonOf("read"), `Read ${key}`);
    block(buttonOf("read"), key === "" ? missing("key") : "");
    block(byId("send"), typed("command") === "" ? "Type a command first." : "");
    const isSlow = states.every(({ settings }) => settings.latency === SLOW_US);
    block(byId("slow"), isSlow ? "They’re slow already. Start over to make them fast again." : "");
    const noLeader = states.some(hasLeader) ? "" : NO_LEADER;
    block(buttonOf("kill"), noLeader);
    const isCut = states.some(
      ({ groups, links }) => groups !== null || Object.values(links).some(({ cut }) => cut),
    );
    byId("split").dataset.verb = isCut ? "heal" : "split";
    setText(byId("split"), isCut ? "Heal" : "Split network");
    block(byId("split"), isCut ? "" : noLeader);
    this.#drawRepairs();
  }

  /** Return what the runs need now: a person's promotion, and a restart of the dead. */
  #repairs() {
    const runs = Object.entries(this.#runs);
    const promoted = runs.flatMap(([name, state]) =>
      promotions(this.page, state, 0).map(({ label, commands = [] }) => ({
        label,
        commands: commands.map((command) => `${name}: ${command}`),
      })),
    );
    const nodes = new Set(runs.flatMap(([, state]) => Object.keys(state.nodes)));
    const restarted = [...nodes].map((node) => ({
      label: `Restart ${node}`,
      commands: this.#where((state) => isDead(state, node), `restart ${node}`),
    }));
    return [joined("restart", "Restart all", restarted), joined("promote", "Promote", promoted)].flat();
  }

  #drawRepairs() {
    const repairs = this.#repairs();
    const host = byId("repairs");
    if (host.dataset.for === JSON.stringify(repairs)) return;
    host.dataset.for = JSON.stringify(repairs);
    const hadFocus = host.contains(document.activeElement);
    const buttons = repairs.map(({ verb, label, commands }) =>
      makeButton(label, () => this.send(...commands), { "data-verb": verb }),
    );
    replaceKeepingFocus(host, buttons);
    if (hadFocus && buttons.length === 0) byId("split").focus();
  }
}

/**
 * Return one verb that does all actions of a kind, or none if there's nothing to do.
 * @param {string} verb @param {string} general its label if theirs differ @param {{ label: string, commands: string[] }[]} actions
 */
function joined(verb, general, actions) {
  const needed = actions.filter(({ commands }) => commands.length > 0);
  if (needed.length === 0) return [];
  const label = needed.every((each) => each.label === needed[0].label) ? needed[0].label : general;
  return [{ verb, label, commands: needed.flatMap(({ commands }) => commands) }];
}

/** @param {ClusterState} state */
const hasLeader = ({ leaders }) => leaders[0] !== null;
/** @param {ClusterState} state @param {string} node */
export const isDead = ({ nodes }, node) => nodes[node]?.state === "dead";

/** Count the next value up past those that a story has written, unless the person is typing it. @param {ClusterState[]} states */
function skipWrittenValue(states) {
  const written = states
    .flatMap(({ operations }) => Object.values(operations))
    .filter(({ key, background }) => key === typed("key") && !background)
    .map(({ value }) => value);
  const input = field("value");
  while (input !== document.activeElement && /^\d{1,8}$/.test(input.value) && written.includes(input.value))
    input.value = String(Number(input.value) + 1);
}
