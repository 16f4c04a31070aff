import assert from "node:assert/strict";
import test from "node:test";
import { setImmediate as settle } from "node:timers/promises";

import { isOpening } from "../../static/js/core/dom.js";
import { Store } from "../../static/js/core/store.js";
import { openLink } from "../../static/js/links/opening.js";

const attributes = {};
globalThis.document = {
  body: {
    toggleAttribute: (name, isOn) => (attributes[name] = isOn),
    hasAttribute: (name) => attributes[name],
  },
};

function pageThatAnswers(ok) {
  const store = Object.defineProperty(new Store(), "newest", { value: {} });
  return { store, connection: { open: async () => ({ ok }) }, report: (answer) => answer.ok };
}

test("the room's earlier run stays hidden while the server replays a link", async () => {
  const page = pageThatAnswers(true);
  const opened = openLink(page, "look=8000");
  await settle();
  assert.equal(isOpening(), true);
  page.store.run++;
  page.store.notify();
  assert.deepEqual([await opened, isOpening()], [true, false]);
});

test("a refused link shows the room's run", async () => {
  assert.deepEqual([await openLink(pageThatAnswers(false), "look=x"), isOpening()], [false, false]);
});
