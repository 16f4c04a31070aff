"""Checks of how a page looks: overflow, covered texts and controls, and accessibility."""

from __future__ import annotations

from playwright.sync_api import Page

VIOLATIONS = """async (part) => {
  for (const animation of document.getAnimations())
    if (animation.effect.getTiming().iterations < Infinity) animation.finish();
  const { violations } = await axe.run(part ?? document, { resultTypes: ['violations'] });
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target} ${node.failureSummary}`));
}"""
"""JavaScript that lists what the accessibility checker finds in the page, or in the part with a selector."""


def sideways(page: Page) -> int:
    """Return how many pixels wider the page is than the window."""
    wide: int = page.evaluate("document.scrollingElement.scrollWidth - innerWidth")
    return wide


NOT_THERE = """() => [...document.querySelectorAll(
    'button, select, summary, a[href], input:not([type=radio]), label:has(input[type=radio])')]
  .filter((control) => control.checkVisibility({ visibilityProperty: true }) && !control.matches('.skip'))
  .flatMap((control) => {
    const name = control.getAttribute('aria-label') || control.textContent.trim() || control.id;
    control.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
    const { left, top, width, height } = control.getBoundingClientRect();
    const found = document.elementFromPoint(left + width / 2, top + height / 2);
    const faults = [];
    const isHit = control.contains(found) || found?.closest('label')?.control === control;
    if (!isHit) faults.push(`${name} is covered by ${found?.outerHTML.slice(0, 80)}`);
    if (width < 24 || height < 24) faults.push(`${name} is ${width} by ${height}`);
    if (left < 0 || left + width > innerWidth + 0.5) faults.push(`${name} is cut off`);
    return faults;
  })"""

OVERLAPS = """async (moments) => {
  const scrub = document.querySelector('#scrub');
  const found = new Set();
  const box = (text) => {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    const edge = text.matches('text') ? (bottom - top) * 0.2 : 1;  // A line's box is taller than its letters.
    return { left: left + 1, right: right - 1, top: top + edge, bottom: bottom - edge };
  };
  const words = (text) => (text.closest('.bubble') ?? text).textContent;
  for (let moment = 1; moment <= moments; moment++) {
    scrub.value = String(Number(scrub.max) * moment / moments);
    scrub.dispatchEvent(new Event('input', { bubbles: true }));
    // Drawing costs more than the rest. Now and then, let the page follow changes of size.
    if (moment % 15 === 1) await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    paintNow();
    for (const animation of document.getAnimations())
      if (animation.effect.getTiming().iterations < Infinity) animation.finish();
    const texts = [...document.querySelectorAll('#diagram text:not(.bubble text, .sign), #diagram .bubble .box')].filter(
      (text) => (text.textContent !== '' || text.matches('.box'))
        && text.checkVisibility({ opacityProperty: true, visibilityProperty: true })
        && text.getBoundingClientRect().width > 0 && !text.closest('.dropped')).map((text) => [text, box(text)]);
    for (const [position, [one, a]] of texts.entries()) for (const [other, b] of texts.slice(position + 1)) {
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        found.add(`${scrub.value}: ${words(one)} / ${words(other)}`);
    }
  }
  return [...found];
}"""
"""JavaScript that goes through a run and lists the pairs of texts that cover each other."""

SMALL_TEXTS = """() => [...document.querySelectorAll('.diagram svg text')].flatMap((text) => {
  const isShown = text.textContent !== '' && text.getBoundingClientRect().width > 0
    && text.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  if (!isShown) return [];
  // A message shrinks as it enters a node, so only the picture's scale counts for it.
  const { a, b } = (text.closest('.message') ? text.ownerSVGElement : text).getScreenCTM();
  const size = parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
  return size < 10.95 ? `"${text.textContent}" is ${size.toFixed(1)} px` : [];
})"""
"""JavaScript that lists the diagrams' texts that are smaller than 11 px on the screen."""
