"""Test what a screen reader is told, and where the focus goes. `test_orca.py` listens to a real one."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.hall import BET, CONSOLE, PHONE, Console, Phone
from tests.support.browser.hearing import Hearing
from tests.support.browser.learner import LESSONS, LONG_MS, Learner, explain, lesson_tool
from tests.support.browser.visitor import QUICKLY, SLOWLY, Visitor

VERDICTS = ":is(.outcome-title, .outcome .says, .try-says, .explain > p, .tally):visible"


@pytest.fixture
def hearing(page: Page) -> Hearing:
    return Hearing(page)


def test_a_prediction_is_heard_from_its_premise_to_its_verdict(learner: Learner, hearing: Hearing) -> None:
    page, step = learner.open("/lessons/one-writer?step=bet").page, learner.step
    picture = step.locator("[data-picture]:has(~ .options)")
    expect(picture).to_contain_text("Node A, Leader. Node B, Follower")
    expect(picture).to_contain_text("Entry 1: gate=4 on A, B and C")
    assert hearing.heard == ""
    learner.answer(step.locator(".predict"))
    hearing.once(step.locator(".pending"))
    learner.start(step.locator(".run-it"))
    expect(step.locator(".outcome-title")).to_be_focused(timeout=LONG_MS)
    hearing.once(step.locator(".outcome-title"), step.locator(".belief"), step.locator(".reflect .ask"))
    assert "gate=4 is on" not in hearing.heard
    page.keyboard.press("Tab")
    expect(step.get_by_role("button", name="Watch it happen")).to_be_focused()
    page.keyboard.press("Tab")
    expect(step.get_by_role("textbox")).to_be_focused()
    hearing.forget()
    explain(page, "Only A takes writes.")
    hearing.once(step.locator(".strong-answer p"))
    learner.press(lesson_tool(page, "Tables"))
    expect(page.get_by_role("table", name="Nodes").get_by_role("rowheader")).to_have_text(["A", "B", "C"])


def test_the_playground_is_heard_and_tab_gets_through_its_diagram(page: Page, hearing: Hearing) -> None:
    visitor = Visitor(page).open()
    expect(page.get_by_role("img", name="Entry 1: x=1 on A, B and C")).to_be_attached()
    visitor.begin_quietly()
    visitor.command("latency A -> B 5s", "write x 2")  # At the slowest speed, that outlasts every wait.
    flying = page.locator("#diagram .message.append:not([display])")
    visitor.step_until(lambda: page.locator(".client.good").count() and flying.count() == 1)
    expect(flying).to_have_attribute("tabindex", "0")
    visitor.go_at(SLOWLY)
    visitor.play()
    expect(flying).to_have_attribute("tabindex", "-1")
    assert page.locator('#diagram .message[tabindex="0"]:not([display])').count() == 0
    visitor.hold()
    visitor.command("cut A followers", "write x 3")
    visitor.step_until(lambda: page.locator(".client.good", has_text="x=3").count())
    visitor.events("x=3 OK, said nobody")
    hearing.wait_for("0 events")
    visitor.press("Inspect")
    learner = Learner(page)
    learner.press(visitor.verb("kill"))
    visitor.go_at(QUICKLY)
    visitor.play()
    hearing.once(page.locator("#result-title"), page.locator("#result-says"))
    learner.press(page.locator("#dismiss-result"))
    hearing.has_focus()


def test_a_phone_hears_its_result_and_the_wall_obeys_the_switch(make_context: MakeContext) -> None:
    laptop = make_context(**CONSOLE)
    console = Console(laptop, BET)
    console.page.evaluate("localStorage.setItem('keys', 'off')")
    phone = Phone(make_context(**PHONE), console.code)
    hearing = Hearing(phone.page)
    phone.page.reload()
    phone.vote(1)
    hearing.wait_for("Got it: 1.")
    wall = console.open_wall()
    expect(wall.locator(".wall-options")).to_be_visible()
    wall.keyboard.press("b")
    wall.keyboard.press("PageDown")
    expect(phone.main).to_contain_text("Look at the projector")
    expect(wall.locator(".wall-blank")).to_be_hidden()
    wall.close()
    while "Not quite" not in phone.main.inner_text():
        console.press()
    hearing.once(phone.main.locator("h1"), phone.main.locator(".right p"), phone.main.locator(".right + p"))


@pytest.mark.night
@pytest.mark.parametrize("lesson", LESSONS[::4])
def test_every_verdict_of_a_lesson_is_spoken_and_the_focus_stays(
    learner: Learner, hearing: Hearing, lesson: str
) -> None:
    page = learner.open(f"/lessons/{lesson}").page
    for number in range(page.locator(".steps a").count()):
        if number > 0:
            learner.go_on()
        hearing.forget()
        learner.work()
        for verdict in learner.step.locator(VERDICTS).all_inner_texts():
            hearing.wait_for(verdict)
        hearing.has_focus()
    assert page.evaluate("otherVoices") == []
