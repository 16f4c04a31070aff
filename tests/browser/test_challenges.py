"""Tests of challenges in the browser: keyboard use, scores, and the challenge that's impossible."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.course import shipped
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.visitor import Visitor, each_look

PAGES = ["/challenges", "/challenges/two-leaders", "/challenges/quorum-keeps"]


@pytest.fixture
def learner(page: Page) -> Learner:
    """Return a learner without any progress."""
    return Learner(page)


def counts(learner: Learner) -> list[str]:
    """Return the displayed number of commands, par and best score."""
    return [text.strip() for text in learner.page.locator("#counts dd").all_text_contents()]


def reached(learner: Learner, says: str) -> None:
    """Wait until the goal is reached and counted."""
    expect(learner.page.locator("#reached")).to_have_text(re.compile(re.escape(says)), timeout=LONG_MS)
    expect(learner.page.locator(".tally")).to_have_text("1 of 1 done")


def test_a_challenge_is_completed_by_keyboard_and_the_best_stays(learner: Learner) -> None:
    """A challenge can be completed by keyboard, and its best score survives a restart and a reload."""
    learner.open("/challenges/two-leaders")
    page = learner.page
    expect(page.locator("#count-par")).to_have_text("1")
    assert counts(learner) == ["0", "1", "–"]
    expect(learner.step.locator(".explain")).to_be_hidden()
    learner.press(page.locator("#play"))  # Pause, so that both links are cut at the same moment.
    expect(learner.visitor.button("Play")).to_be_attached()
    learner.visitor.say("cut A B")
    expect(page.locator("#count-commands")).to_have_text("1")
    field = learner.visitor.palette()
    field.fill("promote B")
    field.press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("You can't use promote in this challenge.")
    page.keyboard.press("Escape")
    learner.visitor.say("cut A C")
    learner.press(page.locator("#play"))
    reached(learner, "✓ Reached with 2 commands. Par is 1: you can do it with 1 fewer.")
    assert counts(learner) == ["2", "1", "2"]
    expect(learner.step.locator(".explain")).to_be_visible()
    learner.press(learner.visitor.button("Restore the scene"))
    expect(page.locator("#count-commands")).to_have_text("0")
    expect(page.locator("#reached")).to_be_hidden()
    expect(page.locator(".tally")).to_have_text("0 of 1 done")
    learner.hurry()
    learner.visitor.say("cut A followers")
    reached(learner, "✓ Reached with 1 command. That’s par.")
    assert counts(learner) == ["1", "1", "1"]
    page.reload()
    reached(learner, "✓ Reached with 1 command. That’s par.")
    learner.press(learner.visitor.button("Restore the scene"))
    expect(page.locator("#count-commands")).to_have_text("0")
    expect(page.locator("#count-best")).to_have_text("1")
    page.goto("/challenges")
    entry = page.locator('[data-entry="two-leaders"]')
    expect(entry).to_contain_text("✓ your best 1")
    expect(entry).to_have_attribute("data-state", "done")
    expect(page.locator("#continue")).to_have_text(
        f"Continue with {shipped('one-follower', 'challenge').title}"
    )


def test_the_read_menu_sends_one_read_elsewhere(learner: Learner) -> None:
    """The *Read from* menu works in a challenge that forbids changing settings."""
    learner.open("/challenges/backwards")
    page, visitor = learner.page, learner.visitor
    visitor.say("cut A C")
    visitor.write("x", "1")
    expect(visitor.client("1")).to_contain_text("x=1 OK")
    for node, says in (("A", "x is 1"), ("C", "x is 1, then nothing")):
        visitor.options("read").get_by_label("Read from").select_option(node)
        visitor.press("Read")
        expect(visitor.client("1")).to_contain_text(says)
    expect(page.locator("#reached")).to_have_text("✓ Reached with 4 commands. That’s par.")
    expect(page.get_by_label("Read from")).to_have_value("C")
    learner.press(learner.visitor.button("Restore the scene"))
    expect(page.locator("#count-commands")).to_have_text("0")
    expect(page.get_by_label("Read from")).to_have_value("")


def test_who_was_shown_the_solution_has_no_score(learner: Learner) -> None:
    """A challenge has no score and isn't counted as done once its solution was shown."""
    learner.open("/challenges/two-leaders")
    learner.watch_solution(learner.step.locator(".task"))
    page = learner.page
    expect(page.locator(".task-note")).to_contain_text("This is our solution")
    expect(page.locator("#reached")).to_be_hidden()
    assert counts(learner) == ["0", "1", "–"]
    page.goto("/challenges")
    expect(page.locator('[data-entry="two-leaders"]')).to_contain_text("solution seen")
    expect(page.locator('[data-entry="two-leaders"]')).to_have_attribute("data-state", "begun")


def try_it(visitor: Visitor) -> None:
    """Do the part that's possible: get a write acknowledged and another leader elected."""
    visitor.say("write x 1")
    expect(visitor.page.locator('[data-clause="acked"] .state')).to_have_text("done")
    visitor.say("kill A")
    expect(visitor.page.locator("#claim")).to_be_enabled()


