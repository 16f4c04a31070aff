/** Reduces a picture to a palette. Our pictures are flat, so their common colours stay exact, and white stays white. */

/** The index of a pixel that's the same as in the frame before. */
export const UNCHANGED = 255;

/** Return a canvas's pixels, one number for each. @param {HTMLCanvasElement} canvas */
export function pixelsOf(canvas) {
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  return new Uint32Array(pen.getImageData(0, 0, canvas.width, canvas.height).data.buffer);
}

/** @param {number} pixel */
const channelsOf = (pixel) => [pixel & 0xff, (pixel >> 8) & 0xff, (pixel >> 16) & 0xff];

/**
 * Return a palette of 256 colours and each pixel's index in it, or null if nothing has changed.
 * @param {Uint32Array} pixels @param {Uint32Array} [before] the frame that it's drawn over
 */
export function indexed(pixels, before) {
  /** The start and end of each run of changed pixels that have one colour. @type {number[]} */
  const runs = [];
  /** @type {Map<number, number>} */
  const counts = new Map();
  /** Colours that go on in unchanged pixels. Even a near one would leave a trail behind whatever has moved. */
  const exact = new Set();
  for (let start = 0, end = 1; start < pixels.length; start = end++) {
    const pixel = pixels[start];
    if (before && before[start] === pixel) continue;
    while (end < pixels.length && pixels[end] === pixel && !(before && before[end] === pixel)) end++;
    runs.push(start, end);
    if (pixels[start - 1] === pixel || pixels[end] === pixel) exact.add(pixel);
    counts.set(pixel, (counts.get(pixel) ?? 0) + end - start);
  }
  if (runs.length === 0) return null;
  const { palette, places } = paletteFor(counts, exact);
  const indices = new Uint8Array(pixels.length).fill(UNCHANGED);
  for (let run = 0; run < runs.length; run += 2)
    indices.fill(places.get(pixels[runs[run]]) ?? 0, runs[run], runs[run + 1]);
  while (palette.length <= UNCHANGED) palette.push([255, 255, 255]);
  return { palette, indices };
}

/** The edges of shapes have thousands of blends. One that's this near to a chosen colour takes that colour. */
const BLEND_DISTANCE = 12;
/** A colour with this many pixels is a fill or a line, and is kept even if it's near another. */
const FILL_PIXELS_MIN = 1500;

/** Choose colours, the most common first. @param {Map<number, number>} counts @param {Set<number>} exact */
function paletteFor(counts, exact) {
  /** @type {number[][]} */
  const palette = [];
  /** @type {Map<number, number>} */
  const places = new Map();
  for (const [pixel, count] of [...counts].sort((one, other) => other[1] - one[1])) {
    const [red, green, blue] = channelsOf(pixel);
    let [nearest, least] = [0, Infinity];
    palette.forEach((colour, place) => {
      const distance = (colour[0] - red) ** 2 + (colour[1] - green) ** 2 + (colour[2] - blue) ** 2;
      if (distance >= least) return;
      nearest = place;
      least = distance;
    });
    const isFill = count >= FILL_PIXELS_MIN || exact.has(pixel);
    const isOwn = palette.length < UNCHANGED && (isFill || least > BLEND_DISTANCE ** 2);
    places.set(pixel, isOwn ? palette.push([red, green, blue]) - 1 : nearest);
  }
  return { palette, places };
}
