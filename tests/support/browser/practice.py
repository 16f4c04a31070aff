"""Practising in a browser. A server and a site of plain files both take these tests."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from server.teaching.lessons.practice.answers import measured_question
from server.teaching.lessons.practice.generation import OPTION_IDS
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.browser.learner import LONG_MS, Learner


def answer(learner: Learner, kind: str, seed: int, *, is_right: bool) -> None:
    """Answer the question on the page by keyboard, and play its runs."""
    page, right = learner.page, finish(measured_question(ours().library, kind, seed)).right
    question = page.locator(f"[data-question=q{seed}]")
    expect(question).to_have_attribute("data-result", "", timeout=LONG_MS)
    expect(page.locator("#explore")).to_have_css("display", "none")
    question.locator(f"[value={right if is_right else OPTION_IDS.replace(right, '')[0]}]").press("Space")
    for button in learner.step.locator(".run-it").all():
        learner.start(button)
        expect(button).not_to_have_class(re.compile("primary"))
    expect(question).to_have_attribute("data-result", "right" if is_right else "wrong")


def test_three_right_in_a_row_master_a_kind(learner: Learner) -> None:
    page, streak = learner.page, learner.page.locator(".streak")
    page.goto("/practice/ok-wait")
    answer(learner, "ok-wait", 1, is_right=False)
    learner.press(page.locator(".after-practice button"))
    expect(page.locator(".causes")).to_contain_text("x=1")
    page.goto("/practice/ok-wait")
    answer(learner, "ok-wait", 2, is_right=True)
    page.reload()
    expect(streak).to_have_text("1 of 3 right in a row", timeout=LONG_MS)
    expect(page.locator(".needs")).to_contain_text("needs one in which a dead follower")
    for seed in (3, 4):
        learner.press(page.get_by_role("button", name="Another one like this"))
        answer(learner, "ok-wait", seed, is_right=True)
    expect(streak).to_contain_text("Mastered")
    page.goto("/practice")
    expect(page.locator("[data-state=done]")).to_have_attribute("data-practice", "ok-wait")


def test_a_practice_sheet_keeps_its_questions_for_the_key(page: Page) -> None:
    page.goto("/practice/surviving-entries/print?n=8")
    expect(page.locator(".sheet-picture[data-drawn]")).to_have_count(1, timeout=LONG_MS)
    page.get_by_label("Questions", exact=True).fill("8-9")
    page.keyboard.press("Enter")
    expect(page.locator(".sheet-picture[data-drawn]")).to_have_count(2, timeout=LONG_MS)
    page.get_by_role("button", name="Show the answers").click()
    expect(page.locator(".sheet-options .right")).to_have_count(2, timeout=LONG_MS)


def test_a_practice_question_is_presented(page: Page) -> None:
    page.goto("/practice/split-writes?n=9")
    expect(page.locator("#lesson-place")).to_contain_text("Question 9", timeout=LONG_MS)
    premise = page.locator(".step .prose").first.inner_text()
    page.locator("#to-present").click()
    expect(page.locator("body[data-hall]")).to_contain_text(premise, timeout=LONG_MS)
