/** Keeps a link from another site from replacing a run in which the learner is at work. */
import { address } from "../core/connection.js";
import { hasOwnWork, isOutsideLink, mayReplaceRun } from "../links/outside-link.js";

const FOLDERS = {
  lesson: "lessons",
  interview: "interview",
  challenge: "challenges",
  outage: "outages",
  practice: "practice",
};

/** Return whether the page's address would do that. @param {Page["store"]} store @param {DOMStringMap} wanted of the page's lesson */
export function wouldReplaceWork({ lesson, undo }, wanted) {
  if (lesson === null || !isOutsideLink()) return false;
  const isSame =
    lesson.id === wanted.lesson &&
    lesson.step === (wanted.step || lesson.step) &&
    (lesson.language ?? "") === (wanted.language ?? "") &&
    !new URLSearchParams(location.search).has("at");
  return !isSame && hasOwnWork(lesson, undo);
}

/** Ask, and resolve to whether the link is to open. If not, go to the run's own page. @param {LessonState} lesson @param {DOMStringMap} wanted */
export async function mayLeave({ id, kind, step, language }, wanted) {
  if (await mayReplaceRun()) return true;
  const query = new URLSearchParams({ step, ...(language && { language }) });
  const [, name = id, numbers] = (kind === "practice" && /^(\D+)-(.+)$/.exec(id)) || [];
  if (numbers) query.set("n", numbers);
  // A homework's page has an address of its own.
  const isHere = id === wanted.lesson && (language ?? "") === (wanted.language ?? "");
  location.replace(isHere ? `?${query}` : address(`${FOLDERS[kind]}/${name}?${query}`));
  return false;
}
