/** The page of a design case. Each stage says what it wants on the screen, and this module puts it there. */
import { announce, startAnnouncer } from "../../core/announcer.js";
import { byId, makeButton, offerTheme, setText } from "../../core/dom.js";
import { offerPalette } from "../../header/palette-key.js";
import { StageBar } from "../stages.js";
import { choose } from "./choose.js";
import { clarify } from "./clarify.js";
import { Crash } from "./crash.js";
import { debrief } from "./debrief.js";
import { estimate } from "./estimate.js";
import { Interview } from "./interview.js";
import { quietButton } from "./parts.js";
import { Picture } from "./picture.js";
import { probes } from "./probes.js";
import { Requirements } from "./requirements.js";

/** @import { Screen } from "./interview.js" */

const [room, talk] = [byId("main"), byId("talk")];
const interview = new Interview(JSON.parse(room.dataset.case ?? ""), show);
const { run, clock } = interview;
const picture = new Picture(run.store);
const crash = new Crash(interview);
const requirements = new Requirements(interview);
/** @type {Record<string, (interview: Interview) => Screen>} */
const SCREENS = {
  clarify,
  choose,
  estimate,
  break: () => crash.screen(),
  probes,
  debrief: () => debrief(interview, requirements),
};
const skip = quietButton("Skip ahead", () => interview.goOn(false));
const retry = makeButton("Try again", () => run.retry());
const reload = makeButton("Reload", () => location.reload());
const bar = new StageBar(byId("stages"), {
  title: interview.case.title,
  stages: interview.case.stages.map(({ id, title }) => ({ id, name: title })),
  open: (stage) => interview.open(stage, stage === "choose" ? { choice: 0 } : {}),
  tools: [clock.element, skip],
});
let shown = { stage: "", turn: "" };

function show() {
  const { stage, done, reached } = interview.attempt;
  if (stage !== "debrief") requirements.close();
  const screen = SCREENS[stage](interview);
  run.show(screen.wish);
  if (stage === "estimate" || stage === "break") run.searchAhead(interview.design);
  const closed = interview.case.stages.slice(reached + 1).map(({ id }) => id);
  bar.show(stage, done, closed);
  skip.hidden = stage === "debrief";
  Object.assign(room.dataset, { stage, part: screen.wish.part });
  room.classList.toggle("picture-first", screen.isPictureFirst === true);
  room.classList.toggle("talk-only", screen.isWide === true);
  showBoard(screen);
  showProblem();
  if (stage !== shown.stage || screen.turn !== shown.turn) showTalk(stage, screen);
}

/** @param {Screen} screen */
function showBoard({ wish, caption = [], board = [], reveals = "cluster", isCaptionPast }) {
  const { report } = interview;
  // If a design couldn't be run, the cluster still shows the one before it.
  const isOwn =
    run.store.case?.case === interview.case.id &&
    (run.store.case.part === "today") === (wish.part === "today") &&
    (report !== null || !run.problem);
  const holders =
    (["links", "cluster"].includes(reveals) &&
      !["probe", "trial", "today"].includes(wish.part) &&
      !run.problem &&
      report?.holders) ||
    [];
  picture.show({ reveals: isOwn ? reveals : "nothing", holders, holdersLabel: report?.holders_label ?? "" });
  byId("holders").hidden = holders.length === 0;
  setText(byId("holders-label"), report?.holders_label ?? "");
  setText(byId("scale"), report?.is_playing && report.part !== "design" ? report.scale : "");
  byId("caption").classList.toggle("is-past", isCaptionPast === true);
  // A screen reader would read an unchanged caption again.
  const text = caption.map((part) => (typeof part === "string" ? part : part.textContent)).join("");
  if (byId("caption").textContent !== text) byId("caption").replaceChildren(...caption);
  replaceChanged(byId("board"), board);
}

/** Replace an element's children, but leave those that haven't changed: one of them may have the focus. @param {HTMLElement} host @param {(Node | string)[]} parts */
function replaceChanged(host, parts) {
  const [before, after] = [[...host.children], parts.filter((part) => typeof part !== "string")];
  after.forEach((part, place) => {
    if (before[place] === undefined) host.append(part);
    else if (!before[place].isEqualNode(part)) before[place].replaceWith(part);
  });
  for (const part of before.slice(after.length)) part.remove();
}

function showProblem() {
  const banner = byId("banner");
  const says = run.outage || run.problem || run.store.notice;
  banner.hidden = says === "";
  const isLoading = document.body.dataset.connection === "loading";
  banner.classList.toggle("notice", isLoading || (!run.outage && !run.problem));
  if (banner.dataset.says === says) return;
  banner.dataset.says = says;
  const isClosed = document.body.dataset.connection === "closed";
  banner.replaceChildren(says, " ", isClosed ? reload : run.problem ? retry : "");
}

/** @param {string} stage @param {Screen} screen */
function showTalk(stage, screen) {
  const [isFirst, isNewStage] = [shown.stage === "", stage !== shown.stage];
  const before = talk.querySelector("h2")?.textContent;
  shown = { stage, turn: screen.turn };
  talk.replaceChildren(...screen.talk());
  void interview.stopRecording();
  const heading = talk.querySelector("h2");
  if (isFirst || heading === null) return;
  // Someone who's paging through the crash keeps the focus there, and hears the verdict.
  if (isNewStage || document.activeElement === document.body) heading.focus({ preventScroll: true });
  else if (heading.textContent !== before) announce(heading.textContent ?? "");
  if (isNewStage || heading.textContent !== before) talk.scrollTop = 0;
  if (isNewStage || navigator.userActivation?.isActive !== false) scrollTo(0, 0);
}

offerTheme();
offerPalette();
startAnnouncer();
show();
