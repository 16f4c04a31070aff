/** The picture to redraw names each node's role, and its arrows point the way that things went. */
import assert from "node:assert/strict";
import test from "node:test";

import "./drawing.js";

const { Whiteboard } = await import("../../static/js/diagram/whiteboard/whiteboard.js");

const node = (is_leader, state = "up") => ({ is_leader, state, is_fenced: false, side: 0, shards: [0] });

function drawn(nodes, ...paths) {
  const arrows = paths
    .map((path) => path.split(" "))
    .map(([kind, source, target]) => ({ kind, source, target }));
  const board = new Whiteboard(document.createElement("div"));
  const setup = {
    size: { width: 900, height: 400 },
    look: { whiteboard: { callouts: [{ at: "node:A", text: "A" }] } },
  };
  board.draw({ run: {}, settings: {}, whiteboard: { nodes, arrows } }, setup);
  return board.root;
}

const rolesIn = (root) => root.getAttribute("aria-label").split(". ").slice(1, 4);

test("after a failover, the leader that fell silent is the old one", () => {
  const others = { B: node(true), C: node(false) };
  assert.deepEqual(rolesIn(drawn({ A: node(true), ...others }, "silence A B")), [
    "A: Old leader",
    "B: New leader",
    "C: Follower",
  ]);
  assert.deepEqual(rolesIn(drawn({ A: node(false, "dead"), ...others }, "copies B C")), [
    "A: Dead",
    "B: Leader",
    "C: Follower",
  ]);
});

test("a write goes down to the leader, a copy across, and a read up", () => {
  const root = drawn({ A: node(true), B: node(false) }, "writes clients A", "copies A B", "reads B clients");
  const direction = (kind, axis) => {
    const points = root.querySelector(`[data-path=${kind}] polyline`).getAttribute("points").split(" ");
    return Math.sign(points.at(-1).split(",")[axis] - points[0].split(",")[axis]);
  };
  assert.deepEqual([direction("writes", 1), direction("copies", 0), direction("reads", 1)], [1, 1, -1]);
});

test("a proxy and a manager are drawn if a point names them, and writes pass through the proxy", () => {
  const board = new Whiteboard(document.createElement("div"));
  const arrows = [{ kind: "writes", source: "clients", target: "B" }];
  const nodes = { A: node(true, "dead"), B: node(true) };
  const boxesWith = (...places) => {
    const whiteboard = { callouts: places.map((at) => ({ at, text: "" })) };
    board.draw(
      { run: {}, settings: {}, whiteboard: { nodes, arrows } },
      { size: { width: 900, height: 400 }, look: { whiteboard } },
    );
    return [...board.root.querySelectorAll(".clients-box")].map((box) => Number(box.getAttribute("y")));
  };
  assert.equal(boxesWith("node:A").length, 1);
  const [apps, proxy, manager] = boxesWith("manager", "proxy");
  const [toProxy, toLeader] = [...board.root.querySelectorAll("[data-path=writes] polyline")].map((line) =>
    line.getAttribute("points").split(/[ ,]/).map(Number),
  );
  const downwards = [apps, toProxy[1], toProxy[3], proxy, toLeader[1], toLeader[3], manager];
  assert.deepEqual(
    downwards,
    downwards.toSorted((a, b) => a - b),
  );
  assert.match(board.root.getAttribute("aria-label"), /Proxy.*Failover manager/);
});

test("hidden words aren't read out, and the picture doesn't build up again", () => {
  const board = new Whiteboard(document.createElement("div"));
  const state = { run: {}, settings: {}, whiteboard: { nodes: { A: node(true) }, arrows: [] } };
  const whiteboard = { callouts: [{ at: "node:A", text: "fence it" }] };
  const seen = [false, true, false].map((hidesWords) => {
    board.draw(state, { size: { width: 900, height: 400 }, look: { whiteboard, hidesWords } });
    return [
      board.root.getAttribute("aria-label").includes("fence it"),
      board.root.classList.contains("builds-up"),
    ];
  });
  assert.deepEqual(seen, [
    [true, true],
    [false, false],
    [true, false],
  ]);
});
