"""Practice questions on a server: alone, on paper, in a lecture and as homework."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from tests.support.browser import editor, practice
from tests.support.browser.learner import Learner


def test_mastery(learner: Learner) -> None:
    practice.test_three_right_in_a_row_master_a_kind(learner)


test_sheet = practice.test_a_practice_sheet_keeps_its_questions_for_the_key
test_wall = practice.test_a_practice_question_is_presented


@pytest.mark.parametrize("kind", PRACTICE_KINDS)
def test_each_kind_is_marked_and_accessible(learner: Learner, axe: str, kind: str) -> None:
    page = learner.page
    page.goto(f"/practice/{kind}?n=11-12")
    practice.answer(learner, kind, 11, is_right=True)
    learner.press(page.locator("#go-on"))
    practice.answer(learner, kind, 12, is_right=False)
    page.evaluate(axe)
    assert page.evaluate("axe.run('#lesson')")["violations"] == []
    page.go_back()
    expect(learner.step.locator(".outcome")).to_contain_text("Right")
    expect(learner.step.locator(".streak")).to_have_text("0 of 3 right in a row")


def test_a_teacher_chooses_the_numbers(page: Page) -> None:
    page.goto("/teach/new")
    editor.search(page, "practice question")
    numbers = page.get_by_role("dialog").get_by_label("Its number")
    numbers.fill("15-16")
    editor.press(page, "Try another")
    expect(numbers).to_have_value("17-18")
    editor.press(page, "Add to the lecture")
    expect(editor.drawn(page)).to_contain_text("After 1.2 s")
    editor.press(page, "Set as homework")
    expect(page.locator("[name=item]:checked")).to_have_value("practice/ok-wait-17-18")
    page.goto("/teach/homework")
    page.locator("summary", has_text="Practice questions").click()
    page.get_by_label("Their numbers").fill("7-8")
    page.get_by_label(PRACTICE_KINDS["ok-wait"].title).check()
    page.get_by_label("Preview their questions").select_option("ok-wait-")
    editor.press(page, "Question 8")
    expect(page.locator("#practice-preview .right")).to_have_count(1)
    with page.expect_request("**/create.json") as created:
        editor.press(page, "Set this homework")
    assert created.value.post_data_json["items"] == ["practice/ok-wait-7-8"]
    page.wait_for_url("**/results*")
