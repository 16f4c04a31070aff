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
        assert.ok(Math.abs(drawn - counted) <= 0.5, `${node} ${kind}: ${drawn}, ${counted}`);
      }
    }
  }
});

test("the figures are the counts, whatever the dials say", () => {
  for (const view of STEPS.flat()) {
    const diagram = draw(view);
    const figure = (selector) =>
      Number(
        wordsIn(diagram, selector)
          .join()
          .match(/[\d.]+/) ?? 0,
      );
    assert.equal(wordsIn(diagram, "[data-log=A] .refused").join("") !== "", "A refused" in view.served);
    assert.equal(figure("[data-log=A] .spent.writes"), Math.round(view.served["A writes"]));
    assert.ok(Math.abs(figure(".rate-meter.writes text") - view.served["A writes"]) <= 0.9);
  }
});

test("a follower that does more writes than its leader shows a rate, and says why", () => {
  const diagram = draw(STEPS.at(-1)[0]);
  assert.deepEqual(wordsIn(diagram, "[data-log=C] .spent.writes"), ["20 writes/s"]);
  assert.match(wordsIn(diagram, ".pile[data-node=C] text").join(), /^\d+ to catch up$/);
  assert.doesNotMatch(wordsIn(diagram, ".pile[data-node=B] text").join(), /catch up/);
});

test("regular traffic's figures hold still", { skip: !isRegular }, () => {
  for (const views of STEPS) {
    const figures = views.map((view) =>
      wordsIn(draw(view), ".spent, .rate-meter text")
        .join()
        .replace(/, \d+% stale/, ""),
    );
    assert.deepEqual([...new Set(figures)], [figures[0]]);
  }
});
