/** Stacks and chips, on the states of real runs. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { replicaOf } from "../../static/js/core/state.js";
import { throughStacks, waitingPlace } from "../../static/js/diagram/messages/chips.js";
import { logsOf } from "../../static/js/diagram/diagram.js";
import { layOut } from "../../static/js/diagram/layout/layout.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { pointOn } from "../../static/js/diagram/layout/paths.js";
import { routeOf } from "../../static/js/diagram/messages/routes.js";
import { boxIn, confirmationPlace, shownIn } from "../../static/js/diagram/logs/stack-rows.js";
import { drawerFor, wordsIn } from "./drawing.js";

/** Each run's states, one after each event. */
const RUNS = JSON.parse(readFileSync(process.env.WRITES, "utf-8"));
const ROOMS = [
  { width: 1010, height: 369 },
  { width: 390, height: 264 },
];
const look = { ...DEFAULT_LOOK, isCloseUp: true, unneeded: ["term", "bookkeeping"] };

const layoutOf = (state, room) =>
  layOut(room, { nodes: Object.keys(state.nodes), clients: ["1"], lanes: 1, look });
const centre = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });
const near = (a, b) => Math.hypot(a.x - b.x, a.y - b.y) < 0.5;
function wayOf(shown, message) {
  const { state, layout } = shown;
  const route = throughStacks(shown, message, routeOf(state, layout, message, 0, true), 0);
  return { ...route, at: (part) => pointOn(route.path, route.partAt?.(part) ?? part) };
}
/** Yield what the stacks show of each state of a run, and of the states that follow it. */
function* moments(name) {
  for (const room of ROOMS) {
    const all = RUNS[name].map((state) => shownIn(state, layoutOf(state, room), null));
    for (const [place, shown] of all.entries()) yield [shown, all.slice(place + 1)];
  }
}

for (const name of Object.keys(RUNS).filter((each) => each !== "lost"))
  test(`${name}: a chip's way ends in the cell where its entry then stands`, () => {
    const landed = new Set();
    for (const [shown, later] of moments(name))
      for (const message of Object.values(shown.state.messages)) {
        const way = wayOf(shown, message);
        if (!way.isSubject || message.more) continue;
        const entryOf = ({ state }) =>
          replicaOf(state, message.target).log.find(({ operation }) => operation === shown.subject.id);
        const arrived = later.find(entryOf);
        if (entryOf(shown) || arrived.subject.id !== shown.subject.id) continue;
        const cell = boxIn(arrived, { node: message.target, index: entryOf(arrived).index });
        assert.ok(near(way.at(1), centre(cell)), `${message.label} to ${message.target}`);
        landed.add(`${shown.subject.value} ${message.target}`);
      }
    assert.equal(landed.size, 6 * Object.keys(RUNS[name][0].nodes).length);
  });

test("a copy starts where it has waited", () => {
  const copies = [...moments("sync")].flatMap(([shown]) =>
    Object.values(shown.state.messages).flatMap((each) => (each.last_index > 1 ? [[shown, each]] : [])),
  );
  assert.ok(copies.length > 0);
  for (const [shown, copy] of copies)
    assert.ok(
      near(
        wayOf(shown, copy).at(0),
        waitingPlace(shown.state, shown.layout, "A", 0, shown.layout.chip.width),
      ),
    );
});

test("a confirmation lands on its mark, which waits for it, and only a waiting OK has marks", () => {
  let count = 0;
  for (const [shown] of moments("sync"))
    for (const message of Object.values(shown.state.messages)) {
      if (message.confirms_index !== shown.index || !shown.subject?.index) continue;
      assert.ok(near(wayOf(shown, message).at(1), confirmationPlace(shown, message.source)));
      assert.equal(new Map(shown.confirmations.marks).get(message.source), false);
      count++;
    }
  assert.ok(count > 0);
  for (const [{ confirmations }] of moments("five nodes")) assert.equal(confirmations, null);
});

