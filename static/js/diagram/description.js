/** A drawn picture in words, for those who can't see it. */

/** The figures that tell something, in the order in which they're described. */
const FIGURES = [
  ".node .grip, .overview .grip, .map-part .grip, .grip:is([data-kind=region], [data-kind=actor]):not([data-action])",
  ".link.broken, .link.beyond, .link:has(.tag:not(:empty, [display=none]))",
  "[role=img], .stopwatch",
  ".client:not(.idle) .grip",
];

/** Describe what's drawn and nothing else, so that it gives no answer away. @param {HTMLElement} diagram */
export function describe(diagram) {
  const isDrawn = (/** @type {Element} */ figure) =>
    figure.checkVisibility({ visibilityProperty: true }) &&
    !figure.closest("[display=none], [aria-hidden=true]");
  const names = FIGURES.flatMap((selector) => [...diagram.querySelectorAll(selector)])
    .filter(isDrawn)
    .map((figure) => figure.getAttribute("aria-label") ?? figure.textContent);
  const told = [...new Set(names)].filter(Boolean);
  return told.length === 0
    ? ""
    : `In the picture: ${told.map((each) => String(each).replace(/\.?$/, ".")).join(" ")}`;
}
