/** A learner's progress across rewordings and versions. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test, { beforeEach } from "node:test";

import { masteryOf, nextNumber, noteAnswer } from "../../static/js/learner/mastery.js";
import { exported, imported } from "../../static/js/learner/progress-file.js";
import * as progress from "../../static/js/learner/progress.js";
import { dueWords, goneWords, sortDue, waitingWords } from "../../static/js/lessons/review-words.js";

const { DAY_MS, load, update } = progress;
const storage = new Map();
Object.defineProperty(globalThis, "localStorage", {
  value: { getItem: (key) => storage.get(key) ?? null, setItem: (key, text) => storage.set(key, text) },
});
beforeEach(() => storage.clear());

const save = (parts) => storage.set("progress", JSON.stringify({ version: 1, ...parts }));
const saved = () => JSON.parse(storage.get("progress"));
const done = (at = 1) => ({ done: true, tries: 0, hints: 0, prediction: null, seen: 1, at });
const quiz = (due, stage = 0) => ({ stage, due, correct: "a", whys: {} });
const finish = (key) => update((all) => (progress.stepRecord(all, key).done = true));
const LAG = { id: "lag", rev: "3", steps: ["moved", "bet", "flat", "keep"], formerly: {} };

test("steps count under any rev, each once", () => {
  const steps = { "lag/bet@1": done(), "lag/bet@2": done(7), "lag/flat@2": done(), "other/keep@3": done(9) };
  save({ steps: { ...steps, "lag/moved@2": { ...done(), done: false }, "lag/gone@2": done() } });
  const summary = { at: 7, isFinished: false, news: [], stoppedAt: "bet" };
  assert.deepEqual(progress.summaryOf(load(), LAG), { ...summary, done: ["bet", "flat"], isUpdated: true });
  finish("lag/keep@3");
  assert.deepEqual(progress.summaryOf(load(), LAG), {
    ...summary,
    done: ["bet", "flat", "keep"],
    isUpdated: false,
  });
});

const FLAT = { id: "flat", title: "A flat line", rev: 3 };
const summaryAfter = (steps) => {
  save({ steps });
  return progress.summaryOf(load(), { ...LAG, added: [FLAT] });
};
const open = (at) => ({ ...done(at), done: false });
const withoutFlat = (rev) => ({
  [`lag/moved@${rev}`]: done(1),
  [`lag/bet@${rev}`]: done(2),
  [`lag/keep@${rev}`]: done(3),
});

test("a finished lesson stays finished when it gains a step, and opens there", () => {
  for (const visit of [{}, { "lag/flat@3": open(4) }]) {
    const summary = summaryAfter({ ...withoutFlat(2), ...visit });
    assert.deepEqual([summary.isFinished, summary.news], [true, [FLAT]]);
    assert.equal(progress.stepToResume(summary, LAG.steps), "flat");
  }
  const summary = summaryAfter({ ...withoutFlat(2), "lag/flat@3": done(4), "lag/keep@3": done(5) });
  assert.deepEqual([summary.news, progress.stepToResume(summary, LAG.steps)], [[], undefined]);
});

test("skipping a step doesn't finish a lesson that had it", () => {
  assert.equal(summaryAfter(withoutFlat(3)).isFinished, false);
  assert.equal(summaryAfter({ ...withoutFlat(3), "lag/moved@2": done() }).isFinished, false);
  assert.equal(summaryAfter({ "lag/keep@2": done() }).isFinished, false);
});

test("a lesson opens where the learner stopped, and continues from there", () => {
  const passed = { ...done(9), seen: 0 };
  const summary = summaryAfter({ "lag/moved@3": passed, "lag/bet@3": open(2), "lag/flat@3": done(8) });
  assert.equal(progress.stepToResume(summary, LAG.steps), "flat");
  assert.equal(progress.stepToContinue(summary, LAG.steps), "flat");
  assert.equal(progress.stepToContinue(summary, ["moved", "bet", "keep"], ["flat"]), "flat");
  const atEnd = summaryAfter({ "lag/bet@3": open(2), "lag/keep@3": done(8) });
  assert.equal(progress.stepToContinue(atEnd, LAG.steps), "moved");
  assert.equal(progress.stepToContinue(summaryAfter(withoutFlat(3)), LAG.steps), "flat");
  assert.equal(progress.stepToResume(summaryAfter({}), LAG.steps), undefined);
});

test("a former step counts for its successor, also from another lesson", () => {
  save({ steps: { "lag/drain@2": done(4), "failover/outage@1": done(9) } });
  const formerly = { "lag/drain": "bet", "failover/outage": "keep" };
  const { done: steps, at } = progress.summaryOf(load(), { ...LAG, formerly });
  assert.deepEqual([steps, at], [["bet", "keep"], 4]);
});

test("a best score from another rev is shown as that, until the challenge is solved again", () => {
  save({
    challenges: { "two@1": { best: 1, at: 1 }, "two@2": { best: 2, at: 2 }, "twos@3": { best: 9, at: 9 } },
  });
  assert.deepEqual(progress.bestOf(load(), "two", 3), { commands: 2, isEarlier: true });
  for (const commands of [4, 5]) update((all) => progress.score(all, "two", 3, commands, 10));
  assert.deepEqual(progress.bestOf(load(), "two", 3), { commands: 4, isEarlier: false });
  assert.equal(saved().challenges["two@1"].best, 1);
});

test("saving keeps every row and field that this version can't read", () => {
  const odd = {
    steps: { "unknown/step@9": done(), "No Key": 7, "lag/bet@3": { ...done(), done: false, mood: "good" } },
    challenges: { "two@1": { best: 0, at: 1 } },
    badges: ["first"],
  };
  save(odd);
  assert.deepEqual(Object.keys(load().steps), ["unknown/step@9", "lag/bet@3"]);
  finish("lag/bet@3");
  odd.steps["lag/bet@3"].done = true;
  assert.deepEqual(saved(), {
    version: 1,
    quizzes: {},
    drills: {},
    follow_ups: {},
    cases: {},
    plans: {},
    lab: {},
    practice: {},
    ...odd,
  });
});

test("progress from a newer version is left untouched, and can still be saved to a file", () => {
  const text = '{"version":2,"steps":[["lag","bet"]]}';
  storage.set("progress", text);
  assert.equal(finish("lag/bet@3"), false);
  assert.match(imported('{"version":1}'), /Nothing was changed/);
  assert.deepEqual([...storage], [["progress", text]]);
  assert.deepEqual(JSON.parse(exported()), JSON.parse(text));
});

test("a file from a newer version says so", () => {
  assert.match(imported('{"version":2}'), /^This file is from a newer version .* Nothing was changed\.$/);
  assert.equal(storage.size, 0);
});

test("damaged progress is set aside before anything replaces it", () => {
  for (const text of ['{"version":1,"steps":{"lag/b', '{"version":1,"steps":[]}', "[]"]) {
    storage.set("progress", text);
    finish("lag/bet@3");
    assert.equal(storage.get("progress-damaged"), text);
    assert.equal(load().steps["lag/bet@3"].done, true);
  }
});

test("a file counts a step once", () => {
  const steps = { "lag/bet@1": done(), "lag/bet@2": done() };
  const text = JSON.stringify({ version: 1, steps, quizzes: { "lag/bet@1#why": quiz(1) } });
  assert.equal(imported(text), "Added: 1 step done, 1 quiz item.");
  assert.deepEqual(load().steps, steps);
});

test("a quiz question has one schedule, whichever steps and revs it was saved under", () => {
  save({
    quizzes: { "log/end@1#away": quiz(5, 1), "log/recall@2#away": quiz(DAY_MS), "log/end@1#two": quiz(2) },
  });
  update((all) => progress.learn(all, "log/recall@3#away", "a", {}, 10));
  assert.equal(Object.keys(load().quizzes).length, 3);
  assert.deepEqual(progress.due(load(), 10), ["log#two", "log#away"]);
  assert.equal(progress.returning(load(), 10), null);
  update((all) => progress.review(all, "log#away", true, 10));
  assert.deepEqual(progress.due(load(), 8 * DAY_MS), ["log#two"]);
  assert.equal(progress.returning(load(), 10).count, 1);
  update((all) => progress.forget(all, "log#away"));
  assert.deepEqual(Object.keys(saved().quizzes), ["log/end@1#two"]);
});

test("only questions that can be asked are counted as due; the others are explained", () => {
  const names = ["log#away", "log#two", "mine#one", "unknown#one"];
  const found = { quizzes: { "log#away": {} }, successors: {}, unreadable: ["mine"] };
  assert.deepEqual(sortDue(names, found), {
    ready: ["log#away"],
    waiting: ["mine#one"],
    gone: ["log#two", "unknown#one"],
  });
  assert.deepEqual(sortDue(names, null), { ready: [], waiting: names, gone: [] });
  assert.equal(dueWords(1, null), "1 question is due for review.");
  assert.equal(
    waitingWords(1, found),
    "1 question will have to wait, because its lesson can’t be shown right now.",
  );
  assert.match(waitingWords(4, null), /^4 questions are due for review, but the server isn’t responding\./);
  assert.equal(
    goneWords(2, 0),
    "2 questions that you answered are no longer in the lessons, so we can’t ask them again.",
  );
});

test("an answer counts once, however often its score changes, and names the points it missed", () => {
  save({ drills: { cap: { score: 1, of: 3, at: 5, times: 2 } } });
  assert.deepEqual(load().drills.cap, { score: 1, of: 3, at: 5, times: 2, missed: [] });
  const earlier = load().drills.cap;
  progress.scoreAnswer("cap", ["a", "b", "c"], [true, false, false], earlier);
  progress.scoreAnswer("cap", ["a", "b", "c"], [true, true, false], earlier);
  const { at, ...rest } = load().drills.cap;
  assert.deepEqual(rest, { score: 2, of: 3, times: 3, missed: ["c"], blank: false });
  assert.ok(at > 5);
});

test("an answer that isn't checked leaves the earlier score, or none", () => {
  const earlier = { score: 1, of: 3, at: 5, times: 2, missed: ["a"], blank: false };
  for (const before of [earlier, null]) {
    save({ drills: {} });
    progress.scoreAnswer("cap", ["a", "b"], [true, false], before);
    progress.scoreAnswer("cap", ["a", "b"], null, before);
    assert.deepEqual(load().drills.cap ?? null, before);
  }
});

test("no points is a score, which neither makes a question done nor undoes that, even in a merge", () => {
  const done = { score: 2, of: 2, at: 5, times: 1 };
  for (const earlier of [done, null]) {
    save({ drills: {} });
    progress.scoreAnswer("cap", ["a", "b"], [false, false], earlier);
    assert.deepEqual([load().drills.cap.score, load().drills.cap.blank], [0, earlier === null]);
  }
  imported(JSON.stringify({ version: 1, drills: { cap: done } }));
  assert.deepEqual([load().drills.cap.score, load().drills.cap.blank], [0, false]);
});

test("a later answer without points only leaves a question open if it's open on both devices", () => {
  const later = { score: 0, of: 2, at: 9, times: 1, blank: true };
  for (const [own, blank] of [
    [{ score: 2, blank: false }, false],
    [{ score: 2 }, false],
    [{ score: 0, blank: true }, true],
  ]) {
    save({ drills: { cap: { of: 2, at: 5, times: 1, ...own } } });
    imported(JSON.stringify({ version: 1, drills: { cap: later } }));
    assert.deepEqual(load().drills.cap, { ...later, missed: [], blank });
  }
});

test("a merge keeps the follow-ups of both devices, and the later rating of each", () => {
  const one = { "cap/1": { had: true, at: 1 }, "cap/2": { had: true, at: 1 } };
  const other = { "cap/1": { had: false, at: 2 }, "cap/3": { had: true, at: 2 } };
  for (const [own, incoming] of [
    [one, other],
    [other, one],
  ]) {
    save({ follow_ups: own });
    imported(JSON.stringify({ version: 1, follow_ups: incoming }));
    assert.deepEqual(load().follow_ups, { ...one, ...other });
  }
});

test("a debrief keeps the last levels until a new one is chosen", () => {
  save({ cases: { shop: { levels: { ask: "junior", fail: "staff", odd: "boss" }, at: 5, times: 1 } } });
  const score = progress.caseScorer("shop");
  score({});
  assert.deepEqual(load().cases.shop.levels, { ask: "junior", fail: "staff" });
  score({ ask: "senior" });
  assert.deepEqual([load().cases.shop.levels, load().cases.shop.times], [{ ask: "senior" }, 2]);
});

test("of two self-scores or plans the later one wins, in either direction", () => {
  const older = {
    drills: { cap: { score: 3, of: 3, at: 1, times: 4, missed: [] } },
    cases: { shop: { levels: { ask: "staff" }, at: 1, times: 3 } },
    plans: { interview: { date: "2027-01-31", at: 1, day: "2027-01-29", share: ["question/cap"] } },
  };
  const newer = {
    drills: { cap: { score: 2, of: 3, at: 2, times: 1, missed: ["number"] } },
    cases: { shop: { levels: { ask: "junior" }, at: 2, times: 1 } },
    plans: { interview: { date: null, at: 2, day: null, share: [] } },
  };
  for (const [own, incoming] of [
    [older, newer],
    [newer, older],
  ]) {
    save(own);
    assert.match(
      imported(JSON.stringify({ version: 1, ...incoming })),
      /1 interview answer, 1 design case\.$/,
    );
    assert.deepEqual(load().drills.cap, { ...newer.drills.cap, times: 4 });
    assert.deepEqual(load().cases.shop, { ...newer.cases.shop, times: 3 });
    assert.deepEqual(load().plans, newer.plans);
  }
});

test("a file whose plan has no real date changes nothing", () => {
  for (const date of ["2027-02-31", "2027-13-01", "soon", 7])
    assert.match(
      imported(JSON.stringify({ version: 1, plans: { interview: { date } } })),
      /isn’t a date\. Nothing/,
    );
  assert.equal(storage.size, 0);
});

test("a merge keeps both versions of a lab's code, and the editor gets the one that passed", () => {
  const passed = { code: "a = 1", passed: true, hints: 2, at: 1 };
  const later = { code: "a = 2", passed: false, hints: 0, at: 2 };
  const add = (row) => imported(JSON.stringify({ version: 1, lab: { 3: row } }));
  for (const [own, incoming, merged] of [
    [passed, later, { ...passed, others: ["a = 2"] }],
    [later, passed, { ...passed, others: ["a = 2"] }],
    [{ ...passed, passed: false }, later, { ...later, hints: 2, others: ["a = 1"] }],
    [
      { ...later, others: ["a = 3"] },
      { ...passed, others: ["a = 2"] },
      { ...passed, others: ["a = 2", "a = 3"] },
    ],
  ]) {
    save({ lab: { 3: own } });
    for (const _ of ["once", "again"]) {
      assert.match(add(incoming), /1 lab stage. .* the lab offers both versions/);
      assert.deepEqual(load().lab, { 3: merged });
    }
  }
  save({ lab: { 3: later } });
  assert.doesNotMatch(add({ code: null, passed: true, hints: 1, at: 9 }), /both/);
  assert.deepEqual(load().lab, { 3: { ...later, passed: true, hints: 1 } });
});

const practise = (number, answer, correct, { text = `After ${number} s`, hard = true } = {}) =>
  update((all) => noteAnswer(all, "ok-wait", number, { answer, text, hard }, correct, 5));
const mastery = () => masteryOf(load(), "ok-wait", "a node is down");

test("mastery needs the hard case within the streak, and the next question has it", () => {
  const next = () => nextNumber(load(), "ok-wait", 2, 500, [1, 9]);
  practise(1, "a", ["a"]);
  assert.equal(next(), 3);
  practise(2, "a", ["b"]);
  for (const [place, answer] of [..."abc"].entries()) practise(place + 3, answer, [answer], { hard: false });
  assert.equal(mastery().says, "3 right in a row");
  assert.equal(mastery().needs, "Mastery also needs one in which a node is down.");
  assert.equal(next(), 9);
  practise(9, "a", ["a"]);
  assert.deepEqual([mastery().isMastered, mastery().needs], [true, ""]);
});

test("no option earns mastery alone, by its position or by its words", () => {
  for (let number = 1; number < 9; number++) practise(number, "d", ["d"]);
  assert.equal(mastery().needs, "Mastery also needs one with a different answer.");
  storage.clear();
  for (const [place, answer] of [..."abab"].entries())
    practise(place + 1, answer, [answer], { text: "Only B" });
  assert.equal(mastery().isMastered, false);
  const file = exported();
  storage.clear();
  imported(file);
  assert.equal(mastery().isMastered, false);
});

test("mastery from a release that only counted the streak stays, also beside other answers", () => {
  const rows = [1, 2, 3].map((streak) => [`ok-wait-${streak}`, { answer: "d", streak, at: streak }]);
  const earlier = { version: 1, practice: Object.fromEntries(rows) };
  save(earlier);
  practise(4, "a", ["b"]);
  assert.equal(mastery().says, "✓ Mastered");
  storage.clear();
  for (const number of [4, 2, 1, 3]) practise(number, "d", ["d"]);
  imported(JSON.stringify(earlier));
  assert.equal(mastery().isMastered, true);
});

test("a kind is mastered after three right in a row, and stays so on another device", () => {
  for (const [number, answer] of [..."aabaa"].entries()) practise(number + 1, answer, ["a"]);
  assert.equal(mastery().says, "2 of 3 right in a row");
  practise(6, "c", ["c"]);
  practise(7, "b", ["a"]);
  const file = exported();
  storage.clear();
  practise(6, "b", ["a"]);
  assert.match(imported(file), /7 practice questions/);
  assert.equal(mastery().says, "✓ Mastered");
  assert.equal(masteryOf(load(), "who-can-win").answered, 0);
});

test("only a practice question's first answer counts, even if its run was abandoned", () => {
  for (let time = 0; time < 3; time++) practise(1, "a", ["a"]);
  assert.equal(mastery().streak, 1);
  practise(2, "b", undefined);
  practise(2, "a", ["a"]);
  assert.equal(mastery().streak, 0);
  assert.deepEqual(
    [0, 3, 4].map((after) => nextNumber(load(), "ok-wait", after, 4)),
    [3, 4, 3],
  );
});
