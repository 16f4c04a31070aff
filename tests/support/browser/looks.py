"""Checks of how a page looks: overflow, and violations of the content security policy."""

from __future__ import annotations

from playwright.sync_api import Page

VIOLATIONS = """async () => {
  await Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
  const { violations } = await axe.run({ resultTypes: ['violations'] });
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target} ${node.failureSummary}`));
}"""


def sideways(page: Page) -> int:
    """Return how many pixels wider the page is than the window."""
    wide: int = page.evaluate("document.scrollingElement.scrollWidth - innerWidth")
    return wide


NOT_THERE = """() => [...document.querySelectorAll(
    'button, select, summary, a[href], input:not([type=radio]), label:has(input[type=radio])')]
  .filter((control) => control.checkVisibility() && !control.matches('.skip'))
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
