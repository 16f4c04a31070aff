"""The form of the ten-question check, by keyboard, in a page that does nothing else."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from server.teaching.lessons.assessments import describe_form
from server.teaching.rooms.catalogue import ours
from tests.support.browser.looks import sideways

MOUNT = """async ([form, draft]) => {
  const { assessmentForm } = await import("/static/js/lessons/assessment.js");
  const link = document.head.appendChild(document.createElement("link"));
  await new Promise((onload) => Object.assign(link, { onload, rel: "stylesheet", href: "/static/css/lessons/assessment.css" }));
  window.sent = [];
  const onSubmit = async (answers) => {
    if (sent.push(answers) === 1) throw new Error("This homework is closed.");
  };
  const main = document.querySelector("main");
  const onChange = (answers) => (window.kept = answers);
  main.replaceChildren(main.querySelector("h1"), assessmentForm(form, { draft, onChange, onSubmit }));
}"""


@pytest.mark.smoke
def test_a_form_is_handed_in_only_whole_and_keeps_its_answers(page: Page, axe: str) -> None:
    form = ours().library.assessments["form-b"]
    page.set_viewport_size({"width": 320, "height": 640})
    page.goto("/outages")
    page.evaluate(MOUNT, [describe_form(form), {"wait": "ms-90", "stale": "<gone>"}])
    page.get_by_role("button", name="Hand in").press("Enter")
    expect(page.locator("#spoken")).to_contain_text("9 questions have no answer.")
    expect(page.get_by_role("group", name="Question 2 of 10").locator(":focus")).to_have_count(1)
    expect(page.locator("fieldset:has(:focus)")).to_have_accessible_name(re.compile("school's database"))
    page.evaluate(axe)
    assert (page.evaluate("axe.run('main')")["violations"], sideways(page)) == ([], 0)

    for _ in range(9):
        for key in ("ArrowDown", "Enter", "Tab"):
            page.keyboard.press(key)
    expect(page.locator(".problem:visible")).to_have_count(0)
    assert page.evaluate("sent") == []
    page.keyboard.press("Enter")
    expect(page.locator(".problem:visible")).to_have_text("This homework is closed.")
    page.keyboard.press("Enter")
    expect(page.locator(".problem:visible")).to_have_count(0)
    answers = page.evaluate("kept")
    assert page.evaluate("sent") == [answers, answers]
    assert (len(answers), answers["wait"], answers["stale"]) == (10, "ms-90", "new")
