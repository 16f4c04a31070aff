/**
 * The page: connects the run to the widgets and owns their shared state: the selected node, refusals, keys
 * and the theme. Rarely used parts (menus, palette, help, table) load on first use or once the page is idle
 * (`preload.js`).
 */
import { hush, startAnnouncer } from "../core/announcer.js";
import { byId, make, makeButton, offerTheme } from "../core/dom.js";
import { keepFocus } from "../core/lost-focus.js";
import { connect } from "../core/connection.js";
import { Stage, stillness } from "../diagram/stage.js";
import { Inspect } from "../dock/inspect.js";
import { Narrator } from "../panels/playback/narrator.js";
import { offerPictures } from "../panels/pictures/picture-switch.js";
import { Promises } from "../panels/playback/promises.js";
import { Transport } from "../panels/playback/transport.js";
import { Undo } from "../panels/controls/undo.js";
import { actionsOf } from "../panels/menus/node-actions.js";
import { offerPalette, openPalette } from "../header/palette-key.js";
import { keysOf, pressKey } from "./keys.js";
import { keysAreOn } from "../core/kept.js";
import { Clock, Playback } from "../core/playback.js";
import { cueAt, ofShard, paceOf } from "../core/state.js";
import { Store } from "../core/store.js";

const TOAST_MS = 7000;
/** Long enough to read a short one. */
const TOAST_CHECK_MS = 1500;
/** How often the clock is updated during playback: each change costs a layout. */
const WORDS_EVERY_MS = 90;
/** A caption that would be gone sooner than this isn't shown. */
const CAPTION_MS_MIN = 700;
/** How far into a cue its still is taken. */
const STILL_PART = 0.55;
/** How long to wait before loading the timeline: it has nothing to show any sooner. */
const TIMELINE_AFTER_MS = 1000;
/** How long the page must be left alone before it preloads the rest. */
const LATER_AFTER_MS = 4000;

const store = new Store();
const clock = new Clock();
/** The template gives the first look, so that nothing flashes before the page's panel has loaded. */
const look = JSON.parse(document.body.dataset.diagram ?? "{}");
const isPlayground = document.body.dataset.page === "play";
const stage = new Stage(
  byId("diagram"),
  { hasButtons: isPlayground, dropsDetails: isPlayground, ...look },
  {
    paint,
    seek: (us) => void page.jump(() => us),
    choose(target, at, element) {
      if (target.kind === "shard") return store.showShard(target.id);
      if (target.kind === "node") page.select(target.id);
      need(import("../panels/menus/menus.js"), (module) => module.openTargetMenu(page, target, at, element));
    },
  },
);
const { painter } = stage;
// The playground's grid measures the box at its least height first. A picture that followed that would be laid out twice for each new sentence.
if (isPlayground)
  new ResizeObserver(([{ contentRect }]) =>
    stage.host.style.setProperty("--box-height", `${contentRect.height}px`),
  ).observe(stage.host);
/** @type {{ change(): void }[]} */
const panels = [];
let wordsAtMs = 0;
/** `changeDue` is set from sending a command until its first change arrives; `paintDue`, until that change is painted. */
let changeDue = false;
let paintDue = false;

// --- what the page offers its widgets -------------------------------------------------------------

