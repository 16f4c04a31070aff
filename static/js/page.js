// @ts-check
/**
 * The page: connects the run to the widgets and owns their shared state: the selected node, refusals, keys
 * and the theme. Rarely used parts (menus, palette, help, table) load on first use or once the page is idle
 * (`later.js`).
 */
import { byId, isShortcut, make, makeButton, offerTheme } from "./dom.js";
import { connect } from "./connection.js";
import { Diagram, stillness } from "./diagram/diagram.js";
import { Story } from "./panels/story.js";
import { quoted } from "./phrases.js";
import { Clock, Playback } from "./playback.js";
import { duration, hopAt, ofShard, paceOf, skinOf, slowed, Store } from "./store.js";

const TOAST_MS = 7000;
/** A caption that would be gone sooner than this isn't shown. */
const CAPTION_MS_MIN = 700;
/** How far into a hop its still is taken. */
const STILL_PART = 0.55;
/** How long to wait before loading the timeline: it has nothing to show any sooner. */
const TIMELINE_AFTER_MS = 1000;
/** How long to wait before preloading the rest: by then the page has everything it needs to start. */
const LATER_AFTER_MS = 4000;

const store = new Store();
const clock = new Clock();
/** @type {{ change(): void }[]} */
const panels = [];
let isPaintAsked = false;
/** `changeDue` is set from sending a command until its first change arrives; `paintDue`, until that change is painted. */
let changeDue = false;
let paintDue = false;

// --- what the page offers its widgets -------------------------------------------------------------

/** @type {Page} */
const page = {
  get diagram() {
    return diagram;
  },
  store,
  clock,
  selected: null,
  connection: connect({
    keyframe(keyframe) {
      store.takeKeyframe(keyframe);
    },
    frame(frame) {
      const heard = store.sequence;
      if (!store.takeFrame(frame)) page.connection.resync();
      // The run also changes by itself. The response to a command starts with its acceptance.
      if (
        changeDue &&
        frame.steps.some((step) => step.sequence > heard && step.name === "command.accepted")
      ) {
        changeDue = false;
        paintDue = true;
      }
    },
    status: showStatus,
  }),
  async send(...texts) {
    for (const text of texts) {
      if (!report(await page.command(text))) return false;
    }
    return true;
  },
  command(text) {
    changeDue = true;
    document.dispatchEvent(new CustomEvent("page:act"));
    // A command given in the past starts a branch, so that the original run stays as it was.
    return store.viewUs === null ? page.connection.command(text) : page.connection.branch(store.viewUs, text);
  },
  seek: (us) => playback.seek(us),
  stepBy: (direction) => playback.stepBy(direction),
  recall: () => playback.recall(),
  async replayMoment() {
    if (!(await playback.replayMoment())) say("There’s nothing to replay yet: write a value first.");
  },
  play: () => playback.play(),
  pause: () => playback.pause(),
  get isPlaying() {
    return playback.isPlaying;
  },
  highlighted: null,
  keepsLosses: false,
  highlight(what) {
    page.highlighted = what;
    const changed =
      store.steps.find((step) => step.sequence === what?.sequence)?.patches.map(([, path]) => path) ?? [];
    const named = (/** @type {string} */ kind) =>
      changed.filter((path) => path[0] === kind && path.length > 1).map((path) => String(path[1]));
    need(import("./diagram/spotlight.js"), ({ light }) =>
      light(
        store.state,
        what?.operation === undefined ? [] : [what.operation],
        named("messages"),
        named("nodes"),
      ),
    );
    if (what?.node !== undefined) page.selected = what.node;
    refresh();
  },
  why(sequence, operation) {
    need(import("./panels/why.js"), (module) => module.openWhy(page, sequence, operation));
  },
  track(operation) {
    need(import("./panels/track.js"), (module) => module.openTrack(page, operation));
  },
  playback(action, speed) {
    void page.connection.playback(action, speed).then(report);
  },
  async restart(options) {
    page.select(null);
    document.querySelector(".side")?.scrollTo({ top: 0 });
    return report(await page.connection.restart(options));
  },
  subject() {
    if (store.state === null) return null;
    if (page.selected !== null && store.state.nodes[page.selected]) return page.selected;
    return store.state.leaders[0] ?? Object.keys(store.state.nodes)[0] ?? null;
  },
  select(node) {
    page.selected = node;
    refresh();
  },
  say,
  report,
  offers: () => true,
  allows: () => true,
  open(what) {
    if (what === "palette") openPalette();
    else if (what === "help")
      need(import("./panels/help.js"), (module) => module.openHelp(page, KEYS, keysAreOn));
    else if (what === "ledger") need(import("./panels/ledger.js"), (module) => module.toggleLedger(page));
    else need(import("./panels/table.js"), (module) => module.toggleTable(page));
  },
  judge(promise) {
    need(import("./panels/evidence.js"), (module) => module.openEvidence(page, promise));
  },
  nodeActions(node) {
    const { state } = store;
    const usual = nodeActions(node);
    return (state?.nodes[node] && skinOf(state)?.nodeActions(state, node, usual)) ?? usual;
  },
  menu(title, actions, at) {
    need(import("./panels/menus.js"), (module) => module.openMenu(page, title, actions, at));
  },
};

