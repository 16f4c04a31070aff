/** The number of nodes. A cluster changes by one node at a time, so quick presses wait their turn. */
import { byId, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { skinOf, wordsOf } from "../../core/vocabulary.js";
import { offer } from "./fields.js";
import { editLogs } from "./logs-dialog.js";
import { restartWith } from "./restart.js";

const NODES_MIN = 2;
const LAST_NODE = "I";

export class NodeCount {
  /** How many nodes are still to be added, or removed if it's negative. */
  #due = 0;
  #isSending = false;
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("add-node").addEventListener("click", () => this.#press(1));
    byId("remove-node").addEventListener("click", () => this.#press(-1));
  }

  /** @param {1 | -1} change */
  #press(change) {
    const { page } = this;
    const state = /** @type {ClusterState} */ (page.store.whole);
    if (isFixed(state)) return void this.#restart(state, change);
    if (state.given && state.leaders[0] === null && !page.store.lesson) {
      const why = "Only a leader can add or remove a node. To start with more or fewer, add or remove a row.";
      return editLogs(page, why);
    }
    this.#due += change;
    const waitsFor = changing(state);
    if (waitsFor && this.#due !== 0)
      page.say(
        `${capital(wordsOf(page.store.newest).nodes)} come and go one at a time. The next one waits for ${waitsFor}.`,
      );
    this.draw();
  }

  /** @param {ClusterState} state @param {1 | -1} change */
  async #restart(state, change) {
    const { page } = this;
    const nodes = Object.keys(state.nodes).length + change;
    const parameter = state.run.labels?.shard_count;
    const shards = parameter ? { [parameter]: String(state.settings.shards) } : {};
    if (await restartWith(page, { nodes, ...shards }))
      page.say(
        `This is a new cluster: resizing a running one isn’t modelled for ${state.run.title ?? "this program"}.`,
      );
  }

  /** @param {string} command */
  async #send(command) {
    const change = Math.sign(this.#due);
    this.#isSending = true;
    const isAccepted = await this.page.send(command);
    this.#isSending = false;
    this.#due = isAccepted ? this.#due - change : 0;
    this.#run = this.page.store.run;
    this.draw();
  }

  draw() {
    const { page } = this;
    const { whole: state, run } = page.store;
    if (state === null || this.#isSending) return;
    if (run !== this.#run) [this.#run, this.#due] = [run, 0];
    const staying = Object.keys(state.nodes).filter((node) => !isLeaving(state, node));
    const last = staying.findLast((node) => !state.leaders.includes(node)) ?? staying.at(-1);
    const [add, remove] = [`add ${state.next_node ?? LAST_NODE}`, `remove ${last}`];
    const count = staying.length + this.#due;
    const namesLeft = state.next_node ? LAST_NODE.charCodeAt(0) - state.next_node.charCodeAt(0) + 1 : 0;
    const full =
      namesLeft > this.#due ? "" : `The names A to ${LAST_NODE} are all used. Start over to free them.`;
    const needsLeader = !isFixed(state) && !state.given && !state.settings["replication-factor"];
    const vacant =
      needsLeader && state.leaders.includes(null) ? `There’s no ${wordsOf(state).leader} right now.` : "";
    offer(page, byId("add-node"), add, full || vacant);
    offer(
      page,
      byId("remove-node"),
      remove,
      count > NODES_MIN ? vacant : `A cluster needs two ${wordsOf(state).nodes}.`,
    );
    // A new cluster would end a lesson.
    const isOffered = (page.offers(add) || page.offers(remove)) && !(isFixed(state) && page.store.lesson);
    // In a lesson, a single node only gets the verb *Add a copy*.
    byId("node-stepper").hidden = !isOffered || (count === 1 && !page.offers(remove));
    setText(byId("nodes-title"), capital(wordsOf(state).nodes));
    setText(byId("node-count"), String(count));
    if (this.#due !== 0 && !changing(state)) void this.#send(this.#due > 0 ? add : remove);
  }
}

/** Return whether a running cluster keeps its nodes. @param {ClusterState} state */
export const isFixed = (state) => skinOf(state)?.fetches ?? programOf(state) !== "";

/** @param {ClusterState} state @param {string} node */
const isLeaving = (state, node) => state.nodes[node].replicas.some((replica) => replica?.leaving);

/** Return the node that's still joining or leaving, if there's one. @param {ClusterState} state */
const changing = (state) =>
  Object.keys(state.nodes).find((node) =>
    state.nodes[node].replicas.some((replica) => replica !== null && (replica.leaving || !replica.voter)),
  );
