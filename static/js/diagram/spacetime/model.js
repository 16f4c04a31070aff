/**
 * The run as lines in time: lifelines of clients and nodes, messages between them, operations and marks. It
 * is built up step by step and doesn't use the DOM, so that tests can feed it directly.
 *
 * Anything still going on ends at `Infinity`. Everything is stored with the time at which it became known,
 * so that any moment can be shown as it looked then.
 */
import { stepOfShard } from "../../core/shard-steps.js";
import { isIdle, ofShard } from "../../core/state.js";

/** @typedef {{ steps: Step[], stateAt(us: -1): ClusterState | null, shard?: number, lacksPast?: boolean }} History steps, and the state before them; a `Store` is one */
/** @typedef {{ from_us: number, to_us: number, role: Replica["role"], term: number, condition: NodeState["state"] }} RoleSpan */
/** @typedef {{ id: string, isClient: boolean, segments: RoleSpan[] }} Lane */
/**
 * @typedef {object} Journey
 * @property {number} to_us when it arrived or was dropped
 * @property {number[]} operations those that it carries or answers
 * @property {Flight | undefined} asked the message that caused it
 * @property {boolean} isRoutine
 * @property {boolean} [isDecisive] true if it made its target step down or discard a write
 * @property {boolean} [isUnanswered] true for a leader's last heartbeat before it gave up for lack of answers
 * @property {[AssignmentState, AssignmentState]} [decision] for a controller's message, the assignment before and after the change that it announces, if any
 * @typedef {MessageState & Journey} Flight
 */
/** @typedef {{ at_us: number, field: string, value: unknown }} Change */
/** @typedef {{ node: string, at_us: number, applied_us: number }} Copy a write in one node's log */
/** @typedef {{ sequence: number, from_us: number, to_us: number, operation: Operation, first: Operation, changes: Change[], copies: Copy[] }} Course */
/** @typedef {(typeof SIGNS)[keyof SIGNS] | "stop" | "handover" | "repeat" | "deduplicate"} SignKind */
/** @typedef {{ kind: SignKind, at_us: number, lane: string, term: number, operations: number[], reason?: Replica["resigned_because"] }} Sign */
/** @typedef {"crash" | "split" | "read"} Handle */
/** @typedef {{ at_us: number, cuts: string[], groups: string[][] | null }} Network the cut links, such as `A>B`, from a moment on */
/** @typedef {{ at_us: number, operations: number[] }} Mention the operations that a text speaks of, from a moment on */
/** @typedef {Omit<RoleSpan, "from_us" | "to_us"> & { log: Entry[] }} Machine */

/** Marks on a node's lifeline, by event name. */
const SIGNS = /** @type {const} */ ({
  "node.killed": "kill",
  "node.restarted": "restart",
  "node.paused": "pause",
  "node.resumed": "resume",
  "node.added": "join",
  "node.removed": "leave",
  "node.fenced": "fence",
  "disk.erased": "wipe",
  "election.started": "election",
  "leader.started": "leader",
  "leader.stepped_down": "deposed",
  "log.truncated": "truncate",
});
/** The handle by which a command is dragged, by its first word. @type {Record<string, Handle>} */
const HANDLES = { kill: "crash", partition: "split", cut: "split", read: "read" };
const FOLLOW_UPS = ["append", "records", "changes", "reply", "fetch", "read", "read-index"];
/** The fields of an operation that has just been called. @type {Partial<Operation>} */
const UNANSWERED = {
  attempts: 1,
  returned_us: null,
  outcome: "pending",
  result: null,
  version: 0,
  node: null,
  index: null,
  term: null,
  acknowledged_us: null,
  lost: false,
  lost_because: null,
  stale: null,
  staleness: null,
  waits_for: null,
  survived_on: undefined,
};