const playback = new Playback(store, clock, page.connection, report);
const diagram = new Diagram(byId("diagram"), {
  redraw,
  choose(target, at, element) {
    if (target.kind === "shard") return store.showShard(target.id);
    if (target.kind === "node") page.select(target.id);
    need(import("./panels/menus.js"), (module) => module.openTargetMenu(page, target, at, element));
  },
});
const story = new Story(page);
panels.push(story);

/** Return an action that sends one command. @param {string} label @param {string} command @param {string} [about] @returns {Action} */
const sends = (label, command, about) => ({ label, commands: [command], about });

/** @param {string} node @returns {Action[]} */
function nodeActions(node) {
  const { whole: state, shard } = store;
  if (state === null || !state.nodes[node]) return [];
  const remove = sends("Remove", `remove ${node}`, "leaves the cluster for good");
  const condition = state.nodes[node].state;
  if (condition === "dead")
    return [sends("Restart", `restart ${node}`, "comes back with what’s on its disk"), remove];
  const others = Object.keys(state.nodes).filter((other) => other !== node);
  const isAlone = state.groups?.some((group) => group.length === 1 && group[0] === node) ?? false;
  const leader = state.leaders[shard];
  const actions = [
    {
      ...sends("Kill", `kill ${node}`, "loses what’s only in memory"),
      tone: /** @type {const} */ ("danger"),
    },
    condition === "paused"
      ? sends("Resume", `resume ${node}`)
      : sends("Pause", `pause ${node}`, "freezes without noticing"),
    isAlone
      ? sends("Reconnect", "heal")
      : sends("Isolate", `partition ${node} | ${others.join(" ")}`, "cuts it off from the other nodes"),
    { label: "Slow", more: slowActions(node, others, state) },
  ];
  if (store.showsAll) return [...actions, remove];
  if (node !== leader)
    actions.push(
      sends(
        "Promote",
        `promote ${node}${shard ? ` for ${shard}` : ""}`,
        "makes it leader, however stale its log is",
      ),
    );
  if (leader !== null && node !== leader) {
    actions.push(
      sends(
        "Switch over",
        shard ? `move shard ${shard} to ${node}` : `switchover ${node}`,
        "planned handover: it catches up first",
      ),
    );
    if (state.nodes[node].replicas[shard]?.role === "leader") actions.push(sends("Rejoin", `rejoin ${node}`));
  }
  return [...actions, remove];
}

/** @param {string} node @param {string[]} others @param {ClusterState} state @returns {Action[]} */
function slowActions(node, others, state) {
  const spoken = (/** @type {string} */ name) => `${Number(state.settings[name]) / 1000}ms`;
  const links = (/** @type {number} */ us) =>
    others.map((other) => `latency ${node} ${other} ${us / 1000}ms`);
  const usual = ["flush", "apply"].map((name) => `set ${name} ${spoken(name)} on ${node}`);
  const latencyUs = Number(state.settings.latency);
  return [
    {
      label: "Slow network",
      commands: links(slowed(latencyUs)),
      about: `${duration(slowed(latencyUs))} to every other node`,
    },
    sends("Slow disk", `set flush 1s on ${node}`, "a flush takes 1 s"),
    sends("Slow to apply", `set apply 1s on ${node}`, "takes 1 s to apply each entry"),
    { label: "Normal speed", commands: [...links(latencyUs), ...usual] },
  ];
}

