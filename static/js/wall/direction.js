/** Gives each block of a person's text its direction, so that Arabic and Hebrew run from right to left. */

const BLOCKS = "p, h1, h2, h3, ul, ol, table, blockquote, li:not(.wall-options > *), .wall-option-text";
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
/** A text runs from right to left if this share of its words does, as in Closure's `estimateDirection`. */
const SHARE_MIN = 0.4;
/** Fewer words from left to right are names, such as the option "Kafka" among Hebrew ones. */
const SENTENCE_WORDS_MIN = 3;

/**
 * Set the direction of an element and of the blocks in it. `dir="auto"` would go by the first letter, and a sentence
 * in these languages often begins with a Latin name.
 * @param {Element} root it has no diagram inside, because that would be mirrored
 */
export function setDirections(root) {
  if (!root.hasAttribute("dir") && !RIGHT_TO_LEFT.test(root.textContent)) return;
  for (const block of [root, ...root.querySelectorAll(BLOCKS)]) {
    const words = block.textContent.match(/\p{L}[\p{L}\p{M}]*/gu) ?? [];
    const count = words.filter((word) => RIGHT_TO_LEFT.test(word)).length;
    if (count === 0 && words.length < SENTENCE_WORDS_MIN) block.removeAttribute("dir");
    else block.setAttribute("dir", count >= SHARE_MIN * words.length ? "rtl" : "ltr");
  }
}