export class SpaceTime {
  /** @type {Map<string, Lane>} */
  lanes = new Map();
  /** This list and the next three have the oldest first. @type {Course[]} */
  courses = [];
  /** The messages that an idle cluster wouldn't send. @type {Flight[]} */
  flights = [];
  /** @type {Sign[]} */
  signs = [];
  /** @type {Network[]} */
  networks = [];
  /** The leader after the last step. @type {string | null} */
  leader = null;
  /** The operations that the card and the summary have spoken of. @type {Record<"result" | "summary", Mention[]>} */
  mentions = { result: [], summary: [] };
  /** The writes from this one on are a person's own. */
  firstOwnWrite = Infinity;
  /** The commands that a playground lets a visitor drag. @type {{ at_us: number, handle: Handle }[]} */
  draggable = [];
  stepCount = 0;

  /** @type {Map<string, Course>} */
  #course = new Map();
  /** @type {Map<string, Flight>} */
  #flights = new Map();
  /** The delivered message that led to each event, by its sequence number. @type {Map<number | null, Flight>} */
  #delivered = new Map();
  /** @type {Map<string, Machine>} */
  #nodes = new Map();
  /** Each node's newest routine message that was dropped. @type {Map<string, Flight>} */
  #lastDropped = new Map();
  /** A controller's last two assignments, and the time of the second. @type {{ at_us: number, pair: AssignmentState[] }} */
  #assigned = { at_us: -1, pair: [] };
  #hasCommands = false;

  /** @param {number} shard */
  constructor(shard = 0) {
    this.shard = shard;
  }

  /** Set up the state before the first step. @param {ClusterState} state @param {number} us */
  begin(state, us) {
    [this.leader] = state.leaders;
    this.firstOwnWrite = state.first_own_write ?? Infinity;
    this.#assigned.pair = state.assignments?.slice(0, 1) ?? [];
    for (const id in state.clients) this.#addLane(id, true, us);
    for (const id of state.others ?? []) this.#addLane(id, false, us, { condition: state.actors[id].state });
    for (const [id, node] of Object.entries(state.nodes)) {
      const { role, term, log } = /** @type {Replica} */ (node.replicas[0]);
      this.#addLane(id, false, us, { role, term, log: [...log], condition: node.state });
    }
    for (const id in state.operations) this.#addCourse({ ...state.operations[id] }, -1);
    for (const message of Object.values(state.messages))
      if (message.dropped_us === null) this.#addFlight(message);
    const cuts = Object.keys(state.links ?? {}).filter((name) => state.links[name].cut);
    this.networks.push({ at_us: -1, cuts, groups: state.groups });
  }

  /** @param {Step} step */
  add(step) {
    this.stepCount++;
    this.#hasCommands ||= step.name === "command.accepted";
    const asked = this.#delivered.get(step.cause);
    if (asked && step.name !== "timer.set") this.#delivered.set(step.sequence, asked);
    for (const [kind, path, value] of /** @type {[Patch[0], Path, any][]} */ (step.patches)) {
      const [part, id] = [path[0], String(path[1])];
      if (part === "messages") this.#onMessage(kind, path, value, step);
      else if (part === "operations") this.#onOperation(kind, path, value, step);
      else if (part === "nodes") this.#onNode(kind, path, value, step);
      else if (part === "links" || part === "groups") this.#onNetwork(path, value, step.at_us);
      else if (part === "command") this.#onCommand(String(value), step.at_us);
      else if (part === "assignments" && value[this.shard]) this.#onAssignment(value[this.shard], step.at_us);
      else if (part === "first_own_write") this.firstOwnWrite = value;
      else if (part === "result" || part === "summary")
        this.mentions[part].push({ at_us: step.at_us, operations: value?.operations ?? [] });
      else if (part === "leaders" && id === "0") this.leader = value;
      else if (part === "clients" && !this.lanes.has(id)) this.#addLane(id, true, step.at_us);
      else if (part === "others") this.#addLane(value, false, step.at_us);
      else if (part === "actors" && path[2] === "state") {
        this.#change(id, step.at_us, { condition: value });
        this.#addSign(value === "dead" ? "kill" : "restart", id, step);
      }
    }
    if (step.name === "request.deduplicated" && asked)
      this.#addSign("deduplicate", asked.target, step, asked.operations);
    if (step.name in SIGNS) this.#onSign(SIGNS[/** @type {keyof SIGNS} */ (step.name)], step);
  }

