"""Test spoken answers in the interview drill: recording, playback beside the rubric, and deletion."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Playwright, expect

from tests.__main__ import BROWSERS, installed_browser
from tests.browser.conftest import FLAGS, MakeContext
from tests.support.browser.visitor import until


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
    page.goto("/interview")
    page.get_by_role("button", name="Give me a question").press("Enter")
    expect(page.get_by_role("textbox", name="Your answer")).to_be_focused()


def test_an_answer_can_be_said_and_is_heard_beside_the_rubric(make_context: MakeContext) -> None:
    """An answer can be recorded by keyboard and played back beside the rubric. It's never sent to the server,
    and it's gone when the next question starts."""
    page = make_context(permissions=["microphone"]).new_page()
    page.add_init_script(LISTEN)
    sent: list[str] = []
    page.on("request", lambda request: sent.append(request.url) if request.method != "GET" else None)
    take_question(page)
    page.keyboard.press("Alt+r")
    expect(page.get_by_role("button", name="Stop recording")).to_be_visible()
    expect(page.locator(".record-time")).to_have_text("0:01")
    assert page.evaluate(HEARD) == ["live"]
    page.keyboard.press("Alt+r")
    expect(page.get_by_role("status").filter(has_text=re.compile(r"^Recorded 0:\d\d\."))).to_be_visible()
    assert page.evaluate(HEARD) == ["ended"]

    # Record again, this time with the button, and press Done while recording.
    page.get_by_role("button", name="Record it again").press("Enter")
    expect(page.locator(".record-time")).to_have_text("0:01")
    page.get_by_role("button", name="Done").press("Enter")
    expect(page.get_by_role("group", name="Score yourself")).to_be_visible()
    assert page.evaluate(HEARD) == ["ended"]
    player = page.get_by_label("Your recorded answer")
    expect(player).to_be_visible()
    expect(page.locator(".spoken + .rubric")).to_be_visible()
    until(page, lambda: player.evaluate("(sound) => sound.duration > 0.5 && sound.duration < 60"))
    player.evaluate("(sound) => sound.play()")
    until(page, lambda: player.evaluate("(sound) => sound.currentTime > 0 && sound.error === null"))

    # The rubric also shows what a senior adds, and follow-up questions.
    page.get_by_text("What a senior adds", exact=True).press("Enter")
    expect(page.locator(".senior li").first).to_be_visible()
    expect(page.locator(".sheet-follow dt").first).to_have_text(re.compile(r"\?$"))

    page.get_by_role("button", name="Save this score").press("Enter")
    page.get_by_role("button", name="Another question").press("Enter")
    expect(page.get_by_role("button", name="Record your answer")).to_be_visible()
    expect(player).to_have_count(0)
    assert sent == []


@pytest.mark.night
def test_the_end_of_the_minute_ends_the_recording(make_context: MakeContext) -> None:
    """Recording stops when the time is up, and the answer so far can be played back beside the rubric."""
    page = make_context(permissions=["microphone"]).new_page()
    page.clock.install()
    page.add_init_script(LISTEN)
    take_question(page)
    record = page.get_by_role("button", name="Record your answer")
    record.press("Enter")
    expect(page.get_by_role("button", name="Stop recording")).to_be_visible()
    page.clock.fast_forward(61_000)
    expect(page.get_by_text("Time’s up.")).to_be_visible()
    expect(page.get_by_role("button", name="Record it again")).to_be_disabled()
    assert page.evaluate(HEARD) == ["ended"]
    page.get_by_role("button", name="Done").press("Enter")
    expect(page.get_by_label("Your recorded answer")).to_be_visible()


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
    page.get_by_role("button", name="Record your answer").press("Enter")
    expect(page.get_by_role("status").filter(has_text=says)).to_be_visible()
    page.get_by_role("textbox", name="Your answer").fill("One node writes.")
    page.get_by_role("button", name="Done").press("Enter")
    expect(page.locator(".own")).to_have_text("One node writes.")
    expect(page.get_by_label("Your recorded answer")).to_have_count(0)
    page.get_by_role("button", name="Save this score").press("Enter")
    expect(page.get_by_role("button", name="Another question")).to_be_focused()
