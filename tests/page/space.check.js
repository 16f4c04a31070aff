/** Draws walks at several sizes, and checks the space that each drawing has taken. `test_space.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { place } from "../../static/js/diagram/emphasis/caption.js";
import { centred, padded } from "../../static/js/diagram/layout/box.js";
import { pointOn } from "../../static/js/diagram/layout/paths.js";
import { crosses } from "../../static/js/diagram/layout/placer.js";
import { laneY } from "../../static/js/diagram/layout/wires.js";
import { answerPlace } from "../../static/js/diagram/logs/stack-rows.js";
import { extentOf } from "../../static/js/diagram/messages/spacing.js";
import { drawerFor, PLAYGROUND, shownIn, wordsIn } from "./drawing.js";

const RUNS = JSON.parse(readFileSync(process.env.RUNS, "utf8"));
const [PHONE, LAPTOP] = [
  [390, 300],
  [1010, 369],
];
const VIEWS = [
  [PHONE, PLAYGROUND],
  [LAPTOP, PLAYGROUND],
  [[1500, 790], PLAYGROUND],
  [[760, 560], { logs: "rows" }],
];

/** This doesn't use the diagram's own function, which could be the fault. */
const collide = (a, b) =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 0.5 &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.5;

function assertApart(boxes, others, about) {
  for (const a of boxes)
    for (const b of others)
      assert.ok(a === b || !collide(a, b), `${about}: ${a.text ?? a.kind} covers ${b.text ?? b.kind}`);
}

const chipsOf = ({ messages }) =>
  [...messages.tokens.used.values()].filter(({ path, isDot, count }) => path && !isDot && count > 0);

function checkDrawing(diagram, state, about) {
  const { layout, space } = diagram;
  const marks = (...kinds) => space.marks.filter(({ kind }) => kinds.includes(kind));
  const entries = Object.entries(state.nodes)
    .flatMap(([node, { replicas }]) =>
      replicas[0].log.map(({ index }) => diagram.logs.boxOf({ node, index })),
    )
    .filter(Boolean);
  assertApart(space.placed, [...space.placed, ...space.marks, ...entries], about);
  for (const { x, y, width, height, text } of space.placed)
    assert.ok(
      x >= 0 && y >= 0 && x + width <= layout.width && y + height <= layout.height,
      `${about}: ${text}`,
    );
  // In a very narrow column, and at the border of a split, an OK stands on its entry's edge.
  for (const either of layout.sides.length > 1 ? [["column"], ["answer"]] : [["column", "answer"]]) {
    const kinds = either.filter((kind) => kind !== "answer" || layout.column >= 100);
    const solid = marks("circle", "box", "unsent", ...kinds);
    assertApart(solid, solid, about);
  }
  const messages = chipsOf(diagram).map((token) => ({ ...token, ...extentOf(token), text: token.words }));
  for (const { size, strength } of messages) assert.deepEqual([size, strength], [1, 1], about);
  assertApart(
    messages,
    [...messages, ...marks("column"), ...marks("circle").map((box) => padded(box, -4))],
    about,
  );
  for (const actor of ["1", Object.keys(layout.nodes).at(-1)]) {
    const bubble = place(space, layout, {
      text: "B hears no leader, so it asks for votes.",
      place: [],
      actor,
    });
    assert.ok(bubble || layout.width < 900 || layout.column < 250, `${about}: no room for a caption`);
    if (bubble) assertApart([{ ...bubble, kind: "the caption" }], [...space.placed, ...space.marks], about);
    const {
      width = 2 * layout.radius,
      height = width,
      ...centre
    } = layout.nodes[actor] ?? layout.clients[actor];
    if (bubble?.tip) assert.ok(collide(centred(bubble.tip, 24), centred(centre, width, height)), about);
  }
}

for (const [size, look] of VIEWS)
  test(`in ${size.join("×")}, nothing covers anything else, and only a change of members moves a node`, () => {
    for (const [name, views] of Object.entries(RUNS)) {
      const [draw, places] = [drawerFor(size, look), {}];
      views.forEach((view, step) => {
        const diagram = draw(view);
        checkDrawing(diagram, view.state, `${name}, step ${step}`);
        const { nodes, radius, scale, chip, logY, columns, rowPitch } = diagram.layout;
        const own = { nodes, radius, scale, chip, logY, columns, rowPitch };
        assert.deepEqual(own, (places[Object.keys(nodes)] ??= own), `${name}, step ${step}`);
      });
    }
  });

