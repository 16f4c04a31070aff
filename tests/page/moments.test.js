/** Key moments: the page's pace, and a caption's lines. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { wrap } from "../../static/js/diagram/emphasis/caption.js";
import { chainAt, Clock, Playback } from "../../static/js/core/playback.js";
import { Store } from "../../static/js/core/store.js";

// Without a page, every character is equally wide.
const pen = {
  font: "",
  measureText: (text) => ({ width: text.length * parseInt(pen.font.split(" ")[1]) * 0.57 }),
};
globalThis.document ??= { createElement: () => ({ getContext: () => pen }) };

/** A cue of a key moment. */
const cue = (from_us, until_us, rate, then = null) => ({
  sequence: 0,
  text: `from ${from_us}`,
  tone: "info",
  place: ["A"],
  from_us,
  until_us,
  rate,
  then,
});
const step = (sequence, at_us, moment) => ({
  sequence,
  at_us,
  name: "",
  text: null,
  patches: moment ? [["=", ["moment"], moment]] : [],
});

/** A page that was there from the start of a run, with these steps. */
function pageWith(steps, now_us, playing = false) {
  const store = new Store();
  const frame = { now_us, playing, speed: 1, rate: 1, follows: true };
  const start = { seed: 1, settings: {}, scenario: null };
  const keyframe = {
    number: 0,
    sequence: -1,
    recent: [],
    start,
    script: null,
    run: 1,
    branches: [],
    branch: 1,
  };
  store.takeKeyframe({ ...frame, ...keyframe, now_us: 0, state: { moment: null } });
  store.takeFrame({ ...frame, number: 1, steps });
  const asked = [];
  const connection = { playback: async (action) => asked.push(action) };
  return { store, asked, playback: new Playback(store, new Clock(), connection, () => {}) };
}

test("the clock follows a run through its key moments without a jump, and never runs ahead of one", () => {
  const cues = [
    [0, 500_000, 1],
    [500_000, 800_000, 0.15],
    [800_000, 850_000, 0.03],
    [850_000, 2_000_000, 1],
  ];
  const clock = new Clock();
  let [nowUs, shownUs] = [0, 0];
  for (let atMs = 0; nowUs < 1_900_000; atMs++) {
    const [, endsUs, rate] = cues.find(([, untilUs]) => nowUs < untilUs);
    if (atMs % 50 === 0) {
      nowUs = Math.min(nowUs + 50_000 * rate, endsUs); // As the server does, in every tick.
      const [, paceEndsUs, next] = cues.find(([, untilUs]) => nowUs < untilUs) ?? cues[3];
      clock.follow({ nowUs, isPlaying: true, rate: next, paceEndsUs }, atMs + (atMs % 3) * 9);
    }
    if (atMs % 16 !== 0) continue;
    const us = clock.read(atMs);
    assert.ok(us >= shownUs, "time never runs backwards");
    assert.ok(us - shownUs <= 16_000 * 1.5, `no jump at ${shownUs}`);
    if (shownUs > 520_000 && us < 800_000)
      assert.ok(us - shownUs <= 16_000 * 0.15 * 1.5, "and none in slow time");
    assert.ok(us <= endsUs, "a cue ends when the server says so");
    shownUs = us;
  }
  assert.ok(nowUs - shownUs < 100_000);
});

test("the recorded past passes at the pace of its key moments", () => {
  const steps = [step(0, 100_000, cue(100_000, 400_000, 0.1, cue(400_000, 450_000, 0.05))), step(1, 900_000)];
  const { store, playback } = pageWith(steps, 2_000_000);
  const after = (us, ms) => {
    playback.seek(us);
    playback.play();
    const began = performance.now();
    const first = playback.read(began);
    return playback.read(began + ms) - first;
  };
  const isAbout = (us, expected) =>
    assert.ok(Math.abs(us - expected) <= expected * 0.2, `${us}: ${expected}`);
  isAbout(after(1_000_000, 90), 90_000);
  isAbout(after(200_000, 90), 9_000);
  isAbout(after(396_000, 90), 4_000 + 50 * 50);
  store.follows = false;
  isAbout(after(200_000, 90), 90_000);
});

