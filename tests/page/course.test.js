import assert from "node:assert/strict";
import test from "node:test";
import { deflateSync } from "node:zlib";
import { Delivery, RETRY_MS, SETTLE_MS } from "../../static/js/site/course-delivery.js";
import * as records from "../../static/js/site/course-record.js";
import { EXIT, SCORE, STATUS, ScormSession, TEXT } from "../../static/js/site/scorm.js";
import { likeMoodle, likeOpenEdx } from "../support/scorm/platforms.js";

const { heldScore, merge, note, readRecord, recordText, result, roomFor } = records;
const lesson = (id) => ({ id, step_characters_max: 4 });
const report = (saved, score = null, is_complete = false) => ({ step: "look", saved, score, is_complete });

/** A platform's server, the line to it, and a learner's browser. The line is "up", "down" or answers "error". */
class School {
  line = "up";
  stored = {};
  /** Each status that the server was given. */
  statuses = [];
  copy = null;

  constructor(t) {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    this.timers = t.mock.timers;
    this.reload();
  }

  post = (values) => {
    if (this.line === "down") throw new Error("offline");
    if (this.line === "error") return false;
    Object.assign(this.stored, values);
    if (`cmi.${STATUS}` in values) this.statuses.push(values[`cmi.${STATUS}`]);
    return true;
  };

  /** Open the platform's own page anew. */
  reload(like = likeMoodle) {
    this.api = like(this.stored, this.post, () => {});
    return this;
  }

  launch() {
    this.network = { watch: (commit) => commit(), isReachable: async () => this.line !== "down" };
    const storage = { read: () => this.copy, write: (copy) => ((this.copy = copy), true) };
    this.session = new ScormSession(this.api);
    this.delivery = new Delivery(this.session, storage, this.network);
    return this;
  }

  async save(text, score, isComplete = false, ms = SETTLE_MS) {
    this.delivery.save({ [TEXT]: text, ...this.session.valuesOf({ score, isComplete }) });
    await this.wait(ms);
  }

  async wait(ms) {
    for (let left = ms; left >= 0; left -= 500) {
      await new Promise(setImmediate);
      if (left > 0) this.timers.tick(500);
    }
  }

  get grade() {
    return [TEXT, SCORE, STATUS].map((name) => String(this.stored[`cmi.${name}`]));
  }
}

for (const line of ["down", "error"]) {
  test(`a result reaches Moodle once the line is no longer ${line}`, async (t) => {
    const school = new School(t).launch();
    await school.save("half", 40);
    assert.deepEqual([school.delivery.state, school.copy], ["saved", null]);
    school.line = line;
    await school.save("all", 80, true, 3 * RETRY_MS);
    assert.deepEqual([school.delivery.state, school.grade], ["failed", ["half", "40", "incomplete"]]);
    school.line = "up";
    await school.wait(RETRY_MS + SETTLE_MS);
    assert.deepEqual([school.delivery.state, school.grade], ["saved", ["all", "80", "completed"]]);
    assert.equal(school.copy, null);
  });

  for (const isReloaded of [true, false])
    test(`a lesson that was closed while the line was ${line} arrives at its next launch (reloaded: ${isReloaded})`, async (t) => {
      const school = new School(t).launch();
      school.line = line;
      await school.save("all", 80, true);
      school.delivery.finish();
      school.line = "up";
      if (isReloaded) school.reload();
      await school.launch().save(school.delivery.leftOver, 80, true);
      assert.deepEqual([school.grade, school.copy], [["all", "80", "completed"], null]);
    });
}

