"""Progress that an earlier or a newer release saved in the browser."""

from __future__ import annotations

import json
import re
from typing import Any

from playwright.sync_api import Page, expect

from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import agree

DONE = {"done": True, "tries": 0, "hints": 0, "prediction": None, "seen": 1, "at": 1}


def open_with(page: Page, progress: dict[str, Any]) -> None:
    page.goto("/lessons")
    page.evaluate("text => localStorage.setItem('progress', text)", json.dumps(progress))
    page.reload()


def saved(page: Page) -> Any:
    return json.loads(page.evaluate("localStorage.getItem('progress')"))


def test_progress_from_before_a_rewording(page: Page) -> None:
    """Old steps count, a reworded quiz is judged by today's answer, and only the learner removes one."""
    reworded, removed = "old-leader-returns/yours@1#who-deletes", "lost-after-ok/fix@2#silence"
    quizzes = {
        key: {"stage": 0, "due": 1, "correct": correct, "whys": {correct: "The old words."}}
        for key, correct in ((removed, "unknown"), (reworded, "nobody-had"))
    }
    steps = {f"lost-after-ok/{step}@2": DONE for step in ("gap", "bet", "crash")}
    open_with(page, {"version": 1, "steps": steps, "quizzes": quizzes, "drills": {}})
    says = re.compile(r"2 of \d+ done · updated since then")
    expect(page.locator('[data-entry="lost-after-ok"]')).to_contain_text(says)
    expect(page.locator("#review-says")).to_have_text("1 question is due for review.")
    page.get_by_role("button", name="Review now").click()
    page.locator('#review input[value="itself"]').check()
    page.get_by_role("button", name="Check").click()
    expect(page.locator(".review-outcome")).to_contain_text("Right.")
    expect(page.locator(".review-outcome")).not_to_contain_text("The old words.")
    page.get_by_role("button", name="Next").click()
    gone = page.locator("#review-gone")
    expect(gone).to_contain_text("1 question that you answered is no longer in the lessons")
    assert gone.get_by_role("link").evaluate("link => link.pathname") == "/interview/retry-a-write"
    assert saved(page)["quizzes"][removed] == quizzes[removed]
    gone.get_by_role("button", name="Remove it from my reviews").click()
    agree(page)
    expect(gone).to_be_hidden()
    assert list(saved(page)["quizzes"]) == [reworded]


def test_a_lesson_opens_where_the_learner_stopped(page: Page) -> None:
    """The server has never heard of this learner. A finished lesson opens at the step that it has gained."""
    finished = ("twice", "pause", "order", "keep")
    steps = {f"the-log/{step}@2": DONE for step in finished}
    steps |= {"split-brain/keep@3": DONE, "split-brain/task@3": {**DONE, "done": False, "at": 2}}
    open_with(page, {"version": 1, "steps": steps})
    entry = page.locator('[data-entry="the-log"]')
    expect(entry).to_contain_text("✓ done · new step: “")
    entry.locator(".entry-head a").click()
    expect(page.locator("[data-step=task] .whats-new")).to_be_visible(timeout=LONG_MS)
    expect(page.locator(".steps .done")).to_have_count(len(finished))
    page.goto("/lessons/split-brain")
    expect(page.locator(".steps [aria-current]")).to_have_attribute("data-to", "task", timeout=LONG_MS)
    expect(page.locator("[data-to=keep]")).to_have_class("done")


def test_progress_from_a_newer_version(page: Page) -> None:
    """The list and a lesson both say so, and neither writes over it."""
    newer = {"version": 2, "steps": [["lag", "bet"]]}
    open_with(page, newer)
    expect(page.locator(".reading-head")).to_contain_text("from a newer version")
    page.goto("/lessons/sample")
    expect(page.locator("#toasts")).to_contain_text("from a newer version")
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    assert saved(page) == newer


def test_a_card_counts_only_the_steps_of_its_total(page: Page) -> None:
    steps = {f"lost-after-ok/{step}@5": DONE for step in ("timing", "task")}
    open_with(page, {"version": 1, "steps": steps})
    card = page.locator("[data-entry=lost-after-ok]")
    expect(card).to_contain_text("5 steps")
    expect(card).to_contain_text("1 of 5 done")


def test_a_lesson_and_the_list_say_if_progress_cannot_be_saved(page: Page) -> None:
    page.add_init_script("Object.defineProperty(window, 'localStorage', { get() { throw new Error(); } })")
    for address in ("/lessons", "/lessons/one-writer"):
        page.goto(address)
        expect(page.get_by_text("your progress can’t be saved").first).to_be_visible()