def test_what_cannot_be_done_is_finished_by_knowing_why(learner: Learner) -> None:
    """An impossible challenge is completed by trying it, saying that it's impossible and explaining why."""
    learner.open("/challenges/quorum-keeps")
    page, step = learner.page, learner.step
    expect(page.locator("#count-par")).to_have_text("none")
    quiz, run = step.locator("[data-question]"), step.locator(".experiment")
    expect(quiz).to_be_hidden()
    expect(run).to_be_hidden()
    expect(page.locator("#show-me")).to_be_hidden()
    claim = page.get_by_role("button", name="It’s impossible, and I know why")
    expect(claim).to_have_attribute("aria-disabled", "true")
    claim.focus()
    page.keyboard.press("Enter")
    expect(page.locator("#reason")).to_contain_text("Try it first")
    expect(quiz).to_be_hidden()
    try_it(learner.visitor)
    learner.press(claim)
    expect(quiz.locator("input").first).to_be_focused()
    learner.try_all(quiz)
    expect(step.locator(".explain")).to_be_visible()
    expect(page.locator("#claim")).to_be_hidden()
    learner.run(run)
    expect(page.locator("#modified")).to_contain_text("vote-check off")
    expect(page.locator("#away:visible")).to_contain_text("the experiment’s cluster")
    page.goto("/challenges")
    expect(page.locator('[data-entry="quorum-keeps"]')).to_contain_text("✓ you know why")


def test_the_better_score_is_kept_when_progress_is_taken_along(learner: Learner, tmp_path: Path) -> None:
    """Importing progress keeps the better score of each challenge and refuses invalid scores."""
    page = learner.page
    page.goto("/challenges")
    rows = {"two-leaders@1": {"best": 3, "at": 5}, "backwards@1": {"best": 4, "at": 5}}
    kept = {"version": 1, "steps": {}, "quizzes": {}, "drills": {}, "challenges": rows}
    page.evaluate("text => localStorage.setItem('progress', text)", json.dumps(kept))
    page.reload()
    expect(page.locator('[data-entry="two-leaders"]')).to_contain_text("your best 3")
    page.locator("#keep-title").press("Enter")
    says = page.locator("#import-says")
    file = tmp_path / "progress.json"
    for best in (0, 2.5, "1", -1, 1e9, None):
        bad = {"two-leaders@1": {"best": best, "at": 1}}
        file.write_text(json.dumps({"version": 1, "challenges": bad}), "utf-8")
        page.locator("#import").set_input_files(file)
        expect(says).to_contain_text("best score isn’t a number of commands. Nothing was changed.")
        page.locator("#import-says").evaluate("element => (element.textContent = '')")
    other = {"two-leaders@1": {"best": 2, "at": 1}, "backwards@1": {"best": 9, "at": 9}}
    file.write_text(json.dumps({"version": 1, "challenges": other}), "utf-8")
    page.locator("#import").set_input_files(file)
    expect(says).to_contain_text("2 challenges.")
    expect(page.locator('[data-entry="two-leaders"]')).to_contain_text("your best 2")
    expect(page.locator('[data-entry="backwards"]')).to_contain_text("your best 4")
    with page.expect_download() as saving:
        learner.press(page.get_by_role("button", name="Save to a file"))
    saving.value.save_as(file)
    saved = json.loads(file.read_text("utf-8"))["challenges"]
    assert {name: row["best"] for name, row in saved.items()} == {"two-leaders@1": 2, "backwards@1": 4}


def test_they_are_found_from_the_lessons(learner: Learner) -> None:
    """*Practice* leads from the lessons to the challenges, and the page still fits on a phone."""
    page = learner.page
    page.goto("/lessons")
    link = page.get_by_role("navigation", name="Learn").get_by_role("link", name="Practice")
    link.click()
    page.get_by_role("link", name="Challenges").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Challenges")
    expect(link).to_have_attribute("aria-current", "true")
    page.set_viewport_size({"width": 360, "height": 844})
    assert sideways(page) <= 0


@each_look(by_day=[])
def test_the_checker_finds_nothing(make_context: MakeContext, axe: str, width: int, theme: str) -> None:
    """The challenge pages pass the accessibility check and don't scroll sideways."""
    page = make_context(viewport={"width": width, "height": 900}, color_scheme=theme).new_page()
    for path in PAGES:
        page.goto(path)
        if path != "/challenges":
            expect(page.locator("#count-best, #claim")).to_be_attached()
            expect(page.locator("body[data-connection=open]")).to_be_attached()
            expect(page.locator(".tally")).to_have_text(re.compile(r"of \d done"))
        page.evaluate(axe)
        assert page.evaluate(VIOLATIONS) == [], path
        assert sideways(page) <= 0, path
    learner = Learner(page)
    learner.hurry()
    try_it(learner.visitor)
    page.locator("#claim").click()
    expect(page.locator("[data-question]")).to_be_visible()
    page.locator('input[value="overlap"]').check()
    page.locator(".question .check").click()
    expect(page.locator(".explain")).to_be_visible()
    assert page.evaluate(VIOLATIONS) == []
    assert sideways(page) <= 0
