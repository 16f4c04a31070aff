/** The arithmetic of an experiment's chart: scales, the learner's strokes, and how far off they were. */
import { duration, number } from "../../core/phrases.js";

/**
 * @typedef {{ name: string, title: string, unit: string, says: string }} Metric
 * @typedef {(number | null)[]} Curve a height for each varied value, or null where there's none yet
 */

/** Return whether the values are numbers, so that a line between them means something. @param {(string | number)[]} values */
export const isNumeric = (values) => values.every((value) => typeof value === "number");

/** Return where each value goes, from 0 to 1: numbers to scale, words evenly. @param {(string | number)[]} values */
export function positions(values) {
  if (!isNumeric(values)) return values.map((_, index) => (index + 0.5) / values.length);
  const numbers = values.map(Number);
  const lowest = Math.min(...numbers);
  return numbers.map((value) => (value - lowest) / (Math.max(...numbers) - lowest));
}

/** Write a number with its unit: `71.4 ms`, `1.2 s`, `50/s`. @param {number} value @param {string} unit @returns {string} */
export function amount(value, unit) {
  if (unit === "ms") return duration(1000 * value, 3).replace(" ", "\u00a0");
  const figure = number(value, 3);
  return /^[a-z]/.test(unit) ? `${figure}\u00a0${unit}` : figure + unit;
}

/**
 * Return the curve after the pointer has moved. Points that it passed land on its path. The nearest point
 * follows the pointer until it's passed, so a tap or a line that stops short counts too.
 * @param {Curve} curve @param {number[]} places @param {[number, number]} from @param {[number, number]} to
 */
export function stroke(curve, places, [fromX, fromY], [toX, toY]) {
  const distances = places.map((place) => Math.abs(place - toX));
  const nearest = distances.indexOf(Math.min(...distances));
  return places.map((place, index) => {
    if (fromX === toX) return index === nearest ? toY : curve[index];
    const along = (place - fromX) / (toX - fromX);
    if (along >= 0 && along <= 1) return fromY + along * (toY - fromY);
    return index === nearest && along > 1 ? toY : curve[index];
  });
}

/** Return the point at which two curves are furthest apart, or null if they share none. @param {Curve} expected @param {Curve} measured */
export function widestGap(expected, measured) {
  const gaps = expected.flatMap((guess, index) => {
    const mean = measured[index];
    return guess === null || mean === null ? [] : [{ index, guess, mean, size: Math.abs(guess - mean) }];
  });
  return gaps.sort((one, other) => other.size - one.size).at(0) ?? null;
}
