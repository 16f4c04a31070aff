/** The playground's rows: the windows that they fit, and the words beside them. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { logsOf } from "../../static/js/diagram/diagram.js";
import { layOut, leastHeight } from "../../static/js/diagram/layout/layout.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { detailsOf } from "../../static/js/diagram/logs/row-details.js";
import { detailsEnd } from "../../static/js/diagram/logs/rows.js";
import { SCALE_MIN } from "../../static/js/diagram/svg.js";

// Without a canvas, each letter is 7 pixels wide.
globalThis.document = { createElement: () => ({ getContext: () => null }) };

const look = { ...DEFAULT_LOOK, logs: "rows", hasRowDetails: true, hasTightRows: true };
const castOf = (count, more = {}) => {
  return { nodes: [..."ABCDEFGHI".slice(0, count)], clients: ["1"], lanes: 1, logs: "rows", look, ...more };
};
const entry = (index) => ({ index, term: 1, kind: "write", label: `x=${index}`, operation: index });
function node(length, { state = "up", applied = length, discarded = [], apply } = {}) {
  const log = Array.from({ length }, (_, place) => entry(place + 1));
  const store = { x: { value: String(applied) } };
  return { state, settings: { apply }, replicas: [{ log, store, discarded, applied_index: applied }] };
}
const cluster = (nodes) => ({ nodes, leaders: ["A"], settings: { apply: 0 }, run: { dialect: "votes" } });

test("five rows fit the smallest laptop and a phone, even while two nodes ask for votes", () => {
  const cast = castOf(5, { lanes: 2, look: { ...look, dropsDetails: true } });
  for (const width of [945, 390]) assert.ok(leastHeight(width, cast) * SCALE_MIN <= 294);
});

test("rows, details and positions stay inside the picture", () => {
  for (const [width, height] of [
    [1366, 369],
    [945, 294],
    [700, 500],
    [390, 264],
    [320, 300],
    [1600, 760],
  ])
    for (let count = 2; count <= 9; count++)
      for (const positions of [0, 1, 4]) {
        const layout = layOut({ width, height }, castOf(count, { positions }));
        const where = `${count} nodes in ${width}×${height}`;
        assert.ok(detailsEnd(layout) + layout.positionsWidth <= layout.width, where);
        const bottom = layout.logY + layout.rowsHead + count * layout.rowPitch + layout.rowsFoot;
        assert.ok(bottom <= layout.height, where);
        assert.equal(layout.positionsWidth > 0, positions > 0 && width > 900, where);
      }
});

test("a card that makes the picture lower leaves its columns as they are", () => {
  const [before, after] = [400, 259].map((height) => layOut({ width: 390, height }, castOf(3)));
  assert.ok(after.scale < before.scale);
  assert.equal(after.columns, before.columns);
});

test("only the number of nodes decides between rows and logs below the nodes", () => {
  const nodes = { A: node(1), B: node(0, { state: "dead" }), C: node(9) };
  assert.deepEqual(
    [2, 3].map((rowsMax) => logsOf(cluster(nodes), look, rowsMax)),
    ["columns", "rows"],
  );
});

test("a row says how far it lags and what its readers see, and the lag comes first", () => {
  const state = cluster({ A: node(9), B: node(6, { applied: 1, apply: 1e6 }), C: node(7) });
  const said = (name, room) => {
    const { lag, values } = detailsOf(state, name, room);
    return [lag, values];
  };
  assert.deepEqual(said("A", 92), ["", "x=9"]);
  assert.deepEqual(said("C", 92), ["2 behind", "x=7"]);
  assert.deepEqual(said("B", 260), ["3 not received, 5 not applied", "x=1"]);
  assert.deepEqual(said("B", 92), ["5 not applied", ""]);
});

test("a dead node has no readers, and a row names what it dropped if there's room", () => {
  const state = cluster({ A: node(2), B: node(2, { state: "dead" }), C: node(2, { discarded: [entry(7)] }) });
  assert.equal(detailsOf(state, "B", 166).values, "");
  assert.equal(detailsOf(state, "C", 166).lag, "x=7 dropped");
  assert.deepEqual(detailsOf(state, "C", 92), { lag: "", stored: "x=2", values: "x=2" });
});
