/** The lab's page. It changes stages without loading again, because Python takes seconds to start. */
import { announce, announceElement } from "../core/announcer.js";
import { confirmed } from "../core/choice.js";
import { address } from "../core/connection.js";
import { byId, make, makeButton, saveFile, setText, upTo } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { notText, textIn } from "../core/text-file.js";
import { CODE_CHARACTERS_MAX } from "../learner/progress-format.js";
import { withOthers } from "../learner/progress-merge.js";
import "../header/header.js";
import { makeEditor } from "./editor.js";
import { exchangeOf, lineLink, localsOf } from "./evidence.js";
import { LiveCluster } from "./live.js";
import { inWords, RunPlayer } from "./player.js";
import { Sandbox, SandboxError } from "./sandbox.js";
import { versionsIn } from "./work-file.js";
import { codeFor, keep, rowOf } from "./work.js";

const TOO_LONG = `The editor takes up to ${CODE_CHARACTERS_MAX.toLocaleString("en")} characters, so nothing was changed.`;
/** Enough for the file that a student gets when they leave a computer, with every version of every stage. */
const FILE_BYTES_MAX = 2 ** 20;
const NOT_KEPT = "This browser isn’t keeping your code. Choose Save file before you leave.";
const SLOW = "This run is taking long. Either this computer is busy, or your code is in a long calculation.";
const PROBLEMS = {
  download: "Couldn’t download Python. Check your connection and try again, or reload the page.",
  start:
    "Couldn’t start Python in this browser. Try again, or save your file and check it on the command line.",
  hung: "We couldn’t judge your code: Python didn’t answer for two minutes. If this computer is busy, try again later.",
  crashed:
    "Python crashed while it ran your code. Look for something that uses a lot of memory, or calls itself.",
  stopped: "Stopped.",
};

const main = byId("main");
/** @type {{ stage: number | null, ids: string[], titles: string[], starters: string[], files: Record<string, [string, number]> }} */
const given = JSON.parse(main.dataset.lab ?? "");
const stages = given.titles.map((_, place) => place + 1);
const tabs = [...byId("lab-stages").querySelectorAll("a")];
let stage = 1;
/** Counts the learner's requests, so that an overtaken one says nothing. */
let turn = 0;
/** On a phone, the page only shows our code being broken. */
let isWatching = upTo("phone").matches && matchMedia("(hover: none)").matches;
/** False while the only runs were started by opening a stage. */
let hasAsked = false;
/** @type {number | null} */
let pointed = null;

const sandbox = new Sandbox(
  Object.fromEntries(
    Object.entries(given.files).map(([name, [path, bytes]]) => [name, [address(path), bytes]]),
  ),
  (part) => isBusy() && showProgress(part === null ? "Starting Python…" : "Downloading Python…", part),
  () => {
    if (!isBusy()) return setText(byId("lab-refusal"), SLOW);
    showProgress(SLOW, null);
    announce(SLOW);
  },
);
const editor = await makeEditor(byId("lab-editor"), {
  changed: () => editor.text() === rowOf(stage).code || save({ code: editor.text() }),
  charactersMax: CODE_CHARACTERS_MAX,
  refused: () => notify(TOO_LONG),
}).catch((problem) => {
  notify("Couldn’t load the editor. Reload the page: your code is kept.");
  throw problem;
});
const lines = {
  point: (/** @type {number | null} */ line) => line === pointed || editor.mark("pointed", (pointed = line)),
  goTo: (/** @type {number} */ line) => isWatching || editor.goTo(line),
};
const player = new RunPlayer({ ...lines, drawn: () => live.follow() });
const live = new LiveCluster(sandbox, player, { raised: showRaised, failed: showProblem });

/** @param {string} says */
function notify(says) {
  setText(byId("lab-notice"), says);
}

/** @param {Partial<import("./work.js").LabRecord>} changes */
function save(changes) {
  notify(isWatching || keep(stage, changes) ? "" : NOT_KEPT);
}

// --- stages -----------------------------------------------------------------------------------------

/** @param {number} number */
function openStage(number) {
  [stage, hasAsked] = [number, false];
  document.title = `${given.titles[stage - 1]} · Lab · Follow the Leader`;
  for (const part of main.querySelectorAll("[data-stage]"))
    part.toggleAttribute("hidden", part.getAttribute("data-stage") !== String(stage));
  main.classList.toggle("lab-watching", isWatching);
  setText(byId("lab-ours"), stage === 1 ? "Start over" : "Use our code");
  const own = isWatching ? null : codeFor(stage);
  editor.open(own ?? given.starters[stage - 1], isWatching);
  notify(own === null && stage > 1 && !isWatching ? `This is our solution of stage ${stage - 1}.` : "");
  showMarks();
  foldTask(false);
  if (!isWatching) return void check();
  clear();
  setStatus("idle");
}

