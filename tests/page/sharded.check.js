/** Holds the picture of all shards against the simulator. `test_space.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { shardDrawerFor, shownIn, wordsIn } from "./drawing.js";

const RUNS = JSON.parse(readFileSync(process.env.RUNS, "utf8"));

for (const [name, views] of Object.entries(RUNS))
  test(name, () => {
    const draw = shardDrawerFor([1010, 369]);
    const seen = { entries: 0, crowns: 0, routes: 0 };
    const { nodes } = draw(views[0]).layout;
    for (const view of views) {
      const picture = draw(view);
      const { isGrouped } = picture.layout.shards;
      assert.deepEqual(picture.layout.nodes, nodes);
      for (const [place, { leads, log }] of Object.entries(view.replicas)) {
        const [node, shard] = place.split(" ");
        const cell = isGrouped
          ? `.cell[data-log=${node}]`
          : `[data-shard="${shard}"] [data-log=${node}] .cell`;
        for (const label of wordsIn(picture, `${cell}.write .label`)) {
          assert.ok(log.includes(label), `${place} doesn't have ${label}`);
          assert.equal(view.homes[label.split("=")[0]], Number(shard));
          seen.entries++;
        }
        const crown = isGrouped
          ? `.node[data-id=${node}]:not(.old) .crown`
          : `[data-shard="${shard}"] .crown[data-node=${node}]`;
        const hasCrown = shownIn(picture, crown).length > 0;
        assert.equal(hasCrown, leads && view.state.leaders[shard] === node, place);
        seen.crowns += hasCrown;
      }
      wordsIn(picture, ".map-part .routing").forEach((words, shard) => {
        if (words === "") return;
        const { key } = Object.values(view.state.operations).at(-1);
        assert.equal(view.homes[key], shard);
        assert.equal(
          words,
          name.startsWith("ranges") ? `${key} belongs here` : `hash(${key}) % 3 = ${shard}`,
        );
        seen.routes++;
      });
    }
    assert.ok(Object.values(seen).every(Boolean), JSON.stringify(seen));
  });

test("while keys move, the map counts only those that have arrived", () => {
  const view = structuredClone(Object.values(RUNS)[0][0]);
  view.state.resharding = { shards_before: 2, moved: 4, keys: 0, is_done: false };
  view.state.shards.forEach((each, shard) => Object.assign(each, { keys: 9, arrived: 2 * shard }));
  const words = wordsIn(shardDrawerFor([1010, 369])(view), ".map-part text").join();
  assert.match(words, /2 moved in.*4 moved in/);
  assert.doesNotMatch(words, /9 keys/);
});

test("a slide with room for one entry in each replica shows its whole label", () => {
  const view = structuredClone(Object.values(RUNS)[0].at(-1));
  for (const { replicas } of Object.values(view.state.nodes))
    for (const entry of replicas.flatMap(({ log }) => log)) entry.label = "bob=1000";
  const picture = shardDrawerFor([440, 380], { hasFixedNodes: true })(view);
  assert.deepEqual([...new Set(wordsIn(picture, ".cell.write .label"))], ["bob=1000"]);
});

test("with less room, entries give way to counts, and then to the overview", () => {
  const lastOf = (kind) =>
    Object.entries(RUNS)
      .find(([name]) => name.startsWith(kind))[1]
      .at(-1);
  const topic = shardDrawerFor([390, 300])(lastOf("topic"));
  assert.deepEqual(wordsIn(topic, ".cell"), []);
  assert.match(wordsIn(topic, ".count")[0], /^\d+ records?$/);
  assert.equal(shardDrawerFor([390, 300])(lastOf("groups")).layout, null);
});
