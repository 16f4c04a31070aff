/** Holds space-time figures against the runs that `test_spacetime.py` has played. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { DragAxis } from "../../static/js/diagram/spacetime/drag-axis.js";
import { layOut } from "../../static/js/diagram/spacetime/layout.js";
import { modelOf } from "../../static/js/diagram/spacetime/model.js";

const runs = JSON.parse(readFileSync(process.env.RUNS, "utf8"));
const SIZES = [
  { width: 980, height: 370 },
  { width: 390, height: 290 },
  { width: 750, height: 230 },
];
const measure = (text, size) => 0.55 * size * text.length;
for (const run of runs)
  run.live = run.steps.map((step) => ({
    ...step,
    patches: [...step.patches, ...(run.own[step.sequence] ?? [])],
  }));
/** Lay out a run as the playground has it, or with `steps` as a slide does. */
const panelOf = (
  run,
  size = SIZES[0],
  { untilUs = run.beats[0].at_us, steps = run.live, isOpen, operation = null } = {},
) =>
  layOut(modelOf({ steps, stateAt: () => run.state }), untilUs, {
    state: run.last,
    look: { ...DEFAULT_LOOK, operation, isOwnRun: steps === run.live },
    size,
    measure,
    isOpen,
  });
const named = (name) => runs.find((run) => run.name === name);
const wordsOf = ({ labels }) => labels.placed.map(({ lines }) => lines.join(" ")).join("\n");

for (const run of runs)
  test(`${run.name}: arrows are messages, order holds, and labels stand apart`, () => {
    const slide = [SIZES[0], { steps: run.steps }];
    for (const [size, options] of [...SIZES.map((each) => [each]), [SIZES[0], { isOpen: true }], slide]) {
      const panel = panelOf(run, size, options);
      const { strokes, labels, style, missing, figure } = panel;
      const rings = figure.items.flatMap(({ handle, lane, fromUs }) =>
        handle ? { ...panel.pointOf({ lane, us: fromUs }), radius: handle === "read" ? 9 : 15 } : [],
      );
      const drawn = figure.story.courses.map(({ operation }) => operation.id);
      for (const { operations, isDecisive } of figure.story.flights)
        assert.ok(isDecisive || operations.length === 0 || operations.some((id) => drawn.includes(id)));
      for (const id of drawn)
        assert.ok(
          figure.story.flights.some(({ operation }) => operation === id) ||
            run.last.operations[id]?.node == null,
          `no request of ${id}`,
        );
      const moments = [];
      for (const { item, line } of strokes.filter(({ item }) => item)) {
        const [from, to] = line.map(({ x, y }) => (style.isDownward ? y : x));
        moments.push([item.fromUs, from]);
        if (!item.flight) continue;
        moments.push([item.toUs, to]);
        assert.deepEqual(
          [item.lane, item.target, item.fromUs, item.toUs, item.shape],
          run.messages[item.flight.id],
        );
      }
      for (const [us, place] of moments)
        for (const [otherUs, other] of moments)
          assert.equal(Math.sign(us - otherUs), Math.sign(place - other));
      assert.equal(missing, 0, `labels without room at ${size.width}`);
      for (const [place, a] of labels.placed.entries()) {
        assert.ok(a.x >= 0 && a.y >= 0 && a.x + a.width <= size.width && a.y + a.height <= size.height);
        assert.doesNotMatch(a.lines.join(), /undefined|null|NaN|Infinity/);
        for (const { x, y, radius } of rings) {
          const [dx, dy] = [
            Math.max(0, a.x - x, x - a.x - a.width),
            Math.max(0, a.y - y, y - a.y - a.height),
          ];
          assert.ok(Math.hypot(dx, dy) > radius, `a ring touches ${a.lines}`);
        }
        for (const b of labels.placed.slice(0, place)) {
          const isApart =
            a.x >= b.x + b.width || b.x >= a.x + a.width || a.y >= b.y + b.height || b.y >= a.y + a.height;
          assert.ok(isApart, `${a.lines} covers ${b.lines}`);
        }
      }
    }
  });

