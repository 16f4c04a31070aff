"""The playground under a preset: a real system's words, positions, settings and actors."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visitor


def test_a_commit_hangs_in_postgresql_until_it_is_cancelled(page: Page) -> None:
    """The menu, the real settings and the buttons below them are enough to play the story."""
    visitor = Visitor(page).open()
    visitor.press("Behaves like Textbook")
    page.get_by_role("menuitem", name="PostgreSQL").first.click()
    page.get_by_label("synchronous_standby_names").select_option("FIRST 1 (b)")
    visitor.settings()
    expect(page.get_by_role("row", name="sync_state sync async")).to_be_visible()
    expect(page.locator(".parameters pre")).to_contain_text("synchronous_standby_names = 'FIRST 1 (b)'")
    expect(visitor.radio("Replication", "Async")).to_be_hidden()

    visitor.tool("Slow down at key moments")  # Without slow motion, a write takes a millisecond.
    visitor.say("kill B")
    visitor.write("x", "2")
    visitor.show_every_mark()
    expect(visitor.stored("C")).to_contain_text("x=2")
    expect(visitor.cells("A").and_(page.locator(".unreadable"))).to_have_text("x=2")
    visitor.press("Cancel x=2")
    expect(visitor.stored("A")).to_contain_text("x=2")

    visitor.say("partition A | B C")
    for label in ("Kill primary", "Promote C", "Heal"):
        visitor.press(label)
    visitor.press("Repair…")
    page.get_by_role("menuitem", name="Rewind and restart").click()
    expect(visitor.node("A")).to_contain_text("Standby")

    visitor.press("Behaves like PostgreSQL")
    page.get_by_role("menuitem", name="Textbook").click()
    expect(visitor.radio("Replication", "Async")).to_be_visible()
    expect(visitor.node("B")).to_contain_text("Follower 1")
    expect(page.locator(".pointer:visible, .actor:visible, .parameters")).to_have_count(0)


def test_a_sentinel_can_be_cut_off_and_killed(page: Page) -> None:
    """The three share one link to each node, which names those that are cut."""
    visitor = Visitor(page).open("/play?v=1&system=redis&do=0:write+x+1&end=100&look=100")
    visitor.press("Sentinel S1, watches A · quorum 2")
    page.get_by_role("menuitem", name="Cut the link to B").click()
    expect(visitor.button("Link B and the Sentinels, cut: S1")).to_be_attached()
    visitor.button("Link B and the Sentinels, cut: S1").press("Enter")
    page.get_by_role("menuitem", name="Cut", exact=True).click()
    visitor.press("Sentinel S2, watches A · cut: B")
    page.get_by_role("menuitem", name="Kill").click()
    expect(visitor.button("Sentinel S2, dead")).to_be_attached()


def test_kafka_shows_its_high_watermark_and_its_controller(page: Page) -> None:
    """A dead follower holds the high watermark back. Every panel copes with the controller."""
    visitor = Visitor(page).open("/play?v=1&system=kafka&do=0:kill+C;10:write+x+1&end=100&look=100")
    positions = page.locator(".marks").first.locator(".pointer:visible")
    expect(positions).to_have_text([re.compile("← (log )?end( offset)? 1")])
    expect(page.locator(".marks").first.locator(".watermark")).to_have_attribute("d", re.compile("h"))
    visitor.press("Controller, in sync: A B C")
    page.get_by_role("menuitem", name="Cut the link to B").click()
    expect(visitor.button("Link B and controller, cut")).to_be_attached()

    minimum = page.get_by_label("min.insync.replicas")
    minimum.fill("0")
    minimum.press("Enter")
    expect(visitor.alert()).to_contain_text("must be from 1")
    expect(minimum).to_have_value("1")

    for name in ("Logs", "Narration"):
        visitor.dock(name)
        visitor.see()
    visitor.tool("Table")
    expect(page.locator("#table").get_by_role("row", name="A A,B,C A,B,C")).to_be_visible()
