/**
 * The page's copy of the run, and the moment of it that is shown.
 *
 * `Store` applies the server's patches to immutable documents: a patch copies the few objects on its path
 * and shares the rest, so widgets can compare by identity and a keyframe of the past costs next to nothing.
 */
import { cueAt, ofShard, paceOf } from "./state.js";

/** The scenario of a calm cluster: one client, x=1 on every node, and no load. It works with any settings. */
export const CALM = "calm-start";

/** Steps between two saved documents. Rebuilding any moment applies fewer than this many. */
const STEPS_PER_KEYFRAME = 250;
/** Steps to keep before the oldest are dropped. */
const STEPS_MAX = 20_000;

/**
 * Return a copy of `value` that this round of patches may change in place.
 * @param {any} value
 * @param {Set<object>} fresh objects copied earlier in the same round
 */
function own(value, fresh) {
  if (fresh.has(value)) return value;
  const copy = Array.isArray(value) ? value.slice() : { ...value };
  fresh.add(copy);
  return copy;
}

/** Set a field and return its value. Assigning would lose a key called `__proto__`. @param {any} holder @param {string | number} key @param {any} value */
function put(holder, key, value) {
  if (key !== "__proto__") return (holder[key] = value);
  Object.defineProperty(holder, key, { value, writable: true, enumerable: true, configurable: true });
  return value;
}

/**
 * Return the document after one patch. `document` itself doesn't change unless it is in `fresh`.
 * @template {object} T
 * @param {T} document
 * @param {Patch} patch
 * @param {Set<object>} fresh
 * @returns {T}
 */
export function applyPatch(document, patch, fresh) {
  const [kind, path, value] = patch;
  if (path.length === 0) return /** @type {T} */ (value);
  const root = own(document, fresh);
  let holder = root;
  for (let depth = 0; depth < path.length - 1; depth++) {
    const key = path[depth];
    holder = put(holder, key, own(holder[key], fresh));
  }
  const last = path[path.length - 1];
  if (kind === "=") put(holder, last, value);
  else if (kind === "-") delete holder[last];
  else {
    const list = put(holder, last, own(holder[last], fresh));
    if (kind === "+") list.push(value);
    else if (kind === "<") list.length = value;
    else list.splice(0, value);
  }
  return root;
}

/** Return the document after some steps. @param {ClusterState} state @param {Step[]} steps */
export function applySteps(state, steps) {
  const fresh = new Set();
  for (const { patches } of steps) for (const patch of patches) state = applyPatch(state, patch, fresh);
  return state;
}

/** @param {Step["patches"][number]} patch */
const isCleanStop = ([, path, value]) => value === "stopped" && path.at(-1) === "condition";

/**
 * Return the timeline marks for a step, if it is worth going to.
 * @param {Step} step @returns {Set<MarkKind>}
 */
export function marksOf({ name, patches }) {
  /** @type {Set<MarkKind>} */
  const kinds = new Set();
  if (name in MARKS && !patches.some(isCleanStop)) kinds.add(MARKS[name]);
  for (const [kind, path, value] of patches) {
    if (kind !== "=") continue;
    const holder = path[path[0] === "lanes" ? 2 : 0];
    const last = path[path.length - 1];
    if (holder === "operations" && last === "lost" && value === true) kinds.add("loss");
    if (holder === "operations" && last === "stale" && value === true) kinds.add("stale");
    if (holder === "verdicts" && /** @type {Verdict} */ (value)?.held === false) kinds.add("violation");
  }
  return kinds;
}

/** The events of every read or write. */
const ROUTINE = ["read.answered", "request.refused", "write.acknowledged", "operation.ended"];

/**
 * Return whether a step is an ordinary answer to heavy traffic, whose marks would flood the timeline.
 * @param {Step} step
 * @param {ClusterState} state
 */
const isRoutine = ({ name, patches }, { traffic, operations }) =>
  Boolean(traffic?.demand) &&
  ROUTINE.includes(name) &&
  !patches.some(
    ([, [holder, id, field]]) =>
      holder === "operations" && (field === "lost" || operations[id]?.background === false),
  );

