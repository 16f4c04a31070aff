/** The labels of each family and preset. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { withArticle } from "../../static/js/core/phrases.js";
import * as vocabulary from "../../static/js/core/vocabulary.js";
import { nodeActions } from "../../static/js/panels/menus/node-actions.js";
import * as dialects from "../../static/js/diagram/dialects/index.js";
import { actorName } from "../../static/js/diagram/skin/actors.js";
import { flightWords } from "../../static/js/diagram/spacetime/words.js";
import "../../static/js/diagram/skin/skins.js";

/** The states of a run of each preset, the names of the bare presets, and a pattern for products' words. */
const { runs, bare, product_words } = JSON.parse(readFileSync(process.env.PRESETS, "utf8"));
const PRODUCT_WORDS = new RegExp(product_words);
const shipped = Object.keys(runs).filter((name) => !bare.includes(name));

/** Return all that a skin says about some states, as one text. */
function everythingShown(states) {
  const shown = states.map((state) => {
    const skin = vocabulary.skinOf(state);
    const waiting = { outcome: "pending", waits_for: {}, kind: "read", key: "x" };
    return [
      skin.view(state),
      flightWords(state, { kind: "append", operation: null, operations: [1] }, [
        { kind: "write", key: "x", value: "1" },
      ]).text,
      skin.cancelActions({ ...state, operations: { 1: waiting } }),
      vocabulary.roleLabels(state),
      state.others.map((actor) => actorName(state, actor)),
      Object.keys(state.nodes).map((node) => [
        [skin.logName, skin.status, skin.positions].map((say) => say(state, node)),
        skin.nodeActions(state, node, nodeActions({ whole: state, shard: 0 }, node)),
      ]),
    ];
  });
  return JSON.stringify(shown);
}

const changed = (states, run) => states.map((state) => ({ ...state, run: { ...state.run, ...run } }));

test("followers have no numbers while one of them lacks its own", () => {
  const node = (follower_number) => ({ replicas: [{ role: "follower", voter: true, follower_number }] });
  const labels = (number) =>
    vocabulary.roleLabels({ run: {}, settings: {}, leaders: [null], nodes: { A: node(number), B: node(1) } });
  assert.deepEqual(labels(null), { A: "Follower", B: "Follower" });
  assert.deepEqual(labels(2), { A: "Follower 2", B: "Follower 1" });
});

test("every family has a dialect, and every dialect a family", () => {
  const named = new Set(bare.map((name) => runs[name][0].run.dialect)).add("peers"); // No preset can have it.
  assert.deepEqual([...named].sort(), Object.keys(dialects));
});

test("a wiped old primary can be rebuilt, but not rewound", () => {
  const state = structuredClone(runs.postgresql[0]);
  const kinds = () =>
    vocabulary
      .skinOf(state)
      .nodeActions(state, "A", nodeActions({ whole: state, shard: 0 }, "A"))
      .map(({ kind }) => kind);
  state.leaders = ["B"];
  state.nodes.A.state = "dead";
  state.nodes.A.replicas[0].role = "leader";
  assert.ok(kinds().includes("rewind-and-restart"));
  state.nodes.A.condition = "wiped";
  assert.deepEqual(kinds(), ["rebuild", "remove"]);
});

test("a bare preset shows no other product’s words", () => {
  for (const name of bare)
    assert.equal(everythingShown(runs[name]).match(PRODUCT_WORDS)?.[0], undefined, name);
  for (const name of shipped) assert.match(everythingShown(runs[name]), PRODUCT_WORDS, name);
});

test("an unknown dialect gets neutral labels, whatever the family", () => {
  for (const name of bare)
    for (const dialect of ["gossip", "constructor"]) {
      const shown = everythingShown(changed(runs[name], { dialect }));
      assert.match(shown, /Cluster status.*commit index/);
      assert.doesNotMatch(shown, /undefined|Rejoin|Cancel/);
    }
});

/** The top row and the server read these labels. */
const OUTSIDE_SKINS = ["<shard_count>", "<writer>", "<reader>"];

test("each label of a preset is shown, so a misspelled key can’t hide", () => {
  for (const name of shipped) {
    const { labels, dialect } = runs[name][0].run;
    const family = bare.map((each) => runs[each]).filter(([state]) => state.run.dialect === dialect);
    const marked = Object.fromEntries(Object.keys(labels).map((key) => [key, `<${key}>`]));
    const shown = everythingShown(changed([runs[name], ...family].flat(), { labels: marked }));
    const unused = Object.values(marked).filter(
      (mark) => !shown.includes(mark) && !OUTSIDE_SKINS.includes(mark),
    );
    assert.deepEqual(unused, [], name);
  }
});

test("the textbook has its family’s capabilities, but no skin", () => {
  const textbook = (dialect) => ({ run: { dialect } });
  assert.equal(vocabulary.skinOf(textbook("fetch")), undefined);
  assert.equal(vocabulary.dialectOf(textbook("fetch")).fetches, true);
  assert.equal(vocabulary.dialectOf(textbook("primary")).needsMajority, undefined);
});

test("labels are built from a preset’s words", () => {
  const [[kafka], [mysql], [postgresql]] = [runs.kafka, runs.mysql, runs.postgresql];
  assert.deepEqual(vocabulary.roleLabels(postgresql), { A: "Primary", B: "Standby", C: "Standby" });
  assert.deepEqual(
    [kafka, mysql, postgresql, { run: {} }].map((state) => vocabulary.termWords(state, 2, ", ")),
    [", epoch 2", "", ", timeline 2", ", term 2"],
  );
  assert.deepEqual(
    [
      vocabulary.countedAs(kafka, 1, "entry"),
      vocabulary.countedAs(kafka, 2, "node"),
      vocabulary.countedAs(postgresql, 2, "entry"),
    ],
    ["1 record", "2 brokers", "2 entries"],
  );
  assert.deepEqual(["entry", "record"].map(withArticle), ["an entry", "a record"]);
});
