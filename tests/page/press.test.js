/** A press whose answer is late keeps its id, until something shows what became of it. */
import assert from "node:assert/strict";
import { test } from "node:test";

const [ids, listeners] = [[], {}];
let isLate = false;
const socket = {
  connected: true,
  on: (name, listener) => (listeners[name] = listener),
  timeout: () => socket,
  disconnect: () => ({ connect() {} }),
  async emitWithAck(_, { id }) {
    ids.push(id);
    if (isLate) throw new Error("timeout");
    return { ok: true };
  },
};
Object.assign(globalThis, {
  site: { openSocket: async () => socket },
  document: { body: { dataset: {} } },
  addEventListener() {},
});
const { connect } = await import("../../static/js/core/connection.js");
const connection = connect({ status() {}, frame() {}, keyframe() {} });
await new Promise((resolve) => setTimeout(resolve));

/** Return whether a second press has the id of one that got no answer. */
async function isRepeat(commands, between = () => {}) {
  isLate = true;
  assert.equal((await connection.press(["add shard"])).ok, false);
  isLate = false;
  between();
  await connection.press(commands);
  return ids.at(-1) === ids.at(-2);
}

test("the same button repeats the request, and another one doesn't", async () => {
  assert.equal(await isRepeat(["add shard"]), true);
  assert.equal(await isRepeat(["kill A"]), false);
});

test("once the page has seen the press happen, the same button is a new request", async () => {
  const see = () => listeners.frame({ steps: [{ name: "command.accepted" }] });
  assert.equal(await isRepeat(["add shard"], see), false);
});

test("a request that would close the socket is refused with a sentence, and isn't sent", async () => {
  const count = ids.length;
  assert.match((await connection.press(["é".repeat(33_000)])).error.says, /too much text/);
  assert.equal(ids.length, count);
});
