/** The diagram's subjects: their words, and the room that they get. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { layOut } from "../../static/js/diagram/layout/layout.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { gridOf } from "../../static/js/diagram/logs/rows.js";
import { indexCell } from "../../static/js/diagram/subjects/index-row.js";
import { hasKeys, keyOf } from "../../static/js/diagram/subjects/keys.js";
import { iconOf } from "../../static/js/diagram/subjects/people.js";
import { framesOf } from "../../static/js/diagram/subjects/quorums.js";
import { recycledWords } from "../../static/js/diagram/subjects/recycled.js";
import { stoppedWords } from "../../static/js/diagram/subjects/stopped.js";
import { indexRepairs, indexWords } from "../../static/js/diagram/skin/search-index.js";

const log = [3, 4, 5].map((index) => ({ index, label: `x=${index}` }));

test("a person gets a face, and a thing its icon", () => {
  const names = ["Ann", "Özlem", "the customer", "the shop", "the website", "the app", "the producer"];
  assert.deepEqual(names.map(iconOf), ["face", "face", "face", "shop", "site", "phone", "program"]);
});

test("the keys of nearby operations differ", () => {
  assert.equal(new Set(Array.from({ length: 80 }, (_, operation) => keyOf(operation))).size, 80);
});

test("keys are drawn only where retries happen and are recognised", () => {
  const run = (settings, words) => ({
    settings: { "idempotent-retries": true, ...settings },
    run: { words },
  });
  const lesson = { ...DEFAULT_LOOK, isGradual: true };
  assert.ok(hasKeys(run({ retries: 1 }), DEFAULT_LOOK));
  assert.ok(hasKeys(run({ retries: 0 }), { ...lesson, shows: ["keys"] }));
  assert.ok(!hasKeys(run({ retries: 0 }), DEFAULT_LOOK));
  assert.ok(!hasKeys(run({ retries: 1 }), lesson));
  assert.ok(!hasKeys(run({ retries: 1, "idempotent-retries": false }), { ...lesson, shows: ["keys"] }));
  assert.ok(!hasKeys(run({ retries: 1 }, {}), DEFAULT_LOOK));
});

test("a key's tag has room beside its label, also in an enlarged picture", () => {
  const subjects = { meters: 0, keyWidth: 48 };
  for (const hasRowDetails of [true, false])
    for (let width = 800; width <= 2400; width += 100) {
      const look = { ...DEFAULT_LOOK, hasRowDetails };
      const cast = { nodes: [..."ABC"], clients: ["1"], lanes: 1, logs: "rows", look, subjects };
      const cell = gridOf(layOut({ width, height: 0.55 * width }, cast));
      assert.ok(cell.width >= 2 * subjects.keyWidth, `${cell.width} px in a box of ${width}`);
    }
});

test("the old end of a log is a snapshot until more is recycled", () => {
  assert.equal(recycledWords({ log, recycled_index: 3, snapshot_index: 3 })[0], "snapshot up to entry 3");
  assert.match(recycledWords({ log, recycled_index: 4, snapshot_index: 3 })[0], /^recycled up to x=4,/);
});

test("a stopped replica names the entry that it can't get past", () => {
  assert.match(stoppedWords({ log, applied_index: 3, stopped: "purged" })[0], /needs entry 6/);
  assert.match(stoppedWords({ log, applied_index: 3, stopped: "duplicate key" })[0], /at x=4 .* 2 writes/);
});

test("cards and meters stand inside every part of the picture, clear of the nodes and logs", () => {
  const subjects = { meters: 2, hasCards: true, hasFaces: true, keyWidth: 0 };
  for (const room of [
    [1140, 592],
    [1000, 300],
    [444, 380],
    [390, 400],
  ].map(([width, height]) => ({ width, height })))
    for (const logs of ["columns", "rows", "none"])
      for (const part of logs === "rows" ? ["all", "nodes", "rows"] : ["all", "nodes"])
        for (const lanes of [1, 2]) {
          const at = layOut(room, { nodes: [..."ABC"], clients: ["1", "2"], lanes, logs, part, subjects });
          const name = `${room.width}×${room.height}, ${logs}, ${part}, ${lanes} lanes`;
          const [cardsEnd, metersEnd] = [
            at.tops.cards + at.heights.cards,
            at.tops.meters + 2 * at.meterPitch,
          ];
          assert.ok(at.tops.cards >= at.y + at.radius && cardsEnd <= Math.min(at.logY, at.tops.meters), name);
          assert.ok(at.tops.meters >= 0 && metersEnd <= at.height + 1, name);
          assert.ok(
            logs === "columns" && part === "all" ? at.tops.meters > at.logY : metersEnd <= at.logY,
            name,
          );
        }
});

/** Return a run whose leader has x=1 and y=2, with a search index. */
const indexed = (store, more = {}) => ({
  leaders: ["A"],
  nodes: { A: { replicas: [{ store: { x: { value: "1" }, y: { value: "2" } } }] } },
  settings: { "search-index": "log" },
  operations: {},
  messages: {},
  actors: { index: { status: { says: "reads A’s log" } } },
  search_index: { store, source: "A", problem: null },
  ...more,
});

test("the search index names its differences first, whatever its keys are called", () => {
  assert.equal(indexWords(indexed({ x: "1", y: "2" })), "x=1, y=2; reads A’s log");
  const words = indexWords(indexed({ x: "1", constructor: "3" }));
  assert.equal(words, "constructor=3 unlike A, no y unlike A, x=1; reads A’s log");
});

test("the index's row tells an extra write from a skipped one, and both from one that's late", () => {
  const entry = (index, operation) => ({ index, operation, kind: "write", label: "x=1" });
  const looks = (source, slots) => {
    const state = indexed(
      {},
      {
        nodes: {
          A: { replicas: [{ log: [1, 2, 3, 4].map((each) => entry(each, each)), retention: { slots } }] },
        },
        search_index: { changes: [entry(1, 1), entry(2, 9)], snapshot_index: 0, source },
      },
    );
    return [1, 2, 3, 4].map((index) => indexCell(state, index).look);
  };
  assert.deepEqual(looks("A", { index: 3 }), ["taken", "extra", "skipped", "free"]);
  assert.deepEqual(looks(null, {}), ["taken", "taken", "free", "free"]);
});

test("a quorum's frame leaves out a node between its members", () => {
  const quorums = { write: { heard: ["C", "A"] }, read: { heard: ["C", "B"] } };
  const frames = framesOf({ quorums }, ["A", "B", "C"]).map(({ kind, nodes }) => `${kind} ${nodes}`);
  assert.deepEqual(frames, ["write A", "write C", "read B,C"]);
});

test("a film frames the answer that will complete a read's quorum", () => {
  const answer = (source, arrives_us) => ({ source, target: "C", value: "2", arrives_us });
  const state = {
    quorums: { read: { heard: ["C"], needed: 2 } },
    messages: [answer("A", 9), answer("B", 5)],
  };
  assert.deepEqual(framesOf(state, ["A", "B", "C"], true)[0].nodes, ["B", "C"]);
  assert.deepEqual(framesOf(state, ["A", "B", "C"])[0].nodes, ["C"]);
});

test("an index that's only late isn't offered a repair", () => {
  const commands = (state) => indexRepairs(state).flatMap((action) => action.commands);
  assert.deepEqual(commands(indexed({ x: "1", y: "2" })), []);
  assert.deepEqual(commands(indexed({ x: "1" })), ["create slot index", "rebuild index"]);
  assert.deepEqual(
    commands(indexed({ x: "1" }, { messages: { 7: { target: "index", routine: false } } })),
    [],
  );
});
