"""The first lessons show what their text speaks of, to a learner who presses the buttons."""

from __future__ import annotations

import re

from playwright.sync_api import Page, Route, expect

from tests.support.browser.course import as_shown, shipped
from tests.support.browser.learner import Learner
from tests.support.browser.student import expect_in_sight
from tests.support.browser.visitor import until


def test_one_machine_loses_the_gate_and_a_copy_keeps_it(page: Page) -> None:
    learner = Learner(page).open("/lessons/one-writer")
    destroy = page.get_by_role("button", name="Destroy A")
    cards = page.locator("#diagram .value-card .value:visible")
    expect(page.locator("#diagram .node .role:visible")).to_have_text(["Node"])
    expect(cards).to_have_text(["4"])
    learner.press(destroy)
    expect(cards).to_have_text(["–"])
    expect(page.locator("body")).not_to_be_focused()
    learner.finish(0)
    learner.go_on()
    learner.press(page.get_by_role("button", name="Add a copy"))
    expect(cards).to_have_text(["4", "4"])
    learner.press(destroy)
    expect(cards).to_have_text(["–", "4"])
    expect(learner.step.locator(".explain")).to_contain_text("replication")
    learner.finish(1)


def test_a_curve_says_that_it_is_loading_and_then_rises(page: Page) -> None:
    held: list[Route] = []
    page.route(re.compile(r"history\.json"), lambda route: held.append(route))
    page.goto("/lessons/lag?step=recall")
    chart = page.locator(".charts")
    expect(chart).to_contain_text("Loading the curve")
    until(page, lambda: held)
    for route in held:
        route.continue_()
    expect(chart).to_contain_text(re.compile(r"B: 5\d"))


def test_a_write_is_striped_until_it_is_applied(page: Page) -> None:
    """On a phone, the chart of the step before shrinks to nothing on the way there."""
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/lessons/lag?step=recall")
    expect(page.get_by_role("group", name="Writes behind: at most")).to_be_attached()
    page.locator(".steps [data-to=task]").click()
    for value in range(2, 6):
        page.get_by_role("button", name=f"Write price={value}").click()
    expect(page.locator("#diagram .cell.unreadable .box").last).to_have_css("fill", re.compile("stripes"))


def test_optional_steps_are_passed_over_but_still_open(page: Page) -> None:
    learner = Learner(page).open("/lessons/one-writer?step=keep")
    expect(page.locator(".steps a")).to_have_count(6)
    page.locator("[data-opens=roles]").click()
    expect(learner.step).to_have_attribute("data-step", "roles")
    page.locator(".steps [data-to=read]").click()
    expect(learner.step).to_have_attribute("data-step", "read")
    page.locator("#go-back").dispatch_event("click")
    expect(learner.step).to_have_attribute("data-step", "bet")


def test_a_small_phone_shows_a_failovers_options_and_the_sentence_of_each_rest(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 664})
    learner = Learner(page).open("/lessons/whole-pattern?step=failover")
    expect_in_sight(learner.step.locator("[data-option]").last)
    learner.answer(learner.step.locator(".predict"))
    for run in shipped("whole-pattern").step("failover").experiments[:2]:
        learner.start(page.get_by_role("button", name=run.text))
        expect(page.locator(".run-says:visible")).to_have_text([as_shown(run.says)])
        expect_in_sight(page.locator(".run-says:visible"))


def test_the_main_button_shows_a_whiteboards_last_point_before_it_leaves(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 664})
    learner = Learner(page).open("/lessons/whole-pattern?step=draw")
    expect(page.locator("#go-on")).to_contain_text("Read on")
    learner.press(page.locator("#go-on"))
    expect_in_sight(learner.step.locator(".outline-point").last)


def test_each_rest_has_one_sentence_and_the_kept_write_stands_beside_the_lost_one(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 740})
    learner = Learner(page).open("/lessons/whole-pattern?step=sync")
    expect(page.locator(".steps a").last).to_be_in_viewport(ratio=1)
    said, lesson = page.locator(".run-says:visible"), shipped("whole-pattern")
    for run in lesson.step("sync").experiments:
        learner.start(page.get_by_role("button", name=run.text))
        expect(said).to_have_text([as_shown(run.says)])
        expect(said).to_be_in_viewport()
    expect(page.get_by_role("button", name=run.text)).to_be_hidden()
    learner.press(page.locator("#go-on"))
    (crash,) = lesson.step("kept").experiments
    learner.start(page.get_by_role("button", name=crash.text))
    expect(said).to_have_text(as_shown(crash.says))
    expect(page.locator(".pair h2")).to_have_text(["Async", "Sync"])
    earlier, now = (page.get_by_role("group", name=f"The cluster {each}") for each in ("earlier", "now"))
    expect(earlier).to_contain_text("missing")
    expect(now).to_contain_text("price=5")
    expect(now).not_to_contain_text("missing")
