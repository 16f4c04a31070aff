"""The built site starts. `test_site.py` tests the rest of it."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from server.hosts.web.site.command import site_files
from tests.support.browser.learner import LONG_MS
from tests.support.browser.pacing import new_context
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor


@pytest.mark.smoke
def test_an_early_click_is_carried_out_by_the_engine(chromium: Browser, tmp_path: Path) -> None:
    files = site_files([], wanted={""}.__contains__)
    with hosted(files, tmp_path) as host, new_context(chromium) as context:
        host.gives_engine.clear()
        home = Visitor(context.new_page()).open(host.address("/"))
        home.press("Write x=2")
        expect(home.page.get_by_role("progressbar")).to_be_visible()
        host.gives_engine.set()
        expect(home.cell("A", "x=2")).to_have_count(1, timeout=LONG_MS)
        expect(home.page.get_by_role("progressbar")).to_have_count(0)
        expect(home.page.locator(".unsent.held")).to_contain_text("stopped", timeout=LONG_MS)
        assert host.missed == []
