/** The time axis of a figure. Long gaps are folded and short ones widened, but a later moment is always further on. */

/** A gap that's this many times as long as the usual message is folded. */
const FOLDED_FROM = 4.5;
/** The lengths of a folded gap and of the shortest one, in usual messages. */
const FOLD = 0.7;
const GAP_MIN = 0.03;
/** The length of a band with nothing in it, which needs room for its label. */
const BAND = 2;
/** The most room for a usual message, so that a short story doesn't lie flat. */
const MESSAGE_LENGTH_MAX = 150;

/** @typedef {ReturnType<typeof scaleOf>} Scale */

/**
 * @param {import("./figure.js").Item[]} items @param {number} start @param {number} end
 * @param {boolean} isEven true to even the gaps out, which makes room for labels
 */
export function scaleOf(items, start, end, isEven) {
  const ascending = (/** @type {number[]} */ all) => all.filter(Number.isFinite).sort((a, b) => a - b);
  const timesUs = ascending([...new Set(items.flatMap(({ fromUs, toUs }) => [fromUs, toUs]))]);
  const flightsUs = ascending(
    items.flatMap(({ flight }) => (flight ? flight.arrives_us - flight.sent_us : [])),
  );
  const usualUs = flightsUs[Math.floor(0.7 * flightsUs.length)] || 1;
  const gapsUs = timesUs.slice(1).map((us, place) => us - timesUs[place]);
  const bandAt = (/** @type {number} */ at) =>
    items.find(({ lanes, fromUs, toUs }) => lanes && fromUs === timesUs[at] && toUs === timesUs[at + 1]);
  // A failover's own label says how long it took.
  const isFolded = (/** @type {number} */ at) =>
    gapsUs[at] > FOLDED_FROM * usualUs && bandAt(at)?.shape !== "failover";
  const sums = [0];
  for (const [at, gapUs] of gapsUs.entries()) {
    const length = Math.max(GAP_MIN, (gapUs / usualUs) ** (isEven ? 0.4 : 1));
    sums.push(sums[at] + (bandAt(at) ? BAND : isFolded(at) ? FOLD : length));
  }
  const unit = Math.min(MESSAGE_LENGTH_MAX, (end - start) / sums[sums.length - 1]);
  const places = sums.map((sum) => start + unit * sum);
  return {
    breaks: gapsUs.flatMap((gapUs, at) =>
      isFolded(at) ? { gapUs, endUs: timesUs[at + 1], place: (places[at] + places[at + 1]) / 2 } : [],
    ),
    /** Return a moment's place. Outside of the story, that's infinite. @param {number} us */
    at(us) {
      const next = timesUs.findIndex((each) => each >= us);
      if (timesUs[next] === us) return places[next];
      if (next <= 0) return next === 0 ? -Infinity : Infinity;
      const share = (us - timesUs[next - 1]) / gapsUs[next - 1];
      return places[next - 1] + share * (places[next] - places[next - 1]);
    },
  };
}
