/** The diagram's one kind of rectangle. A `DOMRect` is one too. */

/** @typedef {{ x: number, y: number, width: number, height: number }} Box from its top left corner */

/** Return the box around a centre. @param {Point} centre @param {number} width @returns {Box} */
export const centred = ({ x, y }, width, height = width) => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

/** @param {Box} box @returns {Point} */
export const centreOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/** Return a box with a margin on every side. @param {Box} box @param {number} across @returns {Box} */
export const padded = (box, across, down = across) =>
  centred(centreOf(box), box.width + 2 * across, box.height + 2 * down);

/** Return the box that has two points as its corners. @param {Point} a @param {Point} b @returns {Box} */
export const spanning = (a, b) => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

/** Return whether two boxes overlap, or stand side by side with less than a gap. @param {Box} a @param {Box} b */
export const overlaps = (a, b, gap = 0) =>
  a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height && b.y < a.y + a.height;
