/** The picture of what clients got: each write is as tall as its wait, over shaded faults. The server counts it all. */
import { counted, duration, number, timestamp } from "../../core/phrases.js";
import { allBins, roughly } from "../../core/traffic.js";
import { clamp } from "../svg.js";
import { timeAxis } from "./chart.js";

/** @import { Drawing, Plot, Target } from "./chart.js" */

/** A wait sets the scale if this many bars in a row reach it. */
const LASTING_BARS = 4;
/** With fewer bars, each of them counts. */
const MANY_BARS = 30;
/** The width of the server's newest bins. */
const BIN_US = 1e5;
/** The least room for a bar and its gap on the timeline, and the least width of a stop, in ems. */
const [BAR_EM, STOP_EM] = [0.27, 0.5];
/** The most waits that the timeline names. */
const WAITS_NAMED = 3;
/** A wait counts as longer than another from this ratio on, as in the server's verdict. */
const SLOWER_FROM = 1.25;
/** About how wide a label's characters are. */
const CHARACTER_EM = 0.56;

/** @param {number} us */
const seconds = (us) => `${number(Math.round(us / 1e5) / 10, 3)} s`;

/** The median write may have had no OK. @param {number | null | undefined} us @param {unknown} hasOks others had one meanwhile */
const waitWords = (us, hasOks) => (us !== null ? roughly(us ?? null) : hasOks ? "few OKs" : "no OK");
/** @param {CostFigures} figures */
const usualUs = ({ healthy_wait_us, fault_wait_us }) =>
  healthy_wait_us === undefined ? fault_wait_us : healthy_wait_us;
/** Without a failover, no loss is no achievement. @param {CostFigures} figures */
const isUntested = ({ lost, failovers }) => !lost && !failovers;

/**
 * @typedef {object} Figure
 * @property {string} name
 * @property {string} title
 * @property {(figures: CostFigures) => string} text
 * @property {(figures: CostFigures) => string} [tone] the class of its cell
 */
/** The figures of a run or of one of its modes. @type {Figure[]} */
export const FIGURES = [
  {
    name: "usual-wait",
    title: "Usual wait",
    text: (figures) => waitWords(usualUs(figures), figures.ok),
  },
  { name: "wait", title: "Healthy wait", text: (figures) => waitWords(figures.healthy_wait_us, figures.ok) },
  {
    name: "fault-wait",
    title: "Wait in a fault",
    text: (figures) => waitWords(figures.fault_wait_us, figures.fault_ok),
    tone: (figures) => (figures.fault_wait_us === null ? "bad" : ""),
  },
  { name: "slow-wait", title: "Slowest 5%", text: ({ p95_wait_us }) => roughly(p95_wait_us ?? null) },
  { name: "stopped", title: "Writes stopped", text: ({ stopped_us }) => seconds(stopped_us) },
  {
    name: "lost",
    title: "Lost after OK",
    text: (figures) => (isUntested(figures) ? "untested" : number(figures.lost)),
    tone: (figures) => (isUntested(figures) ? "untested" : figures.lost ? "bad" : ""),
  },
  {
    name: "stale",
    title: "Stale reads",
    text: ({ stale, reads }) => (reads ? `${number((100 * stale) / reads, 1)}%` : "–"),
  },
];

/** Return whether a mode seems quicker than another by its usual wait, but its slow writes are slower. @param {CostFigures[]} modes */
function isUsualWaitMisleading(modes) {
  return modes.some((one) =>
    modes.some(
      (other) =>
        SLOWER_FROM * (usualUs(one) ?? Infinity) < (usualUs(other) ?? 0) &&
        (one.p95_wait_us ?? 0) > (other.p95_wait_us ?? Infinity),
    ),
  );
}

/**
 * Return the figures worth showing for some modes. A wait is only called healthy beside the wait in a fault.
 * @param {CostFigures[]} modes
 */
export function shownFigures(modes) {
  const hasTwo = modes.some(({ fault_wait_us }) => fault_wait_us !== undefined);
  const hidden = hasTwo ? ["usual-wait"] : ["wait", "fault-wait"];
  if (!isUsualWaitMisleading(modes)) hidden.push("slow-wait");
  if (!modes.some(({ reads }) => reads > 0)) hidden.push("stale");
  return FIGURES.filter(({ name }) => !hidden.includes(name));
}

/** Return a moment of the rows as a time in the whole run. @param {CostCut[]} cuts @param {number} us */
export const uncutUs = (cuts, us) =>
  cuts.reduce((sum, { at_us, length_us }) => sum + (at_us < us ? length_us : 0), us);

/** Return the modes that a run has had, oldest first. @param {CostsState} costs */
const periodsOf = ({ periods }) => Object.values(periods).sort((a, b) => a.from_us - b.from_us);