/** @type {Page} */
const page = {
  stage,
  store,
  clock,
  selected: null,
  still: null,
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
        painter.release();
      }
    },
    status: showStatus,
  }),
  async send(...texts) {
    for (const text of texts) {
      const reply = page.command(text);
      page.preparations = texts.slice(0, -1).filter((each) => each.startsWith("set "));
      if (!report(await reply)) return false;
    }
    return true;
  },
  preparations: [],
  command(text) {
    page.preparations = [];
    changeDue = true;
    document.dispatchEvent(new CustomEvent("page:act"));
    // A command given in the past starts a branch, so that the original run stays as it was.
    if (store.viewUs !== null) return page.connection.branch(store.viewUs, text);
    painter.hold();
    return page.connection.command(text).finally(() => painter.release());
  },
  seek: (us) => playback.seek(us),
  stepBy: (direction) => playback.stepBy(direction),
  jump: (find) => playback.jump(find),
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
  highlight(what) {
    page.highlighted = what;
    const changed =
      store.steps.find((step) => step.sequence === what?.sequence)?.patches.map(([, path]) => path) ?? [];
    const named = (/** @type {string} */ kind) =>
      changed.filter((path) => path[0] === kind && path.length > 1).map((path) => String(path[1]));
    need(import("../diagram/emphasis/spotlight.js"), ({ light }) =>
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
  why: (sequence, operation) => inspect.use((dock) => dock.explain(sequence, operation)),
  track(operation) {
    need(import("../panels/explanations/track.js"), (module) => module.openTrack(page, operation));
  },
  playback(action, speed) {
    void page.connection.playback(action, speed).then(report);
  },
  async restart(options) {
    page.select(null);
    document.querySelector(".side")?.scrollTo({ top: 0 });
    return report(await page.connection.restart(options));
  },
  undo: () => void undo?.undo(),
  startOver: () => void undo?.startOver(),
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
  need,
  offers: () => true,
  allows: () => true,
  open(what) {
    if (what === "palette") void openPalette();
    else if (what === "help")
      need(import("../panels/menus/help.js"), (module) => module.openHelp(page, keysOf(page), keysAreOn));
    else need(import("../panels/pictures/table.js"), (module) => module.toggleTable(page));
  },
  toggleInspect(tab) {
    if (byId("inspect").checkVisibility()) inspect.use((dock) => dock.toggle(tab));
  },
  inspect: (tab) => inspect.use((dock) => dock.open(tab)),
  judge: (promise) => inspect.use((dock) => dock.open("promises", promise)),
  nodeActions: (node) => actionsOf(store, node),
  menu(title, actions, at) {
    need(import("../panels/menus/menus.js"), (module) => module.openMenu(page, title, actions, at));
  },
};

const playback = new Playback(store, clock, page.connection, report);
/** @type {Promise<unknown> | undefined} */
let timeline;
const loadTimeline = () =>
  (timeline ??= import("../panels/playback/timeline.js").then((module) =>
    panels.push(new module.Timeline(page)),
  ));
const inspect = new Inspect(page, { loadTools: loadTimeline });
const transport = new Transport(page);
const narrator = new Narrator(page);
panels.push(transport, new Promises(page), inspect);
const undo = document.getElementById("undo") && new Undo(page);
if (undo) panels.push(undo);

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
  const toast = make("div", { "data-tone": tone }, make("p", sentence));
  toast.append(makeButton("×", () => toast.remove(), { className: "", "aria-label": "Dismiss" }));
  toasts.append(toast);
  while (toasts.childElementCount > 3) toasts.firstElementChild?.remove();
  setTimeout(() => toast.remove(), TOAST_MS);
  // A refusal such as "There's no leader right now" is no longer true once there is one.
  const hasLeaders = () => store.whole?.leaders.every(Boolean) ?? true;
  if (hasLeaders()) return;
  const watch = setInterval(() => {
    if (hasLeaders()) toast.remove();
    if (!toast.isConnected) clearInterval(watch);
  }, TOAST_CHECK_MS);
}

/** Use a part of the page once it has loaded. @template Part @param {Promise<Part>} part @param {(part: Part) => unknown} use */
function need(part, use) {
  const missing = () => say("Couldn’t load this panel. Check your connection, then reload the page.", "bad");
  void part.then(use, missing);
}

let trouble = "";

/** @param {ConnectionStatus} status @param {string} says */
function showStatus(status, says) {
  trouble = status === "open" ? "" : says;
  document.body.dataset.connection = status;
  if (status === "lost" && store.hold) store.dropHold();
  showBanner();
}

