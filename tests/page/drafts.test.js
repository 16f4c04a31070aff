/** A draft's file name and earlier versions. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileNameOf } from "../../static/js/teach/draft.js";
import { storeDraft, versionsOf } from "../../static/js/teach/stored.js";

const titled = (title) => ({ head: { title }, entries: [] });

test("a file is named after its title, in any script", () => {
  const titles = ["Réplication, semaine 2", "../复制: Репликация?", "प्रतिकृति", "?", undefined];
  assert.deepEqual(
    titles.map((title) => fileNameOf(titled(title))),
    ["réplication-semaine-2.yaml", "复制-репликация.yaml", "प्रतिकृति.yaml", "lecture.yaml", "lecture.yaml"],
  );
  assert.ok(Buffer.byteLength(`follow-the-leader-${fileNameOf(titled("𠮷".repeat(170)))} (1)`) <= 255);
});

test("storing the same draft again pushes out no earlier version", () => {
  const texts = new Map();
  const value = { getItem: (key) => texts.get(key) ?? null, setItem: (key, text) => texts.set(key, text) };
  Object.defineProperty(globalThis, "localStorage", { value });
  for (const title of ["One", ...Array(20).fill("Two")]) assert.ok(storeDraft("id", titled(title), true));
  assert.deepEqual(
    versionsOf("id").map(({ head }) => head.title),
    ["One", "Two"],
  );
});
