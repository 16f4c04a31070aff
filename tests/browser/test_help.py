"""Help draws each mark, from the server and from plain files."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from server.hosts.web.site.command import site_files
from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS
from tests.support.browser.pacing import new_context
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor, until
from tests.support.tiers import cases

UNDRAWN = """(rows) => rows.filter((row) => {
  const { width, height } = row.querySelector('.sample svg > *')?.getBoundingClientRect() ?? {};
  return !(width > 8 && height > 8);
}).map((row) => row.textContent)"""


def check_marks(page: Page) -> None:
    """Open Help, and check that each mark has a drawing, which screen readers and the keyboard skip."""
    page.locator("#open-help").click()
    rows = page.locator(".help-marks li")
    expect(rows.first.locator(".sample .crown")).to_be_visible(timeout=LONG_MS)
    assert rows.evaluate_all(UNDRAWN) == [], "Add a run that has them to tests/page/test_samples.py."
    expect(page.locator(".sample[inert]")).to_have_count(rows.count())
    expect(rows.filter(has_text="Tick").locator(".tick")).to_have_count(1)
    page.keyboard.press("Escape")
    expect(page.locator(".diagram")).to_have_count(1)


@pytest.mark.parametrize("motion", cases(["no-preference", "reduce"], by_day=["reduce"]))
def test_help_draws_each_mark(make_context: MakeContext, motion: str) -> None:
    check_marks(Visitor(make_context(reduced_motion=motion).new_page()).open().page)


def test_late_pictures_leave_the_focus_in_sight(page: Page) -> None:
    held = []
    page.route(re.compile(r"/built/.*samples"), lambda route: held.append(route))
    Visitor(page).open()
    page.keyboard.press("?")
    example = page.locator(".help .example").first
    example.focus()
    example.evaluate("(each) => each.scrollIntoView({ block: 'end' })")
    until(page, lambda: held)
    held[0].continue_()
    expect(page.locator(".help-marks .sample").first).to_be_attached(timeout=LONG_MS)
    expect(example).to_be_in_viewport()


def test_help_draws_each_mark_from_plain_files(chromium: Browser, tmp_path: Path) -> None:
    files = site_files([], wanted={"", "play"}.__contains__)
    with hosted(files, tmp_path) as host, new_context(chromium) as context:
        check_marks(Visitor(context.new_page()).open(host.address("/play")).page)
        assert host.missed == []
