/** The page's copy of a run: patches, and any moment of the past. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { Clock, Playback } from "../../static/js/core/playback.js";
import { applyPatch, Store } from "../../static/js/core/store.js";

test("each kind of patch changes a copy and leaves older documents as they were", () => {
  const before = { list: [1, 2, 3, 4], map: { a: 1, b: 2 }, kept: {} };
  const original = structuredClone(before);
  const fresh = new Set();
  const patches = [
    ["+", ["list"], 5],
    [">", ["list"], 2],
    ["<", ["list"], 2],
    ["=", ["list", 0], 9],
    ["-", ["map", "a"]],
    ["=", ["map", "c"], { d: 1 }],
    ["=", ["map", "c", "d"], 2],
  ];
  const after = patches.reduce((state, patch) => applyPatch(state, patch, fresh), before);
  assert.deepEqual(after, { list: [9, 4], map: { b: 2, c: { d: 2 } }, kept: {} });
  assert.deepEqual(before, original);
  assert.equal(after.kept, before.kept, "what did not change is shared");
  assert.deepEqual(applyPatch(before, ["=", [], { e: 1 }], new Set()), { e: 1 });
});

const start = { seed: 1, settings: {}, scenario: null };

/** A store that has just been sent a document. */
function storeAt(state, now_us, sequence) {
  const store = new Store();
  const playback = { number: 0, now_us, playing: false, speed: 1, sequence };
  store.takeKeyframe({
    ...playback,
    state,
    recent: [],
    start,
    script: null,
    run: 1,
    branches: [],
    branch: 1,
  });
  return store;
}

test("a caption is neither ahead of the painted time nor of the newest frame", () => {
  const cue = (text, from_us, until_us, then = null) => ({ text, from_us, until_us, then });
  const store = storeAt({ has: "nothing", moment: cue("It's on its way.", 0, 100) }, 0, 0);
  const moment = cue("It has arrived.", 100, 200, cue("It's stored.", 200, 300));
  const patches = [["=", [], { has: "x", moment }]];
  store.takeFrame({ number: 1, now_us: 120, playing: true, steps: [{ sequence: 1, at_us: 100, patches }] });
  const painted = (us) => [store.paintedAt(us).whole.has, store.paintedAt(us).cue.text];
  assert.deepEqual(painted(90), ["nothing", "It's on its way."]);
  assert.deepEqual(painted(100), ["x", "It has arrived."]);
  assert.deepEqual(painted(200), ["x", "It has arrived."]);
  store.takeFrame({ number: 2, now_us: 200, playing: true, steps: [] });
  assert.deepEqual(painted(200), ["x", "It's stored."]);
});

/** Runs with random commands, and the server's document at random moments: `random_story` makes them. */
const stories = JSON.parse(readFileSync(process.env.STORIES, "utf-8"));

/** Return a document as a page gets it: JavaScript puts keys that are numbers in order. */
const received = (document) => JSON.stringify(JSON.parse(document));

for (const { seed, blank, steps, now_us, states } of stories) {
  const frame = { number: 1, now_us, playing: false, speed: 1 };

  test(`any moment of run ${seed} is as the server had it, for a page that was there from the start`, () => {
    const store = storeAt(blank, 0, -1);
    store.takeFrame({ ...frame, steps });
    for (const [us, document] of states) assert.equal(JSON.stringify(store.stateAt(us)), received(document));
  });

  test(`and for a page that came in the middle of run ${seed} and was sent the rest later`, () => {
    const half = steps.length >> 1;
    const early = storeAt(blank, 0, -1);
    early.takeFrame({ ...frame, now_us: 1, steps: steps.slice(0, half) });
    const store = storeAt(early.newest, 1, half - 1);
    store.takeFrame({ ...frame, steps: steps.slice(half) });
    assert.ok(store.takeHistory({ run: 1, state: blank, steps: steps.slice(0, half + 5) }));
    assert.ok(store.isComplete);
    assert.ok(store.takeHistory({ run: 1, state: blank, steps }));
    assert.equal(store.steps.length, steps.length, "a past that comes twice counts once");
    assert.equal(store.takeHistory({ run: 2, state: blank, steps }), false, "another run's past is not ours");
    for (const [us, document] of states) assert.equal(JSON.stringify(store.stateAt(us)), received(document));
  });
}

test("a past that ends before the page's own beginning is asked for again", () => {
  const [{ blank, steps }] = stories;
  const half = steps.length >> 1;
  const store = storeAt(blank, 1, half - 1);
  assert.ok(store.lacksPast);
  assert.equal(store.takeHistory({ run: 1, state: blank, steps: steps.slice(0, half - 5) }), false);
  assert.ok(store.lacksPast, "a keyframe came in between");
  assert.ok(store.takeHistory({ run: 1, state: blank, steps: steps.slice(0, half) }));
  assert.equal(store.lacksPast, false);
});

test("a past that came too late is asked for again, although the run is paused", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const store = storeAt({}, 10, 3);
  const step = (sequence) => ({ sequence, at_us: sequence, name: "", text: null, patches: [] });
  const answers = [
    [0, 1],
    [0, 1, 2, 3],
  ].map((known) => ({ run: 1, state: {}, steps: known.map(step) }));
  const playback = new Playback(store, new Clock(), { history: async () => answers.shift() }, () => {});
  playback.seek(0);
  await new Promise(setImmediate);
  assert.equal(store.lacksPast, true, "two steps are missing");
  context.mock.timers.tick(3000);
  await playback.recall();
  assert.equal(store.viewUs, 0, "the moment that was asked for is shown as soon as it's known");
  assert.equal(store.earliestUs, 0);
  assert.equal(answers.length, 0);
});

