/** *Write* and *Read*, and the options behind their arrows: key, value, client and node. */
import { byId, placeBeside, setText } from "../../core/dom.js";
import { quoted, spelled } from "../../core/phrases.js";
import { programOf, replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { clientName, numberedLabel } from "../../diagram/wording.js";
import { field, fill, list, offer, readRoutes } from "./fields.js";

/** A value that *Write* can count on from. */
const NUMBER = /^\d{1,8}$/;

/** @param {string} verb */
const buttonOf = (verb) => /** @type {HTMLElement} */ (document.querySelector(`[data-verb=${verb}]`));
/** @param {string} id */
const typed = (id) => field(id).value.trim();

export class Operations {
  /** True once the person has typed a value. Until then, it's the next unused number. */
  #hasOwnValue = false;
  #hasOwnKey = false;
  #hasOwnClient = false;
  /** The key of the newest write that wasn't traffic. */
  #lastKey = "";
  /** The highest number written to each key. Heavy traffic pushes old operations out of the state. @type {Map<string, number>} */
  #highest = new Map();
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const form = byId("operations");
    for (const verb of ["write", "read"]) {
      buttonOf(verb).addEventListener("click", () => this.#send(verb));
      byId(`${verb}-options`).addEventListener("click", () => this.#showOptionsOf(verb));
    }
    form.addEventListener("toggle", () => {
      if (form.matches(":popover-open")) placeBeside(form, buttonOf(form.dataset.shows ?? "write"));
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#send(form.dataset.shows ?? "write");
    });
    form.addEventListener("input", ({ target }) => {
      if (target === field("value")) this.#hasOwnValue = true;
      if (target === field("key")) this.#hasOwnKey = true;
      if (target === list("clients")) this.#hasOwnClient = true;
      this.draw();
    });
    byId("delete").addEventListener("click", () => this.#send("delete"));
    document.addEventListener("verbs:aim", (event) => this.#aim(/** @type {CustomEvent} */ (event).detail));
    document.addEventListener("lesson:step", () => this.#reset());
  }

  /** @param {string} verb */
  #showOptionsOf(verb) {
    byId("operations").dataset.shows = verb;
    this.draw();
  }

  /** Choose options for the person. @param {{ verb: string, key?: string, client?: string, node?: string }} options */
  #aim({ verb, key, client, node }) {
    this.draw(); // A new run resets the options, so let it do that first.
    this.#hasOwnKey ||= key !== undefined;
    this.#hasOwnClient ||= client !== undefined;
    if (key !== undefined) field("key").value = key;
    if (client !== undefined) list("clients").value = client;
    if (node !== undefined) list(verb === "read" ? "reads" : "write-to").value = node;
    this.draw();
  }

  #reset() {
    this.#hasOwnValue = this.#hasOwnKey = this.#hasOwnClient = false;
    this.#lastKey = "";
    this.#highest.clear();
    field("expected").value = list("reads").value = list("write-to").value = list("function").value = "";
    this.draw();
  }

  /** Return a verb's key. Writes visit the shards in view in turn, and a read follows the last one. @param {string} verb */
  #keyFor(verb) {
    if (this.#hasOwnKey) return typed("key");
    const { whole, showsAll, shard } = this.page.store;
    const inView = whole?.shards.filter((_, each) => showsAll || each === shard) ?? [];
    const keys = inView.flatMap(({ example_key }) => example_key ?? []);
    const first = ofTask("key") ?? keys[0] ?? field("key").defaultValue;
    if (first !== keys[0]) return first;
    if (verb === "read") return this.#lastKey || first;
    return keys[(keys.indexOf(this.#lastKey) + 1) % keys.length];
  }

  /** Return a verb's client. A system may have one that only reads, such as a consumer. @param {string} verb */
  #clientFor(verb) {
    if (this.#hasOwnClient) return list("clients").value;
    const { labels, names } = this.page.store.whole?.run ?? {};
    if (verb === "read" && labels?.reader && names?.[2] === labels.reader) return "2";
    return ofTask("client") ?? "1";
  }

  /** Return the command for `write`, `read` or `delete`, with the chosen options. @param {string} verb */
  #command(verb) {
    const [key, client] = [this.#keyFor(verb), this.#clientFor(verb)];
    const [value, expected] = ["value", "expected"].map(typed);
    const { whole } = this.page.store;
    // A read for the leader stays free to follow it elsewhere.
    const inTurn = whole?.settings.reads === "round-robin" ? nextReader(whole, client) : "";
    const node = verb === "read" ? list("reads").value || inTurn : list("write-to").value;
    const route = `by ${client}${node && ` ${verb === "read" ? "from" : "to"} ${node}`}`;
    if (verb !== "write") return `${verb} ${quoted(key)} ${route}`;
    if (list("function").value) return `compute ${quoted(key)} ${list("function").value} ${route}`;
    if (expected === "") return `write ${quoted(key)} ${quoted(value)} ${route}`;
    return `cas ${quoted(key)} ${/^none$/i.test(expected) ? "none" : quoted(expected)} ${quoted(value)} ${route}`;
  }

  /** @param {string} verb */
  async #send(verb) {
    const value = typed("value");
    if (!(await this.page.send(this.#command(verb)))) return;
    byId("operations").hidePopover();
    if (verb !== "write") return;
    field("expected").value = "";
    if (this.#hasOwnValue && NUMBER.test(value)) field("value").value = String(Number(value) + 1);
    this.draw();
  }

  draw() {
    const { page } = this;
    const { whole: state, run } = page.store;
    if (state === null) return;
    if (run !== this.#run) {
      this.#run = run;
      return this.#reset();
    }
    fillRoutes(state, this.page.stage.look);
    for (const { key, value, background } of Object.values(state.operations))
      if (!background && NUMBER.test(value ?? ""))
        this.#highest.set(key, Math.max(Number(value), this.#highest.get(key) ?? 0));
    const written = Object.values(state.operations).findLast(
      ({ kind, background }) => kind !== "read" && !background,
    );
    this.#lastKey = written?.key ?? this.#lastKey;
    const shown = byId("operations").dataset.shows ?? "write";
    if (!this.#hasOwnKey) field("key").value = this.#keyFor(shown);
    if (!this.#hasOwnClient) list("clients").value = this.#clientFor(shown);
    if (!this.#hasOwnValue)
      field("value").value = ofTask("value") ?? String((this.#highest.get(this.#keyFor("write")) ?? 0) + 1);
    byId("function-form").hidden = !page.offers("compute x uuid()");
    const call = list("function").value;
    field("value").disabled = field("expected").disabled = call !== "";
    const texts = [this.#keyFor("write"), this.#keyFor("read"), typed("value"), typed("expected")];
    const [key, readKey, ...own] = texts.map((text) => text && spelled(text));
    const [value, expected] = call ? [call, ""] : own;
    const [client, to, from] = [
      this.#clientFor("write"),
      list("write-to").value,
      list("reads").value || nextReader(state, this.#clientFor("read")),
    ];
    const by = client === "1" ? "" : ` as ${clientName(state, this.page.stage.look, client)}`;
    setText(
      buttonOf("write"),
      `Write ${key}=${value}${expected && ` if ${expected}`}${to && ` to ${to}`}${by}`,
    );
    setText(
      buttonOf("read"),
      `Read ${readKey}${from && ` from ${readRoutes(wordsOf(this.page.store.newest))[from] ?? from}`}${by}`,
    );
    setText(byId("send-operation"), shown === "read" ? "Read" : "Write");
    setText(byId("delete"), `Delete ${key}`);
    for (const [verb, button] of /** @type {const} */ ([
      ["write", buttonOf("write")],
      ["read", buttonOf("read")],
      ["delete", byId("delete")],
      [shown, byId("send-operation")],
    ])) {
      const missing = key === "" ? "key" : verb === "write" && value === "" ? "value" : "";
      offer(page, button, this.#command(verb), missing && `Type a ${missing} first.`);
    }
    byId("cas-form").hidden = !page.offers("cas x 1 2");
  }
}

/** Return the node that the playground's next read asks, or "" if that's open. Followers have the first turns. @param {ClusterState} state @param {string} client */
function nextReader(state, client) {
  const { nodes, clients, leaders, links, operations, settings } = state;
  if (document.body.dataset.page !== "play" || leaders.length > 1 || programOf(state)) return "";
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

/** Return the `key`, `client` or `value` that *Write* has in a lesson's task. @param {string} part */
const ofTask = (part) => document.querySelector(".step:not([hidden]) .task")?.getAttribute(`data-${part}`);

/** Offer the run's clients and nodes. A choice that's gone gives way to the first one. @param {ClusterState} state @param {Page["stage"]["look"]} look */
function fillRoutes(state, look) {
  const { clients, nodes, settings } = state;
  const names = Object.keys(nodes).map((node) => [node, node]);
  const usual = String(settings.reads);
  const others = ["leader", "any"].filter((route) => route !== usual);
  const words = wordsOf(state);
  const routes = readRoutes(words);
  if (programOf(state)) routes.leader = "its usual node";
  const options = {
    clients: Object.keys(clients).map((client) => [client, numberedLabel(state, look, client)]),
    "write-to": [["", programOf(state) ? routes.leader : `the ${words.leader} it knows`], ...names],
    reads: [["", routes[usual] ?? usual], ...others.map((route) => [route, routes[route]]), ...names],
  };
  for (const [id, all] of Object.entries(options)) {
    const chosen = list(id).value;
    fill(list(id), all, all.some(([value]) => value === chosen) ? chosen : all[0][0]);
  }
}
