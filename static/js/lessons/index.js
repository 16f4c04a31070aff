/** The lists of lessons, interview questions and challenges, with this browser's progress and the exercises due. */
import { confirmed } from "../core/choice.js";
import { make, saveFile, setText } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { requestPersistence } from "../core/persistence.js";
import { counted } from "../core/phrases.js";
import "../header/header.js";
import { notText, textIn } from "../core/text-file.js";
import { offerCode } from "./code.js";
import { countOwnWords, forgetOwnWords } from "./own-words.js";
import { addressOnPath } from "./path.js";
import { offerPaths } from "./path-choice.js";
import { withLanguage } from "./questions.js";
import "../learner/mirror-switch.js";
import { exported, imported } from "../learner/progress-file.js";
import {
  NEWER_VERSION,
  NOT_SAVED,
  bestOf,
  fromNewerVersion,
  isEmpty,
  load,
  newsWords,
  stepToContinue,
  summaryOf,
} from "../learner/progress.js";
import { offerReview } from "./review.js";

const kind = document.body.dataset.page ?? "lessons";
const find = (/** @type {string} */ id) => document.getElementById(id);

/** The words on the main button for somebody who hasn't begun. */
const START = find("continue")?.textContent ?? "";
/** @type {(() => void)[]} */
const listeners = [];

/** Every lesson, including those that the chosen path leaves out. */
const allEntries = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-entry]")]);

/** @param {HTMLElement} entry */
function lessonOf({ dataset }) {
  const { entry: id = "", rev = "1", steps = "", formerly = "{}", added = "[]" } = dataset;
  const optional = dataset.optional?.split(" ") ?? [];
  return {
    id,
    rev,
    steps: steps.split(" "),
    optional,
    formerly: JSON.parse(formerly),
    added: JSON.parse(added),
  };
}

function showProgress() {
  const progress = load();
  const entries = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-entry]")]);
  /** @type {{ at: number, entry: HTMLElement, step: string } | null} */
  let latest = null;
  const isOnPath = new URLSearchParams(location.search).has("path");
  for (const [place, entry] of entries.entries()) {
    const lesson = lessonOf(entry);
    const { id, rev, steps, optional } = lesson;
    const summary = summaryOf(progress, lesson);
    const { done, at, isUpdated, isFinished, news } = summary;
    const counting = steps.filter((step) => !optional.includes(step));
    const doneCount = counting.filter((step) => done.includes(step)).length;
    const open = isFinished ? undefined : stepToContinue(summary, counting, optional);
    entry.dataset.state = open === undefined ? "done" : done.length > 0 ? "begun" : "";
    const says = entry.querySelector(".entry-progress");
    const facts = [
      open === undefined ? "✓ done" : done.length > 0 && `${doneCount} of ${counting.length} done`,
      news.length > 0 ? newsWords(news) : isUpdated && "updated since then",
    ];
    if (entry.dataset.par !== undefined) showBest(entry, bestOf(progress, id, rev), done.length > 0);
    else if (says) says.textContent = facts.filter(Boolean).join(" · ");
    const stop = entry.querySelector(".stop");
    if (stop && entry.dataset.state === "done") stop.textContent = "✓";
    else if (stop && kind === "lessons")
      stop.textContent = String(isOnPath ? place + 1 : entry.dataset.number);
    entry.querySelectorAll(".meter i").forEach((bar, place) => {
      bar.classList.toggle("done", done.includes(steps[place]));
      bar.toggleAttribute("hidden", !counting.includes(steps[place]));
    });
    if (at > (latest?.at ?? 0) && open !== undefined) latest = { at, entry, step: open };
  }
  const left = entries.filter((entry) => entry.dataset.state !== "done");
  const here = latest?.entry ?? left[0];
  const isBegun = latest !== null || left.length < entries.length;
  invite(here ?? entries[0], latest?.step, isBegun && here !== undefined);
  if (here === undefined) inviteBeyondPath(progress);
  if (kind === "lessons") showPlace(entries, left, isBegun ? here : undefined);
  for (const listener of listeners) listener();
}

/** Show a challenge's best score, or that its solution was only viewed. @param {HTMLElement} entry @param {ReturnType<typeof bestOf>} best @param {boolean} isDone */
function showBest(entry, best, isDone) {
  const isImpossible = entry.dataset.par === "";
  const says = entry.querySelector(".entry-progress");
  if (best === null && isDone && !isImpossible) entry.dataset.state = "begun";
  if (!says) return;
  if (best !== null)
    says.textContent = `✓ your best ${best.commands}${best.isEarlier ? " · updated since then" : ""}`;
  else says.textContent = !isDone ? "" : isImpossible ? "✓ you know why" : "solution seen";
}

/**
 * Link to the place to continue, or else to the start.
 * @param {HTMLElement | undefined} entry @param {string | undefined} step @param {boolean} isUnderWay
 */
function invite(entry, step, isUnderWay) {
  const link = /** @type {HTMLAnchorElement | null} */ (find("continue"));
  const to = entry?.querySelector("a");
  if (!link || !to) return;
  const address = new URL(to.href);
  if (step) address.searchParams.set("step", step);
  link.href = address.href;
  const title = withLanguage(make("span", to.textContent ?? ""), to.lang);
  // Wrapped in one span: a flex container would drop the space between the parts.
  link.replaceChildren(isUnderWay ? make("span", "Continue with ", title) : START);
}

