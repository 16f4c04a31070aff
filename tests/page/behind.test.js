/** The lag marks beside a node. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { apartWords } from "../../static/js/diagram/logs/lag.js";

/** Return a node whose log has these entries: `x1` is a write in term 1, and `-2` the empty entry of term 2. */
function node(...entries) {
  const log = entries.map(([key, term], place) => ({
    index: place + 1,
    term,
    key: key === "-" ? null : key,
  }));
  return { state: "up", settings: {}, replicas: [{ log, applied_index: log.length }] };
}

const wordsFor = (leader, follower) =>
  apartWords({ leaders: ["B"], settings: { apply: 0 }, nodes: { A: follower, B: leader } }, "A");

test("a new leader's empty entry is neither behind nor extra", () => {
  assert.equal(wordsFor(node("-2"), node()), "");
  assert.equal(wordsFor(node("x1", "-2", "y2"), node("x1")), "1 behind");
  assert.equal(wordsFor(node("x1", "-3", "y3"), node("x1", "-2", "z2", "z2")), "1 behind, 2 extra");
});
