/** The diagram's labels and the narrator's sentence, built from data. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { troubleBetween } from "../../static/js/diagram/cluster/lanes.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import {
  clientLabel,
  clientsShown,
  messageWords,
  numberedLabel,
  sideLabel,
} from "../../static/js/diagram/wording.js";
import { lineOf } from "../../static/js/panels/playback/sentence.js";

const PLAIN = { ...DEFAULT_LOOK, isPlain: true };

const IDLE = { last: null, load: {} };
const withNames = (names) => ({ run: { names }, clients: { 1: IDLE, 2: IDLE, 3: IDLE } });

test("a name fits its label, and other clients keep their numbers", () => {
  const state = withNames({ 1: "Ann", 2: "the shop" });
  assert.deepEqual(
    clientsShown(state, DEFAULT_LOOK).map((id) => clientLabel(state, DEFAULT_LOOK, id)),
    ["Ann", "Shop", "Client 3"],
  );
  assert.equal(sideLabel(state, DEFAULT_LOOK, "2"), "The shop’s side");
  assert.equal(clientLabel(state, { hasNames: false }, "1"), "Client 1");
});

test("a named client can also show its number", () => {
  const state = withNames({ 1: "you", 2: "the shop" });
  assert.deepEqual(
    ["1", "2", "3"].map((id) => numberedLabel(state, DEFAULT_LOOK, id)),
    ["You (client 1)", "Shop (client 2)", "Client 3"],
  );
});

test("while there's only you, no other client is drawn", () => {
  const state = withNames({ 1: "you" });
  assert.deepEqual(clientsShown(state, DEFAULT_LOOK), ["1"]);
  assert.equal(clientLabel(state, DEFAULT_LOOK, "1"), "You");
  assert.equal(sideLabel(state, DEFAULT_LOOK, "1"), "Your side");
});

test("a story shortens a message, whatever a person has typed into it", () => {
  const copy = { kind: "append", source: "A", count: 1 };
  const messages = [
    { ...copy, label: 'x="a +1" +2', first: 'x="a +1"', more: 2 },
    { ...copy, label: 'x="2 entries"' },
    { ...copy, label: "– +2", first: "–", more: 2 },
    { ...copy, label: "–" },
    { kind: "ok", label: 'OK "client 1"', value: "client 1" },
  ];
  const words = (look = DEFAULT_LOOK) => messages.map((message) => messageWords(message, look));
  assert.deepEqual(words(), ['x="a +1" +2', 'x="2 entries"', "3 entries", "A leads", 'OK "client 1"']);
  assert.deepEqual(words(PLAIN), ['x="a +1", …', 'x="2 entries"', "log update", "A leads", 'OK "client 1"']);
  assert.equal(words({ ...PLAIN, isBare: true })[3], "");
});

test("a story names where a slow link begins", () => {
  const state = { links: { "A>C": { cut: false, latency_us: 3_000_000, loss_percent: 0 } } };
  assert.equal(troubleBetween(state, DEFAULT_LOOK, "C", "A").tag, "A → C 3 s");
  assert.equal(troubleBetween(state, PLAIN, "C", "A").tag, "3 s from A");
});

test("the narrator tells the caption, then what the person did, then how heavy load is doing", () => {
  const cue = { text: "Client 1 asks A.", named: "You ask A." };
  const traffic = { demand: { says: "Only 40 get through.", cause: "capacity" } };
  const summary = { text: "A is dead.", is_aside: false, operations: [1] };
  const aside = { summary: { ...summary, is_aside: true }, traffic };
  assert.equal(lineOf(aside, cue, true).text, "You ask A.");
  assert.equal(lineOf({ summary, traffic }, null, true).text, "A is dead.");
  assert.equal(lineOf(aside, null, true).text, "Only 40 get through.");
  assert.equal(lineOf(aside, null, false).text, "A is dead.");
});

test("a client is drawn as soon as a step asks for its press", () => {
  const clients = { 1: { last: null }, 2: { last: null } };
  const shown = (press) =>
    clientsShown(
      { clients, run: { names: { 1: "you" } }, recipe: { press, aim: { verb: "write", client: "2" } } },
      DEFAULT_LOOK,
    );
  assert.deepEqual([shown("split"), shown("write")], [["1"], ["1", "2"]]);
});
