/** The speaker's console: what the next press does, the notes, the vote and the clock. */
import { startAnnouncer } from "../../core/announcer.js";
import { address } from "../../core/connection.js";
import { byId, isShortcut, latinKey, setText } from "../../core/dom.js";
import { isSwitchedOff } from "../../core/kept.js";
import { joinHall } from "../../core/hall.js";
import { listen } from "../../wall/clicker.js";
import { Presses } from "../../wall/presses.js";
import { LectureTimer } from "./clock.js";
import { LiveControls } from "./live.js";
import { drawNow, fitNotes, movesByMoments, Previews } from "./now.js";
import { drawOrder } from "./order.js";
import { Privacy } from "./privacy.js";
import { SelfTest } from "./reach.js";
import { drawResults, offerEnding } from "./results.js";
import { drawVote } from "./vote.js";

/** @type {ConsoleDocument | null} */
let doc = null;
/** The connection's problem, and the reason why the last action was refused. */
let [outage, refusal] = ["", ""];

const privacy = new Privacy(draw);
const clock = new LectureTimer(act);
const selfTest = new SelfTest(act);
const live = new LiveControls();
const clicker = new BroadcastChannel("follow-the-leader-clicker");
const previews = new Previews();
/** @type {Presses<ConsoleDocument>} */
const presses = new Presses((action, fields) => hall.act(action, fields), drawBanner);
const hall = joinHall("console", {
  document(fresh) {
    if (fresh.ended && !doc?.ended) showTab("results");
    if (fresh.number !== doc?.number) refusal = "";
    doc = fresh;
    presses.receive(fresh);
    clock.set(doc);
    selfTest.draw(doc);
    live.follow(doc.live);
    if (doc.pdfs.length > 0) void import("../../pdf/view.js").then((view) => view.followOnConsole(fresh));
    draw();
  },
  status(state, says) {
    document.body.dataset.connection = state;
    presses.setConnected(state === "open");
    outage = state === "open" ? "" : says;
    draw();
  },
});

/** The actions that don't go to the hall as they are. @type {Record<string, () => unknown>} */
const OWN_ACTIONS = {
  "what-if": () => act(doc?.live?.what_if ? "return" : "leave"),
  leave: () => close(),
  console() {},
  fullscreen() {},
  present() {},
  play() {},
};
const press = (/** @type {string} */ action, /** @type {object} */ fields = {}) =>
  action in OWN_ACTIONS ? OWN_ACTIONS[action]() : act(action, fields);

startAnnouncer();
listen(byId("keys"), press, presses);
addEventListener("keydown", (event) => {
  const isTyping = event.target instanceof HTMLInputElement && event.target.type === "text";
  if (isTyping || isShortcut(event) || isSwitchedOff(event) || event.repeat) return;
  if (latinKey(event).toLowerCase() === "w") press("what-if");
  if (latinKey(event).toLowerCase() === "c") privacy.hold(true);
});
addEventListener("click", ({ target }) => {
  const button = target instanceof Element ? target.closest("button") : null;
  if (!button) return;
  if (button.dataset.tab) showTab(button.dataset.tab);
  else if (button.dataset.action && !button.closest("#keys")) press(button.dataset.action);
});
addEventListener("resize", refit);
void document.fonts.ready.then(refit);
offerEnding(act);

/** @type {HallAct} */
async function act(action, fields = {}) {
  // Only the wall knows which moment is shown.
  if (doc && movesByMoments(doc) && ["next", "back"].includes(action))
    return clicker.postMessage({ code: doc.code, action });
  refusal = (await presses.press(action, fields))?.error?.says ?? "";
  draw();
}

/** @param {string} name */
function showTab(name) {
  document.body.dataset.tab = name;
  for (const tab of document.querySelectorAll("button[data-tab]"))
    tab.ariaPressed = String(tab.id === `tab-${name}`);
  refit();
}

function refit() {
  fitNotes();
  draw();
}

function drawBanner() {
  const title = presses.position.own?.slide.title;
  const news = outage && title ? `${outage} On the projector: ${title}` : outage || refusal;
  byId("banner").hidden = news === "";
  setText(byId("banner"), news);
}

/** @param {ConsoleDocument} doc */
const noteCount = ({ slide, order, item }) =>
  (slide.speaker?.notes.length ?? 0) + Number(order[item].notes !== "");

function draw() {
  drawBanner();
  if (doc === null) return;
  byId("main").hidden = false;
  byId("open-wall").setAttribute("href", address(`hall/${document.body.dataset.hall}`));
  const shown = privacy.isCovered ? { ...doc, ...doc.covered } : doc;
  byId("cover").hidden = privacy.isOnOwnScreen() || !doc.covered;
  drawNow(shown, noteCount(shown) < noteCount(doc));
  drawVote(doc, privacy, act);
  drawOrder(shown, act);
  drawResults(doc, privacy.isCovered);
  previews.draw(shown);
}
