"""In the windows that browsers really leave, the next thing to press is in sight, and so is its verdict."""

from __future__ import annotations

from collections.abc import Callable
from itertools import product

import pytest
from playwright.sync_api import Browser, Page, expect

from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from server.teaching.rooms.catalogue import ours
from tests.browser.conftest import MakeContext
from tests.released.own_work import set_and_join
from tests.support import tiers
from tests.support.browser.learner import LESSONS, LONG_MS, Learner
from tests.support.browser.pacing import new_context
from tests.support.browser.sight import PLAIN_PAGES
from tests.support.browser.student import (
    MOODLE_FRAME,
    WINDOWS,
    Student,
    expect_in_sight,
    is_in_sight,
    press,
    text_over_text,
)
from tests.support.browser.visitor import Visitor, hurry
from tests.support.cases import case_in
from tests.support.serving import Server

LIBRARY = ours().library
JOURNEYS = [
    f"/{folder}/{each.id}"
    for folder, shelf in (
        ("lessons", LIBRARY.lessons),
        ("interview", LIBRARY.interview),
        ("outages", LIBRARY.outages),
    )
    for each in shelf.values()
]
IN_FULL = [
    *tiers.spread(JOURNEYS[2::11], ["small laptop", "phone"]),
    ("/lessons/failover", "phone"),
    ("/interview/explain-leader-follower", "phone"),
    ("/interview/pg-stat-replication", "small laptop"),
    ("/interview/walk-through-failover", "small laptop"),
    ("/interview/give-read-your-writes", "small laptop"),
]
"""A sample, and the journeys that have found a fault."""


def each_window(*by_day: str) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("window", tiers.cases(WINDOWS, by_day=by_day))


def tab(make_context: MakeContext, window: str, **options: str) -> Page:
    return make_context(viewport=WINDOWS[window], **options).new_page()


@each_window("small laptop", "phone")
def test_teach_opens_on_the_lectures(make_context: MakeContext, window: str) -> None:
    page = tab(make_context, window)
    page.goto("/teach")
    for card in page.locator("#our-lectures > li").all()[: 1 if window == "phone" else 3]:
        expect_in_sight(card.get_by_role("link", name="Start"))
        expect_in_sight(card.get_by_role("button", name="Download"))
    expect(page.locator("#standard-fencing .button:visible")).to_have_text(["Present", "Download"])


@each_window("small laptop", "phone")
def test_the_home_page(make_context: MakeContext, window: str) -> None:
    page = Visitor(tab(make_context, window)).open("/").page
    button = page.locator("#next")
    while True:
        expect(button).to_have_attribute("aria-disabled", "false")
        for words in page.locator(":is(#says, #asks):visible").all():
            expect_in_sight(words)
        assert text_over_text(page.locator("body")) == []
        label = button.inner_text()
        if label == "See the whole pattern":
            break
        press(button)
        expect(button).not_to_have_text(label)
        hurry(page, "1" if label == "Write x=2" else "5")
    expect_in_sight(button)
    press(page.get_by_role("link", name="Try both in the playground"))
    expect_in_sight(page.locator("[data-setting=replication][data-pointed]"))


@pytest.mark.smoke
@pytest.mark.parametrize(
    "journey",
    tiers.cases(product(JOURNEYS, WINDOWS), by_day=[("/lessons/one-writer", "laptop")], in_full=IN_FULL),
    ids=" ".join,
)
def test_a_journey_to_its_end(make_context: MakeContext, journey: tuple[str, str]) -> None:
    path, window = journey
    page = tab(make_context, window)
    student = Student(page, path)
    if window == "small laptop":
        student.other_windows = [WINDOWS["laptop"], WINDOWS["large laptop"]]
    student.work()
    question = LIBRARY.interview.get(path.removeprefix("/interview/"))
    if question is None or any(step.experiments for step in question.steps):
        assert {"run", "try", "show"} & set(student.pressed)
    expect_in_sight(page.locator("#go-on"))


@pytest.mark.parametrize(
    "case",
    tiers.cases(product(PRACTICE_KINDS, WINDOWS), in_full=tiers.spread(PRACTICE_KINDS, WINDOWS)),
    ids=" ".join,
)
def test_practice(make_context: MakeContext, case: tuple[str, str]) -> None:
    kind, window = case
    page = tab(make_context, window)
    Student(page, f"/practice/{kind}?n=2").work(page.locator(".outcome").is_visible)
    expect_in_sight(page.get_by_role("button", name="Another one like this"))


@each_window("laptop")
def test_a_homework(make_context: MakeContext, window: str) -> None:
    page = tab(make_context, window)
    homework = set_and_join(page, "Week 1", "lessons/one-writer")
    Student(page, f"{homework}/lessons/one-writer?step=bet").work(page.locator("#go-on.primary").is_visible)
    expect_in_sight(page.locator("#go-on"))


@pytest.mark.parametrize("lesson", tiers.cases(["lag", "one-writer", "failover"], by_day=["lag"]))
def test_moodles_frame(
    chromium: Browser, course_of: Callable[[str], str], server: Server, lesson: str
) -> None:
    """The frame reaches below the window, and the lesson's footer doesn't."""
    course = course_of(f'<iframe style="{MOODLE_FRAME}" src="{server.url}embed/{lesson}"></iframe>')
    with new_context(chromium, viewport=WINDOWS["laptop"]) as context:
        student = Student(context.new_page(), course, is_framed=True)
        student.work(lambda: student.pressed.count("on") == 2)


