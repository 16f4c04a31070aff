/** The dialogs that make slides and animations. Pages load this module, and all that it imports, on a press. */
import { request } from "../core/connection.js";
import { fileName, make, makeButton, saveFile, setText, showDialog } from "../core/dom.js";
import { animate, scenesOf } from "./animation.js";
import { HiddenWall } from "./hidden-wall.js";
import { loadSheet, NOT_LOADED } from "./loading.js";
import { ownFilm } from "./own-run.js";
import { addLink, animationPage, pagesOf } from "./pages.js";
import { writePdf } from "./pdf.js";
import { writePowerPoint } from "./powerpoint.js";

/** @typedef {{ lecture: string } | { address: string } | { order: string }} Source as for starting a lecture */
/**
 * @typedef {object} Job the making of one file
 * @property {HiddenWall} wall
 * @property {AbortSignal} signal
 * @property {(says: string, share?: number) => void} progress throws once the job has been cancelled
 * @property {Set<string>} remarks sentences about what the file lacks
 */
/** @typedef {(job: Job) => Promise<[name: string, file: Blob]>} Work */

class DownloadDialog {
  choices = make("div.download-choices");
  #status = make("p", { role: "status" });
  #bar = make("progress", { hidden: true, "aria-label": "Progress" });
  #remarks = make("ul");
  #close = makeButton("Close", () => (this.#running ? this.#running.abort() : this.#dialog.close()));
  #dialog = make("dialog.download", { "aria-labelledby": "download-title" });
  /** @type {AbortController | null} */
  #running = null;

  /** @param {string} title */
  constructor(title) {
    const heading = make("h2", { id: "download-title", tabIndex: -1, autofocus: true }, title);
    const outcome = make("div.download-outcome", { "aria-live": "polite" }, this.#status, this.#remarks);
    this.#dialog.append(make("div", heading, this.choices, this.#bar, outcome, this.#close));
    this.#dialog.addEventListener("close", () => this.#running?.abort());
    // A click beside the dialog would close it, and throw away a minute's work.
    this.#dialog.addEventListener("click", (event) => this.#running && event.stopImmediatePropagation());
    showDialog(this.#dialog);
  }

  /** @param {string} label @param {string} about @param {Work} work */
  offer(label, about, work) {
    const hint = make("span.hint", { id: `download-about-${this.choices.childElementCount}` }, about);
    const button = makeButton(label, () => this.run(work).then(() => button.focus()));
    button.setAttribute("aria-describedby", hint.id);
    this.choices.append(button, hint);
  }

  /** Make a file and save it, or say why not. @param {Work} work */
  async run(work) {
    const { signal } = (this.#running = new AbortController());
    const [wall, remarks] = [new HiddenWall(), new Set()];
    /** @type {Job["progress"]} */
    const progress = (says, share) => {
      signal.throwIfAborted();
      setText(this.#status, says);
      this.#list(remarks);
      if (share === undefined) this.#bar.removeAttribute("value");
      else this.#bar.value = share;
    };
    this.#showRunning(true);
    this.#close.focus();
    try {
      progress("Playing the runs…");
      // A site's engine can't be interrupted, so a cancelled job doesn't wait for it.
      const cancelled = new Promise((_, reject) => signal.addEventListener("abort", reject));
      const making = wall.open().then(() => work({ wall, signal, progress, remarks }));
      const [name, file] = /** @type {Awaited<ReturnType<Work>>} */ (await Promise.race([making, cancelled]));
      saveFile(name, file);
      setText(this.#status, `Saved to your downloads (${Math.max(0.1, file.size / 1e6).toFixed(1)} MB).`);
      this.#list(remarks);
    } catch (problem) {
      this.#remarks.replaceChildren();
      setText(
        this.#status,
        signal.aborted ? "Cancelled. Nothing was saved." : /** @type {Error} */ (problem).message,
      );
    }
    wall.close();
    this.#running = null;
    this.#showRunning(false);
  }

  /** Add the remarks that are new, so that nobody waits for a file that they don't want. @param {Set<string>} remarks */
  #list(remarks) {
    for (const each of [...remarks].slice(this.#remarks.childElementCount))
      this.#remarks.append(make("li", each));
  }

  /** @param {boolean} isRunning */
  #showRunning(isRunning) {
    if (isRunning) this.#remarks.replaceChildren();
    this.choices.inert = isRunning;
    this.#bar.hidden = !isRunning;
    setText(this.#close, isRunning ? "Cancel" : "Close");
  }
}

/** @param {string} title */
async function openDialog(title) {
  await loadSheet("export/download.css", document.head);
  return new DownloadDialog(title);
}

/** @param {Source} source @param {AbortSignal} signal @returns {Promise<DownloadedSlides>} */
async function slidesOf(source, signal) {
  const headers = { "Content-Type": "application/json" };
  const answer = await request("teach/slides.json", {
    method: "POST",
    body: JSON.stringify(source),
    headers,
    signal,
  })
    .then((response) => response.json())
    .catch(() => Promise.reject(new Error(NOT_LOADED)));
  if (!answer.ok) throw new Error(answer.error.without_place ?? answer.error.says);
  return answer;
}

/**
 * Offer the slides of a lecture, a lesson or a figure.
 * @param {string} title @param {Source} source
 * @param {() => Promise<Blob>} [picture] returns a figure's picture; only a figure has that, and an animation
 */
export async function offerSlides(title, source, picture) {
  const dialog = await openDialog(`Download “${title}”`);
  const named = (/** @type {string} */ ending) => fileName(title, ending);
  const withFilm = make("input", { type: "checkbox" });
  dialog.offer(
    "PowerPoint",
    "one slide for each press, with notes and text that you can edit",
    async (job) => {
      const lecture = await slidesOf(source, job.signal);
      const pages = await pagesOf(lecture, "powerpoint", job);
      if (withFilm.checked) pages.push(animationPage(title, await animate(scenesOf(lecture.parts), job)));
      addLink(pages, lecture.parts);
      job.progress("Writing the file…");
      return [named("pptx"), await writePowerPoint(title, pages)];
    },
  );
  if (picture) dialog.choices.append(make("label", withFilm, "End it with the animation"));
  dialog.offer("PDF", "the same slides, with your notes and the right answers as comments", async (job) => {
    const lecture = await slidesOf(source, job.signal);
    const pages = await pagesOf(lecture, "pdf", job);
    addLink(pages, lecture.parts);
    return [named("pdf"), await writePdf(title, pages, job)];
  });
  if (!picture) return;
  dialog.offer("Animation (GIF)", "its run with the captions, without the vote", async (job) => {
    const { parts } = await slidesOf(source, job.signal);
    return [named("gif"), new Blob([await animate(scenesOf(parts), job)], { type: "image/gif" })];
  });
  dialog.offer("Picture (PNG)", "the figure as you see it on this page", async () => [
    named("png"),
    await picture(),
  ]);
}

/** Save an animation of the page's run, up to the moment shown. @param {Page} page */
export async function saveAnimation(page) {
  const dialog = await openDialog("Animation of this run");
  await dialog.run(async (job) => {
    const scenes = await ownFilm(page, job);
    return ["animation.gif", new Blob([await animate(scenes, job)], { type: "image/gif" })];
  });
}
