// @ts-check
/**
 * Replaces `connection.js` in a recording that plays without a server. It answers from the recorded data
 * where it can and refuses everything that would need a live run.
 */
import { aroundData } from "./phrases.js";

/**
 * @typedef {object} Recording
 * @property {string} title
 * @property {string | null} link
 * @property {ClusterState} state the document before the first step
 * @property {Step[]} steps
 * @property {number} now_us
 * @property {RunKeyframe["start"]} start
 * @property {LifeLine[]} ledger
 * @property {Record<string, Finding[]>} evidence
 */

const NOT_LIVE = {
  ok: false,
  error: { says: "This is a recording: you can watch it, but you can’t change it." },
};
const THE_END = { ok: false, error: { says: "The recording ends here." } };

/** Without a server, every such request is refused at once. */
export const request = () => Promise.resolve(new Response("", { status: 404 }));

/** @param {string} path */
export const address = (path) => `#${path}`;

/** Return whether a sentence names a write: `x=1`, but not `x=10`. @param {string} text @param {string} label */
const isAbout = (text, label) =>
  aroundData(text).includes(label) ||
  (label.startsWith("delete ") && text.includes(label.replace("delete ", "delete of ")));

/** @param {Step} step @param {string | null} node */
const isDeathOf = ({ name, patches }, node) =>
  name === "node.killed" &&
  patches.some(([, path]) => path[0] === "nodes" && path[1] === node && path[2] === "state");

/** @param {Step} step @param {number} operation */
const isLossOf = ({ patches }, operation) =>
  patches.some(([, path, value]) => value === true && path.join() === `operations,${operation},lost`);

/** @param {ConnectionListener} listener @returns {Connection} */
export function connect(listener) {
  const recording = /** @type {Recording} */ (
    JSON.parse(document.getElementById("recording")?.textContent ?? "{}")
  );
  const { state, steps, now_us, start } = recording;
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
    const line = recording.ledger.find((each) => each.operation === operation);
    if (line !== undefined) {
      // Sentences about the write since its call, and the death of the leader that confirmed it.
      const told = steps.filter(
        (step) =>
          step.at_us >= line.called_us &&
          step.text !== null &&
          (isAbout(step.text, line.label) || isDeathOf(step, line.confirmed_by)),
      );
      return told.map((step) => reason(step, isLossOf(step, line.operation)));
    }
    for (let step = steps[(sequence ?? -1) - first]; step; step = steps[(step.cause ?? -1) - first]) {
      reasons.unshift(reason(step, step.sequence === sequence));
    }
    return reasons;
  }

  const refuse = () => Promise.resolve(NOT_LIVE);
  return {
    command: refuse,
    restart: refuse,
    lesson: refuse,
    branch: refuse,
    enter: refuse,
    undo: refuse,
    open: refuse,
    share: refuse,
    track: refuse,
    complete: () => Promise.resolve({ ok: true, completions: [], hint: NOT_LIVE.error.says }),
    resync() {},
    playback(action, wanted) {
      speed = wanted ?? speed;
      if (action === "follow" || action === "steady") follows = action === "follow";
      frame([]);
      return Promise.resolve(action === "step" ? THE_END : { ok: true });
    },
    ledger: () => Promise.resolve({ ok: true, lines: recording.ledger }),
    evidence: (promise) => Promise.resolve({ ok: true, findings: recording.evidence[promise] ?? [] }),
    why: (sequence, operation) => Promise.resolve({ ok: true, chain: chain(sequence, operation) }),
    history: () => Promise.resolve(null),
  };
}
