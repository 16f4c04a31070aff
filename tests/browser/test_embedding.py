"""Tests of lessons used elsewhere: on another device, embedded in another site, and in another language."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest
from playwright.sync_api import Browser, FrameLocator, Locator, Page, expect

from server.teaching.lessons.blocks.block import TranslatedText
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import ours
from tests.browser.conftest import MakeContext
from tests.support.browser.downloads import pages_in, squeezed
from tests.support.browser.learner import LONG_MS, explain
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import hurry, until
from tests.support.serving import Server


def step(done: bool, at: int, tries: int = 0) -> dict[str, Any]:
    """Return the saved progress of one step."""
    return {"done": done, "tries": tries, "hints": 0, "prediction": None, "seen": 1, "at": at}


def quiz(stage: int) -> dict[str, Any]:
    """Return a quiz item that isn't due for a long time."""
    return {"stage": stage, "due": 9_000_000_000_000, "correct": "a", "whys": {"a": "Because."}}


def remember(page: Page, steps: dict[str, Any], quizzes: dict[str, Any]) -> None:
    """Save this progress in the browser."""
    page.goto("/lessons")
    progress = {"version": 1, "steps": steps, "quizzes": quizzes, "drills": {}}
    page.evaluate("text => localStorage.setItem('progress', text)", json.dumps(progress))
    page.reload()


def remembered(page: Page) -> Any:
    return json.loads(page.evaluate("localStorage.getItem('progress')"))


def test_progress_is_typed_on_another_device(make_context: MakeContext, axe: str) -> None:
    """Progress transferred with a code is merged with the device's own, keeping the better of each result. A
    wrong code changes nothing."""
    desk = make_context(viewport={"width": 1280, "height": 800}).new_page()
    remember(
        desk,
        {"lag/one@1": step(True, 1000, tries=3), "lag/two@1": step(False, 9000)},
        {"lag/one@1#q": quiz(3), "lag/two@1#q": quiz(1)},
    )
    phone = make_context(viewport={"width": 360, "height": 740}, has_touch=True).new_page()
    remember(
        phone,
        {"lag/one@1": step(False, 5000, tries=1), "the-log/one@1": step(True, 2000)},
        {"lag/one@1#q": quiz(1), "lag/two@1#q": quiz(2)},
    )
    desk.locator("#keep-title").press("Enter")
    desk.get_by_role("button", name="Get a transfer code").focus()
    desk.keyboard.press("Enter")
    given = desk.locator("#code-given")
    expect(given).to_contain_text("works for 7 days")
    code = given.locator(".code").inner_text()
    assert re.fullmatch(r"[2-9A-HJ-NP-Z]{4} [2-9A-HJ-NP-Z]{4}", code)

    before = remembered(phone)
    phone.locator("#keep-title").press("Enter")
    field = phone.get_by_label("Code from another device")
    says = phone.locator("#code-says")
    for typed, told in (("ABC", "8 letters and digits"), ("ABCD EFGH", "no progress under this code")):
        field.fill(typed)
        field.press("Enter")
        expect(says).to_contain_text(told)
        expect(says).to_contain_text("Nothing was changed.")
    assert remembered(phone) == before
    field.fill(code.lower())
    field.press("Enter")
    expect(says).to_have_text("Added: 1 step done, 2 quiz items.")
    expect(field).to_have_value("")
    after = remembered(phone)
    assert after["steps"]["lag/one@1"] == step(True, 5000, tries=1)
    assert after["steps"]["lag/two@1"] == step(False, 9000)
    assert after["steps"]["the-log/one@1"] == step(True, 2000)
    assert {key: row["stage"] for key, row in after["quizzes"].items()} == {
        "lag/one@1#q": 3,
        "lag/two@1#q": 2,
    }
    for page in (desk, phone):
        assert sideways(page) <= 0
        page.evaluate(axe)
        assert page.evaluate(VIOLATIONS) == []


def test_without_progress_there_is_no_code(page: Page) -> None:
    """And nothing is asked of the server."""
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url) if "/progress" in request.url else None)
    page.goto("/lessons")
    page.locator("#keep-title").press("Enter")
    page.get_by_role("button", name="Get a transfer code").click()
    expect(page.locator("#code-given")).to_contain_text("You have no progress to transfer yet")
    assert [url for url in asked if url.endswith("/progress")] == []


# --- a lesson embedded in another site -----------------------------------------------------------

LISTENER = """
const frame = document.querySelector('iframe');
window.heard = [];
addEventListener('message', (event) => {
  if (event.source !== frame.contentWindow || event.data.from !== 'follow-the-leader') return;
  window.heard.push(event.data);
  if (event.data.event === 'height') frame.style.height = event.data.height + 'px';
});
"""


def lesson_in(course: Page, url: str, source: str, publish: Callable[[str], str], wide: str) -> FrameLocator:
    """Open another site's page with an embedded lesson, and return the lesson's frame."""
    frame = f'<iframe title="Lesson" style="width:{wide};height:300px;border:0" src="{url}embed/{source}">'
    course.goto(publish(f"<h1>Course</h1>{frame}</iframe><p>After.</p><script>{LISTENER}</script>"))
    inside = course.frame_locator("iframe")
    expect(inside.locator("body[data-connection=open]")).to_be_attached()
    expect(inside.locator(".steps [aria-current]")).to_have_count(1)
    return inside


