/** Holds the drawn columns against the operations that were served. `test_shares.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { drawerFor, shownIn, wordsIn } from "./drawing.js";

const STEPS = JSON.parse(readFileSync(process.env.STEPS, "utf8"));
const draw = drawerFor([1010, 369]);
const isRegular = STEPS[0][0].state.settings.arrivals === "regular";

test("each share is as high as the work that was done", () => {
  for (const { served, ...view } of STEPS.flat()) {
    const diagram = draw(view);
    for (const node of Object.keys(view.state.nodes)) {
      const height = (part) => shownIn(diagram, `[data-log=${node}] ${part}`)[0]?.getAttribute("height") ?? 0;
      for (const kind of ["writes", "reads"]) {
        const drawn = (view.state.settings.capacity * height(`.level.${kind}`)) / height(".tank");
        const counted = served[`${node} ${kind}`] ?? 0;
        assert.ok(
          Math.abs(drawn - counted) <= (isRegular ? 0.6 : 1.4),
          `${node} ${kind}: ${drawn}, ${counted}`,
        );
      }
    }
  }
});

test("the figures add up, and agree with the dials", () => {
  for (const view of STEPS.flat()) {
    const diagram = draw(view);
    const [through, offered] = wordsIn(diagram, ".through")[0].match(/\d+/g).map(Number);
    const refused = Number(wordsIn(diagram, ".work .refused").join().match(/\d+/) ?? 0);
    assert.equal(through + refused, offered);
    assert.ok(Math.abs(refused - (view.served["A refused"] ?? 0)) < 4);
    if (refused === 0) assert.equal(wordsIn(diagram, ".spent.writes")[0], "4 writes");
  }
});

test("regular traffic's figures hold still", { skip: !isRegular }, () => {
  for (const views of STEPS) {
    const figures = views.map((view) => wordsIn(draw(view), ".spent, .through, .work .refused").join());
    assert.deepEqual([...new Set(figures)], [figures[0]]);
  }
});