test("an old moment comes in an excerpt, which the live run's frames leave alone", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const store = Object.assign(storeAt({ n: 90 }, 90, 90), { takesExcerpts: true });
  const step = (n) => ({ sequence: n, at_us: n, name: "", text: null, patches: [["=", ["n"], n]] });
  const answers = [
    { run: 1, state: { n: 10 }, steps: [11, 12, 13].map(step), span_us: [10, 13] },
    { error: { says: "Too long ago." } },
  ];
  const [asked, told] = [[], []];
  const excerpt = async (us) => asked.push(us) && answers.shift();
  const playback = new Playback(store, new Clock(), { excerpt }, ({ error }) => told.push(error.says));
  const rest = async () => {
    context.mock.timers.tick(200);
    await new Promise(setImmediate);
  };
  for (const us of [40, 12]) playback.seek(us);
  assert.equal(store.lacksView, true);
  await rest().then(rest);
  store.takeFrame({ number: 1, now_us: 91, steps: [step(91)] });
  assert.deepEqual([asked, store.whole.n, store.newest.n, store.steps.length], [[12], 12, 91, 3]);
  playback.seek(50);
  await rest();
  assert.deepEqual([told, store.viewUs], [["Too long ago."], 13]);
  playback.seek(null);
  assert.deepEqual([store.whole.n, store.sequence, store.steps, store.lacksPast], [91, 91, [], true]);
});

test("a past that arrives late doesn't take back a visitor who has returned to now", async () => {
  const store = storeAt({}, 10, 3);
  const step = (sequence) => ({ sequence, at_us: sequence, name: "", text: "Told.", patches: [] });
  let answer = (/** @type {object} */ _history) => {};
  const history = () => new Promise((resolve) => (answer = resolve));
  const playback = new Playback(store, new Clock(), { history }, () => {});
  const arrive = async () => {
    answer({ run: 1, state: {}, steps: [0, 1, 2, 3].map(step) });
    await new Promise(setImmediate);
  };
  playback.stepBy(-1);
  playback.seek(null);
  await arrive();
  assert.equal(store.viewUs, null);
  playback.stepBy(-1);
  await new Promise(setImmediate);
  assert.equal(store.viewUs, 3, "later steps back work as before");
});

test("a jump that waits for the past keeps its place among the presses that follow it", async () => {
  const step = (sequence) => ({ sequence, at_us: sequence, name: "", text: "Told.", patches: [] });
  /** Return the moment shown after a jump to 2, then `press`, then the arrival of the past. */
  async function shownAfter(press) {
    const store = storeAt({}, 10, 3);
    store.steps.push(step(4), step(5));
    let answer = (/** @type {object} */ _history) => {};
    const history = () => new Promise((resolve) => (answer = resolve));
    const playback = new Playback(store, new Clock(), { history, playback: async () => {} }, () => {});
    void playback.jump(() => 2);
    press(playback);
    answer({ run: 1, state: {}, steps: [0, 1, 2, 3].map(step) });
    await new Promise(setImmediate);
    return store.viewUs;
  }
  assert.equal(await shownAfter(() => {}), 2);
  assert.equal(await shownAfter((playback) => playback.stepBy(-1)), 1);
  assert.equal(await shownAfter((playback) => playback.seek(null)), null);
});

test("the past of a sampled run has gaps in its numbers, and still fits", () => {
  const step = (sequence) => ({ sequence, at_us: sequence, name: "", patches: [["=", ["n"], sequence]] });
  const store = storeAt({ n: 40 }, 40, 40);
  store.takeFrame({ number: 1, now_us: 90, steps: [step(90)] });
  assert.equal(store.takeHistory({ run: 1, state: {}, steps: [0, 7].map(step) }), false);
  assert.ok(store.takeHistory({ run: 1, state: {}, steps: [0, 7, 40, 90, 130].map(step) }));
  assert.deepEqual([store.stateAt(39), store.newest], [{ n: 7 }, { n: 90 }]);
});

test("a past that begins after the page's own isn't asked for again", () => {
  const store = storeAt({}, 40, 40);
  assert.ok(store.takeHistory({ run: 1, state: {}, steps: [{ sequence: 70, at_us: 70, patches: [] }] }));
  assert.equal(store.lacksPast, false);
});

test("under heavy traffic, only a person's own stale read gets a mark", () => {
  const operations = { 1: { background: true }, 2: { background: false } };
  const store = storeAt({ operations, traffic: { demand: {} } }, 0, 0);
  const steps = [1, 2].map((id) => ({
    sequence: id,
    at_us: id,
    name: "read.answered",
    patches: [["=", ["operations", id, "stale"], true]],
  }));
  store.takeFrame({ number: 1, now_us: 2, playing: false, speed: 1, sequence: 2, steps });
  assert.deepEqual(store.marks, [{ kind: "stale", at_us: 2, sequence: 2 }]);
});

test("an excerpt that arrives after the visitor has returned to now is dropped", () => {
  const store = Object.assign(storeAt({ n: 90 }, 90, 90), { takesExcerpts: true });
  store.view(20);
  store.view(null);
  store.takeExcerpt({ run: 1, state: { n: 10 }, steps: [], span_us: [10, 30] });
  assert.deepEqual([store.excerptUs, store.earliestUs], [null, 90]);
});
