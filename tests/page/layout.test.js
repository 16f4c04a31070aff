/** The diagram's geometry, for every number of nodes and clients. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { fittingCast, layOut, leastHeight } from "../../static/js/diagram/layout/layout.js";
import { busY, clientPath, lanePath, laneY } from "../../static/js/diagram/layout/wires.js";
import { DEFAULT_LOOK } from "../../static/js/diagram/look.js";
import { SCALE_MIN } from "../../static/js/diagram/svg.js";

const ROOMS = [
  { width: 1140, height: 592 },
  { width: 1620, height: 772 },
  { width: 1000, height: 480 },
  { width: 1000, height: 230 },
  { width: 479, height: 415 },
  { width: 390, height: 400 },
];

/** @type {[number, import("../../static/js/diagram/layout/layout.js").LogStyle][]} */
const LANES_AND_LOGS = [
  [1, "columns"],
  [2, "columns"],
  [4, "columns"],
  [1, "none"],
  [2, "none"],
];

/** Every picture worth checking, with its layout. */
function* pictures() {
  for (const room of ROOMS)
    for (let nodes = 2; nodes <= 9; nodes++)
      for (let clients = 1; clients <= 5; clients++)
        for (const [lanes, logs] of LANES_AND_LOGS) {
          const cast = {
            logs,
            nodes: [..."ABCDEFGHI"].slice(0, nodes),
            clients: [..."12345"].slice(0, clients),
            lanes,
          };
          const layout = layOut(room, cast);
          yield {
            name: `${room.width}×${room.height}: ${nodes} nodes, ${clients} clients, ${lanes} lanes, logs: ${logs}`,
            room,
            cast,
            layout,
          };
        }
}

test("everything stands inside the picture, and nothing on anything else", () => {
  for (const { name, layout } of pictures()) {
    const circles = Object.values(layout.nodes);
    for (const [position, { x }] of circles.entries()) {
      assert.ok(x - layout.radius >= 0 && x + layout.radius <= layout.width, name);
      if (position > 0) assert.ok(x - circles[position - 1].x >= 2 * layout.radius, name);
    }
    const boxes = Object.values(layout.clients);
    for (const [position, { x, width }] of boxes.entries()) {
      assert.ok(x - width / 2 >= 0 && x + width / 2 <= layout.width, name);
      if (position > 0) assert.ok(x - boxes[position - 1].x > width, name);
    }
    assert.ok(layout.logY > layout.y + layout.radius, name);
    assert.ok(layout.tops.regionNames <= layout.height, name);
  }
});

test("every picture fills its box exactly, and nothing reaches beyond it", () => {
  const extras = [
    {},
    { nodes: ["A"] },
    { lanes: 4 },
    { logs: "work" },
    { logs: "rows" },
    { positions: 4, others: ["store"] },
  ];
  for (const { name, room, cast } of pictures())
    for (const extra of extras) {
      const { nodes, lanes, logs } = { ...cast, ...extra };
      const layout = layOut(room, { ...cast, ...extra });
      const about = `${name}, ${JSON.stringify(extra)}`;
      assert.ok(Math.abs(layout.width * layout.scale - room.width) < 0.01, about);
      assert.ok(Math.abs(layout.height * layout.scale - room.height) < 0.01, about);
      for (const { y, height } of Object.values({ ...layout.clients, ...layout.others }))
        assert.ok(y >= height / 2, about);
      const log = {
        columns: layout.columns * layout.chip.pitch,
        rows: 40 + nodes.length * layout.rowPitch + 26,
        work: layout.heights.columns,
        none: 0,
      }[logs];
      assert.ok(layout.logY + log <= layout.height, about);
      assert.ok(layout.radius >= 14, about);
      const lowest = lanes > 1 ? laneY(layout, lanes - 1) : layout.y + layout.radius;
      assert.ok(lowest < layout.logY, about);
    }
});

test("the picture is large on a laptop and on the wall, and still legible in a low box", () => {
  const cast = { nodes: ["A", "B", "C"], clients: ["1"], lanes: 1 };
  const laptop = layOut({ width: 1000, height: 480 }, cast);
  assert.ok(laptop.scale > 1.1 && laptop.hasLabelsInside && laptop.radius * laptop.scale >= 46);
  assert.ok(laptop.columns >= 4 && laptop.chip.height * laptop.scale >= 28);
  assert.ok(layOut({ width: 1920, height: 970 }, cast).scale > 2);
  assert.ok(layOut({ width: 1000, height: 230 }, cast).scale > 0.85);
});

test("an excerpt fills the box with the nodes, or with the logs as rows", () => {
  const room = { width: 390, height: 196 };
  const cast = { nodes: ["A", "B", "C"], clients: ["1"], lanes: 1, logs: "rows" };
  const nodes = layOut(room, { ...cast, part: "nodes" });
  assert.ok(nodes.scale === 1 && laneY(nodes, 0) > 11 && nodes.y + nodes.radius < nodes.height);
  const rows = layOut(room, { ...cast, part: "rows" });
  assert.ok(rows.scale === 1 && rows.logY >= 0 && rows.logY + 66 + 3 * rows.rowPitch <= rows.height);
});

