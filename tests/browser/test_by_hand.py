"""A person writes, sees the OK, takes two seconds, and kills the leader. The clocks only move when stepped."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Locator, expect

from tests.picture.stepped import SteppedApp, serving
from tests.support import tiers
from tests.support.browser.visitor import PATIENCE_MS, WHOLE, hurry

HAND_MS = 2_000
LOST, KEPT = "Told OK, then lost: x=2", "x=2 survived"
MODES = [
    ("Textbook", "Async", LOST), ("Textbook", "Semi-sync", KEPT), ("Textbook", "Quorum", KEPT),
    ("Textbook", "Sync", KEPT),
    ("PostgreSQL", "", LOST), ("PostgreSQL", "ANY 1 (*)", KEPT),
    ("MySQL", "OFF", LOST), ("MySQL", "ON", KEPT),
    ("MariaDB", "OFF", LOST), ("MariaDB", "ON", KEPT),
    ("Kafka", "1", LOST), ("Kafka", "all", KEPT),
    ("Redis", "0", LOST), ("Redis", "1", KEPT),
    ("etcd", "l", KEPT),
]  # fmt: skip
"""The system, the value of the row's first switch, and what the card must say."""


@pytest.fixture
def app(chromium: Browser) -> Iterator[SteppedApp]:
    with chromium.new_context(viewport={"width": 1366, "height": 657}) as context:
        context.set_default_timeout(PATIENCE_MS)
        with serving(context.new_page(), "/play") as app:
            app.advance(1_200)
            yield app


def press(app: SteppedApp, control: Locator) -> None:
    expect(control).to_be_in_viewport(ratio=WHOLE)
    control.click()
    app.advance(1)


def choose(app: SteppedApp, system: str, value: str) -> None:
    page = app.page
    if system == "Textbook":
        press(app, page.get_by_role("radio", name=value, exact=True))
        return
    press(app, page.locator("#system"))
    press(app, page.locator("[role^=menuitem]", has_text=re.compile(f"^{system}")).first)
    switch = page.locator("#main-parameters select").first
    expect(switch).to_be_in_viewport()
    app.advance(500)
    if switch.input_value() != value:
        switch.select_option(value)


@pytest.mark.parametrize("mode", tiers.cases(MODES, by_day=MODES[:5]), ids=lambda mode: " ".join(mode[:2]))
def test_a_kill_two_seconds_after_the_ok(app: SteppedApp, mode: tuple[str, str, str]) -> None:
    system, value, result = mode
    page = app.page
    choose(app, system, value)
    press(app, page.locator("[data-verb=write]"))
    app.advance_until(page.locator(".client", has_text="x=2 OK"))
    app.advance(HAND_MS)
    expect(page.locator(".unsent.held", has_text="stopped")).to_have_count(int(result == LOST))
    press(app, page.locator("[data-verb=kill]"))
    hurry(page, "5")
    promote, title = page.locator("[data-verb=promote]"), page.locator("#result-title:visible")
    app.advance_until(promote.or_(title))
    if promote.is_visible():
        press(app, promote)
    app.advance_until(title)
    expect(title).to_have_text(result)
    expect(title).to_be_in_viewport()
    expect(page.locator(f"#diagram .stack-row.{'survived' if result == KEPT else 'lost'}")).to_be_visible()
    expect(page.locator("#diagram :is(.of-term, .cell.noop):visible")).to_have_count(0)


@pytest.mark.parametrize("path", ["/compare/own", "/play?present"])
def test_other_pages_hold_for_the_hand_too(chromium: Browser, path: str) -> None:
    with chromium.new_context(viewport={"width": 1366, "height": 657}) as context:
        context.set_default_timeout(PATIENCE_MS)
        with serving(page := context.new_page(), path) as app:
            app.advance(1_200)
            press(app, page.get_by_role("button", name="Write x=2"))
            app.advance_until(page.locator(".unsent.held"))
            app.advance(HAND_MS)
            expect(page.get_by_text("x=2 has its OK, but only A has it.").first).to_be_in_viewport()
            press(app, page.get_by_role("button", name="Kill leader"))
            app.advance_until(page.locator(".unsent", has_text="never sent"))
