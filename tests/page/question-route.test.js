/** Tests where a question's buttons lead, and when it counts as done. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { onwardWords, screenAfter, screenBefore } from "../../static/js/interview/question/route.js";
import { resultsOf, statusOf, statusWords } from "../../static/js/interview/status.js";
import { isWeak } from "../../static/js/interview/plan.js";
import { nothing } from "../../static/js/learner/progress-format.js";

const screen = (id, kind, stage, request = {}, topic = stage) => ({ id, kind, stage, topic, request });
const SCREENS = [
  screen("start", "start", "Watch", null),
  screen("one", "sentence", "Watch"),
  screen("closing", "sketch", "Watch"),
  screen("say", "ask", "Say it"),
  screen("try", "ask", "Say it", null),
  screen("check", "compare", "Say it"),
  screen("bet", "cluster", "Go deeper", null, "Predict"),
  screen("more", "follow-up", "Go deeper", null, "Follow-ups"),
];
const named = (id) => SCREENS.find((each) => each.id === id);

/** Return the words of each press, from a screen to the question's end. */
function presses(from, visit) {
  const next = screenAfter(SCREENS, named(from), visit);
  return next ? [onwardWords(named(from), next), ...presses(next.id, visit)] : [];
}

test("the main button ends after the check, unless every step counts", () => {
  const usual = ["Sum it up", "Now you say it", "Check my answer"];
  assert.deepEqual(presses("one", { isWatched: true }), usual);
  assert.deepEqual(presses("try", { isWatched: false }), ["Check my answer"]);
  assert.deepEqual(presses("one", { isWatched: true, needsAll: true }), [
    ...usual,
    "Go deeper",
    "Next: Follow-ups",
  ]);
  assert.equal(screenAfter(SCREENS, named("check"), { isWatched: false, needsAll: true }).id, "one");
});

test("the check leads to a follow-up, whose Back leads to the check", () => {
  const followUp = screen("answer.more", "follow-up", "Say it");
  assert.equal(screenAfter(SCREENS, named("check"), { followUp }), followUp);
  assert.equal(screenAfter(SCREENS, followUp, { followUp: null }), null);
  assert.equal(screenAfter(SCREENS, named("check"), { followUp, needsAll: true, isWatched: true }).id, "bet");
  assert.equal(screenBefore(SCREENS, followUp, {}).id, "check");
});

test("a missed follow-up makes an answer weak, unless the question no longer has it", () => {
  const progress = nothing();
  progress.drills.a = progress.drills.b = { score: 3, of: 3, at: 1 };
  for (const key of ["a/2", "b/3", "c/1"]) progress.follow_ups[key] = { had: false, at: 2 };
  const results = resultsOf(
    progress,
    [..."abcd"].map((id) => ({ id, followUps: 2 })),
  );
  assert.deepEqual(
    [..."abcd"].filter((id) => isWeak(results[id])),
    ["a", "c"],
  );
});

test("Back retraces the way that the candidate came", () => {
  const back = (from, ask) => screenBefore(SCREENS, named(from), { ask: named(ask) })?.id;
  assert.deepEqual([back("check", "say"), back("say", "say")], ["say", "closing"]);
  assert.deepEqual(
    [back("check", "try"), back("try", "try"), back("start", "try")],
    ["try", "start", undefined],
  );
});

test("a question is done once it's scored, or if all its steps were done", () => {
  const steps = ["say", "answer", "more"];
  const question = { id: "constructor", rev: "1", steps, formerly: {}, watched: ["answer"] };
  const status = (steps, score) => {
    const progress = nothing();
    for (const step of steps) progress.steps[`constructor/${step}@1`] = { done: true, at: 1 };
    if (score) progress.drills.constructor = score;
    const found = statusOf(progress, question);
    return [statusWords(found), found.isDone];
  };
  assert.deepEqual(status([]), ["", false]);
  assert.deepEqual(status(["answer", "more"]), ["watched", false]);
  assert.deepEqual(status(["say", "answer"]), ["watched · said · not checked", false]);
  assert.deepEqual(status([], { score: 2, of: 3 }), ["2 of 3 points", true]);
  assert.deepEqual(status([], { score: 0, of: 3 }), ["0 of 3 points", true]);
  assert.deepEqual(status([], { score: 0, of: 3, blank: true }), ["0 of 3 points", false]);
  assert.deepEqual(status(["say", "answer", "more"]), ["watched · said", true]);
});
