/**
 * Replaces `connection.js` in replay.html, which plays without a server. It answers from the page's data
 * where it can and refuses everything that would need a live run.
 */
import { operationWords } from "./vocabulary.js";

/**
 * @typedef {object} Replay
 * @property {string} title
 * @property {string | null} link
 * @property {ClusterState} state the document before the first step
 * @property {Step[]} steps
 * @property {number} now_us
 * @property {RunKeyframe["start"]} start
 * @property {LifeLine[]} ledger
 * @property {Record<string, Finding[]>} evidence
 */

/** @typedef {[kind: string, path: (string | number)[], value?: any]} Change a patch, whatever it holds */

const NOT_LIVE = {
  ok: false,
  error: { says: "This is a recording: you can watch it, but you can’t change it." },
};
const THE_END = { ok: false, error: { says: "The recording ends here." } };

/** Without a server, every such request is refused at once. */
export const request = () => Promise.resolve(new Response("", { status: 404 }));

/** @param {string} path */
export const address = (path) => `#${path}`;

/** Events that change nothing themselves. The next step sends their answer, which names the write. */
const ANSWERS = new Set(["write.acknowledged", "request.refused"]);

/** Return whether a change to a replica adds, discards, flushes, commits or applies a write. @param {Change} patch @param {number} atUs @param {LifeLine} line */
function changesCopy([, [, node, , shard, field], value], atUs, line) {
  if (shard !== line.shard) return false;
  if ([value].flat().some((entry) => entry?.operation === line.operation)) return true;
  return line.entries.some(({ index, committed_us, copies: { [node]: copy } }) => {
    const reachedUs = {
      flushed_index: copy?.flushed_us,
      applied_index: copy?.applied_us,
      commit_index: committed_us,
    };
    return reachedUs[/** @type {keyof typeof reachedUs} */ (field)] === atUs && value >= index;
  });
}

/** Return the narrated steps that change a write, its copies or its messages, and the death of the leader that confirmed it. @param {Step[]} steps @param {LifeLine} line */
export function stepsAbout(steps, line) {
  /** The messages that carry the write. @type {Set<string>} */
  const carriers = new Set();
  // A message between nodes has only its first entry's label, which a later write may have, too.
  let isNewest = true;
  /** @param {Change} patch @param {number} atUs */
  const changes = (patch, atUs) => {
    const [kind, [holder, id, field], value] = patch;
    if (holder === "nodes") return changesCopy(patch, atUs, line);
    if (holder === "operations" && field === undefined && kind !== "-" && value.id > line.operation)
      isNewest &&= operationWords(value) !== line.label;
    if (holder === "operations") return kind !== "-" && String(id) === String(line.operation);
    if (holder !== "messages" || kind === "-") return false;
    if (field === undefined) {
      const isCopy = value.operation === null && isNewest && (value.first ?? value.label) === line.label;
      if (isCopy || value.operation === line.operation) carriers.add(String(id));
    }
    return carriers.has(String(id));
  };
  const since = steps.filter(({ at_us }) => at_us >= line.called_us);
  // Every patch is looked at, so that `carriers` is complete.
  const isAbout = since.map(
    ({ patches, at_us }) => patches.filter((patch) => changes(patch, at_us)).length > 0,
  );
  return since.filter(
    (step, place) =>
      step.text !== null &&
      (isAbout[ANSWERS.has(step.name) ? place + 1 : place] || isDeathOf(step, line.confirmed_by)),
  );
}

/** @param {Step} step @param {string | null} node */
const isDeathOf = ({ name, patches }, node) =>
  name === "node.killed" &&
  patches.some(([, path]) => path[0] === "nodes" && path[1] === node && path[2] === "state");

/** @param {Step} step @param {number} operation */
const isLossOf = ({ patches }, operation) =>
  patches.some(([, path, value]) => value === true && path.join() === `operations,${operation},lost`);

/** @param {ConnectionListener} listener @returns {Connection} */
export function connect(listener) {
  const replay = /** @type {Replay} */ (JSON.parse(document.getElementById("replay")?.textContent ?? "{}"));
  const { state, steps, now_us, start } = replay;
  const run = 1;
  let number = 0;
  let speed = 1;
  let follows = true;

  /** @param {Step[]} fresh */
  const frame = (fresh) =>
    listener.frame({ number: ++number, now_us, playing: false, speed, rate: speed, follows, steps: fresh });

  // Deferred, because the caller doesn't have its connection yet.
  setTimeout(() => {
    listener.status("open", "");
    const sequence = (steps[0]?.sequence ?? 0) - 1;
    const branches = [{ id: 1, name: "main", parent: null, at_us: 0, now_us }];
    listener.keyframe({
      number,
      now_us: steps[0]?.at_us ?? now_us,
      playing: false,
      speed,
      rate: speed,
      follows,
      sequence,
      state,
      recent: [],
      start,
      script: null,
      run,
      branches,
      branch: 1,
      lesson: null,
    });
    frame(steps);
  });

  /** @param {Step} step @param {boolean} asked @returns {Reason} */
  const reason = ({ sequence, at_us, name, text }, asked) => {
    const plain = text ?? name.replace(/[._]/g, " ");
    return { sequence, at_us, name, plain, precise: `${name}: ${plain}`, asked };
  };

  /** @param {number | null} sequence @param {number} [operation] @returns {Reason[]} */
  function chain(sequence, operation) {
    /** @type {Reason[]} */
    const reasons = [];
    const first = steps[0]?.sequence ?? 0;
    const line = replay.ledger.find((each) => each.operation === operation);
    if (line !== undefined)
      return stepsAbout(steps, line).map((step) => reason(step, isLossOf(step, line.operation)));
    for (let step = steps[(sequence ?? -1) - first]; step; step = steps[(step.cause ?? -1) - first]) {
      reasons.unshift(reason(step, step.sequence === sequence));
    }
    return reasons;
  }

  const refuse = () => Promise.resolve(NOT_LIVE);
  return {
    press: refuse,
    restart: refuse,
    lesson: refuse,
    case: refuse,
    branch: refuse,
    enter: refuse,
    undo: refuse,
    open: refuse,
    share: refuse,
    track: refuse,
    complete: () => Promise.resolve({ ok: true, completions: [], hint: NOT_LIVE.error.says }),
    resync() {},
    close() {},
    playback(action, wanted) {
      speed = wanted ?? speed;
      if (action === "follow" || action === "steady") follows = action === "follow";
      frame([]);
      return Promise.resolve(action === "step" ? THE_END : { ok: true });
    },
    ledger: () => Promise.resolve({ ok: true, lines: replay.ledger }),
    evidence: (promise) => Promise.resolve({ ok: true, findings: replay.evidence[promise] ?? [] }),
    why: (sequence, operation) => Promise.resolve({ ok: true, chain: chain(sequence, operation) }),
    history: () => Promise.resolve(null),
  };
}
