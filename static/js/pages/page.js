/**
 * The page: connects the run to the widgets and owns their shared state: the selected node, refusals, keys
 * and the theme. Each kind of page has a module in `start/` that adds its own panels.
 */
import { hush, startAnnouncer } from "../core/announcer.js";
import { byId, make, makeButton, offerTheme, isOpening } from "../core/dom.js";
import { keepFocus } from "../core/lost-focus.js";
import { connect } from "../core/connection.js";
import { lightSubject } from "../diagram/emphasis/spotlight.js";
import { explainMarks } from "../diagram/legend/legend.js";
import { Stage, stillness } from "../diagram/stage.js";
import { Inspect } from "../dock/inspect.js";
import { explain } from "../panels/explanations/provenance.js";
import { openTrack } from "../panels/explanations/track.js";
import { openHelp } from "../panels/menus/help.js";
import { openTargetMenu, openMenu } from "../panels/menus/menus.js";
import { Shards } from "../panels/pictures/shard-view.js";
import { toggleTable } from "../panels/pictures/table.js";
import { Narrator } from "../panels/playback/narrator.js";
import { offerPictures } from "../panels/pictures/picture-switch.js";
import { Promises } from "../panels/playback/promises.js";
import { SentencePicker } from "../panels/playback/sentence.js";
import { Timeline } from "../panels/playback/timeline.js";
import { Transport } from "../panels/playback/transport.js";
import { Undo } from "../panels/controls/undo.js";
import { actionsOf } from "../panels/menus/node-actions.js";
import { offerPalette, openPalette } from "../header/palette-key.js";
import { openShare } from "../panels/sharing/share.js";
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
/** How far into a cue its still is taken. */
const STILL_PART = 0.55;