test("a phone has room for a slow link's label beside a copy that waits, and for city=Oslo", () => {
  const { space } = drawerFor(PHONE)(RUNS["slow link"][3]);
  assert.deepEqual(
    space.placed.map(({ kind }) => kind),
    ["fault", "wait"],
  );
  assert.ok(wordsIn(drawerFor(PHONE)(RUNS.failover[1]), ".cell .label").includes("city=Oslo"));
});

test("a long key's loss ends before the next column", () => {
  for (let width = 560; width <= 900; width += 10) {
    const { space, layout } = drawerFor([width, 369])(RUNS["long loss"].at(-1));
    const label = space.placed.find(({ kind }) => kind === "fate");
    assert.ok(
      label.x + label.width <= layout.nodes.B.x - layout.chip.width / 2 - 7,
      `${width}: ${label.text}`,
    );
  }
});

test("a slow copy stays on its wire, and dies where it is", () => {
  const [before, cut, after] = RUNS["slow link"].slice(-3).map((view) => {
    const diagram = drawerFor(LAPTOP)({ ...view, isMoving: true });
    const { at } = chipsOf(diagram).find(({ isChip }) => isChip);
    assert.ok(at.y < diagram.layout.tops.circles);
    return at;
  });
  assert.deepEqual([cut, after], [before, before]);
});

test("only a copy that's still coming is “not yet” there", () => {
  assert.deepEqual(wordsIn(drawerFor(LAPTOP)(RUNS["slow link"][5]), ".cell.due .label"), ["not yet"]);
  assert.deepEqual(wordsIn(drawerFor(LAPTOP)(RUNS.promotion.at(-1)), ".cell.due"), []);
});

test("the newest write stays orange while a text points at an older one", () => {
  const diagram = drawerFor(LAPTOP, { spot: { node: "B", index: 1 } })(RUNS["slow link"][5]);
  assert.deepEqual(wordsIn(diagram, ".cell.subject .label"), ["x=2", "x=2"]);
});

test("a node that keeps an errant write isn't missing it", () => {
  assert.deepEqual(wordsIn(drawerFor(LAPTOP)(RUNS.errant.at(-1)), ".stack-row.lost [data-log=A] .label"), [
    "x=2",
  ]);
});

test("a read's answer leaves its entry, and is still plainly stale after the follower has caught up", () => {
  const draw = drawerFor(LAPTOP);
  const held = (view) => wordsIn(draw(view), ".held-chip text");
  assert.deepEqual(wordsIn(draw(RUNS.stale[4]), ".message.found text"), ["x=1"]);
  assert.deepEqual(held(RUNS.stale[5]), ["wrote, OK", "x=2", "read, stale", "x=1"]);
  const { space, logs } = draw(RUNS.stale[5]);
  assert.ok(
    collide(
      space.marks.find(({ kind }) => kind === "source"),
      logs.boxOf({ node: "C", index: 1 }),
    ),
  );
  assert.deepEqual(held(RUNS.stale[7]), ["read from B", "no y"]);
  assert.deepEqual(held(RUNS.waiting.at(-1)).slice(2), ["waiting for A", "x?"]);
  assert.deepEqual(wordsIn(draw(RUNS.unapplied.at(-1)), ".read-answer text"), ["not applied yet"]);
});

test("without room beside it, the note on an unapplied entry stands right below that entry", () => {
  const { space, logs } = drawerFor([480, 560])(RUNS.unapplied.at(-1));
  const note = space.placed.find(({ text }) => text === "not applied yet");
  const { index } = RUNS.unapplied.at(-1).state.nodes.B.replicas[0].log.at(-1);
  const entry = logs.boxOf({ node: "B", index });
  assert.equal(Math.round(note.y - entry.y - entry.height), 4);
});

const inLesson = (name, look) =>
  drawerFor([750, 560], { isPlain: true, isGradual: true, ...look })(RUNS[name].at(-1));

test("a lesson's stacks number all eight writes, and a new leader's empty entry pushes none out", () => {
  assert.equal(wordsIn(inLesson("eight", { entries: 8 }), ".stack-row .index").join(""), "12345678");
});

test("stripes wait for their introduction, and give no answer away", () => {
  const striped = (look) => wordsIn(inLesson("unapplied", look), ".cell.unreadable .label");
  for (const logs of ["columns", "rows"]) {
    assert.deepEqual(striped({ logs }), []);
    assert.deepEqual(striped({ logs, topics: ["replay"] }), ["x=2"]);
    assert.deepEqual(striped({ logs, topics: ["replay"], isAsked: true }), []);
    assert.deepEqual(striped({ logs, shows: ["unapplied"], isAsked: true }), ["x=2"]);
  }
});

test("a refusal keeps its arrow, and a dead node gets none", () => {
  assert.deepEqual(wordsIn(inLesson("refused"), ".link.redirected .tag"), ["B refused"]);
  assert.equal(shownIn(inLesson("eight"), ".wire .head").length, 1);
});

