// @ts-check
/**
 * The panel beside the diagram: the cluster's settings, the clients' operations and the selected node. Every
 * action here is a command, and everything shown is read back from the run.
 */
import { request } from "../core/connection.js";
import { byId, isConfirmed, make, makeButton, replaceKeepingFocus, setText } from "../core/dom.js";
import { assignments, plural, quoted, spelled } from "../core/phrases.js";
import {
  apart,
  duration,
  lastIndex,
  majority,
  replicaOf,
  roleLabels,
  skinOf,
  worded,
} from "../core/store.js";

const field = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const list = (/** @type {string} */ id) => /** @type {HTMLSelectElement} */ (document.getElementById(id));

/** The ways to choose the node for a read, besides naming one. @type {Record<string, string>} */
export const READ_ROUTES = {
  leader: "the leader",
  any: "any node",
  "round-robin": "each node in turn",
  "least-busy": "the least busy node",
  "best-of-two": "the better of two",
  nearest: "the nearest node",
  sticky: "always the same node",
};
const LATENCIES_US = [20_000, 100_000, 300_000, 600_000, 1_500_000];
/** For a run in real time: within a data centre, between zones, across a continent, between two, and worse. */
const REAL_LATENCIES_US = [300, 1000, 30_000, 100_000, 1_000_000];
const LOSSES = [0, 5, 20, 50];
/** Clock speeds of a node, in percent of real time. */
const CLOCKS = [50, 80, 100, 125];
/** Load levels: operations per second and client, as in the `load` command. */
const LOADS = { gentle: 0.5, busy: 8 };
/** Above this many operations per second, a client counts as busy. */
const GENTLE_MAX = 2;

/** Return whether a scenario is a story. A story checks its outcome several times; a plain cluster checks at most that it's ready. @param {Scenario} scenario */
const isStory = ({ expects }) => expects > 1;
/** The key used by background traffic, so that the visitor's own keys stay untouched. */
export const LOAD_KEY = "y";