test("whenever the line fails, the page says saved only if it is, and a saved completion stays", async (t) => {
  const school = new School(t);
  let seed = 1;
  const chance = (count) => (seed = (seed * 48271) % 2147483647) % count;
  for (let round = 0; round < 100; round++) {
    Object.assign(school, { stored: {}, copy: null, line: "up" });
    school.reload().launch();
    let wasComplete = false;
    for (let done = 1; done <= 10; done++) {
      school.line = ["up", "up", "down", "error"][chance(4)];
      if (chance(5) === 0) {
        school.delivery.finish();
        (chance(2) ? school.reload() : school).launch();
      }
      await school.save(
        `text ${done}`,
        10 * Math.ceil(done / 2),
        done >= 6,
        [0, 500, SETTLE_MS, RETRY_MS][chance(4)],
      );
      const wanted = [
        `text ${done}`,
        String(10 * Math.ceil(done / 2)),
        done >= 6 ? "completed" : "incomplete",
      ];
      if (wasComplete) assert.equal(school.grade[2], "completed");
      if (school.delivery.state !== "saved") continue;
      assert.deepEqual(school.grade, wanted, `round ${round}`);
      wasComplete = done >= 6;
    }
    school.line = "up";
    await school.wait(RETRY_MS + SETTLE_MS);
    assert.deepEqual(school.grade, ["text 10", "50", "completed"], `round ${round}`);
    school.delivery.finish();
  }
});

for (const line of ["up", "down", "error"])
  test(`a lesson is suspended only until it's finished (the line was ${line})`, async (t) => {
    const school = new School(t).launch();
    await school.save("half", 40);
    assert.equal(school.stored[`cmi.${EXIT}`], "suspend");
    school.line = line;
    await school.save("all", 80, true);
    school.line = "up";
    await school.wait(RETRY_MS + SETTLE_MS);
    assert.equal(school.stored[`cmi.${EXIT}`], "");
    await school.reload().launch().save("again", 0);
    assert.equal(school.stored[`cmi.${EXIT}`], "");
  });

test("after a login page, nothing counts as saved until the next launch", async (t) => {
  const school = new School(t).launch();
  await school.save("half", 40);
  const before = { ...school.stored };
  await school.save("most", 60, false, 0);
  school.network.onFailure(true);
  await school.save("all", 80, true, 3 * RETRY_MS);
  assert.deepEqual([school.delivery.state, school.copy.text], ["failed", "all"]);
  school.delivery.finish();
  school.stored = before; // The platform has ignored every commit since.
  await school.reload().launch().save(school.delivery.leftOver, 80, true);
  assert.deepEqual([school.grade, school.copy], [["all", "80", "completed"], null]);
});

test("a first score of 0 arrives too", async (t) => {
  const school = new School(t).launch();
  school.line = "error";
  await school.save("all", 0, true);
  school.line = "up";
  await school.wait(RETRY_MS + SETTLE_MS);
  assert.deepEqual(school.grade, ["all", "0", "completed"]);
});

test("a request that fails after the commit looked good is made up for", async (t) => {
  const school = new School(t).launch();
  await school.save("half", 40);
  const before = { ...school.stored };
  await school.save("all", 80, true);
  school.stored = before;
  school.network.onFailure();
  assert.equal(school.copy.text, "all");
  await school.wait(RETRY_MS + SETTLE_MS);
  assert.deepEqual(school.grade, ["all", "80", "completed"]);
});

test("a new attempt doesn't inherit a lesson that was closed right after it was saved", async (t) => {
  const school = new School(t).launch();
  await school.save("half", 40);
  await school.save("all", 80, true, 0);
  school.delivery.finish();
  school.stored = {};
  assert.equal(school.reload().launch().delivery.leftOver, "");
});

test("Open edX's empty status never sets a finished lesson back", async (t) => {
  const school = new School(t).reload(likeOpenEdx).launch();
  await school.save("all", 80, true);
  await school.reload(likeOpenEdx).launch().save("all", null);
  school.network.onFailure();
  await school.wait(RETRY_MS + SETTLE_MS);
  assert.deepEqual(school.statuses, ["incomplete", "completed"]);
  assert.deepEqual([school.session.hidesResult, school.grade], [true, ["all", "80", "completed"]]);
});

