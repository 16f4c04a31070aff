/** Keys and values in the page stay as they were typed. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { fit, fitLabel } from "../../static/js/diagram/svg.js";
import * as phrases from "../../static/js/core/phrases.js";
import { aroundData, assignment, counted, ownWords, quoted } from "../../static/js/core/phrases.js";
import { applyPatch } from "../../static/js/core/store.js";
import { operationWords } from "../../static/js/core/vocabulary.js";

/** How the server spells some awkward texts. */
const spellings = JSON.parse(readFileSync(process.env.PHRASES, "utf8"));

test("numbers, times and counts read as on the server", () => {
  const table = JSON.parse(readFileSync(new URL("../support/numbers.json", import.meta.url), "utf8"));
  for (const [name, rows] of Object.entries(table))
    for (const row of rows) assert.equal(phrases[name](...row.slice(0, -1)), row.at(-1));
  assert.deepEqual([0, 59.9, 725].map(phrases.stopwatch), ["0:00", "0:59", "12:05"]);
});

test("the page spells keys and values as the server does", () => {
  for (const [text, inCommand, write, cas] of spellings) {
    assert.equal(quoted(text), inCommand);
    assert.equal(operationWords({ kind: "write", key: text, value: text }), write);
    assert.equal(operationWords({ kind: "cas", key: text, value: text, expected: text }), cas);
  }
});

test("a sentence is searched and split around its keys and values", () => {
  const sentence = 'A drops x="is lost, or not.", y=1.5 and z:1→2.';
  assert.doesNotMatch(ownWords(sentence), /lost/);
  assert.deepEqual(aroundData(sentence), [
    "A drops ",
    'x="is lost, or not."',
    ", ",
    "y=1.5",
    " and ",
    "z:1→2",
    ".",
  ]);
});

test("a key can have the name of any property", () => {
  for (const key of ["__proto__", "constructor", "a.b"]) {
    let state = applyPatch({ store: {} }, ["=", ["store", key], { value: "1" }], new Set());
    state = applyPatch(state, ["=", ["store", key, "value"], "2"], new Set());
    assert.deepEqual(Object.entries(state.store), [[key, { value: "2" }]]);
    assert.deepEqual(Object.keys(applyPatch(state, ["-", ["store", key]], new Set()).store), []);
  }
});

test("clipping keeps emoji whole, and right-to-left text isolated", () => {
  globalThis.document = { createElement: () => ({ getContext: () => null }) }; // Each code unit is 7 px wide.
  for (let room = 20; room < 120; room += 7)
    for (const clip of [fit, fitLabel]) {
      assert.match(clip("👍🏽".repeat(9), room, ""), /^(👍🏽)+…(👍🏽)*$/u);
      const marks = clip(assignment("מפתחארוך", "ערךארוךמאוד"), room, "").replace(/[^\u2068\u2069]/g, "");
      assert.equal(marks, "\u2068\u2069\u2068\u2069");
    }
});

test("a shortened entry keeps its =, and shortens one key in one way", () => {
  const within = (letters, label) => fitLabel(label, letters * 7, "");
  assert.deepEqual(
    [
      within(5, "hat=20"),
      within(4, "hat=20"),
      within(15, "order_status=shipped"),
      within(15, "order_status=cancelled"),
      within(4, "cart=book"),
      within(5, "no value"),
    ],
    ["h…=20", "…=20", "ord…us=shipped", "ord…us=canc…led", "…=b…", "no…ue"],
  );
});

test("plurals", () => {
  assert.deepEqual(
    [counted(1, "entry"), counted(2, "entry"), counted(1200, "key"), counted(0, "standby")],
    ["1 entry", "2 entries", "1,200 keys", "0 standbys"],
  );
});

test("a function keeps its brackets, but not one that closes after it", () => {
  assert.deepEqual(aroundData("A has x=uuid() (and y=1)."), ["A has ", "x=uuid()", " (and ", "y=1", ")."]);
});
