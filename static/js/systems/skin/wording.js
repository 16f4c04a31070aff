// @ts-check
/** Puts a system's own words into the page's labels, by the rules that `server/systems/wording.py` has for captions. */

/** @param {string} text */
export const capital = (text) => text[0].toUpperCase() + text.slice(1);

/** @param {Record<string, string>} words by the textbook word that each replaces @returns {(text: string) => string} */
export function wording(words) {
  const phrases = Object.entries(words)
    .flat()
    .sort((a, b) => b.length - a.length);
  if (phrases.length === 0) return (text) => text;
  const either = phrases.map((phrase) => phrase.replace(/[^\w ]/g, "\\$&")).join("|");
  const pattern = new RegExp(`(?<![\\w.=-])(an? )?(${either})(?![\\w=-]|\\.\\w| =)`, "gi");
  return (text) =>
    text.replace(pattern, (found, article, old) => {
      const own = words[old[0].toLowerCase() + old.slice(1)];
      if (own === undefined) return found;
      const before = article ? `${article[0]}${/^[aeiou]/i.test(own) ? "n" : ""} ` : "";
      return before + (old === capital(old) ? capital(own) : own);
    });
}
