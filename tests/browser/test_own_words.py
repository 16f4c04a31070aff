"""A learner's own words: asked for before ours, kept in the browser, and never sent."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.support.browser.course import as_shown, shipped
from tests.support.browser.learner import LONG_MS, explain
from tests.support.browser.visitor import agree, hurry

WORDS = "<b>Zebras</b> & `lag`"
STORED = "Object.keys(localStorage).filter((key) => localStorage[key].includes('Zebras'))"


def test_our_reasons_wait_for_words_that_stay_in_the_browser(page: Page) -> None:
    sent: list[str] = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda frame: sent.append(str(frame))))
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    page.goto("/lessons/lost-after-ok?step=bet")
    expect(page.locator("body[data-connection=open]")).to_be_attached()
    step = page.locator(".step[data-step=bet]")
    step.locator("[data-option=none] label").click()
    expect(step.locator(".reflect")).to_be_hidden()
    step.locator(".run-it").click()
    hurry(page)

    field, own, ours = (
        step.get_by_role("textbox", name=re.compile(r"^Why .+\?$")),
        step.locator(".own-answer p"),
        step.locator(".strong-answer p"),
    )
    expect(field).to_be_visible(timeout=LONG_MS)
    expect(step.locator(".truth")).to_be_visible()
    expect(ours).to_be_hidden()
    expect(page.locator("#go-on.primary")).to_be_in_viewport()
    field.fill("Zebras")
    page.reload()
    expect(field).to_have_value("Zebras")

    explain(page, WORDS)
    reflection = shipped("lost-after-ok").steps[1].reflection
    assert reflection is not None
    for _ in range(2):
        expect(own).to_have_text(WORDS)
        expect(ours).to_have_text(as_shown(reflection.answer), use_inner_text=True)
        expect(page.locator("#go-on")).to_be_visible()
        page.reload()
    assert page.evaluate(STORED) == ["own-words/lost-after-ok/bet"]
    assert any("answer" in each for each in sent)
    assert not any("Zebras" in each for each in sent)

    step.get_by_role("button", name="Remove my answer").click()
    agree(page)
    expect(own).to_have_count(0)
    expect(ours).to_be_visible()
    assert page.evaluate(STORED) == []


def test_the_list_of_lessons_removes_all_answers(page: Page) -> None:
    page.goto("/lessons")
    box = page.locator("#own-words")
    expect(box).to_be_hidden()
    page.evaluate("""() => {
      localStorage["own-words/lag/instant"] = JSON.stringify({ text: "Zebras", isOver: true });
      localStorage["own-words/failover/emergency"] = "{damaged";
    }""")
    page.reload()
    page.locator("#keep-title").click()
    expect(box).to_contain_text("1 answer in your own words")
    box.get_by_role("button").dblclick()
    agree(page)
    expect(box).to_have_text("Your own words are removed.")
    assert page.evaluate("Object.keys(localStorage).filter((key) => key.startsWith('own-words'))") == []
