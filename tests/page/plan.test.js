/** The interview plan's days and the drill's order. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { dateInWords, dateOf, daysBetween, plusDays, startOf } from "../../static/js/interview/dates.js";
import { nextQuestion } from "../../static/js/interview/drill-order.js";
import {
  closingSheet,
  minutesOf,
  nameOf,
  readDays,
  schedule,
  shareOfToday,
  wishesOf,
} from "../../static/js/interview/plan.js";

const task = (id, more) => ({
  kind: "question",
  id,
  minutes: 8,
  level: 2,
  system: "",
  isFirst: false,
  isDone: false,
  ...more,
});
const TASKS = [
  ...["a", "b", "c"].map((id) => task(id, { kind: "case", minutes: 35 })),
  ...Array.from({ length: 33 }, (_, n) =>
    task(`q${n}`, { minutes: 6 + (n % 5), level: 4 - (n % 3), isFirst: n % 4 === 1 }),
  ),
];
const USUAL = wishesOf({});
const FIRST = TASKS.filter(({ isFirst }) => isFirst);
const names = (tasks) => tasks.map(nameOf);
const ids = (tasks) => tasks.map(({ id }) => id);
const scored = (score, at = 1) => ({ score, of: 4, at, times: 1, missed: [] });

test("every open task is on one day or left out, the first ones come first, and no day is too long", () => {
  const tasks = TASKS.map((each) => ({ ...each, isDone: each.id === "q0" }));
  for (const dayCount of [...Array(40).keys(), 365]) {
    const { days, leftOut } = schedule(tasks, dayCount, USUAL);
    const all = names([...days.flat(), ...leftOut]);
    assert.equal(days.length, dayCount);
    assert.deepEqual(all.toSorted(), names(tasks.filter(({ isDone }) => !isDone)).sort());
    assert.deepEqual(all.slice(0, 8), names(FIRST));
    assert.ok(days.every((day) => minutesOf(day) <= 110));
    assert.equal(leftOut.length > 0, dayCount < 5);
    if (dayCount > 1) assert.deepEqual(days.at(-1), []);
  }
});

test("a week's days are about equally long, with a case on three of them", () => {
  const days = schedule(TASKS, 7, USUAL).days.slice(0, -1);
  for (const day of days) assert.ok(Math.abs(minutesOf(day) - minutesOf(TASKS) / 6) <= 35 / 2 + 4);
  assert.equal(days.filter((day) => day.some(({ kind }) => kind === "case")).length, 3);
});

test("too few days leave out the hardest questions, and a single day still has the first ones", () => {
  const { days, leftOut } = schedule(TASKS, 4, USUAL);
  assert.equal(days.flat().filter(({ kind }) => kind === "case").length, 3);
  assert.ok(leftOut.every(({ level }) => level === 4));
  assert.deepEqual(schedule(TASKS, 1, USUAL).days[0].slice(0, 8), FIRST);
  assert.deepEqual(names(schedule([task("long", { minutes: 300 })], 2, USUAL).days[0]), ["question/long"]);
});

test("a day keeps to the person's time, and never has two cases", () => {
  const drills = { q0: scored(1), q2: scored(1), q3: scored(1) };
  for (const minutes of [30, 60, 90, 120, 240])
    for (let dayCount = 1; dayCount < 30; dayCount++) {
      const wishes = wishesOf({ minutes });
      const { days, leftOut } = schedule(TASKS, dayCount, wishes);
      assert.deepEqual(ids([...days.flat(), ...leftOut]).sort(), ids(TASKS).sort());
      for (const day of [...days, shareOfToday(TASKS, drills, dayCount, 100, wishes)]) {
        assert.ok(minutesOf(day) <= minutes || day.length === 1);
        assert.ok(day.filter(({ kind }) => kind === "case").length <= 1);
      }
    }
  assert.ok(schedule(TASKS, 4, wishesOf({ minutes: 60 })).leftOut.length > 0);
  assert.deepEqual(schedule(TASKS, 4, wishesOf({ minutes: 240 })).leftOut, []);
});

test("the level and the stack choose the questions and their order", () => {
  const tasks = [
    task("kafka", { system: "kafka", level: 3 }),
    task("easy", { level: 1 }),
    task("hard", { level: 4 }),
    task("mysql", { system: "mysql", level: 3 }),
    task("first", { level: 3, isFirst: true }),
  ];
  const planned = (dayCount, wishes) =>
    schedule(tasks, dayCount, wishesOf(wishes))
      .days.flat()
      .map(({ id }) => id)
      .join(" ");
  assert.equal(planned(9, {}), "first kafka easy hard mysql");
  assert.equal(planned(9, { stack: "mysql" }), "first mysql easy hard kafka");
  assert.equal(planned(9, { level: "junior", stack: "mysql" }), "first mysql easy");
  assert.equal(planned(9, { level: "senior" }), "first kafka easy mysql");
  assert.equal(planned(2, { level: "staff", minutes: 30 }), "first hard");
  assert.equal(planned(2, { level: "senior", minutes: 30 }), "first easy");
});

test("one evening has all the concepts, then the stack's durability and, from senior level, one case", () => {
  const tasks = [
    ...TASKS.map((each) => ({ ...each, minutes: each.kind === "case" ? 35 : 12 })),
    task("sync-or-async"),
    task("other", { system: "kafka" }),
    task("acks-all", { system: "kafka", level: 3 }),
  ];
  const evening = (level, from = tasks) =>
    shareOfToday(from, {}, 1, 100, wishesOf({ level, stack: "kafka" })).map(({ id }) => id);
  for (const level of [null, "junior", "senior", "staff"]) {
    assert.deepEqual(evening(level).slice(0, 10), [
      ...FIRST.map(({ id }) => id),
      "acks-all",
      "sync-or-async",
    ]);
    assert.equal(evening(level).at(-1) === "a", level === "senior" || level === "staff");
  }
  const afterOneCase = tasks.map((each) => ({ ...each, isDone: each.id === "b" }));
  assert.ok(!evening("senior", afterOneCase).includes("a"));
});

test("three hours hold a dozen questions with their follow-ups, the reading and a case", () => {
  const next = ["find-the-leader", "writes-in-flight", "what-to-monitor"];
  const usual = ["prevent-split-brain", "sync-or-async", "diagnose-lag", "give-read-your-writes"];
  const deep = (id, more) => task(id, { minutes: 10, followUps: 4, ...more });
  const tasks = [
    task("case", { kind: "case", minutes: 35 }),
    ...[..."123456"].map((id) => deep(id, { isFirst: true })),
    ...["other", ...usual, ...next].map((id) => deep(id)),
    deep("kafka-replication", { system: "kafka" }),
    deep("semi-sync-loss", { system: "mysql" }),
    task("mistakes", { kind: "reading", minutes: 12, level: 0 }),
  ];
  const evening = (wishes, from = tasks) =>
    shareOfToday(from, {}, 1, 100, wishesOf({ minutes: 180, ...wishes }));
  const end = [...usual.slice(0, 2), "mistakes", "case"];
  for (const [stack, own] of [
    [null, "kafka-replication"],
    ["kafka", "kafka-replication"],
    ["mysql", "semi-sync-loss"],
  ]) {
    assert.deepEqual(ids(evening({ stack })), [..."123456", ...next, own, ...end]);
    assert.equal(evening({ stack }).filter(({ kind }) => kind === "question").length, 12);
  }
  const without = tasks.filter(({ id }) => !next.includes(id) && id !== "kafka-replication");
  assert.deepEqual(ids(evening({}, without)).slice(6, 10), usual);
  // With less time, the last questions lose follow-ups before any is left out.
  const kinds = evening({ minutes: 120 }).map(({ kind }) => kind);
  assert.deepEqual(kinds, [...Array(8).fill("question"), ...Array(4).fill("short")]);
});

test("three hours earn the reading and a case, even if they're spread over several days", () => {
  const tasks = [
    task("case", { kind: "case", minutes: 35 }),
    ...Array.from({ length: 12 }, (_, n) => task(`q${n}`, { minutes: 12, isFirst: true })),
    task("mistakes", { kind: "reading", minutes: 12, level: 0 }),
  ];
  const leftOut = (minutes) => ids(schedule(tasks, 3, wishesOf({ minutes, level: "junior" })).leftOut);
  assert.deepEqual(leftOut(60), []);
  assert.deepEqual(leftOut(59).toSorted(), ["case", "mistakes"]);
});

test("the closing sheet has the weak answers of earlier days, even if today's fill it", () => {
  const tasks = TASKS.map((each) => ({ ...each, isDone: each.id === "q32" }));
  const sheet = closingSheet(tasks, FIRST, { q32: scored(1) }, wishesOf({ minutes: minutesOf(FIRST) + 3 }));
  assert.deepEqual(sheet, ["q32", ...ids(FIRST).slice(0, 2)]);
});

test("quick passes go on the next day with the questions that haven't been answered", () => {
  const wishes = wishesOf({ minutes: 26 });
  const [today, tomorrow] = schedule(TASKS, 2, wishes).days;
  assert.deepEqual(
    names([...today, ...tomorrow]),
    FIRST.map(({ id }) => `quick/${id}`),
  );
  const later = TASKS.map((each) => ({ ...each, isDone: ids(today).includes(each.id) }));
  assert.deepEqual(names(schedule(later, 1, wishes).days[0]), names(tomorrow));
});

test("a day begins with the weakest answers, but not with one given today", () => {
  const drills = {
    q0: scored(3),
    q2: scored(1),
    q3: scored(4),
    q4: scored(0, 100),
    q6: scored(2),
    q7: scored(3, 2),
  };
  const tasks = TASKS.map((each) => ({ ...each, isDone: each.id in drills }));
  assert.deepEqual(names(shareOfToday(tasks, drills, 7, 100, USUAL)).slice(0, 4), [
    "review/q2",
    "review/q6",
    "review/q0",
    "question/q1",
  ]);
});

test("the last day is light: weak answers, then the first questions", () => {
  const tasks = TASKS.map((each) => ({ ...each, isDone: each.isFirst || ["q0", "q2"].includes(each.id) }));
  const share = shareOfToday(tasks, { q2: scored(1) }, 1, 100, USUAL);
  assert.deepEqual(
    names(share),
    ["q2", ...FIRST.slice(0, 7).map(({ id }) => id)].map((id) => `review/${id}`),
  );
});

test("a number of days is read as people type it", () => {
  assert.deepEqual(["7", " 07 ", "7 days", "７", "0", "365"].map(readDays), [7, 7, 7, 7, 0, 365]);
  for (const text of ["", "-1", "2.5", "1e2", "soon", "7 weeks"])
    assert.match(readDays(text), /whole number/);
  for (const text of ["366", "9".repeat(400)]) assert.match(readDays(text), /up to 365 days/);
});

test("dates are local ones, also when the clocks change", () => {
  const moment = Date.parse("2027-03-14T03:30Z");
  for (const [zone, date] of [
    ["America/Los_Angeles", "2027-03-13"],
    ["Pacific/Kiritimati", "2027-03-14"],
  ]) {
    process.env.TZ = zone;
    assert.equal(dateOf(moment), date);
    assert.deepEqual([dateOf(startOf(date) - 1), dateOf(startOf(date))], [plusDays(date, -1), date]);
    assert.equal(daysBetween("2027-03-13", plusDays("2027-03-13", 2)), 2);
    assert.equal(dateInWords("2027-03-14", "long"), "Sunday 14 March");
  }
});

/** Drill until the questions run out, giving each answer the score that `scoreOf` says. */
function sitting(questions, drills, scoreOf) {
  const asked = [];
  for (let id; (id = nextQuestion(questions, drills, asked, 100)) !== null; asked.push(id))
    if (scoreOf(id) !== null) drills[id] = scored(scoreOf(id), 100);
  return asked.join(" ");
}
const QUESTIONS = [..."abcdef"].map((id) => ({ id, isFirst: "ce".includes(id), isStudied: false }));

