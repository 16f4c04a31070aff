/**
 * The comparison page: the same commands and seed under two or three settings, side by side on one timeline.
 * One document holds all the runs, so the store, clock and timeline work as on any other page.
 */
import { connect, request } from "../../core/connection.js";
import { block, byId, isShortcut, latinKey, make, setText } from "../../core/dom.js";
import { offerPalette } from "../../header/palette-key.js";
import { isSwitchedOff } from "../../core/kept.js";
import { capital, counted } from "../../core/phrases.js";
import { Clock, Playback } from "../../core/playback.js";
import { cueAt, ofShard, paceOf } from "../../core/state.js";
import { CALM, Store } from "../../core/store.js";
import { seconds } from "../../core/vocabulary.js";
import { CostRows } from "../../diagram/charts/cost-rows.js";
import { Painter } from "../../diagram/painter.js";
import { Stage } from "../../diagram/stage.js";
import { sentenceOf } from "../../diagram/wording.js";
import "../../header/header.js";
import { field } from "../../panels/controls/fields.js";
import { Timeline } from "../../panels/playback/timeline.js";
import { showTransport, Transport } from "../../panels/playback/transport.js";
import { Undo } from "../../panels/controls/undo.js";
import { buttonOf, isDead, Verbs } from "./verbs.js";

/** @typedef {{ lanes: Record<string, ClusterState>, figures: Record<string, Figures>, verdict: ComparisonVerdict, story: string, difference: { at_us: number, says: Record<string, string> } | null }} Comparison */
/** @typedef {{ root: HTMLElement, stage: Stage, choice: HTMLSelectElement, told: HTMLElement }} Lane */

const REPLICATIONS = ["async", "semi-sync", "quorum", "sync"];
/** The runs differ in who has a write when, so their pictures leave out the finer marks. */
const LOOK = {
  dropsDetails: true,
  hidesIdleClients: true,
  hides: ["term", "bookkeeping", "commit", "replay", "idle-timers"],
};
/** The settings of the runs in each system's table of modes. @type {Record<string, Record<string, SettingValue>[]>} */
const TABLES = JSON.parse(byId("main").dataset.tables ?? "{}");
/** With any seed, async loses a write in this scenario, quorum goes on, and sync waits for the dead leader. */
const STORY = "ok-before-copies";
const VALUE_AFTER_STORY = "4";
/** Under load, the verdict changes faster than a screen reader can say it. */
const SPOKEN_EVERY_MS = 3000;
const ROWS_EVERY_MS = 200;
/** The rows' time axis grows in steps, up to what a run keeps. */
const AXIS_US = { step: 10e6, most: 120e6 };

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
/** One for all runs, so that they show the same moment. */
const painter = new Painter(paint);
const rows = new CostRows();
byId("figures").append(rows.root);
/** @type {ReturnType<typeof setTimeout> | undefined} */
let rowsTimer;

const connection = connect({
  keyframe(keyframe) {
    store.takeKeyframe(keyframe);
    takeTable();
  },
  frame: (frame) => void (store.takeFrame(frame) || connection.resync()),
  status(status, says) {
    document.body.dataset.connection = status;
    showBanner(status === "open" ? "" : says);
  },
});
const playback = new Playback(store, clock, connection, report);

/** The part of `Page` that the playback bar and *Undo* need. */
const page = /** @type {Page} */ (
  /** @type {unknown} */ ({
    store,
    clock,
    connection,
    say,
    report,
    get isPlaying() {
      return playback.isPlaying;
    },
    playback: (/** @type {"speed"} */ action, /** @type {number} */ speed) =>
      void connection.playback(action, speed).then(report),
    seek: (/** @type {number | null} */ us) => playback.seek(us),
    stepBy: (/** @type {1 | -1} */ direction) => playback.stepBy(direction),
    jump: (/** @type {() => number | undefined} */ find) => playback.jump(find),
    recall: () => playback.recall(),
    play: () => playback.play(),
    pause: () => playback.pause(),
    select() {},
    undo: () => void undo.undo(),
    startOver: () => begin({ scenario: CALM }),
  })
);
const transport = new Transport(page);
const undo = new Undo(page);
const verbs = new Verbs(page, send);