/** Give the task's room to the editor, or take it back. @param {boolean} isFolded */
function foldTask(isFolded) {
  main.classList.toggle("lab-folded", isFolded);
  setText(byId("lab-fold"), isFolded ? "Show task" : "Hide task");
}

/** Show which stages are passed, the hints that have been asked for, and whether there's other code. */
function showMarks() {
  tabs.forEach((tab, place) => {
    tab.ariaCurrent = place + 1 === stage ? "page" : null;
    tab.querySelector(".lab-passed")?.toggleAttribute("hidden", !rowOf(place + 1).passed);
  });
  const { hints, passed, others = [] } = rowOf(stage);
  const items = hintItems();
  items.forEach((item, place) => item.toggleAttribute("hidden", place >= hints));
  byId("lab-hint").hidden = hints >= items.length;
  setText(byId("lab-hint"), `Hint ${hints + 1} of ${items.length}`);
  byId(`lab-solution-${stage}`).hidden = !passed && hints < items.length;
  byId("lab-others").hidden = isWatching || others.length === 0;
  setText(byId("lab-others-says"), `You have ${counted(others.length, "other version")} of this code.`);
}

const hintItems = () => [...byId(`lab-hints-${stage}`).querySelectorAll("details")].slice(0, -1);

/** @param {number} number */
function goToStage(number) {
  if (number !== stage) history.pushState({ stage: number }, "", tabs[number - 1].href);
  openStage(number);
  byId(`lab-title-${number}`).focus();
}

// --- verdicts ---------------------------------------------------------------------------------------

const isBusy = () => main.dataset.status === "busy";

/** @param {"idle" | "busy" | "failed" | "passed" | "undecided" | "live"} status */
function setStatus(status) {
  if (status !== "busy" && document.activeElement === byId("lab-stop")) byId("lab-break").focus();
  main.dataset.status = status;
  byId("lab-progress").hidden = status !== "busy";
  byId("lab-intro").hidden = status !== "idle" && (status !== "busy" || sandbox.isRunning);
  byId("lab-verdict").hidden = status === "busy" || status === "idle";
}

/** @param {string} says @param {number | null} part */
function showProgress(says, part) {
  setText(byId("lab-doing"), says);
  if (part === null) byId("lab-bar").removeAttribute("value");
  else byId("lab-bar").setAttribute("value", String(part));
}

/** Put away the last run and its marks. Returns a function that tells whether nothing has come after this. */
function clear() {
  const own = ++turn;
  sandbox.interrupt();
  live.close();
  player.show(null);
  editor.mark("fault", null);
  byId("lab-story").hidden = true;
  return () => own === turn;
}

/** Try the learner's code, and play what breaks it. */
async function check() {
  const isCurrent = clear();
  const source = editor.take();
  showPane(false);
  setStatus("busy");
  showProgress(sandbox.isRunning ? "Trying to break it…" : "Starting Python…", null);
  announce("Trying to break it…");
  try {
    /** @type {LabProgress | LabVerdict} */
    let answer = await sandbox.ask("check", source, stage);
    while (!("outcome" in answer)) {
      if (!isCurrent()) return;
      showProgress(doing(answer), answer.done / answer.total);
      answer = await sandbox.ask("proceed");
    }
    if (!isCurrent()) return;
    if (answer.outcome === "passed") {
      save({ passed: true, code: editor.text() });
      document.dispatchEvent(new CustomEvent("lab:passed", { detail: given.ids[stage - 1] }));
    }
    showMarks();
    player.show(answer.story);
    if (byId("lab-result").hidden) player.play(false);
    showVerdict(answer);
  } catch (problem) {
    if (isCurrent()) showProblem(problem);
  }
}

/** @param {LabProgress} progress */
function doing({ phase, stage: tried, done, total }) {
  if (phase === "shrinking") return "It broke. Looking for the shortest run that shows why…";
  return `Trying to break it${tried === stage ? "" : ` with the faults of stage ${tried}`}: run ${done} of ${total}`;
}

/** Open a live cluster: an empty one, or one that has been through a failure's moves. @param {LabVerdict | null} failure */
async function playWithIt(failure) {
  const isCurrent = clear();
  const isOnward = main.dataset.status === "passed" && stage < stages.length;
  try {
    /** @type {LabOpening} */
    const { story, problem, unused_value } = await sandbox.ask("play", editor.take(), failure !== null);
    if (!isCurrent()) return;
    if (story !== null) {
      const says = failure
        ? "This is your cluster at the end of that run. Go on from here."
        : "This is your cluster. Write to it, break it, and see what it does.";
      const afresh = makeButton("Start with an empty cluster", () => playWithIt(null), {
        className: "as-link",
      });
      const action = failure ? afresh : isOnward && nextButton();
      tell("live", says, action ? [make("div.lab-actions", action)] : []);
      live.open(story, unused_value);
      live.follow();
      byId("lab-verbs").querySelector("button")?.focus();
    }
    if (problem !== null && problem.says !== failure?.says) showRaised(problem);
  } catch (problem) {
    if (isCurrent()) showProblem(problem);
  }
}

