/** A system's words in the page's labels. `tests/page/test_modules.py` runs this. */
import assert from "node:assert/strict";
import test from "node:test";

import { wording } from "../../static/js/systems/skin/wording.js";

test("labels get a system's words, with the right case and article, and names stay as they are", () => {
  const say = wording({ leader: "source", log: "binary log", entry: "record" });
  assert.equal(say("Leader: an entry in its log"), "Source: a record in its binary log");
  for (const same of ["binary log", "leader-reads", "unclean.leader.election", "log=leader"])
    assert.equal(say(same), same);
});
