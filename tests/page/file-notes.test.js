import assert from "node:assert/strict";
import { test } from "node:test";
import "./drawing.js";

const { notesOf } = await import("../../static/js/export/notes.js");

const VOTE = { label: "Say", lines: ["Take the vote."] };
const slide = (id, kind, ...notes) => ({ id, kind, html: "", speaker: { notes, right: [2] } });

test("a step's notes go with its question, and the part's with its first slide", () => {
  const why = { label: "Why not", lines: ["1: `x` is stale."] };
  const slides = [
    slide("stale/prose/1", "words", VOTE),
    { ...slide("stale/ask/bet", "ask", VOTE), question: { options: ["3", "1"] } },
    slide("stale/answer/bet", "result", VOTE, why),
  ];
  assert.deepEqual(notesOf(slides, "One.\nTwo.\n"), [
    "For this part\nOne.\nTwo.",
    "Right answer\n2: 1\n\nSay\nTake the vote.",
    "Why not\n1: x is stale.",
  ]);
});

test("without a question, each step has its notes on its first slide", () => {
  const slides = ["one/prose/1", "one/prose/2", "two/prose/1"].map((id) => slide(id, "words", VOTE));
  assert.deepEqual(notesOf(slides, ""), ["Say\nTake the vote.", "", "Say\nTake the vote."]);
});

test("a backtick without a partner stays", () => {
  assert.deepEqual(notesOf([slide("end", "end")], "`a` and ` b"), ["For this part\na and ` b"]);
});