test("a platform whose status is empty only until it's set isn't taken for Open edX", () => {
  const values = {};
  const api = {
    LMSInitialize: () => "true",
    LMSGetValue: (name) => values[name] ?? "",
    LMSSetValue: (name, value) => (values[name] = value),
  };
  assert.equal(new ScormSession(api).hidesResult, false);
});

test("records of both versions open, and damaged entries count as none", () => {
  const opened = (...given) => Object.fromEntries(readRecord(...given));
  assert.deepEqual(opened("1.eN+/=", "lag", "look"), { lag: { changes: 0, ...report("1.eN+/=") } });
  const text = "2.lag,7,look,1,0,1.eN+/=;two,1,look,0,,";
  assert.deepEqual(opened(text, "other"), {
    lag: { changes: 7, ...report("1.eN+/=", 0, true) },
    two: { changes: 1, ...report("") },
  });
  assert.equal(recordText(readRecord(text, "")), text);
  for (const damaged of ["", "2.", "3.lag,7,look,1,0,x", "2.lag,x,look,1,0,x", "2.lag,7"])
    assert.deepEqual(opened(damaged, "lag"), {});
});

test("the copy that has gone further keeps its answers, and neither completion nor score goes back", () => {
  const record = new Map();
  for (const each of [report("a", 50, true), report("a", 50, true), report("b")]) note(record, "lag", each);
  merge(record, "lag", { changes: 1, ...report("c", 70) });
  assert.deepEqual(record.get("lag"), { changes: 2, ...report("b", 70, true) });
});

test("one grade is the mean of the lessons, and an untried one counts as 0", () => {
  const [record, lessons] = [new Map(), [lesson("a"), lesson("b"), lesson("c")]];
  assert.deepEqual(result(record, lessons), { isComplete: false, score: null });
  note(record, "a", report("", 100, true));
  assert.deepEqual(result(record, lessons), { isComplete: false, score: 33 });
  note(record, "b", report("", 50, true));
  note(record, "c", report("", 75, true));
  assert.deepEqual(result(record, lessons), { isComplete: true, score: 75 });
});

test("a text tells the score of a platform that doesn't", async () => {
  const first = (points) => `1.${deflateSync(JSON.stringify([{}, points])).toString("base64")}`;
  assert.equal(await heldScore(first({ "quiz:a": true })), 100);
  assert.equal(await heldScore(first({ "quiz:a": true, "quiz:b": false, "task:c": true })), 67);
  const record = readRecord("2.lag,7,look,1,50,1.eN+/=", "");
  assert.equal(await heldScore(recordText(record, 80)), 80);
  assert.deepEqual(readRecord(recordText(record, 80), ""), record);
  for (const text of ["", "1.é", "1.eNqL", first({}), first(null), recordText(record)])
    assert.equal(await heldScore(text), null);
});

test("lessons that use all their room still fit into SCORM's 4,096 characters", () => {
  for (const count of [1, 2, 12]) {
    const [record, lessons] = [new Map(), Array.from({ length: count }, (_, place) => lesson(`l${place}`))];
    for (const each of lessons)
      merge(record, each.id, { changes: 99999, ...report("x".repeat(roomFor(record, each, lessons)), 100) });
    assert.ok(recordText(record).length <= 4096 && recordText(record).length > 4000);
  }
});

for (const like of [likeMoodle, likeOpenEdx])
  test(`a lesson that has grown keeps its score and its completion (${like.name})`, async (t) => {
    const school = new School(t);
    for (const news of [report("1.a", 80, true), report("1.b", 40), report("1.c")]) {
      const record = readRecord(school.reload(like).launch().session.found[TEXT], "lag");
      note(record, "lag", news);
      const { score, isComplete } = result(record, [lesson("lag")]);
      await school.save(recordText(record), score, isComplete);
      assert.deepEqual(school.grade.slice(1), ["80", "completed"]);
    }
  });
