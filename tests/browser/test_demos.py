"""A run from the playground becomes slides with a vote."""

from __future__ import annotations

from urllib.parse import quote

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.editor import WAIT_MS, drawn, press, start, titles
from tests.support.browser.hall import PHONE, Phone
from tests.support.browser.wall import Projector
from tests.support.demos import LOST, SPLIT, STALE, link_of, played


def add(page: Page, cluster: str, script: str) -> None:
    page.goto(f"/teach/new#add={quote(link_of(played(cluster, script)))}")
    expect(page.locator(".run-panel .sentence").first).to_be_visible(timeout=WAIT_MS)


def choose(page: Page, words: str) -> None:
    page.locator(".run-panel .sentence", has_text=words).first.click()


def ask_before(page: Page, words: str) -> None:
    choose(page, words)
    page.get_by_role("button", name="Ask before this").dblclick()
    expect(page.locator("#slide")).to_contain_text("Next, we", timeout=WAIT_MS)


@pytest.mark.smoke
def test_four_presses_lead_from_the_playground_to_a_vote(page: Page, make_context: MakeContext) -> None:
    page.goto(f"/play?{link_of(played('textbook', LOST))}&look=30000")
    expect(page.locator("#narration-text")).to_contain_text("x=3", timeout=WAIT_MS)
    press(page, "Share")
    page.get_by_role("link", name="Add to a lecture").click()
    wall = drawn(page)
    expect(wall).to_contain_text("slow: 1.2 s")
    expect(wall).not_to_contain_text("+E")
    ask_before(page, "We kill A")
    page.get_by_label("Title", exact=True).fill("Five nodes, one slow")
    start(page)
    expect(page.locator(".wall-title")).to_have_text("Five nodes, one slow")
    projector = Projector(page, page.url)
    while "Does x=3 survive?" not in page.locator("#wall").inner_text():
        projector.press()
    phone = Phone(make_context(**PHONE), page.locator("body").get_attribute("data-hall") or "")
    phone.vote(1)
    while "/answer/" not in projector.position:
        projector.press()
    expect(phone.main).to_contain_text("Not quite.")
    expect(phone.main).to_contain_text("B took over without it.")


def test_words_the_start_and_the_end_survive_a_reload(page: Page) -> None:
    add(page, "textbook", LOST)
    choose(page, "Client 1 has its OK")
    page.get_by_label("The slide’s words").fill("<b>Watch</b>: A")
    press(page, "Start here")
    expect(drawn(page)).to_contain_text("<b>Watch</b>: A")
    choose(page, "We kill A")
    press(page, "End here")
    expect(page.locator(".pager").first).to_contain_text("Slide 2 of 2")
    page.reload()
    expect(drawn(page)).to_contain_text("<b>Watch</b>: A")
    expect(page.locator(".pager").first).to_contain_text("Slide 1 of 2")
    expect(titles(page)).to_have_count(1)


def test_start_has_the_words_typed_just_before_and_escape_leaves_only_a_what_if(page: Page) -> None:
    add(page, "textbook", "kill A; 12")
    choose(page, "A is the leader")
    page.get_by_label("The slide’s words").press_sequentially(" Watch the rings closely.")
    start(page)
    expect(page.locator("#wall")).to_contain_text("Watch the rings closely.")
    page.keyboard.press("w")
    expect(page.get_by_role("button", name="Kill A").first).to_be_visible(timeout=WAIT_MS)
    page.keyboard.press("Escape")
    expect(page.locator("#wall .wall-text")).to_contain_text("Watch the rings closely.")


def test_a_question_is_replaced_reworded_and_removed(page: Page) -> None:
    add(page, "textbook", LOST)
    ask_before(page, "We kill A")
    page.get_by_label("The question").select_option(label="Who is the leader afterwards?")
    expect(page.locator(".run-panel")).to_contain_text("The run’s answer: Another node.")
    page.get_by_text("Reword it", exact=True).click()
    page.get_by_label("Question", exact=True).fill("Who leads now?")
    expect(page.locator("#slide")).to_contain_text("Who leads now?", timeout=WAIT_MS)
    page.get_by_role("button", name="Remove: Who").click()
    expect(page.locator(".pager").first).to_contain_text("of 5")
    press(page, "Undo")
    expect(page.get_by_label("The question")).to_contain_text("Who leads now?")
    page.get_by_role("button", name="Remove: Who").click()
    choose(page, "x=2 is on all")
    press(page, "Start here")
    expect(page.get_by_role("button", name="Ask before this")).to_have_count(0)


@pytest.mark.smoke
def test_a_replaced_question_is_answered_at_its_own_step(page: Page) -> None:
    """The first question is answered when A dies, but x=2 isn't lost until B is promoted."""
    add(page, "postgresql", "cut A B; 1; write x 2; 1; kill A; 2; promote B; 3")
    ask_before(page, "A is dead")
    expect(page.locator(".run-panel")).to_contain_text("The run’s answer: Nobody.")
    page.get_by_label("The question").select_option(label="Does x=2 survive?")
    expect(page.locator("#slide")).to_contain_text("Does x=2 survive?", timeout=WAIT_MS)
    for _ in range(3):
        press(page, "Next slide")
    expect(drawn(page).locator(".wall-title")).to_have_text("No, it's lost")


@pytest.mark.smoke
def test_the_pager_keeps_the_presses_that_come_before_the_slides(page: Page) -> None:
    add(page, "postgresql", "cut A B; 1; write x 2; 1; kill A; 2; promote B; 3")
    expect(page.locator(".pager").first).to_contain_text("Slide 1 of")
    page.evaluate("""() => {
      document.querySelectorAll('.run-panel .sentence')[1].click();
      for (const name of ['Next', 'Next', 'Previous', 'Next']) document.querySelector(`[aria-label='${name} slide']`).click();
    }""")
    expect(page.locator(".pager").first).to_contain_text("Slide 4 of")


def test_a_step_that_decides_nothing_has_no_question(page: Page) -> None:
    add(page, "textbook", "kill A; 1")
    choose(page, "A is dead")
    press(page, "Ask before this")
    expect(page.locator(".run-panel [role=alert]")).to_contain_text("no fair question", timeout=WAIT_MS)


def test_share_offers_the_drafts(page: Page) -> None:
    add(page, "postgresql", STALE)
    page.locator("[name=title]").fill("Week 7")
    page.goto(f"/play?{link_of(played('textbook', SPLIT))}&look=15000")
    expect(page.locator("#narration-text")).to_contain_text("x=2", timeout=WAIT_MS)
    press(page, "Share")
    expect(page.get_by_label("The lecture to add it to").locator("option")).to_have_text(
        ["Week 7", "A new lecture"]
    )
    page.get_by_role("link", name="Add to a lecture").click()
    expect(titles(page)).to_have_text(["PostgreSQL with three nodes", "Three nodes"], timeout=WAIT_MS)


@pytest.mark.parametrize(
    ("cluster", "script", "step"),
    [("textbook", LOST, "We kill A"), ("postgresql", STALE, "out of date"), ("textbook", SPLIT, "x=2")],
)
def test_a_demos_slides_fit_the_wall(page: Page, cluster: str, script: str, step: str) -> None:
    add(page, cluster, script)
    ask_before(page, step)
    start(page)
    wall, faults = Projector(page, page.url), []
    while wall.position != "ignored":
        faults += [f"{wall.position} {each}" for each in wall.faults()]
        wall.press()
    assert faults == []
