"""The projector view: votes, keyboard control, captions and speaker notes."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.course import as_shown, shipped
from tests.support.browser.visitor import QUICKLY, Visitor, keep_messages, until

LONG_MS = 120_000
NOT_VOTED = re.compile(
    r"^The room hasn’t voted yet\. Press 1 to 4 to enter its vote, or press Next again to skip\.$"
)
"""The prompt shown when the presenter moves on before the room has voted."""
KEEP_CAPTIONS = """() => {
  window.captions = [];
  const text = document.getElementById("narration-text");
  new MutationObserver(() => captions.push(text.textContent)).observe(text, { childList: true });
}"""
"""Records every caption, because how long each one stays depends on the machine's speed."""


HOLD_UP = """window.holdUp = setInterval(() => {
  const since = performance.now();
  while (performance.now() - since < 900);
}, 60)"""
"""Makes the page paint only about once a second, which is 20 s of the run at this speed."""


def on_the_wall(make_context: MakeContext, address: str = "sample?step=bet") -> Page:
    """Open a step in the projector view, at high speed. By default, it's the worked lesson's prediction."""
    page = make_context(viewport={"width": 1920, "height": 1080}).new_page()
    visitor = Visitor(page)
    page.goto(f"/lessons/{address}&present")
    expect(page.locator(".wall-title")).not_to_be_empty()
    expect(page.locator(".step:not([hidden])")).to_have_attribute("data-step", address.partition("=")[2])
    visitor.go_at(QUICKLY)
    visitor.settle()
    return page


def told_of_all_losses(page: Page) -> None:
    """Wait until a caption reports the number of lost writes that the run measured."""
    words = page.locator('[data-echo="bet"]').inner_text()
    counts = re.findall(r"\d+", words)
    until(
        page,
        lambda: any(
            re.search(rf"\b{lost} writes (got an OK|lost)", page.evaluate("captions.join(' ')"))
            for lost in counts
        ),
    )


@pytest.mark.night
def test_the_wall_says_how_to_go_on(make_context: MakeContext) -> None:
    """The keyboard help appears at first, when the mouse moves and after an unknown key, then fades out."""
    page = make_context(viewport={"width": 1920, "height": 1080}).new_page()
    page.goto("/lessons/sample?present")
    ways = page.get_by_role("navigation", name="Projector view")
    expect(ways).to_have_css("opacity", "1")
    expect(ways).to_contain_text("PageDown or a clicker")
    expect(ways).to_have_css("opacity", "0")
    page.keyboard.press("x")
    expect(ways).to_have_css("opacity", "1")
    expect(ways).to_have_css("opacity", "0")
    page.mouse.move(300, 300)
    expect(ways).to_have_css("opacity", "1")