/** @type {Record<string, MarkKind>} marks for events whose name alone decides the kind */
const MARKS = {
  "election.started": "election",
  "leader.started": "leader",
  "node.killed": "crash",
  "write.acknowledged": "ok",
};

/**
 * The run as the server sent it, step by step. `state` belongs to the moment shown: the latest
 * one, unless `view` has selected an earlier one.
 */
export class Store {
  /** @type {ClusterState | null} the newest document */
  newest = null;
  nowUs = 0;
  /** The past moment that is shown, or null for the latest. @type {number | null} */
  viewUs = null;
  /** Identifies the run: changes on a restart and on another branch. */
  run = 0;
  /** @type {Branch[]} */
  branches = [];
  /** The branch that is shown. */
  branch = 1;
  /** The action that *Undo* would take back. @type {UndoFrame} */
  undo = { what: "", why_not: "There’s nothing to undo yet.", is_touched: false };
  /** True if playback skips stretches in which nothing is narrated. */
  skipsIdle = false;
  /** True if `steps` starts with the run's first event. */
  isComplete = false;
  /** True if the server can still send the events before `steps`. */
  lacksPast = false;
  /** True if any moment may be chosen, because the page asks for an excerpt of the run around one that it lacks. */
  takesExcerpts = false;
  /** While `steps` are such an excerpt: its first and last time. @type {number[] | null} */
  excerptUs = null;
  /** @type {Mark[]} timeline marks, oldest first */
  marks = [];
  isPlaying = false;
  speed = 1;
  /** Virtual seconds per real second at `nowUs`. */
  rate = 1;
  /** The fraction of `rate` that the run reaches, while the notice says that it's slowed. @type {number | undefined} */
  slowed;
  /** True if time slows down at key moments. */
  follows = true;
  /** The live run's hold, and the real time at which the server told of it. @type {{ frame: HoldFrame, atMs: number } | null} */
  #hold = null;
  /** @type {OfferState | null} */
  #repair = null;
  /** While the live caption gets no time to be read: when the pace may change next. @type {number | undefined} */
  #hurriedUntilUs;
  /** The sequence number of the latest event applied; -1 before the first. */
  sequence = -1;
  /** @type {RunKeyframe["start"]} */
  start = { seed: 1, settings: {}, scenario: null };
  /** @type {Script | null} */
  script = null;
  /** Progress in the room's current lesson. @type {LessonState | null} */
  lesson = null;
  /** The report on the run of a design case. @type {CaseReport | null} */
  case = null;
  /** What the run is about to show, if somebody else made it. @type {Preview | null} */
  preview = null;
  /** The server's notice about the room, such as why it is paused; empty if there is none. */
  notice = "";
  /** @type {Step[]} */
  steps = [];

  /** @type {{ position: number, state: ClusterState }[]} documents before `steps[position]` */
  #keyframes = [];
  /** @type {{ position: number, state: ClusterState } | null} the last document rebuilt */
  #rebuilt = null;
  /** The sequence number of the last event before `steps`. In a sampled run, their numbers have gaps. */
  #sequenceBefore = -1;
  #number = -1;
  #shard = 0;
  #isInside = false;
  /** True while the picture is a space-time figure, which always shows one shard. */
  needsShard = false;
  /** The newest request and the chosen operation, when a shard was last chosen for them. @type {[number, number | null]} */
  #followed = [0, null];
  /** @type {Set<() => void>} */
  #listeners = new Set();

  /** Call `listener` after every change. @param {() => void} listener */
  subscribe(listener) {
    this.#listeners.add(listener);
  }

