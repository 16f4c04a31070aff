/** Where a text's pointer ends: each spot's box on the diagram. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { layOut } from "../../static/js/diagram/layout/layout.js";
import { boxOf, withAnswer, withTouchingLabels } from "../../static/js/diagram/emphasis/spots.js";

const node = (lane) => ({ replicas: [{ lane }] });
/** A leads, C is a candidate, and the logs are drawn elsewhere. */
const STATE = { nodes: { A: node(0), B: node(null), C: node(1) } };
const LAYOUT = layOut(
  { width: 1140, height: 592 },
  { nodes: ["A", "B", "C"], clients: ["1", "2"], lanes: 2, logs: "rows" },
);
const ENTRY = { x: 1, y: 2, width: 3, height: 4 };
const LOGS = { boxOf: ({ node: name, index }) => (name === "B" && index === 2 ? ENTRY : null) };
const find = (spot) => boxOf(spot, STATE, LAYOUT, LOGS);
const centre = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

test("a node's and a client's box surround what's drawn", () => {
  const box = find({ node: "B" });
  assert.deepEqual(centre(box), LAYOUT.nodes.B);
  assert.equal(box.width, 2 * LAYOUT.radius);
  const { x, y } = LAYOUT.clients[2];
  assert.deepEqual(centre(find({ client: "2" })), { x, y });
});

test("an entry's box comes from the log that draws it", () => {
  assert.deepEqual(find({ node: "B", index: 2 }), ENTRY);
  assert.equal(find({ node: "B", index: 3 }), null);
});

test("one entry's box leaves out the rest of its row", () => {
  const logs = { boxOf: ({ index }) => (index === undefined ? { ...ENTRY, width: 300 } : ENTRY) };
  assert.deepEqual(boxOf({ node: "B", index: 2 }, STATE, LAYOUT, logs), ENTRY);
});

test("several entries of a log share one box", () => {
  const logs = { boxOf: ({ index }) => ({ ...ENTRY, x: 10 * index }) };
  assert.deepEqual(boxOf({ node: "B", index: 2, last: 4 }, STATE, LAYOUT, logs), {
    ...ENTRY,
    x: 20,
    width: 23,
  });
});

test("a lane reaches from the first node to the last, above the row", () => {
  for (const lane of "AC") {
    const box = find({ lane });
    assert.ok(box.x < LAYOUT.nodes.A.x + LAYOUT.radius && box.x + box.width > LAYOUT.nodes.C.x);
    assert.ok(centre(box).y < LAYOUT.tops.circles);
    assert.ok(Math.abs(centre(find({ lane, to: "B" })).x - LAYOUT.nodes.B.x) < LAYOUT.radius);
  }
});

test("what isn't in the picture has no box", () => {
  for (const spot of [{ node: "D" }, { node: "D", index: 1 }, { client: "9" }, { lane: "B" }, { lane: "D" }])
    assert.equal(find(spot), null, JSON.stringify(spot));
  assert.equal(find({ lane: "A", to: "D" }), null);
});

test("a ring takes in the label below its column, but not its neighbour's", () => {
  const column = { x: 100, y: 0, width: 80, height: 100 };
  const labels = [
    { x: 110, y: 104, width: 60, height: 12 },
    { x: 182, y: 0, width: 60, height: 12 },
  ];
  assert.deepEqual(withTouchingLabels(column, labels), { ...column, height: 116 });
});

test("a ring takes in the OK on its entry's edge, but not its neighbour's", () => {
  const entry = { x: 100, y: 0, width: 80, height: 24 };
  const answers = [80, 178].map((x) => ({ kind: "answer", x, y: 3, width: 24, height: 18 }));
  assert.deepEqual(withAnswer(entry, answers), { ...entry, x: 80, width: 100 });
});
