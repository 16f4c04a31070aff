"""Everything that we ship fits on the wall."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from server.rooms.catalogue import ours
from tests.support.browser.wall import Projector
from tests.support.serving import ROOT
from tests.support.tiers import cases

LIBRARY = ours().library
ADDRESSES = [
    *(f"/lessons/{name}" for name in LIBRARY.lessons),
    *(f"/interview/{name}" for name in LIBRARY.interview),
    *(f"/teach/{path.stem.partition('-')[2]}" for path in sorted(ROOT.glob("lessons/lectures/*.yaml"))),
]
PRESSES_MAX = 600
"""More than any lecture needs."""


@pytest.mark.parametrize("address", cases(ADDRESSES, by_day=["/lessons/lost-after-ok"]))
def test_next_leads_to_the_end_and_everything_fits(page: Page, address: str) -> None:
    """Nothing is cropped, overlapping or too small. The hall always says 1, which also brings detours."""
    page.set_viewport_size({"width": 1280, "height": 720})
    projector = Projector(page, f"{address}?present")
    faults = []
    for _ in range(PRESSES_MAX):
        if projector.data("phase") == "open":
            projector.pick(1)
        if projector.data("kind") == "playground":
            expect(page.locator(".wall-live .node").first).to_be_visible()
        faults += projector.faults()
        projector.press()
        if projector.position == "ignored":
            break
    assert re.fullmatch(r"0 (.+/)?end(\.\d)?", f"{projector.data('items-left')} {projector.data('slide')}")
    assert not faults, "\n".join(faults)
