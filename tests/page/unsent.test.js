/** The copies that wait at a leader: their words, and where their chip stands. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { layOut } from "../../static/js/diagram/layout/layout.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { noteOf, placeOf, queuesOf, waitWords } from "../../static/js/diagram/messages/unsent.js";
import { laneY } from "../../static/js/diagram/layout/wires.js";

const log = [1, 2, 3].map((index) => ({ index, label: `x=${index}` }));
/** Return the queue of a leader whose entries from 2 wait from 1 s to 4 s. */
function queueOf(changes = {}, state = "up", isSketch = false) {
  const unsent = {
    first_index: 2,
    last_index: 2,
    since_us: 1e6,
    leaves_us: 4e6,
    dropped_us: null,
    ...changes,
  };
  const nodes = { A: { state, replicas: [{ log, unsent }] }, B: { state: "up", replicas: [{ log }] } };
  const [queue, ...others] = queuesOf({ nodes }, isSketch);
  assert.deepEqual([queue.node, others], ["A", []]);
  return queue;
}

test("one copy has its entry's label, and several are counted", () => {
  assert.equal(queueOf().label, "x=2");
  assert.equal(queueOf({ last_index: 41 }).label, "40 writes");
  assert.equal(queueOf({}, "up", true).label, "1 write");
});

test("the wait counts down, and never reaches zero while the copy is there", () => {
  const said = [1e6, 2e6, 2.1e6, 3.9e6, 4e6].map((timeUs) => waitWords(queueOf(), timeUs));
  assert.deepEqual(
    said,
    [3, 2, 2, 1, 1].map((seconds) => `leaves in ${seconds} s`),
  );
  assert.equal(waitWords(queueOf({ leaves_us: 1.05e6 }), 1.025e6), "leaves in 30 ms");
  assert.equal(waitWords({ ...queueOf({ leaves_us: 1.05e6 }), isHeld: true }, 1.3e6), "leaves in 0 ms");
  assert.equal(waitWords(queueOf({ last_index: 3 }), 2e6), "next in 2 s");
});

test("a dead or paused leader's copies have no countdown", () => {
  assert.equal(waitWords(queueOf({ dropped_us: 2e6 }, "dead"), 2e6), "never sent");
  assert.equal(waitWords(queueOf({}, "paused"), 9e6), "frozen");
});

test("a hold gives the exact gap, and a long wait says that we added it", () => {
  const held = { ...queueOf({ leaves_us: 1.5e6 }), isHeld: true };
  assert.deepEqual([waitWords(held, 1.384e6), noteOf(held)], ["leaves in 116 ms", "time is stopped"]);
  const long = queueOf({ is_long: true });
  assert.equal(noteOf(long), "we added this wait");
  assert.equal(noteOf(queueOf()), "");
});

test("the chip waits on its lane, inside the picture, and covers no node", () => {
  const look = { ...DEFAULT_LOOK, hasTightRows: true };
  for (const [width, height] of [
    [1010, 369],
    [945, 297],
    [390, 264],
    [390, 400],
    [1600, 760],
  ])
    for (let count = 2; count <= 9; count++)
      for (const logs of ["rows", "columns"]) {
        const nodes = [..."ABCDEFGHI".slice(0, count)];
        const layout = layOut({ width, height }, { nodes, clients: ["1"], lanes: 1, logs, look });
        for (const node of nodes) {
          const box = placeOf({ links: {}, run: {} }, layout, node, 0, Math.max(44, layout.chip.width));
          const where = `${node} of ${count}, in ${width}×${height}`;
          assert.ok(box.x >= 0 && box.x + box.width <= layout.width, where);
          assert.equal(box.y + box.height / 2, laneY(layout, 0), where);
          for (const { x, y } of Object.values(layout.nodes)) {
            const across = Math.max(box.x - x, 0, x - box.x - box.width);
            const down = Math.max(box.y - y, 0, y - box.y - box.height);
            assert.ok(Math.hypot(across, down) >= layout.radius, where);
          }
        }
      }
});

test("in a split, the chip waits on its own side of the cut", () => {
  const cut = { cut: true };
  const state = { run: {}, groups: [["A"], ["B", "C"]], links: { "A>B": cut, "A>C": cut } };
  for (const width of [390, 640, 1010]) {
    const layout = layOut({ width, height: 369 }, { nodes: [..."ABC"], clients: ["1"], lanes: 1 });
    const box = placeOf(state, layout, "A", 0, layout.chip.width);
    assert.ok(box.x >= 0 && box.x + box.width < (layout.nodes.A.x + layout.nodes.B.x) / 2 - 7, `${width}`);
  }
});