/** Link to the first unfinished lesson on the paths that follow a finished one, or else to what follows them. @param {ReturnType<typeof load>} progress */
function inviteBeyondPath(progress) {
  const paths = /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll("[name=path]")]);
  let path = paths.find(({ checked }) => checked);
  // An author's paths may lead in a circle.
  for (let left = paths.length; path && left > 0; left -= 1) {
    /** @type {import("./path.js").Onward | null} */
    const then = JSON.parse(path.dataset.then ?? "null");
    if (then === null) return;
    path = paths.find(({ value }) => value === then.path);
    const entries = path?.dataset.lessons
      ?.split(" ")
      .flatMap((id) => allEntries.filter(({ dataset }) => dataset.entry === id));
    const next = entries?.find((entry) => !summaryOf(progress, lessonOf(entry)).isFinished);
    if (path && !next) continue;
    const page = next ? `lessons/${next.dataset.entry}` : then.page;
    find("continue")?.setAttribute("href", addressOnPath({ page, path: then.path }));
    return setText(find("continue"), `Continue with ${next?.querySelector("a")?.textContent ?? then.title}`);
  }
}

/** Mark the learner's lesson, and say how much is left. @param {HTMLElement[]} entries @param {HTMLElement[]} left @param {HTMLElement | undefined} here */
function showPlace(entries, left, here) {
  for (const entry of entries) {
    entry.ariaCurrent = entry === here ? "step" : null;
    entry.querySelector(".here")?.remove();
  }
  here?.querySelector(".entry-facts")?.prepend(make("b.here", "You’re here"));
  const minutes = left.reduce((sum, { dataset }) => sum + Number(dataset.minutes), 0);
  const time = [minutes >= 60 && `${Math.floor(minutes / 60)} h`, minutes % 60 && `${minutes % 60} min`];
  const done = `${entries.length - left.length} of ${counted(entries.length, "lesson")} done`;
  const finished = entries.length > 0 && left.length === 0 ? `✓ ${done}` : "";
  setText(find("so-far"), here ? `${done}, ${time.filter(Boolean).join(" ")} to go` : finished);
}

// --- the file ---------------------------------------------------------------------------------------

find("export")?.addEventListener("click", () =>
  saveFile("progress.json", new Blob([exported()], { type: "application/json" })),
);

find("import")?.addEventListener("change", async (event) => {
  const field = /** @type {HTMLInputElement} */ (event.target);
  const file = field.files?.[0];
  const says = find("import-says");
  if (!file || !says) return;
  says.textContent =
    file.size > 1_000_000
      ? "This file is larger than 1 MB, too large to be valid progress. Nothing was changed."
      : await textIn(file).then((text) => (text === null ? notText(file) : imported(text)));
  field.value = "";
  showAdded();
});

offerCode(showAdded);

// --- the learner's own words ------------------------------------------------------------------------

const ownWords = find("own-words");
if (ownWords && countOwnWords() > 0) {
  const [says, press] = /** @type {HTMLElement[]} */ ([...ownWords.children]);
  ownWords.hidden = false;
  says.textContent = `This browser also has ${counted(countOwnWords(), "answer")} in your own words, which never ${countOwnWords() === 1 ? "leaves" : "leave"} it.`;
  press.addEventListener("click", async () => {
    const goes = `This removes ${counted(countOwnWords(), "answer")} that you wrote in lessons. Your progress stays.`;
    if (!(await confirmed("Remove your own words?", goes, "Remove"))) return;
    forgetOwnWords();
    says.textContent = "Your own words are removed.";
    says.focus();
    press.remove();
  });
}

// --- showing ----------------------------------------------------------------------------------------

/** Call `listener` now, and whenever the list has been brought up to date. @param {() => void} listener */
export function whenShown(listener) {
  listeners.push(listener);
  listener();
}

function showAll() {
  showProgress();
  void offerReview();
  if (!isEmpty(load())) requestPersistence();
}

/** Show progress that has just arrived. The chosen path may hide its lessons. */
function showAdded() {
  const progress = load();
  const isHidden = (/** @type {HTMLElement} */ entry) =>
    !entry.isConnected && summaryOf(progress, lessonOf(entry)).done.length > 0;
  if (allEntries.some(isHidden))
    /** @type {HTMLElement} */ (document.querySelector("[name=path][value=all]")).click();
  showAll();
}

const overview = find("overview");
if (overview) void import("./overview.js").then(({ drawOverview }) => drawOverview(overview));
const pathChoice = find("path-choice");
if (pathChoice) offerPaths(pathChoice, showProgress);
showAll();
// Back and Forward restore the page as it was, and a tab can stay open for days.
document.addEventListener("visibilitychange", () => document.hidden || showProgress());
addEventListener("storage", ({ key }) => key === "progress" && showProgress());
const canSave = kept.set("storage-test", "") && kept.set("storage-test", null);
const warning = fromNewerVersion() ? NEWER_VERSION : !canSave && NOT_SAVED;
if (warning) document.querySelector(".reading-head")?.append(make("p.said", { role: "status" }, warning));
