import assert from "node:assert/strict";
import test from "node:test";
import { fileOf, variantFor } from "../../static/js/site/addresses.js";
import { Prelude } from "../../static/js/site/prelude.js";

test("a server's path leads to a file of the site", () => {
  const files = {
    "": "index.html",
    "play?v=1&do=0:write+x=a.b#switches": "play.html?v=1&do=0:write+x=a.b#switches",
    "/outages/github-2018": "outages/github-2018.html",
    "embed/lag/bet?theme=dark": "embed/lag.html?step=bet&theme=dark",
    "hall/ABCD": "wall.html?code=ABCD",
    "hall/ABCD/console": "console.html?code=ABCD",
    "quizzes.json?language=de": "quizzes.de.json",
    "quizzes.json?language=xx": "quizzes.json",
  };
  for (const [path, file] of Object.entries(files)) assert.equal(fileOf(path, ["de"]), file);
});

test("a page moves on to the most specific file that fits its query", () => {
  const variants = [
    [{ answers: "", language: "de" }, "both"],
    [{ answers: "" }, "answers"],
    [{}, "plain"],
  ];
  const found = (query) => variantFor(variants, new URLSearchParams(query));
  assert.deepEqual(["language=de&answers", "answers=1&language=fr", "language=de"].map(found), [
    "both",
    "answers",
    "plain",
  ]);
});

test("a recording answers the request that it was made with, pauses, and says where it stands", () => {
  const request = ["restart", { scenario: "a", look_us: 0 }];
  const frame = (now_us) => ({ now_us, playing: true, steps: [] });
  const parts = [
    { request: null, events: [[0, "keyframe", frame(0)]] },
    {
      request,
      events: [
        [0, "keyframe", frame(5)],
        [60_000, "frame", frame(9)],
      ],
    },
  ];
  const shown = [];
  const prelude = new Prelude(parts, (_, { number, now_us, playing }) =>
    shown.push([number, now_us, playing]),
  );
  prelude.play();
  assert.equal(prelude.answer("restart", { scenario: "b", look_us: 0 }), false);
  assert.equal(prelude.answer("restart", { look_us: 0, press: 7, scenario: "a" }), true);
  assert.equal(prelude.answer("press", { commands: ["kill A"] }), false);
  assert.equal(prelude.answer("playback", { action: "pause" }), true);
  assert.deepEqual(prelude.stop(), {
    requests: [request],
    atUs: 5,
    afterwards: [["playback", { action: "pause" }]],
  });
  assert.deepEqual(shown, [
    [0, 0, true],
    [1, 5, true],
    [2, 5, false],
  ]);
});