const store = new Store();
const clock = new Clock();
const look = JSON.parse(document.body.dataset.diagram ?? "{}");
const isPlayground = document.body.dataset.page === "play";
const stage = new Stage(
  byId("diagram"),
  { hasButtons: isPlayground, hasDials: isPlayground, dropsDetails: isPlayground, ...look },
  {
    paint,
    turn: (command) => page.send(command),
    seek: (us) => void page.jump(() => us),
    choose(target, at, element) {
      if (target.kind === "shard") return store.showShard(target.id);
      if (target.kind === "node") page.select(target.id);
      openTargetMenu(page, target, at, element);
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
export const page = {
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
  send: (...texts) => page.press(texts),
  async press(texts, options) {
    if (options?.settings) page.select(null);
    else if (texts.length === 0) return true;
    return report(await act(texts, options));
  },
  preparations: [],
  command: (text) => act([text]),
  seek: (us) => playback.seek(us),
  stepBy: (direction) => playback.stepBy(direction),
  jump: (find) => playback.jump(find),
  recall: () => playback.recall(),
  async replayMoment(span) {
    if (!(await playback.replayMoment(span))) say("There’s nothing to replay yet: write a value first.");
  },
  play: () => playback.play(),
  pause: () => playback.pause(),
  get isPlaying() {
    return playback.isPlaying;
  },
  highlighted: null,
  highlight(what) {
    page.highlighted = what;
    lightSubject(store, what);
    if (what?.node !== undefined) page.selected = what.node;
    refresh();
  },
  why: (sequence, operation) => inspect.dock.explain(sequence, operation),
  track(operation) {
    openTrack(page, operation);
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
  offers: () => true,
  allows: () => true,
  open(what) {
    if (what === "palette") openPalette();
    else if (what === "help") openHelp(page, keysOf(page), keysAreOn);
    else toggleTable(page);
  },
  toggleInspect(tab) {
    if (byId("inspect").checkVisibility()) inspect.dock.toggle(tab);
  },
  nodeActions: (node) => actionsOf(store, node),
  menu(title, actions, at) {
    openMenu(page, title, actions, at);
  },
};

const playback = new Playback(store, clock, page.connection, report);
const inspect = new Inspect(page);
const transport = new Transport(page);
const sentences = new SentencePicker(store);
const narrator = new Narrator(page);
panels.push(transport, new Promises(page), new Timeline(page), inspect);
const undo = document.getElementById("undo") && new Undo(page);
if (undo) panels.push(undo);

/** Give commands at the moment shown. In the past they start a branch, so the original run stays as it was. @param {string[]} texts @param {PressOptions} [options] */
function act(texts, options) {
  page.preparations = texts.slice(0, -1).filter((each) => each.startsWith("set "));
  changeDue = true;
  document.dispatchEvent(new CustomEvent("page:act"));
  if (store.viewUs === null) painter.hold();
  const request = { at_us: store.viewUs, awaits_repairs: isPlayground, ...options };
  return page.connection.press(texts, request).finally(() => painter.release());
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
    panels.push(new Shards(page));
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
  // A lesson's panel has to see the room, because it opens the run itself.
  if (!isOpening() || document.body.dataset.page === "lesson") for (const panel of panels) panel.change();
  showBanner();
  stage.redraw();
}

/** @param {{ change(): void }[]} added */
export function addPanels(...added) {
  panels.push(...added);
  refresh();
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
  // Another key moment may begin before that. A caption that stays after its end keeps its picture.
  const isOwn = later !== null && (later.moment === state.moment || cue.until_us <= store.shownUs);
  return { state: isOwn ? ofShard(later, store.shard) : state, timeUs };
}

/** @param {NonNullable<Page["still"]>} still */
const stillView = ({ state, ...rest }) => ({
  state: store.showsAll ? state : ofShard(state, store.shard),
  ...rest,
});

/** @param {number} atMs */
function paint(atMs) {
  if (store.newest === null || isOpening()) return;
  store.followRequest(stage.look);
  const timeUs = playback.read(atMs);
  // In the playground, a person is waiting to see what their click did.
  const { whole, cue } = store.paintedAt(store.lesson ? timeUs : Math.max(timeUs, store.shownUs));
  const state = ofShard(/** @type {ClusterState} */ (whole), store.shard);
  const isSecret = stage.look.losses === "hidden" && cue?.tone === "bad";
  const { hold } = store;
  const { selected, isPlaying } = page;
  const view = { atMs, isPlaying, isResponse: paintDue, look: stage.look };
  const line = sentences.pick(state, isSecret ? null : cue, view);
  const told = line.cue && isHere(line.cue, state) ? line.cue : null;
  const shown = told && stillness.matches ? stillOf(state, told, timeUs) : { state, timeUs };
  stage.set({ isOverview: store.showsAll });
  if (page.still) stage.draw(stillView(page.still));
  else if (stage.look.isSpaceTime) {
    void playback.recall();
    stage.draw({ ...shown, cue: told, isPlaying, history: store, untilUs: store.nowUs });
  } else if (store.showsAll)
    stage.draw({ state: /** @type {ClusterState} */ (whole), timeUs, isPlaying, selected, hold });
  else stage.draw({ ...shown, selected, cue: told, isPlaying, hold });
  narrator.tell(state, line);
  if (sentences.isWaiting) stage.redraw();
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

async function saveAnimation() {
  const loaded = await import("../export/download.js").catch(() => null);
  if (loaded === null)
    throw new Error("Couldn’t load this part. Check your connection, and reload the page.");
  await loaded.saveAnimation(page);
}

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
document.getElementById("open-share")?.addEventListener("click", () => {
  const lectures = import("../teach/stored.js").then(
    ({ storedDrafts }) => storedDrafts().map(({ id, draft }) => [id, draft.head.title || "Untitled lecture"]),
    () => [],
  );
  openShare(page, saveAnimation, lectures);
});
const legend = /** @type {HTMLElement | null} */ (document.querySelector(".legend"));
if (legend !== null) explainMarks(legend, page);
explain(page);