@pytest.mark.parametrize("width", [1200, 700])
def test_reading_on_in_a_frame_that_reaches_below_the_window(
    chromium: Browser, course_of: Callable[[str], str], server: Server, width: int
) -> None:
    style = f"width: {width}px; height: 1200px; margin-top: 230px"
    course = course_of(f'<iframe style="{style}" src="{server.url}embed/the-log"></iframe>')
    with new_context(chromium, viewport=WINDOWS["laptop"]) as context:
        student = Student(context.new_page(), course, is_framed=True)
        onward = student.frame.locator("#go-on.primary")
        student.work(onward.is_visible)
        onward.evaluate("() => document.getElementById('lesson-body').scrollTo(0, 0)")
        student.page.evaluate("scrollTo(0, 0)")
        expect(onward).to_have_text("Read on ↓")
        press(onward)
        expect_in_sight(student.frame.locator("[data-step=twice] .explain").last)


@each_window("small laptop", "phone")
@pytest.mark.parametrize("name", tiers.cases(LIBRARY.challenges, in_full=["two-leaders"]))
def test_a_challenge(make_context: MakeContext, window: str, name: str) -> None:
    """It's played with the verbs. Once it's solved, the way on is in sight."""
    page = Visitor(tab(make_context, window)).open(f"/challenges/{name}").page
    expect_in_sight(page.locator("#verbs button:visible").first)
    if page.locator("#claim").count() == 0:
        Learner(page).start(page.locator("#show-me"))
        expect(page.locator("#lesson[data-solved]")).to_be_attached(timeout=LONG_MS)
        expect(page.locator("body:not([data-film])")).to_be_attached(timeout=LONG_MS)
        expect_in_sight(page.locator("[data-main], #lesson:not([data-has-main]) #go-on"))


@each_window("small laptop")
def test_a_design_case(make_context: MakeContext, window: str) -> None:
    """From its first question to its crash, the main button stays in one place."""
    page = tab(make_context, window, reduced_motion="reduce")
    case, corners = case_in(page.request.get("/interview/cases/ticket-shop").text()), set()
    page.goto("/interview/cases/ticket-shop")

    def go(name: str) -> None:
        button = page.get_by_role("button", name=name, exact=True)
        box = button.bounding_box()
        corners.add((round(box["x"] + box["width"]), round(box["y"])))
        press(button)

    go("Go on")
    go("I know enough")
    for choice in case["choices"]:
        expect(page.get_by_role("radio", checked=True)).to_have_count(0)
        page.locator(f"[type=radio][value='{choice['default']}']").check()
        go("Go on")
    page.get_by_role("textbox").fill("900")
    go("Run it")
    expect(page.locator("#talk h2").first).to_contain_text("You said", timeout=LONG_MS)
    go("Go on")
    go("Show me")
    assert len(corners) == 1


def test_a_laptop_shows_nearly_every_prediction_whole(make_context: MakeContext) -> None:
    learner, whole = Learner(tab(make_context, "laptop")), []
    for lesson in LESSONS:
        learner.open(f"/lessons/{lesson}")
        steps = learner.page.locator(".step:has(.predict)")
        for step in steps.evaluate_all("(all) => all.map((each) => each.dataset.step)"):
            learner.open(f"/lessons/{lesson}?step={step}").visitor.settle()
            parts = learner.step.locator(".predict").first.locator(".ask, .option, .number")
            whole.append(all(map(is_in_sight, parts.all())))
            expect_in_sight(learner.page.locator("[data-main]"))
    assert len(whole) >= 55
    assert sum(whole) >= 0.9 * len(whole)


def test_a_phone_says_that_more_options_follow(make_context: MakeContext) -> None:
    learner = Learner(tab(make_context, "phone")).open("/lessons/one-writer?step=bet")
    more, last = learner.page.locator("#more-below"), learner.step.locator(".option").last
    expect(more).to_contain_text("more option")
    assert not is_in_sight(last)
    press(more)
    expect_in_sight(last)
    expect(more).to_be_hidden()


def test_a_phone_counts_only_the_options_that_it_hides(make_context: MakeContext) -> None:
    page = Learner(tab(make_context, "phone")).open("/lessons/dead-or-quiet?step=freeze").page
    expect(page.locator("#more-below")).to_contain_text("more option")
    edge = page.locator("#more-below").bounding_box()["y"]
    boxes = [each.bounding_box() for each in page.locator(".option:visible").all()]
    hidden = sum(box["y"] + box["height"] - 10 > edge for box in boxes)
    expect(page.locator("#more-below")).to_contain_text(f"{hidden} more option")


@each_window("laptop")
def test_no_text_of_the_menu_is_over_another(make_context: MakeContext, window: str) -> None:
    page = tab(make_context, window)
    page.goto("/glossary")
    press(page.locator("#open-site-menu"))
    expect(page.locator("#site-menu")).to_be_visible()
    assert text_over_text(page.locator("body")) == []


@pytest.mark.night
@pytest.mark.parametrize("window", WINDOWS)
def test_no_text_of_a_page_is_over_another(make_context: MakeContext, window: str) -> None:
    page = tab(make_context, window)
    for path in ("/play", *PLAIN_PAGES):
        page.goto(path, wait_until="networkidle")
        assert text_over_text(page.locator("body")) == [], path