test("a chain of cues starts after the last gap; a wait is a gap", () => {
  const steps = [
    step(0, 0, cue(0, 300_000, 0.1)),
    step(1, 1_000_000, cue(1_000_000, 1_300_000, 0.1, cue(1_300_000, 4_000_000, 1.4))),
    step(2, 4_000_000, cue(4_000_000, 4_300_000, 0.1)),
    step(3, 4_200_000, cue(4_200_000, 4_500_000, 0.2)),
    step(4, 4_800_000, cue(4_800_000, 5_000_000, 0.2)),
  ];
  assert.equal(chainAt(steps, -1), null);
  assert.deepEqual(chainAt(steps, 900_000), { fromUs: 0, untilUs: 300_000 });
  assert.deepEqual(chainAt(steps, 3_000_000), { fromUs: 1_000_000, untilUs: 1_300_000 });
  assert.deepEqual(chainAt(steps, 9_000_000), { fromUs: 4_000_000, untilUs: 5_000_000 });
});

test("a write is one chain, although its copies wait at the leader", () => {
  const steps = [
    step(0, 0, cue(0, 300_000, 0.1)),
    step(1, 2_000_000, cue(2_000_000, 2_300_000, 0.1)),
    { sequence: 2, at_us: 2_300_000, name: "copies.queued", patches: [] },
    step(3, 2_400_000, cue(2_400_000, 2_900_000, 0.1)),
    { ...step(4, 5_300_000, cue(5_300_000, 5_600_000, 0.1)), name: "copies.released" },
    step(5, 9_000_000, cue(9_000_000, 9_300_000, 0.1)),
  ];
  assert.deepEqual(chainAt(steps, 8_000_000), { fromUs: 2_000_000, untilUs: 5_600_000 });
  assert.deepEqual(chainAt(steps, 9_900_000), { fromUs: 9_000_000, untilUs: 9_300_000 });
});

for (const isPlaying of [true, false])
  test(`a replay returns to the present, ${isPlaying ? "which goes on" : "which stays paused"}`, async () => {
    const { store, playback, asked } = pageWith(
      [step(0, 100_000, cue(100_000, 200_000, 0.5))],
      500_000,
      isPlaying,
    );
    assert.ok(await playback.replayMoment());
    assert.equal(store.viewUs, 100_000);
    let atMs = performance.now();
    while (store.viewUs !== null) {
      playback.read((atMs += 16));
      assert.ok(store.viewUs === null || store.viewUs < 200_000);
    }
    assert.deepEqual(asked, isPlaying ? ["pause", "play"] : []);
  });

test("lines are about equally long", () => {
  assert.deepEqual(wrap("one two three four", 1, "600 12px").lines, ["one two three four"]);
  assert.deepEqual(wrap("one two three four", 2, "600 12px").lines, ["one two", "three four"]);
});

test("in real time, the clock returns to a cue that began between two frames", () => {
  const clock = new Clock();
  const run = { isPlaying: true, isRealTime: true };
  clock.follow({ ...run, nowUs: 0, rate: 1, paceEndsUs: Infinity }, 0);
  assert.ok(clock.read(90) > 80_000);
  clock.follow({ ...run, nowUs: 50_000, rate: 0.0005, paceEndsUs: 50_300 }, 90);
  assert.equal(Math.round(clock.read(390)), 50_150);
});

test("a clock that has run past a short caption goes back to it", () => {
  const clock = new Clock();
  clock.follow({ nowUs: 0, isPlaying: true, rate: 1, paceEndsUs: Infinity }, 0);
  assert.ok(clock.read(100) > 60_000);
  clock.follow({ nowUs: 40_000, isPlaying: true, rate: 0.01, paceEndsUs: 60_000 }, 100);
  assert.ok(clock.read(116) < 60_000);
});

test("in slow motion, a replayed caption takes no longer than it did live", () => {
  const store = Object.assign(new Store(), { follows: true, speed: 0.25 });
  assert.deepEqual(
    [0.1, 0.5, 8].map((rate) => store.rateIn({ rate })),
    [0.1, 0.25, 2],
  );
});

test("the time that a learner spends reading doesn't count once the run plays", () => {
  const clock = new Clock();
  const run = { nowUs: 0, rate: 1, paceEndsUs: Infinity };
  clock.follow({ ...run, isPlaying: false }, 0);
  clock.read(0);
  clock.follow({ ...run, isPlaying: true }, 25_000);
  assert.ok(clock.read(25_016) < 30_000);
  // Nor does a tab get ahead of the server after it was hidden.
  clock.follow({ ...run, nowUs: 100_000, isPlaying: true }, 50_000);
  assert.ok(clock.read(50_016) < 500_000);
});
