/** Due times. The server keeps a moment, and everybody types and reads it in their own time zone. */

const DUE = new Intl.DateTimeFormat("en-GB", {
  weekday: "short",
  day: "numeric",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
  timeZoneName: "short",
});
export const TIME_ZONE = DUE.resolvedOptions().timeZone.replaceAll("_", " ");

/** @param {number} seconds */
export const dueText = (seconds) => DUE.format(seconds * 1000);

/** Return a moment as the value of a `datetime-local` field. @param {number | null} seconds */
export function localTime(seconds) {
  if (seconds === null) return "";
  const offsetSeconds = new Date(seconds * 1000).getTimezoneOffset() * 60;
  return new Date((seconds - offsetSeconds) * 1000).toISOString().slice(0, 16);
}

/**
 * Return the moment of such a value, with that day's offset. When the clocks go back and show it twice, it's the
 * later one, so that nobody is late by the other reading. Throws if the clocks skip it.
 * @param {string} value
 */
export function momentAt(value) {
  const first = new Date(value).getTime() / 1000;
  const found = [3600, 1800, 0].map((shift) => first + shift).find((each) => localTime(each) === value);
  if (found !== undefined) return found;
  const [day, time] = value.split("T");
  throw new Error(`There’s no ${time} on ${day}, because the clocks go forward. Choose another time.`);
}
