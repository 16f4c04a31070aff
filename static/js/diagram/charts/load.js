/** The curves of the server's samples of heavy traffic, by the names that lessons give them: `chart:load-writes`. */
import { capital } from "../../core/phrases.js";
import { perSecond, roughly } from "../../core/traffic.js";

/** @import { Curve, Curves } from "./curves.js" */
/** @typedef {(samples: TrafficSample[]) => Curves} LoadChart */

/** @template {{ at_us: number }} S @param {S[]} samples @param {string} style @param {string} words @param {(sample: S) => number | null} read @returns {Curve} */
export const curveOf = (samples, style, words, read) => ({
  style,
  samples: samples.map((each) => ({ at_us: each.at_us, value: read(each) })),
  says: (value) => `${value} ${words}`,
});

/** @param {Curve[]} curves */
const withValues = (...curves) => curves.filter(({ samples }) => samples.some(({ value }) => value));

/** @param {"write" | "read"} kind @returns {LoadChart} */
const outcomes = (kind) => (samples) => ({
  title: `${capital(kind)}s`,
  format: perSecond,
  curves: withValues(
    curveOf(samples, "sent", "sent", (each) => each[kind].started),
    curveOf(samples, `${kind}s`, "answered", (each) => each[kind].answered),
    curveOf(samples, `${kind}s`, "stored", (each) => each[kind].stored),
    curveOf(samples, "failing", "refused", (each) => each[kind].refused),
    curveOf(samples, "late", "timed out", (each) => each[kind].unanswered),
  ),
});

/** @param {"write" | "read"} kind @returns {LoadChart} */
const latency = (kind) => (samples) => ({
  title: `Time per ${kind}`,
  format: roughly,
  least: 1000,
  curves: [
    curveOf(samples, `${kind}s`, "usually", (each) => each[kind].p50_us),
    curveOf(samples, "failing", "for the slowest 1%", (each) => each[kind].p99_us),
  ],
});

/** @type {Record<string, LoadChart>} */
export const LOAD_CHARTS = {
  "load-writes": outcomes("write"),
  "load-reads": outcomes("read"),
  "load-write-latency": latency("write"),
  "load-read-latency": latency("read"),
  "load-staleness": (samples) => ({
    title: "The stalest read",
    format: roughly,
    least: 1000,
    curves: [curveOf(samples, "reads", "out of date", (each) => each.staleness_us)],
  }),
};

/** @type {LoadChart} */
export const throughput = (samples) => ({
  title: "Throughput",
  format: perSecond,
  curves: withValues(
    curveOf(samples, "writes", "writes", ({ write }) => write.answered + write.stored),
    curveOf(samples, "reads dotted", "reads", ({ read }) => read.answered),
    curveOf(
      samples,
      "failing",
      "fail",
      ({ write, read }) => write.refused + write.unanswered + read.refused + read.unanswered,
    ),
  ),
});

/** Return the span of a lesson's chart, which grows five seconds at a time. @param {number} fromUs @param {number} nowUs */
export const growingSpan = (fromUs, nowUs) => ({
  fromUs,
  untilUs: (Math.floor(nowUs / 5e6) + 1) * 5e6,
  nowUs,
});
