"""Test spoken answers in the interview drill: recording, playback beside the paragraph, and deletion."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Playwright, expect

from tests.browser.conftest import FLAGS, MakeContext
from tests.support.browser.visitor import until
from tests.support.installing import BROWSERS, installed_browser


@pytest.fixture(scope="module")
def chromium(playwright: Playwright) -> Iterator[Browser]:
    """Start a complete Chromium, because the lighter one has no sound."""
    path = installed_browser(BROWSERS[1:]) or playwright.chromium.executable_path
    if not Path(path).is_file():
        pytest.skip("Recording needs a complete Chromium, which isn't installed.")
    browser = playwright.chromium.launch(executable_path=path, args=FLAGS)
    yield browser
    browser.close()


LISTEN = """
  const ask = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  navigator.mediaDevices.getUserMedia = async (wish) => (window.heard = await ask(wish));
"""
"""Script that keeps the microphone stream, so that a test can check whether it's still on."""
HEARD = "heard.getTracks().map((track) => track.readyState)"


def take_question(page: Page) -> None:
    """Open the drill and wait until the question can be answered."""
    page.goto("/interview/drill")
    page.get_by_role("button", name="Type, record or time it").click()
    expect(page.get_by_role("textbox", name="Your answer")).to_be_focused()


def test_an_answer_can_be_said_and_is_heard_beside_the_paragraph(make_context: MakeContext) -> None:
    """An answer can be recorded by keyboard and played back beside the paragraph. It's never sent to the server,
    and it's gone when the next question starts."""
    page = make_context(permissions=["microphone"]).new_page()
    page.add_init_script(LISTEN)
    sent = []
    page.on("request", lambda request: sent.append(request) if request.method != "GET" else None)
    take_question(page)
    page.keyboard.press("Alt+r")
    expect(page.get_by_role("button", name="Stop")).to_be_visible()
    expect(page.locator(".record-time")).to_have_text(re.compile(r"^0:(?!00)"))
    assert page.evaluate(HEARD) == ["live"]
    page.keyboard.press("Alt+r")
    expect(page.get_by_role("status").filter(has_text=re.compile(r"^Recorded 0:\d\d\."))).to_be_visible()
    assert page.evaluate(HEARD) == ["ended"]

    # Record again, this time with the button, and finish while recording.
    page.get_by_role("button", name="Record again").press("Enter")
    expect(page.locator(".record-time")).to_have_text(re.compile(r"^0:(?!00)"))
    page.get_by_role("button", name="Check my answer").press("Enter")
    expect(page.get_by_role("group", name="Tick the points that you made.")).to_be_visible()
    assert page.evaluate(HEARD) == ["ended"]
    player = page.get_by_label("Your recorded answer")
    expect(player).to_be_visible()
    until(page, lambda: player.evaluate("(sound) => sound.duration > 0.5 && sound.duration < 60"))
    player.evaluate("(sound) => sound.play()")
    until(page, lambda: player.evaluate("(sound) => sound.currentTime > 0 && sound.error === null"))

    page.get_by_role("button", name="Take a follow-up").press("Enter")
    with page.expect_navigation(url=re.compile("keep-consistent")):
        page.get_by_role("button", name="Skip").press("Enter")
    expect(page.get_by_role("button", name="Record")).to_be_visible()
    expect(player).to_have_count(0)
    # Only the copy of the progress goes to the server. Half a second of sound would be several times larger.
    assert [
        each.url for each in sent if not each.url.endswith("/mirror") or len(each.post_data or "") > 1000
    ] == []


@pytest.mark.parametrize(
    ("missing", "says"),
    [
        ("permission", "Your browser blocked the microphone."),
        ("microphone", "No microphone found."),
        ("means", "This browser can’t record on this page."),
    ],
)
def test_without_a_microphone_one_types(make_context: MakeContext, missing: str, says: str) -> None:
    """If recording isn't possible, the page says why, and the question can still be answered by typing."""
    page = make_context().new_page()
    if missing == "microphone":
        page.add_init_script(
            "navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotFoundError'))"
        )
    elif missing == "means":
        page.add_init_script("delete window.MediaRecorder")
    take_question(page)
    page.get_by_role("button", name="Record").press("Enter")
    expect(page.get_by_role("status").filter(has_text=says)).to_be_visible()
    page.get_by_role("textbox", name="Your answer").fill("One node writes.")
    page.get_by_role("button", name="Check my answer").press("Enter")
    expect(page.locator(".own-answer p")).to_have_text("One node writes.")
    expect(page.get_by_label("Your recorded answer")).to_have_count(0)
