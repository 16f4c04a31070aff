/** The line from a client to a node. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { linkOf } from "../../static/js/diagram/cluster/clients.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";

/** Return the link of a client that last heard from A, after a write to `target` that got no answer. B leads. */
function linkAfter(target, discovery, stateOfA = "dead") {
  const state = {
    run: {},
    settings: { discovery },
    nodes: { A: { state: stateOfA }, B: { state: "up" } },
    leaders: ["B"],
    links: {},
    groups: null,
    clients: { 1: { knows: ["A"], last: 1, load: {} } },
    operations: { 1: { kind: "write", outcome: "unknown", background: false, target } },
  };
  const { node, tag } = linkOf(state, { nodes: { A: {}, B: {} }, look: DEFAULT_LOOK }, "1");
  return [node, tag];
}

test("a client that has passed over its dead leader is no longer pointed at it", () => {
  assert.deepEqual(linkAfter("B", "connections"), ["B", ""]);
});

test("a client that will ask its old leader again is still pointed at it", () => {
  assert.deepEqual(linkAfter("B", "redirects"), ["A", "still pointed at A"]);
  assert.deepEqual(linkAfter("B", "connections", "up"), ["A", "still pointed at A"]);
});
