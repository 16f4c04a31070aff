/** The commands behind Isolate, Reconnect and Split network. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import {
  isolationCommands,
  nodeActions,
  partitionCommands,
} from "../../static/js/panels/menus/node-actions.js";

const CUT = { cut: true, latency_us: null, loss_percent: 0 };

/** Four nodes and two clients, split into sides such as `"A1"` and `"BCD"`. */
function cluster(sides, links = {}) {
  const groups = sides?.map((side) => [...side]) ?? null;
  for (const one of groups ?? [])
    for (const other of groups)
      if (one !== other) for (const a of one) for (const b of other) links[`${a}>${b}`] = CUT;
  const nodes = Object.fromEntries(
    [..."ABCD"].map((node) => [node, { state: "up", settings: {}, replicas: [{}] }]),
  );
  return { nodes, clients: { 1: {}, 2: {} }, others: [], leaders: ["A"], settings: {}, groups, links };
}

const commandsOf = (whole, node, label) =>
  nodeActions({ whole, shard: 0 }, node).find((action) => action.label === label)?.commands;

test("isolating a second node leaves the first one isolated, and clients on their sides", () => {
  assert.deepEqual(commandsOf(cluster(null), "A", "Isolate"), ["partition A | B C D"]);
  assert.deepEqual(commandsOf(cluster(["A1", "BCD2"]), "B", "Isolate"), [
    "partition B | A client 1 | C D client 2",
  ]);
  assert.deepEqual(isolationCommands(cluster(["D", "ABC"]), ["A", "1"], ["2"]), [
    "partition A client 1 | D | B C client 2",
  ]);
});

test("reconnecting a node leaves the others isolated", () => {
  assert.deepEqual(commandsOf(cluster(["B", "A", "CD"]), "A", "Reconnect"), ["partition B | C D A"]);
  assert.deepEqual(commandsOf(cluster(["A", "BCD"]), "A", "Reconnect"), ["heal"]);
  assert.equal(commandsOf(cluster(["A", "BCD"]), "B", "Reconnect"), undefined);
});

test("a link that was cut or slowed by itself stays that way", () => {
  const links = () => ({ "C>D": CUT, "D>C": CUT, "1>B": CUT });
  assert.deepEqual(partitionCommands(cluster(null, links()), [["A"], [..."BCD"]]), [
    "partition A | B C D",
    "cut C D",
    "cut client 1 -> B",
  ]);
  for (const others of [links(), { "C>D": { ...CUT, cut: false, latency_us: 9e5 } }])
    assert.deepEqual(commandsOf(cluster(["A", "BCD"], others), "A", "Reconnect"), [
      "heal A B",
      "heal A C",
      "heal A D",
    ]);
});
