/** What *Write* and *Read* send and say, on a laptop and on the projector. */
import { quoted, spelled } from "../../core/phrases.js";
import { programOf, replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { clientName } from "../../diagram/wording.js";
import { readRoutes } from "./fields.js";

/** A value that *Write* can count on from. */
export const NUMBER = /^\d{1,8}$/;

/** @typedef {{ key?: string, value?: string, client?: string, node?: string, expected?: string, call?: string }} Choices */

export class Requests {
  /** The key of the newest write that wasn't traffic. */
  #lastKey = "";
  /** The highest number written to each key. Heavy traffic pushes old operations out of the state. @type {Map<string, number>} */
  #highest = new Map();
  #run = -1;

  /** @param {Page["store"]} store @param {boolean} namesReader whether *Read* says which node it will ask */
  constructor(store, namesReader) {
    this.store = store;
    this.namesReader = namesReader;
  }

  forget() {
    this.#lastKey = "";
    this.#highest.clear();
  }

  /** Note what has been written. */
  follow() {
    const { whole, run } = this.store;
    if (run !== this.#run) this.forget();
    this.#run = run;
    const own = Object.values(whole?.operations ?? {}).filter(({ background }) => !background);
    for (const { key, value } of own)
      if (NUMBER.test(value ?? ""))
        this.#highest.set(key, Math.max(Number(value), this.#highest.get(key) ?? 0));
    this.#lastKey = own.findLast(({ kind }) => kind !== "read")?.key ?? this.#lastKey;
  }

  /** Return a verb's key. Writes visit the shards in view in turn, and a read follows the last one. @param {string} verb @param {string | null} [given] a task's own */
  keyFor(verb, given) {
    const { whole, showsAll, shard, script } = this.store;
    const inView = whole?.shards.filter((_, each) => showsAll || each === shard) ?? [];
    const keys = inView.flatMap(({ example_key }) => example_key ?? []);
    const first = given ?? script?.key ?? keys[0] ?? "x";
    if (first !== keys[0]) return first;
    if (verb === "read") return this.#lastKey || first;
    return keys[(keys.indexOf(this.#lastKey) + 1) % keys.length];
  }

  /** Return a verb's client. A system may have one that only reads, such as a consumer. @param {string} verb @param {string | null} [given] a task's own */
  clientFor(verb, given) {
    const { labels, names } = this.store.whole?.run ?? {};
    return verb === "read" && labels?.reader && names?.[2] === labels.reader ? "2" : (given ?? "1");
  }

  /** Return a number that hasn't been written to a key yet. @param {string} key */
  valueFor(key) {
    return String((this.#highest.get(key) ?? 0) + 1);
  }

  /**
   * Return the button for `write`, `read` or `delete`.
   * @param {string} verb @param {Choices} choices @param {Partial<Page["stage"]["look"]>} look
   * @returns {{ label: string, commands: string[] }}
   */
  actionFor(verb, choices, look) {
    const {
      key = this.keyFor(verb),
      client = this.clientFor(verb),
      node = "",
      expected = "",
      call = "",
    } = choices;
    const { value = this.valueFor(key) } = choices;
    const { whole, newest } = this.store;
    const name = whole && clientName(whole, /** @type {Page["stage"]["look"]} */ (look), client);
    const by = client === "1" || client === this.clientFor(verb) ? "" : ` as ${name}`;
    const [shownKey, shownValue, shownExpected] = [key, value, expected].map((text) => text && spelled(text));
    if (verb === "read") {
      const from = node || (whole && this.namesReader ? nextReader(whole, client) : "");
      // A read for the leader stays free to follow it elsewhere.
      const asked = whole?.settings.reads === "round-robin" ? from : node;
      return {
        label: `Read ${shownKey}${from && ` from ${readRoutes(wordsOf(newest))[from] ?? from}`}${by}`,
        commands: [`read ${quoted(key)} by ${client}${asked && ` from ${asked}`}`],
      };
    }
    const to = node && ` to ${node}`;
    const sends = (/** @type {string} */ start) => [`${start} by ${client}${to}`];
    if (verb === "delete") return { label: `Delete ${shownKey}`, commands: sends(`delete ${quoted(key)}`) };
    if (call)
      return {
        label: `Write ${shownKey}=${call}${to}${by}`,
        commands: sends(`compute ${quoted(key)} ${call}`),
      };
    const before = /^none$/i.test(expected) ? "none" : quoted(expected);
    return {
      label: `Write ${shownKey}=${shownValue}${expected && ` if ${shownExpected}`}${to}${by}`,
      commands: sends(
        expected ? `cas ${quoted(key)} ${before} ${quoted(value)}` : `write ${quoted(key)} ${quoted(value)}`,
      ),
    };
  }
}

/** Return the node that the next read asks, or "" if that's open. Followers have the first turns. @param {ClusterState} state @param {string} client */
function nextReader(state, client) {
  const { nodes, clients, leaders, links, operations, settings } = state;
  if (leaders.length > 1 || programOf(state)) return "";
  const running = Object.keys(nodes).filter((node) => nodes[node].state === "up" && nodes[node].replicas[0]);
  const leading = running.filter((node) => replicaOf(state, node).role === "leader");
  if (settings.reads === "leader")
    return leading.find((node) => node === clients[client]?.knows[0]) ?? leaders[0] ?? "";
  if (settings.reads !== "round-robin") return "";
  const turns = [...running.filter((node) => !leading.includes(node)), ...leading].filter(
    (node) => replicaOf(state, node).voter && !links[`${client}>${node}`]?.cut,
  );
  const last = Object.values(operations).findLast(({ kind, background }) => kind === "read" && !background);
  return turns[(turns.indexOf(last?.target ?? "") + 1) % turns.length] ?? "";
}
