/** The wall's pictures: recordings, and the height that large print needs. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { layOut, leastHeight } from "../../static/js/diagram/layout/layout.js";
import { statesOf } from "../../static/js/wall/pictures/recordings.js";

test("a recording gives the state at any time, in any order, and stays as it was", () => {
  const steps = [10, 20, 20].map((at_us, place) => ({ at_us, patches: [["+", ["log"], place]] }));
  const recording = { state: { log: [] }, steps };
  const stateAt = statesOf(recording);
  const states = [10, Infinity, 19, -Infinity, 20].map(stateAt);
  assert.deepEqual(
    states.map(({ log }) => log.join("")),
    ["0", "012", "0", "", "012"],
  );
  assert.deepEqual(recording.state, { log: [] });
  assert.equal(stateAt(25), states.at(-1)); // The same object, so nothing is drawn again.
});

test("a picture is reduced only below its least height", () => {
  const forms = [
    ["rows", "all"],
    ["rows", "rows"],
    ["columns", "all"],
    ["none", "nodes"],
  ];
  for (const [logs, part] of forms)
    for (const width of [420, 750])
      for (const more of [{}, { lanes: 3 }, { hasTrays: true }, { others: ["controller"] }]) {
        const cast = { nodes: [..."ABCDE"], clients: ["1", "2"], lanes: 1, logs, part, ...more };
        const height = leastHeight(width, cast);
        assert.ok(layOut({ width, height }, cast).scale >= 1, JSON.stringify(cast));
        assert.ok(layOut({ width, height: height - 1 }, cast).scale < 1, JSON.stringify(cast));
      }
});
