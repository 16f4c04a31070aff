/** The drawer behind *More settings*. Every control sends a command, and shows what the run then has. */
import { byId, setText } from "../../core/dom.js";
import { duration, EXACT } from "../../core/phrases.js";
import { majority, programOf } from "../../core/state.js";
import { CALM } from "../../core/store.js";
import { dialectOf } from "../../core/vocabulary.js";
import { fill, list, numberOptions, onChange } from "./fields.js";
import { loadCommands, showLoadLevel } from "./load-level.js";
import { layoutCommands, LAYOUTS } from "../menus/regions.js";
import { loadPresets } from "../system/menu.js";
import { showLoad } from "./load.js";
import { drawPlainControls } from "./plain-controls.js";
import { restartWith } from "./restart.js";
import { showNode } from "./selected-node.js";
import { SettingList } from "./setting-list.js";
import { showSharding } from "./sharding.js";
import { showSwitches } from "./switches.js";

const SEND_DELAYS_US = [0, 100_000, 500_000, 3_000_000];
const REAL_SEND_DELAYS_US = [0, 1000, 2000, 100_000];
const LOSSES = [0, 5, 20, 50];
/** Clock speeds of a node, in percent of real time. */
const CLOCKS = [50, 80, 100, 125];

export class Settings {
  /** @type {Preset[]} */
  #presets = [];

  /** @param {Page} page @param {(...commands: string[]) => void} set sends a control's commands */
  constructor(page, set) {
    this.page = page;
    this.list = document.getElementById("setting-list") ? new SettingList(page) : undefined;
    const { store } = page;
    // Only the playground has the list. Elsewhere, a new cluster would end a lesson.
    this.actions = { set, restart: this.list?.restart.bind(this.list) };
    void loadPresets(page).then((presets) => {
      this.#presets = presets;
      if (store.state) this.draw(store.state);
    });
    onChange("load", (level) => store.state && set(...loadCommands(store.state, level)));
    onChange("send-delay", (us) => set(`set send-delay ${Number(us) / 1000}ms`));
    onChange("loss", (percent) => set(`loss all ${percent}%`));
    onChange("regions", (layout) => store.whole && set(...layoutCommands(store.whole, layout)));
    onChange("clock", (percent) => set(`set clock ${percent} on ${page.subject()}`));
    byId("heal").addEventListener("click", () => void page.send("heal"));
    document.getElementById("new-seed")?.addEventListener("click", () => {
      void restartWith(page, {}, store.start.seed + 1);
    });
    document.getElementById("reset")?.addEventListener("click", () => {
      const { scenario, seed, settings } = store.start;
      void page.restart(scenario && scenario !== CALM ? { scenario } : { scenario, seed, settings });
    });
    whenOpened("load-more", () => showLoad(page));
    whenOpened("sharding", () => showSharding(page));
    for (const id of ["switches", "read-rules", "log-rules"]) whenOpened(id, () => showSwitches(page));
  }

  /** @param {ClusterState} state */
  draw(state) {
    const [first, second] = programOf(state)
      ? programHints(state)
      : [replicationHint(state), failoverHint(state)];
    setText(byId("replication-hint"), first);
    setText(byId("failover-hint"), second);
    // Followers that fetch have a safety switch of their own, so their presets show the switches too.
    byId("switches").parentElement?.classList.toggle("shared", dialectOf(state).fetches === true);
    this.list?.draw();
    const preset = this.#presets.find(({ name }) => name === state.run.system);
    if (preset) drawPlainControls(state, preset, this.actions);
    showLoadLevel(state);
    drawNetwork(state);
    const node = this.page.subject();
    showNode(state, node);
    const clock = Number(state.nodes[node ?? ""]?.settings.clock ?? state.settings.clock);
    fillNumbers("clock", CLOCKS, clock, (percent) => `${percent} %`);
  }
}

