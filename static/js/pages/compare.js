// @ts-check
/**
 * The comparison page: the same commands and seed under two or three settings, side by side on one timeline.
 * One document holds all the runs, so the store, clock and timeline work as on any other page.
 */
import { byId, isShortcut, make, makeButton, setText } from "../core/dom.js";
import { connect, request } from "../core/connection.js";
import { Diagram } from "../diagram/diagram.js";
import "../lessons/theme.js";
import { showPace, showTransport } from "../panels/transport.js";
import { Timeline } from "../panels/timeline.js";
import { quoted } from "../core/phrases.js";
import { Clock, Playback } from "../core/playback.js";
import { firstAfter, hopAt, ofShard, paceOf, seconds, Store } from "../core/store.js";

/** @typedef {{ acknowledged: number, lost: number, stale_reads: number, answered: number, ended: number, write_median_us: number | null, write_p95_us: number | null, leaderless_us: number, leaderless_since_us: number | null, messages: number }} Figures */
/** @typedef {{ lanes: Record<string, ClusterState>, figures: Record<string, Figures>, difference: { at_us: number, says: Record<string, string> } | null }} Comparison */
/** @typedef {{ name: string, root: HTMLElement, diagram: Diagram, choice: HTMLSelectElement, told: HTMLElement }} Lane */

const REPLICATIONS = ["async", "semi-sync", "quorum", "sync"];
const THIRD = { replication: "sync" };
/** The scenario in which async loses acknowledged writes with any seed, while quorum and sync don't. */
const STORY = "power-failure";
const FREE = "living-cluster";
const ms = (/** @type {number | null} */ us) =>
  us === null ? "–" : us < 1e6 ? `${Number((us / 1000).toPrecision(3))} ms` : seconds(us);

/** Table rows: a label, how to format the figure, and when it's bad news. @type {[string, (figures: Figures, nowUs: number) => string, ((figures: Figures) => boolean)?][]} */
const ROWS = [
  ["acknowledged writes", ({ acknowledged }) => String(acknowledged)],
  ["acknowledged, then lost", ({ lost }) => String(lost), ({ lost }) => lost > 0],
  ["stale reads", ({ stale_reads }) => String(stale_reads), ({ stale_reads }) => stale_reads > 0],
  ["write latency, median", ({ write_median_us }) => ms(write_median_us)],
  ["write latency, 95th percentile", ({ write_p95_us }) => ms(write_p95_us)],
  [
    "operations answered OK",
    ({ answered, ended }) => (ended === 0 ? "–" : `${Math.round((100 * answered) / ended)} % of ${ended}`),
  ],
  [
    "without a running leader",
    ({ leaderless_us, leaderless_since_us }, nowUs) =>
      seconds(leaderless_us + (leaderless_since_us === null ? 0 : nowUs - leaderless_since_us), 1),
  ],
  ["messages sent", ({ messages }) => messages.toLocaleString("en")],
];

/** @type {Promise<Preset[]>} */
const systems = request("systems.json")
  .then((response) => response.json())
  .catch(() => []);
const store = new Store();
const clock = new Clock();
/** @type {Map<string, Lane>} */
const lanes = new Map();
/** @type {Timeline | null} */
let timeline = null;
let isPaintAsked = false;
let spokenAtMs = 0;

const connection = connect({
  keyframe: (keyframe) => store.takeKeyframe(keyframe),
  frame(frame) {
    if (!store.takeFrame(frame)) connection.resync();
  },
  status(status, says) {
    document.body.dataset.connection = status;
    showBanner(status === "open" ? "" : says);
  },
});
const playback = new Playback(store, clock, connection, report);

/** The part of `Page` that the timeline needs. */
const page = /** @type {Page} */ (
  /** @type {unknown} */ ({
    store,
    clock,
    connection,
    say,
    report,
    seek: (/** @type {number | null} */ us) => playback.seek(us),
    stepBy: (/** @type {1 | -1} */ direction) => playback.stepBy(direction),
    recall: () => playback.recall(),
    play: () => playback.play(),
    pause: () => playback.pause(),
  })
);