/** Return the wait that the axis needs room for. The few writes that sat out a stop would flatten all others. @param {CostBin[]} bins */
export function tallestWaitUs(bins) {
  const waitsUs = bins.flatMap(({ wait_us }) => wait_us ?? []);
  const count = waitsUs.length < MANY_BARS ? 1 : LASTING_BARS;
  return Math.max(
    1000,
    ...waitsUs.slice(count - 1).map((_, place) => Math.min(...waitsUs.slice(place, place + count))),
  );
}

/** Return a copy's round trip. With room for that, a write that doesn't wait for one looks short from the start. @param {ClusterState["settings"]} settings */
export const copyUs = (settings) => 2 * Number(settings.latency) + Number(settings["send-delay"] ?? 0);

/** Return the costs with a stop that goes on drawn up to now. A quiet run has no event that would say so. @param {CostsState} costs @param {number} nowUs @returns {CostsState} */
export function upToNow(costs, nowUs) {
  const { unanswered, stops } = costs;
  if (!unanswered || nowUs <= unanswered.until_us) return costs;
  const earlier = stops.filter(({ from_us }) => from_us !== unanswered.from_us);
  return { ...costs, stops: [...earlier, { ...unanswered, until_us: nowUs }] };
}

/** Add up the bins in each stretch of `widthUs`. A sum with a loss takes that loss's moment. @param {CostBin[]} bins @param {number} widthUs */
function mergeBins(bins, widthUs) {
  /** @type {CostBin[]} */
  const sums = [];
  for (const bin of bins) {
    const sum = (sums[Math.floor(bin.at_us / widthUs)] ??= { at_us: bin.at_us });
    if (bin.lost && !sum.lost) sum.at_us = bin.at_us;
    if (bin.wait_us !== undefined) sum.wait_us = Math.max(sum.wait_us ?? 0, bin.wait_us);
    for (const name of /** @type {const} */ (["ok", "lost", "failed", "stale"]))
      sum[name] = (sum[name] ?? 0) + (bin[name] ?? 0);
  }
  return Object.values(sums);
}

/**
 * @param {CostsState} costs
 * @param {number} fromUs
 * @param {number} untilUs
 * @param {{ nowUs?: number, topUs?: number, hasModes?: boolean, hasAxis?: boolean, isTimeline?: boolean }} [options]
 *   `topUs` gives several charts one scale. A timeline has the whole run, in merged bins, and names its waits instead of having axes
 * @returns {Drawing}
 */
