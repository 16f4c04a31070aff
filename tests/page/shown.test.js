/** Tests that a look hides the right parts of a state. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { shownOf } from "../../static/js/diagram/shown.js";

const LOOK = { shows: ["writes"], losses: "shown", topics: [] };

/** Return the writes that are drawn, if client 1 has lost the first and the second came from `client`. */
function drawn(client, look = LOOK) {
  const write = (id, client, lost) => ({ id, client, lost, kind: "write", background: false });
  const clients = { 1: { last: 1 }, [client]: { last: 2 } };
  const operations = { 1: write(1, "1", true), 2: write(2, client, false) };
  return Object.keys(shownOf({ run: {}, nodes: {}, clients, operations }, look).operations);
}

test("a lost write stays until its own client writes again", () => {
  assert.deepEqual(drawn("2"), ["1", "2"]);
  assert.deepEqual(drawn("1"), ["2"]);
});

test("a look that shows losses keeps them after a later write", () => {
  assert.deepEqual(drawn("1", { ...LOOK, shows: ["writes", "losses"] }), ["1", "2"]);
});