@pytest.mark.night
def test_an_unanswered_prediction_can_be_passed_over(make_context: MakeContext) -> None:
    """Pressing Next twice skips the room's vote, and the run still shows what happened."""
    page = on_the_wall(make_context)
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-vote")).to_have_text(NOT_VOTED)
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("Pull the plug")
    expect(page.locator(".wall-vote")).to_be_hidden()
    page.keyboard.press("PageDown")
    echo = page.locator('[data-echo="bet"]')
    expect(echo).to_be_visible(timeout=LONG_MS)
    expect(page.locator(".wall-title")).to_contain_text("How many writes with an OK")
    expect(echo).to_contain_text(re.compile(r"\d"))
    expect(echo).not_to_contain_text("You said")
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_contain_text("What did the new leader do")
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-vote")).to_contain_text("Press 1 or 2 to enter its vote")
    expect(page.get_by_role("radio", checked=True)).to_have_count(0)
    page.keyboard.press("2")
    expect(page.locator('.step:not([hidden]) [data-question="where"]')).to_have_attribute(
        "data-result", "right"
    )
    page.keyboard.press("PageDown")
    expect(page.locator(".step:not([hidden]) .explain")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("What can this client say about its write?")


@pytest.mark.night
def test_a_step_that_is_come_back_to_is_played_again(make_context: MakeContext) -> None:
    """Returning to a step replays its experiment, and the presenter can move on while it plays."""
    page = on_the_wall(make_context)
    page.keyboard.press("3")
    expect(page.locator('[data-question="bet"] input[value="some"]')).to_be_checked()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("Pull the plug")
    page.evaluate(KEEP_CAPTIONS)
    page.keyboard.press("PageDown")
    expect(page.locator('[data-echo="bet"]')).to_be_visible(timeout=LONG_MS)
    told_of_all_losses(page)
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_contain_text("What did the new leader do")
    page.keyboard.press("2")
    expect(page.locator('.step:not([hidden]) [data-question="where"]')).to_have_attribute(
        "data-result", "right"
    )
    page.keyboard.press("PageDown")
    expect(page.locator(".step:not([hidden]) .explain")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("What can this client say about its write?")
    page.keyboard.press("PageUp")
    expect(page.locator(".wall-title")).to_have_text("Pull the plug")
    page.keyboard.press("PageDown")
    expect(page.locator("#played")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("What can this client say about its write?")


@pytest.mark.night
def test_of_all_that_comes_at_once_the_loss_is_told(make_context: MakeContext) -> None:
    """The captions report every lost write, even on a slow machine."""
    page = on_the_wall(make_context)
    page.keyboard.press("3")
    expect(page.locator('[data-question="bet"] input[value="some"]')).to_be_checked()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("Pull the plug")
    page.evaluate(KEEP_CAPTIONS)
    page.evaluate(HOLD_UP)
    page.keyboard.press("PageDown")
    expect(page.locator('[data-echo="bet"]')).to_be_visible(timeout=LONG_MS)
    page.evaluate("clearInterval(holdUp)")
    told_of_all_losses(page)


def test_who_rehearsed_begins_again(make_context: MakeContext) -> None:
    """Pressing R twice clears all answers and returns to the first step."""
    page = on_the_wall(make_context)
    again = page.locator(".wall-ways button").nth(1)
    expect(again).to_be_hidden()
    page.keyboard.press("3")
    expect(page.locator('[data-question="bet"] input[value="some"]')).to_be_checked()
    expect(again).to_be_visible()
    expect(again).to_have_text("Start over (R)")
    keep_messages(page)
    page.keyboard.press("r")
    expect(again).to_have_text("Clear all answers?")
    page.keyboard.press("r")
    expect(page.locator(".wall-crumb")).to_contain_text("1 of 5")
    expect(page).to_have_url(re.compile(r"\?present&step=[\w-]+$"))
    expect(page.get_by_role("radio", checked=True)).to_have_count(0)
    expect(again).to_be_hidden()


def test_a_long_caption_is_whole_on_the_wall(make_context: MakeContext) -> None:
    """A long caption is set in smaller type so that it fits the projector view."""
    page = on_the_wall(make_context)
    page.set_viewport_size({"width": 1280, "height": 720})
    box, text = page.locator("#narration"), page.locator("#narration-text")
    sizes = []
    for words in ("A sentence of some length that says what has just happened. " * 4, "A is dead."):
        text.evaluate("(text, words) => text.replaceChildren(words)", words)
        until(page, lambda: box.evaluate("(box) => box.scrollHeight <= box.clientHeight"))
        sizes.append(box.evaluate("(box) => parseFloat(getComputedStyle(box).fontSize)"))
    assert sizes[0] < sizes[1]


def test_no_question_is_skipped_and_a_lecture_ends(make_context: MakeContext) -> None:
    """The projector view asks the last questions too, then ends instead of opening another lesson."""
    page = on_the_wall(make_context, "sample?step=fix")
    title, end = page.locator(".wall-title"), page.get_by_role("region", name="End of the lesson")
    expect(title).to_have_text("Now lose nothing")
    page.keyboard.press("PageDown")
    expect(page.locator(".step:not([hidden]) .tally")).to_have_text("5 of 5 done", timeout=LONG_MS)
    expect(page.locator("#played")).to_be_hidden(timeout=LONG_MS)
    page.keyboard.press("PageDown")
    questions = {"Which acknowledged writes are gone?": 6, "Is it stored?": 3, "What do you do?": 3}
    for question, many in questions.items():
        expect(title).to_contain_text(question)
        page.keyboard.press("PageDown")
        expect(page.locator(".wall-vote")).to_contain_text(f"Press 1 to {many} to enter its vote")
        page.keyboard.press("PageDown")
    expect(end).to_contain_text("An OK is worth the copies it waited for.")
    page.keyboard.press("PageDown")
    expect(end).to_be_visible()
    expect(page).to_have_url(re.compile("/lessons/sample"))
    page.keyboard.press("PageUp")
    expect(title).to_contain_text("What do you do?")


def test_a_wrong_vote_is_followed_by_the_right_answer(make_context: MakeContext) -> None:
    """After a wrong vote, the next key press shows the right answer."""
    page = on_the_wall(make_context, "afterwards?step=recall")
    question = page.locator('[data-question="which"]')
    expect(question).to_be_visible()
    wrong = next(number for number in "12" if not vote(page, number))
    assert wrong
    page.keyboard.press("PageDown")
    expect(question).to_have_attribute("data-result", "right")
    expect(question.locator('.option[data-mark="right"]')).to_be_visible()


def vote(page: Page, number: str) -> bool:
    """Press a digit and return whether that answer is right."""
    question = page.locator(".question.due:visible")
    page.keyboard.press(number)
    expect(question).to_have_attribute("data-result", re.compile("right|wrong"))
    return question.get_attribute("data-result") == "right"


def test_time_stands_still_while_the_hall_talks(make_context: MakeContext) -> None:
    """The run is paused while the room discusses a question, and plays only during the experiment.

    Moving on without a vote selects nothing and asks the presenter to enter one."""
    page = on_the_wall(make_context)
    play = page.locator("#play")
    expect(play).to_have_attribute("aria-label", "Play")
    time = page.locator("#time").text_content()
    page.keyboard.press("PageDown")
    expect(page.get_by_role("status").filter(has_text=NOT_VOTED)).to_be_visible()
    expect(page.locator(".wall-title")).to_contain_text("How many writes with an OK")
    expect(page.get_by_role("radio", checked=True)).to_have_count(0)
    page.keyboard.press("3")
    expect(page.locator('[data-question="bet"] input[value="some"]')).to_be_checked()
    expect(page.locator(".wall-vote")).to_be_hidden()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-title")).to_have_text("Pull the plug")
    expect(play).to_have_attribute("aria-label", "Play")
    expect(page.locator("#time")).to_have_text(str(time))
    page.keyboard.press("PageDown")
    expect(play).to_have_attribute("aria-label", "Pause playback")
    expect(page.locator('[data-echo="bet"]')).to_be_visible(timeout=LONG_MS)
    expect(play).to_have_attribute("aria-label", "Play")


def test_an_interview_question_opens_a_lecture(make_context: MakeContext) -> None:
    """An interview question can be opened in the projector view, where the question is the title."""
    page = make_context(viewport={"width": 1920, "height": 1080}).new_page()
    page.goto("/interview/sync-or-async")
    page.get_by_role("link", name="Present").click()
    asked = shipped("sync-or-async", "interview")
    expect(page.locator(".wall-crumb")).to_have_text(f"Interview question · 1 of {len(asked.steps)}")
    expect(page.locator(".wall-title")).to_contain_text(as_shown(asked.question))


def test_the_notes_lead_the_wall_from_the_first_key(make_context: MakeContext) -> None:
    """The speaker notes can control the projector view before their own text has loaded."""
    wall = on_the_wall(make_context)
    notes = wall.context.new_page()
    held: list[Route] = []
    notes.route("**/*audience=presenter*", held.append)
    notes.goto("/lessons/sample?notes")
    until(notes, lambda: held)
    notes.keyboard.press("3")
    expect(wall.locator('[data-question="bet"] input[value="some"]')).to_be_checked()
    expect(wall.get_by_role("button", name="Start over (R)")).to_be_visible()
    keep_messages(wall)
    notes.keyboard.press("r")
    expect(wall.locator(".wall-ways")).to_contain_text("Clear all answers?")
    notes.keyboard.press("PageDown")
    expect(wall.locator(".wall-title")).to_have_text("Pull the plug")
    held[0].continue_()
    expect(notes.get_by_role("heading", name="3 of 5: Pull the plug")).to_be_visible()


def test_trouble_with_the_network_is_a_dot_on_the_wall(make_context: MakeContext) -> None:
    """In the projector view, a connection problem shows as a small dot and doesn't move the diagram."""
    page = on_the_wall(make_context)
    diagram = page.locator("#diagram")
    before = diagram.bounding_box()
    page.evaluate("""() => document.getElementById("banner").after(
      Object.assign(document.createElement("div"), { className: "banner", id: "lost", textContent: "Lost." }))""")
    dot = page.locator("#lost").bounding_box() or {"width": 0, "height": 0}
    assert 0 < dot["width"] < 20
    assert 0 < dot["height"] < 20
    assert diagram.bounding_box() == before