/** @returns {Comparison | null} */
const shown = () => /** @type {Comparison | null} */ (/** @type {unknown} */ (store.state));

/** Return the hold, if time stands still for this run's OK. @param {string} name */
const holdOf = (name) => (store.hold?.lanes.includes(name) ? store.hold : null);

/** Return the first difference, if it has happened by the moment shown. The server may only notice it a little later. */
function firstDifference() {
  const difference = /** @type {Comparison | null} */ (/** @type {unknown} */ (store.newest))?.difference;
  return difference && difference.at_us <= store.shownUs ? difference : null;
}

/** @param {Answer} answer */
function report(answer) {
  if (!answer.ok) say(answer.error?.says ?? "The server refused this without giving a reason.");
  return answer.ok;
}

/** @param {string} sentence */
function say(sentence) {
  const toast = make("div", sentence);
  byId("toasts").replaceChildren(toast);
  setTimeout(() => toast.remove(), 7000);
}

/** @param {string} says */
function showBanner(says) {
  const words = says || store.notice;
  byId("banner").hidden = words === "";
  setText(byId("banner"), words);
}

/** Give commands at one instant, and return whether they were accepted. In the past, they start a branch. @param {...string} commands */
async function send(...commands) {
  return commands.length === 0 || report(await connection.press(commands, { at_us: store.viewUs }));
}

/** Return the initial settings of each run. */
const laneSettings = () => store.start.lanes ?? [];
/** The scenario is written for the textbook's settings and time scale. @param {Record<string, SettingValue>[]} settings */
const isTextbook = (settings) => settings.every(({ system }) => system === undefined);
/** Return the settings for another textbook run. It gets the others' links, or their times couldn't be compared. @param {string} replication */
const textbookLane = (replication) => ({ ...laneSettings().find((each) => isTextbook([each])), replication });

/** Restart all runs with some things changed. @param {{ lanes?: Record<string, SettingValue>[], seed?: number, scenario?: string }} changes */
function begin({ lanes = laneSettings(), seed = store.start.seed, scenario = store.start.scenario ?? CALM }) {
  if (!isTextbook(lanes)) scenario = CALM;
  field("value").value = scenario === STORY ? VALUE_AFTER_STORY : field("value").defaultValue;
  void connection.restart({ seed, scenario, lanes }).then(report);
}

/** Start the three clusters of the table of modes, if the visitor has come from there to break them. */
function takeTable() {
  const system = new URLSearchParams(location.search).get("table");
  if (system === null) return;
  history.replaceState(null, "", location.pathname); // A reload mustn't start again.
  if (Object.hasOwn(TABLES, system)) begin({ lanes: TABLES[system], seed: 1, scenario: CALM });
}

/** @param {string} name @returns {Lane} */
function makeLane(name) {
  const choice = make(
    "select",
    { "aria-label": `Replication of run ${name}` },
    ...REPLICATIONS.map((value) => new Option(capital(value), value)),
  );
  void systems.then((all) => {
    const options = all
      .filter(({ parameters }) => parameters.length > 0)
      .map(({ name, title }) => make("option", { value: name, "data-title": title }, title));
    choice.append(make("optgroup", { label: "Real systems" }, ...options));
    change();
  });
  choice.addEventListener("change", () => {
    for (const option of choice.querySelectorAll("option[data-title]"))
      setText(option, option.getAttribute("data-title") ?? "");
    const own = REPLICATIONS.includes(choice.value) ? textbookLane(choice.value) : { system: choice.value };
    begin({ lanes: laneSettings().map((old, place) => (String(place + 1) === name ? own : old)) });
  });
  const host = make("div.diagram", { role: "group", "aria-label": `Diagram of run ${name}` });
  const told = make("p");
  const root = make("article.lane", { "aria-label": `Run ${name}` }, make("label", name, choice), host, told);
  byId("lanes").append(root);
  return {
    root,
    stage: new Stage(host, LOOK, { choose: (target) => act(name, target) }),
    choice,
    told,
  };
}

