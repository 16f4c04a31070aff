/** Chooses the largest type that fits. All lengths are pixels of the unscaled wall. */

/** The smallest type that the back row can read. */
const SIZE_PX_MIN = 28;
/** The numbers of columns to try, by the number of options. */
const COLUMNS = [[1], [1], [2, 1], [3, 1], [2, 1], [3, 2, 1], [3, 2, 1]];
/** A narrower list has one column. */
const NARROW_PX = 960;

/**
 * Set the largest type, up to `sizePx`, in which an element is at most `heightPx` high. Return whether there is one.
 * If not, the element keeps the smallest type.
 * @param {HTMLElement} element @param {number} sizePx @param {number} heightPx
 */
export function fitText(element, sizePx, heightPx) {
  for (let size = sizePx; size >= SIZE_PX_MIN; size -= size > 60 ? 4 : 2) {
    element.style.fontSize = `${size}px`;
    if (
      element.offsetHeight <= heightPx &&
      element.scrollHeight <= heightPx + size / 4 &&
      element.scrollWidth <= element.clientWidth + 1
    )
      return true;
  }
  return false;
}

/**
 * Arrange a question's options in the columns that make them lowest. Only their texts decide, so they stay
 * in place from the vote to the result.
 * @param {HTMLElement} list @param {number} sizePx @param {number} heightPx
 */
export function fitOptions(list, sizePx, heightPx) {
  const arrange = (/** @type {number} */ columns) => {
    list.style.setProperty("--columns", String(columns));
    const fits = fitText(list, sizePx, heightPx);
    return { columns, cost: fits ? -parseFloat(list.style.fontSize) : list.offsetHeight };
  };
  if (list.clientWidth < NARROW_PX) return void arrange(1);
  const [best] = (COLUMNS[list.childElementCount] ?? [3, 2]).map(arrange).sort((a, b) => a.cost - b.cost);
  arrange(best.columns);
}
