/** Due times across a change of the clocks, and two tabs' changes. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { merged } from "../../static/js/homework/choices.js";
import { localTime, momentAt } from "../../static/js/homework/due.js";
import { marksOf } from "../../static/js/homework/student-table.js";

test("a due time has the offset of its own day", () => {
  for (const [zone, typed, utc] of [
    ["Australia/Lord_Howe", "2027-04-04T01:45", "2027-04-03T15:15Z"],
    ["America/New_York", "2027-03-14T23:59", "2027-03-15T03:59Z"],
    ["Europe/Berlin", "2027-03-26T23:59", "2027-03-26T22:59Z"],
    ["Europe/Berlin", "2027-04-02T23:59", "2027-04-02T21:59Z"],
    ["Europe/Berlin", "2027-10-31T02:30", "2027-10-31T01:30Z"],
  ]) {
    process.env.TZ = zone;
    assert.equal(momentAt(typed), Date.parse(utc) / 1000);
    assert.equal(localTime(momentAt(typed)), typed);
  }
  assert.throws(() => momentAt("2027-03-28T02:30"), /clocks go forward/);
});

test("two tabs keep each other's changes", () => {
  const base = {
    title: "A",
    asks_names: false,
    name_label: "",
    has_check: false,
    items: ["a", "b", "c"],
    due: { a: 1, b: 1 },
  };
  const ours = { ...base, title: "Ours", items: ["a", "b", "d"], due: { b: 1, d: 4 } };
  const theirs = {
    ...base,
    asks_names: true,
    name_label: "Id",
    items: ["b", "c", "e"],
    due: { a: 1, b: 2, e: 5 },
  };
  assert.deepEqual(merged(base, ours, theirs), {
    ...theirs,
    title: "Ours",
    items: ["b", "e", "d"],
    due: { b: 2, d: 4, e: 5 },
  });
});

test("a student with several records has one mark", () => {
  const students = [20, 20, 0, 50].map((percent_done, place) => ({ number: place + 1, percent_done }));
  const marks = () => marksOf({ students, namesakes: [[1, 2, 3]] }, (each) => each.percent_done);
  assert.deepEqual(marks(), [20, 50]);
  students[2].is_chosen = true;
  assert.deepEqual(marks(), [0, 50]);
});
