/** The playback bar's chip and marks. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { isStaleReadPast } from "../../static/js/panels/playback/promises.js";
import { placesOf } from "../../static/js/panels/playback/timeline.js";

test("a stale read is past once the person's own next read is fresh", () => {
  const fresh = { kind: "read", outcome: "ok", stale: false, background: false };
  const stale = { ...fresh, stale: true };
  const isPast = (...reads) => isStaleReadPast({ operations: { ...reads } });
  assert.equal(isPast(stale, fresh), true);
  assert.equal(isPast(fresh), false);
  assert.equal(isPast(stale, fresh, stale), false);
  assert.equal(isPast(stale, { ...fresh, outcome: "pending" }), false);
  assert.equal(isPast(stale, { ...fresh, background: true }), false);
});

test("a phone's timeline keeps only the gravest marks, and they don't overlap", () => {
  const marks = [10, 14, 30].flatMap((at_us) => ["crash", "election"].map((kind) => ({ kind, at_us })));
  const places = (width) => ["crash", "election"].map((kind) => placesOf(marks, kind, (us) => us, width));
  assert.deepEqual(places(600), [
    [10, 14, 30],
    [10, 14, 30],
  ]);
  assert.deepEqual(places(80), [[10, 30], []]);
});
