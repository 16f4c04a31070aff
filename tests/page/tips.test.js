/** When a tip comes, and where it stands. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { DECIDING, isDeciding } from "../../static/js/diagram/legend/deciding.js";
import { freePlace } from "../../static/js/diagram/legend/free-place.js";
import { MARKS } from "../../static/js/diagram/legend/marks.js";
import { overlaps } from "../../static/js/diagram/layout/box.js";

const X = { index: 1, key: "x", operation: 1 };

/** Return three nodes that have x, of which A leads, with changes to some nodes' replicas or states. */
function cluster(changes = {}, operations = []) {
  const nodes = {};
  for (const name of "ABC") {
    const { state = "up", ...own } = changes[name] ?? {};
    const role = name === "A" ? "leader" : "follower";
    const replica = { role, term: 1, log: [X], flushed_index: 1, commit_index: 1, applied_index: 1, ...own };
    nodes[name] = { state, settings: {}, replicas: [replica] };
  }
  const leaders = [nodes.A.state === "dead" ? null : "A"];
  return { nodes, leaders, links: {}, settings: {}, operations: { ...operations } };
}

const deciding = (state) => Object.keys(DECIDING).filter((selector) => isDeciding(selector, state));
const WAITING = { id: 1, kind: "write", outcome: "pending", waits_for: { nodes: ["C"], more: 1 } };

test("every rule belongs to a mark", () => {
  const selectors = MARKS.map(([selector]) => selector);
  for (const selector in DECIDING) assert.ok(selectors.includes(selector), selector);
});

test("no standing mark decides anything in a calm cluster, or when a follower dies", () => {
  assert.deepEqual(deciding(cluster()), []);
  assert.deepEqual(deciding(cluster({ C: { state: "dead" } })), []);
});

test("timers decide once the leader is gone, and terms once they differ", () => {
  const vacant = deciding(cluster({ A: { state: "dead", commit_index: 0 } }));
  assert.deepEqual(vacant, [".ring", ".bar-meter.lease", ".helper.agent"]);
  assert.deepEqual(deciding(cluster({ B: { term: 2 } })), [".node .term.usual"]);
});

test("ticks and boxes decide while a write waits for a follower, but not while its copies wait", () => {
  const stuck = { A: { commit_index: 0 }, C: { state: "dead" } };
  const marks = [".cell .tick", ".link.given.copies .box", ".link.counted.copies .box"];
  assert.deepEqual(deciding(cluster(stuck, [WAITING])), marks);
  const unsent = { ...stuck, A: { commit_index: 0, unsent: { first_index: 1 } } };
  assert.deepEqual(deciding(cluster(unsent, [WAITING])), []);
});

test("memory decides when a write waits for a disk, and applying when a read misses an entry", () => {
  assert.ok(isDeciding(".cell.received", cluster({ C: { flushed_index: 0 } }, [WAITING])));
  assert.ok(!isDeciding(".cell.received", cluster({ C: { flushed_index: 0 } })));
  const read = { kind: "read", key: "x", node: "C", shard: 0, outcome: "ok" };
  assert.ok(isDeciding(".cell.unreadable", cluster({ C: { applied_index: 0 } }, [read])));
  assert.ok(!isDeciding(".cell.unreadable", cluster({ B: { applied_index: 0 } }, [read])));
});

test("not being waited for decides once a follower lacks a write with an OK", () => {
  const write = { kind: "write", outcome: "ok", index: 1 };
  assert.ok(isDeciding(".node.loose", cluster({ C: { log: [] } }, [write])));
  assert.ok(!isDeciding(".node.loose", cluster({}, [write])));
  assert.ok(!isDeciding(".node.loose", cluster({ A: { unsent: {} }, C: { log: [] } }, [write])));
});

const box = (x, y, width, height) => ({ x, y, width, height });

test("a tip takes the nearest place that covers nothing, or none", () => {
  const [frame, mark, size] = [box(0, 0, 390, 300), box(280, 120, 60, 60), { width: 180, height: 40 }];
  const taken = [box(10, 0, 150, 40), box(0, 60, 390, 130), box(0, 200, 390, 100)];
  const place = freePlace(size, mark, frame, taken);
  assert.ok(!taken.some((each) => overlaps(place, each)));
  assert.ok(place.x >= 160 && place.x <= 210 && place.y <= 20 && place.y > 8);
  assert.equal(freePlace(size, mark, frame, [...taken, box(250, 0, 40, 40)]), null);
});
