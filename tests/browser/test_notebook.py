"""A cluster's diagram, as a notebook shows it."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from server import Cluster


def test_each_diagram_opens_at_its_end_and_plays_by_itself(page: Page) -> None:
    lost = Cluster(replication="async", failover="manual").do(
        "partition A client 1", 'write x "<b>"', "wait 1s", "kill A", "promote B", "wait 2s"
    )
    page.set_content(lost._repr_html_() + Cluster().do("wait 7s")._repr_html_())
    first, second = (page.frame_locator(f"iframe >> nth={number}") for number in (0, 1))
    expect(first.locator("#time")).to_have_text("3.00 s")
    expect(first.locator("#verdicts")).to_contain_text("1 write lost")
    expect(first.locator("#narration")).to_contain_text("<b>")
    first.locator("#switch-theme").click()
    expect(first.locator("#switch-theme")).to_have_attribute("aria-pressed", "true")
    first.locator("#play").click()
    expect(first.locator("#time")).not_to_have_text("3.00 s")
    expect(second.locator("#time")).to_have_text("7.00 s")