export class Panel {
  /** @type {string} */
  #client = "1";
  /** @type {ClusterState | null} */
  #drawn = null;
  /** @type {string | null} */
  #subject = null;
  /** How many controls wait for an answer. */
  #unanswered = 0;
  /** The run for which written values are counted. */
  #run = -1;
  /** A real system's controls; null while they load. @type {{ change(): void } | null | undefined} */
  #system;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    for (const group of document.querySelectorAll("[data-setting]")) {
      group.addEventListener("change", (event) => {
        const { value } = /** @type {HTMLInputElement} */ (event.target);
        void this.#try(`set ${group.getAttribute("data-setting")} ${value}`);
      });
    }
    this.#listenToOperations();
    this.#listenToCluster();
    this.#listenToSafety();
  }

  #listenToOperations() {
    const typed = (/** @type {string} */ id) => quoted(field(id).value.trim());
    const key = () => typed("key");
    const who = () =>
      `by ${this.#client}${list("write-to").value === "" ? "" : ` to ${list("write-to").value}`}`;
    onSubmit("write-form", async () => {
      const value = field("value");
      if (
        (await this.page.send(`write ${key()} ${typed("value")} ${who()}`)) &&
        /^\d{1,8}$/.test(value.value)
      )
        value.value = String(Number(value.value) + 1);
    });
    const from = () => (list("reads").value === "" ? "" : ` from ${list("reads").value}`);
    onSubmit("read-form", () => void this.page.send(`read ${key()} by ${this.#client}${from()}`));
    onSubmit("cas-form", () => {
      const expected = /^none$/i.test(field("expected").value.trim()) ? "none" : typed("expected");
      void this.page.send(`cas ${key()} ${expected} ${typed("replacement")} ${who()}`);
    });
    byId("delete").addEventListener("click", () => void this.page.send(`delete ${key()} ${who()}`));
    onChange("write-to", nameTarget);
    field("key").addEventListener("input", () => this.#nameKey());
    onChange("clients", (client) => (this.#client = client));
    onChange("load", (level) => void this.#load(level));
    const showMore = () => void import("./load.js").then(({ showLoad }) => showLoad(this.page));
    byId("load-more").addEventListener("toggle", showMore, { once: true });
  }

  #listenToCluster() {
    const { page } = this;
    byId("sharding").addEventListener(
      "toggle",
      () => void import("./sharding.js").then(({ showSharding }) => showSharding(page)),
      { once: true },
    );
    byId("heal").addEventListener("click", () => void page.send("heal"));
    onChange("latency", (us) => void this.#try(`set latency ${Number(us) / 1000}ms`));
    onChange("loss", (percent) => void this.#try(`loss all ${percent}%`));
    byId("add-node").addEventListener("click", () => {
      const letter = page.store.state?.next_node;
      if (letter) void page.send(`add ${letter}`);
    });
    const start = () => page.store.start;
    byId("end-script").addEventListener(
      "click",
      () => void page.restart(skinOf() ? { settings: { system: start().settings.system } } : {}),
    );
    document
      .getElementById("system")
      ?.addEventListener(
        "click",
        () =>
          void import("../systems/skin/menu.js").then(({ chooseSystem }) =>
            chooseSystem(page, byId("system")),
          ),
      );
    // A single run is quickly repeated, but a tree of branches isn't, so ask first.
    const mayGo = (/** @type {string} */ id) =>
      page.store.branches.length < 2 || isConfirmed(byId(id), "Delete all branches?");
    byId("reset").addEventListener(
      "click",
      () =>
        mayGo("reset") &&
        void page.restart(
          start().scenario
            ? { scenario: /** @type {string} */ (start().scenario) }
            : { seed: start().seed, settings: start().settings },
        ),
    );
    byId("new-seed").addEventListener(
      "click",
      () => mayGo("new-seed") && void page.restart({ seed: start().seed + 1, settings: start().settings }),
    );
    byId("scenarios").addEventListener("click", () => void this.#chooseScenario());
  }

  #listenToSafety() {
    const details = /** @type {HTMLDetailsElement} */ (byId("switches"));
    for (const element of [details, byId("read-rules")]) {
      element.addEventListener(
        "toggle",
        () => void import("./switches.js").then((module) => module.showSwitches(this.page)),
        { once: true },
      );
    }
    const reveal = () => {
      if (location.hash !== "#switches") return;
      details.open = true;
      details.scrollIntoView({ block: "start" });
      details.querySelector("summary")?.focus({ preventScroll: true });
    };
    addEventListener("hashchange", reveal);
    document.getElementById("modified")?.addEventListener("click", (event) => {
      event.preventDefault();
      history.replaceState(null, "", "#switches");
      reveal();
    });
    reveal();
    onChange("clock", (percent) => void this.#try(`set clock ${percent} on ${this.#subject}`));
  }

  /**
   * Send commands for a control. It keeps the visitor's choice until they're answered, and then shows the
   * actual value: the answer arrives after the change.
   * @param {string[]} texts
   */
  async #try(...texts) {
    this.#unanswered++;
    await this.page.send(...texts);
    this.#unanswered--;
    this.#drawn = null;
    this.change();
  }

  /** @param {string} level */
  async #load(level) {
    if (level === "off") return void (await this.#try("load stop"));
    const rate = LOADS[level === "busy" ? "busy" : "gentle"];
    const clients = Object.keys(this.page.store.state?.clients ?? {});
    // Background traffic uses the last client, and leaves the others to the visitor.
    const client = clients[clients.length - 1] ?? "1";
    const keys = this.page.store.state?.settings.shards === 1 ? ` on ${LOAD_KEY}` : "";
    await this.#try(...["writes", "reads"].map((kind) => `load ${kind} ${rate}/s${keys} by ${client}`));
  }

  async #chooseScenario() {
    const { page } = this;
    try {
      const response = await request("scenarios.json");
      if (!response.ok) throw new Error(response.statusText);
      const scenarios = /** @type {Scenario[]} */ (await response.json());
      if (scenarios.length === 0) return page.say("The server offers no scenarios.");
      const actions = (/** @type {(scenario: Scenario) => boolean} */ fits) =>
        scenarios.filter(fits).map(({ id, title, about }) => ({
          label: title,
          about,
          run: () => void page.restart({ scenario: id }),
        }));
      page.menu(
        "Start a scenario",
        [
          {
            label: "One rule switched off",
            about: "a disaster for each safety switch",
            more: actions(({ off }) => off.length > 0),
          },
          {
            label: "Just a cluster",
            about: "nothing happens by itself",
            more: actions((each) => !isStory(each) && each.off.length === 0),
          },
          ...actions((each) => isStory(each) && each.off.length === 0),
        ],
        byId("scenarios"),
      );
    } catch {
      page.say("Couldn’t load the scenarios. Try again.", "bad");
    }
  }

  // --- showing ------------------------------------------------------------------------------------

  /** Redraw everything after the available commands have changed. */
  redraw() {
    this.#drawn = null;
    this.#subject = null;
    this.change();
  }

  change() {
    const { state } = this.page.store;
    const subject = this.page.subject();
    if (state === null || this.#unanswered > 0) return;
    this.#resetValues();
    const before = this.#drawn;
    this.#drawn = state;
    if (before?.settings !== state.settings || before?.nodes !== state.nodes) this.#drawSettings(state);
    if (before?.nodes !== state.nodes) fillTargets(Object.keys(this.page.store.whole?.nodes ?? {}));
    if (before?.clients !== state.clients) this.#drawClients(state);
    if (before?.links !== state.links || before?.settings !== state.settings) drawNetwork(state);
    if (before?.nodes !== state.nodes || before?.groups !== state.groups || subject !== this.#subject) {
      this.#subject = subject;
      this.#drawInspector(state, subject);
      byId("add-node").hidden = state.next_node === null;
      setText(byId("add-node"), `Add ${state.next_node}`);
    }
    this.#drawScript();
    if (state.run.words && this.#system === undefined) void this.#loadSystem();
    this.#system?.change();
  }

  async #loadSystem() {
    this.#system = null;
    this.#system = await (await import("../systems/skin/panel.js")).loadPanel(this.page);
    this.redraw();
  }

  /** In a new run that isn't a branch, reset the values and the read target. */
  #resetValues() {
    const { run, branches } = this.page.store;
    if (this.#run !== -1 && run !== this.#run && branches.length < 2) {
      field("value").value = this.page.store.isRealTime ? "1" : field("value").defaultValue;
      list("reads").value = "";
    }
    this.#run = run;
  }

  /** @param {ClusterState} state */
  #drawSettings(state) {
    for (const group of document.querySelectorAll("[data-setting]")) {
      const value = String(state.settings[group.getAttribute("data-setting") ?? ""]);
      for (const radio of group.querySelectorAll("input")) radio.checked = radio.value === value;
    }
    setText(byId("replication-hint"), replicationHint(state));
    setText(byId("failover-hint"), failoverHint(state));
    this.#nameKey();
  }

  /** Fill in the key and the possible read targets. The target applies to each read; it isn't a setting. */
  #nameKey() {
    const { whole: state } = this.page.store;
    if (state === null) return;
    const key = spelled(field("key").value.trim() || "x");
    setText(byId("delete-key"), key);
    const usual = String(state.settings.reads);
    const routes = [
      ["leader", "the leader"],
      ["any", "any node"],
      ...Object.keys(state.nodes).map((node) => [node, node]),
    ].filter(([route]) => route !== usual);
    const unsaid = READ_ROUTES[usual] ?? usual;
    const chosen = list("reads").value;
    fill(
      list("reads"),
      [["", unsaid], ...routes].map(([value, words]) => [value, `${key} from ${worded(words)}`]),
      routes.some(([route]) => route === chosen) ? chosen : "",
    );
  }

  /** @param {ClusterState} state */
  #drawClients(state) {
    const host = byId("clients");
    const clients = Object.keys(state.clients);
    if (!state.clients[this.#client]) this.#client = clients[0] ?? "1";
    if (host.childElementCount !== clients.length) {
      host.replaceChildren(
        ...clients.map((client) => {
          const radio = make("input", {
            type: "radio",
            name: "client",
            value: client,
            checked: client === this.#client,
            "aria-label": `Client ${client}`,
          });
          return make("label", {}, radio, make("span", {}, client));
        }),
      );
    }
    const busiest = Math.min(
      ...Object.values(state.clients).flatMap(({ load }) => [load.write ?? Infinity, load.read ?? Infinity]),
    );
    const level = busiest === Infinity ? "off" : busiest >= 1e6 / GENTLE_MAX ? "gentle" : "busy";
    for (const radio of byId("load").querySelectorAll("input")) radio.checked = radio.value === level;
    setText(byId("load-hint"), loadHint(state));
  }

  /** @param {ClusterState} state @param {string | null} node */
  #drawInspector(state, node) {
    byId("inspector").hidden = node === null;
    if (node === null) return;
    setText(
      byId("inspector-title"),
      `${worded("Node")} ${node} · ${roleLabels(state)[node]}${state.nodes[node].state === "paused" ? " · paused" : ""}`,
    );
    const facts = nodeFacts(state, node);
    const host = byId("inspector-facts");
    if (host.childElementCount !== facts.length * 2)
      host.replaceChildren(...facts.flatMap(() => [make("dt"), make("dd")]));
    facts.flat().forEach((text, position) => setText(host.children[position], text));
    const clock = Number(state.nodes[node].settings.clock ?? state.settings.clock);
    fillNumbers("clock", CLOCKS, clock, (percent) => `${percent} %`);
    this.#drawActions(node);
  }

  /** @param {string} node */
  #drawActions(node) {
    const host = byId("inspector-actions");
    const fits = (/** @type {Action} */ { commands, more }, /** @type {(text: string) => boolean} */ test) =>
      (more ?? [{ commands }]).some((each) => (each.commands ?? []).every(test));
    const actions = this.page.nodeActions(node).filter((action) => fits(action, this.page.offers));
    const barred = actions.filter((action) => !fits(action, this.page.allows));
    const signature = `${node}: ${actions.map((action) => action.label + barred.includes(action)).join()}`;
    if (host.dataset.for === signature) return;
    host.dataset.for = signature;
    // "Kill" turns into "Restart", for example.
    replaceKeepingFocus(
      host,
      actions.map((action) =>
        this.#makeAction(node, action.label, action.tone === "danger", barred.includes(action)),
      ),
    );
  }

  /** @param {string} node @param {string} label @param {boolean} isDangerous @param {boolean} isBarred whether the task of this step refuses it */
  #makeAction(node, label, isDangerous, isBarred) {
    const act = () => {
      if (isBarred) return this.page.say(`${label} isn’t allowed here.`);
      // Look the action up again: its commands depend on the cluster's current state.
      const action = this.page.nodeActions(node).find((candidate) => candidate.label === label);
      if (action?.commands) void this.page.send(...action.commands);
      else if (action?.more) this.page.menu(`${label} ${node}`, action.more, button);
    };
    // The panel follows the leader, so a dangerous button names its node.
    const button = makeButton(isDangerous ? `${label} ${node}` : label, act, {
      className: isDangerous ? "button kill" : "button",
    });
    if (isBarred) button.setAttribute("aria-disabled", "true");
    return button;
  }

  #drawScript() {
    const { script } = this.page.store;
    const host = byId("script");
    // A script that only starts some traffic isn't a story to follow.
    const isStory = script !== null && (script.lines.length > 2 || script.lines.some((line) => !line.done));
    host.hidden = !isStory;
    if (!isStory) return;
    const signature = script.title + script.broken.join() + script.lines.map((line) => line.done).join();
    if (host.dataset.for === signature) return;
    host.dataset.for = signature;
    setText(byId("script-title"), script.title);
    setText(byId("script-about"), script.about);
    const result = scriptResult(script);
    setText(byId("script-result"), result.says);
    byId("script-result").dataset.tone = result.tone;
    byId("script-lines").replaceChildren(
      ...script.lines.map(({ text, done }, position) => {
        const isBroken = script.broken.includes(position);
        return make(
          "li",
          { className: isBroken ? "done broken" : done ? "done" : "" },
          make("span", {}, isBroken ? "✗" : done ? "✓" : "·"),
          make("code", {}, text),
        );
      }),
    );
    const next = host.querySelector("li:not(.done)");
    if (next instanceof HTMLElement) byId("script-lines").scrollTop = next.offsetTop - 60;
  }
}

