/** Regions in the diagram's row, and the playground's layouts. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { layOut } from "../../static/js/diagram/layout/layout.js";
import { rowOf, standInRegions } from "../../static/js/diagram/layout/region-row.js";
import { layoutCommands, LAYOUTS } from "../../static/js/panels/menus/regions.js";

/** Return a state with regions such as `AB1`, each 16 ms from the next. @param {string} nodes @param {string[]} members @returns {any} */
const stateOf = (nodes, members) => ({
  nodes: Object.fromEntries([...nodes].map((node) => [node, {}])),
  clients: { 1: {}, 2: {} },
  others: [],
  settings: { latency: 300, "client-latency": 300 },
  regions: members.map((own, place) => ({
    name: `r${place}`,
    members: [...own],
    latencies: members.map((_, other) => ({
      region: `r${other}`,
      latency_us: 16_000 * Math.abs(other - place),
    })),
  })),
});

test("everything stands inside its own region's box, and the names fit below", () => {
  const rooms = [[1140, 592], [860, 340], [358, 230], [390, 400], [1900, 800]]; // prettier-ignore
  const clusters = [
    stateOf("ABC", ["AB", "", "C"]),
    stateOf("ABCD", ["C12", "A"]),
    stateOf("ABCDEFGHI", ["ADG1", "BEH", "CFI", "2", ""]),
  ];
  for (const state of clusters)
    for (const [width, height] of rooms)
      for (const logs of /** @type {const} */ (["columns", "rows", "none"])) {
        const row = rowOf(state, ["1", "2"]);
        const cast = { nodes: Object.keys(row.centres), clients: ["1", "2"], lanes: 2, row, logs };
        const layout = layOut({ width, height }, cast);
        const { left, column, bottom, topOf } = standInRegions(layout, row);
        assert.ok(left >= 0 && bottom + row.foot <= (logs === "rows" ? layout.logY + 2 : layout.height));
        row.blocks.forEach(({ from, to }, place) => {
          for (const [name, { x, y }] of Object.entries({ ...layout.nodes, ...layout.clients })) {
            const half = name in layout.nodes ? layout.radius : layout.clients[name].width / 2;
            const isInside =
              x - half > left + from * column && x + half < left + to * column && y > topOf(place);
            const members = state.regions[place]?.members;
            if (members) assert.equal(isInside, members.includes(name), `${name} at ${width}`);
          }
        });
      }
});

test("round trips of more than 2 ms are drawn, the longest on a line of its own", () => {
  const state = stateOf("ABC", ["A", "B", "C"]);
  const drawn = () => rowOf(state, []).roundTrips.map(({ one, other, line, us }) => [one, other, line, us]);
  assert.deepEqual(drawn(), [[0, 1, 0, 32_000], [1, 2, 0, 32_000], [0, 2, 1, 64_000]]); // prettier-ignore
  for (const { latencies } of state.regions) for (const each of latencies) each.latency_us /= 16;
  assert.deepEqual(drawn(), [[0, 2, 0, 4000]]);
});

test("a layout places every node and client once, and uses its first and last regions", () => {
  for (const [layout, { names }] of Object.entries(LAYOUTS))
    for (let count = 2; count <= 9; count++) {
      const nodes = "ABCDEFGHI".slice(0, count);
      const [removal, ...commands] = layoutCommands(stateOf(nodes, ["A"]), layout);
      const placed = names.map((_, place) => commands[place].match(/\b[A-I12]\b/g) ?? []);
      assert.equal(removal, "remove region r0");
      assert.equal(placed.flat().sort().join(""), `12${nodes}`);
      assert.ok(placed[0].includes("A") && placed[names.length - 1].includes(nodes[count - 1]));
    }
});