@pytest.mark.parametrize(
    "hiding", [pytest.param("display:none", marks=pytest.mark.smoke), "margin-top:3000px"]
)
def test_frames_that_are_out_of_sight_are_printed(
    chromium: Browser, server: Server, course_of: Callable[[str], str], hiding: str
) -> None:
    sources = {
        "/ok-before-copies": "Follower 2",
        "?v=1&do=0:write+x+7&end=900&size=wall": "write x=7",
        "/lost-after-ok/bet": "not yet",
        "/sample/bet?vote": "1. None",
    }
    frames = "".join(
        f'<p><iframe src="{server.url}embed{each}" width=700 height=700></iframe>' for each in sources
    )
    with chromium.new_context() as context:  # The pages of `new_context` are too faint to print.
        page = context.new_page()
        page.goto(course_of(f"<style>@media screen {{ p {{ {hiding} }} }}</style>{frames}"), timeout=LONG_MS)

        def missing() -> list[str]:
            text = squeezed("".join(each.extract_text() for each in pages_in(page.pdf())))
            return [words for words in sources.values() if squeezed(words) not in text]

        with suppress(AssertionError):  # Until a frame is printed, nothing shows that it's ready.
            until(page, lambda: not missing(), 40_000)
        assert missing() == []


def heard(course: Page, event: str) -> list[dict[str, Any]]:
    """Return the messages of one kind that the frame sent to the page around it."""
    return [each for each in course.evaluate("window.heard") if each["event"] == event]


def is_whole(inside: FrameLocator) -> bool:
    """Return whether the frame is tall enough to show the lesson without scrolling."""
    hidden: bool = inside.locator("body").evaluate(
        """(body) => [document.scrollingElement, document.getElementById('lesson-body')]
        .some((part) => part.scrollHeight > part.clientHeight + 1)"""
    )
    return not hidden


@pytest.mark.smoke
@pytest.mark.parametrize(
    ("wide", "source"),
    [pytest.param("1240px", "sample/timeout", marks=pytest.mark.night), ("100%", "controls/former")],
)
def test_a_lesson_is_done_in_a_page_of_another_site(
    chromium: Browser, server: Server, course_of: Callable[[str], str], wide: str, source: str
) -> None:
    """An embedded lesson works by keyboard and without cookies, fits its frame and reports progress.

    It reports a step that has moved by the name that the page asked for."""
    size = {"width": 1280 if wide != "100%" else 376, "height": 800}
    context = new_context(chromium, viewport=size)
    course = context.new_page()
    faults: list[str] = []
    course.on("console", lambda line: faults.append(line.text) if line.type in ("error", "warning") else None)
    course.on("pageerror", lambda error: faults.append(str(error)))
    inside = lesson_in(course, server.url, source, course_of, wide)
    expect(inside.locator(".step:not([hidden])")).to_have_attribute("data-step", "timeout")
    expect(inside.locator(".top, .crumb").locator("visible=true")).to_have_count(0)
    expect(inside.get_by_role("link", name="Open in Follow the Leader")).to_have_attribute(
        "href", "/lessons/sample?step=timeout"
    )
    until(course, lambda: heard(course, "height") and is_whole(inside))
    assert inside.locator("body").evaluate("document.documentElement.scrollWidth - innerWidth") <= 0
    assert heard(course, "completed") == []

    step = inside.locator(".step:not([hidden])")
    field = step.locator("[data-question] input").first
    field.focus()
    course.keyboard.press("Space")
    check = step.locator("[data-question] .check").first
    if check.is_visible():
        check.press("Enter")
    step.locator(".experiment button").press("Enter")
    hurry(inside)
    until(course, lambda: heard(course, "completed"))
    (told,) = heard(course, "completed")
    assert f"{told['lesson']}/{told['step']}" == source
    assert told["done"] == [told["step"]]
    assert told["step"] in told["steps"]
    until(course, lambda: is_whole(inside))
    heights = heard(course, "height")
    assert heights[-1]["height"] < 4000, "a frame that follows itself grows for ever"
    assert context.cookies() == []
    assert faults == []
    context.close()


def test_the_last_step_in_a_frame_leads_to_no_page_that_cannot_be_framed(page: Page) -> None:
    """An embedded lesson's last step has no Next button, and links to other pages open a new tab."""
    page.goto("/embed/sample?step=timeout&theme=dark")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    page.locator(".steps a").last.click()
    expect(page.locator(".steps a").last).to_have_attribute("aria-current", "step")
    expect(page.locator("#go-on")).to_be_hidden()
    for link in page.locator("a[href]:not([href^='?'], [href^='#'])").all():
        assert link.get_attribute("target") == "_blank"