/** @param {"failed" | "passed" | "undecided" | "live"} status @param {string} says @param {HTMLElement[]} more */
function tell(status, says, more) {
  setStatus(status);
  byId("lab-result").scrollTop = 0;
  byId("lab-verdict").replaceChildren(make("h2.lab-says", says), ...more);
  if (byId("lab-result").hidden) announce(says);
  else announceElement(byId("lab-verdict"));
  // On a narrow screen, the run is below the editor.
  if (hasAsked && upTo("narrow").matches) byId("lab-result").scrollIntoView();
}

/** @param {LabVerdict} verdict */
function showVerdict(verdict) {
  const { outcome, stage: failedAt, says, cause, line, cost, story } = verdict;
  const isPassed = outcome === "passed";
  const actions = [
    line !== null && lineLink(line, lines, "Go to line"),
    isPassed && stage < stages.length && nextButton(),
    outcome !== "unloadable" &&
      makeButton(
        "Play with it",
        () => playWithIt(isPassed ? null : verdict),
        isPassed ? {} : { className: "as-link" },
      ),
  ];
  const notes = [
    cause,
    outcome === "failed" &&
      failedAt !== stage &&
      `This run is from stage ${failedAt}, which your code must still pass.`,
    outcome === "failed" &&
      !isWatching &&
      rowOf(stage).passed &&
      "Your earlier pass of this stage still counts.",
    isPassed &&
      (stage < stages.length
        ? `You’ve passed stage ${stage}.`
        : "That was the last stage. You’ve written a replicated log."),
  ];
  tell(isPassed ? "passed" : "failed", says, [
    ...notes.flatMap((note) => (note ? make("p", note) : [])),
    ...exchangeOf(verdict, lines),
    ...localsOf(verdict),
    ...(cost ? [costTable(cost)] : []),
    make("div.lab-actions", {}, ...actions.filter((each) => each !== false)),
  ]);
  editor.mark("fault", line);
  byId("lab-story").hidden = !story;
  byId("lab-story-lines").replaceChildren(...(story ? inWords(story) : []).map((each) => make("li", each)));
}

const nextButton = () =>
  makeButton(`Next: ${given.titles[stage]}`, () => goToStage(stage + 1), { className: "button primary" });

/** @param {WriteCosts} cost */
function costTable({ yours, ours }) {
  const row = (/** @type {string} */ name, /** @type {(cost: typeof ours) => string} */ read) =>
    make("tr", make("th", { scope: "row" }, name), ...[yours, ours].map((each) => make("td", read(each))));
  return make(
    "table",
    make("tr", make("td"), ...["yours", "ours"].map((name) => make("th", { scope: "col" }, name))),
    row("Messages per write", (cost) => cost.messages_per_write.toFixed(1)),
    row("Time to OK", (cost) => `${Math.round(cost.ok_ms)} ms`),
  );
}

/** Say what the learner's code did wrong in a live run. @param {LabProblem} problem */
function showRaised(problem) {
  const { says, line } = problem;
  const actions = line === null ? [] : [make("div.lab-actions", lineLink(line, lines, "Go to line"))];
  tell("failed", says, [...localsOf(problem), ...actions]);
  editor.mark("fault", line);
}

/** @param {unknown} problem */
function showProblem(problem) {
  // Any other error comes from an answer that makes no sense, so this Python can't be trusted.
  if (!(problem instanceof SandboxError)) sandbox.end();
  const kind = problem instanceof SandboxError ? problem.kind : "crashed";
  clear();
  tell(kind === "hung" ? "undecided" : "failed", PROBLEMS[kind], [
    make("p", "Your code is still in the editor."),
  ]);
  if (problem instanceof Error && problem.message !== "") console.info(problem.message);
  if (kind === "hung" || kind === "crashed") sandbox.start().catch(() => {}); // The next try will say so.
}

// --- controls ---------------------------------------------------------------------------------------

/** @param {boolean} isReference */
function showPane(isReference) {
  byId("lab-show-reference").ariaExpanded = String(isReference);
  [byId("lab-reference").hidden, byId("lab-result").hidden] = [!isReference, isReference];
  if (!isReference) return;
  player.play(false);
  byId("lab-reference").focus(); // It may be out of view, and other buttons come before it.
}