/** Show the connection problem, or else the server's notice about the room. */
function showBanner() {
  const banner = byId("banner");
  const says = trouble || store.notice;
  banner.hidden = says === "";
  banner.classList.toggle("notice", trouble === "" || document.body.dataset.connection === "loading");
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
store.subscribe(() => {
  if (store.showsAll && !hasShards) {
    hasShards = true;
    need(import("../panels/pictures/shard-view.js"), ({ Shards }) => {
      panels.push(new Shards(page));
      refresh();
    });
  }
  clock.follow(store, performance.now());
  if (store.run !== run) {
    run = store.run;
    stage.set({ operation: null });
    // The selection belongs to the previous run: the new one may not have that node.
    if (page.highlighted !== null) page.highlight(null);
  }
  refresh();
});

/** Update every panel now, and the diagram at the next paint. */
function refresh() {
  if (page.selected !== null && store.whole && !store.whole.nodes[page.selected]) page.selected = null;
  for (const panel of panels) panel.change();
  showBanner();
  stage.redraw();
}

/** Return whether a cue passes too fast to read its caption. @param {MomentState} cue */
function isBrief(cue) {
  const lastsMs = (cue.until_us - cue.from_us) / 1000 / store.rateIn(cue);
  return page.isPlaying && (store.isHurried || lastsMs < CAPTION_MS_MIN);
}

/** Return whether a cue happens in the shard that's shown. @param {MomentState} cue @param {ClusterState} state */
const isHere = ({ shard, place }, state) =>
  shard === null ? place[0] in state.nodes : shard === store.shard;

/** Return the one picture that stands for a whole cue, for visitors who have turned animations off. @param {ClusterState} state @param {MomentState} cue @param {number} nowUs */
function stillOf(state, cue, nowUs) {
  // An author's caption has no end, and so no middle. The picture then follows the run once a second.
  if (cue.until_us - cue.from_us > 3.6e9)
    return { state, timeUs: page.isPlaying ? Math.max(cue.from_us, nowUs - (nowUs % 1e6)) : nowUs };
  const timeUs = cue.from_us + STILL_PART * (cue.until_us - cue.from_us);
  const later = store.stateAt(timeUs);
  // Another key moment may begin before that.
  return { state: later?.moment === state.moment ? ofShard(later, store.shard) : state, timeUs };
}

/** @param {NonNullable<Page["still"]>} still */
const stillView = ({ state, ...rest }) => ({
  state: store.showsAll ? state : ofShard(state, store.shard),
  ...rest,
});

/** @param {number} atMs */
function paint(atMs) {
  if (store.newest === null) return;
  const timeUs = playback.read(atMs);
  // In the playground, a person is waiting to see what their click did.
  const { whole, cue } = store.paintedAt(store.lesson ? timeUs : Math.max(timeUs, store.shownUs));
  const state = ofShard(/** @type {ClusterState} */ (whole), store.shard);
  const isSecret = stage.look.losses === "hidden" && cue?.tone === "bad";
  const { hold } = store;
  const caption = cue === null || hold || isBrief(cue) || isSecret ? null : cue;
  const told = caption !== null && isHere(caption, state) ? caption : null;
  const shown = told !== null && stillness.matches ? stillOf(state, told, timeUs) : { state, timeUs };
  const { selected, isPlaying } = page;
  stage.set({ isOverview: store.showsAll });
  if (page.still) stage.draw(stillView(page.still));
  else if (stage.look.isSpaceTime) {
    void playback.recall();
    stage.draw({ ...shown, cue: told, isPlaying, history: store, untilUs: store.nowUs });
  } else if (store.showsAll) stage.draw({ state: /** @type {ClusterState} */ (whole), timeUs, isPlaying });
  else stage.draw({ ...shown, selected, cue: told, isPlaying, hold });
  narrator.tell(state, caption);
  if (!page.isPlaying || atMs - wordsAtMs >= WORDS_EVERY_MS) {
    wordsAtMs = atMs;
    const rate = store.rateIn(cueAt(paceOf(state), timeUs));
    transport.tick(timeUs, rate);
  }
  if (paintDue) {
    paintDue = false;
    performance.mark("painted");
  }
}

// --- header and theme -----------------------------------------------------------------------------

// Repaint everything that was painted in the old theme's colours, even while the past is shown.
offerTheme(refresh);
offerPictures(page);
startAnnouncer();
document.addEventListener("lesson:step", hush);
document.addEventListener("lesson:changed", keepFocus);
document.addEventListener("keydown", (event) => pressKey(page, event));
document.getElementById("open-help")?.addEventListener("click", () => page.open("help"));
offerPalette({
  command: (text) => page.command(text),
  complete: (text) => page.connection.complete(text),
  hasNode: (name) => name in (store.state?.nodes ?? {}),
});
document
  .getElementById("open-share")
  ?.addEventListener("click", () =>
    need(import("../panels/sharing/share.js"), (module) => module.openShare(page)),
  );
document
  .getElementById("present-run")
  ?.addEventListener("click", () => need(import("../links/presenting.js"), (module) => module.present(page)));
if (location.search !== "" && isPlayground)
  need(import("../links/opening.js"), (module) => module.openAddress(page));

// Load the timeline and the legend once the cluster is on screen.
setTimeout(() => {
  need(loadTimeline(), () => {});
  const legend = /** @type {HTMLElement | null} */ (document.querySelector(".legend"));
  if (legend !== null)
    need(import("../diagram/legend/legend.js"), ({ explainMarks }) => explainMarks(legend, page));
}, TIMELINE_AFTER_MS);

// Load the explanations of operations on the first hover, touch or focus.
for (const kind of ["pointerover", "focusin"]) {
  document.addEventListener(
    kind,
    () => need(import("../panels/explanations/provenance.js"), (module) => module.explain(page)),
    { once: true },
  );
}

// --- what this page has besides -------------------------------------------------------------------

/** @type {Record<string, () => Promise<new (page: Page) => { change(): void }>>} */
const PANELS = {
  home: async () => (await import("./home.js")).HomeTour,
  lesson: async () =>
    "interview" in document.body.dataset
      ? (await import("../interview/question/panel.js")).QuestionPanel
      : "practice" in document.body.dataset
        ? (await import("../lessons/practice.js")).practicePanel()
        : (await import("../lessons/lesson.js")).LessonPanel,
  play: async () => (await import("../panels/controls/controls.js")).Controls,
  real: async () => (await import("./real/real.js")).RealPanel,
  configuration: async () => (await import("../systems/configuration.js")).ConfigurationPanel,
  embed: async () => (await import("../links/embed.js")).EmbedPanel,
  replay: async () => (await import("./replay.js")).ReplayPanel,
};
const card = isPlayground ? import("../panels/card/card.js") : null;
const Panel = await (PANELS[document.body.dataset.page ?? ""] ?? PANELS.play)();
panels.push(new Panel(page));
if (document.body.dataset.page === "lesson")
  need(import("../lessons/picture-words.js"), (module) => module.offerPictureInWords(page));
// After the controls, because it points at their buttons.
if (card !== null) panels.push(new (await card).Card(page));
refresh();
// A recording already contains everything.
if (document.body.dataset.page !== "replay") preloadWhenQuiet();

/** Preload the rest once nothing has been pressed for a while and the picture isn't busy: it would delay both. */
function preloadWhenQuiet() {
  let isQuiet = true;
  const pressed = () => void (isQuiet = false);
  document.addEventListener("page:act", pressed);
  const timer = setInterval(() => {
    const isDue = isQuiet && !(page.isPlaying && stage.isCrowded);
    isQuiet = true;
    if (!isDue) return;
    clearInterval(timer);
    document.removeEventListener("page:act", pressed);
    need(import("./preload.js"), () => {});
  }, LATER_AFTER_MS);
}
