/** How an interview question's steps become screens. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { screensOf, stagesOf } from "../../static/js/interview/question/screens.js";

/** Turn `{ step: "kind:id,id kind" }` into screens. A block's part is its own text. */
const screens = (steps) =>
  screensOf(
    Object.entries(steps).map(([id, blocks]) => ({
      id,
      blocks: blocks.split(" ").map((part) => {
        const [kind, ids = kind] = part.split(":");
        return { kind, ids: kind === "text" ? [] : ids.split(","), part };
      }),
    })),
  );
const addresses = (all) => all.map(({ step, id }) => `${step}/${id}`);

test("the usual steps become seven stages, with the follow-ups before what a senior adds", () => {
  const all = screens({
    say: "text",
    answer: "short_answer:a,b",
    bet: "text activity:bet activity:run text",
    again: "activity:second",
    hidden: "hides:c text",
    more: "senior follow-up:f1 text follow-up:f2 text quiz:q",
  });
  assert.deepEqual(
    stagesOf(all).map(({ name, screens }) => [name, ...addresses(screens)].join(" ")),
    [
      "Answer say/question",
      "Compare say/compare",
      "Play answer/a answer/b",
      "Predict bet/bet again/second",
      "What it hides hidden/c",
      "Follow-ups more/f1 more/f2",
      "Wrap-up more/senior more/q",
    ],
  );
});

test("a first step with something to do comes after the bare question", () => {
  const all = screens({ all: "text:intro activity:bet quiz:q short_answer:a text:after" });
  assert.deepEqual(addresses(all), ["all/question", "all/compare", "all/bet", "all/a"]);
  assert.deepEqual(
    all.map(({ parts }) => parts),
    [[], [], ["text:intro", "activity:bet", "quiz:q"], ["short_answer:a", "text:after"]],
  );
});

test("every block is on some screen, in any order of blocks", () => {
  const kinds = ["text", "short_answer", "hides", "follow-up", "senior", "quiz", "activity", "task"];
  for (const a of kinds)
    for (const b of kinds)
      for (const c of kinds) {
        const blocks = [`${a}:1`, `${b}:2`, `${c}:3`];
        for (const steps of [{ one: blocks.join(" ") }, { one: blocks[0], two: blocks.slice(1).join(" ") }]) {
          const all = screens(steps);
          assert.deepEqual(new Set(all.flatMap(({ parts }) => parts)), new Set(blocks), blocks.join(" "));
          assert.deepEqual(new Set(all.map(({ step }) => step)), new Set(Object.keys(steps)));
        }
      }
});
