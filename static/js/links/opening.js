/** Starts the run that a link describes. The server parses the link, not this page. */
import { byId } from "../core/dom.js";
import { mayReplaceRun } from "./outside-link.js";

/** @typedef {Pick<Page, "store" | "connection" | "report">} Opener */

const LINK_FIELDS = ["v", "system", "seed", "set", "do", "end", "look", "digest"];
/** Fields that the page reads itself, or that trackers add. */
const OTHER_FIELD = /^(scenario|look|picture|from|route|utm_\w+|fbclid|gclid)$/;

/** Resolve once the first document has arrived. @param {Opener} page @returns {Promise<void>} */
export function whenReady({ store }) {
  return new Promise((resolve) => {
    if (store.newest !== null) return resolve();
    store.subscribe(() => store.newest !== null && resolve());
  });
}

/** @param {Opener} page @param {string} link the query @returns {Promise<boolean>} whether it was a link */
export async function openLink(page, link) {
  await whenReady(page);
  return page.report(await page.connection.open(link));
}

/** Open the link or the `scenario` in the page's URL, if there is one. @param {Page} page */
export async function openAddress(page) {
  const query = new URLSearchParams(location.search);
  const isBack = query.get("from") === "projector";
  const { style } = byId("main");
  const isLink = !query.has("scenario") && LINK_FIELDS.some((field) => query.has(field));
  // In a link, it's the server that refuses an unknown field.
  const ignored = isLink ? [] : [...query.keys()].filter((field) => !OTHER_FIELD.test(field));
  if (ignored.length > 0) page.say(`Part of this address was ignored: ${ignored.join(", ").slice(0, 80)}.`);
  if (isLink || query.has("scenario")) {
    await whenReady(page);
    if (isBack) style.opacity = "0";
    const isDone = (isBack && (await takeBack(page, query))) || (await replaceRun(page, query, isBack));
    // Keep an invalid link in the URL, so that it can be corrected. Remove a valid one, so that a reload doesn't restart the run.
    const picture = page.stage.look.isSpaceTime ? "?picture=space-time" : "";
    if (isDone) history.replaceState(null, "", location.pathname + picture + location.hash);
  }
  requestAnimationFrame(() => (style.opacity = "1"));
}

/** Return the address's query as it was written, without the field that `wall/leaving.js` adds. */
const ownLink = () => location.search.slice(1).replace("&from=projector", "");

/** @param {URLSearchParams} query */
function lookUs(query) {
  const lookMs = Number(query.get("look") ?? NaN);
  return lookMs >= 0 ? Math.round(1000 * lookMs) : undefined;
}

/** Keep the room's run, with what was done on the projector as a branch. Resolve to whether that's possible. @param {Page} page @param {URLSearchParams} query */
async function takeBack(page, query) {
  if (!query.has("v") || !(await page.connection.open(ownLink(), { as_branch: true })).ok) return false;
  const us = lookUs(query);
  if (us !== undefined && us < page.store.nowUs) await page.jump(() => us);
  return true;
}

/** Resolve to false if the address is invalid. @param {Page} page @param {URLSearchParams} query @param {boolean} isBack */
async function replaceRun(page, query, isBack) {
  const { undo, branches } = page.store;
  const hasWork = branches.length > 1 || undo.is_touched;
  if (hasWork && !(await mayReplaceRun(isBack))) return true;
  const scenario = query.get("scenario");
  return scenario === null ? openLink(page, ownLink()) : page.restart({ scenario, look_us: lookUs(query) });
}
