/** Starts a lecture, or opens the dialog that downloads its slides. */
import { choose } from "../core/choice.js";
import { address } from "../core/connection.js";
import { post } from "./draft.js";

/**
 * Open a lecture's wall, and ask first if it has been begun before. Throws an error whose message is for them.
 * @param {{order: string} | {address: string}} what @param {string} [wall] the wall's URL, if it has one of its own
 * @param {boolean} [isAnew] true to begin anew without asking
 * @param {string} [draft] the id of the draft that it comes from, whose lecture goes on through its edits
 */
export async function startLecture(what, wall, isAnew = false, draft = undefined) {
  const start = (/** @type {string} */ how) =>
    post("halls", JSON.stringify({ ...what, draft, if_begun: how }));
  let hall = await start(isAnew ? "anew" : "ask");
  if (hall.stopped_at) {
    const code = globalThis.site
      ? " If you need its counts, resume it and save them from the console first."
      : ` Students get a new code, and Teach keeps the counts of ${hall.code}.`;
    const edits = draft
      ? " If you resume, it has your edits and keeps the votes of unchanged questions."
      : "";
    const says = `You left “${hall.title}” at ${hall.stopped_at}.${edits} Beginning anew ends that lecture.${code}`;
    const answer = await choose("Resume, or begin anew?", says, ["Cancel", "Begin anew", "Resume"]);
    if (answer === "" || answer === "Cancel") return;
    hall = await start(answer === "Resume" ? "resume" : "anew");
  }
  location.assign(wall ?? address(`hall/${hall.code}`));
}

/** @param {Parameters<typeof import("../export/download.js").offerSlides>} offer */
export async function offerSlides(...offer) {
  try {
    await (await import("../export/download.js")).offerSlides(...offer);
  } catch {
    await choose("Couldn’t open the downloads", "Check your connection, and reload the page.", ["Close"]);
  }
}
