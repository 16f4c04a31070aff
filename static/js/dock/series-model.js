/** The data behind the Charts tab, built up from steps: each follower's lag, and the answers. */
import { difference, writesAmong } from "../core/state.js";
import { firstAfter } from "../core/store.js";

/** @import { Sample } from "../diagram/charts/curves.js" */
/** @import { SpaceTime } from "../diagram/spacetime/model.js" */

/** Rates are averaged over this long. */
const RATE_WINDOW_US = 1_000_000;

export class Series {
  /** @type {Map<string, Sample[]>} by node: entries missing compared with the leader; null for the leader, for dead nodes and without a leader */
  lags = new Map();
  /** @type {Map<string, Sample[]>} by node: entries received but not applied; null for dead nodes */
  waiting = new Map();
  /** @type {Map<string, Sample[]>} by node: both of these together */
  behind = new Map();
  /** When a lag last changed. */
  changedUs = 0;
  /** @type {TrafficSample[]} the state itself only has the newest */
  traffic = [];
  /** @type {Record<string, { at_us: number }[]>} by kind */
  #answers = { write: [], read: [] };

  /** @type {Map<string, { places: Entry[], applied: number, isDead: boolean }>} */
  #logs = new Map();
  /** @type {Map<string, Operation>} operations that haven't ended */
  #pending = new Map();

  /** @param {ClusterState} state @param {SpaceTime} space the model at that time @param {number} us */
  begin(state, space, us) {
    for (const id in state.nodes) this.#addNode(id, state.nodes[id]);
    for (const id in state.operations) this.#pending.set(id, state.operations[id]);
    this.#note(space.leader, us);
  }

  /** @param {Step} step @param {SpaceTime} space the model, including this step */
  add(step, space) {
    let isMoved = false;
    for (const [kind, path, value] of step.patches) {
      if (path[0] === "nodes") isMoved = this.#onNode(kind, path, value) || isMoved;
      else if (path[1] === "samples" && path.length === 3)
        this.traffic.push(/** @type {TrafficSample} */ (value));
      else if (path[0] === "operations" && kind === "=") {
        if (path.length === 2) this.#pending.set(String(path[1]), /** @type {Operation} */ (value));
        else if (path[2] === "outcome" && value !== "pending")
          this.#end(String(path[1]), value === "ok", step.at_us);
      }
    }
    if (isMoved) this.#note(space.leader, step.at_us);
  }

  /** @param {string} id @param {boolean} isAnswered @param {number} us */
  #end(id, isAnswered, us) {
    const operation = this.#pending.get(id);
    if (operation === undefined) return;
    if (isAnswered) this.#answers[operation.kind === "read" ? "read" : "write"].push({ at_us: us });
    this.#pending.delete(id);
  }

  /** @param {string} id @param {NodeState} node */
  #addNode(id, node) {
    const replica = /** @type {Replica} */ (node.replicas[0]);
    this.#logs.set(id, {
      places: [...replica.log],
      applied: replica.applied_index,
      isDead: node.state === "dead",
    });
  }

  /** @param {Patch[0]} kind @param {Path} path @param {unknown} value @returns {boolean} whether a lag may have changed */
  #onNode(kind, path, value) {
    const id = String(path[1]);
    if (path.length === 2) {
      // A new node's log is filled by later patches.
      if (kind === "=") this.#logs.set(id, { places: [], applied: 0, isDead: false });
      else this.#logs.delete(id);
      return true;
    }
    const log = this.#logs.get(id);
    if (log === undefined) return false;
    if (path[2] === "state") log.isDead = value === "dead";
    if (path[2] === "state" || path[4] === "role" || path[4] === "term") return true;
    if (path[3] === 0 && path[4] === "applied_index") {
      log.applied = Number(value);
      return true;
    }
    if (path[4] !== "log" || path[3] !== 0 || path.length !== 5) return false;
    if (kind === "+") log.places.push(/** @type {Entry} */ (value));
    else if (kind === "<") log.places.length = Number(value);
    else if (kind === ">") log.places.splice(0, Number(value));
    return true;
  }

  /** Record the current lags. @param {string | null} leader @param {number} us */
  #note(leader, us) {
    this.changedUs = us;
    const ours = leader === null ? undefined : this.#logs.get(leader)?.places;
    for (const [id, log] of this.#logs) {
      const missing =
        ours === undefined || id === leader || log.isDead ? null : difference(ours, log.places).missing;
      const waiting = log.isDead ? null : (log.places.at(-1)?.index ?? 0) - log.applied;
      note(this.lags, id, us, missing);
      note(this.waiting, id, us, waiting);
      const writes = writesAmong(ours ?? [], missing ?? 0) + writesAmong(log.places, waiting ?? 0);
      note(this.behind, id, us, missing === null ? null : writes);
    }
    for (const samples of [this.lags, this.waiting, this.behind])
      for (const id of samples.keys()) if (!this.#logs.has(id)) note(samples, id, us, null);
  }

  /** Return the answers in the second before, for traffic that's too light for the server to sample. @param {string} kind @param {number} untilUs @returns {Sample[]} */
  rates(kind, untilUs) {
    const answers = this.#answers[kind];
    return [0, ...answers.flatMap(({ at_us }) => [at_us, at_us + RATE_WINDOW_US])]
      .filter((us) => us <= untilUs)
      .sort((a, b) => a - b)
      .map((us) => ({
        at_us: us,
        value: firstAfter(answers, us) - firstAfter(answers, us - RATE_WINDOW_US),
      }));
  }
}

/** Record a node's value from a time on, if it has changed. @param {Map<string, Sample[]>} all @param {string} id @param {number} us @param {number | null} value */
function note(all, id, us, value) {
  let samples = all.get(id);
  if (samples === undefined) all.set(id, (samples = []));
  const before = samples[samples.length - 1];
  if (before?.value === value) return;
  if (before?.at_us === us) before.value = value;
  else samples.push({ at_us: us, value });
}
