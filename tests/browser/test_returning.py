"""A learner who leaves in mid-step comes back to the step as it was, and gets no tick for an unseen answer."""

from __future__ import annotations

import json

import pytest
from playwright.sync_api import Page, expect

from server.teaching.rooms.catalogue import ours
from tests.support.browser.learner import LONG_MS, Learner, explain, lesson_tool
from tests.support.browser.visitor import agree, until


def ticks(page: Page) -> set[str]:
    steps = json.loads(page.evaluate("localStorage.progress"))["steps"]
    return {name.partition("@")[0] for name, row in steps.items() if row["done"]}


def go_on_from_the_list(page: Page) -> None:
    page.goto("/lessons?path=pattern")
    page.locator("#continue").click()
    expect(page.locator("body[data-connection=open] .steps [aria-current]")).to_be_attached()


def test_a_slider_stays_as_it_was_left_and_is_ticked_with_its_answer(learner: Learner) -> None:
    page = learner.open("/lessons/dead-or-quiet?path=pattern&step=tune").page
    slider, why = learner.step.locator(".drag input"), learner.step.locator(".drag-why")
    expect(learner.step.locator(".drag-track")).to_be_attached(timeout=LONG_MS)
    slider.press("ArrowRight")
    moved = slider.input_value()
    go_on_from_the_list(page)
    expect(learner.step).to_have_attribute("data-step", "tune")
    expect(learner.step.locator(".drag-track")).to_be_attached(timeout=LONG_MS)
    assert (slider.input_value(), why.inner_text()) == (moved, "")
    assert "dead-or-quiet/tune" not in ticks(page)
    page.get_by_role("button", name="Show the answer").click()
    until(page, lambda: "dead-or-quiet/tune" in ticks(page))
    answer, shown = slider.input_value(), why.inner_text()
    slider.press("Home")
    page.reload()
    expect(why).to_have_text(shown, timeout=LONG_MS)
    assert slider.input_value() == "0" != answer
    lesson_tool(page, "Start over").click()
    with page.expect_event("load"):
        agree(page)
    assert not any(name.startswith("sliders/") for name in page.evaluate("Object.keys(localStorage)"))


def test_a_step_is_ticked_only_once_our_explanation_is_shown(learner: Learner) -> None:
    page = learner.open("/lessons/dead-or-quiet?path=pattern&step=freeze").page
    learner.answer(learner.step.locator(".predict").first)
    learner.run(learner.step.locator(".experiment").first)
    expect(learner.step.locator(".reflect")).to_be_visible()
    go_on_from_the_list(page)
    expect(learner.step.locator(".reflect[data-asking]")).to_be_visible()
    assert "dead-or-quiet/freeze" not in ticks(page)
    expect(link := page.locator("[data-to=freeze]")).not_to_have_class("done")
    explain(page)
    expect(link).to_have_class("done")
    assert "dead-or-quiet/freeze" in ticks(page)


@pytest.mark.smoke
def test_back_and_forward_keep_a_half_done_task(learner: Learner) -> None:
    page = learner.open("/lessons/split-brain").page
    page.locator("[data-to=task]").click()
    expect(tally := learner.step.locator(".tally")).to_have_text("0 of 3 done")
    page.locator("[data-verb=kill]:visible").first.click()
    page.get_by_role("menuitem", name="Kill A").click()
    expect(tally).to_have_text("1 of 3 done", timeout=LONG_MS)
    page.go_back()
    expect(learner.step).not_to_have_attribute("data-step", "task")
    page.go_forward()
    expect(learner.step).to_have_attribute("data-step", "task")
    assert tally.inner_text() == "1 of 3 done"


def test_back_and_forward_keep_the_explanation_of_a_wrong_try(learner: Learner) -> None:
    page = learner.open("/lessons/my-own-write").page
    page.locator("[data-to=sticky]").click()
    step = ours().library.find("my-own-write").step("sticky")
    wrong = next(each.id for each in step.sentences if not each.solves)
    learner.start(learner.step.locator(f"[data-item={wrong}] button"))
    expect(says := learner.step.locator(".try-says[data-result=wrong]")).to_be_visible(timeout=LONG_MS)
    words = says.text_content()
    page.go_back()
    expect(learner.step).not_to_have_attribute("data-step", "sticky")
    page.go_forward()
    expect(says).to_be_visible()
    assert says.text_content() == words


def test_the_last_step_names_those_that_were_skipped(learner: Learner) -> None:
    lesson = ours().library.find("dead-or-quiet")
    learner.open(f"/lessons/{lesson.id}?step={lesson.steps[-1].id}")
    expect(note := learner.step.locator(".whats-new")).to_contain_text("This lesson isn’t finished yet")
    note.get_by_role("button", name=lesson.step("tune").title).click()
    expect(learner.step).to_have_attribute("data-step", "tune")


def test_continue_passes_over_finished_lessons_and_an_import_shows_all_that_came(page: Page) -> None:
    lessons = [ours().library.find(name) for name in ("whole-pattern", "my-own-write")]
    steps = {f"{each.id}/{step.id}@{each.rev}": {"done": True} for each in lessons for step in each.steps}
    file = json.dumps({"version": 1, "steps": steps}).encode()
    page.goto("/lessons")
    page.locator("#import").set_input_files({"name": "p.json", "mimeType": "text/plain", "buffer": file})
    expect(page.locator("[data-entry][data-state=done]")).to_have_count(2)
    page.goto("/lessons?path=quick")
    expect(link := page.locator("#continue")).to_have_text("Continue with Is it dead or just quiet?")
    assert str(link.get_attribute("href")).endswith("/lessons/dead-or-quiet?path=pattern")
