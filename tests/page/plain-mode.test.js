/** The names that lessons and the home page give clients. `tests/test_page_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { withNames } from "../../static/js/lessons/plain-mode.js";
import { toVisitor } from "../../static/js/pages/home.js";

test("on the home page, the client is you", () => {
  assert.equal(toVisitor("Client 1"), "You");
  assert.equal(toVisitor("Client 1 gets its OK after 1 s."), "You get your OK after 1 s.");
  assert.equal(toVisitor("A is dead, so nobody answers client 1."), "A is dead, so nobody answers you.");
  assert.equal(toVisitor("x=2 OK at 5.03 s"), "x=2 OK");
});

test("a name fits its place in a label or a sentence, and other clients keep their numbers", () => {
  for (const [text, named] of [
    ["Client 2", "Shop"],
    ["Client 2 asks A to read x.", "The shop asks A to read x."],
    ["A is dead, so nobody answers client 2.", "A is dead, so nobody answers the shop."],
    ["Client 1 gets its OK after 1 s.", "Ann gets the OK after 1 s."],
    ["Client 3 gets its OK after 1 s.", "Client 3 gets its OK after 1 s."],
  ])
    assert.equal(withNames(text, ["Ann", "the shop"]), named);
});
