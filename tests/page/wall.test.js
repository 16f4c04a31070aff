/** The wall's arithmetic, and its clicker while the server is gone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Position } from "../../static/js/wall/position.js";
import { percentages } from "../../static/js/wall/vote.js";

test("the shares of a vote add up to 100, and nobody's option gets none", () => {
  assert.deepEqual(percentages([1, 1, 1, 0]), [34, 33, 33, 0]);
  assert.deepEqual(percentages([22, 11, 130, 14]), [12, 6, 74, 8]);
  assert.equal(percentages([0, 0]), null);
});

const slide = (kind) => ({ id: kind, kind });
const asking = {
  slide: slide("ask"),
  phase: "open",
  blank: false,
  following: ["run", "result"].map((kind) => ({ slide: slide(kind), go: { slide: kind } })),
};

function after(...actions) {
  const position = new Position();
  position.receive(asking);
  for (const action of actions) position.press(action);
  return position;
}

test("without the server, the clicker goes as far as the slides that were sent ahead", () => {
  assert.equal(after("next").shown.phase, "run");
  assert.equal(after("next", "ran", "next", "next").shown.slide.id, "result");
  assert.deepEqual(after("next", "next", "back", "back").shown, asking);
});

test("a blank screen comes back before the clicker goes on", () => {
  assert.equal(after("blank").shown.blank, true);
  assert.deepEqual(after("blank", "next").shown, asking);
});

test("the server catches up with the clicker, unless it has moved on itself", () => {
  const position = after("next", "next");
  assert.deepEqual(position.receive(asking), { slide: "result" });
  assert.equal(position.shown.slide.id, "result");
  assert.equal(position.receive({ ...asking, slide: slide("end") }), null);
  assert.equal(position.shown.slide.id, "end");
});
