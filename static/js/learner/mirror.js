/**
 * Mirrors this browser's drafts, lab code and progress to the server, under the visitor's cookie. The cookie outlasts
 * the storage, and is the same on every port. `server/hosts/web/stores/mirror_store.py` explains writers and revisions.
 *
 * A record is a draft, a row of the progress, or a small note. We remember a digest of each as the server last had
 * it. If only one side differs from that, it wins, even if it's a worse result or a deletion. If both do, they're
 * merged.
 */
import { address, request } from "../core/connection.js";
import { kept } from "../core/kept.js";
import { digestOf } from "./digest.js";
import { TABLES, isNewer, isProgress, nothing, validRows } from "./progress-format.js";
import { merge } from "./progress-merge.js";
import { PROGRESS, keepWhole, storedWhole } from "./progress-storage.js";

/**
 * @typedef {object} MirrorState
 * @property {string} writer this storage's id
 * @property {number} count
 * @property {{ writer: string, count: number } | null} parent the last revision that the server confirmed
 * @property {Record<string, string>} base the digest of each record in that revision
 * @property {Record<string, string | null>} sent the digests of the changes that it hasn't confirmed yet
 * @property {boolean | null} isOn null until the server has answered once
 */
/** @typedef {{ ok: true, is_on: boolean | null, versions: [string, number][], records: Record<string, string> | null } | { ok: false, error: { says: string } }} MirrorAnswer */

const STATE = "mirror";
/** The keys that are copied, besides the progress. A student's own keys have a dot, and stay here. */
const COPIED = /^(lecture-drafts(\/.*)?|path|(changes|sliders|taken|question-place)\/[^.]*)$/;
const ROW = new RegExp(`^${PROGRESS}/(${TABLES.join("|")})/(.+)$`);
const DELAY_MS = 2000;
const RETRY_MS = 30_000;
/** Browsers finish a request after its page has closed only if it's small. */
const KEEPALIVE_BYTES_MAX = 60_000;
const NO_ANSWER = "The server isn’t responding, so its copy stays as it was for now.";

/** The server says whether it knew the cookie. Frames, static sites and course packages have none, and keep no copy. */
const visitor = globalThis.document?.body?.dataset.mirror;
const isMirrored = visitor !== undefined;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
let syncing = Promise.resolve();
let problem = "";

/** Return whether the server keeps a copy, and why the newest changes aren't in it, if they aren't. */
export const mirrorStatus = () => ({ isOn: isMirrored && readState().isOn !== false, problem });

/** @returns {MirrorState} */
function readState() {
  const writer = crypto.getRandomValues(new Uint32Array(2)).join("x");
  const state = { writer, count: 0, parent: null, base: {}, sent: {}, isOn: null, ...kept.parsed(STATE) };
  // No page removes the progress. If it's gone or damaged, that's no deletion to pass on.
  const hadProgress = [state.base, state.sent].flatMap(Object.keys).some((name) => ROW.test(name));
  return hadProgress && !isProgress(kept.parsed(PROGRESS))
    ? { ...withoutCopy(state), writer, isOn: null }
    : state;
}

/** @param {MirrorState} state */
const withoutCopy = (state) => ({ ...state, parent: null, base: {}, sent: {} });
/** @param {MirrorState} state */
const keepState = (state) => kept.set(STATE, JSON.stringify(state));

/** Return the text of each record in this browser, by its name. @returns {Record<string, string>} */
function ownRecords() {
  const whole = storedWhole();
  const rows = TABLES.flatMap((table) =>
    Object.entries(whole[table] ?? {}).map(([key, row]) => [
      `${PROGRESS}/${table}/${key}`,
      JSON.stringify(row),
    ]),
  );
  const names = kept.names().filter((name) => COPIED.test(name));
  return Object.fromEntries([...rows, ...names.map((name) => [name, kept.get(name)])]);
}

/** Store records, or delete those without a text. Returns whether all that worked. @param {[string, string | undefined][]} records */
function keepRecords(records) {
  const whole = storedWhole();
  const keys = new Set();
  for (const [name, text] of records) {
    const [, table, key] = ROW.exec(name) ?? [];
    if (!table && !kept.set(name, text ?? null)) return false;
    if (table && text) (whole[table] ??= {})[key] = JSON.parse(text);
    else if (table) delete whole[table][key];
    keys.add(table ? PROGRESS : name);
  }
  if (keys.has(PROGRESS) && !keepWhole(whole)) return false;
  for (const key of keys) dispatchEvent(new StorageEvent("storage", { key })); // As if another tab had done it.
  return true;
}

/**
 * Return the records that replace one which both sides have changed. A change wins over a deletion.
 * @param {string} name @param {string | undefined} ours @param {string | undefined} theirs
 * @returns {[string, string | undefined][]}
 */
function merged(name, ours, theirs) {
  if (ours === undefined || theirs === undefined) return [[name, ours ?? theirs]];
  if (name.startsWith("changes/"))
    return [[name, JSON.stringify({ ...JSON.parse(theirs), ...JSON.parse(ours) })]];
  const [, table, key] = ROW.exec(name) ?? [];
  if (!table)
    return name.startsWith("lecture-drafts") ? [[`lecture-drafts/${digestOf(theirs)}`, theirs]] : [];
  /** @type {any[]} */
  const [own, other] = [ours, theirs].map((text) =>
    validRows({ ...nothing(), [table]: { [key]: JSON.parse(text) } }),
  );
  merge(own, other);
  return [[name, JSON.stringify({ ...JSON.parse(ours), ...own[table][key] })]];
}

