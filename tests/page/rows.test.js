/** Logs as rows: which entries their columns hold, and where they stand. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { endWords } from "../../static/js/diagram/subjects/recycled.js";
import { layOut } from "../../static/js/diagram/layout/layout.js";
import { alignLogs } from "../../static/js/diagram/logs/aligned.js";
import { edgesOf, gridOf, lossesOf, lossWords } from "../../static/js/diagram/logs/rows.js";
import { COLUMNS } from "../../static/js/diagram/layout/row-sizes.js";

/** Entries with these values, the first one at index 1. */
const log = (term, ...values) =>
  values.map((value, position) => ({
    index: position + 1,
    term,
    kind: value === null ? "noop" : "write",
    label: value === null ? "–" : `x=${value}`,
    operation: value,
  }));
const replica = (entries, discarded = []) => ({
  log: entries,
  discarded,
  flushed_index: entries.length,
  commit_index: 2,
  store: {},
  applied_index: 2,
  store: {},
});
const told = (id, index, term, lost) => ({
  id,
  kind: "write",
  key: "x",
  value: String(id),
  index,
  term,
  outcome: "ok",
  lost,
});
const cluster = (replicas, operations, leader = "B") => ({
  leaders: [leader],
  nodes: Object.fromEntries(Object.entries(replicas).map(([node, each]) => [node, { replicas: [each] }])),
  operations: Object.fromEntries(operations.map((each) => [each.id, each])),
});

test("an entry that a log lacks leaves a hole in its column", () => {
  const columns = alignLogs(cluster({ A: replica(log(1, 1, 2, 3)), B: replica(log(1, 1, 2)) }, []), COLUMNS);
  assert.deepEqual(
    columns.map(({ index }) => index),
    [1, 2, 3, 4, 5, 6, 7, 8],
  );
  const [, second, third] = columns;
  assert.equal(second.cells.A.entry.label, second.cells.B.entry.label);
  assert.deepEqual([third.cells.A.entry.label, third.cells.B.entry], ["x=3", null]);
  assert.deepEqual([second.cells.B.isCommitted, third.cells.A.isCommitted], [true, false]);
});

test("an entry is recycled only on the node that has removed it", () => {
  const A = { ...replica(log(1, 1, 2, 3)), recycled_index: 2 };
  const [, second, third] = alignLogs(cluster({ A, B: replica(log(1, 1, 2)) }, []), COLUMNS);
  assert.deepEqual(
    [second.cells.A, third.cells.A, second.cells.B].map((cell) => cell.isRecycled),
    [true, false, false],
  );
});

test("a lost write is marked where it still is, and shown as dropped where it was replaced", () => {
  const lost = told(3, 3, 1, true);
  const [kept, newer] = [log(1, 1, 2, 3), [...log(1, 1, 2), { ...log(2, 0, 0, 4)[2] }]];
  const operations = [told(1, 1, 1, false), lost, told(4, 3, 2, false)];
  const before = cluster({ A: replica(kept), B: replica(newer) }, operations);
  const third = alignLogs(before, COLUMNS)[2];
  assert.deepEqual([third.cells.A.isLost, third.cells.B.isLost], [true, false]);
  assert.deepEqual(
    third.writes.map(({ label, isLost }) => [label, isLost]),
    [
      ["x=3", true],
      ["x=4", false],
    ],
  );
  assert.deepEqual(lossesOf(alignLogs(before, COLUMNS)), [[2, 2]]);
  assert.equal(lossWords(before, alignLogs(before, COLUMNS)), "x=3 got an OK, but B doesn’t have it");
  const changed = structuredClone({ ...before, run: {}, settings: { replication: "sync" } });
  for (const each of Object.values(changed.operations)) each.ok_under = "async";
  assert.match(lossWords(changed, alignLogs(changed, COLUMNS)), /^x=3 got an OK under async, but/);

  const after = cluster({ A: replica(newer, [kept[2]]), B: replica(newer) }, operations);
  const { entry, gone, isLost } = alignLogs(after, COLUMNS)[2].cells.A;
  assert.deepEqual([entry.label, gone, isLost], ["x=4", "x=3", false]);
});