/** @param {string} form @param {() => void} action */
function onSubmit(form, action) {
  byId(form).addEventListener("submit", (event) => {
    event.preventDefault();
    action();
  });
}

/** @param {string} id a field, or a group of them @param {(value: string) => void} action */
function onChange(id, action) {
  byId(id).addEventListener("change", ({ target }) => action(/** @type {HTMLInputElement} */ (target).value));
}

/** Update a list's options without disturbing it while it's open. @param {HTMLSelectElement} select @param {string[][]} options @param {string} value */
export function fill(select, options, value) {
  const isKnown = options.some(([candidate]) => candidate === value);
  const all = isKnown ? options : [[value, value], ...options];
  if (
    [...select.options].map((option) => option.value + option.text).join() !==
    all.map((option) => option.join("")).join()
  ) {
    select.replaceChildren(...all.map(([candidate, words]) => new Option(words, candidate)));
  }
  if (select.value !== value) select.value = value;
}

/** Offer the usual values of a setting, and its current one. @param {string} id @param {number[]} usual @param {number} current @param {(value: number) => string} words */
function fillNumbers(id, usual, current, words) {
  const values = [...new Set([...usual, current])].sort((a, b) => a - b);
  fill(
    list(id),
    values.map((value) => [String(value), words(value)]),
    String(current),
  );
}

