"""The playground keeps its kind of cluster, and shows only the controls that apply to it."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor


def choose(visitor: Visitor, system: str) -> None:
    visitor.page.locator("#system").click()
    visitor.page.get_by_role("menuitem", name=system).first.click()
    visitor.settle()


def test_a_leaderless_cluster_has_quorums_and_no_log(visitor: Visitor) -> None:
    page = visitor.page
    visitor.dock("Logs")
    visitor.begin_at_end_of("no-leader")
    expect(page.locator("#replication-choice")).to_be_hidden()
    expect(visitor.tab("Logs")).to_be_hidden()
    expect(visitor.dock("Requests")).to_contain_text("✓ OK")
    drawer = visitor.settings()
    page.get_by_label("Write quorum").select_option("1")
    expect(drawer).to_contain_text("a read can miss a write")
    page.get_by_label("Read quorum").select_option("3")
    expect(drawer).to_contain_text("A write waits for 1 of 3 replicas, and a read for 3.")
    assert "leader" not in drawer.inner_text().lower()
    visitor.press("Remove a node")
    expect(drawer).to_contain_text("1 of 2 replicas, and a read for 2.")
    visitor.press("Start over")
    expect(drawer).to_contain_text("2 of 2 replicas, and a read for 2.")
    visitor.press("Kill replica")
    page.get_by_role("menuitem", name="Kill B").click()
    expect(visitor.button("Restart B")).to_be_visible()
    choose(visitor, "Textbook")
    expect(page.get_by_label("Write quorum")).to_be_hidden()
    visitor.inspect()
    expect(visitor.tab("Logs")).to_be_visible()


def test_start_over_keeps_the_program_or_the_tool(visitor: Visitor) -> None:
    visitor.begin_at_end_of("two-leaders")
    visitor.press("Start over")
    assert visitor.state()["settings"]["program"] == "last-write-wins"
    choose(visitor, "PostgreSQL with Patroni")
    visitor.press("Start over")
    assert visitor.state()["settings"]["agents"]


def test_redis_is_listed_once_and_leaves_no_words_behind(visitor: Visitor) -> None:
    page = visitor.page
    choose(visitor, "Redis")
    page.reload()
    expect(page.locator("#tries")).to_contain_text("Get two masters")
    choose(visitor, "Textbook")
    expect(page.locator("#tries")).to_contain_text("Get two leaders")
    page.locator("#system").click()
    expect(page.get_by_role("menuitem", name="Redis")).to_have_count(1)