const fromLeftToRight = (diagram) =>
  chipsOf(diagram)
    .filter(({ isChip }) => isChip)
    .sort((a, b) => a.at.x - b.at.x)
    .map(({ words, message }) => [words, message.last_index]);

test("copies queue at a frozen node in their order, even if two have the same words", () => {
  assert.equal(fromLeftToRight(inLesson("frozen")).join(" "), "x=2,4 x=3,3 x=2,2");
});

test("a full lane shows every write, and a cut says how many it has dropped", () => {
  const diagram = drawerFor([480, 400], { isPlain: true, isGradual: true })(RUNS["full lane"].at(-3));
  assert.equal(fromLeftToRight(diagram).join(" "), "x=6,6 x=5,5 x=4,4 x=3,3 x=2,2");
  assert.deepEqual(fromLeftToRight(inLesson("full lane")), [["5 writes", 6]]);
});

test("a read isn't compared with a write that the client's own traffic has overwritten", () => {
  assert.deepEqual(wordsIn(inLesson("overwritten"), ".held-chip .title"), ["read from A"]);
});

test("a message isn't taken for the one that had its id in another run", () => {
  const [draw, view] = [drawerFor(LAPTOP), RUNS.stale[4]];
  const other = structuredClone(view);
  for (const message of Object.values(other.state.messages))
    Object.assign(message, { operation: null, sent_us: 0 });
  draw(other);
  assert.deepEqual(wordsIn(draw(view), ".message.found text"), ["x=1"]);
});

test("an OK never covers the label of its entry", () => {
  let count = 0;
  for (const width of [240, 320, 390]) {
    const draw = drawerFor([width, 400]);
    for (const diagram of Object.values(RUNS)
      .values()
      .map((views) => draw(views.at(-1))))
      for (const answer of shownIn(diagram, ".stack-row .answer")) {
        const number = (element, name) => Number(element.getAttribute(name).match(/[\d.]+/));
        const centre = number(answer, "transform");
        const cell = [...answer.closest(".stack-row").querySelectorAll(".cell")].find(
          (each) =>
            each.getAttribute("display") !== "none" && Math.abs(number(each, "transform") - centre) < 16,
        );
        if (!cell || diagram.layout.chip.width < 40) continue;
        const label = cell.querySelector(".label");
        const half = 0.3 * number(label, "font-size") * label.textContent.length;
        const end = centre + number(answer.querySelector(".pill"), "width") / 2;
        assert.ok(
          number(cell, "transform") + number(label, "x") - half >= end,
          `${label.textContent} in ${diagram.layout.chip.width} px`,
        );
        count += 1;
      }
  }
  assert.ok(count > 20);
});

test("a log's position stays off a read's answer", () => {
  const { space } = drawerFor([440, 400], { isGradual: true, topics: ["positions"] })(
    RUNS["standby read"].at(-1),
  );
  const positions = space.placed.filter(({ kind }) => kind === "position");
  assert.equal(positions.length, 2);
  for (const box of positions) assert.ok(!space.lines.some(([line]) => crosses(line, box)), box.text);
});

test("a stuck request keeps its link after a later read has been answered", () => {
  assert.equal(shownIn(inLesson("stuck"), '.link[data-id="1-A"]').length, 1);
});

test("a question doesn't say how many votes win", () => {
  const says = (isAsking) =>
    RUNS.failover.some((view) => drawerFor(LAPTOP, { isAsking })(view).host.textContent.includes("needs "));
  assert.deepEqual([says(false), says(true)], [true, false]);
});

test("a lesson's copies are narrow in motion if they share their lane", () => {
  const isNarrow = (view) => {
    const diagram = drawerFor(LAPTOP, { isGradual: true })({ ...view, isMoving: true });
    return chipsOf(diagram).some(({ isChip, width }) => isChip && width < diagram.layout.chip.width);
  };
  assert.deepEqual([RUNS["slow link"][5], RUNS["full lane"].at(-3)].map(isNarrow), [false, true]);
});

const copiesTo = (diagram, node) =>
  chipsOf(diagram).filter(({ isChip, message }) => isChip && message.target === node);

test("a copy to a dead node is hollow, and a question leaves it out", () => {
  const looks = (node, look) => [
    ...new Set(
      RUNS["dead target"].flatMap((view) =>
        copiesTo(drawerFor(LAPTOP, look)(view), node)
          .filter(({ message }) => message.dropped_us === null)
          .map(({ root }) => root.classList.contains("in-vain")),
      ),
    ),
  ];
  assert.deepEqual([looks("B", {}), looks("C", {}), looks("C", { isAsked: true })], [[false], [true], []]);
});