  /** @param {number | string} operation */
  course(operation) {
    return this.#course.get(String(operation));
  }

  /** @param {number | string} message */
  flight(message) {
    return this.#flights.get(String(message));
  }

  /** @param {string} id @param {boolean} isClient @param {number} us @param {Partial<Machine>} [machine] */
  #addLane(id, isClient, us, machine = {}) {
    this.lanes.set(id, { id, isClient, segments: [] });
    this.#nodes.set(id, { role: "follower", term: 1, condition: "up", log: [] });
    this.#change(id, us, machine);
  }

  /** Start the next segment of a lifeline. @param {string} id @param {number} us @param {Partial<Machine>} changes */
  #change(id, us, changes) {
    const [node, segments] = [this.#nodes.get(id), this.lanes.get(id)?.segments];
    if (!node || !segments) return;
    const { role, term, condition } = Object.assign(node, changes);
    const last = segments.at(-1);
    if (last?.from_us === us) segments.pop();
    else if (last) last.to_us = us;
    segments.push({ from_us: us, to_us: Infinity, role, term, condition });
  }

  /** @param {Patch[0]} kind @param {Path} path @param {any} value @param {Step} step */
  #onNode(kind, path, value, step) {
    const [id, field, us] = [String(path[1]), path[3] === 0 ? path[4] : path[2], step.at_us];
    const node = this.#nodes.get(id);
    // A new node's fields arrive as separate patches.
    if (path.length === 2 && kind === "=") this.#addLane(id, false, us);
    else if (node === undefined || path.length > 5) return;
    else if (path.length === 2 || field === "state") this.#change(id, us, { condition: value ?? "dead" });
    else if (field === "role" || field === "term") this.#change(id, us, { [field]: value });
    else if (field === "handing_over_to" && value) this.#addSign("handover", id, step);
    else if (field === "applied_index") {
      const course = this.course(node.log.findLast(({ index }) => index === value)?.operation ?? "");
      const copy = course?.copies.findLast((each) => each.node === id);
      if (copy?.applied_us === Infinity) copy.applied_us = us;
    } else if (field !== "log") return;
    else if (kind === "<") node.log.splice(value);
    else if (kind === ">") node.log.splice(0, value);
    else {
      if (kind === "=") node.log = [];
      for (const entry of [value].flat()) this.#append(id, node.log, entry, step);
    }
  }

  /** @param {string} node @param {Entry[]} log @param {Entry} entry @param {Step} step */
  #append(node, log, entry, step) {
    const course = this.course(entry.operation ?? "");
    const isRetry = course && course.operation.attempts > 1 && step.name === "entry.appended";
    if (isRetry && log.some(({ operation }) => operation === entry.operation))
      this.#addSign("repeat", node, step, [course.operation.id]);
    course?.copies.push({ node, at_us: step.at_us, applied_us: Infinity });
    log.push(entry);
  }

  /** @param {string} text @param {number} at_us */
  #onCommand(text, at_us) {
    const handle = HANDLES[text.split(" ")[0]];
    if (handle && at_us > 0) this.draggable.push({ at_us, handle });
  }

  /** @param {AssignmentState} assignment @param {number} at_us */
  #onAssignment(assignment, at_us) {
    const { pair, at_us: lastUs } = this.#assigned;
    const before = pair.at(lastUs === at_us ? 0 : -1) ?? assignment;
    this.#assigned = { at_us, pair: [before, assignment] };
  }

  /** @param {Path} path @param {any} value @param {number} at_us */
  #onNetwork([part, link], value, at_us) {
    const last = this.networks[this.networks.length - 1];
    const [next, name] = [{ ...last, at_us }, String(link)];
    if (part === "groups") next.groups = value;
    else if (Boolean(value?.cut) === last.cuts.includes(name)) return;
    else next.cuts = value?.cut ? [...last.cuts, name] : last.cuts.filter((each) => each !== name);
    if (last.at_us === at_us) this.networks.pop();
    this.networks.push(next);
  }

  /** @param {Patch[0]} kind @param {Path} path @param {any} value @param {Step} step */
  #onMessage(kind, [, id, field], value, step) {
    if (kind === "=" && field === undefined) return this.#addFlight(value, this.#delivered.get(step.cause));
    const flight = this.flight(id);
    if (flight === undefined) return;
    if (kind === "=") Object.assign(flight, { [field]: value });
    if (field === "dropped_us") flight.to_us = value;
    if (field === "dropped_us" && flight.isRoutine) this.#lastDropped.set(flight.source, flight);
    if (field !== undefined || flight.to_us !== Infinity) return;
    flight.to_us = Math.min(step.at_us, flight.arrives_us); // In a sampled run, the step comes later.
    this.#delivered.set(step.sequence, flight);
  }

  /** @param {MessageState} message @param {Flight} [asked] */
  #addFlight(message, asked) {
    const { kind, operation, count } = message;
    // A message that names no operation belongs to that of the message which caused it.
    const inherited = FOLLOW_UPS.includes(kind) ? asked?.operations : undefined;
    let operations = operation === null ? (message.operations ?? inherited ?? []) : [operation];
    // A heartbeat that a read waits for, and an answer that tells of a new term, are news.
    const isForRead = (asked?.kind === "read" || asked?.kind === "read-index") && kind === "heartbeat";
    if (isForRead) operations = asked.operations;
    const isEcho = kind === "reply" && asked?.isRoutine === true && !count && message.success !== false;
    const isRoutine = (isIdle(message) && !isForRead) || isEcho;
    /** @type {Flight} */
    const flight = { ...message, to_us: message.dropped_us ?? Infinity, operations, asked, isRoutine };
    const [before, after] = this.#assigned.pair;
    const isNews = message.sent_us === this.#assigned.at_us;
    if (kind === "metadata" && after) flight.decision = [isNews ? before : after, after];
    if (isRoutine && message.dropped_us !== null) this.#lastDropped.set(flight.source, flight);
    this.#flights.set(String(message.id), flight);
    if (!isRoutine) this.flights.push(flight);
  }

  /** @param {Patch[0]} kind @param {Path} path @param {any} value @param {Step} step */
  #onOperation(kind, [, id, field], value, step) {
    // Later updates arrive as separate patches, except in a sampled run.
    if (field === undefined && kind === "=")
      this.#addCourse(step.name === "operation.started" ? { ...value, ...UNANSWERED } : value, step.sequence);
    const course = this.course(id);
    if (course === undefined || field === undefined) return;
    Object.assign(course.operation, { [field]: value });
    course.changes.push({ at_us: step.at_us, field: String(field), value });
    if (field === "returned_us") course.to_us = value ?? Infinity;
  }

  /** @param {Operation} first @param {number} sequence */
  #addCourse(first, sequence) {
    const span = { from_us: first.called_us, to_us: first.returned_us ?? Infinity };
    const course = { sequence, ...span, operation: { ...first }, first, changes: [], copies: [] };
    this.#course.set(String(first.id), course);
    this.courses.push(course);
  }

  /** @param {SignKind} kind @param {Step} step */
  #onSign(kind, step) {
    const own = /** @type {[Patch[0], Path, any][]} */ (step.patches).filter(
      ([, [part]]) => part === "nodes",
    );
    const named = own.find(([, path]) => ["state", "role"].includes(String(path.at(-1)))) ?? own[0];
    const discarded = own.flatMap(([, path, entry]) => (path[4] === "discarded" && entry?.operation) || []);
    const isSetUp = step.at_us === 0 && (kind === "join" || (kind === "leader" && !this.#hasCommands));
    if (!named || isSetUp || (kind === "truncate" && discarded.length === 0)) return;
    if (kind === "fence" && named[2] !== true) return;
    const lane = String(named[1][1]);
    const before = this.lanes.get(lane)?.segments.findLast(({ from_us }) => from_us < step.at_us);
    if (kind === "deposed" && before?.role !== "leader") return; // A candidate has given up.
    const cause = this.#delivered.get(step.sequence);
    if ((kind === "deposed" || kind === "truncate") && cause?.target === lane && cause.to_us === step.at_us) {
      if (cause.isRoutine && !cause.isDecisive) this.flights.push(cause);
      cause.isDecisive = true;
    }
    const reason =
      kind === "deposed" ? own.find(([, path]) => path[4] === "resigned_because")?.[2] : undefined;
    const unanswered = reason && this.#lastDropped.get(lane);
    if (unanswered && !unanswered.isUnanswered && unanswered.sent_us >= (before?.from_us ?? 0)) {
      unanswered.isUnanswered = true;
      this.flights.push(unanswered);
    }
    const isClean = kind === "kill" && own.some(([, , value]) => value === "stopped");
    this.#addSign(isClean ? "stop" : kind, lane, step, discarded, reason);
  }

  /** @param {SignKind} kind @param {string} lane @param {Step} step @param {number[]} operations @param {Sign["reason"]} [reason] */
  #addSign(kind, lane, { at_us }, operations = [], reason = undefined) {
    const node = this.#nodes.get(lane); // It's missing if it holds only other shards.
    if (node) this.signs.push({ kind, at_us, lane, term: node.term, operations, reason });
  }
}

