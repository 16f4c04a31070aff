"""Finding one's way: paths, going back, the glossary's filter and the menu of scenarios."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from server.teaching.rooms.catalogue import ours
from tests.support.browser import journeys
from tests.support.browser.learner import Learner, read_on
from tests.support.serving import Server

test_back_goes_a_step_back = journeys.test_back_goes_a_step_back_and_changes_no_answer


@pytest.mark.smoke
def test_a_path_leads_to_its_own_next_lesson_and_the_list_says_where_you_are(learner: Learner) -> None:
    page, library = learner.page, ours().library
    path = [library.lessons[each] for each in library.learning_paths["pattern"].lessons]
    page.goto("/lessons")
    expect(
        page.get_by_role("radio", name="Everything")
    ).to_be_checked()  # This server has a teacher's lessons.
    page.get_by_role("radio", name="One hour").check()
    expect(page.locator("#path .entry-head")).to_have_text([each.title for each in path])
    page.get_by_role("link", name="Start with the first lesson").click()
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    page.locator(".steps a").last.click()
    expect(page.locator(".steps a").last).to_have_attribute("aria-current", "step")
    read_on(page)
    page.get_by_role("button", name="Next lesson").click()
    expect(page.locator(".crumb")).to_contain_text(f"One hour: 2 of {len(path)}")
    page.goto(f"/lessons/{path[-1].id}?path=pattern")
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    page.locator(".steps a").last.click()
    expect(page.locator(".steps a").last).to_have_attribute("aria-current", "step")
    read_on(page)
    page.get_by_role("button", name="To the questions").click()
    expect(page.locator(".crumb")).to_contain_text("Basic questions: 1 of ")
    page.goto("/lessons")
    expect(page.locator("#path > [aria-current]")).to_contain_text(
        re.compile(f"{re.escape(path[-1].title)}.*You’re here", re.S)
    )
    expect(page.locator("#so-far")).to_have_text(
        f"0 of {len(path)} lessons done, {sum(each.minutes for each in path)} min to go"
    )


def test_the_first_lesson_leads_into_the_hour_and_the_list_continues_there(learner: Learner) -> None:
    library = ours().library
    first, second = (library.lessons[each] for each in library.learning_paths["pattern"].lessons[:2])
    page = learner.open(f"/lessons/{first.id}?step={first.steps[-1].id}").page
    expect(page.get_by_role("link", name="basic interview questions")).to_be_visible()
    read_on(page)
    page.get_by_role("button", name="Next lesson").click()
    expect(page).to_have_url(re.compile(f"/{second.id}.*step="))
    page.goto("/lessons")
    expect(page.get_by_role("radio", name="One hour")).to_be_checked()
    expect(page.locator("#continue")).to_have_text(f"Continue with {second.title}")
    page.evaluate(
        """(keys) => {
          const progress = JSON.parse(localStorage.progress);
          for (const key of keys) progress.steps[key] = { ...Object.values(progress.steps)[0], done: true };
          localStorage.progress = JSON.stringify(progress);
        }""",
        [f"{first.id}/{step.id}@{first.rev}" for step in first.steps],
    )
    page.goto("/lessons?path=quick")
    expect(page.locator("#so-far")).to_contain_text("1 of 1 lesson done")
    expect(page.locator("#continue")).to_have_text(f"Continue with {second.title}")


def test_the_basic_questions_continue_and_end_on_three_pages(chromium: Browser) -> None:
    with Server() as server, chromium.new_context(base_url=server.url) as context:
        page = context.new_page()
        Learner(page).open("/interview/write-heavy?step=say")
        page.goto("/interview")
        page.get_by_role("link", name="Continue: A write-heavy load").click()
        expect(page.locator(".crumb")).to_contain_text("Basic questions: 6 of 6")
        Learner(page).open("/interview/write-heavy?step=more&at=senior&path=first")
        page.get_by_role("button", name="To the sheet").click()
        expect(page.locator(".paragraph")).to_have_count(6)
        expect(page.locator(".sheet-picture[data-drawn]")).to_have_count(6, timeout=90_000)
        for paper in ("A4", "Letter"):
            assert len(re.findall(rb"/Type /Page\b", page.pdf(format=paper))) == 3


def test_a_summary_opens_at_its_heading_below_the_title(learner: Learner) -> None:
    page = learner.page
    page.set_viewport_size({"width": 1280, "height": 600})
    learner.open("/lessons/new-replica")
    for number in range(page.locator(".steps a").count() - 1):
        learner.work()
        learner.finish(number)
        learner.go_on()
    expect(page.locator("#finish")).to_be_visible()
    learner.visitor.settle()
    assert page.locator("#lesson-body").evaluate(
        "body => [body.scrollTop, body.scrollHeight > body.clientHeight]"
    ) == [0, True]
    expect(page.locator("#lesson-title")).to_have_css("clip-path", "none")
    page.get_by_role("button", name="Previous").click()
    expect(page.locator("#finish")).to_be_hidden()
    page.locator(".steps a").nth(1).click()
    expect(learner.step.locator(".outcome").first).to_be_visible()
    learner.visitor.settle()
    expect(learner.step.locator(".outcome .says")).to_be_in_viewport(ratio=0.99)


def test_back_goes_a_screen_back_in_a_question(learner: Learner) -> None:
    page = learner.open("/interview/handle-failover").page
    body = page.locator("body")
    page.get_by_role("button", name="Let me try first").click()
    page.get_by_role("button", name="Check my answer").click()
    expect(body).to_have_attribute("data-screen", "compare")
    for stage, screen in (("Go deeper", "cluster"), ("Watch", "start")):
        page.locator("#stage-bar").get_by_role("button", name=stage).click()
        expect(body).to_have_attribute("data-screen", screen)
    back, forward = page.go_back, page.go_forward
    for move, screen in ((back, "cluster"), (back, "compare"), (back, "ask"), (forward, "compare")):
        move()
        expect(body).to_have_attribute("data-screen", screen)


def test_a_frame_adds_nothing_to_the_history(learner: Learner) -> None:
    page = learner.open("/embed/sample").page
    before = page.evaluate("history.length")
    learner.go_on()
    assert page.evaluate("history.length") == before


@pytest.mark.smoke
def test_the_glossary_is_filtered_by_any_name(page: Page) -> None:
    page.goto("/glossary")
    field, shown = page.get_by_label("Filter"), page.locator("dt:visible")
    for typed, best in {"FSYNC": "fsync", "split-brain": "split brain", "oplog": "log", "log": "log"}.items():
        field.fill(typed)
        expect(shown.first).to_have_text(best)
    field.fill("<b>zebra")
    expect(page.locator("#filter-says")).to_contain_text("Nothing here mentions “<b>zebra”.")
    expect(shown).to_have_count(0)
    page.evaluate("location.hash = 'term-split-brain'")
    expect(page.locator("#term-split-brain")).to_be_in_viewport()
    expect(shown.first).to_have_text("acknowledged")


def test_a_newcomer_starts_on_the_shortest_path_and_can_leave_it(chromium: Browser) -> None:
    with Server() as server, chromium.new_context(base_url=server.url) as context:
        page = context.new_page()
        page.goto("/lessons")
        expect(page.get_by_role("radio", name="15 minutes")).to_be_checked()
        page.set_viewport_size({"width": 1280, "height": 585})
        expect(page.locator("#overview .arrow")).to_have_count(6)
        for part in ("#overview", "#continue"):
            expect(page.locator(part)).to_be_in_viewport(ratio=1)
        page.get_by_role("radio", name="Everything").check()
        page.reload(wait_until="networkidle")
        expect(page.locator("#path .entry-head")).to_have_count(len(ours().library.lessons))


def test_a_phone_asks_beside_the_nodes_and_their_stacks(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 664})
    page.goto("/lessons/split-brain?step=promote")
    for part in (".node.old", ".log.leader"):
        expect(page.locator(f"#diagram {part}").first).to_be_in_viewport(ratio=0.99)
