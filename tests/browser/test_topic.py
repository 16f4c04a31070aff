"""Kafka's topic in the playground, and the keys that *Write* chooses among shards."""

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visitor


def test_writes_visit_each_partition_until_a_key_is_typed(page: Page) -> None:
    page.goto("/play?v=1&system=kafka&set=shards:2&end=1000")
    expect(page.locator("#parameter-acks option:checked")).to_have_text("Sync to the ISR: all")
    Visitor(page).press("Add a partition")
    expect(page.locator("#shard-count")).to_have_text("3")
    expect(page.locator("#tries button:visible").first).to_contain_text("Spread a topic")
    write, read = page.locator("[data-verb=write]"), page.locator("[data-verb=read]")
    for key, value in (("ann", 1), ("cy", 1), ("bob", 1), ("ann", 2)):
        expect(write).to_have_text(f"Write {key}={value}")
        write.click()
        expect(read).to_have_text(f"Read {key}")
    read.click()
    expect(page.locator("#diagram .client", has_text="Consumer")).to_be_visible()
    page.locator("#write-options").click()
    page.locator("#key").fill("mine")
    page.locator("#key").press("Enter")
    expect(write).to_have_text("Write mine=2")


def test_a_system_without_shards_is_overloaded_as_the_textbook(page: Page) -> None:
    page.goto("/play?v=1&system=postgresql&end=1000")
    expect(page.locator("#main-parameters option:checked").first).to_have_text("Async: empty")
    page.locator("#start-over").click()
    expect(page.locator("#shard-stepper")).to_be_hidden()
    page.locator("#scenarios").click()
    page.get_by_role("menuitem", name="Overload the primary").get_by_text("Switches to Textbook.").click()
    expect(page.locator("#system-title")).to_have_text("Textbook")