/** @param {Answer} answer */
function report(answer) {
  if (!answer.ok) say(answer.error?.says ?? "The server refused this without giving a reason.", "bad");
  return answer.ok;
}

/** Show a sentence for a few seconds. @param {string} sentence @param {Tone} [tone] */
function say(sentence, tone = "info") {
  const toasts = byId("toasts");
  const same = [...toasts.children].find((toast) => toast.firstElementChild?.textContent === sentence);
  same?.remove();
  const toast = make("div", { "data-tone": tone }, make("p", {}, sentence));
  toast.append(makeButton("×", () => toast.remove(), { className: "", "aria-label": "Dismiss" }));
  toasts.append(toast);
  while (toasts.childElementCount > 3) toasts.firstElementChild?.remove();
  setTimeout(() => toast.remove(), TOAST_MS);
}

/** Use a part of the page once it has loaded. @template Part @param {Promise<Part>} part @param {(part: Part) => unknown} use */
function need(part, use) {
  const missing = () =>
    say("Couldn’t load this panel: the server isn’t responding. Reload the page when it’s back.", "bad");
  void part.then(use, missing);
}

let trouble = "";

/** @param {ConnectionStatus} status @param {string} says */
function showStatus(status, says) {
  trouble = status === "open" ? "" : says;
  document.body.dataset.connection = status;
  showBanner();
}

/** Show the connection problem, or else the server's notice about the room. */
function showBanner() {
  const banner = byId("banner");
  const says = trouble || store.notice;
  banner.hidden = says === "";
  banner.classList.toggle("notice", trouble === "");
  if (banner.dataset.says === says) return;
  banner.dataset.says = says;
  banner.replaceChildren(says);
  if (document.body.dataset.connection === "closed")
    banner.append(
      " ",
      makeButton("Reload", () => location.reload()),
    );
}

// --- painting -------------------------------------------------------------------------------------

let run = store.run;
let hasShards = false;
let hasSkins = false;
store.subscribe(() => {
  if (store.newest?.run?.words && !hasSkins) {
    hasSkins = true;
    need(import("./systems/skin/skin.js"), refresh);
  }
  if (store.showsAll && !hasShards) {
    hasShards = true;
    need(import("./shards/shards.js"), ({ Shards }) => {
      panels.push(new Shards(page));
      refresh();
    });
  }
  clock.follow(store, performance.now());
  if (store.run !== run) {
    run = store.run;
    // The selection belongs to the previous run: the new one may not have that node.
    if (page.highlighted !== null) page.highlight(null);
  }
  refresh();
});

