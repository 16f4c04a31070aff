"""Tests of slow and hanging writes in the playground: the sentence, the bar, the card and *Why?*."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import Visitor

HANGING = (
    "/play?v=1&system=postgresql&set=nodes:2,synchronous_standby_names:*,synchronous_commit:remote_apply"
    "&do=0:load+writes+3/s;1000:set+recovery_min_apply_delay+1h+on+B&end=6000&look=6000"
)


@pytest.mark.parametrize(("width", "place"), [(1366, "#narration"), (390, ".load-card")])
def test_hanging_writes_are_explained_and_cured(make_context: MakeContext, width: int, place: str) -> None:
    page = make_context(viewport={"width": width, "height": 660}).new_page()
    Visitor(page).open(HANGING)
    expect(page.locator("#verdicts")).to_have_text("✗ Writes are waiting")
    expect(page.locator(place).get_by_text("Writes are waiting for B to replay them.")).to_be_in_viewport()
    page.locator(place).get_by_role("button", name="Why").press("Enter")
    expect(page.locator(".wait-bars li")).to_have_count(2)
    expect(page.locator(".wait-bars li").first).to_contain_text("B's replay")
    page.get_by_role("button", name="Speed up B").press("Enter")
    expect(page.locator("#verdicts")).to_have_text("✓ Nothing lost")


def test_the_projector_says_what_writes_wait_for(make_context: MakeContext) -> None:
    page = make_context().new_page()
    page.goto(f"{HANGING}&present=live")
    expect(page.get_by_text("Writes are waiting for B to replay them.").first).to_be_in_viewport()