/** @param {File} file */
async function openFile(file) {
  if (file.size > FILE_BYTES_MAX) return notify(TOO_LONG);
  const text = await textIn(file);
  if (text === null) return notify(notText(file));
  if (text.trim() === "") return notify(`${file.name} has no Python in it, so nothing was changed.`);
  const found = versionsIn(text).filter(([number]) => stages.includes(number));
  /** @type {typeof found} */
  const versions = found.length > 0 ? found : [[stage, text.replaceAll("\r\n", "\n")]];
  if (versions.some(([, code]) => code.length > CODE_CHARACTERS_MAX)) return notify(TOO_LONG);
  const isKept = versions.map(([number, code]) => putInFront(number, code)).every(Boolean);
  showCode(isKept ? `Opened ${file.name}.` : NOT_KEPT);
}

/** Make a version the one that the editor shows, and keep the one that it showed. @param {number} number a stage @param {string} code */
function putInFront(number, code) {
  const row = rowOf(number);
  return keep(number, withOthers({ ...row, code }, [row.code]));
}

/** Show the stage's stored code. @param {string} says */
function showCode(says) {
  const code = codeFor(stage);
  if (code !== null && code !== editor.text()) editor.replace(code);
  showMarks();
  if (byId("lab-notice").textContent !== NOT_KEPT) notify(says);
}

const picker = /** @type {HTMLInputElement} */ (byId("lab-file"));
/** @type {Record<string, () => unknown>} */
const PRESSES = {
  "lab-break": breakIt,
  "lab-stop"() {
    clear();
    setStatus("idle");
    announce("Stopped.");
  },
  "lab-fold": () => foldTask(!main.classList.contains("lab-folded")),
  "lab-hint"() {
    foldTask(false);
    const { hints } = rowOf(stage);
    keep(stage, { hints: hints + 1 });
    showMarks();
    const item = hintItems()[hints];
    item.open = true;
    item.querySelector("summary")?.focus();
    item.scrollIntoView({ block: "nearest" });
    announce(item.lastElementChild?.textContent ?? "");
  },
  "lab-show-reference": () => showPane(Boolean(byId("lab-reference").hidden)),
  "lab-save": () => saveFile("replica.py", new Blob([editor.text()], { type: "text/x-python" })),
  "lab-open": () => picker.click(),
  async "lab-ours"() {
    const says = `Our starting code takes the place of the code that you wrote for stage ${stage}.`;
    if (!(await confirmed("Replace your code?", says, "Replace it"))) return;
    editor.replace(given.starters[stage - 1]);
    showCode(stage === 1 ? "Started over." : `This is our solution of stage ${stage - 1}.`);
  },
  "lab-switch"() {
    putInFront(stage, rowOf(stage).others?.[0] ?? "");
    showCode("This is the other version. The one that was here is kept too.");
  },
  async "lab-drop"() {
    const [number, { others = [] }] = [stage, rowOf(stage)];
    const says = `This deletes ${counted(others.length, "other version")} of your code for stage ${stage}. The code in the editor stays.`;
    if (!(await confirmed("Keep only this version?", says, "Delete"))) return;
    keep(number, { others: rowOf(number).others?.filter((code) => !others.includes(code)) });
    showMarks();
    byId("lab-break").focus();
  },
  "lab-write"() {
    isWatching = false;
    openStage(stage);
  },
};

function breakIt() {
  hasAsked = true;
  void check();
}

for (const [id, press] of Object.entries(PRESSES)) byId(id).addEventListener("click", press);
picker.addEventListener("change", async () => {
  const [file] = picker.files ?? [];
  if (file) await openFile(file).catch(() => notify(`Couldn’t read ${file.name}, so nothing was changed.`));
  picker.value = "";
});
document.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !document.querySelector("dialog[open]"))
    breakIt();
});
byId("lab-reference").addEventListener("keydown", ({ key }) => {
  if (key !== "Escape") return;
  showPane(false);
  byId("lab-show-reference").focus();
});
tabs.forEach((tab, place) =>
  tab.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    goToStage(place + 1);
  }),
);
addEventListener("popstate", ({ state }) => state?.stage && state.stage !== stage && openStage(state.stage));
// Without this, typing here would overwrite what was written in another tab, or came from the server's copy.
for (const kind of ["focus", "storage"])
  addEventListener(kind, () => {
    const { code } = rowOf(stage);
    if (!isWatching && code !== null && code !== editor.text())
      showCode("This is your newer code, from another tab or the server’s copy.");
    else showMarks();
  });

// On a site of plain files, links are relative to an address that's about to change.
for (const link of document.querySelectorAll("a"))
  if (link.getAttribute("href")?.[0] !== "#") link.href += "";
const first = given.stage ?? stages.find((number) => !rowOf(number).passed) ?? stages.length;
history.replaceState({ stage: first }, "", tabs[first - 1].href);
openStage(first);
