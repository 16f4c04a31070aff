/** The dock's models: a run folded into lifelines, messages, operations and curves. */
import assert from "node:assert/strict";
import test from "node:test";

globalThis.matchMedia = () => ({ matches: false });

const { SpaceTime, operationAt, problemOf } = await import("../../static/js/diagram/spacetime/model.js");
const { Series } = await import("../../static/js/dock/series-model.js");

const replicaB = ["nodes", "B", "replicas", 0];
const entry = { index: 1, term: 1, label: "x=1", operation: 1 };
// A patch that is sent late says what came later: that must not count yet.
const operation = {
  ...{ id: 1, client: "1", kind: "write", key: "x", value: "1" },
  ...{ called_us: 0, outcome: "ok", returned_us: 40, lost: true },
};

/** The patch that shows a message in flight. */
function message(id, kind, source, target, sent_us, more = {}) {
  const shown = { id, kind, source, target, sent_us, arrives_us: sent_us + 10, label: "x=1", term: 1 };
  const open = { operation: null, success: null, dropped_us: null, reason: null };
  return ["=", ["messages", String(id)], { ...shown, ...open, ...more }];
}

/** Each event: when, its name, its cause, and what it changed. */
const STORY = [
  [0, "operation.started", null, ["=", ["operations", "1"], operation]],
  [0, "message.sent", 0, message(1, "write", "1", "A", 0, { operation: 1 })],
  [10, "message.delivered", 1, ["-", ["messages", "1"]]],
  [10, "entry.appended", 2, ["+", ["nodes", "A", "replicas", 0, "log"], entry]],
  [11, "message.sent", 3, message(2, "append", "A", "B", 11)],
  [11, "message.sent", null, message(3, "heartbeat", "A", "B", 11)],
  [21, "message.delivered", 5, ["-", ["messages", "3"]]],
  [21, "message.sent", 6, message(4, "reply", "B", "A", 21)],
  [30, "entry.received", 4, ["+", [...replicaB, "log"], entry]],
  [31, "commit.advanced", 4, ["=", ["nodes", "A", "replicas", 0, "commit_index"], 1]],
  [
    40,
    "operation.ended",
    3,
    ["=", ["operations", "1", "outcome"], "ok"],
    ["=", ["operations", "1", "returned_us"], 40],
  ],
  [50, "command.accepted", null, ["=", ["command"], "kill leader"]],
  [50, "node.killed", 11, ["=", ["nodes", "A", "state"], "dead"], ["=", ["leaders", 0], null]],
  [
    51,
    "message.dropped",
    4,
    ["=", ["messages", "2", "dropped_us"], 51],
    ["=", ["messages", "2", "reason"], "loss"],
  ],
  [60, "term.advanced", null, ["=", [...replicaB, "term"], 2]],
  [60, "election.started", null, ["=", [...replicaB, "role"], "candidate"]],
  [70, "leader.started", 15, ["=", [...replicaB, "role"], "leader"], ["=", ["leaders", 0], "B"]],
  [80, "log.truncated", 15, ["=", ["operations", "1", "lost"], true]],
  [90, "command.accepted", null, ["=", ["command"], "read x"]],
];

const replica = (role) => ({ role, term: 1, log: [], discarded: [], applied_index: 0 });
const nodes = {
  A: { state: "up", replicas: [replica("leader")] },
  B: { state: "up", replicas: [replica("follower")] },
};
const state = { clients: { 1: {}, 2: {} }, nodes, operations: {}, messages: {}, leaders: ["A"] };
const space = new SpaceTime();
const series = new Series();
space.begin(state, 0);
series.begin(state, space, 0);
STORY.forEach(([at_us, name, cause, ...patches], sequence) => {
  const step = { sequence, at_us, name, cause, patches, text: null, tone: null };
  space.add(step);
  series.add(step, space);
});

test("lifelines know each role, term and condition", () => {
  assert.equal(space.leader, "B");
  const segments = (id) =>
    space.lanes.get(id).segments.map((each) => [each.from_us, each.role, each.term, each.condition]);
  assert.deepEqual(segments("A"), [
    [0, "leader", 1, "up"],
    [50, "leader", 1, "dead"],
  ]);
  assert.deepEqual(segments("B"), [
    [0, "follower", 1, "up"],
    [60, "candidate", 2, "up"],
    [70, "leader", 2, "up"],
  ]);
});

test("an operation is known as it was at each moment", () => {
  const course = space.course(1);
  const known = [0, 45, 90].map((us) => {
    const { outcome, lost, returned_us } = operationAt(course, us);
    return [outcome, lost, returned_us, problemOf(operationAt(course, us))];
  });
  assert.deepEqual(known, [
    ["pending", false, null, null],
    ["ok", false, 40, null],
    ["ok", true, 40, "lost"],
  ]);
  assert.deepEqual([course.from_us, course.to_us], [0, 40]);
});

test("curves show the lag, and the answers in each second", () => {
  const lagsOf = (byNode) =>
    [5, 12, 35, 65].map((us) => byNode.get("B").findLast(({ at_us }) => at_us <= us).value);
  assert.deepEqual(lagsOf(series.lags), [0, 1, 0, null]);
  // It has the entry by then, but hasn't applied it.
  assert.deepEqual(lagsOf(series.behind), [0, 1, 1, null]);
  assert.deepEqual(
    series.rates("write", 2e6).map(({ value }) => value),
    [0, 1, 0],
  );
});