/** Return the next request, or null if this browser can't keep track of one. @param {boolean} [isOn] the switch */
function nextRequest(isOn) {
  const [state, records] = [readState(), ownRecords()];
  const names =
    state.isOn && isOn === undefined ? Object.keys({ ...state.base, ...state.sent, ...records }) : [];
  const digests = names.map((name) => /** @type {const} */ ([name, digestOf(records[name])]));
  const changed = digests.filter(
    ([name, digest]) => name in state.sent || digest !== (state.base[name] ?? null),
  );
  if (changed.some(([name, digest]) => digest !== state.sent[name])) state.count += 1;
  if (isNewer(kept.parsed(PROGRESS)) || !keepState({ ...state, sent: Object.fromEntries(changed) }))
    return null;
  const changes = Object.fromEntries(changed.map(([name]) => [name, records[name] ?? null]));
  return {
    revision: { writer: state.writer, count: state.count },
    parent: state.parent,
    changes,
    is_on: isOn,
  };
}

/**
 * Take in an answer, and return whether there may be more to send.
 * @param {NonNullable<ReturnType<typeof nextRequest>>} asked @param {MirrorAnswer} answer
 */
function receive(asked, answer) {
  problem = answer.ok ? "" : answer.error.says;
  if (!answer.ok) return false;
  const state = readState();
  if ((answer.is_on ?? state.isOn) === false)
    return (keepState({ ...withoutCopy(state), isOn: false }), false);
  // Another tab has sent something newer since.
  if (state.count !== asked.revision.count || JSON.stringify(state.parent) !== JSON.stringify(asked.parent))
    return true;
  const versions = new Map(answer.versions);
  const isStored = versions.get(state.writer) === state.count;
  const { parent } = state;
  // The copy may have expired, or have come back from a backup. Then we know of no common ancestor.
  const isDescendant = parent === null || (versions.get(parent.writer) ?? -1) >= parent.count;
  let base = isDescendant ? { ...state.base, ...(isStored && state.sent) } : {};
  if (answer.records) {
    const [ours, theirs] = [ownRecords(), answer.records];
    const names = Object.keys({ ...ours, ...theirs }).filter((name) => COPIED.test(name) || ROW.test(name));
    const incoming = names.flatMap((name) => {
      const ancestor = base[name] ?? null;
      if (ours[name] === theirs[name] || digestOf(theirs[name]) === ancestor) return [];
      if (digestOf(ours[name]) !== ancestor) return merged(name, ours[name], theirs[name]);
      return [/** @type {[string, string]} */ ([name, theirs[name]])];
    });
    // Going on without a record that didn't fit would look like its deletion.
    if (!keepRecords(incoming)) return false;
    base = Object.fromEntries(names.map((name) => [name, digestOf(theirs[name])]));
  }
  const head = answer.versions.at(-1);
  const isKept = keepState({
    ...state,
    count: Math.max(state.count, versions.get(state.writer) ?? 0),
    parent: head ? { writer: head[0], count: head[1] } : null,
    base: /** @type {MirrorState["base"]} */ (
      Object.fromEntries(Object.entries(base).filter(([, each]) => each))
    ),
    sent: {},
    isOn: true,
  });
  return isKept && (answer.records !== null || !state.isOn);
}

/** @param {boolean} asksForNews false to send only if there are changes @param {boolean} [isOn] */
async function exchange(asksForNews, isOn) {
  const asked = nextRequest(isOn);
  if (asked === null || !(asksForNews || Object.keys(asked.changes).length > 0)) return;
  const body = new Blob([JSON.stringify(asked)]);
  const answer = await request("mirror", { method: "POST", body, keepalive: body.size < KEEPALIVE_BYTES_MAX })
    .then((/** @type {Response} */ response) => response.json())
    .catch(() => ({ ok: false, error: { says: NO_ANSWER } }));
  if (receive(asked, answer)) await exchange(false);
  else if (problem) mirrorSoon(RETRY_MS);
  document.dispatchEvent(new CustomEvent("mirror:changed"));
}

/** Fetch the copy's changes and send ours, and resolve when that's over. @param {boolean} [isOn] moves the switch */
export function syncMirror(isOn) {
  const sync = () => exchange(true, isOn);
  return (syncing = isMirrored ? syncing.then(sync, sync) : syncing);
}

/** Send the changes in a moment, together with those that follow. */
export function mirrorSoon(delayMs = DELAY_MS) {
  if (!isMirrored || timer !== undefined) return;
  timer = setTimeout(() => ((timer = undefined), void exchange(false)), delayMs);
}

/** Fill an emptied storage. The page's modules read it as soon as they run, so this request blocks them. */
function restore() {
  const asked = nextRequest();
  if (asked === null) return;
  const blocking = new XMLHttpRequest();
  blocking.open("POST", address("mirror"), false);
  try {
    blocking.send(JSON.stringify(asked));
    receive(asked, JSON.parse(blocking.responseText));
  } catch {
    mirrorSoon(RETRY_MS);
  }
}

if (isMirrored) {
  if (readState().isOn !== null) void syncMirror();
  else if (visitor === "new") keepState({ ...readState(), isOn: true });
  else restore();
  mirrorSoon();
  document.addEventListener(
    "visibilitychange",
    () => void (document.hidden ? exchange(false) : syncMirror()),
  );
}
