/** The diagram's labels and the narrator's sentence, built from data. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test, { beforeEach } from "node:test";

import { troubleBetween } from "../../static/js/diagram/lanes.js";
import {
  clientLabel,
  clientsShown,
  messageWords,
  numberedLabel,
  sideLabel,
  wording,
} from "../../static/js/diagram/wording.js";
import { lineOf } from "../../static/js/panels/narrator.js";

beforeEach(() => Object.assign(wording, { isPlain: false, isBare: false, hasNames: true }));

const withNames = (names) => ({ run: { names }, clients: { 1: {}, 2: {}, 3: {} } });

test("a name fits its label, and other clients keep their numbers", () => {
  const state = withNames({ 1: "Ann", 2: "the shop" });
  assert.deepEqual(
    clientsShown(state).map((id) => clientLabel(state, id)),
    ["Ann", "Shop", "Client 3"],
  );
  assert.equal(sideLabel(state, "2"), "The shop’s side");
  wording.hasNames = false;
  assert.equal(clientLabel(state, "1"), "Client 1");
});

test("a named client can also show its number", () => {
  const state = withNames({ 1: "you", 2: "the shop" });
  assert.deepEqual(
    ["1", "2", "3"].map((id) => numberedLabel(state, id)),
    ["You (client 1)", "Shop (client 2)", "Client 3"],
  );
});

test("while there's only you, no other client is drawn", () => {
  const state = withNames({ 1: "you" });
  assert.deepEqual(clientsShown(state), ["1"]);
  assert.equal(clientLabel(state, "1"), "You");
  assert.equal(sideLabel(state, "1"), "Your side");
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
  const words = () => messages.map(messageWords);
  assert.deepEqual(words(), ['x="a +1" +2', 'x="2 entries"', "3 entries", "A leads", 'OK "client 1"']);
  wording.isPlain = true;
  assert.deepEqual(words(), ['x="a +1", …', 'x="2 entries"', "log update", "A leads", 'it’s "client 1"']);
  wording.isBare = true;
  assert.equal(words()[3], "");
});

test("a story names where a slow link begins", () => {
  const state = { links: { "A>C": { cut: false, latency_us: 3_000_000, loss_percent: 0 } } };
  assert.equal(troubleBetween(state, "C", "A").tag, "A → C 3 s");
  wording.isPlain = true;
  assert.equal(troubleBetween(state, "C", "A").tag, "3 s from A");
});

test("the narrator tells the caption, then what the person did, then how heavy load is doing", () => {
  const cue = { text: "Client 1 asks A.", named: "You ask A." };
  const traffic = { demand: { says: "Only 40 get through.", cause: "capacity" } };
  const summary = { text: "A is dead.", is_aside: false };
  const aside = { summary: { ...summary, is_aside: true }, traffic };
  assert.equal(lineOf(aside, cue, true).text, "You ask A.");
  assert.equal(lineOf({ summary, traffic }, null, true).text, "A is dead.");
  assert.equal(lineOf(aside, null, true).text, "Only 40 get through.");
  assert.equal(lineOf(aside, null, false).text, "A is dead.");
});
