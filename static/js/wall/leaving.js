/** Works out where *Leave* leads: to what the audience saw last, or else to the page that was presented. */
import { address } from "../core/connection.js";
import { hasLink } from "../links/opening.js";

/** @param {import("./wall.js").Wall} wall @returns {Promise<string>} */
export async function addressAfter(wall) {
  const query = new URLSearchParams(location.search);
  const { shown } = wall.presses.position;
  const hasSteps = /\/(lessons|interview|outages|practice)\/[^/]+$/.test(location.pathname);
  const isOneRun = !hasSteps && shown?.items === 1 && shown.slide.picture?.kind === "cluster";
  const run = (await liveLink(wall)) ?? (isOneRun ? slideLink(shown.slide, query, wall.picture.atUs) : null);
  const isSpaceTime = query.has("picture") || (isOneRun && shown.slide.picture?.is_space_time);
  if (run) return address(`play?${run}&from=projector${isSpaceTime ? "&picture=space-time" : ""}`);
  if (!query.has("present")) return address("teach");
  for (const field of ["present", "name"]) query.delete(field);
  if (hasSteps && shown) query.set("step", shown.slide.id.split("/")[0]);
  if (location.pathname.endsWith("/play") && query.size > 0) query.set("from", "projector");
  return location.pathname + (query.size > 0 ? `?${query}` : "");
}

/** Return the link to the live run at the moment shown, unless it's an untouched part of a lecture. @param {import("./wall.js").Wall} wall */
async function liveLink({ live, isInLecture }) {
  if (!live || (isInLecture && !live.moments.isTouched)) return null;
  await live.connection.playback("pause"); // Or else the moment shown would already be in the past.
  return (await live.connection.share(live.store.shownUs)).link;
}

/** Return the link to a slide's run at the moment shown. @param {Slide} slide @param {URLSearchParams} presented @param {number} atUs */
function slideLink({ link }, presented, atUs) {
  const query = new URLSearchParams(link?.split("?")[1] ?? presented);
  if (!hasLink(query) && !query.has("scenario")) return null;
  for (const field of ["present", "picture", "name", "step"]) query.delete(field);
  query.set("look", String(Math.min(atUs / 1000, Number(query.get("end")) || Infinity)));
  return String(query);
}
