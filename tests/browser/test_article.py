"""A lesson's argument stays on its page, and can be read again as an article."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from server.teaching.rooms.catalogue import ours
from tests.bench.slow_phone import COUNT_DRAWING
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import hurry, until
from tests.support.tiers import cases

IS_UNCOVERED = """(element) => {
  const { left, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 9, y)));
}"""
EMPTY_STEPS = """(pictures) => pictures.filter((picture) => {
  const hasEmptyLogs = picture.querySelector(".cell") && !picture.querySelector(".cell:not(.empty)");
  const lines = [...picture.querySelectorAll("[data-charts] .gauge path.curve")];
  return hasEmptyLogs || (picture.querySelector("[data-charts]") && lines.every((line) => line.getBBox().height === 0));
}).map((picture) => picture.closest("section[id]").id)"""


def expect_rest(page: Page) -> None:
    until(page, lambda: page.evaluate(COUNT_DRAWING, 0.5) == 0)


def test_only_the_picture_in_view_plays(page: Page) -> None:
    sockets: list[object] = []
    page.on("websocket", lambda socket: sockets.append(socket))
    page.goto("/lessons/one-writer/read#step-roles")
    answer, other = page.locator("#step-roles .article-answer"), page.locator("#step-bet .wrong").first
    expect(answer.locator(".node.leader .letter")).to_have_text("C", timeout=LONG_MS)
    expect(page.locator("#title-roles")).to_be_in_viewport()
    expect(other.locator("p")).to_be_hidden()
    answer.get_by_role("button", name="Play").press("Enter")
    expect(answer.locator(".picture-bar p")).not_to_be_empty()
    assert page.evaluate(COUNT_DRAWING, 0.5) > 0
    page.locator(".neighbours").scroll_into_view_if_needed()
    expect(answer.locator(".picture-bar button")).to_have_text("Play")
    expect_rest(page)
    other.locator("summary").press("Enter")
    expect(other.get_by_text("Not quite.")).to_be_visible()
    assert sockets == []


def test_a_run_that_is_too_quick_for_captions_ends_on_its_own_sentence(page: Page) -> None:
    page.goto("/lessons/whole-pattern/read#step-kept")
    bar = page.locator("#step-kept .picture-bar").last
    sentence = bar.locator("p").text_content()
    assert sentence
    bar.get_by_role("button", name="Play").click()
    expect(bar.get_by_role("button")).to_have_text("Play again", timeout=LONG_MS)
    expect(bar.locator("p")).to_have_text(sentence)


@pytest.mark.parametrize("name", cases(list(ours().library.lessons), by_day=["lag"]))
def test_no_question_stands_above_empty_logs_or_an_empty_chart(page: Page, name: str) -> None:
    page.goto(f"/lessons/{name}/read", timeout=4 * LONG_MS)
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0, timeout=4 * LONG_MS)
    assert page.locator("[data-asked]").count() > 0
    assert page.locator("[data-asked]").evaluate_all(EMPTY_STEPS) == []


@pytest.mark.parametrize("path", ["lessons/old-leader-returns?step=task", "challenges/one-follower"])
def test_a_page_that_gets_no_frames_draws_nothing(page: Page, path: str) -> None:
    """That's how a browser treats a hidden tab. Playwright keeps every tab visible."""
    received: list[object] = []
    page.on("websocket", lambda socket: socket.on("framereceived", lambda text: received.append(text)))
    page.goto(f"/{path}")
    expect(page.locator("#diagram .cell.write").first).to_be_attached()
    page.evaluate("new Promise((stopped) => { window.requestAnimationFrame = () => stopped(); })")
    page.evaluate("paintNow()")  # The frames that it had already asked for.
    picture, count = page.locator("#diagram").text_content(), len(received)
    until(page, lambda: len(received) > count + 20)
    assert page.locator("#diagram").text_content() == picture


@pytest.mark.parametrize(("width", "height"), [pytest.param(1366, 768, marks=pytest.mark.night), (390, 664)])
def test_the_reason_is_in_view_and_the_result_comes_back(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})
    learner = Learner(page).open("/lessons/one-writer?step=roles")
    learner.step.locator("[data-option=takes] label").click()
    expect(learner.step.locator(".pending")).not_to_be_empty()
    hurry(page, "1")
    learner.press(learner.step.locator(".run-it"))
    page.locator("[data-film] #play").click()
    expect_rest(page)
    page.locator("#skip-film").click()
    until(page, lambda: learner.step.locator(".says").evaluate(IS_UNCOVERED))
    learner.go_on()
    for come_back in (page.go_back, page.reload):
        come_back()
        expect(learner.step).to_have_attribute("data-step", "roles")
        expect(page.locator("#diagram .node.leader .letter")).to_have_text("C")
        expect(learner.step.locator(".prose").first).to_be_visible()
    page.get_by_role("button", name="Watch it happen").click()
    expect(page.locator("body[data-film]")).to_be_attached()


def test_a_narrow_picture_keeps_labels_that_dots_would_not_shorten(page: Page) -> None:
    page.set_viewport_size({"width": 320, "height": 256})
    page.goto("/lessons/lost-after-ok/read")
    expect(page.locator("#step-orders .cell .label", has_text="x=5")).to_have_count(2, timeout=LONG_MS)


@pytest.mark.parametrize(("name", "width"), [("real-systems", 900), ("what-travels", 390)])
def test_a_sliders_legend_leaves_room_for_the_client(page: Page, name: str, width: int) -> None:
    page.set_viewport_size({"width": width, "height": 800})
    page.goto(f"/lessons/{name}/read", timeout=4 * LONG_MS)
    picture = page.locator(".sheet-picture[data-drawn]:has(.drag-track)")
    picture.scroll_into_view_if_needed(timeout=4 * LONG_MS)
    expect(picture.locator(".client").first).to_be_in_viewport(ratio=0.9)
    expect(picture.locator(".list .drag-cells")).to_be_hidden()  # They would repeat the list.


def test_a_time_stays_on_one_line_but_a_command_keeps_its_spaces(page: Page) -> None:
    page.goto("/lessons")
    marked = """async (html) => {
      const words = Object.assign(document.createElement('p'), { innerHTML: html });
      (await import('/static/js/core/word-marks.js')).markAll(words);
      return words.textContent;
    }"""
    html = "2 s, <code>1.7 ms</code>, <code>wait 3 s</code>"
    assert page.evaluate(marked, html) == "2\xa0s, 1.7\xa0ms, wait 3 s"


def test_paper_has_the_folded_reasons_and_a_readable_ok(page: Page) -> None:
    page.goto("/lessons/failover/read")
    answer, ok = page.locator("#step-emergency .right p"), page.locator("[data-means=ok]").first
    assert not answer.evaluate("answer => answer.checkVisibility()")
    page.emulate_media(media="print")
    assert answer.evaluate("answer => answer.checkVisibility()")
    expect(ok).to_have_css("print-color-adjust", "exact")
    expect(ok).not_to_have_css("background-color", "rgba(0, 0, 0, 0)")
