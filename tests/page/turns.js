/** Answers each state on standard input with the home page's turn. `tests/page/test_home_story.py` runs this. */
import { createInterface } from "node:readline";

import { turnOf } from "../../static/js/pages/home.js";

for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(turnOf(JSON.parse(line))));
