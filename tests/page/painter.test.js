import assert from "node:assert/strict";
import { test } from "node:test";
import { Painter } from "../../static/js/diagram/painter.js";

/** Return a painter that animates, and a function that lets one frame pass and says whether it was painted. */
function animation({ mock }) {
  let [nowMs, isPainted, requests] = [0, false, []];
  mock.timers.enable({ apis: ["setTimeout"] });
  mock.method(performance, "now", () => nowMs);
  globalThis.requestAnimationFrame = (callback) => requests.push(callback);
  const painter = new Painter(() => {
    isPainted = true;
    painter.request();
  });
  painter.request();
  const frame = () => {
    nowMs += 16;
    mock.timers.tick(16);
    isPainted = false;
    assert.ok(requests.length <= 1);
    for (const callback of requests.splice(0)) callback(nowMs);
    return isPainted;
  };
  return { painter, frame };
}

test("the animation leaves the frame free for a command's result", (context) => {
  const { painter, frame } = animation(context);
  assert.ok(frame());
  painter.hold();
  assert.ok(!frame());
  painter.request();
  assert.ok(!frame());
  painter.release();
  assert.ok(frame() && frame());
});

test("a slow server stalls the animation once, briefly, and not again until it's quick", (context) => {
  const { painter, frame } = animation(context);
  painter.hold();
  assert.deepEqual([frame(), frame(), frame(), frame()], [false, false, true, true]);
  painter.release();
  frame();
  painter.hold();
  assert.ok(frame());
  painter.release();
  frame();
  painter.hold();
  assert.ok(!frame());
});

test("in a series of commands, each result is painted", (context) => {
  const { painter, frame } = animation(context);
  painter.hold();
  for (let command = 0; command < 5; command++) {
    painter.release();
    painter.hold();
    assert.ok(frame());
  }
});