/** @returns {Comparison | null} */
const shown = () => /** @type {Comparison | null} */ (/** @type {unknown} */ (store.state));

/** @param {Answer} answer */
function report(answer) {
  if (!answer.ok) say(answer.error?.says ?? "The server refused this without giving a reason.");
  return answer.ok;
}

/** @param {string} sentence */
function say(sentence) {
  const toast = make("div", {}, sentence);
  byId("toasts").replaceChildren(toast);
  setTimeout(() => toast.remove(), 7000);
}

/** @param {string} says */
function showBanner(says) {
  const banner = byId("banner");
  const words = says || store.notice;
  banner.hidden = words === "";
  setText(banner, words);
}

/** Send a command to all runs, or to a new branch if the past is shown. @param {string} text */
async function send(text) {
  return report(
    await (store.viewUs === null ? connection.command(text) : connection.branch(store.viewUs, text)),
  );
}

// --- the runs -------------------------------------------------------------------------------------

/** @param {string} name */
function makeLane(name) {
  const choice = make(
    "select",
    { "aria-label": `Replication of run ${name}` },
    ...REPLICATIONS.map((value) => new Option(`replication ${value}`, value)),
  );
  void systems.then((all) => {
    const options = all
      .filter(({ parameters }) => parameters.length > 0)
      .map(({ name, title }) => new Option(title, name));
    choice.append(make("optgroup", { label: "Real systems, with their defaults" }, ...options));
    change();
  });
  choice.addEventListener("change", () =>
    begin(
      laneSettings().map((own, position) =>
        String(position + 1) === name
          ? { [REPLICATIONS.includes(choice.value) ? "replication" : "system"]: choice.value }
          : own,
      ),
    ),
  );
  const host = make("div", { className: "diagram", role: "group", "aria-label": `Diagram of run ${name}` });
  const told = make("p", { className: "told" });
  const root = make(
    "article",
    { className: "lane", "aria-label": `Run ${name}` },
    make("div", { className: "lane-head" }, make("h2", {}, name), choice),
    host,
    told,
  );
  byId("lanes").append(root);
  const diagram = new Diagram(host, {
    redraw,
    choose(target) {
      if (target.kind === "node")
        void send(
          `${name}: ${lanes.get(name) && shown()?.lanes[name].nodes[target.id]?.state === "dead" ? "restart" : "kill"} ${target.id}`,
        );
    },
  });
  return { name, root, diagram, choice, told };
}

/** Wide screens get one table row per run, so that the figures stay in view with the runs. */
const isWide = matchMedia("(min-width: 900px)");
isWide.addEventListener("change", change);

/** Return the initial settings of each run. */
const laneSettings = () => store.start.lanes ?? [];

/** Restart all runs with these settings. @param {Record<string, SettingValue>[]} settings @param {number} [seed] @param {string} [scenario] */
function begin(settings, seed = store.start.seed, scenario = store.start.scenario ?? undefined) {
  // The scenarios are written for the textbook's settings and time scale.
  if (settings.some(({ system }) => system)) scenario = undefined;
  void connection.restart({ seed, scenario, settings: store.start.settings, lanes: settings }).then(report);
}