test("every lane has its own height between the clients and the circles", () => {
  for (const { name, cast, layout } of pictures()) {
    const ys = Array.from({ length: cast.lanes }, (_, lane) => laneY(layout, lane));
    assert.ok(ys[0] + layout.chip.height / 2 < layout.y - layout.radius, name);
    assert.ok(
      ys.every((y, lane) => lane === 0 || y < ys[lane - 1] - 5),
      name,
    );
    const { y, height } = layout.clients[1];
    assert.ok(ys.at(-1) > y + height / 2, name);
    assert.equal(lanePath(layout, 0, "A", "B")[1].y, ys[0], name);
  }
});

test("a second lane and a partition move no circle and no entry", () => {
  for (const { name, room, cast, layout } of pictures()) {
    const split = layOut(room, { ...cast, lanes: 3, sides: [["A"], cast.nodes.slice(1)] });
    for (const part of ["scale", "radius", "nodes", "logY", "chip", "columns"])
      assert.deepEqual(split[part], layout[part], name);
  }
});

test("a client's link ends outside the circle", () => {
  for (const { name, layout } of pictures())
    for (const client in layout.clients) {
      const path = clientPath(layout, client, "B");
      const end = path[path.length - 1];
      assert.ok(Math.hypot(end.x - layout.nodes.B.x, end.y - layout.y) >= layout.radius, name);
    }
});

test("a person, a controller, watchers, a store and a proxy have a place beside any clients", () => {
  for (const { name, room, cast } of pictures())
    for (const others of [["person"], ["person", "controller", "watchers", "store", "proxy"]]) {
      const layout = layOut(room, { ...cast, others });
      const boxes = Object.values({ ...layout.clients, ...layout.others });
      assert.equal(boxes.length, cast.clients.length + others.length);
      for (const [position, { x, y, width, height }] of boxes.entries()) {
        assert.ok(width >= 60 && x >= width / 2 && x + width / 2 <= layout.width, name);
        assert.ok(y >= height / 2 && y + height / 2 < busY(layout, 0), name);
        for (const other of boxes.slice(position + 1))
          assert.ok(
            Math.abs(other.x - x) > (width + other.width) / 2 || Math.abs(other.y - y) > height,
            name,
          );
      }
    }
});

test("in a partition, each client stands on its own side, or else none moves", () => {
  const cast = { nodes: ["A", "B", "C"], clients: ["1", "2"], lanes: 1 };
  for (const room of ROOMS) {
    const split = (...sides) => layOut(room, { ...cast, sides: sides.map((side) => [...side]) });
    const { nodes, clients } = split("A2", "BC1");
    const border = (nodes.A.x + nodes.B.x) / 2;
    assert.ok(clients[2].x + clients[2].width / 2 < border && border < clients[1].x - clients[1].width / 2);
    for (const layout of [split("AC2", "B1"), split("A2", "BC"), split("ABC2", "1")]) {
      assert.equal(layout.sidesY, undefined);
      assert.deepEqual(layout.clients, layOut(room, cast).clients);
    }
  }
});

test("a low box drops the clients before the stacks, and never the roles", () => {
  const look = { dropsDetails: true };
  for (const width of [390, 874])
    for (const lanes of [1, 2, 3]) {
      const cast = { nodes: [..."ABCD"], clients: ["1"], lanes, positions: 3, look };
      const least = SCALE_MIN * leastHeight(width, { ...cast, part: "nodes" });
      const forms = new Set();
      for (let height = 600; height >= least; height--) {
        const fitting = fittingCast({ width, height }, cast);
        const layout = layOut({ width, height }, fitting);
        const about = `${width}×${height}, ${lanes} lanes`;
        assert.ok(layout.scale >= SCALE_MIN - 1e-9 && layout.radius >= 22, about);
        assert.ok(layout.hasRole, about);
        assert.ok(laneY(layout, 0) > 0, about);
        if (layout.part === "all") assert.ok(layout.logY + 2 * layout.chip.pitch <= layout.height, about);
        if (layout.part === "nodes") forms.add("no logs");
        else forms.add(fitting.lacksClients ? "no clients" : "whole");
      }
      assert.deepEqual([...forms].slice(0, 2), ["whole", "no clients"]);
    }
});

test("a slide's nodes stay where they are above a chart, a table or given logs", () => {
  const look = { ...DEFAULT_LOOK, hasFixedNodes: true, isLargePrint: true };
  const circles = (letters, height, more) => {
    const cast = { nodes: [...letters], clients: ["1"], lanes: 1, logs: "columns", look, ...more };
    const { nodes, radius, scale } = layOut({ width: 473, height }, cast);
    return { nodes, radius, scale };
  };
  for (const [letters, height, more] of [
    ["AB", 307, { logs: "work" }],
    ["ABCD", 307, {}],
    ["ABC", 238, { logs: "none" }],
    ["ABCDE", 414, { logs: "rows", aside: 150, columns: 4 }],
  ])
    assert.deepEqual(circles(letters, height, more), circles(letters, 414), letters);
});
