"""Shards on the page: the overview, one shard's own diagram and tools, and the controls."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visitor

KILLED = "/play?v=1&set=nodes:6,shards:12,replication-factor:3&do=0:write+z+1;0:write+x+2;2000:kill+B&end=2500&look=2500"


def test_the_overview_leads_into_one_shard_and_back(page: Page, axe: str) -> None:
    visitor = Visitor(page)
    page.goto(KILLED)
    expect(visitor.button("Shard 1: no leader among B (dead), C and D")).to_be_visible()
    expect(page.locator(".overview .shard.stopped")).to_have_count(2)
    expect(page.locator(".overview .pill.ok")).to_have_text(["x=2 OK", "z=1 OK"])
    page.evaluate(axe)
    assert [each["id"] for each in page.evaluate("axe.run('.stage')")["violations"]] == []

    row = visitor.button("Shard 2: leader C, followers D and E")
    row.press("Enter")
    expect(visitor.button("← All shards")).to_be_focused()
    expect(page.locator("#diagram .node:visible")).to_have_count(3)
    expect(page.get_by_role("button", name="Node C, Leader, term 1, 1 entry")).to_be_visible()
    visitor.press("← All shards")
    expect(row).to_be_focused()

    row.click()
    visitor.dock("Requests").locator("[data-kind=write]").click()
    steps = page.get_by_role("button", name="Step by step")
    expect(steps).to_have_count(1)
    steps.click()
    expect(page.locator("dialog .node .letter")).to_have_text(["C", "D", "E"])


def test_a_running_cluster_gets_a_second_shard_and_gives_it_up(quiet: Visitor) -> None:
    page = quiet.page
    quiet.show_every_mark()
    quiet.say("write y 1")
    quiet.play()
    expect(page.locator("#diagram .answer").first).to_be_visible()
    quiet.settings()
    page.locator("#sharding summary").click()
    quiet.press("Add a shard on these nodes")
    expect(page.locator(".key-move:not(.going)")).to_have_attribute("aria-label", "1 key moved from 0 to 1")
    expect(page.locator(".map-part").nth(1)).to_contain_text("1 moved in")
    quiet.press("Remove a shard")
    expect(page.locator(".map-part")).to_have_count(0)
    expect(page.locator("#diagram .node:visible")).to_have_count(3)


def test_a_partition_shows_offsets_of_three_digits(page: Page) -> None:
    commands = "0:load+writes+20/s+on+x;7000:load+stop;8000:write+x+1"
    page.goto(f"/play?v=1&system=kafka&set=shards:2&do={commands}&end=14000&look=14000")
    expect(page.locator(".row-replica[data-log=A] .offset")).to_have_text(["141", "142"])


def test_the_projector_draws_the_space_time_of_the_shard_that_was_written_to(page: Page) -> None:
    page.goto("/play?present=live&v=1&set=shards:3&do=500:write+z+1&end=3000&look=3000&picture=space-time")
    for words in ("This is shard 2.", "write z=1"):
        expect(page.locator(".wall .space-time text", has_text=words)).to_be_visible()


def test_only_the_logs_say_which_partition_they_show(page) -> None:
    page.goto("/play?v=1&system=kafka&set=shards:3&do=0:write+x+1&end=2000&look=2000")
    visitor, note = Visitor(page), page.locator(".shard-note")
    expect(note).to_be_attached()
    visitor.dock("Logs")
    expect(note).to_be_visible()
    expect(note).to_contain_text("logs of partition 0")
    visitor.events().first.get_by_role("button").click()
    expect(page.locator(".why")).to_be_visible()
    expect(note).to_be_hidden()
    visitor.settings()
    visitor.press("Back to 1: num.partitions")
    expect(page.locator("#shard-count")).to_have_text("1")