test("the usual stories are told", () => {
  const told = {
    lost: [/x=2 got an OK, and is lost/, /x=2, never sent/, /A crashes/, /becomes leader without x=2/],
    kept: [/x=2 got an OK, and survived/, /A waits for B, C/, /^ack$/m, /^failover, \d/m],
    stale: [/Stale read: C returned x=1/, /x=1, stale/, /^has x=1$/m, /copy x=2/],
    partition: [
      /partition: A \| B C/,
      /copy x=2, cut off/,
      /A discards x=2/,
      /network heals/,
      /^[BC] leads$/m,
    ],
    patroni: [/WAL x=2/, /OK after [\d.]+ ms/, /^failover, \d\d s$/m, /becomes primary/],
    retry: [/OK, dropped/, /A logs x=2 again/, /copy x=2.*copy x=2/s],
    "two leaders": [
      /Two leaders said OK, and x=2 is lost/,
      /write x=3/,
      /B becomes leader/,
      /^two leaders$/m,
    ],
    "old leader last": [/write x=2/, /write x=3/, /^two primaries$/m, /A restarts as primary/],
    "six writes": [/write x=4/, /write x=5/, /write x=6/, /write x=7/, /Not shown: x=2 and x=3\./],
    "late copy": [/copy x=2 and 5 more/, /Not shown/],
    "old card": [/write x=2/, /x=2 got an OK, and is lost/, /write y=2/],
    sentinels: [/A crashes, discards x=2/, /becomes master without x=2/],
    "late OK": [/x=2 got no OK in time/],
    election: [/^A$/m, /RequestVote/, /is the new leader, and it has x=1/, /write x=1/],
    "no OK": [/x=2 got no OK, but survived/],
    "no OK, gone": [/x=2 was never acknowledged/],
    "no majority": [/A steps down: no majority answers/, /heartbeat, cut off/],
    "in sync": [/drop C from the ISR/, /^(?!.*metadata)/s],
    long: [/becomes leader without email="customer…e.com"/],
    busy: [/write x=2/, /Background traffic isn't shown/],
  };
  for (const [name, patterns] of Object.entries(told))
    for (const pattern of patterns) assert.match(wordsOf(panelOf(named(name))), pattern);
});

test("a slide has both writes of a split brain, although it has no card", () => {
  const run = named("old leader last");
  assert.match(wordsOf(panelOf(run, SIZES[0], { steps: run.steps })), /Two primaries said OK/);
});

test("a failover's messages are drawn only when it's open, or the subject", () => {
  for (const [name, message] of [
    ["lost", /PreVote.*RequestVote/s],
    ["sentinels", /^S1$/m],
  ]) {
    assert.doesNotMatch(wordsOf(panelOf(named(name))), /Vote|S1/);
    assert.match(wordsOf(panelOf(named(name), SIZES[0], { isOpen: true })), message);
  }
  assert.doesNotMatch(wordsOf(panelOf(named("election"))), /failover|PreVote/);
});

test("a leader's restart and a switchover are no failovers", () => {
  for (const name of ["restart", "switchover"])
    assert.doesNotMatch(wordsOf(panelOf(named(name))), /failover/);
});

test("a playground's crash and split have a handle without a write of the visitor's, and a slide's have none", () => {
  const handlesOf = (...all) => panelOf(...all).figure.items.flatMap(({ handle }) => handle ?? []);
  for (const size of SIZES) {
    assert.deepEqual(handlesOf(named("election"), size), ["crash"]);
    assert.deepEqual(handlesOf(named("no majority"), size), ["split"]);
  }
  assert.deepEqual(handlesOf(named("election"), SIZES[0], { steps: named("election").steps }), []);
});

test("a drag's axis starts with the command at its ring, and keeps the order", () => {
  const { items } = panelOf(named("kept")).figure;
  const arrows = items.filter(({ flight }) => flight?.operations.length);
  const [firstUs, lastUs] = [arrows[0].fromUs, Math.max(...arrows.map(({ toUs }) => toUs))];
  for (const us of [firstUs - 500_000, firstUs + 400_000, lastUs + 2_000_000])
    for (const ringX of [250, 450]) {
      const axis = new DragAxis(arrows, { lane: "A", us }, ringX);
      const place = axis.stops.findIndex((stop) => stop.us === us);
      const spoken = axis.stops.map((_, each) => axis.distance(each, -10e6));
      assert.equal(new Set(spoken).size, spoken.length, "each place has its own spoken time");
      const scale = axis.scaleFor([...items, { fromUs: us, toUs: us }], place)(50, 950);
      assert.equal(Math.round(scale.at(us)), ringX);
      const places = axis.stops.map((stop) => scale.at(stop.us));
      assert.ok(
        places.every((x, at) => at === 0 || x > places[at - 1]),
        String(places),
      );
    }
});

test("an unsent copy ends with the crash", () => {
  const { items } = panelOf(named("lost")).figure;
  const [unsent, crash] = ["unsent", "crash"].map((shape) => items.find((each) => each.shape === shape));
  assert.deepEqual([unsent.toUs, unsent.target], [crash.fromUs, undefined]);
});

test("a figure of an earlier moment doesn't know what comes", () => {
  const crash = named("lost").steps.find(({ name }) => name === "node.killed");
  const words = wordsOf(panelOf(named("lost"), SIZES[0], { untilUs: crash.at_us - 1 }));
  assert.match(words, /x=2 got an OK/);
  assert.doesNotMatch(words, /lost|crash|sent|heartbeat/);
});
