/** One shard, seen as if it were the whole cluster. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { stepOfShard } from "../../static/js/core/shard-steps.js";
import { rangeOf } from "../../static/js/diagram/shards/words.js";

test("a step keeps only the changes of one shard, which becomes shard 0", () => {
  const patches = [
    ["=", ["leaders", 0], "A"],
    ["=", ["leaders", 2], "C"],
    ["=", ["nodes", "C", "replicas", 0, "term"], 5],
    ["=", ["nodes", "C", "replicas", 2, "term"], 3],
    ["=", ["nodes", "C", "state"], "dead"],
    ["=", ["nodes", "G"], { replicas: [null, null, null] }],
    ["=", ["messages", "7"], { shard: 0, kind: "append" }],
    ["=", ["messages", "8"], { shard: 2, kind: "append" }],
  ];
  assert.deepEqual(stepOfShard({ name: "node.killed", patches }, 2).patches, [
    ["=", ["leaders", 0], "C"],
    ["=", ["nodes", "C", "replicas", 0, "term"], 3],
    patches[4],
    patches[7],
  ]);
});

test("the first of some chosen ranges is named by its end", () => {
  const names = (splits, keys) => {
    const state = { settings: { splits }, shards: keys.map((first_key) => ({ first_key })) };
    return keys.map((_, shard) => rangeOf(state, shard));
  };
  assert.deepEqual(names("t0800", ["a", "t0800"]), ["before “t0800”", "from “t0800”"]);
  assert.deepEqual(names("even", ["a", "n"]), ["from “a”", "from “n”"]);
  assert.deepEqual(names("even", [null, null]), ["", ""]);
});
