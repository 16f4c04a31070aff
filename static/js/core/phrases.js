/**
 * Numbers, times, plurals, and a person's keys and values, spelled as `server/simulator/cluster/phrases.py` spells them. Code
 * that edits or searches a command goes through `outsideData`, so it can't change what a person typed.
 */

/** Enough digits to round nothing. Use it for a value that somebody has set. */
export const EXACT = 12;
const DECIMALS_MAX = 6;
const grouped = new Intl.NumberFormat("en", { maximumFractionDigits: DECIMALS_MAX }).format;
/** Each unit below hours, with its microseconds and the amount at which the next one takes over. */
const UNITS = /** @type {const} */ ([
  ["ms", 1e3, 1000],
  ["s", 1e6, 120],
  ["min", 60e6, 120],
]);

/** @param {number} value @param {number} digits */
function significant(value, digits) {
  const decimals = value ? digits - 1 - Math.floor(Math.log10(Math.abs(value))) : 0;
  const scale = 10 ** Math.max(0, Math.min(decimals, DECIMALS_MAX));
  return Math.floor(value * scale + 0.5) / scale;
}

/** Return a number with this many significant digits, or whole if it has more: `0.25`, `2.5`, `1,480`. @param {number} value */
export const number = (value, digits = 2) => grouped(significant(value, digits));

/** Return a length of time, rounded like a `number`: `2.5 ms`, `324 ms`, `3.4 s`, `10 min`, `3 h`. @param {number} us */
export function duration(us, digits = 2) {
  for (const [unit, unitUs, nextAt] of UNITS) {
    const isUneven = digits === EXACT && unit !== "ms" && us % (60 * unitUs) !== 0;
    if (isUneven || Math.abs(significant(us / unitUs, digits)) < nextAt)
      return `${number(us / unitUs, digits)} ${unit}`;
  }
  return `${number(us / 3600e6, digits)} h`;
}

/** Return a reading of a clock that runs: `4.21 s`. Its decimals are fixed, so that readings line up. @param {number} us */
export const timestamp = (us, decimals = 2) =>
  `${(Math.floor(us / 10 ** (6 - decimals) + 0.5) / 10 ** decimals).toFixed(decimals)} s`;

/** Return a reading of a stopwatch: `12:05`. @param {number} seconds */
export const stopwatch = (seconds) =>
  `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;

/** Return the form of a noun that fits a count. @param {number} count @param {string} noun */
export function plural(count, noun) {
  if (count === 1) return noun;
  if (/(?<![aeiou]|standb)y$/.test(noun)) return `${noun.slice(0, -1)}ies`;
  return /(s|x|ch|sh)$/.test(noun) ? `${noun}es` : `${noun}s`;
}

/** Return a count with its noun: `1 entry`, `1,200 keys`. @param {number} count @param {string} noun */
export const counted = (count, noun) => `${number(count)} ${plural(count, noun)}`;

/** @param {string} text that doesn't start with a key or value */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Return a noun with `a` or `an`. @param {string} noun */
export const withArticle = (noun) => `${/^[aeiou]/i.test(noun) ? "an" : "a"} ${noun}`;

const BARE = /^(?!(by|to|from|none|null|nil)$|\p{M}|.*:$)[\p{L}\p{M}\p{N}_.:-]+$/iu;

/** Return a key or value for a command: in quotes unless it's one plain word. @param {string} text */
export const quoted = (text) => (BARE.test(text) ? text : `"${text.replace(/["\\]/g, "\\$&")}"`);

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Keep right-to-left text from reordering the words around it. @param {string} text */
export const isolated = (text) => (RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text);

/** Return a key or value for a label. @param {string} text */
export const spelled = (text) => isolated(quoted(text));

/** Return a key with its value: `x=1`. @param {string} key @param {string | null} value */
export const assignment = (key, value) => `${spelled(key)}=${value === null ? "∅" : spelled(value)}`;

/** Return a replica's keys and values: `x=1 y=2`. @param {Replica} replica */
export const assignments = ({ store, has_more_keys: hasMore }) =>
  Object.entries(store)
    .map(([key, { value }]) => assignment(key, value))
    .join(" ") + (hasMore ? " … and more keys" : "");

/** A text in quotes. One that has been clipped may lack its last quote. */
const QUOTED = String.raw`"(?:[^"\\]|\\.)*(?:"|$)`;

/** A word that holds a person's text: `x=1`, `x:1→2`, `del x`, or anything in quotes. */
const DATA = new RegExp(
  String.raw`(?<![^\s(])(?![=→] )(?:del |[^\s("=→]*(?:${QUOTED}|[=→]))(?:${QUOTED}|[^\s"])*`,
  "g",
);

/**
 * Change a text's own words. `change` sees a private-use character for each key or value, and may drop it.
 * @param {string} text @param {(text: string) => string} change
 */
export function outsideData(text, change) {
  /** @type {string[]} */
  const data = [];
  const masked = text.replace(DATA, (word) => String.fromCharCode(0xdfff + data.push(word)));
  return change(masked).replace(/[\ue000-\uf8ff]/g, (mask) => data[mask.charCodeAt(0) - 0xe000] ?? mask);
}

/** Return a text without its keys and values, to search it. @param {string} text */
export const ownWords = (text) => text.replace(DATA, "…");

/** Split a text so that its keys and values are at the odd places, without the punctuation after them. @param {string} text */
export const aroundData = (text) => text.split(new RegExp(`(${DATA.source}(?<![.,;:?]|[^(]\\)))`));
