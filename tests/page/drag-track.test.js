/** The track of a slider, drawn without a browser. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { makeTrack } from "../../static/js/panels/pictures/drag-track.js";
import "./drawing.js"; // It provides the document.

const OUTCOMES = [
  { text: "it's lost", is_good: false },
  { text: "it's kept", is_good: true },
];

/** Return the lines under a track of three values, of which only the first loses the write. */
function linesOf(ticks, revealed) {
  const found = [0, 1, 1].map((outcome) => ({ label: "", says: "", outcome, bar: 0 }));
  const track = { label: "Wait for …", ticks, outcomes: OUTCOMES, bars: "", bar_max: 0, found };
  return [...makeTrack(track, 0, revealed).querySelectorAll(".drag-ranges p")].map(
    (line) => line.textContent,
  );
}

test("each named value has its own line, which gives no outcome away until it's revealed", () => {
  const names = ["none", "one", "all"];
  assert.deepEqual(linesOf(names, 0), ["? none", "? one", "? all"]);
  assert.deepEqual(linesOf(names, 1), ["✗ none: it's lost", "? one", "? all"]);
  assert.deepEqual(linesOf(names, 3), ["✗ none: it's lost", "✓ one: it's kept", "✓ all: it's kept"]);
});

test("numbers with the same outcome form a range, which ends at the last one revealed", () => {
  const numbers = ["0", "1", "2"];
  assert.deepEqual(linesOf(numbers, 2), ["✗ 0: it's lost", "✓ 1: it's kept"]);
  assert.deepEqual(linesOf(numbers, 3), ["✗ 0: it's lost", "✓ 1 to 2: it's kept"]);
});
