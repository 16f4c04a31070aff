/** The playground's picture: large nodes with their values, and only the marks that matter. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { survivorOf } from "../../static/js/diagram/logs/entries.js";
import { layOut } from "../../static/js/diagram/layout/layout.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { needsOf } from "../../static/js/diagram/legend/needs.js";
import { readValueOf } from "../../static/js/diagram/cluster/read-values.js";
import { alignLogs } from "../../static/js/diagram/logs/aligned.js";
import { detailsEnd, gridOf } from "../../static/js/diagram/logs/rows.js";

const look = {
  ...DEFAULT_LOOK,
  hasRowDetails: true,
  hasTightRows: true,
  isCloseUp: true,
  dropsDetails: true,
};
const cast = { nodes: [..."ABC"], clients: ["1"], lanes: 1, logs: "rows", columns: 3, look };
const write = (index, term) => ({ index, term, kind: "write", key: "x", operation: index });
const noop = (index, term) => ({ index, term, kind: "noop", key: null, operation: null });
function node(role, log, state = "up") {
  const store = { x: { value: String(log.findLast(({ key }) => key).index) } };
  return { state, settings: {}, replicas: [{ role, term: log.at(-1).term, log, store, discarded: [] }] };
}
/** Return a cluster in which B has taken over from A, and has taken a write. */
const after = (A, settings = {}) => ({
  nodes: { A, B: node("leader", [write(1, 1), noop(2, 2), write(3, 2)]) },
  leaders: ["B"],
  led_terms: [2],
  links: {},
  operations: { 3: { id: 3, key: "x" } },
  settings: { "leader-reads": "plain", ...settings },
});
const DEAD = node("leader", [write(1, 1)], "dead");

test("three nodes are large on a small laptop, and keep their size through writes and elections", () => {
  for (const change of [{}, { lanes: 2 }, { columns: 6 }]) {
    const { radius, scale, rowPitch } = layOut({ width: 1010, height: 369 }, { ...cast, ...change });
    assert.deepEqual([radius, scale, rowPitch], [46, 1, 24]);
  }
});

test("the logs stand below the middle node", () => {
  const layout = layOut({ width: 1010, height: 369 }, cast);
  const { x, pitch, width } = gridOf(layout);
  assert.equal(x + pitch + width / 2, layout.nodes.B.x);
});

test("the rows stay inside a box of any size", () => {
  for (const width of [320, 390, 700, 945, 1600])
    for (let height = 260; height < 900; height += 7)
      for (const change of [{}, { lanes: 2 }, { lanes: 3 }, { positions: 4, columns: 8 }]) {
        const layout = layOut({ width, height }, { ...cast, ...change });
        assert.ok(detailsEnd(layout) + layout.positionsWidth <= layout.width);
        assert.ok(layout.logY + layout.rowsHead + 3 * layout.rowPitch + layout.rowsFoot <= layout.height);
      }
});

test("a new leader's empty entry gets no column until it's needed", () => {
  const shown = (unneeded) =>
    alignLogs(after(DEAD), 3, null, { ...look, unneeded }).map(({ index }) => index);
  assert.deepEqual(shown(["bookkeeping"]), [1, 3, 4]);
  assert.deepEqual(shown([]), [1, 2, 3]);
});

test("terms wait for two leaders, or for two writes at one index", () => {
  const rivals = [
    DEAD,
    node("leader", [write(1, 1)]),
    node("follower", [write(1, 1), write(2, 1), write(3, 1)]),
  ];
  assert.deepEqual(
    rivals.map((A) => needsOf(after(A)).term),
    [false, true, true],
  );
});

test("terms wait while a split keeps two leaders apart", () => {
  const state = after(node("leader", [write(1, 1)]));
  const links = Object.fromEntries(["A>B", "B>A"].map((ends) => [ends, { cut: true }]));
  const { term, bookkeeping } = needsOf({ ...state, links });
  assert.deepEqual([term, bookkeeping], [false, false]);
});

test("terms appear after an election without a winner", () => {
  const needed = (term) => {
    const state = after(DEAD);
    Object.assign(state.nodes.B.replicas[0], { role: "candidate", term });
    return needsOf(state).term;
  };
  assert.deepEqual([2, 3, 4].map(needed), [false, false, true]);
});

test("a node shows a stale value only if a read can get it", () => {
  const behind = node("follower", [write(1, 1)]);
  const shown = (...given) => [..."AB"].map((name) => readValueOf(after(...given), name));
  assert.deepEqual(shown(behind), ["x=1", "x=3"]);
  assert.deepEqual(shown(DEAD), ["", "x=3"]);
  const asking = (own, sources) => ({ ...own, replicas: [{ ...own.replicas[0], read_sources: sources }] });
  const level = node("follower", [write(1, 1), noop(2, 2), write(3, 2)]);
  assert.deepEqual(shown(asking(behind, ["B"])), ["", "x=3"]);
  assert.deepEqual(shown(asking(level, ["B"])), ["x=3", "x=3"]);
  assert.deepEqual(shown(asking(level, [])), ["", "x=3"]);
});

test("a survivor gives way to an open question, and to a text about a loss", () => {
  const state = { operations: { 2: { id: 2, survived_on: "B" } } };
  const looks = [{}, { isAsked: true }, { spot: { lost: true } }];
  assert.deepEqual(
    looks.map((own) => survivorOf(state, { ...look, ...own })?.id),
    [2, undefined, undefined],
  );
});