/** Fill a section the first time that it's open. @param {string} id @param {() => unknown} fillSection */
function whenOpened(id, fillSection) {
  if (byId(id).hasAttribute("open")) fillSection();
  else byId(id).addEventListener("toggle", fillSection, { once: true });
}

/** Offer the usual values of a setting, and its current one. @param {string} id @param {number[]} usual @param {number} current @param {(value: number) => string} words */
function fillNumbers(id, usual, current, words) {
  fill(list(id), numberOptions(usual, current, words), String(current));
}

/** @param {ClusterState} state */
function drawNetwork(state) {
  byId("sending").hidden = Boolean(programOf(state));
  const delaysUs = state.pace ? REAL_SEND_DELAYS_US : SEND_DELAYS_US;
  fillNumbers("send-delay", delaysUs, Number(state.settings["send-delay"]), (us) =>
    us === 0 ? "none" : duration(us, EXACT),
  );
  const loss = Math.max(0, ...Object.values(state.links).map((link) => link.loss_percent));
  fillNumbers("loss", LOSSES, loss, (percent) => (percent === 0 ? "none" : `${percent} %`));
  const names = String(state.regions?.map(({ name }) => name));
  const ready = Object.keys(LAYOUTS).find((layout) => String(LAYOUTS[layout].names) === names);
  const current = ready ?? (state.regions ? "your own" : "none");
  const layouts = [...new Set(["none", ...Object.keys(LAYOUTS), current])];
  fill(
    list("regions"),
    layouts.map((layout) => [layout, layout]),
    current,
  );
}

/** @param {ClusterState} state */
function replicationHint(state) {
  const { settings } = state;
  const done =
    { received: "received the write", applied: "applied the write" }[String(settings.level)] ??
    "the write on disk";
  const followers = Number(settings["semi-sync-followers"]);
  const nodes = String(settings["semi-sync-nodes"]);
  const of = nodes === "all" ? "" : ` of ${nodes.replaceAll(",", ", ")}`;
  const { needed, voters } = majority(state);
  switch (settings.replication) {
    case "semi-sync":
      return `The leader answers OK once ${followers === 1 ? "one follower" : `${followers} followers`}${of} ${followers === 1 ? "has" : "have"} ${done}.`;
    case "quorum":
      return `The leader answers OK once a majority, ${needed} of ${voters}, has ${done}.`;
    case "sync":
      return `The leader answers OK once every follower has ${done}: one dead follower blocks all writes.`;
    default:
      return "The leader answers OK before any follower has the write.";
  }
}

/** @param {ClusterState} state */
function failoverHint({ settings }) {
  if (settings.failover === "manual")
    return "When the leader dies, nobody takes over until you promote a node.";
  if (settings.elections === "by-hand") return "Elections wait until you time out a node.";
  const [shortest, longest] = ["min", "max"].map((end) =>
    duration(Number(settings[`election-timeout-${end}`]), EXACT),
  );
  const isStaggered = settings["staggered-timeouts"] && shortest !== longest;
  const turns = isStaggered ? " Here they take turns; real systems choose at random." : "";
  return `Followers hold an election after ${shortest === longest ? shortest : `${shortest} to ${longest}`} without a heartbeat.${turns}`;
}

/** @param {ClusterState} state */
function programHints({ settings, nodes }) {
  if (settings.program !== "quorums")
    return [
      "Every node leads: it answers OK by itself, and sends the write to the others later.",
      "If two writes have the same key, the later timestamp wins.",
    ];
  const [writes, reads] = [Number(settings["write-quorum"]), Number(settings["read-quorum"])];
  const count = Object.keys(nodes).length;
  return [
    `No node leads. A write waits for ${writes} of ${count} replicas, and a read for ${reads}.`,
    writes + reads > count
      ? `W + R is more than ${count}, so a read and a write share at least one replica.`
      : `W + R isn’t more than ${count}, so a read can miss a write that got its OK.`,
  ];
}
