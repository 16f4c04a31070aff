// @ts-check
/** The verbs of the comparison page. Each acts on every run that it can work in. */
import { block, byId, makeButton, replaceKeepingFocus, setText } from "../../core/dom.js";
import { quoted, spelled } from "../../core/phrases.js";
import { field } from "../../panels/fields.js";

const NO_LEADER = "There’s no leader right now.";

/** @param {string} verb */
export const buttonOf = (verb) => /** @type {HTMLElement} */ (document.querySelector(`[data-verb=${verb}]`));
/** @param {string} id */
const typed = (id) => field(id).value.trim();

export class Verbs {
  /** The runs by name. @type {Record<string, ClusterState>} */
  #runs = {};

  /** @param {(...commands: string[]) => Promise<boolean>} send */
  constructor(send) {
    this.send = send;
    buttonOf("write").addEventListener("click", () => this.#write());
    buttonOf("read").addEventListener("click", () => send(`read ${quoted(typed("key"))} from any`));
    buttonOf("kill").addEventListener("click", () => send(...this.#where(hasLeader, "kill leader")));
    byId("split").addEventListener("click", () =>
      byId("split").dataset.verb === "heal"
        ? send("heal")
        : send(...this.#where(hasLeader, "isolate leader")),
    );
    byId("slow").addEventListener("click", () => send("latency all 1500ms"));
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
    const [key, value] = ["key", "value"].map((id) => typed(id) && spelled(typed(id)));
    const missing = (/** @type {string} */ what) => `Type a ${what} under More first.`;
    setText(buttonOf("write"), `Write ${key}=${value}`);
    block(buttonOf("write"), key === "" ? missing("key") : value === "" ? missing("value") : "");
    setText(buttonOf("read"), `Read ${key}`);
    block(buttonOf("read"), key === "" ? missing("key") : "");
    block(byId("send"), typed("command") === "" ? "Type a command first." : "");
    const noLeader = states.some(hasLeader) ? "" : NO_LEADER;
    block(buttonOf("kill"), noLeader);
    const isFaulty = states.some(({ groups, links }) => groups !== null || Object.keys(links).length > 0);
    byId("split").dataset.verb = isFaulty ? "heal" : "split";
    setText(byId("split"), isFaulty ? "Heal" : "Split network");
    block(byId("split"), isFaulty ? "" : noLeader);
    this.#drawRepairs();
  }

  #drawRepairs() {
    const dead = Object.values(this.#runs).flatMap((state) =>
      Object.keys(state.nodes).filter((node) => isDead(state, node)),
    );
    const nodes = [...new Set(dead)].sort();
    const host = byId("repairs");
    if (host.dataset.for === nodes.join()) return;
    host.dataset.for = nodes.join();
    const restart = () =>
      this.send(...nodes.flatMap((node) => this.#where((state) => isDead(state, node), `restart ${node}`)));
    const label = `Restart ${nodes.length > 1 ? "all" : nodes[0]}`;
    const hadFocus = host.contains(document.activeElement);
    replaceKeepingFocus(
      host,
      nodes.length > 0 ? [makeButton(label, restart, { "data-verb": "restart" })] : [],
    );
    if (hadFocus && nodes.length === 0) byId("split").focus();
  }
}

/** @param {ClusterState} state */
const hasLeader = ({ leaders }) => leaders[0] !== null;
/** @param {ClusterState} state @param {string} node */
export const isDead = ({ nodes }, node) => nodes[node]?.state === "dead";
