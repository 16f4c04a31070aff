"""The systems page: a story by keyboard, and the other views on a phone."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import MakeContext
from tests.support.browser.looks import VIOLATIONS, sideways


def test_a_story_by_keyboard(make_context: MakeContext, axe: str) -> None:
    """With reduced motion, nothing starts by itself. Keys move all panels and the table together."""
    page = make_context(reduced_motion="reduce", permissions=["clipboard-read", "clipboard-write"]).new_page()
    page.goto("/systems")
    expect(page.locator("#clock")).to_have_text("0.000 s")
    expect(page.locator("#play")).to_have_text("Play")
    for _ in range(4):
        page.keyboard.press("ArrowRight")
    expect(page.locator(".take-verdict")).to_have_text(["Waits", "Falls back", "Refuses", "Refuses"])
    expect(page.locator("#spoken")).to_have_text("Kafka: Refuses.")
    expect(page.get_by_role("cell", name="told OK, lost")).to_have_count(2)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    page.get_by_role("region", name="Kafka").get_by_role("button", name="Copy").press("Space")
    assert page.evaluate("navigator.clipboard.readText()").endswith("# producer.properties\nacks=all")
    page.get_by_role("slider", name="Time").press("Home")
    expect(page.get_by_role("cell", name="told OK, lost")).to_have_count(0)
    page.keyboard.press("Space")
    expect(page.locator("#clock")).not_to_have_text("0.000 s")


def test_words_and_mistakes_on_a_phone(make_context: MakeContext) -> None:
    """A word shows its moment of the run, and a mistake's button plays its scenario."""
    page = make_context(viewport={"width": 390, "height": 844}, reduced_motion="reduce").new_page()
    page.goto("/systems/vocabulary")
    page.get_by_role("cell", name="timeline", exact=True).click()
    expect(page.locator("#sketch")).to_contain_text("timeline 2")
    assert sideways(page) <= 0
    page.get_by_role("button", name="Menu", exact=True).click()
    page.get_by_role("link", name="Questions and cases").click()
    page.get_by_role("link", name="common mistakes").click()
    page.get_by_role("link", name="A mistake reaches every copy").click()
    expect(page).to_have_url("/play")
    expect(page.locator("#main")).to_contain_text("A mistake reaches every copy")
