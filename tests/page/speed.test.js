/** How the playback bar names a speed. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { speedWords } from "../../static/js/panels/playback/transport.js";

test("a speed is never a fraction", () => {
  const words = [0, 0.00011, 0.097, 0.4, 0.99, 5].map(speedWords);
  assert.deepEqual(words, ["stopped", "9,100× slower", "10× slower", "2.5× slower", "1×", "5× faster"]);
});
