"""Tests of the page with real servers and their twin."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from server.runs.run.twin import COMPARE_US, SETTLE_US
from tests.support.browser.visitor import Visitor, until
from tests.support.real_servers import installed
from tests.support.serving import Server

PATIENCE_MS = 120_000
"""Real servers take as long as the machine needs."""


@pytest.fixture(scope="module")
def server() -> Iterator[Server]:
    with Server(program=("-m", "tests.support.browser.pausable"), flags=("--real",)) as server:
        yield server


def shows(page: Page, selector: str, text: str) -> None:
    expect(page.locator(selector)).to_contain_text(text, timeout=PATIENCE_MS)


def both_show(page: Page, node: str, entry: str) -> None:
    """Wait until a node has an entry, on the real servers and in their twin."""
    for diagram in ("#diagram", "#twin"):
        cell = page.locator(f'{diagram} .cell[data-log="{node}"]:not(.empty, .dropped)', has_text=entry)
        expect(cell.first).to_be_visible(timeout=PATIENCE_MS)


def shown_us(page: Page) -> float:
    """Return the time on the run's clock."""
    return float((page.locator("#time").text_content() or "").removesuffix(" s")) * 1e6


def tell(page: Page, *lines: str) -> None:
    """Type commands, and wait until the servers have carried out each."""
    for line in lines:
        field = Visitor(page).palette()
        field.fill(line)
        with page.expect_response("**/real/command", timeout=PATIENCE_MS) as answer:
            field.press("Enter")
        assert answer.value.json()["ok"], answer.value.json()
        expect(field).to_be_hidden()


def test_real_postgresql_loses_a_write_and_its_old_primary_is_rewound(page: Page) -> None:
    installed("postgresql")
    Visitor(page).open()
    page.click("#system")
    page.get_by_role("menuitem", name="Running on this machine").click()
    shows(page, "#real-status", "a recording")
    page.get_by_role("button", name="Start", exact=True).click()
    shows(page, "#real-status", "running on this machine")
    Visitor(page).write("k", "1")
    both_show(page, "B", "k=1")
    tell(page, "set wal_receiver_timeout 0", "cut A followers", "write k 2")
    shows(page, '#diagram .client:has([data-id="1"])', "k=2 OK")
    tell(page, "kill A")
    shows(page, "#beliefs", "I'm streaming from A.” In fact: A is dead.")
    tell(page, "promote B", "heal", "restart A")
    shows(page, '[data-verdict="durable"]', "lost")
    shows(page, "#beliefs", "In fact: B is the newest primary.")
    # C still follows A. The twins reconnect at different moments, and the rewind must not fall between them.
    both_show(page, "C", "k=2")
    tell(page, "rewind A", "rejoin A", "write k 3")
    both_show(page, "A", "k=3")
    settled_us = shown_us(page) + SETTLE_US + 2 * COMPARE_US  # Until then, no difference would be listed.
    until(page, lambda: shown_us(page) > settled_us)
    shows(page, "#differences", "Nowhere so far")
    with page.expect_download() as saved:
        page.get_by_role("button", name="Save as a case").click()
    assert "rewind A" in saved.value.path().read_text("utf-8")
    page.get_by_role("button", name="Stop", exact=True).click()
    shows(page, "#real-status", "a recording")
