/**
 * Plays recorded frames through the page's store, clock and choice of sentence, and lists what was in sight.
 * `tests/support/film.py` records them, and runs this with the file to read and the file to write.
 */
import { readFileSync, writeFileSync } from "node:fs";

import { Clock } from "../../static/js/core/playback.js";
import { ofShard } from "../../static/js/core/state.js";
import { Store } from "../../static/js/core/store.js";
import { SentencePicker } from "../../static/js/panels/playback/sentence.js";

const PAINT_EVERY_MS = 25;

function watch({ frames, length_ms }) {
  const [store, clock] = [new Store(), new Clock()];
  const picker = new SentencePicker(store);
  const shots = [];
  for (let atMs = 0, place = 0; atMs <= length_ms; atMs += PAINT_EVERY_MS) {
    let isResponse = false;
    for (; frames[place]?.at_ms <= atMs; place++) {
      const { event, payload, is_response } = frames[place];
      if (event === "keyframe") store.takeKeyframe(payload);
      else if (!store.takeFrame(payload)) throw new Error(`Frame ${payload.number} came out of turn.`);
      clock.follow(store, atMs);
      isResponse ||= is_response;
    }
    const { whole, cue } = store.paintedAt(Math.max(clock.read(atMs), store.shownUs));
    const [state, { isPlaying }] = [ofShard(whole, store.shard), store];
    const line = picker.pick(state, cue, { atMs, isPlaying, isResponse });
    const present = new SentencePicker(store).pick(state, cue, { atMs, isPlaying, isResponse });
    if (line.text !== shots.at(-1)?.text)
      shots.push({ text: line.text, from_ms: atMs, is_response: isResponse, is_caption: Boolean(line.cue) });
    const shot = shots.at(-1);
    shot.until_ms = atMs + PAINT_EVERY_MS;
    if (present.text === line.text) shot.true_until_ms = shot.until_ms;
    shot.has_why = !(line.cue && store.rate < 1) && (line.sequence ?? line.operation) !== undefined;
  }
  return shots;
}

const [input, output] = process.argv.slice(2);
writeFileSync(output, JSON.stringify(JSON.parse(readFileSync(input, "utf8")).map(watch)));