/** Break or repair what was pressed on one run's diagram. @param {string} name @param {Target} target */
function act(name, target) {
  const state = /** @type {Comparison} */ (shown()).lanes[name];
  if (target.kind === "node")
    return send(`${name}: ${isDead(state, target.id) ? "restart" : "kill"} ${target.id}`);
  if (target.kind !== "link") return say("Here you can press a node to kill it, or a wire to cut it.");
  const isCut = state.links[`${target.source}>${target.target}`]?.cut;
  const ends = [target.source, target.target].map((end) => (end in state.clients ? `client ${end}` : end));
  return send(`${name}: ${isCut ? "heal" : "cut"} ${ends.join(" ")}`);
}

/** Update the page after the runs or the moment shown have changed. */
function change() {
  const comparison = shown();
  if (comparison === null) return;
  const names = Object.keys(comparison.lanes);
  if ([...lanes.keys()].join() !== names.join()) {
    byId("lanes").replaceChildren();
    for (const { stage } of lanes.values()) stage.close();
    lanes.clear();
    for (const name of names) lanes.set(name, makeLane(name));
  }
  const difference = firstDifference();
  for (const [name, { root, stage, choice, told }] of lanes) {
    stage.set({ hasExactTimes: store.isRealTime });
    const own = laneSettings()[Number(name) - 1];
    const chosen = String(own?.system ?? comparison.lanes[name].settings.replication ?? own?.replication);
    if (choice.value !== chosen && document.activeElement !== choice) choice.value = chosen;
    // Runs of one system differ in their modes, which their titles name.
    if (own?.system === choice.value) setText(choice.selectedOptions[0], comparison.figures[name].title);
    const differs = difference?.at_us === store.viewUs ? difference.says[name] : "";
    root.classList.toggle("differs", differs !== "");
    const { summary } = comparison.lanes[name];
    setText(told, differs || holdOf(name)?.says || (summary ? sentenceOf(summary) : ""));
  }
  byId("scale").hidden = !laneSettings().some(({ latency }) => latency === TABLES.textbook[0].latency);
  const isPlayable = isTextbook(laneSettings());
  block(
    byId("power-failure"),
    isPlayable ? "" : "This is written for the textbook. For real systems, open Same failure.",
  );
  setText(byId("lane-count"), names.length === 3 ? "Remove the third run" : "Add a third run");
  if (store.hold) setText(byId("spoken"), store.hold.says);
  showVerdict(comparison);
  rowsTimer ??= setTimeout(drawRows, ROWS_EVERY_MS);
  verbs.draw(comparison.lanes);
  undo.change();
  showTransport(store, playback.isPlaying);
  byId("present").setAttribute("href", presentation(comparison));
  setText(byId("seed"), `seed ${store.start.seed}`);
  showBanner("");
  timeline ??= new Timeline(page);
  timeline.change();
  painter.request();
}

function drawRows() {
  rowsTimer = undefined;
  const [{ lanes, figures }, nowUs] = [/** @type {Comparison} */ (shown()), store.shownUs];
  const runs = Object.entries(lanes).map(([name, { costs }]) => ({
    name: figures[name].title,
    about: `${counted(figures[name].acknowledged, "write")} told OK`,
    costs,
  }));
  const untilUs = (Math.floor(nowUs / AXIS_US.step) + 1) * AXIS_US.step;
  rows.draw(runs, Math.max(0, untilUs - AXIS_US.most), untilUs, { nowUs });
}