  notify() {
    for (const listener of this.#listeners) listener();
  }

  /** The document of the moment shown, with only the shard that's looked at. */
  get state() {
    const { whole } = this;
    return whole && ofShard(whole, this.shard);
  }

  /** The shard that's looked at, or was last. */
  get shard() {
    return this.#shard < (this.whole?.shards?.length ?? 0) ? this.#shard : 0;
  }

  /** True if the diagram gives way to the overview of all shards. */
  get showsAll() {
    return !this.#isInside && !this.needsShard && (this.whole?.shards?.length ?? 0) > 1;
  }

  /** Look at one shard, or at all for null. @param {number | null} shard */
  showShard(shard) {
    this.#shard = shard ?? this.#shard;
    this.#isInside = shard !== null && (this.#isInside || !this.needsShard);
    this.view(this.viewUs);
  }

  /** Keep a picture of one shard on the chosen operation, or else the newest request. @param {{ isSpaceTime: boolean, operation: number | null }} look */
  followRequest({ isSpaceTime, operation }) {
    const { whole, showsAll, shard, needsShard } = this;
    if (!whole?.shards || whole.shards.length < 2) return;
    const asked = Object.values(whole.operations).findLast(({ background }) => !background);
    const [lastAsked, lastChosen] = this.#followed;
    const isNew = (asked?.id ?? 0) > lastAsked || (operation !== null && operation !== lastChosen);
    [this.#followed, this.needsShard] = [[asked?.id ?? 0, operation], isSpaceTime];
    if (!this.showsAll && (isNew || showsAll))
      this.#shard = (whole.operations[operation ?? ""] ?? asked)?.shard ?? shard;
    if (this.shard !== shard || isSpaceTime !== needsShard) this.notify();
  }

  /** The document of the moment shown, with all its shards. */
  get whole() {
    return this.viewUs === null ? this.newest : this.stateAt(this.viewUs);
  }

  /**
   * Return the document and the caption for a painted time. The page's clock trails the newest frame or runs
   * ahead of it, so a caption waits for both.
   * @param {number} timeUs
   */
  paintedAt(timeUs) {
    const isEarly = timeUs < (this.whole?.moment?.from_us ?? 0);
    const whole = isEarly ? this.stateAt(timeUs) : this.whole;
    return { whole, cue: cueAt(whole?.moment, Math.min(timeUs, this.nowUs)) };
  }

  /** The time of the moment shown. */
  get shownUs() {
    return this.viewUs ?? this.nowUs;
  }

  /** Show a moment of the past, or the latest one for null. @param {number | null} us */
  view(us) {
    const firstUs = this.takesExcerpts ? 0 : this.earliestUs;
    this.viewUs = us === null || us >= this.nowUs ? null : Math.max(us, firstUs);
    if (this.viewUs === null && this.excerptUs && this.newest) this.#beginAt(this.newest, false);
    this.notify();
  }

  /** True while the moment shown lies outside of the known steps. */
  get lacksView() {
    const { viewUs, earliestUs, excerptUs } = this;
    return (
      this.takesExcerpts && viewUs !== null && (viewUs < earliestUs || viewUs > (excerptUs?.[1] ?? Infinity))
    );
  }

  /** Replace the known steps with an older stretch, until the latest moment is shown again. @param {RunHistory} history */
  takeExcerpt({ run, state, steps, span_us = [] }) {
    if (run !== this.run || !this.lacksView) return;
    const { sequence } = this;
    this.#beginAt(state, false);
    this.#fold(state, steps);
    [this.sequence, this.excerptUs, this.lacksPast] = [sequence, span_us, false];
    this.notify();
  }

  /** @param {RunKeyframe} keyframe */
  takeKeyframe(keyframe) {
    const isSame = keyframe.run === this.run && this.newest !== null;
    const continues = isSame && keyframe.sequence === this.sequence && keyframe.now_us >= this.nowUs;
    this.#number = keyframe.number;
    this.newest = keyframe.state;
    this.sequence = keyframe.sequence;
    this.start = keyframe.start;
    this.script = keyframe.script;
    this.notice = keyframe.notice ?? "";
    this.lesson = keyframe.lesson ?? null;
    this.case = keyframe.case ?? null;
    this.preview = keyframe.preview ?? null;
    this.run = keyframe.run;
    this.branches = keyframe.branches;
    this.branch = keyframe.branch;
    if (!isSame) this.viewUs = null;
    if (!continues) this.#beginAt(keyframe.state, keyframe.sequence < 0);
    this.#takeTime(keyframe);
  }

  /** Discard all steps. `state` is the document before the next one. @param {ClusterState} state @param {boolean} isComplete */
  #beginAt(state, isComplete) {
    this.steps = [];
    this.#sequenceBefore = this.sequence;
    this.marks = [];
    this.excerptUs = null;
    this.isComplete = isComplete;
    this.lacksPast = !isComplete;
    this.#keyframes = [{ position: 0, state }];
    this.#rebuilt = null;
  }

  /**
   * Add the events before the first known step.
   * @param {RunHistory} history
   * @returns {boolean} whether it belongs to this run and leaves no gap
   */
  takeHistory({ run, state, steps }) {
    const known = this.steps;
    const older = steps.filter((step) => step.sequence <= this.#sequenceBefore);
    if (run !== this.run || this.excerptUs) return false;
    if (steps.length > 0 && older.length === 0) {
      this.lacksPast = false; // The page already knows more than the server sends.
      return true;
    }
    // A busy run can restart from a keyframe while its history is on the way. That history then ends too early.
    if ((older.at(-1)?.sequence ?? -1) !== this.#sequenceBefore) return false;
    const isComplete = (steps[0]?.sequence ?? 0) === 0;
    this.#beginAt(state, isComplete);
    this.#sequenceBefore = (older[0]?.sequence ?? 0) - 1;
    this.lacksPast = false; // The server has nothing older.
    this.newest = this.#fold(state, [...older, ...known]);
    this.notify();
    return true;
  }

  /**
   * @param {Frame} frame
   * @returns {boolean} false if an earlier frame is missing: ask for a keyframe
   */
  takeFrame(frame) {
    if (this.newest === null || frame.number !== this.#number + 1) return frame.number <= this.#number;
    this.#number = frame.number;
    this.notice = frame.notice ?? "";
    if (frame.lesson !== undefined) this.lesson = frame.lesson;
    if (frame.case !== undefined) this.case = frame.case;
    if (frame.preview !== undefined) this.preview = frame.preview;
    this.#tickScript(frame.script_done ?? 0, frame.script_broken ?? []);
    this.newest = this.excerptUs
      ? applySteps(this.newest, frame.steps)
      : this.#fold(this.newest, frame.steps);
    this.sequence = frame.steps.at(-1)?.sequence ?? this.sequence;
    if (this.steps.length > STEPS_MAX && !this.excerptUs) this.#forgetOldest();
    this.#takeTime(frame);
    return true;
  }

  /** @param {number} done @param {number[]} broken */
  #tickScript(done, broken) {
    const { script } = this;
    if (script === null || script.lines.filter((line) => line.done).length === done) return;
    this.script = {
      ...script,
      broken,
      lines: script.lines.map((line, position) => ({ ...line, done: position < done })),
    };
  }

  /** Apply these steps, add them to the history and return the new document. @param {ClusterState} state @param {Step[]} steps */
  #fold(state, steps) {
    let fresh = new Set();
    for (const step of steps) {
      for (const patch of step.patches) state = applyPatch(state, patch, fresh);
      this.steps.push(step);
      this.sequence = step.sequence;
      for (const kind of isRoutine(step, state) ? [] : marksOf(step))
        this.marks.push({ kind, at_us: step.at_us, sequence: step.sequence });
      if (this.steps.length - this.#keyframes[this.#keyframes.length - 1].position >= STEPS_PER_KEYFRAME) {
        this.#keyframes.push({ position: this.steps.length, state });
        fresh = new Set(); // The saved document must not change in place.
      }
    }
    return state;
  }

  #forgetOldest() {
    const kept = this.#keyframes.findIndex(
      (keyframe) => this.steps.length - keyframe.position <= STEPS_MAX / 2,
    );
    if (kept <= 0) return;
    const dropped = this.#keyframes[kept].position;
    const { at_us } = this.steps[dropped];
    this.steps = this.steps.slice(dropped);
    this.marks = this.marks.filter((mark) => mark.at_us >= at_us);
    this.#keyframes = this.#keyframes
      .slice(kept)
      .map((keyframe) => ({ ...keyframe, position: keyframe.position - dropped }));
    this.#rebuilt = null;
    this.isComplete = this.lacksPast = false;
  }