export function costDrawing(
  costs,
  fromUs,
  untilUs,
  { nowUs = untilUs, topUs, hasModes = true, hasAxis = true, isTimeline = false } = {},
) {
  const kept = (isTimeline ? allBins(costs) : Object.values(costs.bins)).filter(
    ({ at_us }) => at_us >= fromUs && at_us <= untilUs,
  );
  const isInView = (/** @type {{ from_us: number, until_us: number | null }} */ span) =>
    span.from_us < untilUs && (span.until_us ?? nowUs) > fromUs;
  const { total, cuts = [] } = costs;
  const figures = shownFigures([total]).map(({ title, text }) => `${title}: ${text(total)}.`);
  const fallbacks = (costs.fallbacks ?? []).filter(isInView);
  figures.push(...new Set(fallbacks.map(({ label }) => `The leader ${label}.`)));
  return {
    label: `What clients got. ${figures.join(" ")} Failed writes: ${number(total.failed)}.`,
    x: { ...timeAxis(fromUs, untilUs), isHidden: isTimeline || !hasAxis },
    y: { domain: [0, topUs ?? 1.2 * tallestWaitUs(kept)], format: duration, isHidden: isTimeline },
    room: isTimeline ? { above: 1.3, below: 1.2, left: 0, right: 0 } : { above: 1.3, below: 1.5 },
    paint(plot) {
      const { x, top, bottom, em } = plot;
      // The width only ever doubles, so each of the server's bins falls into one bar.
      let barUs = (isTimeline && costs.merged?.width_us) || BIN_US;
      while (isTimeline && (barUs / (untilUs - fromUs)) * plot.width < BAR_EM * em) barUs *= 2;
      const bins = isTimeline ? mergeBins(kept, barUs) : kept;
      const shadeY = isTimeline ? 0 : top;
      const faults = costs.faults.filter(isInView);
      for (const { kind, from_us, until_us } of faults)
        plot.rect(
          `fault-span ${kind}`,
          x(from_us),
          shadeY,
          Math.max(1, x(until_us ?? nowUs) - x(from_us)),
          bottom + 1.5 * em - shadeY,
        );
      for (const { from_us, until_us } of fallbacks)
        plot.rect("fallback", x(from_us), top, x(until_us ?? nowUs) - x(from_us), bottom - top);
      if (isTimeline) plot.path("grid", `M0,${bottom}H${plot.right}`);
      paintBins(plot, bins, barUs);
      if (hasModes) paintModes(plot, periodsOf(costs), fromUs);
      const stops = costs.stops.filter(isInView).map((stop) => paintStop(plot, stop, isTimeline));
      const flags = paintLosses(plot, bins);
      for (const { kind, label, from_us, until_us } of faults) {
        const [left, right] = [x(from_us) + 3, x(until_us ?? nowUs) - 3];
        const write = (/** @type {number} */ line, side = 0) =>
          plot.label(
            `fault-span ${kind}`,
            [label],
            ((1 + side) * left + (1 - side) * right) / 2,
            top + line * em,
            side,
          );
        // A timeline is too low for a second line of labels, so they move sideways instead.
        if (isTimeline) [1, 0, -1].some((side) => write(-0.65, side));
        else (hasModes && bottom - top > 4 * em ? [0.7, 1.8] : [-0.65, 0.7]).some((line) => write(line));
      }
      for (const { label, from_us, until_us } of fallbacks.toReversed()) {
        const middle = (x(from_us) + x(until_us ?? nowUs)) / 2;
        plot.label(
          "mode",
          [label, label.startsWith("fell") ? "fell back" : "gave up"],
          middle,
          Math.max(top + 0.7 * em, bottom - 2 * em),
        );
      }
      for (const { at_us, length_us } of cuts.filter((cut) => cut.at_us > fromUs && cut.at_us < untilUs)) {
        plot.rect("cut", x(at_us) - em / 4, top, em / 2, bottom + 1.5 * em - top);
        plot.label("mode", [`${seconds(length_us)} left out`], x(at_us), top - 0.65 * em, -1);
      }
      if (isTimeline) nameWaits(plot, costs, bins);
      else if (plot.paths.has("stale")) plot.label("stale", ["stale"], plot.left - 4, bottom + 1.1 * em, -1);
      if (total.unasked && !bins.some(({ ok }) => ok))
        plot.label("note", ["These writes ask for no OK"], (plot.left + plot.right) / 2, bottom - em);
      return [
        ...stops,
        ...bins.map((bin) => ({
          x: bin.at_us,
          says: () => binWords(bin, cuts),
          isMajor: Boolean(bin.lost),
          flag: flags.get(bin),
        })),
      ];
    },
  };
}

/** @param {Plot} plot @param {CostBin[]} bins @param {number} barUs the time that each one covers */
function paintBins(plot, bins, barUs) {
  const { x, y, top, bottom, em } = plot;
  const [fromUs, untilUs] = x.domain();
  const [pitch, isMerged] = [((plot.right - plot.left) * barUs) / (untilUs - fromUs), barUs > BIN_US];
  const width = isMerged
    ? 0.75 * pitch
    : bins.length < MANY_BARS / 3
      ? em / 3
      : clamp(1, 1.1 * pitch, em / 3);
  const tick = isMerged ? em / 6 : width;
  let crossX = -Infinity;
  for (const { at_us, wait_us, failed, stale } of bins) {
    const at = x(isMerged ? (Math.floor(at_us / barUs) + 0.5) * barUs : at_us);
    if (wait_us !== undefined) {
      const height = Math.max(2, bottom - y(wait_us));
      plot.rect("waits", at - width / 2, bottom - height, width, height);
      if (wait_us > y.domain()[1])
        plot.path("waits", `M${at - em / 4},${top + em / 3}l${em / 4},${-em / 2}l${em / 4},${em / 2}z`);
    }
    if (stale) plot.rect("stale", at - tick / 2, bottom + 0.85 * em, tick, 0.6 * em);
    const side = 0.45 * em;
    if (failed && at - crossX > side + 1) {
      plot.path(
        "failed",
        `M${at - side / 2},${bottom + 0.2 * em}l${side},${side}m0,${-side}l${-side},${side}`,
      );
      crossX = at;
    }
  }
}

