import assert from "node:assert/strict";
import { test } from "node:test";
import "./drawing.js";
import { Dials } from "../../static/js/diagram/traffic/dials.js";

test("a dial waits for each answer, and its newest value replaces one that hasn't been sent", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const [host, sent, answers] = [document.createElement("div"), [], []];
  const turn = (line) => new Promise((answer) => (sent.push(line), answers.push(answer)));
  const client = { load: { read: 100_000 }, load_commands: { read: "load reads 10/s by 2" } };
  const box = { x: 0, y: 0, width: 100, height: 30 };
  const layout = { look: { hasDials: true }, bar: { box, meters: { write: box, read: box } }, scale: 1 };
  new Dials(host, turn).draw({ clients: { 2: client }, settings: { capacity: 20 } }, layout);
  const dial = host.querySelector("[name=read]");
  const wait = (ms) => (context.mock.timers.tick(ms), new Promise(setImmediate));

  for (const rate of [12, 14, 16]) {
    dial.valueAsNumber = rate;
    dial.dispatchEvent(new document.defaultView.Event("input"));
    await wait(1000);
  }
  assert.deepEqual(sent, ["load reads 12/s by 2"]);
  for (const _ of [12, 16]) {
    answers.at(-1)();
    await wait(1000);
  }
  assert.deepEqual(sent, ["load reads 12/s by 2", "load reads 16/s by 2"]);
});