test("the subject's row stays in view, and the rows move only by one, while a write comes in", () => {
  for (const name of Object.keys(RUNS))
    for (const [shown, [next]] of moments(name)) {
      const indexes = shown.rows.map(({ index }) => index);
      if (shown.index) assert.ok(indexes.includes(shown.index), name);
      if (!next || name === "lost" || next.rows[0].index === indexes[0]) continue;
      if (shown.rows.every(({ cells }) => !cells.A.entry?.operation)) continue; // The first leader's empty entry goes.
      assert.equal(next.rows[0].index, indexes[1], name);
      assert.ok(next.request, name);
    }
});

test("one row shows a loss, and a chip for a dead node stays out of its log", () => {
  const last = RUNS.lost.at(-1);
  const shown = shownIn(last, layoutOf(last, ROOMS[0]), null);
  const { cells, writes } = shown.rows.find((row) => row.writes.some(({ isLost }) => isLost));
  assert.deepEqual([writes.map(({ label }) => label), cells.A.isLost], [["x=2"], true]);
  assert.ok(!cells.B.entry?.operation && !cells.C.entry?.operation);
  const ends = [...moments("lost")].flatMap(([each]) =>
    Object.values(each.state.messages)
      .filter(({ target }) => each.state.nodes[target]?.state === "dead")
      .map((message) => wayOf(each, message))
      .filter(({ isChip }) => isChip)
      .map((way) => way.at(1).y < each.layout.y - each.layout.radius / 2),
  );
  assert.deepEqual([...new Set(ends)], [true]);
});

test("free play has stacks for up to five nodes, the table for more, and the nodes' work under traffic", () => {
  const [state] = RUNS["five nodes"];
  const logs = (changes, rowsMax) => logsOf({ ...state, ...changes }, { logs: "auto" }, rowsMax);
  const six = { nodes: { ...state.nodes, F: state.nodes.E } };
  assert.deepEqual(
    [logs({}), logs(six), logs({ clients: { 1: { flows: ["write"] } } }), logs(six, 5)],
    ["columns", "rows", "work", "columns"],
  );
});

test("no position points at a cell that says “missing”", () => {
  const state = JSON.parse(readFileSync(process.env.PROMOTED, "utf-8"));
  const diagram = drawerFor([1010, 369])({ state, timeUs: 6e6 });
  assert.equal(wordsIn(diagram, ".cell text").filter((each) => each === "missing").length, 2);
  assert.deepEqual(wordsIn(diagram, ".marks.up .pointer"), []);
});

test("no position points at a slot that stands for another node's write", () => {
  const state = JSON.parse(readFileSync(process.env.ELECTED, "utf-8"));
  const diagram = drawerFor([1010, 369])({ state, timeUs: 9e6 });
  assert.deepEqual(wordsIn(diagram, ".pointer"), ["← commit, applied 1"]);
});

const SENTENCE = { isPlain: true, isGradual: true, marks: ["logs"], topics: ["logs"] };
const shipped = (state) => ({ ...state, run: { ...state.run, is_shipped: true } });
const wordsOf = (state, look, selector) =>
  wordsIn(drawerFor([1010, 480], look)({ state, timeUs: 30e6 }), selector).filter(Boolean);

test("a log has no hole above a later write", () => {
  const state = JSON.parse(readFileSync(process.env.PROMOTED, "utf-8"));
  const { log } = replicaOf(state, "B");
  log.push({ ...log[0], index: 3, term: log[1].term });
  assert.deepEqual(wordsOf(state, look, ".stack-row.lost .cell .label"), ["x=2", "B leads", "missing"]);
});