test("a copy that's lost at one node's drop names that node, and leaves the shared lane", () => {
  const lost = RUNS["cut drop"]
    .flatMap((view) => copiesTo(drawerFor(LAPTOP)(view), "B"))
    .filter(({ message }) => message.dropped_us !== null);
  assert.ok(lost.length > 0);
  for (const { address, at, height, layout } of lost) {
    assert.equal(address, " to B");
    assert.ok(at.y + height / 2 < laneY(layout, 0));
  }
});

test("a question with two leaders hides a loss, unless its step says that it has been shown", () => {
  const isShown = (shows) =>
    shownIn(drawerFor(LAPTOP, { isAsking: true, shows })(RUNS.errant[4]), ".answer.lost").length > 0;
  assert.deepEqual([isShown([]), isShown(["losses"])], [false, true]);
});

test("a lost write stays in its cell when a newer one takes its index", () => {
  const diagram = drawerFor([444, 300], { logs: "columns" })(RUNS.replaced.at(-1));
  assert.ok(diagram.layout.chip.height < 28, "This is about cells with room for one line.");
  assert.deepEqual(wordsIn(diagram, ".lost [data-log=A] :is(.label, .gone)"), ["x=3", "x=2"]);
});

test("a lost write shrinks to its value in a cell that's too narrow for both", () => {
  const diagram = drawerFor([444, 300], { logs: "columns" })(RUNS["replaced word"].at(-1));
  assert.deepEqual(wordsIn(diagram, ".lost [data-log=A] :is(.label, .gone)"), ["seat=Ed", "Jo"]);
});

test("a narrow client still says that its lost write had an OK", () => {
  const diagram = drawerFor([444, 300], { isPlain: true })(RUNS["sold twice"].at(-1));
  assert.equal(wordsIn(diagram, ".client.bad text").at(-1), "seat=Jo OK, lost");
});

test("an OK stays on its own side of a split", () => {
  const { layout } = drawerFor([444, 300], { isPlain: true })(RUNS["sold twice"].at(-1));
  const { A, B } = layout.nodes;
  const { x, width } = answerPlace(layout, "B");
  assert.ok(answerPlace(layout, "A").x < A.x);
  assert.ok((A.x + B.x) / 2 < x - width / 2 && x < B.x);
});

test("a leader's confirmations leave the next leader's OK in sight", () => {
  const view = RUNS.unfenced.at(-1);
  for (const width of [390, 444, 520, 600, 1010]) {
    const { marks } = drawerFor([width, 320])(view).space;
    const [confirmations, answers] = ["confirmation", "answer"].map((name) =>
      marks.filter(({ kind }) => kind === name),
    );
    assert.ok(confirmations.length === 2 && answers.length > 0);
    assertApart(confirmations, answers, `${width} px`);
  }
});

test("a caption leaves room for a read's answer to pass", () => {
  for (const size of [LAPTOP, [1070, 612], [1500, 790]]) {
    const diagram = drawerFor(size)(RUNS["leader read"].at(-1));
    const [answer] = chipsOf(diagram);
    const cue = { text: "A finds x=1 in its own copy.", place: [], actor: "A" };
    const bubble = place(diagram.space, diagram.layout, cue);
    const { width, height } = extentOf(answer);
    for (let part = 0; part <= 1; part += 0.02)
      assert.ok(!collide(bubble, centred(pointOn(answer.path, part), width, height)), `${size}`);
  }
});

test("a read's answer pushes no count of earlier entries off its stack", () => {
  for (const size of [PHONE, [480, 330], [600, 400]]) {
    const [before, after] = [-3, -1].map((step) =>
      drawerFor(size, { isPlain: true, isGradual: true, logs: "columns" })(RUNS["late read"].at(step))
        .space.placed.filter(({ text }) => text.includes("earlier"))
        .map(({ x }) => x),
    );
    assert.equal(before.length, 3, `${size}`);
    assert.deepEqual(after, before, `${size}`);
  }
});

test("a message's pill is measured in the typeface that its words get", () => {
  const sheet = readFileSync(new URL("../../static/css/diagram/messages.css", import.meta.url), "utf8");
  const [, selector] = sheet.match(/^(.*) text \{\n {2}font-family: var\(--sans\)/m);
  const chips = [...RUNS.fetching, ...RUNS.failover].flatMap((view) => chipsOf(drawerFor(LAPTOP)(view)));
  assert.ok(chips.some(({ message }) => message.kind === "fetch"));
  for (const { root, font, message } of chips)
    assert.equal(/Mono/.test(font), !root.matches(selector), message.kind);
});
