// @ts-check
/** Puts a system's own words into the page's labels, by the rules that `server/systems/wording.py` has for captions. */
import { capital, outsideData } from "../../core/phrases.js";

/**
 * @param {Record<string, string>} words by the textbook word that each replaces
 * @param {boolean} [hasOffsets] true if the system counts its log from 0
 * @returns {(text: string) => string} leaves keys and values as they are
 */
export function wording(words, hasOffsets = false) {
  const replaced = replacer(words);
  return (text) => outsideData(text, (own) => replaced(hasOffsets ? withOffsets(own) : own));
}

/** @param {string} text */
const withOffsets = (text) =>
  text.replace(/\b(?:index|entry) ([1-9]\d*)/g, (_, index) => `offset ${index - 1}`);

/** @param {Record<string, string>} words @returns {(text: string) => string} */
function replacer(words) {
  const phrases = Object.entries(words)
    .flat()
    .sort((a, b) => b.length - a.length);
  if (phrases.length === 0) return (text) => text;
  const either = phrases.map((phrase) => phrase.replace(/[^\w ]/g, "\\$&")).join("|");
  const pattern = new RegExp(`(?<![\\w.-])(an? )?(${either})(?![\\w-]|\\.\\w| =)`, "gi");
  return (text) =>
    text.replace(pattern, (found, article, old) => {
      const own = words[old[0].toLowerCase() + old.slice(1)];
      if (own === undefined) return found;
      const before = article ? `${article[0]}${/^[aeiou]/i.test(own) ? "n" : ""} ` : "";
      return before + (old === capital(old) ? capital(own) : own);
    });
}