/** Return the address that presents these runs. Nothing happens in a calm scenario, so the wall then gets the story. @param {Comparison} comparison */
function presentation({ lanes }) {
  const { scenario } = store.start;
  const runs = Object.values(lanes).map(
    ({ settings }, place) => laneSettings()[place]?.system ?? settings.replication,
  );
  const presented = scenario && scenario !== CALM ? scenario : STORY;
  return `?present&scenario=${presented}&runs=${runs.join()}`;
}

/** Return the verdict, or in its place what the scenario says is happening. @param {Comparison} comparison @returns {ComparisonVerdict} */
const wordsOf = ({ story, verdict }) => (story ? { headline: story, detail: "", is_bad: false } : verdict);

/** @param {Comparison} comparison */
function showVerdict(comparison) {
  const verdict = wordsOf(comparison);
  const difference = comparison.story ? null : firstDifference();
  byId("verdict").classList.toggle("bad", verdict.is_bad);
  setText(byId("verdict-headline"), verdict.headline);
  setText(byId("verdict-detail"), verdict.detail);
  byId("difference").hidden = difference === null;
  if (difference) setText(byId("difference"), `First difference: ${seconds(store.newest, difference.at_us)}`);
}

/** @param {number} atMs */
function paint(atMs) {
  if (store.newest === null) return;
  const timeUs = playback.read(atMs);
  const comparison = /** @type {Comparison} */ (shown());
  for (const [name, lane] of lanes)
    if (comparison.lanes[name])
      lane.stage.draw({
        state: ofShard(comparison.lanes[name], 0),
        timeUs,
        hold: store.hold,
        isMoving: playback.isPlaying,
      });
  transport.tick(timeUs, store.rateIn(playback.isPlaying ? cueAt(paceOf(store.state), timeUs) : null));
  if (playback.isPlaying) painter.request();
}

offerPalette({
  command: (text) =>
    store.viewUs === null ? connection.press([text]) : connection.branch(store.viewUs, text),
  complete: (text) => connection.complete(text.replace(/^\s*\d\s*:\s*/, "")),
  hasNode: (name) => Object.values(shown()?.lanes ?? {}).some(({ nodes }) => name in nodes),
});

store.subscribe(() => {
  clock.follow(store, performance.now());
  change();
});
setInterval(() => {
  const comparison = shown();
  const verdict = comparison && wordsOf(comparison);
  if (verdict && !store.hold) setText(byId("spoken"), `${verdict.headline} ${verdict.detail}`);
}, SPOKEN_EVERY_MS);

const PRESSES = {
  "power-failure": () => begin({ scenario: STORY }),
  "new-seed": () => begin({ seed: store.start.seed + 1 }),
  "lane-count": () =>
    begin({
      lanes:
        laneSettings().length === 3 ? laneSettings().slice(0, 2) : [...laneSettings(), textbookLane("sync")],
    }),
  "show-figures": () =>
    (byId("show-figures").ariaExpanded = String(byId("show-figures").ariaExpanded !== "true")),
  difference: () => playback.seek(firstDifference()?.at_us ?? null),
};
for (const [id, press] of Object.entries(PRESSES)) byId(id).addEventListener("click", press);

/** @type {Record<string, () => unknown>} */
const KEYS = {
  " ": () => byId("play").click(),
  ".": () => playback.stepBy(1),
  ",": () => playback.stepBy(-1),
  0: () => playback.seek(null),
  i: () => byId("inspect").click(),
  k: () => buttonOf("kill").click(),
};
/** With Ctrl or Command. @type {Record<string, () => unknown>} */
const SHORTCUTS = { z: page.undo };
document.addEventListener("keydown", (event) => {
  if (document.querySelector("dialog:modal")) return;
  const isTaken =
    event.target instanceof Element && event.target.closest("input, select, button, [tabindex]");
  if (event.target instanceof HTMLInputElement && latinKey(event) === "z") return; // A field has its own undo.
  const press = isShortcut(event)
    ? SHORTCUTS[latinKey(event)]
    : isTaken || isSwitchedOff(event)
      ? undefined
      : KEYS[latinKey(event)];
  if (press === undefined) return;
  event.preventDefault();
  press();
});