/** Open the palette, with everything typed while it was loading. */
function openPalette() {
  let typed = "";
  const keep = (/** @type {KeyboardEvent} */ event) => {
    if (event.key.length !== 1 || isShortcut(event)) return;
    typed += event.key;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener("keydown", keep, { capture: true });
  const module = import("./panels/palette.js").finally(() =>
    removeEventListener("keydown", keep, { capture: true }),
  );
  need(module, ({ openPalette: open }) => open(page, typed));
}

/** Update every panel now, and the diagram at the next paint. */
function refresh() {
  if (page.selected !== null && store.whole && !store.whole.nodes[page.selected]) page.selected = null;
  for (const panel of panels) panel.change();
  showBanner();
  redraw();
}

function redraw() {
  if (isPaintAsked) return;
  isPaintAsked = true;
  requestAnimationFrame(paint);
}

/** Return the state without its lost marks, as it looks before anyone notices the loss. @param {ClusterState} state @returns {ClusterState} */
function withoutLosses(state) {
  const operations = Object.entries(state.operations).map(([id, operation]) => [
    id,
    { ...operation, lost: false, lost_because: null },
  ]);
  return { ...state, operations: Object.fromEntries(operations) };
}

/** Return whether a hop passes too fast to read its caption. @param {MomentState} hop */
function isBrief(hop) {
  const lastsMs = (hop.until_us - hop.from_us) / 1000 / store.rateIn(hop);
  return page.isPlaying && lastsMs < CAPTION_MS_MIN;
}

/** Return whether a hop happens in the shard that's shown. @param {MomentState} hop @param {ClusterState} state */
const isHere = ({ shard, place }, state) =>
  shard === null ? place[0] in state.nodes : shard === store.shard;

/** Return the one picture that stands for a whole hop, for visitors who have turned animations off. @param {ClusterState} state @param {MomentState} hop */
function stillOf(state, hop) {
  const timeUs = hop.from_us + STILL_PART * (hop.until_us - hop.from_us);
  const later = store.stateAt(timeUs);
  // Another key moment may begin before that.
  return { state: later?.moment === state.moment ? ofShard(later, store.shard) : state, timeUs };
}

/** @param {number} atMs */
function paint(atMs) {
  isPaintAsked = false;
  if (store.newest === null) return;
  const timeUs = playback.read(atMs);
  const state = /** @type {ClusterState} */ (store.state);
  const hop = hopAt(state.moment, timeUs);
  const told =
    hop === null || isBrief(hop) || !isHere(hop, state) || (page.keepsLosses && hop.tone === "bad")
      ? null
      : hop;
  const shown = told !== null && stillness.matches ? stillOf(state, told) : { state, timeUs };
  if (store.showsAll) diagram.drawOverview(/** @type {ClusterState} */ (store.whole));
  else
    diagram.draw(
      page.keepsLosses || page.delaysLosses ? withoutLosses(shown.state) : shown.state,
      page.selected,
      shown.timeUs,
      told,
    );
  story.tick(timeUs, atMs, store.rateIn(hopAt(paceOf(state), timeUs)), diagram.told?.text);
  if (paintDue) {
    paintDue = false;
    performance.mark("painted");
  }
  if (page.isPlaying) redraw();
}

// --- keys -----------------------------------------------------------------------------------------

const click = (/** @type {string} */ id) => () => document.getElementById(id)?.click();
const focus = (/** @type {string} */ id) => () => {
  const field = document.getElementById(id);
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
};

/** @type {(KeyHelp & { run: Record<string, (key: string) => void> })[]} */
const KEYS = [
  { keys: "Space", says: "Play or pause the run", run: { " ": click("play") } },
  { keys: ". or →", says: "Step to the next event", run: { ".": click("step"), ArrowRight: click("step") } },
  {
    keys: ", or ←",
    says: "Step back to the previous event",
    run: { ",": click("step-back"), ArrowLeft: click("step-back") },
  },
  {
    keys: "[ and ]",
    says: "Jump to the previous or next election, crash, loss…",
    run: { "[": click("jump-back"), "]": click("jump-on") },
  },
  { keys: "r", says: "Replay this moment", run: { r: () => void page.replayMoment() } },
  { keys: "0", says: "Return to the latest moment", run: { 0: () => page.seek(null) } },
  { keys: "w", says: "Type a value to write", run: { w: focus("value") } },
  {
    keys: "g",
    says: "Get the key’s value: read it",
    run: { g: () => void page.send(`read ${quoted(readKey())}`) },
  },
  {
    keys: "k",
    says: "Kill the selected node, or the leader",
    run: {
      k: () =>
        void page.send(`kill ${page.selected ?? ((store.shard && store.state?.leaders[0]) || "leader")}`),
    },
  },
  {
    keys: "1 – 9",
    says: "Select a node",
    run: Object.fromEntries([..."123456789"].map((digit) => [digit, choose])),
  },
  {
    keys: "Esc",
    says: "Leave a field, clear the selection or close a panel",
    run: { Escape: () => page.select(null) },
  },
  { keys: "Ctrl K or /", says: "Type a command", run: { "/": () => page.open("palette") } },
  { keys: "t", says: "Switch between diagram and table", run: { t: () => page.open("table") } },
  { keys: "s", says: "Open the space-time diagram", run: { s: click("tab-space-time") } },
  { keys: "e", says: "List the events", run: { e: click("tab-events") } },
  { keys: "l", says: "Open the ledger: where every write went", run: { l: () => page.open("ledger") } },
  { keys: "d", says: "Switch between dark and light", run: { d: click("switch-theme") } },
  { keys: "?", says: "Show this help", run: { "?": () => page.open("help") } },
];

/** Keys that repeat while held down. */
const REPEATED = [".", ",", "ArrowLeft", "ArrowRight", "[", "]"];

/** @param {string} digit */
function choose(digit) {
  const node = Object.keys((store.showsAll ? store.whole : store.state)?.nodes ?? {})[Number(digit) - 1];
  if (node) page.select(node);
}

function readKey() {
  const field = document.getElementById("key");
  return field instanceof HTMLInputElement && field.value.trim() ? field.value.trim() : "x";
}

/** True if single-key shortcuts are on. Remembered, because they get in the way of some assistive technology. */
const keysAreOn = {
  get() {
    try {
      return localStorage.getItem("keys") !== "off";
    } catch {
      return true; // In another site's frame, storage may be blocked.
    }
  },
  set: (/** @type {boolean} */ isOn) => localStorage.setItem("keys", isOn ? "on" : "off"),
};

document.addEventListener("keydown", (event) => {
  const target = event.target instanceof Element ? event.target : document.body;
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k") {
    event.preventDefault();
    page.open("palette");
    return;
  }
  if (isShortcut(event) || (event.repeat && !REPEATED.includes(event.key)) || !keysAreOn.get()) return;
  if (event.key === "Escape" && target instanceof HTMLInputElement && !target.closest("dialog"))
    return target.blur();
  if (document.querySelector("dialog:modal")) return;
  if (target.closest("input:not([type=radio]), textarea, select, dialog, [popover], [contenteditable]"))
    return;
  // Widgets that use the arrow keys themselves keep them.
  if (
    event.key.startsWith("Arrow") &&
    target.closest("input, [role=tab], [role=slider], [role=listbox], [role=grid], [tabindex]:not(main)")
  )
    return;
  // A focused button or link keeps Space; a radio button keeps its own keys.
  if (event.key === " " && target.closest("button, a, summary, [role=button], input")) return;
  const run = KEYS.find((entry) => event.key in entry.run)?.run[event.key];
  if (run === undefined) return;
  event.preventDefault();
  run(event.key);
});

