/** Starts the run that a link describes. The server parses the link, not this page. */
import { setOpening } from "../core/dom.js";
import { CALM } from "../core/store.js";
import { mayReplaceRun, isOutsideLink } from "./outside-link.js";

/** @typedef {Pick<Page, "store" | "connection" | "report">} Opener */

const LINK_FIELDS = ["v", "system", "seed", "set", "do", "end", "look", "digest"];
/** Fields that the page reads itself, or that trackers add. */
const OTHER_FIELD = /^(scenario|look|picture|from|route|utm_\w+|fbclid|gclid)$/;

/** @param {URLSearchParams} query */
export const hasLink = (query) => LINK_FIELDS.some((field) => query.has(field));

/** Resolve once the first document has arrived. @param {Opener} page @returns {Promise<void>} */
export function whenReady({ store }) {
  return new Promise((resolve) => {
    if (store.newest !== null) return resolve();
    store.subscribe(() => store.newest !== null && resolve());
  });
}

/**
 * Open the page's own run, and draw nothing until it's there or refused.
 * @param {Opener} page
 * @param {() => Promise<boolean>} open
 */
export async function openOwnRun(page, open) {
  setOpening(true);
  await whenReady(page);
  return open().finally(() => showRun(page));
}

/**
 * Ask for a new run, and resolve once it has arrived. The server answers first if it has a long way to replay.
 * @param {Opener} page
 * @param {() => Promise<boolean>} ask resolves to false if it's refused
 * @returns {Promise<boolean>}
 */
export async function awaitNewRun({ store }, ask) {
  const before = store.run;
  if (!(await ask())) return false;
  if (store.run !== before) return true;
  return new Promise((resolve) => store.subscribe(() => store.run !== before && resolve(true)));
}

/** @param {Opener} page @param {string} link */
const startLink = (page, link) =>
  awaitNewRun(page, async () => page.report(await page.connection.open(link)));

/** @param {Opener} page */
function showRun({ store }) {
  setOpening(false);
  store.notify();
}

/** @param {Opener} page @param {string} link the query @returns {Promise<boolean>} whether it was a link */
export async function openLink(page, link) {
  return openOwnRun(page, () => startLink(page, link));
}

/** Open the link or the `scenario` in the page's URL, if there is one. @param {Page} page */
export async function openAddress(page) {
  const query = new URLSearchParams(location.search);
  const isBack = query.get("from") === "projector";
  const isLink = !query.has("scenario") && hasLink(query);
  // In a link, it's the server that refuses an unknown field.
  const ignored = isLink ? [] : [...query.keys()].filter((field) => !OTHER_FIELD.test(field));
  if (ignored.length > 0) page.say(`Part of this address was ignored: ${ignored.join(", ").slice(0, 80)}.`);
  if (isLink || query.has("scenario")) {
    const isDone = await openOwnRun(
      page,
      async () => (isBack && (await takeBack(page, query))) || replaceRun(page, query, isBack),
    );
    // Keep an invalid link in the URL, so that it can be corrected. Remove a valid one, so that a reload doesn't restart the run.
    const picture = page.stage.look.isSpaceTime ? "?picture=space-time" : "";
    if (isDone) history.replaceState(null, "", location.pathname + picture + location.hash);
  }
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
  if (!hasLink(query) || !(await page.connection.open(ownLink(), { as_branch: true })).ok) return false;
  const us = lookUs(query);
  if (us !== undefined && us < page.store.nowUs) await page.jump(() => us);
  return true;
}

/** Return the system of an address that names nothing else: it asks for a new playground. @param {URLSearchParams} query */
function onlySystem(query) {
  const fields = [...query.keys()].filter((field) => !OTHER_FIELD.test(field));
  return fields.length === 1 && !query.has("scenario") && !query.has("look") ? query.get("system") : null;
}

/** Resolve to false if the address is invalid. @param {Page} page @param {URLSearchParams} query @param {boolean} isBack */
async function replaceRun(page, query, isBack) {
  const { undo, branches } = page.store;
  const hasWork = branches.length > 1 || undo.is_touched;
  if (hasWork && (isBack || isOutsideLink())) {
    showRun(page); // The question is about this run.
    if (!(await mayReplaceRun(isBack))) return true;
  }
  const system = onlySystem(query);
  if (system !== null)
    return page.restart({ scenario: CALM, settings: system === "textbook" ? {} : { system } });
  const scenario = query.get("scenario");
  if (scenario !== null) return awaitNewRun(page, () => page.restart({ scenario, look_us: lookUs(query) }));
  return startLink(page, ownLink());
}
