/** Counting votes and copies: each node's tick, and their sum. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { sharedCutX, troubleBetween } from "../../static/js/diagram/cluster/lanes.js";
import { speakersOf, tallyOf } from "../../static/js/diagram/cluster/speakers.js";

const ENTRY = { index: 1, term: 1, kind: "write", label: "x=1", operation: 1 };

const MAJORITIES = [1, 1, 2, 2, 3, 3].map((needed, voters) => ({ voters, needed }));

/** A node with one replica. */
const node = (state, replica) => ({
  state,
  replicas: [
    {
      role: "follower",
      voter: true,
      term: 1,
      lane: null,
      votes: [],
      electorate: [],
      ballots: {},
      log: [],
      flushed_index: 0,
      progress: {},
      ...replica,
    },
  ],
});

/** A cluster with these nodes, in which client 1 has written x=1. */
const cluster = (nodes, operation = {}) => ({
  settings: { level: "flushed" },
  majorities: [MAJORITIES[Object.values(nodes).filter(({ replicas }) => replicas[0].voter).length]],
  nodes,
  clients: { 1: { load: { write: null, read: null } } },
  operations: { 1: { client: "1", acknowledged_us: null, ...operation } },
});

const HOLDS_IT = { log: [ENTRY], flushed_index: 1 };

test("a leader counts a copy once its follower has told it so", () => {
  const leader = { role: "leader", lane: 0, ...HOLDS_IT, progress: { B: { held: 1 }, C: { held: 0 } } };
  const nodes = {
    A: node("up", leader),
    B: node("up", HOLDS_IT),
    C: node("up", HOLDS_IT),
    D: node("dead"),
    E: node("up"),
  };
  const tally = tallyOf(cluster(nodes), "A");
  assert.deepEqual(tally.marks, { A: "counted", B: "counted", C: "given", D: "gone", E: "open" });
  assert.deepEqual([tally.count, tally.voters, tally.needed, tally.isMet], [2, 5, 3, false]);
});

test("a copy that's only in memory doesn't count if it has to be on disk", () => {
  const leader = { role: "leader", lane: 0, ...HOLDS_IT, progress: {} };
  const nodes = { A: node("up", leader), B: node("up", { log: [ENTRY] }), C: node("up", HOLDS_IT) };
  assert.deepEqual(tallyOf(cluster(nodes), "A").marks, { A: "counted", B: "open", C: "given" });
});

test("a rule is met when a majority has the write and the client has its OK", () => {
  const leader = { role: "leader", lane: 0, ...HOLDS_IT, progress: { B: { held: 1 } } };
  const nodes = { A: node("up", leader), B: node("up", HOLDS_IT), C: node("up") };
  assert.equal(tallyOf(cluster(nodes), "A").isMet, false);
  assert.equal(tallyOf(cluster(nodes, { acknowledged_us: 5 }), "A").isMet, true);
});

test("a candidate counts its own vote and those it has heard of", () => {
  const candidate = { role: "candidate", lane: 1, votes: ["B"], ballots: { C: true, D: false } };
  const nodes = { A: node("dead"), B: node("up", candidate), C: node("up"), D: node("up"), E: node("up") };
  const state = cluster(nodes);
  assert.deepEqual(speakersOf(state), [{ node: "B", lane: 1 }]);
  const tally = tallyOf(state, "B");
  assert.deepEqual(tally.marks, { A: "gone", B: "counted", C: "given", D: "refused", E: "open" });
  assert.deepEqual([tally.kind, tally.count, tally.needed], ["votes", 1, 3]);
});

test("a settled leader's votes aren't shown while a write is on its way to it", () => {
  const kindOf = (commit_index, operation) => {
    const log = [{ index: 1, term: 1, operation: null }];
    const won = { votes: ["A", "B"], electorate: ["A", "B", "C"] };
    const leader = node("up", { role: "leader", lane: 0, ...won, log, commit_index });
    const state = cluster({ A: leader, B: node("up"), C: node("up") }, operation);
    state.clients[1].last = 1;
    return tallyOf(state, "A")?.kind;
  };
  assert.equal(kindOf(1, { kind: "write", outcome: "pending" }), undefined);
  assert.equal(kindOf(0, { kind: "write", outcome: "pending" }), "votes"); // It has only just won.
  assert.equal(kindOf(1, { kind: "write", outcome: "ok" }), "votes");
  assert.equal(kindOf(1, { kind: "read", outcome: "pending" }), "votes");
});

test("a dead leader keeps its lane until another node speaks", () => {
  const dead = node("dead", { role: "leader", term: 1 });
  const older = node("dead", { role: "leader", term: 0 });
  const silent = cluster({ A: older, B: dead, C: node("up") });
  assert.deepEqual(speakersOf(silent), [{ node: "B", lane: 0 }]);
  const candidate = node("up", { role: "candidate", lane: 0 });
  assert.deepEqual(speakersOf(cluster({ A: older, B: dead, C: candidate })), [{ node: "C", lane: 0 }]);
});

test("a latency names its direction, as the texts do", () => {
  const slow = (us) => ({ cut: false, latency_us: us, loss_percent: 0 });
  const tag = (links, ...given) => troubleBetween({ links }, {}, "A", "C", ...given).tag;
  assert.equal(tag({ "A>C": slow(4e6) }), "A → C 4 s");
  assert.equal(tag({ "C>A": slow(4e5) }), "C → A 400 ms");
  assert.equal(tag({ "A>C": slow(4e5), "C>A": slow(4e5) }, 200), "400 ms each way");
  assert.equal(tag({ "A>C": slow(4e6) }, 40), "4 s");
  assert.equal(tag({}), "");
});

test("a lane is marked as cut only where nobody behind the mark can be reached", () => {
  const layout = { column: 100, nodes: { A: { x: 50 }, B: { x: 150 }, C: { x: 250 }, D: { x: 350 } } };
  const marks = (speaker, cut, ...sides) => {
    const links = Object.fromEntries([...cut].map((node) => [`${speaker}>${node}`, { cut: true }]));
    const state = { settings: {}, links, groups: sides.length > 0 ? sides.map((side) => [...side]) : null };
    return [..."ABCD"].map((node) => sharedCutX(state, layout, speaker, node));
  };
  assert.deepEqual(marks("A", "BCD", "A", "BCD"), [null, 100, 100, 100]);
  assert.deepEqual(marks("A", "CD", "AB", "CD"), [null, null, 200, 200]);
  assert.deepEqual(marks("C", "ABD", "C", "ABD"), [200, 200, null, 300]);
  // C can be reached, so B's cut stays on its own drop.
  assert.deepEqual(marks("A", "BD", "B", "D", "AC"), [null, null, null, 300]);
  assert.deepEqual(marks("A", "D"), [null, null, null, null]);
  assert.deepEqual(marks("A", "BC", "A", "BCD"), [null, null, null, null]); // A–D was healed.
});

test("a leader's votes are shown only while the voters are those of its election", () => {
  const C = node("up", { role: "leader", lane: 0, votes: ["B", "C"], electorate: ["A", "B", "C"] });
  const [A, B, D] = [node("up"), node("up"), node("up")];
  const sum = (nodes) => {
    const tally = tallyOf(cluster(nodes), "C");
    return tally && `${tally.count} of ${tally.voters}`;
  };
  assert.equal(sum({ A, B, C }), "2 of 3");
  assert.equal(sum({ A, B, C, D: node("up", { voter: false }) }), "2 of 3");
  for (const nodes of [
    { A, B, C, D },
    { A, C },
    { A, C, D },
  ])
    assert.equal(sum(nodes), null);
});
