/** The colours of an animation's frames. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { indexed, UNCHANGED } from "../../static/js/export/palette.js";

const [INK, NODE, COLUMN] = [0xff000000, 0xfffaeee3, 0xfff8f1ea];

test("a moving shape leaves no trail, even on two fills that are almost alike", () => {
  const before = Uint32Array.of(NODE, INK, INK, INK, COLUMN);
  const { palette, indices } = indexed(Uint32Array.of(NODE, NODE, NODE, COLUMN, COLUMN), before);
  const colours = [...indices].map((index) => (index === UNCHANGED ? "" : String(palette[index])));
  assert.deepEqual(colours, ["", "227,238,250", "227,238,250", "234,241,248", ""]);
});