/** Update the page after the runs or the moment shown have changed. */
function change() {
  const comparison = shown();
  if (comparison === null) return;
  const names = Object.keys(comparison.lanes);
  if ([...lanes.keys()].join() !== names.join()) {
    byId("lanes").replaceChildren();
    lanes.clear();
    for (const name of names) lanes.set(name, makeLane(name));
  }
  const own = laneSettings();
  for (const lane of lanes.values()) {
    const replication = String(
      own[Number(lane.name) - 1]?.system ??
        comparison.lanes[lane.name].settings.replication ??
        own[Number(lane.name) - 1]?.replication,
    );
    if (lane.choice.value !== replication && document.activeElement !== lane.choice)
      lane.choice.value = replication;
    lane.root.classList.toggle(
      "differs",
      comparison.difference !== null && comparison.difference.at_us === store.viewUs,
    );
    tell(lane);
  }
  byId("power-failure").hidden = store.isRealTime;
  byId("power-failure").textContent =
    store.start.scenario === STORY ? "Leave the story" : "The leader loses power";
  byId("lane-count").textContent = names.length === 3 ? "Remove the third run" : "Add a third run";
  showDifference(comparison.difference);
  showFigures(comparison);
  showTransport(store, playback.isPlaying);
  showBanner("");
  timeline ??= new Timeline(page);
  timeline.change();
  redraw();
}

/** Show the latest sentence about one run. @param {Lane} lane */
function tell({ name, told }) {
  const { steps } = store;
  for (
    let position = firstAfter(steps, store.shownUs) - 1;
    position >= 0 && position > steps.length - 4000;
    position--
  ) {
    const { text, tone, at_us, lane } = steps[position];
    if (text === null || lane !== name) continue;
    const words = `${seconds(at_us)} — ${text}`;
    setText(told, words);
    told.dataset.tone = tone ?? "info";
    return;
  }
  told.textContent = "";
}

/** @param {Comparison["difference"]} difference */
function showDifference(difference) {
  const host = byId("difference");
  const words = difference === null ? "" : `${difference.at_us} ${JSON.stringify(difference.says)}`;
  if (host.dataset.said === words) return;
  host.dataset.said = words;
  if (difference === null) return host.replaceChildren("All runs are the same up to this moment.");
  const time = seconds(difference.at_us);
  const go = makeButton(time, () => playback.seek(difference.at_us), {
    className: "",
    "aria-label": `Go to the first difference, ${time}`,
  });
  host.replaceChildren(
    make("b", {}, "First difference at ", go),
    ...Object.entries(difference.says).map(([name, says]) =>
      make("span", {}, `${name}: ${says || "not yet"}`),
    ),
  );
}

/** @param {Comparison} comparison */
function showFigures({ figures, lanes: states }) {
  const table = byId("figures");
  const names = Object.keys(figures);
  const own = laneSettings();
  const words = [
    [
      "up to this moment",
      ...names.map(
        (name) => `${name}  ${own[Number(name) - 1]?.replication ?? states[name].run.title ?? ""}`,
      ),
    ],
    ...ROWS.map(([title, says]) => [title, ...names.map((name) => says(figures[name], store.shownUs))]),
  ];
  const said = JSON.stringify([words, isWide.matches]);
  if (table.dataset.said === said) return;
  table.dataset.said = said;
  const caption = /** @type {HTMLElement} */ (table.querySelector("caption"));
  const cellOf = (/** @type {number} */ figure, /** @type {number} */ run) => {
    const isTitle = figure === 0 || run === 0;
    const cell = make(isTitle ? "th" : "td", {}, words[figure][run]);
    const isColumn = (isWide.matches ? run : figure) === 0;
    if (isTitle && figure + run > 0) cell.setAttribute("scope", isColumn ? "col" : "row");
    if (isTitle) return cell;
    cell.dataset.figure = words[figure][0];
    if (ROWS[figure - 1][2]?.(figures[names[run - 1]])) cell.className = "bad";
    return cell;
  };
  const figureOf = (/** @type {number} */ line, /** @type {number} */ column) =>
    isWide.matches ? cellOf(column, line) : cellOf(line, column);
  const [lines, columns] = isWide.matches
    ? [names.length + 1, words.length]
    : [words.length, names.length + 1];
  const [head, ...rows] = Array.from({ length: lines }, (_, line) =>
    make("tr", {}, ...Array.from({ length: columns }, (_, column) => figureOf(line, column))),
  );
  table.replaceChildren(caption, make("thead", {}, head), make("tbody", {}, ...rows));
}