/** By a history's steps, and then by shard. A store starts a new list whenever its past changes. @type {WeakMap<Step[], SpaceTime[]>} */
const models = new WeakMap();

/** Return whether a patch adds nothing to another shard. The model skips changes to what it lacks. @param {any[]} patch */
const isOfFirstShard = ([, path, value]) =>
  path[0] === "nodes" ? path.length > 4 : !value?.shard && value?.kind !== "keys";

/** Return the model of a history. Each step is read only once. @param {History} history */
export function modelOf(history) {
  const { steps, shard = 0 } = history;
  const known = models.get(steps) ?? [];
  models.set(steps, known);
  if (!known[shard]) {
    known[shard] = new SpaceTime(shard);
    known[shard].begin(ofShard(/** @type {ClusterState} */ (history.stateAt(-1)), shard), 0);
  }
  for (const step of steps.slice(known[shard].stepCount)) {
    // Copying a step takes longer than reading it, and most runs have only one shard.
    const isOwn = shard === 0 && step.shard === undefined && step.patches.every(isOfFirstShard);
    known[shard].add(isOwn ? step : stepOfShard(step, shard));
  }
  return known[shard];
}

/** Return an operation as it was known at a time. @param {Course} course @param {number} us @returns {Operation} */
export function operationAt({ operation, first, changes }, us) {
  if (changes.length === 0 || changes[changes.length - 1].at_us <= us) return operation;
  const then = { ...first };
  for (const { at_us, field, value } of changes) if (at_us <= us) Object.assign(then, { [field]: value });
  return then;
}

/** Return an operation's problem, if it has one. @param {Operation} operation @returns {"lost" | "stale" | "failed" | "unknown" | null} */
export function problemOf({ lost, stale, outcome }) {
  if (lost) return "lost";
  if (stale === true) return "stale";
  return outcome === "failed" || outcome === "unknown" ? outcome : null;
}
