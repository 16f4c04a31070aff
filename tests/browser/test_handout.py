"""The printed handout, with its pictures."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

PICTURES = ".sheet-picture"


def test_a_handout_prints_its_pictures_and_shows_answers_on_request(page: Page) -> None:
    page.goto("/lessons/lost-after-ok/print")
    expect(page.locator(".right")).to_have_count(0)
    page.get_by_role("button", name="Show the answers").click()
    expect(page.locator(".sheet-question .right")).to_have_count(2)
    expect(page.locator(f"{PICTURES}:not([data-drawn])")).to_have_count(0)
    page.emulate_media(media="print", color_scheme="dark")
    expect(page.locator("html")).to_have_css("color-scheme", "light")
    expect(page.locator(".top")).to_be_hidden()
    expect(page.get_by_role("button", name="Print")).to_be_hidden()
    asked = page.locator(f"{PICTURES}[data-asked]").first
    expect(asked).to_contain_text("x=8")
    frame, drawn = asked.bounding_box(), asked.locator("> div").bounding_box()
    assert frame is not None
    assert drawn is not None
    assert drawn["width"] <= frame["width"]
    assert drawn["height"] == pytest.approx(frame["height"], abs=1)


def test_a_story_keeps_its_names_and_verdicts_on_paper(page: Page) -> None:
    printed = page.request.post("/teach/new/print", form={"order": "order: [story: leader-dies]"})
    page.route("**/teach/new/print", lambda route: route.fulfill(response=printed))
    page.goto("/teach/new/print")
    story = page.locator(f"{PICTURES}[data-drawn]:has(.take-verdict)").first
    expect(story).to_be_visible(timeout=60_000)
    frame, name, verdict = (
        each.first.bounding_box() for each in (story, story.locator("h3"), story.locator(".take-verdict"))
    )
    assert frame is not None
    assert name is not None
    assert verdict is not None
    assert name["y"] >= frame["y"] - 1
    assert verdict["y"] + verdict["height"] <= frame["y"] + frame["height"] + 1


def test_the_first_lectures_handout_has_six_pages_and_its_key_four(page: Page) -> None:
    for query, count in (("", 6), ("?answers", 4)):
        page.goto(f"/teach/replication-in-50-minutes/print{query}", timeout=60_000)
        expect(page.locator(f"{PICTURES}[data-drawn]")).to_have_count(7, timeout=60_000)
        for paper in ("A4", "Letter"):
            assert len(re.findall(rb"/Type /Page\b", page.pdf(format=paper))) == count, (query, paper)


def test_a_handout_says_when_pictures_are_missing(page: Page) -> None:
    page.add_init_script("window.fetch = () => Promise.reject(new TypeError('away'))")
    page.goto("/lessons/sample/print")
    expect(page.get_by_text("Couldn’t load some pictures")).to_be_visible()
    expect(page.locator(".blank-lines").first).to_be_visible()
