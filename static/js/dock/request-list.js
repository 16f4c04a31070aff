/** Every read and write that the page knows of, in all shards. Each step is read once. */
import { ofShard } from "../core/state.js";
import { operationAt, SpaceTime } from "../diagram/spacetime/model.js";

/** @typedef {Operation & { label?: string }} ListedRequest one that only the ledger knows has a label for its key and value */

/** Return the server's counts for the whole run, by filter. Requests are numbered from 1. @param {ClusterState} state @returns {Record<string, number>} */
export const totalsOf = ({ clients, costs, stale_count = 0, failed_count = 0 }) => ({
  all: Math.max(0, ...Object.values(clients).map(({ last }) => last ?? 0)),
  lost: costs?.total.lost ?? 0,
  stale: stale_count,
  failed: failed_count,
});

export class RequestList {
  #model = new SpaceTime();
  /** @type {Step[] | null} */
  #steps = null;
  #readCount = 0;

  /**
   * Return the requests as they were at a time, newest first.
   * @param {Page["store"]} store @param {number} us @param {LifeLine[]} lost the writes lost by then
   * @returns {ListedRequest[]}
   */
  at(store, us, lost) {
    this.#read(store);
    const called = this.#model.courses.filter(({ from_us }) => from_us <= us);
    const requests = new Map(called.map((course) => [course.operation.id, operationAt(course, us)]));
    for (const line of lost) {
      const { operation: id, confirmed_by: node, lost_because } = line;
      const known = requests.get(id) ?? { ...line, id, node, kind: "write" };
      requests.set(id, /** @type {ListedRequest} */ ({ ...known, lost: true, lost_because }));
    }
    return [...requests.values()].sort((a, b) => b.id - a.id);
  }

  /** @param {Page["store"]} store */
  #read(store) {
    if (store.steps !== this.#steps) {
      [this.#steps, this.#readCount, this.#model] = [store.steps, 0, new SpaceTime()];
      const first = /** @type {ClusterState} */ (store.stateAt(-1));
      this.#model.begin({ ...ofShard(first, 0), operations: first.operations }, 0);
    }
    for (const step of store.steps.slice(this.#readCount)) {
      const patches = step.patches.filter(([, path]) => path[0] === "operations");
      // Other names would make the model look for the nodes' patches.
      const name = step.name === "operation.started" ? step.name : "";
      if (patches.length > 0) this.#model.add({ ...step, name, patches });
    }
    this.#readCount = store.steps.length;
  }
}