  /** @param {Frame | RunKeyframe} frame */
  #takeTime(frame) {
    this.nowUs = frame.now_us;
    this.isPlaying = frame.playing;
    this.speed = frame.speed;
    this.rate = frame.rate;
    this.slowed = frame.slowed;
    this.follows = frame.follows;
    this.undo = frame.undo ?? this.undo;
    this.#hurriedUntilUs = frame.hurried_until_us;
    this.#hold = frame.hold ? { frame: frame.hold, atMs: performance.now() } : null;
    this.#repair = frame.repair ?? null;
    this.notify();
  }

  /** Forget the hold. Without a connection, the page can't know whether the server has ended it. */
  dropHold() {
    this.#hold = null;
    this.notify();
  }

  /** The hold in which time stands still for a person to act, with the real time that it has left now. */
  get hold() {
    if (this.#hold === null || this.viewUs !== null) return null;
    const { frame, atMs } = this.#hold;
    const passedMs = this.isPlaying ? performance.now() - atMs : 0;
    return { ...frame, left_ms: Math.max(0, frame.left_ms - passedMs) };
  }

  /** The repair of a hanging write, while time stands still for it. */
  get repair() {
    return this.viewUs === null ? this.#repair : null;
  }

  /** True if the run is in real time: messages take less than a millisecond, and only playback slows down. */
  get isRealTime() {
    return this.newest?.pace !== undefined;
  }

  /** The time at which the run's pace may change next, as far as is known. */
  get paceEndsUs() {
    if (!this.follows && !this.newest?.timing) return Infinity;
    return this.#hurriedUntilUs ?? cueAt(paceOf(this.newest), this.nowUs)?.until_us ?? Infinity;
  }

  /** True if the caption shown has been explained before, or is being skipped. The past is never hurried. */
  get isHurried() {
    return this.viewUs === null && this.#hurriedUntilUs !== undefined;
  }

  /** Return how many virtual seconds pass in a second during a cue, or between key moments for null. @param {PaceState | null} cue */
  rateIn(cue) {
    if (this.isHurried) return this.rate;
    const rate = this.follows && cue !== null ? cue.rate : 1;
    // As on the server, slow motion is slowed no further than reading needs.
    return rate < 1 && this.speed < 1 && !this.isRealTime ? Math.min(this.speed, rate) : this.speed * rate;
  }

  /** The earliest time that `stateAt` can rebuild. */
  get earliestUs() {
    return this.isComplete ? 0 : (this.excerptUs?.[0] ?? this.steps[0]?.at_us ?? this.nowUs);
  }

  /** Return how many steps had happened by a time. @param {number} timeUs */
  positionAt(timeUs) {
    return firstAfter(this.steps, timeUs);
  }

  /**
   * Return the document after every event up to `timeUs`.
   * @param {number} timeUs
   * @returns {ClusterState | null}
   */
  stateAt(timeUs) {
    if (timeUs >= this.nowUs || this.#keyframes.length === 0) return this.newest;
    const end = this.positionAt(timeUs);
    let base = this.#keyframes[0];
    for (const keyframe of this.#keyframes) if (keyframe.position <= end) base = keyframe;
    // During playback, most moments follow the previous one.
    if (this.#rebuilt !== null && this.#rebuilt.position <= end && this.#rebuilt.position >= base.position)
      base = this.#rebuilt;
    if (base.position === end) return base.state;
    const state = applySteps(base.state, this.steps.slice(base.position, end));
    this.#rebuilt = { position: end, state };
    return state;
  }
}

/** Return the position of the first item after a time. Items must be sorted by time. @param {{ at_us: number }[]} items @param {number} timeUs */
export function firstAfter(items, timeUs) {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle].at_us <= timeUs) low = middle + 1;
    else high = middle;
  }
  return low;
}
