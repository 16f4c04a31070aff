/** Days of the person's own calendar, written as `2027-01-31`. Sums are done in UTC, where no day has 23 hours. */
import { DAY_MS } from "../learner/progress.js";

/** @param {number} utcMs */
const written = (utcMs) => new Date(utcMs).toISOString().slice(0, 10);

/** Return the local date of a moment. @param {number} ms */
export const dateOf = (ms) => written(ms - new Date(ms).getTimezoneOffset() * 60_000);

/** Return the moment at which a local date begins. @param {string} date */
export const startOf = (date) => new Date(`${date}T00:00`).getTime();

/** @param {string} date @param {number} days */
export const plusDays = (date, days) => written(Date.parse(date) + days * DAY_MS);

/** @param {string} from @param {string} to */
export const daysBetween = (from, to) => (Date.parse(to) - Date.parse(from)) / DAY_MS;

/** Return a date in words: `Sunday 31 January`, or `Sun 31 Jan`. @param {string} date @param {"long" | "short"} length */
export const dateInWords = (date, length) =>
  new Date(date)
    .toLocaleDateString("en-GB", { weekday: length, day: "numeric", month: length, timeZone: "UTC" })
    .replace(",", "");
