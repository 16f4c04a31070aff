/** Checks the space-time figures of our interview answers, which `test_spacetime.py` has played. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { layOut } from "../../static/js/diagram/spacetime/layout.js";
import { modelOf } from "../../static/js/diagram/spacetime/model.js";

const { near, price, ...closings } = JSON.parse(readFileSync(process.env.RUNS, "utf8"));
const LAPTOP = { width: 850, height: 420 };
const PHONE = { width: 390, height: 290 };

function labelsOf({ picture, last, state, steps, beats }, size = LAPTOP) {
  const { played_us: playedUs, operation = null, callouts = [] } = picture;
  return layOut(modelOf({ steps, stateAt: () => state }), beats[0].at_us, {
    state: last,
    look: { ...DEFAULT_LOOK, playedUs, operation, callouts },
    size,
    measure: (text, size) => 0.55 * size * text.length,
  }).labels.placed;
}
const wordsOf = (figure) =>
  labelsOf(figure)
    .map(({ lines }) => lines.join(" "))
    .join("\n");

test("a figure leaves out the set-up write, and times reads that differ", () => {
  assert.doesNotMatch(wordsOf(near), /write|copy|ack/);
  assert.match(wordsOf(near), /x=1, after 20 ms/);
});

test("a figure keeps the write that a read waits for, and its headline is about the named operation", () => {
  for (const words of [/write x=new/, /read x, token 2/, /^C returned x=new to Client 1$/m])
    assert.match(wordsOf(price), words);
  assert.doesNotMatch(wordsOf(price), /write x=old/);
});

for (const [name, figure] of Object.entries(closings))
  test(`${name}: each callout has its place, with its words unless on a phone`, () => {
    for (const size of [LAPTOP, PHONE]) {
      const placed = labelsOf(figure, size).filter(({ number }) => number);
      assert.deepEqual(
        placed.sort((a, b) => a.number - b.number).map(({ lines }) => lines.join(" ")),
        figure.picture.callouts.map(({ text }) => (size === PHONE ? "" : text)),
      );
    }
  });
