"""The header: one row on a phone, with everything in its menu, and room for all of it on a laptop."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS
from tests.support.browser.looks import NOT_THERE, sideways

READ = ["/lessons", "/interview", "/challenges", "/experiments", "/glossary", "/teach", "/lessons/lag/print"]
PLAYED = ["/", "/play", "/compare", "/lessons/lag", "/interview/write-heavy"]
TOP = """() => {
  const top = document.querySelector('.top');
  const scrolling = [top, ...top.querySelectorAll('#site-menu, nav')].filter((each) => each.scrollWidth > each.clientWidth);
  const links = [...top.querySelectorAll('nav a'), ...document.querySelectorAll('.crumb a')];
  const faults = links.filter((link) => link.checkVisibility()).flatMap((link) => {
    const { left, right, height } = link.getBoundingClientRect();
    const isThere = left >= 0 && right <= innerWidth && height >= 24;
    return isThere ? [] : [`${link.textContent} is ${height} high from ${left} to ${right}`];
  });
  return [...scrolling.map((each) => `${each.className || each.tagName} scrolls sideways`), ...faults];
}"""


@pytest.mark.parametrize(
    ("width", "paths"),
    [
        pytest.param(360, ["/lessons", "/interview/write-heavy"], id="360-two"),
        *(
            pytest.param(each, READ + PLAYED, id=f"{each}-all", marks=pytest.mark.night)
            for each in (390, 360)
        ),
    ],
)
def test_the_header_fits_a_phone(make_context: MakeContext, width: int, paths: list[str]) -> None:
    """On a phone, the header is one row, the menu's links are large enough to tap, and nothing scrolls sideways."""
    size = {"width": width, "height": 800}
    page = make_context(viewport=size, has_touch=True, is_mobile=True).new_page()
    for path in paths:
        page.goto(path)
        expect(page.locator(".top")).to_have_css("height", "52px")
        assert sideways(page) <= 0, path
        if path in READ:
            assert page.evaluate(NOT_THERE) == [], path
        page.get_by_role("button", name="Menu", exact=True).tap()
        expect(page.get_by_role("button", name="Dark theme")).to_be_visible()
        assert page.evaluate(TOP) == [], path
    page.get_by_role("link", name="Practice", exact=True).tap()
    page.get_by_role("link", name="Challenges").tap()
    expect(page).to_have_url("/challenges")


def test_the_fullest_header_fits_a_laptop(make_context: MakeContext) -> None:
    """A lesson has the most buttons. They fit one row with the four links, down to where those fold away."""
    page = make_context().new_page()
    page.goto("/interview/write-heavy")
    expect(page.locator(".top").get_by_text("Present", exact=True)).to_be_visible()
    for width in (1060, 1366):
        page.set_viewport_size({"width": width, "height": 800})
        expect(page.get_by_role("navigation", name="Main").get_by_role("link")).to_have_text(
            ["Learn", "Interview", "Teach", "Playground"]
        )
        expect(page.locator(".top")).to_have_css("height", "52px")
        assert page.evaluate(TOP) == [], width
    page.get_by_role("button", name="Menu", exact=True).press("Enter")
    page.keyboard.press("Tab")
    menu = page.get_by_role("navigation", name="Site")
    expect(menu.get_by_role("link", name="Lessons")).to_be_focused()
    expect(menu.get_by_role("link", name="Manual")).to_be_in_viewport()


def test_practice_leads_to_given_logs(page: Page) -> None:
    page.goto("/practice")
    page.get_by_role("link", name="Start from given logs").click()
    expect(page.get_by_role("dialog", name="Start from given logs")).to_be_visible(timeout=LONG_MS)
    expect(page).to_have_url("/play")