// --- painting -------------------------------------------------------------------------------------

store.subscribe(() => {
  clock.follow(store, performance.now());
  change();
});

function redraw() {
  if (isPaintAsked) return;
  isPaintAsked = true;
  requestAnimationFrame(paint);
}

/** @param {number} atMs */
function paint(atMs) {
  isPaintAsked = false;
  if (store.newest === null) return;
  const timeUs = playback.read(atMs);
  const comparison = /** @type {Comparison} */ (shown());
  for (const [name, lane] of lanes)
    if (comparison.lanes[name]) lane.diagram.draw(ofShard(comparison.lanes[name], 0), null, timeUs);
  byId("time").textContent = seconds(timeUs);
  showPace(store, store.rateIn(playback.isPlaying ? hopAt(paceOf(store.state), timeUs) : null));
  speak(atMs);
  if (playback.isPlaying) redraw();
}

/** Announce the runs' latest sentences to screen readers, at most every five seconds. @param {number} atMs */
function speak(atMs) {
  if (atMs - spokenAtMs < 5000) return;
  spokenAtMs = atMs;
  const words = [...lanes.values()].map(({ name, told }) => `Run ${name}: ${told.textContent}`).join(" ");
  setText(byId("spoken"), words);
}

// --- what a person does -----------------------------------------------------------------------------

const valueOf = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (byId(id)).value.trim();
byId("play").addEventListener("click", () => (playback.isPlaying ? playback.pause() : playback.play()));
byId("step").addEventListener("click", () => playback.stepBy(1));
byId("step-back").addEventListener("click", () => playback.stepBy(-1));
byId("speed").addEventListener(
  "change",
  () => void connection.playback("speed", Number(valueOf("speed"))).then(report),
);
byId("write-form").addEventListener("submit", (event) => {
  event.preventDefault();
  void send(`write ${quoted(valueOf("key"))} ${quoted(valueOf("value"))}`).then((isDone) => {
    const value = /** @type {HTMLInputElement} */ (byId("value"));
    if (isDone && /^\d+$/.test(value.value)) value.value = String(Number(value.value) + 1);
  });
});
byId("read").addEventListener("click", () => void send(`read ${quoted(valueOf("key"))} from any`));
byId("kill").addEventListener("click", () => void send("kill leader"));
byId("slow").addEventListener("click", () => void send("latency all 1500ms"));
byId("heal").addEventListener("click", () => void send("heal"));
byId("command-form").addEventListener("submit", (event) => {
  event.preventDefault();
  if (valueOf("command") === "") return;
  void send(valueOf("command")).then((isDone) => {
    if (isDone) /** @type {HTMLInputElement} */ (byId("command")).value = "";
  });
});
byId("open-palette").addEventListener("click", () => byId("command").focus());
byId("new-seed").addEventListener("click", () => begin(laneSettings(), store.start.seed + 1));
byId("power-failure").addEventListener("click", () =>
  begin(laneSettings(), store.start.seed, store.start.scenario === STORY ? FREE : STORY),
);
byId("lane-count").addEventListener("click", () =>
  begin(laneSettings().length === 3 ? laneSettings().slice(0, 2) : [...laneSettings(), THIRD]),
);
document.addEventListener("keydown", (event) => {
  const target = event.target instanceof Element ? event.target : document.body;
  if (isShortcut(event) || target.closest("input, select, textarea, button, [tabindex]")) return;
  const run = {
    " ": () => byId("play").click(),
    ".": () => playback.stepBy(1),
    ",": () => playback.stepBy(-1),
    0: () => playback.seek(null),
    k: () => byId("kill").click(),
  }[event.key];
  if (run === undefined) return;
  event.preventDefault();
  run();
});
