/** *Write* and *Read*, and the options behind their arrows: key, value, client and node. */
import { byId, placeBeside, setText } from "../../core/dom.js";
import { programOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { numberedLabel } from "../../diagram/wording.js";
import { field, fill, list, offer, readRoutes } from "./fields.js";
import { NUMBER, Requests } from "./requests.js";

/** A button's label with more characters may take two lines. */
const LONG_LABEL = 14;
/** @param {string} verb */
const buttonOf = (verb) => /** @type {HTMLElement} */ (document.querySelector(`[data-verb=${verb}]`));
/** @param {string} id */
const typed = (id) => field(id).value.trim();

export class Operations {
  /** True once the person has typed a value. Until then, it's the next unused number. */
  #hasOwnValue = false;
  #hasOwnKey = false;
  #hasOwnClient = false;
  #run = -1;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.requests = new Requests(page.store, document.body.dataset.page === "play");
    const form = byId("operations");
    for (const verb of ["write", "read"]) {
      buttonOf(verb).addEventListener("click", () => this.#send(verb));
      byId(`${verb}-options`).addEventListener("click", () => this.#showOptionsOf(verb));
    }
    for (const part of [form, byId("rare-writes")])
      part.addEventListener("toggle", () => {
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
    this.requests.forget();
    field("expected").value = list("reads").value = list("write-to").value = list("function").value = "";
    this.draw();
  }

  /** @param {string} verb */
  #keyFor(verb) {
    return this.#hasOwnKey ? typed("key") : this.requests.keyFor(verb, ofTask("key"));
  }

  /** @param {string} verb */
  #clientFor(verb) {
    return this.#hasOwnClient ? list("clients").value : this.requests.clientFor(verb, ofTask("client"));
  }

  /** Return the button for `write`, `read` or `delete`, with the chosen options. @param {string} verb */
  #actionFor(verb) {
    const [key, client, call] = [this.#keyFor(verb), this.#clientFor(verb), list("function").value];
    const [value, expected] = ["value", "expected"].map(typed);
    const node = list(verb === "read" ? "reads" : "write-to").value;
    return this.requests.actionFor(verb, { key, value, client, node, expected, call }, this.page.stage.look);
  }

  /** @param {string} verb */
  async #send(verb) {
    const value = typed("value");
    if (!(await this.page.send(...this.#actionFor(verb).commands))) return;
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
    this.requests.follow();
    const shown = byId("operations").dataset.shows ?? "write";
    if (!this.#hasOwnKey) field("key").value = this.#keyFor(shown);
    if (!this.#hasOwnClient) list("clients").value = this.#clientFor(shown);
    if (!this.#hasOwnValue)
      field("value").value = ofTask("value") ?? this.requests.valueFor(this.#keyFor("write"));
    byId("function-form").hidden = !page.offers("compute x uuid()");
    const call = list("function").value;
    field("value").disabled = field("expected").disabled = call !== "";
    setText(byId("send-operation"), shown === "read" ? "Read" : "Write");
    const [key, value] = [this.#keyFor("write"), call || typed("value")];
    for (const [verb, button] of /** @type {const} */ ([
      ["write", buttonOf("write")],
      ["read", buttonOf("read")],
      ["delete", byId("delete")],
      [shown, byId("send-operation")],
    ])) {
      const missing = key === "" ? "key" : verb === "write" && value === "" ? "value" : "";
      const { label, commands } = this.#actionFor(verb);
      if (button !== byId("send-operation")) setText(button, label);
      button.classList.toggle("long", label.length > LONG_LABEL && button.matches("[data-verb]"));
      offer(page, button, commands[0], missing && `Type a ${missing} first.`);
    }
    byId("cas-form").hidden = !page.offers("cas x 1 2");
  }
}

/** Return the `key`, `client` or `value` that *Write* has in a lesson's task. @param {string} part */
const ofTask = (part) => document.querySelector(".step:not([hidden]) .task")?.getAttribute(`data-${part}`);

/** Offer the run's clients and nodes. A choice that's gone gives way to the first one. @param {ClusterState} state @param {Page["stage"]["look"]} look */
function fillRoutes(state, look) {
  const { clients, nodes, settings } = state;
  const names = Object.keys(nodes).map((node) => [node, node]);
  const usual = String(settings.reads);
  // Unless reads are pinned, another node would answer for a dead one.
  const canAsk = (/** @type {string[]} */ [node]) =>
    nodes[node].state !== "dead" || settings["pinned-reads"] || programOf(state);
  const others = ["leader", "any"].filter((route) => route !== usual);
  const words = wordsOf(state);
  const routes = readRoutes(words);
  if (programOf(state)) routes.leader = "its usual node";
  const options = {
    clients: Object.keys(clients).map((client) => [client, numberedLabel(state, look, client)]),
    "write-to": [["", programOf(state) ? routes.leader : `the ${words.leader} it knows`], ...names],
    reads: [
      ["", routes[usual] ?? usual],
      ...others.map((route) => [route, routes[route]]),
      ...names.filter(canAsk),
    ],
  };
  for (const [id, all] of Object.entries(options)) {
    const chosen = list(id).value;
    fill(list(id), all, all.some(([value]) => value === chosen) ? chosen : all[0][0]);
  }
}
