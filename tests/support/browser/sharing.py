"""The Share dialog and its downloads."""

from __future__ import annotations

import re
from pathlib import Path

from playwright.sync_api import Locator, expect

from tests.support.browser.visitor import Visitor


def dialog(visitor: Visitor) -> Locator:
    """Open the Share dialog and return it."""
    visitor.press("Share")
    shown = visitor.page.get_by_role("dialog", name="Share this run")
    expect(shown.get_by_label("Link to this run")).to_have_value(re.compile(r"/play\?v=1"))
    return shown


def downloaded(visitor: Visitor, label: str, folder: Path) -> Path:
    """Click a button in the dialog and return the path of the file it saves."""
    with visitor.page.expect_download() as saving:
        visitor.page.get_by_role("dialog").get_by_role("button", name=label).click()
    path = folder / saving.value.suggested_filename
    saving.value.save_as(path)
    return path
