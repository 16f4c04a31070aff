/** Tests which follow-ups are asked after a check. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test, { beforeEach } from "node:test";

import { FollowUps } from "../../static/js/interview/question/follow-ups.js";

const storage = new Map();
Object.defineProperty(globalThis, "localStorage", {
  value: { getItem: (key) => storage.get(key) ?? null, setItem: (key, text) => storage.set(key, text) },
});
beforeEach(() => storage.clear());

const CHECK = { id: "check", kind: "compare" };
const SCREENS = [CHECK, ...["missed", "known", "new"].map((id) => ({ id, kind: "follow-up" }))];

test("a plan asks each missed or new follow-up once, and skips those that the candidate had", () => {
  const followUps = new FollowUps("cap", SCREENS, true);
  const [missed, known, fresh] = followUps.screens;
  followUps.save(missed, false);
  followUps.save(known, true);
  assert.equal(followUps.after(CHECK), missed);
  assert.equal(followUps.after(missed), fresh);
  followUps.save(fresh, false);
  assert.equal(followUps.after(missed), fresh);
  assert.equal(followUps.after(fresh), null);
});
