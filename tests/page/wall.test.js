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
  item: 1,
  slide: slide("ask"),
  phase: "open",
  blank: false,
  following: ["run", "result"].map((kind) => ({ slide: slide(kind), go: { item: 1, slide: kind } })),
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

test("without the server, a vote's split stays on its own slides only", () => {
  const stop = (id, question) => ({ slide: { id, question }, go: { item: 1, slide: id } });
  const [ask, ...following] = [
    stop("ask", { id: "a" }),
    stop("answer", { id: "a" }),
    stop("next", { id: "b" }),
  ];
  const position = new Position();
  position.receive({ ...asking, slide: ask.slide, vote: { counts: [1, 2] }, following });
  const votes = following.map(() => position.press("next") && position.shown.vote);
  assert.deepEqual(votes, [{ counts: [1, 2] }, null]);
});

test("a blank screen comes back before the clicker goes on", () => {
  assert.equal(after("blank").shown.blank, true);
  assert.deepEqual(after("blank", "next").shown, asking);
});

test("the server catches up with the clicker, unless it has moved on itself", () => {
  const position = after("next", "next");
  position.receive(asking);
  position.receive({ ...asking, slide: slide("run") }, true);
  assert.deepEqual(position.own.go, { item: 1, slide: "result" });
  assert.equal(position.shown.slide.id, "result");
  position.receive({ ...asking, slide: slide("end") });
  assert.equal(position.shown.slide.id, "end");
});

test("pages go on to the end and back, around the slides that were sent ahead", () => {
  const stop = (item, id, pdf) => ({ slide: { id, pdf }, go: { item, slide: id }, is_page: !!pdf });
  const page = (item, digest, page) => stop(item, digest + page, { digest, page });
  const position = after();
  position.outline = [page(0, "a", 1), stop(1, "left-out"), page(2, "a", 2), page(3, "b", 2)];
  const walk = (action) => (position.press(action) ? [position.shown.slide.id, ...walk(action)] : []);
  assert.deepEqual(walk("next"), ["run", "result", "a2", "b2"]);
  assert.deepEqual([position.page(2).slide.id, position.page(1)], ["b2", undefined]);
  assert.deepEqual(walk("back"), ["a2", "result", "ask", "a1"]);
  assert.equal(position.page(2).slide.id, "a2");
});
