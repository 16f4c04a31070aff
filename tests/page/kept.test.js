import assert from "node:assert/strict";
import { test } from "node:test";
import { Kept } from "../../static/js/core/kept.js";

/** Like a browser's, its keys are its own properties. */
class MemoryStorage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, text) {
    if (text.length > 10) throw new Error("Quota exceeded");
    this[key] = text;
  }
  removeItem(key) {
    delete this[key];
  }
}

test("texts stay under their prefix, and a full storage keeps the earlier text", () => {
  const storage = Object.assign(new MemoryStorage(), { theirs: "1", "a:damaged": "{" });
  const kept = new Kept("a:", () => storage);
  assert.deepEqual([kept.set("x", "[1]"), kept.set("x", "far too long a text")], [true, false]);
  assert.deepEqual([kept.parsed("x"), kept.parsed("damaged"), kept.get("theirs")], [[1], null, null]);
  assert.deepEqual(kept.names(), ["damaged", "x"]);
  kept.set("damaged", null);
  assert.deepEqual({ ...storage }, { theirs: "1", "a:x": "[1]" });
});

test("a blocked storage is empty", () => {
  const kept = new Kept("", () => assert.fail("blocked"));
  assert.deepEqual(
    [kept.set("x", "1"), kept.get("x"), kept.parsed("x"), kept.names()],
    [false, null, null, []],
  );
});
