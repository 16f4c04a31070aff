import assert from "node:assert/strict";
import { test } from "node:test";
import { moveSlider } from "../../static/js/core/slider.js";

test("a playing slider moves four times a second, and a paused one at once", () => {
  const moves = [];
  const slider = {
    set value(value) {
      moves.push(value);
    },
  };
  for (let atMs = 0; atMs < 1000; atMs += 10) moveSlider(slider, { value: atMs }, true, atMs);
  moveSlider(slider, { value: 995 }, false, 995);
  assert.deepEqual(moves, [0, 250, 500, 750, 995]);
});