test("the drill starts a newcomer on the first questions, and others on what was weak or studied", () => {
  assert.equal(
    sitting(QUESTIONS, {}, () => 4),
    "c e a b d f",
  );
  const studied = QUESTIONS.map((each) => ({ ...each, isStudied: each.id === "b" }));
  assert.equal(
    sitting(studied, { a: scored(4), d: scored(3), f: scored(1) }, () => 4),
    "f d b a c e",
  );
});

test("a weak answer comes back once, after three others, and a skipped question doesn't", () => {
  assert.equal(
    sitting(QUESTIONS, {}, (id) => ("cf".includes(id) ? 2 : 4)),
    "c e a b c d f f",
  );
  assert.equal(
    sitting(QUESTIONS, { a: scored(1) }, () => null),
    "a c e b d f",
  );
});

test("the last day's sheet has only practised questions, and fits into the day", () => {
  for (const minutes of [30, 60, 120]) {
    const wishes = wishesOf({ minutes });
    for (const done of [0, 5, 33]) {
      const tasks = TASKS.map((each, place) => ({ ...each, isDone: place >= 3 && place < 3 + done }));
      const share = shareOfToday(tasks, {}, 1, 1, wishes);
      const sheet = closingSheet(tasks, share, {}, wishes);
      const own = [...share, ...tasks.filter(({ isDone }) => isDone)].map(({ id }) => id);
      assert.ok(sheet.length > 0 && sheet.every((id) => id.startsWith("q") && own.includes(id)));
      assert.ok(minutesOf(share) + sheet.length <= minutes);
    }
  }
});
