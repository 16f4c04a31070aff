/**
 * Keeps a student's reports until the server has stored them. They survive a reload, a closed tab and a change of
 * student, and every page of a homework sends them. Each has a key of its own, so tabs don't overwrite each other.
 */
import { byId, setText } from "../core/dom.js";
import { Kept } from "../core/kept.js";
import { ask } from "./api.js";
import { studentsOf } from "./identity.js";

/** @typedef {{ code: string, key: string, item: string } & Record<string, unknown>} WorkReport */

const ANSWER_WITHIN_MS = 30_000;
const RETRY_MS = { first: 1000, last: 15_000 };
const WAITING = "Your newest work is saved in this browser. It will be sent as soon as the server answers.";
const UNKEPT = "This browser’s storage is full. Keep this page open until your newest work has been sent.";

const kept = new Kept("homework/outbox/");
/** The reports that the browser's storage had no room for. @type {Map<string, WorkReport>} */
const unkept = new Map();
let lastMs = 0;
let retryMs = RETRY_MS.first;
let sending = Promise.resolve();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** Return the reports that wait, oldest first, each with its name. @returns {[string, WorkReport][]} */
export const waiting = () =>
  [...kept.names(), ...unkept.keys()]
    .sort()
    .map((name) => [name, unkept.get(name) ?? kept.parsed(name) ?? {}]);

/** @param {string} name */
function drop(name) {
  unkept.delete(name);
  kept.set(name, null);
}

/** @param {string} name @param {WorkReport} report */
function keep(name, report) {
  if (!kept.set(name, JSON.stringify(report))) unkept.set(name, report);
}

/** Keep a report, and try to send it. @param {WorkReport} report */
export function send(report) {
  lastMs = Math.max(Date.now(), lastMs + 1);
  keep(`${lastMs}-${Math.random().toString(36).slice(2)}`, report);
  return flush();
}

/** Put a student's new personal code on the reports that wait with the old one. @param {string} old @param {string} key */
export function replaceKey(old, key) {
  for (const [name, report] of waiting().filter(([, each]) => each.key === old)) {
    drop(name);
    keep(name, { ...report, key });
  }
}

/** Send what waits, in order. If something is left, say so and try again later. */
export const flush = () => (sending = sending.then(sendAll));

async function sendAll() {
  clearTimeout(timer);
  /** The reason why each homework's reports have to wait. @type {Map<string, string>} */
  const held = new Map();
  for (const [name, report] of waiting()) {
    if (held.has(report.code)) continue;
    try {
      await ask("report", report, AbortSignal.timeout(ANSWER_WITHIN_MS));
    } catch (/** @type {any} */ { reason, message }) {
      if (reason === "gone" || reason === "replaced")
        document.dispatchEvent(new CustomEvent("homework:gone", { detail: report }));
      else if (reason !== "invalid") held.set(report.code, reason === "closed" ? message : WAITING);
      // It waits for the new code, or for its student to join again: a restored backup may lack their record.
      const isOwned = studentsOf(report.code).some(({ key }) => key === report.key);
      if (reason === "replaced" || (reason === "gone" && isOwned)) continue;
    }
    if (held.has(report.code)) continue;
    drop(name);
    document.dispatchEvent(new CustomEvent("homework:sent"));
  }
  const says =
    held.size > 0 && unkept.size > 0 ? UNKEPT : (held.get(byId("outbox").dataset.code ?? "") ?? "");
  setText(byId("outbox"), says);
  byId("outbox").hidden = says === "";
  // A whole class comes back after a restart, so each browser waits a little differently.
  if (held.size > 0) timer = setTimeout(flush, retryMs * (1 + Math.random()));
  retryMs = held.size > 0 ? Math.min(2 * retryMs, RETRY_MS.last) : RETRY_MS.first;
}

addEventListener("online", flush);
addEventListener("beforeunload", (event) => unkept.size > 0 && event.preventDefault());
