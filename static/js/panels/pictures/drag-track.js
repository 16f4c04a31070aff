/** The track of a `drag` block: what came of each value so far. A lesson, the wall and paper all show it. */
import { make } from "../../core/dom.js";
import { words } from "../../core/word-marks.js";

/** @type {Record<string, string>} */
const MARKS = { good: "✓", bad: "✗", unknown: "?" };

/** Return a track whose first `count` values are revealed. @param {DragTrack} track @param {number} current @param {number} count */
export function makeTrack({ label, ticks, outcomes, bars, bar_max, found }, current, count = found.length) {
  const known = found.slice(0, count);
  const toneOf = (/** @type {number | null | undefined} */ outcome) =>
    typeof outcome !== "number" ? "unknown" : outcomes[outcome].is_good ? "good" : "bad";
  const cells = ticks.map((tick, place) => {
    const result = known.at(place);
    const tone = toneOf(result?.outcome);
    const bar = make("i");
    bar.style.setProperty("--share", String(result && bar_max > 0 ? Math.max(0, result.bar) / bar_max : 0));
    const cell = make("span", { "data-tone": tone }, ...(bars ? [bar] : []), make("b", MARKS[tone]), tick);
    cell.toggleAttribute("data-current", place === current);
    cell.toggleAttribute("data-flips", place > 0 && !!result && result.outcome !== known[place - 1].outcome);
    return cell;
  });
  const legend = (/** @type {string} */ values, /** @type {number | null | undefined} */ outcome) => {
    const tone = toneOf(outcome);
    if (typeof outcome !== "number") return make("p", make("b", `${MARKS[tone]} ${values}`));
    const name = make("b", `${MARKS[tone]} ${values}:`);
    return make("p", { "data-tone": tone }, name, " ", ...words(outcomes[outcome].text));
  };
  // Named values don't form ranges, as numbers do, so each gets a line.
  const isList = !bars && !ticks.some((tick) => /\d/.test(tick));
  const lines = isList
    ? ticks.map((tick, place) => legend(tick, known.at(place)?.outcome))
    : outcomes.flatMap((_, outcome) => {
        const own = ticks.filter((_, place) => known.at(place)?.outcome === outcome);
        return own.length === 0
          ? []
          : legend(own.length > 1 ? `${own[0]} to ${own.at(-1)}` : own[0], outcome);
      });
  return make(
    isList ? "div.drag-track.list" : "div.drag-track",
    make("p.drag-bars", ...words(bars ? `${bars}, in one run each` : label)),
    make("div.drag-cells", { "aria-hidden": "true" }, ...cells),
    make("div.drag-ranges", ...(count === 0 && bars ? [make("p", ...words(label))] : lines)),
  );
}
