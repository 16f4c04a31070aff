/** A wait as a bar of its parts, with each follower's progress or another write's wait on the same scale. */
import { make } from "../../core/dom.js";
import { duration } from "../../core/phrases.js";

/** A shorter part has no room for its label, and isn't worth one. */
const NAMED_SHARE = 0.05;

/** @param {WaitBar[]} bars */
export function waitBars(bars) {
  const totalUs = Math.max(
    ...bars.map(({ segments }) => segments.reduce((sum, each) => sum + each.time_us, 0)),
  );
  return make("ul.wait-bars", { ariaLabel: "Where the time went" }, ...bars.map((bar) => row(bar, totalUs)));
}

/** @param {WaitBar} bar @param {number} totalUs */
function row({ name, says, segments }, totalUs) {
  const track = make("div.wait-track", { ariaHidden: "true" });
  /** A write can wait in one place several times, and the key names that place once. @type {Map<string, WaitSegment>} */
  const sums = new Map();
  for (const { stage, label, time_us } of segments) {
    const part = track.appendChild(
      make("i", { "data-stage": stage, title: `${label} ${duration(time_us)}` }),
    );
    part.style.width = `${(100 * time_us) / totalUs}%`;
    sums.set(label, { stage, label, time_us: time_us + (sums.get(label)?.time_us ?? 0) });
  }
  const key = make("span.wait-key");
  for (const { stage, label, time_us } of sums.values())
    if (time_us >= NAMED_SHARE * totalUs)
      key.append(make("span", make("i", { "data-stage": stage }), `${label} ${duration(time_us)}`));
  return make("li", make("span.wait-name", make("b", name), ` ${says}`), track, key);
}