test("the entry that a text speaks of stays in view, or else the first lost one", () => {
  const values = Array.from({ length: 20 }, (_, position) => position + 1);
  const state = cluster({ A: replica(log(1, ...values)) }, []);
  const shown = (...given) => alignLogs(given[0], COLUMNS, given[1]).map(({ index }) => index);
  assert.deepEqual(shown(state), [13, 14, 15, 16, 17, 18, 19, 20]);
  assert.deepEqual(shown(state, { node: "A", index: 4 }), [4, 14, 15, 16, 17, 18, 19, 20]);
  assert.deepEqual(shown(state, { node: "A", index: 15 }), shown(state));
  const withLoss = cluster({ A: replica(log(1, ...values)) }, [told(2, 2, 1, true), told(3, 3, 1, true)]);
  assert.deepEqual(shown(withLoss), [2, 14, 15, 16, 17, 18, 19, 20]);
  // Entries between them are left out, so they aren't one frame.
  const apart = cluster({ A: replica(log(1, ...values)) }, [told(2, 2, 1, true), told(14, 14, 1, true)]);
  assert.deepEqual(lossesOf(alignLogs(apart, COLUMNS)), [
    [0, 0],
    [1, 1],
  ]);
});

test("rows fit below the picture, and columns beside each other, for every number of nodes", () => {
  const rooms = [
    [796, 593],
    [1140, 592],
    [1330, 900],
    [390, 400],
    [360, 400],
  ];
  for (const [width, height] of rooms)
    for (let count = 2; count <= 9; count++)
      for (const lanes of [1, 2]) {
        const name = `${width}: ${count} nodes, ${lanes} lanes`;
        const cast = { nodes: [..."ABCDEFGHI"].slice(0, count), clients: ["1", "2"], lanes };
        const layout = layOut({ width, height }, { ...cast, logs: "rows" });
        const grid = gridOf(layout);
        const xs = edgesOf(layout, [
          { index: 1 },
          ...Array.from({ length: COLUMNS - 1 }, (_, i) => ({ index: i + 9 })),
        ]);
        xs.forEach((x, position) => {
          assert.ok(position === 0 ? x > 34 : x >= xs[position - 1] + grid.width, name);
          assert.ok(x + grid.width <= layout.width, name);
        });
        assert.ok(grid.height >= 18 && grid.height < layout.rowPitch, name);
        assert.ok(layout.tops.regionNames <= layout.logY + 2, name);
        assert.ok(layout.logY + count * layout.rowPitch + 60 <= layout.height, `${name}: too low`);
      }
});

test("a step that needs only a few entries gets room for their labels", () => {
  const cast = { nodes: ["A", "B", "C"], clients: ["1"], lanes: 1, logs: "rows", columns: 4 };
  for (const [width, height] of [
    [964, 700],
    [390, 400],
  ]) {
    const layout = layOut({ width, height }, cast);
    const columns = alignLogs(cluster({ A: replica(log(1, 1, 2)) }, []), layout.columns);
    assert.deepEqual(
      columns.map(({ index }) => index),
      [1, 2, 3, 4],
    );
    const grid = gridOf(layout);
    assert.ok(grid.width > 1.4 * gridOf(layOut({ width, height }, { ...cast, columns: 8 })).width);
    assert.ok(edgesOf(layout, columns)[3] + grid.width <= layout.width);
  }
});

test("an entry that was dropped and copied back isn't struck out", () => {
  const [same, other] = alignLogs(cluster({ A: replica(log(1, 1, 3), log(1, 1, 2)) }, []), COLUMNS);
  assert.deepEqual([same.cells.A.gone, other.cells.A.gone], [null, "x=2"]);
});

test("only a log with data is said to end before the first column", () => {
  const replica = (key) => ({ log: [{ index: 1, key }], discarded: [] });
  assert.equal(endWords(replica(""), 2), null);
  assert.equal(endWords(replica("x"), 2)[1], "ends at 1");
});
