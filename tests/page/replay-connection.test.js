/** A recording's *Why?* picks a write's steps by what they change. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { stepsAbout } from "../../static/js/core/replay-connection.js";

/** A run in which x=1 is written twice, and the second write is lost. */
const { steps, ledger } = JSON.parse(readFileSync(process.env.RECORDING, "utf8"));
const [lost, kept] = ledger;
const names = (line, all = steps) => stepsAbout(all, line).map(({ name }) => name);

test("a lost write’s steps lead from its call to its loss", () => {
  assert.deepEqual(names(lost), [
    "operation.started",
    "entry.appended",
    "write.acknowledged",
    "message.dropped",
    "message.dropped",
    "operation.ended",
    "node.killed",
    "leader.started",
  ]);
});

test("two writes with the same label have no step in common but the leader’s death", () => {
  const shared = stepsAbout(steps, kept).filter((step) => stepsAbout(steps, lost).includes(step));
  assert.deepEqual(
    shared.map(({ name }) => name),
    ["node.killed"],
  );
});

test("the words of the steps don’t matter", () => {
  const translated = steps.map((step) => ({ ...step, text: step.text && "Etwas geschieht." }));
  assert.deepEqual(names(lost, translated), names(lost));
});