/** Write the newest modes' usual waits above bars of that height, where they cover no mark. @param {Plot} plot @param {CostsState} costs @param {CostBin[]} bins */
function nameWaits(plot, costs, bins) {
  const { x, y, em } = plot;
  const hasFault = (/** @type {CostBin} */ { at_us }) =>
    costs.faults.some(({ from_us, until_us }) => from_us <= at_us && at_us < (until_us ?? Infinity));
  const waits = periodsOf(costs).flatMap(({ from_us, healthy_wait_us, fault_wait_us }, place, periods) => {
    const span = { left: x(from_us), right: x(periods[place + 1]?.from_us ?? Infinity) };
    const isSlowed = !healthy_wait_us || y(fault_wait_us ?? 0) < y(healthy_wait_us) - em / 2;
    return [healthy_wait_us, isSlowed && fault_wait_us].flatMap((us, isFault) =>
      us ? { us, isFault, ...span } : [],
    );
  });
  for (const { us, isFault, left, right } of waits.slice(-WAITS_NAMED).toReversed()) {
    const text = roughly(us);
    const width = CHARACTER_EM * em * (text.length + 1);
    const rise = (/** @type {CostBin} */ { wait_us }) => (wait_us ? (y(us) - y(wait_us)) / em : -Infinity);
    const taken = [
      ...costs.stops.map(({ from_us, until_us }) => [x(from_us), x(until_us) + STOP_EM * em]),
      ...bins.filter((bin) => bin.lost || rise(bin) > 0.3).map(({ at_us }) => [x(at_us), x(at_us)]),
    ];
    const isFree = (/** @type {number} */ at) =>
      at >= left && at + width <= right && taken.every(([from, to]) => to < at || from > at + width);
    const labelY = Math.min(y(us), plot.bottom - 2) - 0.7 * em;
    bins
      .filter(
        (bin) => Math.abs(rise(bin)) <= 0.3 && hasFault(bin) === Boolean(isFault) && isFree(x(bin.at_us)),
      )
      .some(({ at_us }) => plot.label("wait", [text], x(at_us) + 3, labelY, 1));
  }
}

/** @param {Plot} plot @param {CostFigures[]} periods @param {number} fromUs */
function paintModes(plot, periods, fromUs) {
  for (const { mode, from_us } of periods.toReversed()) {
    if (from_us > plot.x.domain()[1]) continue;
    plot.label("mode", [mode], plot.x(from_us) + 3, plot.top - 0.65 * plot.em, 1);
    if (from_us <= fromUs) return;
    if (from_us > periods[0].from_us)
      plot.path("change", `M${plot.x(from_us)},${plot.top}V${plot.bottom + 1.5 * plot.em}`);
  }
}

/** @param {Plot} plot @param {CostStop} stop @param {boolean} isSparing only a stop with room inside says its length @returns {Target} */
function paintStop(plot, { from_us, until_us }, isSparing) {
  const { x, bottom, em } = plot;
  const [width, length] = [Math.max(STOP_EM * em, x(until_us) - x(from_us)), seconds(until_us - from_us)];
  const left = Math.min(x(from_us), plot.right - width);
  const [middle, says] = [left + width / 2, `No OK for ${length}`];
  plot.rect("stop", left, bottom - 1.3 * em, width, 1.3 * em);
  const text = [says, length].find((each) => width > CHARACTER_EM * em * each.length);
  if (text) plot.label("inside", [text], middle, bottom - 0.65 * em);
  else if (!isSparing) plot.label("mode", [length], x(from_us) + 2, bottom - 1.9 * em, 1);
  return { x: (from_us + until_us) / 2, says: () => says, isMajor: true };
}

/** Flag the lost writes where they got their OK, and return the flags by their first bin. Neighbours share one. @param {Plot} plot @param {CostBin[]} bins */
function paintLosses(plot, bins) {
  const { em, bottom } = plot;
  const y = Math.max(plot.top + 0.7 * em, bottom - 3.4 * em);
  /** @type {{ first: CostBin, last: number, count: number }[]} */
  const groups = [];
  for (const bin of bins) {
    if (!bin.lost) continue;
    const [at, group] = [plot.x(bin.at_us), groups.at(-1)];
    plot.rect("lost", at - em / 8, y, em / 4, bottom - y);
    if (group && at - group.last < 5 * em) Object.assign(group, { last: at, count: group.count + bin.lost });
    else groups.push({ first: bin, last: at, count: bin.lost });
  }
  /** @type {Map<CostBin, Target["flag"]>} */
  const flags = new Map();
  for (const { first, last, count } of groups) {
    const write = (/** @type {number} */ side) =>
      plot.label("inside", [`${number(count)} lost`], last + 0.2 * em * side, y, side);
    const label = (last > 3.6 * em && write(-1)) || write(1);
    if (!label) continue;
    plot.rect("lost", label.x - em / 3, y - 0.7 * em, label.width + (2 * em) / 3, 1.4 * em);
    flags.set(first, label);
  }
  return flags;
}

/** @param {CostBin} bin @param {CostCut[]} cuts */
function binWords({ at_us, ok, wait_us = 0, lost, failed, stale }, cuts) {
  const parts = [
    ok && `${counted(ok, "OK")} after ${ok > 1 ? "up to " : ""}${duration(wait_us)}`,
    lost && `${number(lost)} lost`,
    failed && counted(failed, "failed write"),
    stale && counted(stale, "stale read"),
  ];
  return `${timestamp(uncutUs(cuts, at_us), 1)}: ${parts.filter(Boolean).join(", ")}`;
}