/** Update the nodes that writes can go to. If the selected one is gone, reset the choice. @param {string[]} nodes */
function fillTargets(nodes) {
  const chosen = list("write-to").value;
  fill(
    list("write-to"),
    [
      ["", worded("the leader it knows")],
      ...nodes.map((node) => /** @type {[string, string]} */ ([node, node])),
    ],
    nodes.includes(chosen) ? chosen : "",
  );
  nameTarget();
}

/** Name the target on *Write*, unless it is the leader. */
function nameTarget() {
  const target = list("write-to").value;
  setText(
    /** @type {HTMLElement} */ (document.querySelector("#write-form .write")),
    target === "" ? "Write" : `Write to ${target}`,
  );
}

/** @param {ClusterState} state */
function drawNetwork(state) {
  fillNumbers(
    "latency",
    state.pace ? REAL_LATENCIES_US : LATENCIES_US,
    Number(state.settings.latency),
    duration,
  );
  const loss = Math.max(0, ...Object.values(state.links).map((link) => link.loss_percent));
  fillNumbers("loss", LOSSES, loss, (percent) => (percent === 0 ? "none" : `${percent} %`));
}

/** @param {ClusterState} state */
function replicationHint(state) {
  const { settings } = state;
  const done =
    { received: "has received the write", applied: "has applied the write" }[String(settings.level)] ??
    "has the write on disk";
  const followers = Number(settings["semi-sync-followers"]);
  const nodes = String(settings["semi-sync-nodes"]);
  const of = nodes === "all" ? "" : ` of ${nodes.replaceAll(",", ", ")}`;
  const { needed, voters } = majority(state);
  switch (settings.replication) {
    case "semi-sync":
      return `The leader answers OK once ${followers === 1 ? "one follower" : `${followers} followers`}${of} ${followers === 1 ? done : done.replace("has", "have")}.`;
    case "quorum":
      return `The leader answers OK once a majority, ${needed} of ${voters}, ${done}.`;
    case "sync":
      return `The leader answers OK once every follower ${done}: one dead follower blocks all writes.`;
    default:
      return "The leader answers OK before any follower has the write. Cut its links, write, then kill it, and the write is lost.";
  }
}