test("a bare “lost” never stands beside the write that replaced the lost one", () => {
  const state = JSON.parse(readFileSync(process.env.PROMOTED, "utf-8"));
  const fatesOn = (width) =>
    wordsIn(drawerFor([width, 480], look)({ state, timeUs: 30e6 }), ".stack-row.lost > text");
  assert.ok(fatesOn(400).includes("lost"));
  const old = replicaOf(state, "A");
  old.discarded.push(old.log[1]);
  old.log[1] = { ...old.log[0], index: 2, term: 2 };
  assert.ok(!fatesOn(400).includes("lost"));
  assert.ok(fatesOn(1010).includes("x=2 is lost"));
});

const LOSSES = JSON.parse(readFileSync(process.env.LOSSES, "utf-8"));

test("the entries above a fold and the lost writes in it are counted apart", () => {
  const words = (selector) => wordsOf(LOSSES.thirty, { ...SENTENCE, entries: 4 }, selector);
  assert.deepEqual(words(".stack-row.lost [data-log=A] .label"), ["x=3", "x=30", "x=31", "x=32"]);
  assert.deepEqual(words(".folded"), ["26 more lost"]);
  assert.deepEqual(words(".log .title"), ["2 earlier", "2 earlier", "2 earlier"]);
});

test("an errant write keeps its cell from the entry that clashes with it", () => {
  assert.deepEqual(wordsOf(LOSSES.errant, look, "[data-log=A].cell.lost:not(.unreadable) .label"), ["y=A"]);
});

test("a rebuilt node shows the write that it lost, and no red band behind the one that it has now", () => {
  const { host } = drawerFor([1010, 480], look)({ state: LOSSES.rebuilt, timeUs: 30e6 });
  const [band, cell] = [".band", "[data-log=A]"].map((each) => host.querySelector(`.stack-row.lost ${each}`));
  assert.deepEqual(wordsOf(LOSSES.rebuilt, look, ".stack-row.lost [data-log=A] text"), ["y=B", "y=A"]);
  const left = parseFloat(cell.getAttribute("transform").slice("translate(".length));
  assert.ok(Number(band.getAttribute("x")) + Number(band.getAttribute("width")) <= left);
});

test("no count of earlier entries stands above entries that were recycled", () => {
  const state = structuredClone(RUNS.sync.at(-1));
  const counts = () => wordsOf(state, look, ".log .title").filter((each) => /earlier/.test(each));
  assert.equal(counts().length, 3);
  replicaOf(state, "A").recycled_index = 4;
  assert.equal(counts().length, 2);
});

test("only our own scenes leave out the agents that they don't name", () => {
  const state = RUNS.kafka.at(-1);
  const actors = (each, topics) => wordsOf(each, { ...SENTENCE, topics }, ".actor .name");
  assert.deepEqual(actors(state, []), ["Controller"]);
  assert.deepEqual(actors(shipped(state), []), []);
  assert.deepEqual(actors(shipped(state), ["agents"]), ["Controller"]);
  assert.deepEqual(wordsOf(shipped(state), { ...SENTENCE, gauge: "lease" }, ".actor .name"), ["Controller"]);
  assert.deepEqual(wordsOf(state, look, ".fetches"), ["B fetches from A", "C fetches from A"]);
});

test("an earlier sentence's loss is only marked if this one asks for it", () => {
  const promoted = JSON.parse(readFileSync(process.env.PROMOTED, "utf-8"));
  const state = { ...shipped(promoted), past: { reads: [], losses: [2], lost_by_node: {} } };
  const notes = (shows) => wordsOf(state, { ...SENTENCE, shows }, ".stack-row .note");
  assert.deepEqual([notes([]), notes(["losses"])], [[], ["x=2 is lost"]]);
});

test("a candidate shows its term in a sentence about terms and votes", () => {
  const state = structuredClone(RUNS["five nodes"].at(-1));
  state.leaders = [null];
  Object.assign(replicaOf(state, "B"), { role: "candidate", term: 2, votes: ["B"] });
  const sentence = { ...SENTENCE, marks: ["logs", "terms", "votes"], topics: ["term"] };
  assert.deepEqual(wordsOf(state, sentence, ".node.candidate .term"), ["term 2"]);
});