// --- header and theme -----------------------------------------------------------------------------

// Repaint everything that was painted in the old theme's colours, even while the past is shown.
offerTheme(refresh);
document.getElementById("open-help")?.addEventListener("click", () => page.open("help"));
document.getElementById("open-palette")?.addEventListener("click", () => page.open("palette"));
document
  .getElementById("open-share")
  ?.addEventListener("click", () => need(import("./panels/share.js"), (module) => module.openShare(page)));
if (location.search !== "" && document.body.dataset.page === "play")
  need(import("./panels/opening.js"), (module) => module.openAddress(page));

// Load the timeline and the legend once the cluster is on screen.
setTimeout(() => {
  need(import("./panels/timeline.js"), (module) => panels.push(new module.Timeline(page)));
  const legend = /** @type {HTMLElement | null} */ (document.querySelector(".legend"));
  if (legend !== null) need(import("./diagram/legend.js"), ({ explainMarks }) => explainMarks(legend, page));
}, TIMELINE_AFTER_MS);

// Load the dock when one of its tabs is focused.
const dockTabs = byId("dock-tabs");
/** @type {import("./dock/dock.js").Dock | null} */
let dock = null;
const theDock = () =>
  import("./dock/dock.js").then(({ Dock }) => {
    if (dock === null) panels.push((dock = new Dock(page, dockTabs, byId("dock"))));
    return dock;
  });
dockTabs?.addEventListener("focusin", () => need(theDock(), () => {}), { once: true });
dockTabs?.addEventListener("click", (event) => {
  const name =
    event.target instanceof Element ? event.target.closest("[role=tab]")?.getAttribute("data-tab") : null;
  if (name && dockTabs.checkVisibility()) need(theDock(), (made) => made.toggle(name));
});

// Load the explanations of operations on the first hover, touch or focus.
for (const kind of ["pointerover", "focusin"]) {
  document.addEventListener(
    kind,
    () => need(import("./panels/provenance.js"), (module) => module.explain(page)),
    { once: true },
  );
}

// --- what this page has besides -------------------------------------------------------------------

/** @type {Record<string, () => Promise<{ Panel: new (page: Page) => { change(): void } }>>} */
const PANELS = {
  home: () => import("./panels/home.js"),
  lesson: () => import("./lessons/lesson.js"),
  real: () => import("./real/real.js"),
  embed: () => import("./panels/embed.js"),
  replay: () => import("./panels/replay.js"),
};
const { Panel } = await (
  PANELS[document.body.dataset.page ?? ""] ?? (() => import("./panels/controls.js"))
)();
panels.push(new Panel(page));
refresh();
// A recording already contains everything.
if (document.body.dataset.page !== "replay")
  setTimeout(() => need(import("./later.js"), () => {}), LATER_AFTER_MS);