/** @param {ClusterState} state */
function failoverHint({ settings }) {
  if (settings.failover === "manual")
    return "When the leader dies, nobody takes over until you promote a node.";
  const shortest = Number(settings["election-timeout-min"]) / 1e6;
  const longest = Number(settings["election-timeout-max"]) / 1e6;
  return `Followers hold an election after ${shortest === longest ? shortest : `${shortest}–${longest}`} s without a heartbeat.`;
}

/** Describe the background traffic, and who sends it. @param {ClusterState} state */
function loadHint({ clients }) {
  const busy = Object.keys(clients).filter(
    (client) => clients[client].load.write !== null || clients[client].load.read !== null,
  );
  if (busy.length === 0) return "No background traffic.";
  const who = busy.length === 1 ? `Client ${busy[0]} sends` : `Clients ${busy.join(", ")} send`;
  const isEveryone = busy.length === Object.keys(clients).length;
  return `${who} this traffic. ${isEveryone ? "You can still use them" : "The other clients are free for you"}.`;
}

/** Return a scenario's progress or, at the end, how many of its expectations held. @param {Script} script @returns {{ says: string, tone: string }} */
function scriptResult({ lines, broken }) {
  const done = lines.filter((line) => line.done).length;
  if (done < lines.length)
    return {
      says: `${done} of ${lines.length} lines done${broken.length > 0 ? `, ${broken.length} not as expected` : ""}`,
      tone: broken.length > 0 ? "bad" : "info",
    };
  const expected = lines.filter(
    ({ text }, position) => text.startsWith("expect ") || broken.includes(position),
  ).length;
  if (broken.length > 0)
    return { says: `Finished: ${broken.length} of ${expected} expectations failed`, tone: "bad" };
  return {
    says:
      expected === 0
        ? "Finished: every line was done"
        : expected === 1
          ? "Finished: its one expectation held"
          : `Finished: all ${expected} expectations held`,
    tone: "good",
  };
}

