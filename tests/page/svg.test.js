import assert from "node:assert/strict";
import { test } from "node:test";
import { Keyed } from "../../static/js/diagram/svg.js";

test("a new item takes over the figure of one that has just left, and only the rest are hidden", () => {
  const made = [];
  const figures = new Keyed(() => {
    const root = new Map();
    Object.assign(root, { getAttribute: root.get, setAttribute: root.set, removeAttribute: root.delete });
    made.push(root);
    return { root };
  });
  for (const items of ["abc", "cde", "f", "fg", "", "hij"]) {
    figures.update(items, String, ({ root }, item) => root.set("item", item));
    const shown = made.filter((root) => !root.has("display")).map((root) => root.get("item"));
    assert.deepEqual(shown.sort(), [...items]);
  }
  assert.equal(made.length, 3);
});
