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


def unfold_tools(shown: Locator) -> None:
    """Show the dialog's files for other tools."""
    shown.get_by_text("Files for other tools").click()


def downloaded(visitor: Visitor, label: str, folder: Path) -> Path:
    """Click a button in the dialog and return the path of the file it saves."""
    shown = visitor.page.get_by_role("dialog")
    button = shown.get_by_role("button", name=label)
    if not button.is_visible():
        unfold_tools(shown)
    with visitor.page.expect_download() as saving:
        button.click()
    path = folder / saving.value.suggested_filename
    saving.value.save_as(path)
    return path