/** @param {ClusterState} state @param {string} node @returns {string[][]} */
function nodeFacts(state, node) {
  const replica = replicaOf(state, node);
  const [leader] = state.leaders;
  const own = state.nodes[node].settings;
  const stored = assignments(replica.store);
  const facts = [
    ...(skinOf(state)
      ?.positions(state, node)
      .map(({ name, index, value }) => [name, value ?? String(index)]) ?? [
      ["term", String(replica.term)],
      ["log / on disk", `${lastIndex(replica)} / ${replica.flushed_index}`],
      ["committed / applied", `${replica.commit_index} / ${replica.applied_index}`],
    ]),
    ["store", stored === "" ? "empty" : stored],
  ];
  if (node === leader) {
    for (const other in state.nodes) {
      const condition = state.nodes[other].state;
      if (other !== node)
        facts.push([
          `lag of ${other}${condition === "up" ? "" : ` (${condition})`}`,
          entries(apart(state, other)),
        ]);
    }
  } else
    facts.push([
      worded("behind the leader"),
      leader === null ? worded("no leader") : entries(apart(state, node)),
    ]);
  for (const name of ["flush", "apply"])
    if (own[name] !== undefined) facts.push([`${name} takes`, duration(Number(own[name]))]);
  return facts;
}

/** @param {{ missing: number, extra: number }} difference */
const entries = ({ missing, extra }) =>
  `${missing} ${worded(plural(missing, "entry"))}${extra > 0 ? `, ${extra} extra` : ""}`;