def test_a_frame_of_what_is_not_there_says_so(
    chromium: Browser, server: Server, course_of: Callable[[str], str]
) -> None:
    """Embedding a missing lesson or step shows an error with links that open in a new tab."""
    context = new_context(chromium)
    course = context.new_page()
    for source, says in (
        ("gone", "There's no lesson or scenario called gone here."),
        ("lag/gone", "The lesson lag has no step called gone."),
    ):
        course.goto(course_of(f'<iframe src="{server.url}embed/{source}"></iframe>'))
        inside = course.frame_locator("iframe")
        expect(inside.get_by_role("heading")).to_have_text(says)
        links = inside.get_by_role("main").get_by_role("link")
        expect(links).to_have_text(
            ["Follow the Leader", "lessons", "interview questions", "a cluster to play with"]
        )
        assert [link.get_attribute("target") for link in links.all()] == ["_blank"] * 4
    context.close()


def test_the_page_of_a_lesson_has_the_frame_to_copy(page: Page) -> None:
    """The Share button offers HTML that embeds the current step."""
    page.goto("/lessons/lag")
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    page.get_by_role("button", name="Share").click()
    page.get_by_text("Embed this lesson in a web page").click()
    step = page.locator(".step:not([hidden])").get_attribute("data-step")
    frame = page.get_by_label("HTML to embed this lesson")
    expect(frame).to_have_value(re.compile(rf'<iframe src="http://[^"]+/embed/lag/{step}" .*title="'))


# --- a lesson in another language ----------------------------------------------------------------


GERMAN = ours().library.find("one-writer", "de")
ENGLISH = ours().library.find("one-writer")
"""The same lesson in English. Texts changed since the translation are in English in both."""


def expect_said(part: Locator, text: str) -> None:
    """Expect this text, marked with its own language."""
    expect(part).to_have_text(text.replace("`", ""))
    language = part.evaluate("(part) => part.closest('[lang]').lang")
    assert language == (text.language if isinstance(text, TranslatedText) else "en")


def test_a_lesson_is_read_in_another_language(page: Page, axe: str) -> None:
    """A translated lesson shows its text and feedback in that language and marks them with `lang`."""
    assert isinstance(GERMAN.title, TranslatedText)
    page.goto("/lessons")
    page.get_by_role("link", name="Deutsch").click()
    page.get_by_role("link", name=GERMAN.title).click()
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    step = page.locator(".step:not([hidden])")
    expect_said(page.locator("#lesson-title"), GERMAN.title)
    expect_said(step.locator("h2"), GERMAN.steps[0].title)
    page.locator(".steps [data-to=meet]").click()
    button = step.locator(".run-it span:not([aria-hidden])").first
    expect_said(button, GERMAN.steps[2].experiments[0].text or "")
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []

    for experiment in GERMAN.steps[2].experiments:
        step.get_by_role("button", name=str(experiment.text)).click(timeout=LONG_MS)
        hurry(page)
    expect(page.locator("#go-on")).to_be_visible(timeout=LONG_MS)
    expect_said(page.locator("#go-on"), "Next →")
    page.locator("#go-on").press("Enter")
    expect(page.locator(".steps [data-to=bet]")).to_have_attribute("aria-current", "step")
    assert "language=de" in page.url
    step.locator("[data-option=stored] input").check()
    step.locator(".experiment button").press("Enter")
    hurry(page)
    explain(page)
    outcome = step.locator("[data-question] .outcome")
    answer_in(outcome, GERMAN, "stored")
    page.reload()
    answer_in(outcome, GERMAN, "stored")
    page.goto("/lessons/one-writer?step=bet")
    expect_said(page.locator("#lesson-title"), ENGLISH.title)
    expect(page.locator(".steps [data-to=bet]")).to_have_attribute("aria-current", "step")
    answer_in(outcome, ENGLISH, "stored")


def answer_in(outcome: Locator, lesson: Lesson, name: str) -> None:
    """Expect the feedback on an answer to the first question, in the lesson's language."""
    option = lesson.questions()[0].option(name)
    assert option is not None
    right = next(each for each in lesson.questions()[0].options if each.misconception is None)
    expect(outcome).to_be_visible(timeout=LONG_MS)
    expect_said(outcome.locator(".happened"), right.text)
    if option is right:
        expect(outcome.locator(".belief, .says")).to_have_count(0)
        return
    expect_said(outcome.locator(".belief"), option.text)
    expect(outcome.locator(".says")).to_be_visible(timeout=LONG_MS)
    expect_said(outcome.locator(".says"), option.why or "")


def test_a_right_answer_is_told_in_the_language_of_the_lesson(page: Page) -> None:
    """A right answer in an embedded lesson gets feedback in the lesson's language."""
    page.goto("/embed/one-writer/bet?language=de")
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    step = page.locator(".step:not([hidden])")
    expect_said(step.locator(".ask").first, GERMAN.questions()[0].ask)
    step.locator("[data-option=refused] input").check()
    step.locator(".experiment button").press("Enter")
    hurry(page)
    answer_in(step.locator("[data-question] .outcome"), GERMAN, "refused")
